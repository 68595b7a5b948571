package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// protectionMutants returns servers that apply the protection threshold incorrectly.
func protectionMutants() []Mutant {
	return []Mutant{
		mutant("protection.none", "There is no protection threshold.",
			func(b *behaviour.Behaviour) { b.View.Protects = false }).
			mustFail("wrong-body", "threshold-reached.{v1,v2,v3,grpc} disabled-not-counted.{v1,v2,v3,grpc} threshold-reported.{v1,v2,grpc}",
				"any-cause.{heartbeats,persistent}").
			mayFail("health-kept healthy-only-first protection-pushed exact-ratio protection-in-datagrams"),
		mutant("protection.not-pushed", "The protection threshold does not apply to pushes and lists.",
			func(b *behaviour.Behaviour) { b.View.Protects = false }).
			mustFail("never", "protection-pushed.grpc protection-in-datagrams.udp").
			mayFail("threshold-reached disabled-not-counted threshold-reported health-kept healthy-only-first any-cause exact-ratio"),
		mutant("protection.exclusive", "A ratio equal to the threshold does not reach it.",
			func(b *behaviour.Behaviour) { b.View.ProtectionInclusive = false }).
			mustFail("wrong-body", "threshold-reached.{v1,v2,v3,grpc} threshold-zero.{v1,v2,v3,grpc} exact-ratio.equal").
			mayFail("disabled-not-counted threshold-reported health-kept healthy-only-first protection-pushed"),
		mutant("protection.whole-service", "The ratio is that of the whole service, whatever the request selects.",
			func(b *behaviour.Behaviour) { b.View.ProtectsByCluster = false }).
			mustFail("wrong-body", "threshold-not-reached.{v1,v2,v3,grpc}").
			mayFail("threshold-reported"),
		mutant("protection.disabled-count", "Disabled instances count in the ratio.",
			func(b *behaviour.Behaviour) { b.View.CountsDisabled = true }).
			mustFail("wrong-body", "disabled-not-counted.{v1,v2,v3,grpc}"),
		mutant("protection.healthy-only-last", "healthyOnly=true is applied after the protection threshold.",
			func(b *behaviour.Behaviour) { b.View.HealthyOnlyBeforeProtection = false }).
			mustFail("unexpected", "healthy-only-first.{v1,v2,grpc}"),
		mutant("protection.negative", "A negative threshold is never reached, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.View.NegativeThresholdIsZero = false }).
			mustFail("wrong-body", "threshold-negative.{v1,v2,v3,grpc}"),
		mutant("protection.without-settings", "The protection threshold applies to services without settings.",
			func(b *behaviour.Behaviour) { b.View.ProtectionNeedsMetadata = false }).
			mustFail("wrong-body", "settings-needed.{v1,v2,v3,grpc}"),
		mutant("protection.health-lost", "An instance that is read by its address is healthy when the threshold is reached.",
			func(b *behaviour.Behaviour) { b.View.ProtectsDetails = true }).
			mustFail("wrong-body", "health-kept.{v1,v2,v3,grpc}"),
		mutant("protection.rounded", "A ratio that is 0.02 above the threshold reaches it.",
			func(b *behaviour.Behaviour) { b.View.ProtectionMargin = 0.02 }).
			mustFail("wrong-body", "exact-ratio.above"),
		mutant("protection.ends-late", "The protection ends only 0.15 above the threshold.",
			func(b *behaviour.Behaviour) { b.View.ProtectionMargin = 0.15 }).
			mustFail("wrong-body", "ends-with-recovery.list").
			mayFail("exact-ratio health-kept weights-not-counted"),
		mutant("protection.weightless-unhealthy", "Instances with the weight 0 count as unhealthy in the ratio.",
			func(b *behaviour.Behaviour) { b.View.ProtectionNeedsWeight = true }).
			mustFail("wrong-body", "weights-not-counted.list"),
		mutant("protection.no-removal", "Instances stay registered without beats while the protection threshold is reached.",
			func(b *behaviour.Behaviour) { b.Heartbeat.KeepsProtected = true }).
			mustFail("unexpected", "removal-continues.list"),
	}
}
