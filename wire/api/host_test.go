package api

import (
	"net/http"
	"testing"
)

func TestTheOrderOfAListDoesNotChooseTheHostAtAnAddress(t *testing.T) {
	const (
		one   = `{"ip":"192.0.2.1","port":80,"clusterName":"a","healthy":true}`
		other = `{"ip":"192.0.2.1","port":80,"clusterName":"b","healthy":false}`
	)

	for _, hosts := range []string{one + "," + other, other + "," + one} {
		a := Answer{Status: http.StatusOK, Body: `{"hosts":[` + hosts + `]}`}
		host, _ := a.Host("192.0.2.1:80")
		if state := a.State("192.0.2.1:80"); host.Cluster != "a" || state != Healthy {
			t.Errorf("%s: expected the healthy instance of cluster a, found %q and %s", hosts, host.Cluster, state)
		}
	}
}
