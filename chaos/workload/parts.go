package workload

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// leaveOut records that the server cannot do a part of the workload. Only the set-up may call it, because the clients read the result.
func (w *Workload) leaveOut(missing history.MissingPart) {
	if !slices.Contains(w.missingParts, missing.Part) {
		w.missingParts = append(w.missingParts, missing.Part)
		missing.IsLost = slices.Contains(w.PartsOfBaseline, missing.Part)
		missing.IsTolerated = missing.IsTolerated && !missing.IsLost
		w.rec.Fact(history.EventMissingPart, missing)
	}
}

// RequiredParts returns the parts without which releases up to 0.8.0 ran no scenario.
func RequiredParts() []string {
	return []string{fixtures.PersistentInstances, fixtures.FractionalWeights, fixtures.Configurations, fixtures.OuterWhitespace}
}

// lacks reports whether one of the parts was left out.
func (w *Workload) lacks(parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return slices.Contains(w.missingParts, part) })
}

// leaveOutDeclared sends nothing for the parts that the user has declared as unsupported.
func (w *Workload) leaveOutDeclared(context.Context) error {
	for _, part := range fixtures.Parts() {
		isOfChaos := part != fixtures.Heartbeats // no instance over HTTP lives without them
		if w.MayLeaveOut && isOfChaos && fixtures.IsDeclared(w.Unsupported, part) {
			w.missingParts = append(w.missingParts, part)
			w.rec.Fact(history.EventMissingPart, history.MissingPart{Part: part, IsDeclared: true})
		}
	}
	return nil
}

// leaveOutHarmful sends nothing for configurations if they would harm the cluster.
func (w *Workload) leaveOutHarmful(context.Context) error {
	if w.ReasonAgainstConfigs != "" && !w.lacks(fixtures.Configurations) {
		w.missingParts = append(w.missingParts, fixtures.Configurations)
		w.rec.Fact(history.EventMissingPart, history.MissingPart{Part: fixtures.Configurations, Reason: w.ReasonAgainstConfigs, IsHarmful: true})
	}
	return nil
}

// goOnWithout reports data that the server has not stored, and that the workload does not need. parts are as for an item.
func (w *Workload) goOnWithout(name string, err error, parts ...string) {
	// A missing login, or an API that the settings of Nacos have closed, says nothing about the abilities of a server.
	failure, _ := errors.AsType[*storeError](err)
	isClosed := errors.Is(err, errRefused) && (failure.status == http.StatusForbidden || w.Nodes[0].IsRelease)
	if isClosed {
		w.closedParts = append(w.closedParts, parts[0])
	}

	needsClosed := slices.ContainsFunc(parts, func(part string) bool { return slices.Contains(w.closedParts, part) })
	if !w.MayLeaveOut || needsClosed {
		w.note("Not tested: %s, because %v.", name, err)
		return
	}

	isOptional := !slices.Contains(RequiredParts(), parts[0]) && parts[0] != fixtures.CompareAndSet
	w.leaveOut(history.MissingPart{Part: parts[0], Reason: fmt.Sprintf("%s: %v", name, err), IsTolerated: isOptional && w.ToleratesOptional})
}

// isInability reports whether required data may be left out after an error. Errors of the server, lost writes and a missing login are
// failures, and so is any refusal by a release of Nacos.
func (w *Workload) isInability(err error) bool {
	failure, isOfStore := errors.AsType[*storeError](err)
	if !isOfStore || !w.MayLeaveOut || w.Nodes[0].IsRelease || failure.status == http.StatusForbidden {
		return false
	}
	return errors.Is(err, errRefused) || (!failure.isAccepted && isFinal(failure.status))
}

// isFinal reports whether a status says that a repetition of the request is in vain.
func isFinal(status int) bool {
	temporary := []int{http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests}
	return status >= http.StatusBadRequest && status < http.StatusInternalServerError && !slices.Contains(temporary, status)
}

// findInstanceParts leaves out the kinds of clients that cannot register, and fractional weights if the server rounds them.
func (w *Workload) findInstanceParts(ctx context.Context) error {
	if !w.MayLeaveOut {
		return nil
	}

	// The server is asked only here, because a node that is down has no feature.
	w.listsOverGRPC = !w.Nodes[0].IsRelease && !w.has(fixtures.HTTP) && w.has(fixtures.GRPC)

	for _, v := range []*api.Version{api.V1, api.V3, api.GRPC} {
		isOfLine := slices.Contains(fixtures.LinesWith(v.Client), w.Nodes[0].Line)
		switch support := w.server.Feature(v.Client); {
		case support == fixtures.Unanswered && isOfLine && !w.Nodes[0].IsRelease:
			reason := "that API is not available, although line " + w.Nodes[0].Line + " has it"
			w.leaveOut(history.MissingPart{Part: v.Client, Reason: reason, IsTolerated: w.ToleratesOptional})
		case support == fixtures.Answered && w.Ways.Problem(api.Register, v.Name) != "":
			w.confirmRefusal(ctx, v)
		}
	}

	for _, v := range []*api.Version{api.V1, api.V3, api.GRPC} {
		if w.has(v.Client) && !w.lacks(fixtures.FractionalWeights) {
			w.tryFractionalWeight(ctx, v)
			break
		}
	}
	return errors.Join(ctx.Err(), w.journalError())
}

