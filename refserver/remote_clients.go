package refserver

import (
	"encoding/gob"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// clientsOfMember are the subscribers and listeners of one member, which no other member has. As a message it asks for the receiver's.
type clientsOfMember struct {
	Subscriptions []naming.Subscription
	Listeners     []config.ClientListener
}

// registerClientsOfMember lets the message travel between processes.
var registerClientsOfMember = sync.OnceFunc(func() { gob.Register(clientsOfMember{}) })

func (p *process) ownClients() clientsOfMember {
	return clientsOfMember{
		Subscriptions: p.registry.Subscribers(func(naming.ServiceKey) bool { return true }),
		Listeners:     p.configs.AllListeners(),
	}
}

// remoteClients asks the other members, as Nacos does for its lists of subscribers and listeners. It leaves out a member without an answer.
// Source: nacos 2.5.1 naming/push/NamingSubscriberServiceAggregationImpl.java, config/server/service/ConfigSubService.java
func (p *process) remoteClients() (all clientsOfMember) {
	if p.member == nil {
		return all
	}

	for _, to := range p.member.Members().Others(true) {
		answer := await(p, func(done func(any)) {
			p.member.Peers().Call(to, clientsOfMember{}, time.Second, func(answer any, _ error) { done(answer) })
		})

		clients, _ := answer.(clientsOfMember)
		all.Subscriptions = append(all.Subscriptions, clients.Subscriptions...)
		all.Listeners = append(all.Listeners, clients.Listeners...)
	}
	return all
}
