package replay

import (
	"bufio"
	"fmt"
	"net"
	"net/netip"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
)

// endpoint is a local address that the server probes as if an instance were there.
type endpoint struct {
	port     uint16
	listener net.Listener // nil for a closed port
	fill     []net.Conn
	served   sync.WaitGroup

	mu    sync.Mutex
	seen  []probe
	times []float64
}

// probe is a health check that an endpoint received: a connection, or the head of an HTTP request.
type probe struct {
	Connect bool     `json:"connect,omitempty"`
	Line    string   `json:"line,omitempty"`
	Headers []string `json:"headers,omitempty"`
}

func (e *endpoint) close() {
	if e.listener != nil {
		e.listener.Close()
	}
	for _, c := range e.fill {
		c.Close()
	}
	e.served.Wait()
}

// serveStep opens an endpoint, whose port is the variable NAME.port.
type serveStep struct {
	StepHead `yaml:",inline"`
	Serve    struct {
		As string `yaml:"as"`
		// Kind is tcp, http, closed (connections are refused) or deaf (connections are not accepted).
		Kind string `yaml:"kind"`
		// Status is that of HTTP answers; 0 stands for 200.
		Status int `yaml:"status"`
		// On names an earlier endpoint whose port is used again.
		On string `yaml:"on"`
	} `yaml:"serve"`
}

func (s *serveStep) run(r *runner, _ string) error {
	e, err := s.open(r)
	if err != nil {
		return err
	}
	r.mu.Lock()
	r.endpoints[s.Serve.As] = e
	r.mu.Unlock()
	r.variables.set(s.Serve.As+".port", fmt.Sprint(e.port))
	switch s.Serve.Kind {
	case "closed":
		e.listener.Close()
		e.listener = nil
	case "deaf":
		e.fill, err = fillBacklog(r.ctx, e.listener)
		return err
	case "tcp", "http":
		e.served.Go(func() { e.accept(r, s.Serve.Kind == "http", max(s.Serve.Status, 200)) })
	default:
		return fmt.Errorf("endpoint %s: expected the kind tcp, http, closed or deaf, found %q", s.Serve.As, s.Serve.Kind)
	}
	return nil
}

func (s *serveStep) open(r *runner) (e *endpoint, err error) {
	e = &endpoint{}
	if s.Serve.On == "" {
		e.listener, e.port, err = openPort(&r.target.ports, r.target.Network.Listen)
		return e, err
	}
	earlier, err := r.endpoint(s.Serve.On)
	if err != nil {
		return nil, err
	}
	e.port = earlier.port
	e.listener, err = r.target.Network.Listen(netip.AddrPortFrom(loopback, e.port))
	return e, err
}

func (r *runner) endpoint(name string) (*endpoint, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	e, ok := r.endpoints[name]
	if !ok {
		return nil, fmt.Errorf("expected an endpoint %q, which an earlier step opens; there is none", name)
	}
	return e, nil
}

// accept answers until the endpoint closes.
func (e *endpoint) accept(r *runner, http bool, status int) {
	for {
		c, err := e.listener.Accept()
		if err != nil {
			return
		}
		e.mu.Lock()
		e.times = append(e.times, round(r.clock(), 2))
		e.mu.Unlock()
		e.served.Go(func() {
			defer c.Close()
			if !http {
				e.note(probe{Connect: true})
				time.Sleep(50 * time.Millisecond) // a server may look at the connection after it was accepted
				return
			}
			e.note(readProbe(c))
			fmt.Fprintf(c, "HTTP/1.1 %d X\r\nContent-Length: 0\r\nConnection: close\r\n\r\n", status)
		})
	}
}

// readProbe reads the head of a request. The Host header names a port that differs between runs.
func readProbe(c net.Conn) probe {
	_ = c.SetReadDeadline(time.Now().Add(5 * time.Second)) // what was read until then is recorded
	var p probe
	for lines := bufio.NewScanner(c); lines.Scan() && lines.Text() != ""; {
		switch line := lines.Text(); {
		case p.Line == "":
			p.Line = line
		case !strings.HasPrefix(strings.ToLower(line), "host:"):
			p.Headers = append(p.Headers, line)
		}
	}
	slices.Sort(p.Headers)
	return p
}

// note keeps different probes once.
func (e *endpoint) note(p probe) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if !slices.ContainsFunc(e.seen, func(earlier probe) bool { return reflect.DeepEqual(earlier, p) }) {
		e.seen = append(e.seen, p)
	}
}

// unserveStep closes an endpoint.
type unserveStep struct {
	StepHead `yaml:",inline"`
	Unserve  string `yaml:"unserve"`
}

func (s *unserveStep) run(r *runner, _ string) error {
	e, err := r.endpoint(s.Unserve)
	if err == nil {
		e.close()
	}
	return err
}

// servedStep records the health checks that an endpoint received.
type servedStep struct {
	StepHead `yaml:",inline"`
	Served   string `yaml:"served"`
}

type servedRecord struct {
	Step   string    `json:"step"`
	Served string    `json:"served"`
	Seen   []probe   `json:"seen"`
	Count  int       `json:"count"`
	Times  []float64 `json:"times"`
}

func (s *servedStep) run(r *runner, id string) error {
	e, err := r.endpoint(s.Served)
	if err != nil {
		return err
	}
	const most = 60
	e.mu.Lock()
	defer e.mu.Unlock()
	r.record(servedRecord{id, s.Served, append([]probe{}, e.seen...), len(e.times), append([]float64{}, e.times[:min(most, len(e.times))]...)})
	return nil
}

// instancePorts are listeners on the address of a scenario, where servers check the health of its persistent instances.
type instancePorts []net.Listener

// Ports of instances that health checks find healthy.
const firstInstancePort, lastInstancePort = 8080, 8089

func (r *runner) openInstancePorts() instancePorts {
	var all instancePorts
	ip := netip.MustParseAddr(addressOf(r.uid))
	for port := uint16(firstInstancePort); port <= lastInstancePort; port++ {
		l, err := r.target.Network.Listen(netip.AddrPortFrom(ip, port))
		if err != nil {
			continue // a server that listens on all addresses has the port, and answers probes there
		}
		all = append(all, l)
		go func() {
			for {
				c, err := l.Accept()
				if err != nil {
					return
				}
				c.Close()
			}
		}()
	}
	return all
}

func (p instancePorts) close() {
	for _, l := range p {
		l.Close()
	}
}
