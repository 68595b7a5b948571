package suite

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

func TestOnlyAFailedLookUpIsBlamedOnTheClient(t *testing.T) {
	for text, fails := range map[string]bool{
		"encoding with 'idna' codec failed (UnicodeError: label empty or too long)": false,
		"java.net.UnknownHostException: " + unknownHost:                             true,
		"Invalid URL host: " + unknownHost:                                          false,
		"create the client: illegal server address":                                 false,
		unknownHost + " host not found":                                             true,
		"the connection is not connected":                                           true,
		"The label in the input is too long":                                        false,
		"hostname too long":                                                         false,
		"idna: invalid label":                                                       false,
		"not a valid host name":                                                     false,
		"invalid address " + unknownHost + ": failed to lookup address information": true,
		"java.lang.IllegalStateException: no connection":                            true,
		"the request for the namespace public took too long":                        true,
		"getaddrinfo ENOTFOUND " + unknownHost:                                      true,
	} {
		recording := &trace.Trace{Calls: []*trace.Call{{Answer: adapter.Message{Type: adapter.TypeAnswer, Error: text}}}}
		if result := unlessNameIsRefused(recording, trace.Fail(trace.Wrong, "the call failed")); result.Failed() != fails {
			t.Errorf("%s: expected a failure: %t, found %+v", text, fails, result)
		}
	}
}
