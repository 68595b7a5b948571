package mutants

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// silenceMutants returns servers that mark instances without beats unhealthy, or remove them, at the wrong time, or do so
// with the wrong instances.
func silenceMutants() []Mutant {
	const (
		sinceRegistration = "unhealthy-after-timeout.{v1,v2,v3} health-in-statuses.{v1,v2,v3} health-in-detail.{v1,v2,v3} " +
			"health-in-query.grpc unhealthy-is-pushed.grpc"
		unhealthy = "silence-counts-from-last-beat.{v1,v2,v3} silence-counts-from-last-beat.early-{v1,v2,v3} " + sinceRegistration
		removed   = "removed-after-delete-timeout.{v1,v2,v3} removal-counts-from-last-beat.{v1,v2,v3} " +
			"removal-counts-from-last-beat.early-{v1,v2,v3} disabled-instances-expire.{v1,v2,v3} removal-is-pushed.grpc"
	)
	return []Mutant{
		mutant("heartbeat.hasty-health", "An instance is unhealthy after 8 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.Timeout = 8 * time.Second }).
			mustFail("too-early", "checked-every-5s.{v1,v2,v3} update-does-not-renew.{v1,v2,v3}", unhealthy).
			mayFail("healthy-until-timeout late-beats-keep-healthy recovery-restarts-silence registration-replaces-timeouts"),
		mutant("heartbeat.impatience", "An instance is unhealthy after 9 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.Timeout = 9 * time.Second }).
			mustFail("gone", "healthy-until-timeout.{v1,v2,v3} late-beats-keep-healthy.{v1,v2,v3} registration-replaces-timeouts.{v1,v2,v3}").
			mayFail(unhealthy),
		mutant("heartbeat.late-health", "An instance is unhealthy only after 22 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.Timeout = 22 * time.Second }).
			mustFail("too-late", "checked-every-5s.{v1,v2,v3}", unhealthy).
			mayFail("listed-while-unhealthy"),
		mutant("heartbeat.a-second-early", "An instance is unhealthy after 14 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.Timeout = 14 * time.Second }).
			mustFail("too-early", "silence-counts-from-last-beat.early-{v1,v2,v3}"),
		mutant("heartbeat.a-second-late", "An instance is unhealthy only after 16 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.Timeout = 16 * time.Second }).
			mustFail("too-late", "checked-every-5s.late-{v1,v2,v3}"),
		mutant("heartbeat.first-service-checked", "Only the first service of a client is checked for missing beats.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ChecksAllServices = false }).
			mustFail("never", "silence-counts-from-last-beat.early-{v1,v2,v3} checked-every-5s.late-{v1,v2,v3}").
			mayFail("removal-counts-from-last-beat removal-is-final removal-from-one-service"),
		mutant("heartbeat.no-health", "Instances without beats stay healthy.",
			func(b *behaviour.Behaviour) { b.Heartbeat.MarksUnhealthy = false }).
			mustFail("never", "checked-every-5s.{v1,v2,v3} update-does-not-renew.{v1,v2,v3} custom-timeout.{v1,v2,v3} updated-timeout.{v1,v2,v3}",
				"invalid-timeout-is-zero.text-{v1,v2,v3} invalid-timeout-is-zero.negative-{v1,v2,v3}", unhealthy).
			mayFail("listed-while-unhealthy unhealthy-listed-by-default beat-restores-health recovery-restarts-silence recovery-is-pushed",
				"health-change-keeps-data"),
		mutant("heartbeat.hasty-removal", "An instance is removed after 22 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 22 * time.Second }).
			mustFail("too-early", removed).
			mayFail("listed-until-delete-timeout listed-while-unhealthy"),
		mutant("heartbeat.brief-illness", "An instance is removed after 21 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 21 * time.Second }).
			mustFail("gone", "listed-until-delete-timeout.{v1,v2,v3} listed-while-unhealthy.{v1,v2,v3}").
			mayFail(removed),
		mutant("heartbeat.late-removal", "An instance is removed only after 40 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 40 * time.Second }).
			mustFail("never", removed).
			mayFail("removal-is-final removal-from-one-service"),
		mutant("heartbeat.removal-a-second-early", "An instance is removed after 29 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 29 * time.Second }).
			mustFail("too-early", "removal-counts-from-last-beat.early-{v1,v2,v3}"),
		mutant("heartbeat.removal-a-second-late", "An instance is removed only after 31 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 31 * time.Second }).
			mustFail("too-late", "removal-checked-every-5s.{v1,v2,v3}"),
		mutant("heartbeat.late-end", "An instance is removed only after 36 s without a beat.",
			func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 36 * time.Second }).
			mustFail("gone", "removal-is-final.{v1,v2,v3}").
			mayFail(removed,
				"removal-from-one-service"),
		mutant("heartbeat.no-removal", "Instances without beats are not removed.",
			func(b *behaviour.Behaviour) { b.Heartbeat.Expires = false }).
			mustFail("never", "custom-delete-timeout.{v1,v2,v3} both-limits-in-one-check.{v1,v2,v3} updated-delete-timeout.{v1,v2,v3}",
				"invalid-delete-timeout-is-zero.text-{v1,v2,v3} invalid-delete-timeout-is-zero.negative-{v1,v2,v3} check-switch-resumes.{v1,v3}", removed).
			mayFail("light-beat-unknown-instance.removed-{v1,v2,v3} light-beat-creates-nothing.removed-{v1,v2,v3} removal-is-final.{v1,v2,v3}",
				"full-beat-registers.removed-{v1,v2} removal-from-one-service"),
		mutant("heartbeat.fine-grid", "Clients are checked every second.",
			func(b *behaviour.Behaviour) { b.Heartbeat.CheckPeriod = time.Second }).
			mustFail("too-early", "checked-every-5s.{v1,v2,v3}"),
		mutant("heartbeat.coarse-grid", "Clients are checked every 10 s.",
			func(b *behaviour.Behaviour) { b.Heartbeat.CheckPeriod = 10 * time.Second }).
			mustFail("too-late", "checked-every-5s.{v1,v2,v3} updated-timeout.{v1,v2,v3}", sinceRegistration).
			mayFail("listed-while-unhealthy silence-counts-from-last-beat"),
		mutant("heartbeat.no-switch", "The switch check has no effect.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ObeysCheckSwitch = false }).
			mustFail("gone", "check-switch-stops.{v1,v3}").
			mayFail("check-switch-resumes"),
		mutant("heartbeat.no-exemption", "Metadata of an instance cannot turn its beat check off.",
			func(b *behaviour.Behaviour) { b.Heartbeat.SkipKey = "" }).
			mustFail("gone", "exempt-from-check.registered-{v1,v2,v3} exempt-from-check.updated-{v1,v2,v3} exempt-service.{v2,v3}"),
		mutant("heartbeat.no-exempt-service", "Metadata of a service cannot turn the beat check of its instances off.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ServiceExempts = false }).
			mustFail("gone", "exempt-service.{v2,v3}"),
		mutant("heartbeat.grpc-beats", "Instances of gRPC connections need beats.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ChecksConnections = true }).
			mustFail("gone", "grpc-needs-no-beat.grpc grpc-ignores-timeouts.grpc grpc-keeps-registered-health.grpc naming.lifecycle.health-checks-keep.grpc",
				"naming.lifecycle.active-client-not-questioned.grpc"),
		mutant("heartbeat.hasty-client-expiry", "Clients are removed after a minute without beats.",
			func(b *behaviour.Behaviour) { b.Cleaning.ClientExpiry = time.Minute }).
			mustFail("too-early", "silent-client-expires.{v1,v2,v3} silent-client-expires.exempt-{v1,v3}"),
		mutant("heartbeat.late-client-expiry", "Clients are removed after 10 min without beats.",
			func(b *behaviour.Behaviour) { b.Cleaning.ClientExpiry = 10 * time.Minute }).
			mustFail("never", "silent-client-expires.{v1,v2,v3} silent-client-expires.exempt-{v1,v3}"),
		mutant("heartbeat.illness-hidden", "Lists show unhealthy instances only on request.",
			func(b *behaviour.Behaviour) { b.View.HealthyOnlyByDefault = true }).
			mustFail("wrong-body", "unhealthy-listed-by-default.{v1,v2,v3} healthy-only-ignored.v3"),
		mutant("heartbeat.illness-not-pushed", "Subscribers get no push when an instance becomes unhealthy.",
			func(b *behaviour.Behaviour) { b.Push.OnUnhealthy = false }).
			mustFail("never", "unhealthy-is-pushed.grpc"),
		mutant("heartbeat.removal-not-pushed", "Subscribers get no push when an instance without beats is removed.",
			func(b *behaviour.Behaviour) { b.Push.OnExpiry = false }).
			mustFail("never", "removal-is-pushed.grpc"),
	}
}

// timeoutMutants returns servers that handle the timeouts and intervals of instances incorrectly.
func timeoutMutants() []Mutant {
	const invalid = "invalid-timeout-is-zero.text-{v1,v2,v3} invalid-timeout-is-zero.negative-{v1,v2,v3} " +
		"invalid-delete-timeout-is-zero.text-{v1,v2,v3} invalid-delete-timeout-is-zero.negative-{v1,v2,v3}"
	return []Mutant{
		mutant("heartbeat.fixed-timeouts", "Instances cannot have custom timeouts.",
			func(b *behaviour.Behaviour) { b.Heartbeat.CustomTimeouts = false }).
			mustFail("never", "custom-timeout.{v1,v2,v3} custom-delete-timeout.{v1,v2,v3} both-limits-in-one-check.{v1,v2,v3}",
				"updated-delete-timeout.{v1,v2,v3} check-switch-resumes.{v1,v3}", invalid),
		mutant("heartbeat.lasting-timeouts", "Registering again without timeouts keeps the old ones.",
			func(b *behaviour.Behaviour) { b.Registration.KeepsMetadata = true }).
			mustFail("gone", "registration-replaces-timeouts.{v1,v2,v3}").
			mayFail("naming.lifecycle.reregistration-replaces"),
		mutant("heartbeat.registered-timeouts", "Updates do not change timeouts.",
			func(b *behaviour.Behaviour) { b.Heartbeat.OperationalTimeouts = false }).
			mustFail("never", "updated-delete-timeout.{v1,v2,v3}"),
		mutant("heartbeat.invalid-timeout-ignored", "The default replaces an invalid timeout, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Heartbeat.InvalidTimeoutIsZero = false }).
			mustFail("never", invalid),
		mutant("heartbeat.unchecked-intervals", "Timeouts may be below the beat interval, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.Registration.ChecksIntervals = false }).
			mustFail("wrong-status", "timeout-below-interval-refused.timeout-{v1,v2,v3} timeout-below-interval-refused.delete-{v1,v2,v3}",
				"timeout-below-interval-refused.interval-{v1,v2,v3} timeout-below-interval-refused.update-{v1,v2,v3}",
				"unreadable-interval-is-default.{v1,v2,v3} refused-registration-creates-nothing.{v1,v2,v3}"),
		mutant("heartbeat.unchecked-intervals-over-grpc", "Timeouts may be below the beat interval over gRPC, too.",
			func(b *behaviour.Behaviour) { b.Registration.ChecksIntervals = false }).
			mustFail("wrong-status", "timeout-below-interval-refused.timeout-grpc"),
		mutant("heartbeat.equal-intervals-refused", "Timeouts must exceed the beat interval.",
			func(b *behaviour.Behaviour) { b.Registration.EqualIntervals = false }).
			mustFail("wrong-status", "timeout-equal-to-interval-accepted.{v1,v2,v3}"),
		mutant("heartbeat.default-interval", "Answers ask clients to send a beat every 10 s.",
			func(b *behaviour.Behaviour) { b.Heartbeat.DefaultInterval = 10 * time.Second }).
			mustFail("wrong-body", "default-interval.{v1,v2} unknown-answer-fields.{v1,v2}"),
		mutant("heartbeat.fixed-interval", "Answers do not repeat the interval of the instance.",
			func(b *behaviour.Behaviour) { b.Heartbeat.CustomInterval = false }).
			mustFail("wrong-body", "custom-interval.{v1,v2} custom-interval.full-{v1,v2}"),
		mutant("heartbeat.registered-interval", "Updates do not change the interval in answers.",
			func(b *behaviour.Behaviour) { b.Heartbeat.OperationalInterval = false }).
			mustFail("wrong-body", "updated-interval.{v1,v2}"),
		mutant("heartbeat.no-interval-switch", "The switch clientBeatInterval has no effect.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ObeysIntervalSwitch = false }).
			mustFail("wrong-body", "interval-switch.v1"),
		mutant("heartbeat.invalid-timeout-zero", "A timeout that is not a number counts as 0, as in later lines.",
			func(b *behaviour.Behaviour) { b.Heartbeat.InvalidTimeoutIsZero = true }).
			ofLine(behaviour.Line14).
			mustFail("too-early", "invalid-timeout-is-ignored.v1"),
		mutant("heartbeat.beat-for-all-ports", "A beat renews the instances of its service at all ports of its IP address.",
			func(b *behaviour.Behaviour) { b.Heartbeat.BeatIgnoresPort = true }).
			mustFail("wrong-body", "beat-renews-one-port.{v1,v2,v3}"),
		mutant("heartbeat.removed-everywhere", "An instance that expires takes its address out of all services.",
			func(b *behaviour.Behaviour) { b.Heartbeat.ExpiryEndsClient = true }).
			mustFail("missing", "removal-from-one-service.list"),
		mutant("heartbeat.unhealthy-without-data", "An instance gets the default weight when it becomes unhealthy.",
			func(b *behaviour.Behaviour) { b.Heartbeat.TimeoutResetsWeight = true }).
			mustFail("wrong-body", "health-change-keeps-data.list"),
		mutant("heartbeat.late-first-check", "The first check of beats comes after 40 s.",
			func(b *behaviour.Behaviour) { b.Heartbeat.CheckInitial = 40 * time.Second }).
			mustFail("never", "unhealthy-after-timeout.{v1,v2}").
			mayFail("naming.heartbeat"),
		mutant("heartbeat.persistent-known", "Beats of persistent instances succeed, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Heartbeat.KnowsPersistent = true }).
			mustFail("wrong-code", "light-beat-persistent-instance.{v1,v2}"),
		mutant("heartbeat.unhealthy-by-default", "New instances are unhealthy until their first beat.",
			func(b *behaviour.Behaviour) { b.Registration.DefaultHealthy = false }).
			mustFail("gone", "healthy-until-timeout.{v1,v2}").
			mayFail("naming.heartbeat"),
		mutant("heartbeat.rare-client-expiry", "Silent clients are looked for every 10 min.",
			func(b *behaviour.Behaviour) { b.Cleaning.ClientPeriod = 10 * time.Minute }).
			mustFail("never", "silent-client-expires.{v1,v2}"),
	}
}
