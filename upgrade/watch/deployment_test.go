package watch_test

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const ownData = `
namespaces: [{id: prod, name: Production}]
services:
  - name: orders
    protectThreshold: 0.5
    clusters: [{name: DEFAULT, checker: {type: NONE}}]
    instances: [{ip: 127.9.0.1, port: 9, weight: 2}, {ip: 127.9.0.2, port: 9, enabled: false}]
configs:
  - {dataId: app.yaml, content: first}
  - {dataId: app.yaml, beta: 127.9.9.9, content: next}
  - {dataId: db.yaml, namespace: prod, content: first}
users: [{name: alice, passwordHash: "$2a$04$....................................................."}]
roles: [{role: dev, user: alice}]
permissions: [{role: dev, resource: "prod:*:*", action: r}]
switches: [{entry: pushCacheMillis, value: "20000"}]
`

// upgradeCase is an upgrade by the script of an operator, on servers with ownData.
type upgradeCase struct {
	name string
	// nodes is 1 by default, and from 2.0.
	nodes int
	from  string
	// login protects the old servers, and gives the run an administrator.
	login bool
	// clients is the number of ephemeral instances of the service web.
	clients int
	// data is a seed that the servers have beside ownData.
	data    string
	servers []refserver.Option
	// writes runs all clients, which costs more time than those of a read-only run.
	writes bool
	// conformance also runs the conformance checks, which costs even more.
	conformance  bool
	to           string
	freeze       bool
	unsupported  []string
	expectations []reports.Expectation
	// options, unless it is nil, changes the options of the run.
	options func(*chaos.Options)
	// before runs before the run begins, and may be nil.
	before, script func(*site)

	// says is in the report. A bad upgrade also fails the invariant with the reason code.
	says, invariant, code string
	// isSlowToRead is true for servers whose answers delay the line with the failure.
	isSlowToRead bool
}

// site is a deployment in virtual time.
type site struct {
	*inprocess.Cluster
	t     *testing.T
	ctx   context.Context
	nodes []*fixtures.Target
	// named, unless it is nil, has the only nodes that the run gets.
	named []*fixtures.Target
	// clients end with ctx.
	clients sync.WaitGroup

	mu  sync.Mutex
	web []int // the ports of the instances that send beats
}

func (s *site) Nodes() []*fixtures.Target {
	if s.named != nil {
		return s.named
	}
	return s.nodes
}

// progress is what an operator sees before the report.
type progress struct {
	// scriptEnd is when the upgrade has ended.
	scriptEnd time.Time
	// failure is the first line that names one. failureAfter is its time since scriptEnd.
	failure      string
	failureAfter time.Duration
	lines        []string
}

func (p *progress) add(line string) {
	p.lines = append(p.lines, line)
	if p.failure == "" && strings.Contains(line, "FAILED") {
		p.failure = line
		p.failureAfter = time.Since(p.scriptEnd)
	}
}

func (c upgradeCase) run(t *testing.T) *reports.Run {
	t.Helper()
	run, _ := c.runWithProgress(t)
	return run
}

func (c upgradeCase) runWithProgress(t *testing.T) (run *reports.Run, seen progress) {
	t.Helper()
	inprocess.InVirtualTime(func() {
		ctx, stop := context.WithCancel(context.WithoutCancel(t.Context()))
		defer stop()
		s := &site{t: t, ctx: ctx}
		if !s.start(c) {
			return
		}
		defer s.Close()
		defer s.clients.Wait()
		defer stop()
		s.setClients(1, c.clients)
		s.clients.Go(s.sendBeats)
		time.Sleep(6 * time.Second)
		if c.before != nil {
			c.before(s)
		}

		o := chaos.Options{Scenarios: []scenario.Scenario{scenario.Upgrade(false)}, Cluster: s, Period: chaos.ExplorePeriod, Wait: time.Minute}
		o.Tiers, o.Header.Kind = []string{"core", "complete"}, reports.UpgradeRun
		o.Upgrade = func(context.Context, func(int) bool) error {
			c.script(s)
			seen.scriptEnd = time.Now()
			return nil
		}
		o.Notify = seen.add
		o.Expectations = c.expectations
		if c.conformance {
			o.Conformance = func(ctx context.Context, source fixtures.Source, selection engine.Options) (*reports.Log, error) {
				return conformance.Run(ctx, conformance.Options{Options: selection, Source: source})
			}
		}
		o.To, o.ReadOnly = c.to, !c.writes && !c.conformance
		o.Unsupported = c.unsupported
		o.Watcher = watch.Watcher{Freeze: c.freeze}
		if c.options != nil {
			c.options(&o)
		}

		var err error
		run, err = chaos.Run(ctx, o)
		s.check(err)
	})
	if run == nil {
		t.FailNow()
	}
	return run, seen
}

