package operation

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/client"
	"github.com/nacos-tck/nacos-tck/bench/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The kinds of configurations: those that are published and read, and those with listeners.
const configs, listenedHTTP, listenedGRPC = "config", "listened-http", "listened-grpc"

// configID returns the id of a configuration of a kind. There is one for each service.
func (s *Session) configID(kind string, number int) string {
	return fmt.Sprintf("%s-%s-%d", s.prefix, kind, number)
}

func (s *Session) config(kind string, number int) api.Config {
	return api.Config{DataID: s.configID(kind, number)}
}

// content returns the content of a configuration after a change.
func (s *Session) content(change int64) string {
	return fmt.Sprintf("%0*d", s.population.ConfigLength, change)
}

// publish publishes a change of a configuration.
type publish func(ctx context.Context, worker, number int, change int64) (load.Traffic, error)

func (s *Session) publishOverGRPC(kind string) publish {
	return func(ctx context.Context, _, number int, change int64) (load.Traffic, error) {
		return s.countHistory(s.call(ctx, s.grpc[(number+int(change)/s.population.Services)%len(s.grpc)], wire.ConfigPublishRequest{
			Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: s.config(kind, number).Ref(), Content: new(wire.Text(s.content(change))),
		}))
	}
}

func (s *Session) publishOverHTTP(kind string) publish {
	published := s.accepted()
	return func(ctx context.Context, worker, number int, change int64) (load.Traffic, error) {
		request := s.admin.PublishConfig(s.config(kind, number), s.content(change))
		message, err := client.EncodeHTTP(s.target.HTTPOptions(), request.HTTPRequest)
		if err != nil {
			return load.Traffic{}, err
		}
		return s.countHistory(s.exchange(ctx, worker, message, published))
	}
}

// countHistory passes the result of a publication on, and counts the row that it has added to the history.
func (s *Session) countHistory(traffic load.Traffic, err error) (load.Traffic, error) {
	if err == nil {
		s.target.Undo.Leaves(undo.ConfigHistory)
	}
	return traffic, err
}

// prepareConfigs publishes all configurations of a kind once.
func (s *Session) prepareConfigs(ctx context.Context, kind string, send publish) error {
	if s.prepared[kind] {
		return nil
	}
	s.prepared[kind] = true
	return s.create(ctx, s.population.Services, func(worker, number int) error {
		remove := s.admin.DeleteConfig(s.config(kind, number))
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
		return wire.ConfigQueryRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: s.config(configs, number).Ref()}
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
