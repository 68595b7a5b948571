package grpcapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/internal/action"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// actionReaders has the payload types that are about the data of clients. They read a request as its handler does.
var actionReaders = map[string]func(*Server, *grpcpb.Payload) []action.Action{
	"InstanceRequest":           decoded((*Server).instanceActions),
	"PersistentInstanceRequest": decoded((*Server).persistentActions),
	"BatchInstanceRequest":      decoded((*Server).batchActions),
	"SubscribeServiceRequest":   decoded((*Server).subscribeActions),
	"ConfigBatchListenRequest":  decoded((*Server).listenActions),

	"ServiceQueryRequest": decoded(func(s *Server, r *wire.ServiceQueryRequest) []action.Action {
		return []action.Action{action.OnService(action.List, s.keyOf(r.ServiceRef), text(r.Cluster))}
	}),
	"ConfigQueryRequest": decoded(func(s *Server, r *wire.ConfigQueryRequest) []action.Action {
		return []action.Action{action.OnConfig(action.Get, s.configKey(r.ConfigRef))}
	}),
	"ConfigPublishRequest": decoded(func(s *Server, r *wire.ConfigPublishRequest) []action.Action {
		return []action.Action{action.OnConfig(action.Publish, s.configKey(r.ConfigRef))}
	}),
	"ConfigRemoveRequest": decoded(func(s *Server, r *wire.ConfigRemoveRequest) []action.Action {
		return []action.Action{action.OnConfig(action.Remove, s.configKey(r.ConfigRef))}
	}),
	"NamingFuzzyWatchRequest": decoded(func(_ *Server, r *wire.NamingFuzzyWatchRequest) []action.Action {
		return watchActions(r.WatchType, r.GroupKeyPattern)
	}),
	"ConfigFuzzyWatchRequest": decoded(func(_ *Server, r *wire.ConfigFuzzyWatchRequest) []action.Action {
		return watchActions(r.WatchType, r.GroupKeyPattern)
	}),
}

// Actions returns what a request asks for, without serving it. A body that the server cannot decode asks for nothing.
func (s *Server) Actions(payloadType string, body []byte) []action.Action {
	read := actionReaders[payloadType]
	if read == nil {
		return nil
	}

	actions := read(s, wire.Raw(payloadType, body, "", nil))
	if s.handlers[payloadType] == nil {
		return action.NotServed(actions, "this line has no "+payloadType)
	}
	return actions
}

func decoded[T any, R request[T]](read func(*Server, R) []action.Action) func(*Server, *grpcpb.Payload) []action.Action {
	return func(s *Server, p *grpcpb.Payload) []action.Action {
		r := R(new(T))
		if refusal := s.parse(p, r, r.Common()); refusal != nil {
			return nil
		}
		return read(s, r)
	}
}

func (s *Server) instanceActions(r *wire.InstanceRequest) []action.Action {
	return s.writeActions(r, true)
}

func (s *Server) persistentActions(r *wire.PersistentInstanceRequest) []action.Action {
	return s.writeActions((*wire.InstanceRequest)(r), s.line.Requests.PersistentAsEphemeral)
}

func (s *Server) writeActions(r *wire.InstanceRequest, ephemeral bool) []action.Action {
	verb := action.Register
	if text(r.Type) == wire.VerbDeregister {
		verb = action.Deregister
	}
	return []action.Action{s.instanceAction(verb, s.keyOf(r.ServiceRef), r.Instance, ephemeral)}
}

// batchActions takes an empty batch for a deregistration, which is its effect.
func (s *Server) batchActions(r *wire.BatchInstanceRequest) (actions []action.Action) {
	key := s.keyOf(r.ServiceRef)
	if len(r.Instances) == 0 {
		return []action.Action{action.OnService(action.Deregister, key, "")}
	}

	for _, in := range r.Instances {
		actions = append(actions, s.instanceAction(action.Register, key, in, true))
	}
	return actions
}

func (s *Server) instanceAction(verb action.Verb, key naming.ServiceKey, in *wire.Instance, ephemeral bool) action.Action {
	var instance naming.Instance
	if in != nil {
		instance, _ = s.instanceOf(in, key) // only the id can fail
	}
	return action.OnInstance(verb, key, instance, ephemeral)
}

func (s *Server) subscribeActions(r *wire.SubscribeServiceRequest) []action.Action {
	verb := action.Unsubscribe
	if r.Subscribe {
		verb = action.Subscribe
	}
	return []action.Action{action.OnService(verb, s.keyOf(r.ServiceRef), text(r.Clusters))}
}

func (s *Server) listenActions(r *wire.ConfigBatchListenRequest) (actions []action.Action) {
	verb := action.Unlisten
	if r.Listen {
		verb = action.Listen
	}

	for _, context := range r.ConfigListenContexts {
		a := action.OnConfig(verb, s.listenedKey(context.ConfigRef))
		a.MD5 = text(context.MD5)
		actions = append(actions, a)
	}
	return actions
}

func watchActions(watchType, pattern *wire.Text) []action.Action {
	verb := action.Watch
	if text(watchType) == wire.CancelWatchServices {
		verb = action.Unwatch
	}
	return []action.Action{{Verb: verb, Name: text(pattern)}}
}
