package conformance

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	longestWarmUp = 30 * time.Second
	// warmSessions is how many clients warm a server up side by side. The shared scenarios of a run start together too.
	warmSessions = 24
	// promptAnswer is how long requests to a server take at most that needs no warm-up.
	promptAnswer = 10 * time.Millisecond
	// steadyAnswer is how long answers may take at most without any effect on the results.
	steadyAnswer = 300 * time.Millisecond
)

// announceWarmUp calls the method WarmingUp of an observer that has one when a warm-up takes more than a second.
func announceWarmUp(observer engine.Observer) *time.Timer {
	return time.AfterFunc(time.Second, func() {
		if o, ok := observer.(interface{ WarmingUp() }); ok {
			o.WarmingUp()
		}
	})
}

// warmth has the results of a warm-up.
type warmth struct {
	answer time.Duration // the usual time of an answer at the end
	lasted time.Duration
	steady bool
	// requests is how many kinds of requests the server supports.
	requests int
	// hasMetRefusal is true if the server has refused a request over HTTP for what it is.
	hasMetRefusal bool
}

// warmUp sends the requests of scenarios until the server answers them in steady times. A server that has just started takes up to
// some seconds for requests of a new kind.
func (e environment) warmUp(ctx context.Context, target *fixtures.Target) warmth {
	if e.forbidsInstances {
		return warmth{steady: true}
	}
	start := time.Now()
	ctx, cancel := context.WithTimeout(ctx, longestWarmUp)
	defer cancel()
	service := api.Service{Name: "tck-warm-up-" + redact.TestID(rand.Uint32())}
	var hasMetRefusal atomic.Bool
	use := func(s *client.Session) {
		if slices.ContainsFunc(useAll(s, service, e.has), undo.RefusesRequest) {
			hasMetRefusal.Store(true)
		}
	}
	if e.has(fixtures.HTTP) {
		deletion := undo.NewChange("delete a service of a test", target.Complete(target.API.DeleteService(service)))
		deletion.Expires = true // a cluster that has just started can bring its ephemeral instances back for some minutes
		// Without a journal, the server removes the empty service of a killed run.
		entry, _ := target.Undo.Record(deletion)
		defer func() {
			if target.Undo == nil { // otherwise the end of the run does it
				fixtures.Revert([]*undo.Entry{entry}, target)
			}
		}()
	}
	quick := *target
	quick.Undo = nil // so that no round waits for its clean-up; the instances are ephemeral
	times := answerTimes(ctx, &quick, use, 1)
	w := warmth{steady: slowest(times.all()) <= promptAnswer}

	var lastRound time.Duration
	for steadyRounds := 0; !w.steady && ctx.Err() == nil && hasTimeForRound(time.Since(start), lastRound); {
		began := time.Now()
		times = answerTimes(ctx, &quick, use, warmSessions)
		lastRound = time.Since(began)

		if !times.steady() {
			steadyRounds = 0
			continue
		}
		steadyRounds++
		w.steady = steadyRounds == 2
	}
	w.answer = median(times.all())
	w.lasted = time.Since(start)
	w.requests = len(times)
	w.hasMetRefusal = hasMetRefusal.Load()
	return w
}

// hasTimeForRound reports whether a further round can end within the warm-up, even at half the pace. A round that is cut off leaves
// its instances, and their service cannot be deleted until they expire.
func hasTimeForRound(elapsed, lastRound time.Duration) bool {
	return elapsed+2*lastRound < longestWarmUp
}

// loadClasses sends each kind of request once. That is the warm-up of a further server: a whole one would take the CPU time of the
// scenarios that already run.
func (e environment) loadClasses(ctx context.Context) {
	target := e.withAPI(e.Target())
	service := api.Service{Name: "tck-warm-up-" + redact.TestID(rand.Uint32())}
	answerTimes(ctx, target, func(s *client.Session) { useAll(s, service, e.has) }, 1)

	if e.has(fixtures.HTTP) {
		fixtures.Revert([]*undo.Entry{{Change: undo.NewChange("delete a service of a test", target.Complete(target.API.DeleteService(service)))}}, target)
	}
}

// has reports whether the server has a feature.
func (e environment) has(feature string) bool { return e.Source.Feature(feature) == fixtures.Answered }

// stepTimes is how long the server took to answer, by the name of the request.
type stepTimes map[string][]time.Duration

func (t stepTimes) all() []time.Duration { return slices.Concat(slices.Collect(maps.Values(t))...) }

// steady reports whether no request took much longer than others of its kind.
func (t stepTimes) steady() bool {
	for _, times := range t {
		if slowest(times) > max(steadyAnswer, 3*median(times)) {
			return false
		}
	}
	return true
}

// median returns 0 if there are no times.
func median(times []time.Duration) time.Duration {
	return slices.Sorted(slices.Values(append(times, 0)))[(len(times)+1)/2]
}

// slowest returns 0 if there are no times.
func slowest(times []time.Duration) time.Duration { return slices.Max(append(times, 0)) }

// answerTimes runs sessions side by side and returns how long the server took for each of their requests.
func answerTimes(ctx context.Context, target *fixtures.Target, use func(*client.Session), sessions int) stepTimes {
	var mu sync.Mutex
	times := stepTimes{}
	note := func(e reports.Event) {
		if e.Kind == reports.KindRequest {
			mu.Lock()
			defer mu.Unlock()
			times[e.Name] = append(times[e.Name], e.Received-e.Sent)
		}
	}
	start := time.Now()
	var running sync.WaitGroup
	for range sessions {
		running.Go(func() {
			// Without a connection, there are only fewer times.
			_ = client.Run(ctx, target, engine.NewRecorder("warm-up", start, note), api.AnyHTTP, use)
		})
	}
	running.Wait()
	return times
}

// useAll sends one request of each common kind that the server supports. It returns the answers over HTTP.
func useAll(s *client.Session, service api.Service, has func(feature string) bool) (answers []api.Answer) {
	if has(fixtures.HTTP) {
		i := s.NewInstance(service)
		answers = []api.Answer{s.Register("register", i), s.Beat("beat", i), s.List("list", service), s.Deregister("deregister", i)}
	}
	if has(fixtures.GRPC) {
		i := s.NewInstance(service)
		c := s.Connect("a")
		c.Subscribe("subscribe", service, true)
		c.Register("register", i)
		c.Subscribe("unsubscribe", service, false) // a push to a closing connection gets no acknowledgement, which some servers do not survive
		c.Query("query", service)
		c.Deregister("deregister", i)
	}
	return answers
}

// notes returns the sentence about the warm-up for reports, none if there was nothing to measure.
func (w warmth) notes() []string {
	if w.requests == 0 {
		return nil
	}
	return []string{w.sentence()}
}

func (w warmth) sentence() string {
	text := "The server answers in " + reports.Duration(max(w.answer, time.Millisecond))
	switch {
	case !w.steady:
		return fmt.Sprintf("%s, but not steadily, even after a warm-up of %s.", text, reports.Duration(w.lasted))
	case w.lasted >= time.Second:
		return fmt.Sprintf("%s; warmed up for %s.", text, reports.Duration(w.lasted))
	}
	return text + "."
}
