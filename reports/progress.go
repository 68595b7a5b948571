package reports

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Progress shows the progress of a run. On a terminal it updates one line; elsewhere it prints a line every ten seconds. It is
// safe for concurrent use. After RunStarted, RunEnded must be called.
type Progress struct {
	out      io.Writer
	terminal bool

	mu      sync.Mutex
	plan    Plan
	start   time.Time
	running map[string]time.Time // when each running scenario should end
	ended   int
	// end is when the run should end.
	end                 time.Time
	sentCases, allCases int

	quit   chan struct{}
	joined sync.WaitGroup
}

// NewProgress returns a Progress that writes to out.
func NewProgress(out io.Writer, terminal bool) *Progress {
	return &Progress{out: out, terminal: terminal, running: map[string]time.Time{}, quit: make(chan struct{})}
}

// WarmingUp prints that the server is not ready for the run.
func (p *Progress) WarmingUp() {
	fmt.Fprintln(p.out, "the server answers slowly: warming it up, for at most 30 s")
}

// Repeating prints that some checks run again after the run, and why.
func (p *Progress) Repeating(checks int, purpose string) {
	fmt.Fprintf(p.out, "%3.0fs  running %s again %s\n", time.Since(p.start).Seconds(), Number(checks, "check"), purpose)
}

// Restarting prints why a server is started again.
func (p *Progress) Restarting(reason string) { p.interrupt("starting a server again: " + reason) }

// NotStarted prints why a further server has not started, and how much of the run it would have got.
func (p *Progress) NotStarted(scenarios, cases int, reason string) {
	lost := Number(scenarios, "scenario")
	if cases > 0 {
		lost += " with " + Number(cases, "case")
	}
	p.interrupt("warning: a server has not started, so " + lost + " cannot run: " + reason)
}

// interrupt prints a line that stays.
func (p *Progress) interrupt(text string) {
	clearLine := ""
	if p.terminal {
		clearLine = plaintext.ClearLine
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	fmt.Fprintf(p.out, "%s%3.0fs  %s\n", clearLine, time.Since(p.start).Seconds(), plaintext.Line(text))
}

// RunStarted prints the plan and starts the display.
func (p *Progress) RunStarted(plan Plan) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.plan = plan
	p.start = time.Now()
	p.end = p.start.Add(plan.Lasts)
	chosen := 0
	for _, c := range plan.Checks {
		if c.Applies && c.NotRun == "" {
			chosen++
		}
	}
	fmt.Fprintf(p.out, "running %s in %s, about %s\n", Number(chosen, "check"), Number(len(plan.Timelines), "scenario"), Duration(plan.Lasts))
	p.notInBudget()
	p.joined.Go(p.show)
}

// notInBudget prints how many checks the budget excludes.
func (p *Progress) notInBudget() {
	count, why := 0, ""
	for _, c := range p.plan.Checks {
		if c.NotRun == "budget" {
			count++
			why = c.Why
		}
	}
	if count > 0 {
		fmt.Fprintf(p.out, "not run: %d, %s\n", count, why)
	}
}

// TimelineStarted adds a running scenario with its planned length.
func (p *Progress) TimelineStarted(id string, lasts time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.running[id] = time.Now().Add(lasts)
}

// TimelineEnded removes a running scenario.
func (p *Progress) TimelineEnded(end TimelineEnd) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.running, end.Timeline)
	if !strings.Contains(end.Timeline, repetitionSign) {
		p.ended++
	}
}

// Advanced sets the number of cases, and replaces the planned end of the run by an estimate.
func (p *Progress) Advanced(sent, total int, left time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.sentCases = sent
	p.allCases = total
	p.end = time.Now().Add(left)
}

// RunEnded ends the display and clears its line.
func (p *Progress) RunEnded() {
	close(p.quit)
	p.joined.Wait()
	if p.terminal {
		fmt.Fprint(p.out, plaintext.ClearLine)
	}
}

func (p *Progress) show() {
	every := 10 * time.Second
	before := ""
	after := "\n"
	if p.terminal {
		every = 250 * time.Millisecond
		before = plaintext.ClearLine
		after = ""
	}
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	for {
		select {
		case <-p.quit:
			return
		case now := <-ticker.C:
			line := p.line(now)

			p.mu.Lock() // interrupt writes too
			fmt.Fprint(p.out, before+line+after)
			p.mu.Unlock()
		}
	}
}

// line returns the number of running scenarios, the remaining time, and the cases or else the scenario that ends next, in less than
// 80 columns.
func (p *Progress) line(now time.Time) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	elapsed := now.Sub(p.start)
	text := fmt.Sprintf("%3.0fs  %d running, %d of %d done", elapsed.Seconds(), len(p.running), p.ended, len(p.plan.Timelines))
	if p.allCases > 0 {
		text += fmt.Sprintf(", %d of %d requests", p.sentCases, p.allCases)
	}

	left := p.end.Sub(now)
	for _, due := range p.running { // the plan lacks second recordings
		left = max(left, due.Sub(now))
	}
	if left > 0 {
		text += ", about " + left.Round(time.Second).String() + " left"
	}

	next := ""
	for id, due := range p.running {
		first := next == "" || due.Before(p.running[next]) || due.Equal(p.running[next]) && id < next
		if first && due.After(now) {
			next = id
		}
	}
	if next != "" && p.allCases == 0 {
		text += fmt.Sprintf(", next in %.0fs: %s", p.running[next].Sub(now).Seconds(), next)
	}
	return plaintext.Cut(text, 79)
}
