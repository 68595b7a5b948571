package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// beatMutants returns servers on which a beat has a wrong effect.
func beatMutants() []Mutant {
	return []Mutant{
		mutant("heartbeat.no-recovery", "Beats do not make instances healthy.",
			func(b *behaviour.Behaviour) { b.Heartbeat.BeatRestoresHealth = false }).
			mustFail("never", "beat-restores-health.light-{v1,v2,v3} first-beat-makes-healthy.{v1,v2,v3} light-beat-ignores-cluster.{v1,v2,v3}",
				"beat-restores-health.full-{v1,v2} full-beat-with-plain-service-name.{v1,v2} recovery-is-pushed.grpc").
			mayFail("beat-renews-one-service recovery-restarts-silence beat-renews-one-port"),
		mutant("heartbeat.idle-beats", "Beats do not reset the time since the last beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.BeatRefreshes = false }).
			mustFail("gone", "beats-keep-healthy.light-{v1,v2,v3} beats-keep-healthy.full-{v1,v2} late-beats-keep-healthy.{v1,v2,v3} silence-concerns-one-instance.{v1,v2,v3}",
				"recovery-restarts-silence.{v1,v2,v3} beats-keep-client.{v1,v3}").
			mayFail("known-instance-answer.light-{v1,v2,v3} unhealthy-listed-by-default.{v1,v2} removal-from-one-service"),
		mutant("heartbeat.idle-full-beats", "Full beats do not renew instances.",
			func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatRenews = false }).
			mustFail("gone", "beats-keep-healthy.full-{v1,v2} recovery-restarts-silence.{v1,v2}").
			mayFail("beat-restores-health.full-{v1,v2}"),
		mutant("heartbeat.client-forgotten", "Beats do not keep their client alive.",
			func(b *behaviour.Behaviour) { b.Heartbeat.RefreshesClient = false }).
			mustFail("gone", "beats-keep-client.{v1,v3}"),
		mutant("heartbeat.client-renewed", "A beat renews all instances at its address.",
			func(b *behaviour.Behaviour) { b.Heartbeat.BeatRenewsClient = true }).
			mustFail("wrong-body", "beat-renews-one-service.places-{v1,v2,v3} beat-renews-one-service.v1").
			mayFail("removal-from-one-service"),
		mutant("heartbeat.namesakes-renewed", "A beat renews its address in all groups and namespaces.",
			func(b *behaviour.Behaviour) { b.Heartbeat.BeatRenewsNamesakes = true }).
			mustFail("wrong-body", "beat-renews-one-service.places-{v1,v2,v3}"),
		mutant("heartbeat.brief-recovery", "A beat makes an instance healthy but does not reset the time since the last beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.RecoveryRefreshes = false }).
			mustFail("gone", "recovery-restarts-silence.{v1,v2,v3}"),
		mutant("heartbeat.light-beat-resets", "A light beat resets weight and metadata.",
			func(b *behaviour.Behaviour) { b.Heartbeat.LightBeatResets = true }).
			mustFail("wrong-body", "light-beat-changes-no-data.{v1,v2} custom-interval.{v1,v2} custom-interval.full-{v1,v2} v3-beat-changes-no-data.v3").
			mayFail("health-change-keeps-data"),
		mutant("heartbeat.update-renews", "An update counts as a beat, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Heartbeat.UpdateRefreshes = true }).
			mustFail("never", "update-does-not-renew.{v1,v2,v3}"),
		mutant("heartbeat.registration-renews-not", "Registering again does not count as a beat.",
			func(b *behaviour.Behaviour) { b.Registration.Refreshes = false }).
			mustFail("gone", "registration-renews.{v1,v2,v3}"),
		mutant("heartbeat.registration-keeps-health", "Registering again does not change health, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Registration.KeepsHealth = true }).
			mustFail("never", "registration-resets-health.{v1,v2,v3} registration-sets-health.{v1,v2,v3}"),
		mutant("heartbeat.born-healthy", "Every instance registers as healthy.",
			func(b *behaviour.Behaviour) { b.Registration.TakesHealth = false }).
			mustFail("gone", "initial-health.{v1,v2,v3} grpc-keeps-registered-health.grpc").
			mayFail("beat-renews-one-service"),
		mutant("heartbeat.full-beat-updates", "A full beat replaces weight and metadata.",
			func(b *behaviour.Behaviour) { b.Heartbeat.BeatChangesMetadata = true }).
			mustFail("wrong-body", "full-beat-changes-no-data.{v1,v2} custom-interval.full-{v1,v2}").
			mayFail("renewal-is-not-pushed"),
		mutant("heartbeat.cluster-compared", "A beat must name the cluster of its instance, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ComparesCluster = true }).
			mustFail("wrong-code", "light-beat-ignores-cluster.{v1,v2,v3} light-beat-changes-no-data.{v1,v2}").
			mayFail("full-beat-changes-no-data"),
		mutant("heartbeat.service-of-request", "A full beat renews the service of its request, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatUsesOwnService = false }).
			mustFail("wrong-body", "full-beat-renews-the-service-it-names.v1"),
		mutant("heartbeat.recovery-not-pushed", "Subscribers get no push when a beat makes an instance healthy.",
			func(b *behaviour.Behaviour) { b.Push.OnRecovery = false }).
			mustFail("never", "recovery-is-pushed.grpc"),
		mutant("heartbeat.renewal-pushed", "Every beat is pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnRenewal = true }).
			mustFail("unexpected", "renewal-is-not-pushed.grpc"),
		mutant("heartbeat.full-beat-unknown", "A full beat of an unknown instance does not register it.",
			func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatRegisters = false }).
			mustFail("wrong-code", "full-beat-registers.unknown-{v1,v2} full-beat-registers.removed-{v1,v2} full-beat-in-form.{v1,v2}").
			mayFail("full-beat-registers-its-data full-beat-cluster-wins"),
		mutant("heartbeat.full-beat-bare", "A full beat registers neither weight nor metadata.",
			func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatCarriesData = false }).
			mustFail("wrong-body", "full-beat-registers-its-data.{v1,v2}").
			mayFail("full-beat-in-form"),
		mutant("heartbeat.full-beat-cluster", "The cluster in the JSON of a full beat has no effect.",
			func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatClusterWins = false }).
			mustFail("wrong-body", "full-beat-cluster-wins.{v1,v2} full-beat-registers-its-data.{v1,v2}"),
		mutant("heartbeat.full-beat-weight", "A full beat without weight registers weight 1.",
			func(b *behaviour.Behaviour) { b.Heartbeat.FullBeatWeight = 1 }).
			mustFail("wrong-body", "full-beat-without-weight.{v1,v2}"),
		mutant("heartbeat.kinds-mixed", "A service may have ephemeral and persistent instances, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Registration.ExclusiveKinds = false }).
			mustFail("wrong-status", "full-beat-persistent-service.v1 full-beat-persistent-service-text.{v1,v2}").
			mayFail("naming.lifecycle.one-kind-per-service"),
		mutant("heartbeat.light-beat-registers", "A light beat of an unknown instance registers it, as in r-nacos.",
			func(b *behaviour.Behaviour) { b.Heartbeat.LightBeatRegisters = true }).
			mustFail("unexpected", "light-beat-creates-nothing.service-{v1,v2,v3} light-beat-creates-nothing.address-{v1,v2,v3}",
				"light-beat-creates-nothing.removed-{v1,v2,v3} light-beat-creates-nothing.deregistered-{v1,v2,v3}").
			mayFail("light-beat-unknown-instance"),
	}
}

// answerMutants returns servers that send a wrong response to a beat.
func answerMutants() []Mutant {
	return []Mutant{
		mutant("heartbeat.known-code", "Beats are answered with code 200.",
			func(b *behaviour.Behaviour) { b.Heartbeat.CodeOK = 200 }).
			mustFail("wrong-code", "known-instance-answer.light-{v1,v2} known-instance-answer.full-{v1,v2} default-interval.{v1,v2} custom-interval.{v1,v2}",
				"custom-interval.full-{v1,v2} light-beat-changes-no-data.{v1,v2} light-beat-ignores-cluster.{v1,v2}",
				"beat-renews-one-service.places-{v1,v2} updated-interval.{v1,v2} full-beat-registers.unknown-{v1,v2}",
				"full-beat-registers.removed-{v1,v2} full-beat-in-form.{v1,v2} full-beat-changes-no-data.{v1,v2}",
				"full-beat-with-plain-service-name.{v1,v2} full-beat-without-service-name.{v1,v2} interval-switch.v1 light-beat-switch.v1",
				"renewal-is-not-pushed.grpc"),
		mutant("heartbeat.unknown-code", "Beats of known and of unknown instances get the same answer.",
			func(b *behaviour.Behaviour) { b.Heartbeat.CodeUnknown = 10200 }).
			mustFail("wrong-code", "light-beat-unknown-instance.service-{v1,v2} light-beat-unknown-instance.address-{v1,v2}",
				"light-beat-unknown-instance.removed-{v1,v2} light-beat-unknown-instance.deregistered-{v1,v2}",
				"light-beat-unknown-instance.place-{v1,v2} light-beat-persistent-service.{v1,v2} light-beat-persistent-instance.{v1,v2}",
				"light-beat-without-address.{v1,v2} light-beat-for-grpc-instance.grpc known-instance-answer.light-v3",
				"beat-renews-one-service.places-v3"),
		mutant("heartbeat.v3-beat-registers", "A beat of an unknown instance over v3 registers it.",
			func(b *behaviour.Behaviour) { b.Heartbeat.LightBeatRegisters = true }).ofLine(behaviour.Line30).
			mustFail("wrong-code", "light-beat-unknown-instance.service-v3 light-beat-unknown-instance.address-v3 light-beat-unknown-instance.removed-v3",
				"light-beat-unknown-instance.deregistered-v3 light-beat-unknown-instance.place-v3"),
		mutant("heartbeat.no-light-flag", "Answers lack lightBeatEnabled.",
			func(b *behaviour.Behaviour) { b.Heartbeat.LightBeatFlag = false }).
			mustFail("wrong-body", "answer-fields.{v1,v2} answer-fields.full-{v1,v2} unknown-answer-fields.{v1,v2} light-beat-switch.v1",
				"light-beats-announced.{v1,v2}"),
		mutant("heartbeat.no-light-flag-on-unknown", "Only answers to known instances have lightBeatEnabled, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Heartbeat.LightBeatFlagOnUnknown = false }).
			mustFail("wrong-body", "unknown-answer-fields.{v1,v2}"),
		mutant("heartbeat.terse-answer", "The answer to a full beat has neither the interval of the instance nor lightBeatEnabled.",
			func(b *behaviour.Behaviour) { b.Heartbeat.FullAnswer = false }).
			mustFail("wrong-body", "answer-fields.full-{v1,v2} custom-interval.full-{v1,v2}"),
		mutant("heartbeat.no-light-switch", "The switch lightBeatEnabled has no effect.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ObeysLightBeatSwitch = false }).
			mustFail("wrong-body", "light-beat-switch.v1"),
		mutant("heartbeat.malformed-accepted", "A beat with invalid JSON counts as a light beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.RefusesMalformed = false }).
			mustFail("wrong-status", "malformed-beat.text-{v1,v2} malformed-beat.array-{v1,v2}"),
		mutant("heartbeat.beats-unchecked", "Names and addresses in beats are not checked.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ChecksParameters = false }).
			mustFail("wrong-body", "beat-port-out-of-range-text.{v1,v2}"),
		mutant("heartbeat.plain-name-accepted", "Beats over v2 may name their service without the group.",
			func(b *behaviour.Behaviour) { b.Heartbeat.NeedsGroupedName = false }).
			mustFail("wrong-status", "beat-needs-grouped-name.v2"),
		mutant("heartbeat.refusal-status", "v1 answers 500 to refused parameters.",
			func(b *behaviour.Behaviour) { b.HTTP.RefusalStatus = 500 }).
			mustFail("wrong-status", "beat-needs-service-name-text.v1"),
		mutant("heartbeat.no-error-codes", "All v2 errors have the same code.",
			func(b *behaviour.Behaviour) { b.HTTP.ErrorCodes = false }).
			mustFail("wrong-code", "beat-needs-service-name-text.{v2,v3} beat-needs-grouped-name.v2").
			mayFail("naming.lifecycle.service-create-existing naming.lifecycle.service-delete-unknown naming.lifecycle.service-get-unknown",
				"naming.lifecycle.service-update-unknown"),
		mutant("heartbeat.any-cluster", "A beat may name any cluster, as in later lines.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ComparesCluster = false }).
			ofLine(behaviour.Line14).
			mustFail("wrong-code", "light-beat-names-its-cluster.v1"),
	}
}
