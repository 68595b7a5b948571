package refserver

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/coreapi"
	"github.com/nacos-tck/nacos-tck/wire"
)

// loader lists and moves gRPC clients for the HTTP API.
type loader struct{ *process }

func (l loader) Connections() []coreapi.Connection {
	var all []coreapi.Connection
	for _, c := range l.grpc.Connections() {
		all = append(all, coreapi.Connection{
			ID: c.ID, ClientIP: c.Meta.ClientIP, Version: c.Meta.Version, App: c.Meta.App, Tenant: c.Meta.Tenant,
			Labels: c.Meta.Labels, Abilities: c.Meta.Abilities, SDK: c.Meta.SDK(), Secured: c.Secured,
			Local: c.Local, Remote: c.Remote, Created: c.Created, Active: c.Active,
		})
	}
	return all
}

func (l loader) OtherLoads() (all []cluster.Load) {
	for _, to := range l.member.Members().Others(true) {
		answer := await(l.process, func(done func(any)) {
			l.member.Peers().Call(to, cluster.Load{Address: to}, time.Second, func(answer any, _ error) { done(answer) })
		})
		if load, answered := answer.(cluster.Load); answered {
			all = append(all, load)
		}
	}
	return all
}

// receive handles a message of another member.
func (p *process) receive(from string, message any) (any, error) {
	if asked, ok := message.(cluster.Load); ok {
		return coreapi.LoadOf(asked.Address, loader{p}.Connections()), nil
	}
	if _, ok := message.(clientsOfMember); ok {
		return p.ownClients(), nil
	}
	return p.member.Receive(from, message)
}

// Reload ignores the answer of the client.
func (l loader) Reload(id, redirect string) {
	_ = await(l.process, func(done func(error)) { l.grpc.Reload(id, redirect, done) })
}

func (l loader) Shed(count int, redirect string) { l.grpc.EjectClients(count, redirect) }

func (l loader) LimitRule() string { return l.grpc.LimitRule() }

// await calls start and waits until it calls done, or until the process ends.
func await[T any](p *process, start func(done func(T))) (outcome T) {
	outcomes := make(chan T, 2) // done is called again if a timeout follows a negative answer
	start(func(o T) { outcomes <- o })
	select {
	case outcome = <-outcomes:
	case <-p.over:
	}
	return outcome
}

// configMetrics returns the configuration metrics of the clients at an address.
func (p *process) configMetrics(clientIP string, keys []wire.MetricsKey) []map[string]any {
	return await(p, func(done func([]map[string]any)) { p.grpc.ConfigMetrics(clientIP, keys, done) })
}
