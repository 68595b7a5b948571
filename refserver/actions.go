package refserver

import (
	"cmp"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/internal/action"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type (
	// Action is one thing that a request asks for, as the server understands it.
	Action = action.Action
	// Verb is the operation of an Action.
	Verb = action.Verb
	// Effect is what the server has made of an Action.
	Effect = action.Effect
	// Host is an instance with the properties that consumers get.
	Host = action.Instance
)

// The verbs of actions.
const (
	VerbRegister    = action.Register
	VerbUpdate      = action.Update
	VerbDeregister  = action.Deregister
	VerbBeat        = action.Beat
	VerbList        = action.List
	VerbSubscribe   = action.Subscribe
	VerbUnsubscribe = action.Unsubscribe
	VerbGet         = action.Get
	VerbPublish     = action.Publish
	VerbRemove      = action.Remove
	VerbListen      = action.Listen
	VerbUnlisten    = action.Unlisten
	VerbWatch       = action.Watch
	VerbUnwatch     = action.Unwatch
)

// The effects of actions.
const (
	EffectDone     = action.Done
	EffectIgnored  = action.Ignored  // a heartbeat for an unknown instance, or a deregistration whose instance stays
	EffectNotFound = action.NotFound // the read of a configuration that does not exist
	EffectRefused  = action.Refused
	EffectUnserved = action.Unserved // the release line lacks the route or the payload type
)

// Actions returns what the server understands of a request that was recorded elsewhere, and changes nothing. With a response, the
// actions have the effects that it shows. The events of a Record have their actions already.
func (s *Server) Actions(request Event, response *Event) []Action {
	actions := s.current().actionsOf(request)
	if response == nil {
		return actions
	}
	return s.withEffects(actions, *response)
}

func (p *process) actionsOf(request Event) []Action {
	if request.Protocol == GRPC {
		return p.grpc.Actions(request.Operation, []byte(request.Body))
	}
	return p.handler.Actions(request.httpRequest())
}

// httpRequest rebuilds a recorded request.
func (e Event) httpRequest() *http.Request {
	method, path, _ := strings.Cut(e.Operation, " ")
	address := &url.URL{Path: path, RawQuery: e.Query}

	header := http.Header{}
	for name, value := range e.Headers {
		header.Set(name, value)
	}

	return &http.Request{
		Method: method, URL: address, RequestURI: address.RequestURI(), Host: "localhost", Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: header, Body: io.NopCloser(strings.NewReader(e.Body)), ContentLength: int64(len(e.Body)), RemoteAddr: e.Connection,
	}
}

// interpreter returns the interpreter for the record of a process.
func (s *Server) interpreter(p *process) interpreter {
	return func(request Event) ([]Action, func(Event) []Action) {
		actions := p.actionsOf(request)
		return actions, func(response Event) []Action { return s.recordedEffects(p, actions, response) }
	}
}

// recordedEffects returns the actions of a request that has just been served. Nacos confirms each deregistration, so only the
// state shows whether one has worked.
func (s *Server) recordedEffects(p *process, actions []Action, response Event) []Action {
	actions = s.withEffects(actions, response)
	for i, a := range actions {
		if a.Verb == action.Deregister && a.Effect == action.Done && p.stillHas(a, response) {
			actions[i].Effect = action.Ignored
			actions[i].Reason = "the server keeps the instance"
		}
	}
	return actions
}

// stillHas reports whether the instance of a deregistration has stayed. A member of a cluster learns only later what another member
// has removed, so it knows that only for its connections.
func (p *process) stillHas(a Action, response Event) bool {
	key := naming.ServiceKey{Namespace: a.Namespace, Group: a.Group, Name: a.Name}
	switch {
	case a.Instance == nil:
		return false
	case response.Protocol == GRPC && a.Instance.Ephemeral:
		return p.registry.Publishes(response.Connection, key)
	case p.member != nil:
		return false
	}

	return slices.ContainsFunc([]bool{true, false}, func(ephemeral bool) bool {
		return p.registry.Publishes(naming.AddressID(a.Instance.IP, a.Instance.Port, ephemeral), key)
	})
}

// withEffects returns a copy of the actions of a request, with the effects that its response shows.
func (s *Server) withEffects(actions []Action, response Event) []Action {
	if len(actions) == 0 || actions[0].Effect == action.Unserved {
		return actions
	}

	effect, reason := s.effectOf(actions[0].Verb, response)
	actions = slices.Clone(actions)
	for i := range actions {
		actions[i].Effect = effect
		actions[i].Reason = reason
	}
	return actions
}

func (s *Server) effectOf(verb Verb, response Event) (_ Effect, reason string) {
	const longestReason = 200

	isUnchanged := response.Status == http.StatusNotModified || response.Code == wire.CodeConfigNotModified
	switch {
	case verb == action.Get && isMissingConfig(response):
		return action.NotFound, ""
	case response.Status != http.StatusOK && !isUnchanged:
		return action.Refused, plaintext.Cut(errorText(response.Body), longestReason)
	case verb == action.Beat && s.isUnknownInstance(response.Body):
		return action.Ignored, "the server does not know the instance"
	}
	return action.Done, ""
}

func isMissingConfig(response Event) bool {
	if response.Protocol == GRPC { // a server that is starting has the same code in another type
		return response.Operation == "ConfigQueryResponse" && response.Code == wire.CodeConfigNotFound
	}

	answer := api.Answer{Status: response.Status, Body: response.Body}
	version := api.Of(response.Operation)
	return version != nil && version.ServedConfig(answer, nil).NotFound && !answer.LacksRoute()
}

// errorText returns the message of an error in an envelope, or else its body.
func errorText(body string) string {
	var envelope struct{ Message, Data string }
	_ = json.Unmarshal([]byte(body), &envelope) // many errors are plain text
	return cmp.Or(envelope.Data, envelope.Message, strings.TrimSpace(body))
}

func (s *Server) isUnknownInstance(body string) bool {
	var answer struct{ Code int }
	_ = json.Unmarshal([]byte(body), &answer) // a fault can change the body
	return answer.Code == s.b.Heartbeat.CodeUnknown || answer.Code == naming.CodeInstanceNotFound
}
