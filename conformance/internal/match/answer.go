// Package match has Gomega matchers for recorded histories. They read only the recorded requests, responses and messages. A failure
// message begins with its reason code and a colon.
package match

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Answer is the HTTP or gRPC response of an event, or a message on the stream.
type Answer struct {
	api.Answer
	Event reports.Event
	// API is the version of the API that the request belongs to.
	API *api.Version
	// Code is the gRPC status of a call without a response.
	Code string
	// Header holds the HTTP headers.
	Header map[string]string
	// Compressed is whether a datagram was compressed.
	Compressed bool

	request request
}

// Host is an instance in an answer.
type Host = api.Host

// read returns the answer of an event, which is decoded once for all checks.
func read(h engine.History, e reports.Event) Answer {
	return h.Once(e, func(e reports.Event) any {
		a := Read(e)
		a.Answer = a.Parsed()
		return a
	}).(Answer)
}

// Read reads the answer of an event.
func Read(e reports.Event) Answer {
	var data struct {
		Method         string            `json:"method"`
		URL            string            `json:"url"`
		Status         int               `json:"status"`
		ResponseHeader map[string]string `json:"responseHeader"`
		Type           string            `json:"type"`
		Header         map[string]string `json:"header"`
		ResponseType   *string           `json:"responseType"`
		Code           string            `json:"code"`
		Body           string            `json:"body"`
		Err            string            `json:"err"`
		RequestBody    *string           `json:"requestBody"`
		Compressed     bool              `json:"compressed"`
	}
	if err := json.Unmarshal(e.Data, &data); err != nil {
		return Answer{Event: e, API: api.V1, Answer: api.Answer{Err: fmt.Sprintf("the recorded event is not readable: %v", err)}}
	}
	a := Answer{
		Event: e, API: api.Of(data.URL), Code: data.Code, Header: data.ResponseHeader, Compressed: data.Compressed,
		Answer:  api.Answer{Status: data.Status, Body: data.Body, Err: data.Err},
		request: request{method: data.Method, url: data.URL, payloadType: data.Type, casHeader: data.Header["casMd5"]},
	}
	if data.RequestBody != nil {
		a.request.body = *data.RequestBody
	}
	switch {
	case data.ResponseType != nil:
		a.API = api.GRPC
		a.Type = *data.ResponseType
	case data.RequestBody == nil: // a message on the stream has no request
		a.Type = data.Type
	}
	if a.API == nil {
		a.API = api.V1
	}
	return a
}

// Addresses returns the ip:port of the hosts, in the order of the answer.
func (a Answer) Addresses() []string {
	hosts, _ := a.Hosts()
	addresses := []string{}
	for _, h := range hosts {
		addresses = append(addresses, h.Address)
	}
	return addresses
}

// summary returns the answer on one short line, for messages.
func (a Answer) summary() string {
	switch {
	case a.Err != "" && a.IsMissing():
		return "no answer (" + strings.TrimSpace(a.Code+" "+a.Err) + ")"
	case a.Status != 0 && a.JSON() != nil:
		return fmt.Sprintf("HTTP %d %s", a.Status, shorten(strings.Join(strings.Fields(a.Body), " ")))
	case a.Status != 0:
		return fmt.Sprintf("HTTP %d %q", a.Status, shorten(a.Body))
	}
	return fmt.Sprintf("%s %s", a.Type, shorten(a.Body))
}

func shorten(s string) string { return plaintext.Cut(strings.TrimSpace(s), 160) }
