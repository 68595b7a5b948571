package operation

import (
	"context"
	"crypto/md5"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// changeConfigGRPC makes each connection listen to all configurations.
func (s *Session) changeConfigGRPC(ctx context.Context) (Operation, error) {
	send := s.publishOverGRPC(listenedGRPC)
	if err := s.prepareConfigs(ctx, listenedGRPC, send); err != nil {
		return Operation{}, err
	}
	contexts := make([]wire.ConfigListenContext, s.population.Services)
	for number := range contexts {
		contexts[number] = wire.ConfigListenContext{ConfigRef: s.config(listenedGRPC, number).Ref(), MD5: new(wire.Text(s.md5(0)))}
	}
	listen, err := s.payloads(1, func(int) any {
		return wire.ConfigBatchListenRequest{Request: wire.NewRequest(wire.ModuleConfig), Listen: true, ConfigListenContexts: contexts}
	})
	if err != nil {
		return Operation{}, err
	}
	return s.changeConfigs(listenedGRPC, len(s.grpc), send), s.each(ctx, len(s.grpc), func(_, number int) error {
		return s.grpc[number].establish(ctx, request{listen, 0})
	})
}

// changeConfigHTTP starts clients that listen to all configurations with long polls.
func (s *Session) changeConfigHTTP(ctx context.Context) (Operation, error) {
	send := s.publishOverHTTP(listenedHTTP)
	if err := s.prepareConfigs(ctx, listenedHTTP, send); err != nil {
		return Operation{}, err
	}
	first := s.newPoller(0)
	for number := range first.known {
		first.known[number] = "" // so that the server answers at once
	}
	defer first.http.Close()
	if err := first.poll(ctx); err != nil {
		return Operation{}, fmt.Errorf("expected long polls over HTTP v1, which Nacos 3.2 no longer has: %w", err)
	}
	pollers := max(s.population.Connections, s.population.Instances)
	o := s.changeConfigs(listenedHTTP, pollers, send)
	s.clients.Add(int64(pollers))
	for number := range pollers {
		s.connections.Go(func() { s.newPoller(number).listen(s.open) })
	}
	return o, nil
}

// md5 returns the checksum of a configuration after a change.
func (s *Session) md5(change int64) string {
	sum := md5.Sum([]byte(s.content(change)))
	return hex.EncodeToString(sum[:])
}

// changeConfigs returns the operation that publishes a change and waits until all listeners know. Each configuration has one
// change at a time, because notifications do not say which change they are about.
func (s *Session) changeConfigs(kind string, listeners int, send publish) Operation {
	changing := make([]turns, s.population.Services)
	for number := range changing {
		changing[number] = newTurns()
		s.subscribers.add(s.configID(kind, number), listeners)
	}
	return Operation{Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		number := inTurn(a, s.population.Services)
		if err := changing[number].take(ctx); err != nil {
			return load.Traffic{}, err
		}
		defer changing[number].end()
		return s.deliver(ctx, s.configID(kind, number), func(change int64) (load.Traffic, error) { return send(ctx, worker, number, change) })
	}}
}

// poller is a client of Nacos 1.x that listens to configurations.
type poller struct {
	*Session
	number int
	http   *client.HTTP
	known  []string // checksum of each configuration
}

// pollTime is how long the server holds a request without a change.
const pollTime = javaclient.LongPoll

func (s *Session) newPoller(number int) *poller {
	p := &poller{s, number, client.NewHTTP(s.node(number).HTTPOptions(), pollTime+s.timeout), make([]string, s.population.Services)}
	for i := range p.known {
		p.known[i] = s.md5(0)
	}
	return p
}

// listen polls until ctx ends.
func (p *poller) listen(ctx context.Context) {
	const pause = time.Second
	defer p.http.Close()
	for ctx.Err() == nil {
		if p.poll(ctx) == nil {
			continue
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
		}
	}
}

// poll waits until configurations differ from those that the client knows.
func (p *poller) poll(ctx context.Context) error {
	var known []api.KnownConfig
	for number, sum := range p.known {
		known = append(known, api.KnownConfig{Config: p.config(listenedHTTP, number), MD5: sum})
	}
	answer, err := p.request(ctx, api.LongPoll(pollTime, known...))
	if err != nil {
		return err
	}
	changed, err := url.QueryUnescape(strings.TrimSpace(answer))
	for entry := range strings.SplitSeq(changed, "\x01") {
		id, _, _ := strings.Cut(entry, "\x02")
		if number, parseErr := strconv.Atoi(id[strings.LastIndex(id, "-")+1:]); parseErr == nil && number < len(p.known) {
			err = errors.Join(err, p.read(ctx, number))
		}
	}
	return err
}

// read reads a configuration that has changed. Its content is the number of the change.
func (p *poller) read(ctx context.Context, number int) error {
	id := p.configID(listenedHTTP, number)
	content, err := p.request(ctx, api.V1.GetConfig(api.Config{DataID: id}))
	if err != nil {
		return err
	}
	change, err := strconv.ParseInt(content, 10, 64)
	if err == nil {
		p.known[number] = p.md5(change)
		p.subscribers.told(id, p.number, change)
	}
	return err
}

func (p *poller) request(ctx context.Context, r api.Request) (body string, err error) {
	message, err := p.encodeHTTP(r)
	if err != nil {
		return "", err
	}
	status, answer, err := p.http.Do(ctx, message)
	p.pushedBytes.Add(int64(len(answer)))
	if err == nil && status != http.StatusOK {
		err = refused(p.api, api.Answer{Status: status, Body: string(answer)})
	}
	return string(answer), err
}
