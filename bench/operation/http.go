package operation

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// prepareHTTP registers the instances.
func (s *Session) prepareHTTP(ctx context.Context) error {
	if s.target.HTTP == "" {
		return errors.New("the main port of the server does not answer: open it, or choose a scenario without HTTP")
	}
	if err := s.populateHTTP(ctx, "http"); err != nil {
		return err
	}
	s.keepAlive()
	query, err := s.queryHTTP(ctx)
	return s.awaitAnswers(ctx, query, err)
}

// populateHTTP registers all instances of a kind.
func (s *Session) populateHTTP(ctx context.Context, kind string) error {
	if err := s.deleteServicesLater(kind); err != nil {
		return err
	}
	return s.create(ctx, s.size(), func(worker, number int) error {
		i := s.instance(kind, number)
		if err := s.undoLater("deregister an instance of a load test", s.api.Deregister(i)); err != nil {
			return err
		}

		registration := s.api.Register(i)
		request, err := s.encodeHTTP(registration)
		if err != nil {
			return err
		}

		err = s.insist(ctx, func() error {
			_, err := s.exchange(ctx, worker, request, s.accepted())
			return err
		})
		if err != nil {
			return fmt.Errorf("register an instance with %s %s: %w", registration.Method, registration.Path, err)
		}
		return nil
	})
}

// check recognises right answers.
type check struct {
	// isRight is quick, and true only for right answers.
	isRight func(body []byte) bool
	// explain returns what is wrong with an answer, nil if it is right after all.
	explain func(api.Answer) error
}

func (c check) of(a func() api.Answer, body []byte) error {
	if c.isRight(body) {
		return nil
	}
	return wrongAnswer(c.explain(a()))
}

func (s *Session) exchange(ctx context.Context, worker int, request []byte, c check) (load.Traffic, error) {
	status, body, err := s.http[worker].Do(ctx, request)
	traffic := load.Traffic{Out: len(request), In: len(body)}
	if err != nil {
		return traffic, err
	}
	answer := func() api.Answer { return api.Answer{Status: status, Body: string(body)} }
	if status != http.StatusOK {
		return traffic, refused(s.api, answer())
	}
	return traffic, c.of(answer, body)
}

// refused returns the error in an answer.
func refused(v *api.Version, a api.Answer) error {
	r := v.Result(a)
	if a.IsForbidden() || r.Code == wire.CodeForbidden { // without the time in the body, so that equal errors are counted together
		message, _ := a.JSON()["message"].(string)
		return fmt.Errorf("%w: %s", errForbidden, client.Quote(cmp.Or(message, r.Text)))
	}
	text := r.Text
	if text == "" {
		text = r.Message
	}
	if strings.TrimSpace(text) == "" && a.Status > http.StatusOK {
		return wrongAnswer(fmt.Errorf("refused with status %d (%s), and without a reason", a.Status, http.StatusText(a.Status)))
	}
	return wrongAnswer(fmt.Errorf("refused with code %d: %s", r.Code, client.Quote(text)))
}

// accepted is the check for writes.
func (s *Session) accepted() check {
	usual := "ok"
	if s.api.HasCodes {
		usual = `{"code":0,"message":"success","data":"ok"}`
	}
	return check{
		isRight: func(body []byte) bool { return string(body) == usual },
		explain: func(a api.Answer) error {
			if a.Acknowledged() {
				return nil
			}
			return refused(s.api, a)
		},
	}
}

// requests encodes a request for each instance or service.
func (s *Session) requests(count int, build func(number int) api.Request) (*requests, error) {
	return s.newRequests(count, func(number int) ([]byte, error) { return s.encodeHTTP(build(number)) })
}

func (s *Session) registerHTTP(context.Context) (Operation, error) {
	all, err := s.requests(s.size(), func(number int) api.Request { return s.api.Register(s.instance("http", number)) })
	return s.overHTTP(all, inTurn, s.accepted()), err
}

func (s *Session) beatHTTP(context.Context) (Operation, error) {
	all, err := s.requests(s.size(), func(number int) api.Request { return s.api.Beat(s.instance("http", number)) })
	known := fmt.Appendf(nil, `"code":%d`, s.api.BeatAccepted)
	counted := func(a plan.Arrival, n int) int {
		s.beats.Add(1)
		return inTurn(a, n)
	}
	return s.overHTTP(all, counted, check{
		isRight: func(body []byte) bool { return bytes.Contains(body, known) },
		explain: s.problemOfBeat,
	}), err
}

// errUnknownInstance is the error of a heartbeat whose instance the server has lost.
var errUnknownInstance = errors.New("the server does not know the instance of a heartbeat")

// problemOfBeat returns nil if an official client would take the answer to a heartbeat for success. The marker of heartbeats shows whether
// they have an effect.
func (s *Session) problemOfBeat(a api.Answer) error {
	a = a.Parsed()
	code, hasCode := a.JSON()["code"].(float64)

	switch {
	case (hasCode && int(code) == s.api.BeatAccepted) || a.AcceptsBeatWithoutCode():
		return nil
	case hasCode && int(code) == s.api.BeatUnknown:
		return fmt.Errorf("%w: %s", errUnknownInstance, a.Body)
	}
	return fmt.Errorf("expected code %d in the answer to a heartbeat, found %s", s.api.BeatAccepted, client.Quote(a.Body))
}

func (s *Session) queryHTTP(context.Context) (Operation, error) {
	all, err := s.requests(s.population.Services, func(number int) api.Request { return s.api.ListInstances(s.service("http", number)) })
	return s.overHTTP(all, anyOf, listed(s.population.Instances)), err
}

// countInstances returns the number of properties "ip" in a list, apart from those of markers. It looks for the letter p, which is
// several times as fast as looking for a text that begins with a quotation mark.
func countInstances(list []byte) (count int) {
	for {
		at := bytes.IndexByte(list, 'p')
		if at < 0 {
			return count
		}
		before := list[:at]
		list = list[at+1:]
		if bytes.HasPrefix(list, []byte(`":`)) && bytes.HasSuffix(before, []byte(`"i`)) && !bytes.HasPrefix(list, markerAddress) {
			count++
		}
	}
}

var markerAddress = []byte(`":"` + markerNetwork)

// listed is the check for a list with a number of instances, apart from markers.
func listed(instances int) check {
	return check{
		isRight: func(body []byte) bool { return countInstances(body) == instances },
		explain: func(a api.Answer) error {
			hosts, isList := a.Hosts()
			hosts = slices.DeleteFunc(hosts, func(h api.Host) bool { return strings.HasPrefix(h.Address, markerNetwork) })
			switch {
			case !isList:
				return fmt.Errorf("expected a list of instances, found %s", client.Quote(a.Body))
			case len(hosts) != instances:
				return fmt.Errorf("expected %d instances in a list, found %d", instances, len(hosts))
			}
			return nil
		},
	}
}

// choice chooses one of n requests.
type choice func(a plan.Arrival, n int) int

func inTurn(a plan.Arrival, n int) int { return int(a.Ordinal % int64(n)) }
func anyOf(a plan.Arrival, n int) int  { return int(uint32(a.Random) % uint32(n)) }

func (s *Session) overHTTP(all *requests, choose choice, c check) Operation {
	return Operation{Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		request, err := all.get(choose(a, len(all.all)))
		if err != nil {
			return load.Traffic{}, err
		}
		return s.exchange(ctx, worker, request, c)
	}}
}
