package mutants

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// placeMutants returns servers that confuse services, clients or instances with others.
func placeMutants() []Mutant {
	return []Mutant{
		mutant("lifecycle.statuses-of-default-group", "The statuses of instances are always read from the default group.",
			func(b *behaviour.Behaviour) { b.View.StatusesObeyGroup = false }).
			mustFail("wrong-body", "reads-of-one-service.{v1,v2}").
			mayFail("registration-visible disabled-not-listed"),
		mutant("lifecycle.v3-shared-namespaces", "Namespaces are ignored, also over v3.",
			func(b *behaviour.Behaviour) { b.Services.NamespaceInIdentity = false }).ofLine(behaviour.Line30).
			mustFail("wrong-body", "reads-of-one-service.v3"),
		mutant("lifecycle.services-of-all-groups", "A list of services shows those of all groups.",
			func(b *behaviour.Behaviour) { b.Services.ListsAllGroups = true }).
			mustFail("unexpected", "services-of-one-group.{v1,v2,v3,grpc}"),
		mutant("lifecycle.namesakes-leave", "A deregistration removes the address in all groups and namespaces.",
			func(b *behaviour.Behaviour) { b.Deregister.Namesakes = true }).
			mustFail("missing", "deregistration-of-one-instance.{v1,v2,v3}").
			mayFail("persistent-survives"),
		mutant("lifecycle.any-connection", "A connection can deregister instances of other connections.",
			func(b *behaviour.Behaviour) { b.Deregister.AnyConnection = true }).
			mustFail("gone", "deregistration-of-others.grpc"),
		mutant("lifecycle.first-publication-ends", "Closing a connection removes only its first instance.",
			func(b *behaviour.Behaviour) { b.Connections.EndsEverything = false }).
			mustFail("unexpected", "connection-close-removes-all.grpc").
			mayFail("silent-client-removed"),
		mutant("lifecycle.one-subscriber", "Only one subscriber of a service gets pushes.",
			func(b *behaviour.Behaviour) { b.Push.EverySubscriber = false }).
			mustFail("never", "every-subscriber-pushed.grpc").
			mayFail("push-names-service subscriptions-add-up unsubscription-of-one-client"),
		mutant("lifecycle.namesakes-pushed", "Subscribers get pushes of services with the same name in other groups and namespaces.",
			func(b *behaviour.Behaviour) { b.Push.Namesakes = true }).
			mustFail("unexpected", "push-concerns-one-service.grpc"),
		mutant("lifecycle.one-subscription", "A connection is subscribed only to the last service.",
			func(b *behaviour.Behaviour) { b.Push.ManySubscriptions = false }).
			mustFail("never", "subscriptions-add-up.{grpc,grpc-default-group}").
			mayFail("every-subscriber-pushed unsubscription-of-one-client subscription-stays"),
		mutant("lifecycle.unsubscribes-all", "One unsubscribe removes the subscriptions of all clients.",
			func(b *behaviour.Behaviour) { b.Push.EndsForAll = true }).
			mustFail("never", "unsubscription-of-one-client.grpc"),
	}
}

// dataMutants returns servers that lose data of instances and views, or treat instances by the wrong data.
func dataMutants() []Mutant {
	return []Mutant{
		mutant("lifecycle.bare-connections", "Instances that are registered over gRPC have only an address.",
			func(b *behaviour.Behaviour) { b.Registration.ConnectionsCarryData = false }).
			mustFail("wrong-body", "registration-keeps-data.grpc reregistration-replaces.grpc batch-keeps-data.grpc").
			mayFail("refused-without-effect connection-close-spares-others"),
		mutant("lifecycle.lower-keys", "Metadata keys are converted to lower case.",
			func(b *behaviour.Behaviour) { b.Registration.LowersKeys = true }).
			mustFail("wrong-body", "metadata-text-kept.{v1,v2,v3}"),
		mutant("lifecycle.no-forms", "Parameters in bodies are ignored.",
			func(b *behaviour.Behaviour) { b.HTTP.ReadsForms = false }).
			mustFail("missing", "registration-in-form.{v1,v2,v3}").
			mayFail("naming.heartbeat.full-beat-in-form"),
		mutant("lifecycle.disabled-listed", "Lists show disabled instances.",
			func(b *behaviour.Behaviour) { b.View.HidesDisabled = false }).
			mustFail("wrong-body", "disabled-not-listed.{v1,v2,v3,grpc}").
			mayFail("reregistration-replaces naming.heartbeat.light-beat-changes-no-data"),
		mutant("lifecycle.nameless-views", "Lists of instances contain neither the name of the service nor its group.",
			func(b *behaviour.Behaviour) { b.View.NamesService = false }).
			mustFail("wrong-body", "view-names-service.{v1,v2}").
			mayFail("push-names-service"),
		mutant("lifecycle.nameless-pushes", "Pushes contain neither the name of the service nor its group.",
			func(b *behaviour.Behaviour) { b.View.NamesService = false }).
			mustFail("never", "push-names-service.grpc").
			mayFail("view-names-service"),
		mutant("lifecycle.writes-as-json", "v1 writes are answered as JSON.",
			func(b *behaviour.Behaviour) { b.HTTP.AnswersWritesAsText = false }).
			mustFail("wrong-body", "answer-type.v1"),
		mutant("lifecycle.envelopes-as-text", "v2 answers are sent as text.",
			func(b *behaviour.Behaviour) { b.HTTP.AnswersEnvelopesAsJSON = false }).
			mustFail("wrong-body", "answer-type.{v2,v3}"),
		mutant("lifecycle.hasty-cleaning", "Services are removed when they have been empty for 40 s.",
			func(b *behaviour.Behaviour) { b.Cleaning.EmptyServiceExpiry = 40 * time.Second }).
			mustFail("too-early", "empty-service-cleaned.staggered"),
		mutant("lifecycle.idle-cleaning", "Services whose instances are all disabled or unhealthy are removed.",
			func(b *behaviour.Behaviour) { b.Cleaning.CountsServing = true }).
			mustFail("gone", "occupied-service-stays.disabled occupied-service-stays.unhealthy"),
	}
}
