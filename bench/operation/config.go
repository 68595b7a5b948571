package operation

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The kinds of configurations: those that are published and read, those with listeners, and those with gray releases.
const configs, listenedHTTP, listenedGRPC, gray = "config", "listened-http", "listened-grpc", "gray"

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

func publication(c api.Config, content string) wire.ConfigPublishRequest {
	return wire.ConfigPublishRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: c.Ref(), Content: new(wire.Text(content))}
}

func (s *Session) publishOverGRPC(kind string) publish {
	return func(ctx context.Context, _, number int, change int64) (load.Traffic, error) {
		c := s.grpc[(number+int(change)/s.population.Services)%len(s.grpc)]
		traffic, err := s.call(ctx, c, publication(s.config(kind, number), s.content(change)))
		return traffic, s.countHistory(err)
	}
}

func (s *Session) publishOverHTTP(kind string) publish {
	return s.publishWith(kind, s.admin.PublishConfig)
}

func (s *Session) publishWith(kind string, request func(c api.Config, content string) api.Request) publish {
	published := s.accepted()
	return func(ctx context.Context, worker, number int, change int64) (load.Traffic, error) {
		message, err := s.encodeHTTP(request(s.config(kind, number), s.content(change)))
		if err != nil {
			return load.Traffic{}, err
		}
		traffic, err := s.exchange(ctx, worker, message, published)
		return traffic, s.countHistory(err)
	}
}

// grayRelease publishes content for an address that no client has.
func (s *Session) grayRelease(c api.Config, content string) api.Request {
	r := s.admin.PublishConfig(c, content)
	r.Header = map[string]string{"betaIps": "192.0.2.1"}
	return r
}

// countHistory passes the error of a publication on. Without one, it counts the row that was added to the history.
func (s *Session) countHistory(err error) error {
	if err == nil {
		s.target.Undo.Leaves(undo.ConfigHistory)
	}
	return err
}

func (s *Session) deleteConfigLater(c api.Config) error {
	return s.undoLater("delete a configuration of a load test", s.admin.DeleteConfig(c))
}

// deleteGrayLater records a gray release, which outlasts its configuration on older servers.
func (s *Session) deleteGrayLater(c api.Config) error {
	return s.undoLater("delete a gray release of a load test", s.admin.DeleteBeta(c))
}

// checkDeletion returns an error if the clean-up could not delete a configuration, which does not exist yet. Nacos 3 by default lets
// anonymous clients publish over gRPC, but not delete over HTTP.
func (s *Session) checkDeletion(ctx context.Context, c api.Config) error {
	if s.target.Undo == nil || s.target.HTTP == "" { // the server ends with the run, or cannot be asked
		return nil
	}
	a, _ := s.askHTTP(ctx, s.http[0], s.admin.DeleteConfig(c)) // the publications show whether the server answers
	if a.IsForbidden() {
		return errors.New("expected the permission to delete the configurations of the load test, the server refuses that: " +
			"name an administrator with --user")
	}
	return nil
}

// prepareConfigs publishes all configurations of a kind once.
func (s *Session) prepareConfigs(ctx context.Context, kind string, send publish) error {
	if s.prepared[kind] {
		return nil
	}
	s.prepared[kind] = true
	if err := s.checkDeletion(ctx, s.config(kind, 0)); err != nil {
		return err
	}
	return s.create(ctx, s.population.Services, func(worker, number int) error {
		if err := s.deleteConfigLater(s.config(kind, number)); err != nil {
			return err
		}
		return s.insist(ctx, func() error {
			_, err := send(ctx, worker, number, 0)
			return err
		})
	})
}

// publishing returns the operation that gives the configurations new content in turns.
func (s *Session) publishing(send publish) Operation {
	return Operation{Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		return send(ctx, worker, inTurn(a, s.population.Services), a.Ordinal+1)
	}}
}

func (s *Session) publishGRPC(ctx context.Context) (Operation, error) {
	send := s.publishOverGRPC(configs)
	return s.publishing(send), s.prepareConfigs(ctx, configs, send)
}

func (s *Session) publishHTTP(ctx context.Context) (Operation, error) {
	send := s.publishOverHTTP(configs)
	return s.publishing(send), s.prepareConfigs(ctx, configs, send)
}

func (s *Session) publishGray(ctx context.Context) (Operation, error) {
	if err := s.prepareConfigs(ctx, gray, s.publishOverHTTP(gray)); err != nil {
		return Operation{}, err
	}
	for number := range s.population.Services {
		if err := s.deleteGrayLater(s.config(gray, number)); err != nil {
			return Operation{}, err
		}
	}
	return s.publishing(s.publishWith(gray, s.grayRelease)), nil
}

func (s *Session) readHTTP(ctx context.Context) (Operation, error) {
	if err := s.prepareConfigs(ctx, configs, s.publishOverHTTP(configs)); err != nil {
		return Operation{}, err
	}
	all, err := s.requests(s.population.Services, func(number int) api.Request { return s.api.GetConfig(s.config(configs, number)) })
	read := s.overHTTP(all, anyOf, s.hasContent(s.api))
	return read, s.awaitAnswers(ctx, read, err)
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
	return s.overGRPC(all, anyOf, connection, s.hasContent(api.GRPC)), err
}

// hasContent is the check for an answer with a configuration of the load.
func (s *Session) hasContent(v *api.Version) check {
	length := s.population.ConfigLength
	accepted := []byte(`"code":0`)
	if v == api.GRPC {
		accepted = success
	}
	// Contents are numbers with leading zeros.
	zeros := bytes.Repeat([]byte("0"), max(0, length-len(strconv.Itoa(math.MaxInt))))
	return check{
		isRight: func(body []byte) bool {
			if v == api.V1 {
				return len(body) == length && len(zeros) > 0 && bytes.HasPrefix(body, zeros)
			}
			return len(body) > length && bytes.Contains(body, accepted) && bytes.Contains(body, zeros)
		},
		explain: func(a api.Answer) error {
			content, found := contentOf(a)
			if !found {
				return refused(v, a)
			}
			if len(content) < length || strings.Trim(content, "0123456789") != "" {
				return fmt.Errorf("expected a configuration of %d digits, found %d other bytes", length, len(content))
			}
			return nil
		},
	}
}

// contentOf returns the configuration in an answer of any API. Those of a load test are no JSON objects themselves.
func contentOf(a api.Answer) (content string, found bool) {
	object := a.JSON()
	switch {
	case object == nil:
		return a.Body, a.Status == http.StatusOK
	case !a.Acknowledged():
		return "", false
	}
	if content, found = object["data"].(string); !found {
		content, _ = a.Content()["content"].(string)
	}
	return content, true
}
