package operation

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// observer reads lists and publishes configurations at one node, beside the applications. It uses gRPC if any application does.
type observer struct {
	grpc *connection
	http chan *client.HTTP // the idle clients
}

const (
	// mostReading is the number of lists that observers read at the same time.
	mostReading = 8
	// visibleAfter is the time after its registration from which every list must have an instance.
	visibleAfter = 5 * time.Second
	retryPause   = 100 * time.Millisecond
)

func (f *Fleet) openObservers(ctx context.Context) (err error) {
	for node := range f.session.nodes {
		o := &observer{http: make(chan *client.HTTP, mostReading)}
		for range mostReading {
			o.http <- f.session.extraHTTP(node)
		}
		if f.shape.Share1x < 1 {
			o.grpc, err = f.session.connect(ctx, node, nil)
		}
		if err != nil {
			return err
		}
		f.observers = append(f.observers, o)
	}

	if f.shape.Share1x > 0 {
		return f.findOwnAddress(ctx)
	}
	return nil
}

// ask sends one of two equivalent requests, and returns the body of a successful answer.
func (o *observer) ask(ctx context.Context, s *Session, overHTTP api.Request, overGRPC any) ([]byte, error) {
	if o.grpc != nil {
		answer, err := s.askGRPC(ctx, o.grpc, overGRPC)
		if err != nil {
			return nil, err
		}
		body := []byte(answer.Body)
		return body, succeeded().of(func() api.Answer { return answer }, body)
	}

	c := <-o.http
	defer func() { o.http <- c }()
	answer, err := s.askHTTP(ctx, c, overHTTP)
	if err == nil && answer.Status != http.StatusOK {
		err = refused(api.V1, answer)
	}
	return []byte(answer.Body), err
}

// persist sends a request up to three times.
func persist(ctx context.Context, send func() error) error {
	const repetitions = 2
	err := send()
	for i := 0; i < repetitions && err != nil && ctx.Err() == nil; i++ {
		poll.Sleep(ctx, time.Second)
		err = send()
	}
	return err
}

func (f *Fleet) publish(ctx context.Context, c *fleetConfig, content string) error {
	s := f.session
	return persist(ctx, func() error {
		return f.call(ctx, "publish a configuration", func() error {
			_, err := f.observers[0].ask(ctx, s, s.admin.PublishConfig(c.Config, content), publication(c.Config, content))
			return s.countHistory(err)
		})
	})
}

// readList returns the instances of a service at a node, and when the request was sent.
func (f *Fleet) readList(ctx context.Context, node int, s *fleetService) (list []byte, sent time.Time, err error) {
	o := f.observers[node%len(f.observers)]
	err = persist(ctx, func() error {
		return f.call(ctx, "read a service", func() (err error) {
			sent = time.Now()
			list, err = o.ask(ctx, f.session, api.V1.ListInstances(s.Service), api.GRPC.ListInstances(s.Service).Payload)
			return err
		})
	})
	return list, sent, err
}

// servicesInUse returns the services with live instances, and always the first service.
func (f *Fleet) servicesInUse() []*fleetService {
	return slices.DeleteFunc(slices.Clone(f.services), func(s *fleetService) bool { return s != f.services[0] && s.providers.count() == 0 })
}

// check returns an error unless a list has all live instances as healthy.
func (s *fleetService) check(list []byte, sent time.Time) error {
	type host struct {
		IP      string
		Healthy bool
	}
	var answer struct {
		Hosts       []host
		ServiceInfo struct{ Hosts []host }
	}
	if err := json.Unmarshal(list, &answer); err != nil {
		return fmt.Errorf("expected a list of instances, found %s", client.Quote(string(list)))
	}

	health := map[string]bool{}
	for _, h := range slices.Concat(answer.Hosts, answer.ServiceInfo.Hosts) {
		health[h.IP] = health[h.IP] || h.Healthy
	}

	for a, registered := range s.providers.all() {
		isHealthy, isListed := health[a.ip]
		switch {
		case a.alive.Err() != nil || sent.Sub(registered) < visibleAfter:
		case !isListed:
			return errors.New("a live instance was missing from the list of its service")
		case !isHealthy:
			return errors.New("a live instance was listed as unhealthy")
		}
	}
	return nil
}

// checkQuickly is check for the many lists that applications poll. It decodes only a list with too few healthy instances.
func (s *fleetService) checkQuickly(list []byte, sent time.Time) error {
	// The search is fastest for a text that begins with a rare letter.
	if bytes.Count(list, []byte(`hy":true`)) >= s.providers.count() {
		return nil
	}
	return s.check(list, sent)
}

// isIn reports whether a list has an instance of the application.
func (a *application) isIn(list []byte) bool { return bytes.Contains(list, []byte(a.ip+`"`)) }
