package harness

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// repairs remove the known defects of Nacos that the requests of a correct client can meet. The keys are ids of the catalogue.
var repairs = map[string]func(*behaviour.Behaviour){
	"registration-in-form-rejected":   func(b *behaviour.Behaviour) { b.HTTP.ReadsPostForms = true },
	"form-lost-in-distro-filter":      func(b *behaviour.Behaviour) { b.V3.NamingIgnoresPostForms = false },
	"beat-registers-without-weight":   func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatWeight = 1 },
	"beat-without-service-name-lost":  func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatUsesOwnService = false },
	"pushes-ignore-clusters":          func(b *behaviour.Behaviour) { b.Push.SubscriberClusters = true },
	"subscription-lists-disabled":     func(b *behaviour.Behaviour) { b.Requests.SubscribingListsDisabled = false },
	"list-without-cluster-incomplete": func(b *behaviour.Behaviour) { b.V3.ListsAllClusters = true },
	"null-headers-are-server-error":   func(b *behaviour.Behaviour) { b.Requests.HeaderApps = nil },
}

// Repaired returns the behaviour of a release line without the defects for which a client could be blamed.
func Repaired(line behaviour.Line) (behaviour.Behaviour, error) {
	b, err := behaviour.ForLine(line)
	for _, repair := range repairs {
		repair(&b)
	}
	return b, err
}

// Behaviour is Repaired as a step of the set-up.
func (e *Env) Behaviour(line behaviour.Line) behaviour.Behaviour {
	b, err := Repaired(line)
	e.Check(err)
	return b
}
