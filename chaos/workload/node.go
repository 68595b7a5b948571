package workload

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// requestTime is the time limit of the official clients.
	requestTime = javaclient.RequestTimeout
	// durableTime is the time limit of a write that needs a majority.
	durableTime = 6 * time.Second
	// largeReadTime is the time limit of a read whose cost grows with the added items. Nacos needs seconds to list 50 namespaces.
	largeReadTime = 15 * time.Second
)

// node sends HTTP requests to one server.
type node struct {
	*fixtures.Target
	index int
	log   *undo.Log // of the run
	http  *wire.HTTPClient
	// accepted has the index of the variant that the node has last accepted, by the route of the first one.
	accepted *sync.Map
	// readTime is the time limit of a read.
	readTime time.Duration
}

// forLargeReads returns the same node with a longer time limit for reads.
func (n *node) forLargeReads() *node {
	changed := *n
	changed.readTime = largeReadTime
	return &changed
}

// route identifies an operation of v1, where the path for configurations also serves their beta releases.
type route struct {
	method, path string
	beta         bool
}

// variants are the same request in several versions of the API. An upgrade can close one and open another.
type variants []api.Request

// send sends the variants until the node accepts one.
func (n *node) send(ctx context.Context, limit time.Duration, all variants) answer {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	route := route{method: all[0].Method, path: all[0].Path, beta: all[0].Query.Has("beta")}
	stored, _ := n.accepted.Load(route)
	first, _ := stored.(int)
	var refusal answer
	for i := range all {
		at := (first + i) % len(all)
		request := n.Complete(all[at]).HTTPRequest
		x := n.http.Do(ctx, request)
		n.log.Wrote(request, api.HTTPAnswer(x))
		a := httpAnswer(x)
		if a.node = n.index; a.outcome != history.Refused {
			n.accepted.Store(route, at)
			return a
		}
		if i == 0 || a.Status == http.StatusForbidden {
			refusal = a
		}
	}
	return refusal
}

// answer is a request with its response.
type answer struct {
	exchange
	node           int
	outcome        history.Outcome
	sent, received time.Time
}

// noRequest returns the answer for what a client does or knows by itself.
func noRequest() answer {
	now := time.Now()
	return answer{node: history.NoNode, sent: now, received: now}
}

func httpAnswer(x wire.HTTPExchange) answer {
	a := answer{
		exchange: exchange{Method: x.Method, URL: x.URL, Header: x.Header, RequestBody: x.RequestBody, Status: x.Status, Body: x.Body, Err: x.Err},
		outcome:  history.Failed, sent: x.Sent, received: x.Received,
	}
	response := api.HTTPAnswer(x)
	succeeded := response.Acknowledged() || response.AcceptsBeatWithoutCode()
	if x.Method == http.MethodGet || strings.HasSuffix(x.URL, "/listener") { // the answer is data
		succeeded = x.Status == http.StatusOK && x.Err == "" && (a.code() == 0 || a.code() == http.StatusOK)
	}
	switch {
	case succeeded:
		a.outcome = history.OK
	case response.LacksRoute() || response.IsForbidden():
		a.outcome = history.Refused
	}
	return a
}

// code returns the code in the body, or 0. The code of a beat over v2 is inside the envelope.
func (a answer) code() int {
	if !strings.Contains(a.Body, `"code"`) {
		return 0
	}
	var body struct {
		Code int
		Data struct{ Code int }
	}
	_ = json.Unmarshal([]byte(a.Body), &body) // data can be of any type
	return max(body.Code, body.Data.Code)
}

// isUnknown reports whether the request failed because the server does not have what it names.
func (a answer) isUnknown() bool {
	return a.outcome == history.Failed && api.Answer{Body: a.Body}.IsNotFound()
}

// problem describes an answer that was not expected.
func (a answer) problem() string {
	if a.Err != "" {
		return a.Err
	}
	return strings.TrimSpace(http.StatusText(a.Status) + " " + cut(a.Body, 200))
}
