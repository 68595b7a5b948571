package operation

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/client"
	"github.com/nacos-tck/nacos-tck/bench/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The kinds of configurations: those that are published and read, and those with listeners.
const configs, listenedHTTP, listenedGRPC = "config", "listened-http", "listened-grpc"

// configID returns the id of a configuration of a kind. There is one for each service.
func (s *Session) configID(kind string, number int) string {
	return fmt.Sprintf("%s-%s-%d", s.prefix, kind, number)
}

func (s *Session) config(kind string, number int) wire.ConfigRef {
	return wire.ConfigRef{DataID: new(wire.Text(s.configID(kind, number))), Group: new(wire.Text(api.DefaultGroup)), Tenant: new(wire.Text(""))}
}

// content returns the content of a configuration after a change.
func (s *Session) content(change int64) string {
	return fmt.Sprintf("%0*d", s.population.ConfigLength, change)
}

// publish publishes a change of a configuration.
type publish func(ctx context.Context, worker, number int, change int64) (load.Traffic, error)

func (s *Session) publishOverGRPC(kind string) publish {
	return func(ctx context.Context, _, number int, change int64) (load.Traffic, error) {
		return s.call(ctx, s.grpc[(number+int(change)/s.population.Services)%len(s.grpc)], wire.ConfigPublishRequest{
			Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: s.config(kind, number), Content: new(wire.Text(s.content(change))),
		})
	}
}

func (s *Session) publishOverHTTP(kind string) publish {
	published := check{
		isRight: func(body []byte) bool { return bytes.Contains(body, []byte("true")) },
		explain: func(a api.Answer) error { return refused(s.api, a) },
	}
	return func(ctx context.Context, worker, number int, change int64) (load.Traffic, error) {
		path, form := s.configOverHTTP(kind, number)
		form.Set("content", s.content(change))
		message, err := client.EncodeHTTP(s.target.HTTPOptions(), wire.HTTPRequest{Method: http.MethodPost, Path: path, Form: form})
		if err != nil {
			return load.Traffic{}, err
		}
		return s.exchange(ctx, worker, message, published)
	}
}

// configOverHTTP returns the path for configurations, and the parameters that identify one.
func (s *Session) configOverHTTP(kind string, number int) (path string, id url.Values) {
	id = url.Values{"dataId": {s.configID(kind, number)}}
	if s.admin == api.V3 {
		id.Set("groupName", api.DefaultGroup)
		return "/v3/admin/cs/config", id
	}
	id.Set("group", api.DefaultGroup)
	return "/v1/cs/configs", id
}

// prepareConfigs publishes all configurations of a kind once.
func (s *Session) prepareConfigs(ctx context.Context, kind string, send publish) error {
	if s.prepared[kind] {
		return nil
	}
	s.prepared[kind] = true
	return s.each(ctx, s.population.Services, func(worker, number int) error {
		path, id := s.configOverHTTP(kind, number)
		remove := api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodDelete, Path: path, Query: id}}
		if err := s.undoLater("delete a configuration of a load test", remove); err != nil {
			return err
		}
		// Nacos with Derby refuses some of many concurrent inserts: "A lock could not be obtained".
		return retry(ctx, time.Now().Add(min(s.timeout, 5*time.Second)), func() error {
			_, err := send(ctx, worker, number, 0)
			return err
		})
	})
}

func (s *Session) publishGRPC(ctx context.Context) (Operation, error) {
	send := s.publishOverGRPC(configs)
	return Operation{Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		return send(ctx, worker, inTurn(a, s.population.Services), a.Ordinal+1)
	}}, s.prepareConfigs(ctx, configs, send)
}

func (s *Session) readGRPC(ctx context.Context) (Operation, error) {
	if err := s.prepareConfigs(ctx, configs, s.publishOverGRPC(configs)); err != nil {
		return Operation{}, err
	}
	read, err := s.readFrom(s.anyConnection)
	return read, s.awaitAnswers(ctx, read, err)
}

func (s *Session) readFrom(connection route) (Operation, error) {
	all, err := s.payloads(s.population.Services, func(number int) any {
		return wire.ConfigQueryRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: s.config(configs, number)}
	})
	return s.overGRPC(all, anyOf, connection, check{
		isRight: func(body []byte) bool { return succeeded().isRight(body) && len(body) > s.population.ConfigLength },
		explain: func(a api.Answer) error {
			if err := succeeded().explain(a); err != nil {
				return err
			}
			content, _ := a.JSON()["content"].(string)
			if digits := strings.Trim(content, "0123456789"); len(content) != s.population.ConfigLength || digits != "" {
				return fmt.Errorf("expected a configuration of %d bytes, found %d", s.population.ConfigLength, len(content))
			}
			return nil
		},
	}), err
}
