package send

import "github.com/nacos-tck/nacos-tck/conformance/internal/description"

// takeTurnFor is TakeTurn, except for a route that hangs. Each of its requests would hold one of the few turns until its timeout.
// The cases of all other routes would then outlive their data, and stay undecided for a fault that is not theirs.
func (r *Run) takeTurnFor(route *description.Route) (end func()) {
	if _, hangs := r.hanging.Load(route); hangs {
		return func() {}
	}
	return r.TakeTurn()
}

// noteHanging keeps the limit for a server that outlasts the run, because each hanging request can hold one of its threads. A run that
// keeps answers does so too: a shortage of threads would change the answers of other routes.
func (r *Run) noteHanging(route *description.Route, isHanging bool, answer Response) {
	switch {
	case !answer.IsMissing():
		r.hanging.Delete(route)
	case isHanging && r.Deployment.IsStarted && !r.keepsAnswers():
		r.hanging.Store(route, true)
	}
}
