package suite

import (
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file has the checks of configuration clients that read only what the servers saw.

// actionsOn returns what a request does with configurations, of one verb.
func actionsOn(e *trace.Event, verb trace.Verb) (actions []trace.Action) {
	for _, a := range e.Actions {
		if a.Verb == verb && a.Item.Kind == trace.Listener {
			actions = append(actions, a)
		}
	}
	return actions
}

// announcedChanges returns the configurations that a notification or the answer to a listener names.
func announcedChanges(e *trace.Event) (items []trace.Item) {
	body := e.Body
	switch {
	case e.IsPush(configPush) && !e.Injected:
		body = e.RequestBody
	case len(actionsOn(e, trace.Add)) == 0 || !e.OK():
		return nil
	}
	for _, c := range (api.Answer{Body: body}).ChangedConfigs() {
		if c.Namespace == api.DefaultNamespace {
			c.Namespace = ""
		}
		items = append(items, trace.Item{Kind: trace.Listener, Namespace: c.Namespace, Group: c.Group, Name: c.DataID})
	}
	return items
}

func readsAfterNotification(t *trace.Trace) trace.Result {
	var results []trace.Result
	for _, notice := range t.Between(0, calm(t)) {
		for _, item := range announcedChanges(notice) {
			result := readAfter(t, notice, item)
			// A notification just before a fault or the end has had no time for a read.
			if result.Verdict != reports.Inconclusive || t.Limit == 0 {
				results = append(results, result)
			}
		}
	}
	if len(results) == 0 {
		return trace.NotExercised("the client was told of no change of a configuration")
	}
	return worst(results...)
}

func readAfter(t *trace.Trace, notice *trace.Event, item trace.Item) trace.Result {
	at := notice.At
	if notice.IsRequest() {
		at += notice.Took
	}
	deadline := t.After(at, "the notification")
	deadline.Observed = calm(t)
	for _, e := range t.Between(at, t.End) {
		switch {
		case e.Does(trace.Read, item):
			return deadline.Met(e.At, "the client read "+item.Name).With(notice, e)
		case e.Does(trace.Withdraw, item):
			return trace.NotApplicable("the client stopped listening to %s", item.Name)
		case e != notice && e.Does(trace.Add, item) && e.OK() && !slices.Contains(announcedChanges(e), item):
			return trace.NotApplicable("the client had the content of %s already", item.Name)
		}
	}
	return deadline.Missed("the client had not read " + item.Name).With(notice)
}

// servedContent returns the content in the answer to a read, "" for "not found". It reports false for other errors.
func servedContent(read *trace.Event) (content string, known bool) {
	version := api.GRPC
	if read.Protocol == refserver.HTTP {
		version = api.Of(read.Operation)
	}
	if version == nil || !read.Answered {
		return "", false
	}
	served := version.ServedConfig(api.Answer{Status: read.Status, Type: read.ResponseType, Body: read.Body}, nil)
	return served.Content, served.Content != "" || served.NotFound
}

// listensWithChecksum compares the checksum of each listener with the content that the client has read last. A request can cross a
// read, so a wrong checksum counts only if the client repeats it after further reads of the same content.
func listensWithChecksum(t *trace.Trace) trace.Result {
	const repetitions = 3
	type state struct {
		content string
		read    *trace.Event
		// misses counts the reads of the content that a wrong checksum has followed, and missed is the last of them.
		misses int
		missed *trace.Event
	}
	states := map[trace.Item]*state{}
	confirmed := map[trace.Item]bool{}
	for _, e := range t.Wire {
		for _, a := range actionsOn(e, trace.Read) {
			content, known := servedContent(e)
			switch s := states[a.Item]; {
			case known && s != nil && s.content == content:
				s.read = e
			case known:
				states[a.Item] = &state{content: content, read: e}
			}
		}
		for _, a := range actionsOn(e, trace.Add) {
			s := states[a.Item]
			switch {
			case s == nil:
			case a.MD5 == api.MD5(s.content):
				s.misses = 0
				confirmed[a.Item] = true
			case s.missed != s.read:
				s.misses++
				s.missed = s.read
			}
			if s != nil && s.misses == repetitions {
				return trace.Fail(trace.Wrong, "the client listens to %s with the MD5 %q, but the content that it has read has %q",
					a.Item.Name, a.MD5, api.MD5(s.content)).With(s.read, e)
			}
		}
	}
	if len(confirmed) == 0 {
		return trace.NotExercised("the client did not listen to a configuration after it had read it")
	}
	return trace.Pass("the client listened to %d configurations with the MD5 of what it had read", len(confirmed))
}

func isQuiet(t *trace.Trace) trace.Result {
	// The official clients send none or one. A client may also compare its checksums every few seconds, each in a request of its own.
	const allowed = 40
	begin := t.Mark(quietBegins)
	if begin == nil {
		return notReached(quietBegins)
	}
	requests := trace.Filter(t.Between(begin.At, t.End), func(e *trace.Event) bool { return len(e.Actions) > 0 })
	length := reports.Duration(t.End - begin.At)
	if len(requests) > allowed {
		return trace.Fail(trace.TooOften, "the client sent at least %d requests in %s without a change", len(requests), length).
			With(begin, requests[0], requests[1])
	}
	return trace.Pass("the client sent %d requests in %s without a change", len(requests), length)
}

// failedReads returns the reads of configurations with listeners that got an injected error.
func failedReads(t *trace.Trace) (failed []*trace.Event) {
	listened := map[trace.Item]bool{}
	if t.Mark(trace.PollsConfigurations) != nil {
		listened[itemOfCommand(adapter.Command{DataID: watchedName}, "")] = true
	}
	for _, e := range t.Wire {
		for _, a := range actionsOn(e, trace.Add) {
			listened[a.Item] = true
		}
		if reads := actionsOn(e, trace.Read); len(reads) > 0 && listened[reads[0].Item] && e.Injected && !e.OK() {
			failed = append(failed, e)
		}
	}
	return failed
}

func repeatsFailedRead(t *trace.Trace) trace.Result {
	last := trace.Last(failedReads(t))
	if last == nil {
		return trace.NotExercised("no read of a configuration with a listener has failed")
	}
	item := last.Actions[0].Item
	deadline := t.After(last.At, "its last failed read")
	if read := trace.First(t.Requests(last.At, trace.Read, item), func(e *trace.Event) bool { return !e.Injected && e.Answered }); read != nil {
		return deadline.Met(read.At, "the client read "+item.Name+" again").With(last, read)
	}
	return deadline.Missed("the client had not read " + item.Name + " again").With(last)
}

// readRateTime is how long a scenario watches the rate of reads.
const readRateTime = 10 * time.Second

func pausesBetweenReads(t *trace.Trace) trace.Result {
	// The Java client limits itself to 5 reads a second.
	const shortestPause = 60 * time.Millisecond

	failed := failedReads(t)
	if len(failed) == 0 {
		return trace.NotExercised("no read of a configuration with a listener has failed")
	}

	if loops := trace.BusyLoops(failed, shortestPause); len(loops) > 0 {
		return trace.Fail(trace.TooOften, "while reads failed, the client %s", loops[0]).With(loops[0].First, loops[0].Last)
	}
	return trace.Pass("the client paused between its %d reads that failed", len(failed))
}

// isForbidden reports whether the server has refused a request for its identity or permissions.
func isForbidden(e *trace.Event) bool {
	return e.Status == http.StatusForbidden || e.ErrorCode == http.StatusForbidden
}