const adminPassword = "secret"

func protected() refserver.Option {
	return refserver.WithAuthentication(refserver.PasswordAuthentication(adminPassword))
}

func (s *site) start(c upgradeCase) bool {
	o := inprocess.Options{Nodes: cmp.Or(c.nodes, 1), Line: cmp.Or(c.from, "2.0")}
	if c.login {
		o.Password = adminPassword
	}
	o.Servers = func() []refserver.Option { return c.servers }
	var err error
	if s.Cluster, err = inprocess.Start(s.ctx, o); !s.check(err) {
		return false
	}
	s.nodes = s.Cluster.Nodes()
	s.apply(ownData)
	if c.data != "" {
		s.apply(c.data)
	}
	return true
}

func (s *site) check(err error) bool {
	if err != nil {
		s.t.Error(err)
	}
	return err == nil
}

func (s *site) apply(text string) {
	data, err := seed.Parse("data.yaml", []byte(text), nil)
	s.check(cmp.Or(err, s.Servers().Node(0).Apply(data)))
}

// replace gives a node another line after some time.
func (s *site) replace(node int, down time.Duration, options ...refserver.Option) {
	s.check(s.Servers().Stop(node))
	time.Sleep(down)
	s.check(s.Servers().Replace(node, options...))
	s.check(s.Servers().Start(s.ctx, node))
}

// upgrade replaces one node after the other.
func (s *site) upgrade(line behaviour.Line, options ...refserver.Option) {
	for node := range s.nodes {
		s.replace(node, 10*time.Second, append(options, refserver.WithLine(line))...)
		time.Sleep(10 * time.Second)
	}
}

func (s *site) send(node int, r wire.HTTPRequest) api.Answer {
	client := wire.NewHTTPClient(s.nodes[node].HTTPOptions())
	defer client.Close()
	ctx, cancel := context.WithTimeout(s.ctx, 3*time.Second)
	defer cancel()
	return api.HTTPAnswer(client.Do(ctx, r))
}

// call sends a write such as "DELETE /v1/cs/configs?dataId=a", which must succeed.
func (s *site) call(request string) {
	method, address, _ := strings.Cut(request, " ")
	u, _ := url.Parse(address)
	if a := s.send(0, wire.HTTPRequest{Method: method, Path: u.Path, Query: u.Query()}); !a.Acknowledged() {
		s.t.Errorf("%s: %+v", request, a)
	}
}

// setClients replaces the instances of web by some with consecutive ports.
func (s *site) setClients(firstPort, count int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.web = nil
	for i := range count {
		s.web = append(s.web, firstPort+i)
	}
}

func (s *site) sendBeats() {
	for more := true; more; more = workload.Sleep(s.ctx, 5*time.Second) {
		s.mu.Lock()
		ports := s.web
		s.mu.Unlock()
		for _, port := range ports {
			beat := api.V1.FullBeat(api.Instance{Service: api.Service{Name: "web"}, IP: "127.9.1.1", Port: port}, nil)
			for node := 0; node < len(s.nodes) && s.send(node, beat.HTTPRequest).Status != http.StatusOK; {
				node++
			}
		}
	}
}

// failing makes a server answer the requests that contain a text with an error.
func failing(status int, text string) refserver.Option {
	return refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if strings.Contains(r.Operation+"?"+r.Query, text) {
			return &refserver.Failure{Status: status, Message: "made to fail"}
		}
		return nil
	})
}

// inOneLine returns the report without its line breaks.
func inOneLine(run *reports.Run) string { return strings.Join(strings.Fields(console(run)), " ") }

func console(run *reports.Run) string {
	var text strings.Builder
	reports.WriteConsole(&text, run, reports.ConsoleOptions{Verbose: true})
	return text.String()
}

// expectVerdict fails the test unless the invariant has the verdict and one of the reason codes.
func expectVerdict(t *testing.T, run *reports.Run, invariant string, verdict reports.Verdict, codes string) {
	t.Helper()
	matches := func(c reports.CheckResult) bool {
		return c.Requirement == "chaos."+invariant && c.Verdict == verdict && slices.Contains(strings.Split(codes, " "), c.Code)
	}
	if !slices.ContainsFunc(run.Checks, matches) {
		t.Errorf("expected %s to be %s (%s), found:\n%s", invariant, verdict, codes, console(run))
	}
}
