package mutants

import (
	"math"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// metadataMutants returns servers on which changes of operators have a wrong effect.
func metadataMutants() []Mutant {
	return []Mutant{
		mutant("metadata.registered-wins", "Registered weight and metadata win over those of operators.",
			func(b *behaviour.Behaviour) { b.Metadata.Overlays = false }).
			mustFail("wrong-body", "update-overrides-metadata.{v1,v2,v3,grpc} update-overrides-weight.{v1,v2,v3,grpc}",
				"registration-keeps-metadata.{v1,v2,v3,grpc} registration-keeps-weight.{v1,v2,v3,grpc} restart-keeps-update.{v1,v2,v3,grpc}",
				"update-replaces-update.{v1,v2,v3} update-disables.{v1,v2,v3} registration-keeps-disabled.{v1,v2,v3}",
				"partial-update-keeps-metadata.{v1,v3} partial-update-keeps-weight.v1 update-in-detail.{v1,v2,v3}",
				"batch-changes-named-instances.{v1,v2,v3} batch-without-instances.{v1,v2,v3} batch-removes-keys.{v1,v2,v3}").
			mayFail("beat-keeps-update return-keeps-update update-of-one-instance update-survives"),
		mutant("metadata.registration-wins", "Registering an instance again removes what operators have changed.",
			func(b *behaviour.Behaviour) { b.Metadata.OutlivesRegistration = false }).
			mustFail("wrong-body", "registration-keeps-metadata.{v1,v2,v3,grpc} registration-keeps-weight.{v1,v2,v3,grpc}",
				"registration-keeps-disabled.{v1,v2,v3} restart-keeps-update.{v1,v2,v3,grpc}").
			mayFail("return-keeps-update update-survives"),
		mutant("metadata.lost-with-instance", "What operators have changed is lost when the instance deregisters.",
			func(b *behaviour.Behaviour) {
				b.Cleaning.MetadataInitial = time.Second
				b.Cleaning.MetadataPeriod = time.Second
				b.Cleaning.MetadataExpiry = 0
			}).
			mustFail("wrong-body", "restart-keeps-update.{v1,v2,v3,grpc} return-keeps-update.{grpc-reconnected,expired,persistent}"),
		mutant("metadata.update-merges", "An update keeps metadata of earlier updates.",
			func(b *behaviour.Behaviour) { b.Metadata.UpdateReplaces = false }).
			mustFail("wrong-body", "update-replaces-update.{v1,v2,v3}"),
		mutant("metadata.partial-update-resets", "A partial update resets what it omits.",
			func(b *behaviour.Behaviour) { b.Metadata.PartialUpdateKeeps = false }).
			mustFail("wrong-body", "partial-update-keeps-metadata.{v1,v3} partial-update-keeps-weight.v1"),
		mutant("metadata.any-weight", "Operators can set any weight.",
			func(b *behaviour.Behaviour) { b.Registration.MaxWeight = math.Inf(1) }).
			mustFail("wrong-status", "update-checks-weight.{v1,v2,v3}"),
		mutant("metadata.batch-for-all", "A metadata update that names instances changes all instances of the service.",
			func(b *behaviour.Behaviour) { b.Metadata.BatchObeysTargets = false }).
			mustFail("wrong-body", "batch-changes-named-instances.{v1,v2,v3} batch-answer.{v1,v2,v3}"),
		mutant("metadata.silent-update", "Subscribers get no push when an operator changes an instance.",
			func(b *behaviour.Behaviour) { b.Push.OnMetadata = false }).
			mustFail("never", "update-pushed.{grpc,grpc-disabled}"),
		mutant("metadata.update-of-all-ports", "Operational metadata applies to all ports of an IP address.",
			func(b *behaviour.Behaviour) { b.Metadata.IgnoresPort = true }).
			mustFail("wrong-body", "update-of-one-instance.{v1,v2,v3}"),
		mutant("metadata.update-heals", "An instance with operational metadata is shown as healthy.",
			func(b *behaviour.Behaviour) { b.Metadata.MakesHealthy = true }).
			mustFail("wrong-body", "update-keeps-health.{v1,v2,v3}"),
		mutant("metadata.update-registers", "Writing operational metadata for an unknown address registers it.",
			func(b *behaviour.Behaviour) { b.Metadata.UpdateRegisters = true }).
			mustFail("unexpected", "update-registers-nothing.{v1,v2,v3}"),
		mutant("metadata.beat-wins", "A beat removes the operational metadata of its instance.",
			func(b *behaviour.Behaviour) { b.Metadata.EndsWithBeat = true }).
			mustFail("wrong-body", "beat-keeps-update.{v1,v2,v3}"),
		mutant("metadata.lost-after-seconds", "What operators have changed is lost 20 s after the instance.",
			func(b *behaviour.Behaviour) { b.Cleaning.MetadataExpiry = 20 * time.Second }).
			mustFail("wrong-body", "return-keeps-update.grpc-reconnected"),
		mutant("metadata.partial-update-of-registration", "A partial update changes the registered data, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Metadata.Operational = false }).
			mustFail("wrong-body", "partial-update-keeps-metadata.v1").
			mayFail("partial-update-keeps-weight"),
		mutant("metadata.not-stored", "A restart loses what operators have changed.",
			func(b *behaviour.Behaviour) { b.Durable.LosesMetadata = true }).
			mustFail("wrong-body", "update-survives.{persistent,ephemeral}"),
	}
}
