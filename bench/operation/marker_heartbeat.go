package operation

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	markerBeatInterval = time.Second
	markerBeatTimeout  = 3 * time.Second
	// beatCheckPeriod is how often Nacos looks for instances without a heartbeat.
	beatCheckPeriod = 5 * time.Second
)

// beatingInstance stays healthy only if its heartbeats have an effect. The instances of the load cannot show that effect: at a low
// rate they get few heartbeats, so their timeouts outlast the test.
type beatingInstance struct {
	session      *Session
	http         *client.HTTP
	instance     api.Instance
	isRegistered bool
}

// heartbeatMarker shows its last version as long as its instance is healthy.
//
// The instance is in a service of the load. In a service without healthy instances, Nacos would list it as healthy.
func (s *Session) heartbeatMarker(_ context.Context, kind string, number int) (marker, error) {
	instance := s.markerInstance(kind, mostMarkers+number, removed) // beside the markers of registrations
	instance = withMetadata(instance, map[string]string{
		"preserved.heart.beat.interval": strconv.FormatInt(markerBeatInterval.Milliseconds(), 10),
		"preserved.heart.beat.timeout":  strconv.FormatInt(markerBeatTimeout.Milliseconds(), 10),
	})
	b := &beatingInstance{session: s, http: s.extraHTTP(number), instance: instance}

	var last int64
	return marker{
		write: func(ctx context.Context, version int64) error {
			last = version
			return b.outliveRegistration(ctx)
		},
		read: func(ctx context.Context) (int64, error) {
			isHealthy, err := b.beatAndRead(ctx)
			if !isHealthy {
				return unknown, err
			}
			return last, nil
		},
	}, s.undoLater("deregister an instance of a load test", s.api.Deregister(instance))
}

// outliveRegistration registers a missing instance, and sends heartbeats until the registration alone would no longer keep it healthy.
func (b *beatingInstance) outliveRegistration(ctx context.Context) error {
	if b.isRegistered {
		return nil
	}

	s := b.session
	if err := acknowledged(s.api)(s.askHTTP(ctx, b.http, s.api.Register(b.instance))); err != nil {
		return err
	}

	end := time.Now().Add(markerBeatTimeout + beatCheckPeriod)
	for time.Now().Before(end) {
		poll.Sleep(ctx, markerBeatInterval)
		if err := b.beat(ctx); err != nil {
			return err
		}
	}

	if !b.isRegistered {
		return errors.New("the server does not know an instance whose registration it has acknowledged")
	}
	return nil
}

// beat sends a heartbeat, and notes whether the server knows the instance.
func (b *beatingInstance) beat(ctx context.Context) error {
	s := b.session
	answer, err := s.askHTTP(ctx, b.http, s.api.Beat(b.instance))
	if err == nil && answer.Status != http.StatusOK {
		err = refused(s.api, answer)
	}

	if err == nil {
		err = s.problemOfBeat(answer)
	}

	b.isRegistered = err == nil
	if errors.Is(err, errUnknownInstance) { // the next read shows the loss
		return nil
	}
	return err
}

// beatAndRead sends a heartbeat, and reports whether the instance is listed as healthy.
func (b *beatingInstance) beatAndRead(ctx context.Context) (isHealthy bool, err error) {
	if err := b.beat(ctx); err != nil {
		return false, err
	}

	s := b.session
	answer, err := s.askHTTP(ctx, b.http, s.api.ListInstances(b.instance.Service))
	if err != nil {
		return false, err
	}

	host, isListed, err := findInList(s.api, answer, b.instance)
	return isListed && host.Healthy, err
}
