package mutants

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// operatorMutants returns servers that report or obey operators wrongly.
func operatorMutants() []Mutant {
	return []Mutant{
		mutant("operator.never-ready", "The server is never ready.",
			func(b *behaviour.Behaviour) { b.Operations.BecomesReady = false }).
			mustFail("wrong-body", "ready.{v1,v2,v3} down-not-ready.{v1,v3}"),
		mutant("operator.status-ignored", "The status that operators set has no effect.",
			func(b *behaviour.Behaviour) { b.HTTP.StatusPeriod = time.Hour }).
			mustFail("wrong-status", "down-rejects.v1 read-only.v1 write-only.v1").
			mayFail("down-not-ready"),
		mutant("operator.always-ready", "The server is ready whatever its status is.",
			func(b *behaviour.Behaviour) { b.Operations.ReadyByStatus = false }).
			mustFail("wrong-body", "down-not-ready.{v1,v3}"),
		mutant("operator.switches-ignored", "Switches keep their values.",
			func(b *behaviour.Behaviour) { b.Operations.ObeysSwitches = false }).
			mustFail("wrong-body", "switch-set.{v1,v2,v3}").
			mayFail("switch-checked push-switch down-rejects read-only write-only down-not-ready"),
		mutant("operator.any-switch", "Invalid values of switches are ignored.",
			func(b *behaviour.Behaviour) { b.Operations.ChecksSwitches = false }).
			mustFail("wrong-status", "switch-checked.{v1,v2,v3}"),
		mutant("operator.close-unnoticed", "A closed connection is detected only when it has been idle.",
			func(b *behaviour.Behaviour) { b.Connections.EndsOnClose = false }).
			mustFail("wrong-body", "closed-client-gone.{v2,v3}"),
		mutant("operator.pushes-stay-on", "Pushes cannot be switched off.",
			func(b *behaviour.Behaviour) { b.Push.StopsWithSwitch = false }).
			mustFail("unexpected", "push-switch.grpc"),
		mutant("operator.all-metrics", "The metrics are always complete, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.V1.MetricsOfClients = false }).
			mustFail("wrong-body", "metrics-by-default.v1"),
		mutant("operator.no-responsible-server", "The server does not tell which node is responsible for a client.",
			func(b *behaviour.Behaviour) { b.V1.ClientMapper = false }).
			mustFail("wrong-status", "responsible-server.v1"),
		mutant("operator.lists-cached", "Lists change only with pushes, as in line 2.0.",
			func(b *behaviour.Behaviour) {
				b.View.Cached = true
				b.Push.StopsWithSwitch = true
			}).
			ofLine(behaviour.Line14).mustFail("missing", "lists-without-pushes.v1"),
	}
}