// confirmRefusal repeats a registration that has failed at the start of the run. That was perhaps on another cluster, or only for a moment.
func (w *Workload) confirmRefusal(ctx context.Context, v *api.Version) {
	var last answer
	var refusals constantRefusal
	w.withTrialInstance(ctx, v, func(_ api.Instance, register func() answer) {
		poll.Until(ctx, requiredTime, time.Second, func() bool {
			last = register()
			refusals.note(last)
			return last.outcome != history.Failed || refusals.isConstant()
		})
	})

	isRefusal := last.outcome == history.Refused || isFinal(last.Status) || (v == api.GRPC && last.outcome == history.Failed && last.Body != "")
	if isRefusal && last.Status != http.StatusForbidden && !w.Nodes[0].IsRelease {
		w.leaveOut(history.MissingPart{Part: v.Client, Reason: "node 0 refuses a registration; it answers: " + last.problem()})
	}
}

// tryFractionalWeight decides nothing if the instance is not listed, or has any other value. The invariants report that.
func (w *Workload) tryFractionalWeight(ctx context.Context, v *api.Version) {
	w.withTrialInstance(ctx, v, func(i api.Instance, register func() answer) {
		var listed string
		isAccepted := false
		poll.Until(ctx, optionalTime, retryDelay, func() bool {
			if !isAccepted {
				isAccepted = register().outcome == history.OK
			}

			found, _ := w.listInstances(i.Service)(ctx, w.nodes[0])
			listed = found[i.Address()]
			return listed != history.Absent
		})

		for _, rounded := range []string{"2", "3"} {
			if listed == valueOf(i.With("weight", rounded)) {
				reason := fmt.Sprintf("node 0 lists an instance of weight %s with weight %s", i.Params["weight"], rounded)
				w.leaveOut(history.MissingPart{Part: fixtures.FractionalWeights, Reason: reason})
			}
		}
	})
}

// withTrialInstance calls try with an ephemeral instance that is no part of the history, and removes that instance.
func (w *Workload) withTrialInstance(ctx context.Context, v *api.Version, try func(i api.Instance, register func() answer)) {
	i := w.newInstance(w.service("trial-"+v.Name), 0)
	w.removeAtEnd("a service", deleteService(i.Service), expires)
	writing := context.WithoutCancel(ctx) // a cancelled write could arrive after the data is removed

	if v == api.GRPC {
		c, err := w.connect(ctx, wire.ModuleNaming, w.nodes[0])
		if err != nil { // the clients report that
			return
		}
		defer w.disconnect(c)

		try(i, func() answer { return c.call(writing, v.Register(i).Payload) })
		return
	}

	route := w.toOneNode
	if v == api.V3 {
		route = w.toAllNodes
	}
	send := func(r api.Request) answer {
		return route(&provider{}, func(n *node) answer { return n.send(writing, requestTime, variants{r}) })
	}

	w.removeAtEnd("an ephemeral instance", variants{v.Deregister(i)}, expires)
	defer send(v.Deregister(i))
	try(i, func() answer { return send(v.Register(i)) })
}

// confirmPersistent leaves out persistent instances if the server takes them for ephemeral instances.
func (w *Workload) confirmPersistent(ctx context.Context, s api.Service) {
	// The lists of these lines show a new persistent instance as ephemeral.
	if !w.MayLeaveOut || w.Nodes[0].IsRelease || release.MustRange("2.0..2.2").ContainsLine(w.Nodes[0].Line) {
		return
	}

	var wasEphemeral, isPersistent bool
	poll.Until(ctx, optionalTime, retryDelay, func() bool {
		a := w.nodes[0].send(ctx, requestTime, inV1AndV3(func(v *api.Version) api.Request { return v.ListInstances(s) }))
		for _, h := range hostsOf(a.Body) {
			wasEphemeral = wasEphemeral || h.Ephemeral
			isPersistent = isPersistent || !h.Ephemeral
		}
		return isPersistent
	})

	if wasEphemeral && !isPersistent && ctx.Err() == nil {
		w.leaveOut(history.MissingPart{Part: fixtures.PersistentInstances, Reason: "node 0 accepts a persistent instance, but lists it as ephemeral"})
	}
}

// valueOnThisServer returns the value that all nodes must show for an item, of which node 0 shows a value.
func (w *Workload) valueOnThisServer(it item, shown string) string {
	isTrimmed := shown != history.Absent && shown != it.value && shown == it.trimmed
	if !isTrimmed || !w.MayLeaveOut || w.Nodes[0].IsRelease {
		return it.value
	}

	w.leaveOut(history.MissingPart{Part: fixtures.OuterWhitespace, Reason: "node 0 serves a configuration without the white space at its ends"})
	return it.trimmed
}

// weights returns the weight of a provider, and the weight that an operator gives it.
func (w *Workload) weights() (usual, overridden float64) {
	if w.lacks(fixtures.FractionalWeights) {
		return 2, 5
	}
	return 2.5, 0.5
}
