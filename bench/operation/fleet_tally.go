package operation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// tally counts the checks of the promises during a period.
type tally struct {
	mu     sync.Mutex
	checks map[result.Promise]result.Checks
}

// beginTally begins a new period.
func (f *Fleet) beginTally() *tally {
	t := &tally{checks: map[result.Promise]result.Checks{}}
	f.tally.Store(t)
	return t
}

// add counts a check. The violation is nil if the promise was kept.
func (t *tally) add(p result.Promise, waited time.Duration, violation error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	c := t.checks[p]
	c.Total++
	c.Longest = max(c.Longest, waited.Seconds())
	if violation != nil {
		c.Violated++
		c.Example = cmp.Or(c.Example, violation.Error())
	}
	t.checks[p] = c
}

// breakPromise counts a violation that is never tolerated.
func (t *tally) breakPromise(p result.Promise, violation error) {
	t.add(p, 0, violation)

	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.checks[p]
	c.Broken = true
	c.Example = violation.Error()
	t.checks[p] = c
}

// judge returns the checks after a fraction of the period. A promise is broken if a faultless rest of the period would not save it.
func (t *tally) judge(elapsed float64) map[result.Promise]result.Checks {
	t.mu.Lock()
	defer t.mu.Unlock()

	judged := maps.Clone(t.checks)
	for p, c := range judged {
		tolerated := 0.0
		switch {
		case p != result.Calls:
		case elapsed < 0.25: // during a short pause of the server, too few calls end to estimate their total
			tolerated = math.Inf(1)
		default:
			tolerated = result.ToleratedCalls * float64(c.Total) / elapsed
		}
		c.Broken = c.Broken || float64(c.Violated) > tolerated
		judged[p] = c
	}
	return judged
}

// call counts a request for the period in which it begins. what names the request in the example of a violation.
func (f *Fleet) call(ctx context.Context, what string, send func() error) error {
	t := f.tally.Load()
	sent := time.Now()
	err := f.withLogin(send)
	took := time.Since(sent)

	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		err = fmt.Errorf("%s: %w", what, err)
		t.add(result.Calls, took, err)
	case took > result.Calls.Limit():
		t.add(result.Calls, took, fmt.Errorf("%s: the answer took %.1f s", what, took.Seconds()))
	default:
		t.add(result.Calls, took, nil)
	}
	return err
}

// withLogin repeats a request with a new token if the server refuses the old token before its time.
func (f *Fleet) withLogin(send func() error) error {
	sent := time.Now()
	err := send()
	l, expires := f.session.target.Credentials.(login)
	if !expires || !errors.Is(err, errForbidden) {
		return err
	}

	isRenewed := l.Renew(sent)
	if !isRenewed {
		return err
	}
	return send()
}
