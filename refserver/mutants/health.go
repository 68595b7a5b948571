package mutants

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// healthMutants returns servers that check the health of instances wrongly.
func healthMutants() []Mutant {
	return []Mutant{
		mutant("health.no-checks", "The health of persistent instances is not checked.",
			func(b *behaviour.Behaviour) { b.HealthChecks.Probes = false }).
			mustFail("never", "checked-by-default.open closed-port-unhealthy.closed refusal-unhealthy.open three-successes.started change-pushed.grpc",
				"http-request.ok http-error.missing http-three-failures.{busy,silent} http-expected-status.empty mysql-port.instance mysql-failure.instance",
				"check-port.other settings-take-effect.port switched-on.closed number-of-results.started").
			mayFail("none-not-checked three-successes change-keeps-data recovery-pushed results-in-a-row settings-of-one-cluster"),
		mutant("health.one-result", "One result changes the health of an instance.",
			func(b *behaviour.Behaviour) { b.HealthChecks.ObeysCheckTimes = false }).
			mustFail("too-early", "three-successes.{late,started} http-three-failures.{busy,silent}").
			mayFail("results-in-a-row"),
		mutant("health.refusals-count", "A refused connection counts like a timeout.",
			func(b *behaviour.Behaviour) { b.HealthChecks.RefusedAtOnce = false }).
			mustFail("too-late", "refusal-unhealthy.open").
			mayFail("closed-port-unhealthy change-pushed settings-take-effect none-not-checked switched-on"),
		mutant("health.busy-at-once", "An instance that answers with status 503 is unhealthy at once.",
			func(b *behaviour.Behaviour) { b.HealthChecks.BusyCounts = false }).
			mustFail("too-early", "http-three-failures.busy").
			mayFail("results-in-a-row"),
		mutant("health.expected-status", "An instance is healthy if it answers with the expected status, not with 200.",
			func(b *behaviour.Behaviour) { b.HealthChecks.ObeysExpectedCode = true }).
			mustFail("gone", "http-success.ok").
			mayFail("http-expected-status"),
		mutant("health.redirects-followed", "Health checks follow redirects, as in line 3.0.",
			func(b *behaviour.Behaviour) { b.HealthChecks.FollowsRedirects = true }).
			mustFail("never", "http-redirect.moved"),
		mutant("health.data-needed", "An instance is healthy only if it sends data over the connection.",
			func(b *behaviour.Behaviour) { b.HealthChecks.ReadsTCP = true }).
			mustFail("gone", "open-port-healthy.open").
			mayFail("three-successes refusal-unhealthy check-port settings-take-effect change-keeps-data recovery-pushed"),
		mutant("health.unhealthy-removed", "A persistent instance is removed when it becomes unhealthy.",
			func(b *behaviour.Behaviour) { b.HealthChecks.RemovesUnhealthy = true }).
			mustFail("gone", "unhealthy-stays-registered.closed").
			mayFail("closed-port-unhealthy refusal-unhealthy three-successes change-pushed http-error http-three-failures",
				"mysql-failure settings-take-effect none-not-checked switched-on",
				"change-keeps-data deregistered-not-checked settings-of-one-cluster"),
		mutant("health.ephemeral-checked", "The health of ephemeral instances is checked too.",
			func(b *behaviour.Behaviour) { b.HealthChecks.ProbesEphemeral = true }).
			mustFail("unexpected", "ephemeral-not-checked.open"),
		mutant("health.port-ignored", "The settings of a cluster cannot name another port.",
			func(b *behaviour.Behaviour) { b.HealthChecks.ObeysCheckPort = false }).
			mustFail("never", "check-port.other"),
		mutant("health.always-checked", "Instances with the checker NONE are checked over TCP.",
			func(b *behaviour.Behaviour) { b.HealthChecks.ProbesNone = true }).
			mustFail("unexpected", "none-not-checked.instance").
			mayFail("restart-keeps-health"),
		mutant("health.set-while-checked", "The health of an instance can be set although it is checked.",
			func(b *behaviour.Behaviour) {
				b.Services.ProbedHealth = true
				b.Services.PersistentHealth = true
			}).
			mustFail("wrong-status", "set-only-if-unchecked.{v1,v2,v3} set-only-if-unchecked-text.{v1,v2,v3}"),
		mutant("health.not-settable", "The health of persistent instances cannot be set, as in line 3.0.",
			func(b *behaviour.Behaviour) { b.Services.PersistentHealth = false }).
			ofLine(behaviour.Line32).mustFail("wrong-status", "set-by-hand.v3"),
		mutant("health.checked-after-restart", "After a restart, instances are checked with the default settings.",
			func(b *behaviour.Behaviour) { b.Durable.LosesSettings = true }).
			mustFail("wrong-body", "restart-keeps-health.restart"),
		mutant("health.switch-ignored", "The switch for health checks has no effect.",
			func(b *behaviour.Behaviour) { b.HealthChecks.ObeysCheckSwitch = false }).
			mustFail("unexpected", "switched-off.closed").
			mayFail("number-of-results"),
		mutant("health.results-add-up", "Equal results count although other results came between them.",
			func(b *behaviour.Behaviour) { b.HealthChecks.CountsAddUp = true }).
			mustFail("gone", "results-in-a-row.{healthy,unhealthy}"),
		mutant("health.change-loses-metadata", "A stored change of health removes the metadata of the instance.",
			func(b *behaviour.Behaviour) { b.HealthChecks.LosesMetadata = true }).
			mustFail("wrong-body", "change-keeps-data.closed"),
		mutant("health.settings-for-all-clusters", "The settings of the first cluster apply to the whole service.",
			func(b *behaviour.Behaviour) { b.HealthChecks.SharesSettings = true }).
			mustFail("never", "settings-of-one-cluster.closed").
			mayFail("change-keeps-data"),
		mutant("health.deregistration-ignored", "Deregistered instances stay, and are checked further.",
			func(b *behaviour.Behaviour) { b.Deregister.Removes = false }).
			mustFail("unexpected", "deregistered-not-checked.open"),
		mutant("health.silent-recovery", "Subscribers get no push when a persistent instance recovers.",
			func(b *behaviour.Behaviour) {
				b.HealthChecks.StoresHealth = false
				b.Push.OnRecovery = false
			}).
			mustFail("never", "recovery-pushed.grpc"),
		mutant("health.late-first-check", "The first health check comes after 16 s.",
			func(b *behaviour.Behaviour) { b.HealthChecks.FirstDelay = 16 * time.Second }).
			mustFail("too-late", "checked-by-default.open").
			mayFail("naming.health"),
		mutant("health.long-timeout", "Health checks over HTTP wait 30 s for a response.",
			func(b *behaviour.Behaviour) { b.HealthChecks.AnswerTimeout = 30 * time.Second }).
			mustFail("never", "http-three-failures.silent"),
		mutant("health.set-as-in-2-0", "The health is set by hand as in line 2.0, where that fails.",
			func(b *behaviour.Behaviour) { b.Services.ManualHealth = false }).
			ofLine(behaviour.Line14).mustFail("wrong-status", "set-by-hand.v1"),
		mutant("health.registration-keeps-health", "A persistent instance keeps its health when it registers again, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Registration.KeepsHealth = true }).
			mustFail("wrong-body", "registration-sets-health.persistent"),
	}
}
