package replay

import (
	"bytes"
	"context"
	"errors"
	"net"
	"sync"

	"github.com/nacos-tck/nacos-tck/wire"
)

// proxy forwards a connection. While it is frozen, nothing passes and both sides keep their connections: to the server, the
// client looks like one whose machine has lost its power.
type proxy struct {
	clock func() float64

	mu     sync.Mutex
	thawed chan struct{} // nil while bytes pass, closed when they pass again
	seen   []arrival
}

// arrival is something that the server sent while the proxy was frozen: bytes, or the end of the connection.
type arrival struct {
	T      float64 `json:"t"`
	Bytes  int     `json:"bytes,omitempty"`
	Closed bool    `json:"closed,omitempty"`
}

// dialer returns a dialer whose connections go through p.
func (p *proxy) dialer(dial wire.Dialer) wire.Dialer {
	return func(ctx context.Context, address string) (net.Conn, error) {
		server, err := dial(ctx, address)
		if err != nil {
			return nil, err
		}
		client, inner := net.Pipe()
		go p.forward(inner, server, func(arrival) {})
		go p.forward(server, inner, p.note)
		return client, nil
	}
}

// held is how many reads wait while the proxy is frozen.
const held = 1024

func (p *proxy) forward(from, to net.Conn, note func(arrival)) {
	chunks := make(chan []byte, held)
	go func() {
		defer to.Close()
		for chunk := range chunks {
			p.pass()
			if _, err := to.Write(chunk); err != nil {
				from.Close()
			}
		}
		p.pass()
	}()
	defer close(chunks)
	for buffer := make([]byte, 1<<16); ; {
		n, err := from.Read(buffer)
		if n > 0 {
			note(arrival{Bytes: n})
			chunks <- bytes.Clone(buffer[:n])
		}
		if err != nil {
			note(arrival{Closed: true})
			return
		}
	}
}

// pass waits while the proxy is frozen.
func (p *proxy) pass() {
	p.mu.Lock()
	thawed := p.thawed
	p.mu.Unlock()
	if thawed != nil {
		<-thawed
	}
}

func (p *proxy) note(a arrival) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.thawed != nil {
		a.T = p.clock()
		p.seen = append(p.seen, a)
	}
}

func (p *proxy) freeze() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.thawed == nil {
		p.thawed = make(chan struct{})
	}
}

func (p *proxy) thaw() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.thawed != nil {
		close(p.thawed)
		p.thawed = nil
	}
}

// proxyOf returns the proxy of a connection.
func (r *runner) proxyOf(name string) (*proxy, error) {
	c, err := r.conn(name)
	if err != nil {
		return nil, err
	}
	if c.proxy == nil {
		return nil, errors.New("expected a connection that was opened with proxy: true")
	}
	return c.proxy, nil
}

// freezeStep stops a connection without closing it, thawStep lets it go on.
type freezeStep struct {
	StepHead `yaml:",inline"`
	Freeze   string `yaml:"freeze"`
}

func (s *freezeStep) run(r *runner, id string) error {
	p, err := r.proxyOf(s.Freeze)
	if err != nil {
		return err
	}
	p.freeze()
	r.record(struct {
		Step   string  `json:"step"`
		Freeze string  `json:"freeze"`
		T      float64 `json:"t"`
	}{id, s.Freeze, r.now()})
	return nil
}

type thawStep struct {
	StepHead `yaml:",inline"`
	Thaw     string `yaml:"thaw"`
}

func (s *thawStep) run(r *runner, id string) error {
	p, err := r.proxyOf(s.Thaw)
	if err != nil {
		return err
	}
	p.thaw()
	r.record(struct {
		Step string  `json:"step"`
		Thaw string  `json:"thaw"`
		T    float64 `json:"t"`
	}{id, s.Thaw, r.now()})
	return nil
}

// wireStep waits, and records what the server has sent since the connection was frozen.
type wireStep struct {
	StepHead `yaml:",inline"`
	Wire     struct {
		Conn string  `yaml:"conn"`
		For  float64 `yaml:"for"`
		// Tolerance is by how many seconds the end of the connection may be earlier or later than recorded.
		Tolerance float64 `yaml:"tol"`
	} `yaml:"wire"`
}

type wireRecord struct {
	Step      string    `json:"step"`
	From      float64   `json:"from"`
	Wire      []arrival `json:"wire"`
	Tolerance float64   `json:"tol,omitempty"`
}

func (s *wireStep) run(r *runner, id string) error {
	p, err := r.proxyOf(s.Wire.Conn)
	if err != nil {
		return err
	}
	from := r.now()
	if err := r.sleep(s.Wire.For); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	r.record(wireRecord{id, from, append([]arrival{}, p.seen...), s.Wire.Tolerance})
	return nil
}
