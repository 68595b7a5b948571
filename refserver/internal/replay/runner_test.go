package replay

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Target is a running server and the network on which it is reached.
type Target struct {
	// HTTP, GRPC, Cluster and Console are addresses, host:port. Those of ports that the server lacks are empty; a server
	// without a port for its console has it under HTTP.
	HTTP, GRPC, Cluster, Console string
	Network                      Network
	// UID gives the text that makes the names of a scenario unique on the server; it is random when UID is nil.
	UID func(*Scenario) string

	ports ports
}

// runner runs one scenario.
type runner struct {
	ctx       context.Context
	target    *Target
	version   string
	uid       string
	start     time.Time
	variables *variables
	// overV3 replaces requests of v1 by their successors.
	overV3 bool

	mu        sync.Mutex
	records   []any
	conns     map[string]*connection
	sockets   map[string]net.PacketConn
	endpoints map[string]*endpoint
}

// Run runs the steps of a scenario that are for a version of Nacos. It fails only when a step cannot be run: errors of the
// server are recorded.
func Run(ctx context.Context, target *Target, s *Scenario, version string) (*Recording, error) {
	r := &runner{
		ctx: ctx, target: target, version: version, uid: target.uid(s), start: time.Now(), variables: newVariables(),
		conns: map[string]*connection{}, sockets: map[string]net.PacketConn{}, endpoints: map[string]*endpoint{},
		overV3: s.Successors && !covers(withV1, version),
	}
	for _, m := range s.Variables {
		r.variables.set(m.key, fmt.Sprint(m.value))
	}
	_, port, _ := net.SplitHostPort(target.HTTP)
	for name, value := range map[string]string{"uid": r.uid, "ip": addressOf(r.uid), "httpPort": port} {
		r.variables.set(name, value)
	}
	instances := r.openInstancePorts()
	err := errors.Join(r.steps(s.Steps, ""), r.variables.check())
	instances.close()
	r.close()
	if err != nil {
		return nil, fmt.Errorf("run %s: %w", s.Name, err)
	}
	return newRecording(recordingHead{Scenario: s.Name, Version: version, UID: r.uid, Seconds: round(r.clock(), 1), Keep: s.Keep}, r.records)
}

func (t *Target) uid(s *Scenario) string {
	if t.UID != nil {
		return t.UID(s)
	}
	var b [4]byte
	rand.Read(b[:]) // never fails
	return hex.EncodeToString(b[:])
}

// addressOf is a loopback address that belongs to a scenario alone, made from its uid: servers probe instances there.
func addressOf(uid string) string {
	n, err := strconv.ParseUint(uid[:min(6, len(uid))], 16, 32)
	if err != nil {
		return "127.9.9.9"
	}
	return fmt.Sprintf("127.%d.%d.%d", 64+(n>>16&63), n>>8&255, n&255)
}

// close gives back all that the steps left open.
func (r *runner) close() {
	for _, c := range r.conns {
		c.close()
	}
	for _, s := range r.sockets {
		s.Close()
	}
	for _, e := range r.endpoints {
		e.close()
	}
}

// steps runs steps in order. The ids of their records begin with prefix.
func (r *runner) steps(all []step, prefix string) error {
	for i, s := range all {
		head := s.common()
		if !covers(head.Versions, r.version) {
			continue
		}
		id := head.ID
		if id == "" {
			id = strconv.Itoa(i)
		}
		if err := s.run(r, prefix+id); err != nil {
			return fmt.Errorf("step %s: %w", prefix+id, err)
		}
	}
	return nil
}

// clock returns the seconds since the scenario began.
func (r *runner) clock() float64 { return time.Since(r.start).Seconds() }

// now is clock as it is recorded.
func (r *runner) now() float64 { return round(r.clock(), 3) }

// sleep waits for some seconds, or fails when the run is cancelled.
func (r *runner) sleep(seconds float64) error {
	timer := time.NewTimer(time.Duration(seconds * float64(time.Second)))
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-r.ctx.Done():
		return context.Cause(r.ctx)
	}
}

func (r *runner) record(v any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.records = append(r.records, v)
}

// waitStep pauses for some seconds.
type waitStep struct {
	StepHead `yaml:",inline"`
	Wait     float64 `yaml:"wait"`
}

func (s *waitStep) run(r *runner, _ string) error { return r.sleep(s.Wait) }

// atStep waits until some seconds after the scenario began.
type atStep struct {
	StepHead `yaml:",inline"`
	At       float64 `yaml:"at"`
}

func (s *atStep) run(r *runner, _ string) error { return r.sleep(s.At - r.clock()) }

// togetherStep runs lists of steps at once.
type togetherStep struct {
	StepHead `yaml:",inline"`
	Together []sequence `yaml:"together"`
}

// sequence is a list of steps, or one step.
type sequence []step

// UnmarshalYAML implements yaml.InterfaceUnmarshaler.
func (s *sequence) UnmarshalYAML(decode func(any) error) error {
	var content any
	if err := decode(&content); err != nil {
		return err
	}
	if _, list := content.([]any); list {
		return decode((*[]step)(s))
	}
	*s = make(sequence, 1)
	return decode(&(*s)[0])
}

func (s *togetherStep) run(r *runner, id string) error {
	problems := make([]error, len(s.Together))
	var running sync.WaitGroup
	for i, steps := range s.Together {
		running.Go(func() { problems[i] = r.steps(steps, fmt.Sprintf("%s.%d.", id, i)) })
	}
	running.Wait()
	return errors.Join(problems...)
}

// round keeps some decimals.
func round(seconds float64, decimals int) float64 {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(seconds, 'f', decimals, 64), 64)
	return rounded
}

// shorten cuts long texts that were sent: what is recorded of them is for readers.
func shorten(v any) any {
	const long, kept = 1500, 300
	switch v := v.(type) {
	case string:
		if len(v) > long {
			return fmt.Sprintf("%s…(%d)", strings.ToValidUTF8(v[:kept], ""), len(v))
		}
	case object:
		short := make(object, len(v))
		for i, m := range v {
			short[i] = member{m.key, shorten(m.value)}
		}
		return short
	case []any:
		short := make([]any, len(v))
		for i := range v {
			short[i] = shorten(v[i])
		}
		return short
	}
	return v
}
