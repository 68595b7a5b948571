package mutants

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// connectionMutants returns servers that handle gRPC connections, their instances or subscriptions incorrectly.
func connectionMutants() []Mutant {
	return []Mutant{
		mutant("lifecycle.hasty-push", "Every change is pushed at once.",
			func(b *behaviour.Behaviour) { b.Push.Delay = 0 }).
			mustFail("too-early", "registration-push-delayed.grpc"),
		mutant("lifecycle.silent-verb", "Answers over gRPC do not repeat the verb.",
			func(b *behaviour.Behaviour) { b.Connections.EchoesVerb = false }).
			mustFail("wrong-body", "answer-names-type.{register,deregister}-grpc batch-answer.grpc"),
		mutant("lifecycle.subscribing-creates", "Subscribing to a service creates it.",
			func(b *behaviour.Behaviour) { b.Services.SubscriptionCreates = true }).
			mustFail("unexpected", "subscribing-creates-nothing.grpc"),
		mutant("lifecycle.grpc-no-ids", "Instances that are registered over gRPC have no id.",
			func(b *behaviour.Behaviour) { b.Connections.FillsInstanceID = false }).
			mustFail("wrong-body", "instance-id.grpc distinct-ids.grpc"),
		mutant("lifecycle.grpc-default-namespace", "The empty namespace over gRPC means public.",
			func(b *behaviour.Behaviour) { b.Connections.DefaultsNamespace = true }).
			mustFail("unexpected", "namespace-literal.grpc"),
		mutant("lifecycle.named-address-leaves", "A connection deregisters an instance only when the address is the same.",
			func(b *behaviour.Behaviour) { b.Deregister.WholePublication = false }).
			mustFail("unexpected", "deregistration-ends-batch.grpc"),
		mutant("lifecycle.vain-withdrawal", "Deregistering an unknown instance over gRPC is an error.",
			func(b *behaviour.Behaviour) { b.Connections.RefusesVainWithdrawal = true }).
			mustFail("wrong-type", "deregistration-of-others.grpc deregistration-of-nothing.grpc"),
		mutant("lifecycle.any-publisher", "A deregistration over HTTP removes instances of gRPC connections.",
			func(b *behaviour.Behaviour) { b.Deregister.AnyPublisher = true }).
			mustFail("gone", "http-cannot-deregister-grpc.{v1,v2,v3}"),
		mutant("lifecycle.grpc-unchecked", "Names and lengths are not checked over gRPC.",
			func(b *behaviour.Behaviour) { b.Connections.ChecksParameters = false }).
			mustFail("wrong-body", "port-bounds-text.grpc name-characters-text.grpc metadata-length-text.grpc refused-without-effect.grpc"),
		mutant("lifecycle.thrown-500", "Errors thrown over gRPC have result code 500, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.Connections.ThrownCodeIsResult = false }).
			mustFail("wrong-code", "cluster-characters-text.grpc unknown-verb.{grpc,grpc-batch}"),
		mutant("lifecycle.blank-name-code", "Blank names over gRPC are answered with code 400.",
			func(b *behaviour.Behaviour) { b.Connections.BlankNameCode = 400 }).
			mustFail("wrong-code", "missing-parameter-text.grpc"),
		mutant("lifecycle.strangers-read-nothing", "Connections without label cannot read.",
			func(b *behaviour.Behaviour) { b.Connections.StrangersRead = false }).
			mustFail("wrong-type", "reads-need-no-label.grpc"),
		mutant("lifecycle.no-connection-id", "A server check does not name the connection.",
			func(b *behaviour.Behaviour) { b.Connections.NamesConnection = false }).
			mustFail("wrong-body", "server-check-before-set-up.grpc connection-id-stable.grpc"),
		mutant("lifecycle.no-set-up-needed", "Connections are served before they are set up.",
			func(b *behaviour.Behaviour) { b.Connections.NeedsSetup = false }).
			mustFail("wrong-type", "request-before-set-up.grpc open-stream-is-no-set-up.grpc"),
		mutant("lifecycle.open-is-set-up", "Opening the stream sets up the connection.",
			func(b *behaviour.Behaviour) { b.Connections.OpeningRegisters = true }).
			mustFail("wrong-type", "open-stream-is-no-set-up.grpc naming-label-needed.grpc"),
		mutant("lifecycle.unknown-type-code", "Unknown request types have error code 501.",
			func(b *behaviour.Behaviour) { b.Connections.UnknownTypeCode = 501 }).
			mustFail("wrong-code", "unknown-request-type.grpc-before-set-up unknown-request-type.grpc"),
		mutant("lifecycle.unreadable-code", "Requests that are not valid JSON have error code 400.",
			func(b *behaviour.Behaviour) { b.Connections.UnparsableCode = 400 }).
			mustFail("wrong-code", "unreadable-request.grpc"),
		mutant("lifecycle.clients-as-nodes", "Clients can send requests of other nodes.",
			func(b *behaviour.Behaviour) { b.Connections.ForbidsClusterTypes = false }).
			mustFail("wrong-type", "node-request-refused.grpc"),
		mutant("lifecycle.set-up-before-type", "The set-up is checked before the request type.",
			func(b *behaviour.Behaviour) { b.Connections.TypeBeforeRegistration = false }).
			mustFail("wrong-code", "unknown-request-type.grpc-before-set-up"),
		mutant("lifecycle.health-check-code", "Health checks are answered with code 500.",
			func(b *behaviour.Behaviour) { b.Connections.HealthCheckCode = 500 }).
			mustFail("wrong-code", "set-up.grpc no-abilities-no-acknowledgement.grpc half-closed-stream-serves.grpc health-checks-keep.grpc"),
		mutant("lifecycle.no-acknowledgement", "Set-ups are not acknowledged.",
			func(b *behaviour.Behaviour) { b.Connections.AcksSetup = false }).
			mustFail("never", "set-up-acknowledged.grpc set-up-twice.grpc"),
		mutant("lifecycle.no-negotiation", "A server check does not offer to negotiate abilities.",
			func(b *behaviour.Behaviour) { b.Connections.NegotiatesAbilities = false }).
			mustFail("wrong-body", "set-up-acknowledged.grpc"),
		mutant("lifecycle.acknowledges-all", "Set-ups without abilities are acknowledged too.",
			func(b *behaviour.Behaviour) { b.Connections.AcksEverySetup = true }).
			mustFail("unexpected", "no-abilities-no-acknowledgement.grpc"),
		mutant("lifecycle.last-set-up", "A second set-up replaces the first.",
			func(b *behaviour.Behaviour) { b.Connections.KeepsFirstSetup = false }).
			mustFail("wrong-type", "set-up-stays.grpc"),
		mutant("lifecycle.strangers-ignored", "Writes of connections without label have no effect, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.Connections.RefusesStrangers = false }).
			mustFail("wrong-type", "naming-label-needed.grpc"),
		mutant("lifecycle.publications-add-up", "A connection publishes any number of instances of a service.",
			func(b *behaviour.Behaviour) { b.Registration.ReplacesPublication = false }).
			mustFail("unexpected", "reregistration-replaces.grpc one-publication-per-connection.grpc single-replaces-batch.grpc"),
		mutant("lifecycle.one-service", "A connection can register an instance of one service only.",
			func(b *behaviour.Behaviour) { b.Registration.ManyServices = false }).
			mustFail("missing", "connection-close-removes-all.grpc publications-per-service.grpc"),
		mutant("lifecycle.batches-add-up", "A batch does not replace the earlier instances of the connection.",
			func(b *behaviour.Behaviour) { b.Registration.BatchReplaces = false }).
			mustFail("unexpected", "batch-answer.grpc batch-replaces.grpc empty-batch-withdraws.grpc deregistration-ends-batch.grpc"),
		mutant("lifecycle.one-host-per-address", "Two connections that register the same address show as one host.",
			func(b *behaviour.Behaviour) { b.View.OneHostPerAddress = true }).
			mustFail("missing", "{publishers,apis,clusters}-stand-apart.grpc"),
		mutant("lifecycle.close-ends-addresses", "Closing a connection also removes instances that others registered at its addresses.",
			func(b *behaviour.Behaviour) { b.Connections.EndsItsAddresses = true }).
			mustFail("gone", "connection-close-spares-others.grpc"),
		mutant("lifecycle.close-unnoticed", "A closed connection is detected only when it has been idle.",
			func(b *behaviour.Behaviour) { b.Connections.EndsOnClose = false }).
			mustFail("never", "connection-close-removes.query connection-close-removes.list connection-close-pushed.grpc connection-close-unsubscribes.grpc").
			mayFail("connection-close-removes-all"),
		mutant("lifecycle.half-close-ends", "Ending the stream ends the connection.",
			func(b *behaviour.Behaviour) { b.Connections.EndsOnStreamEnd = true }).
			mustFail("gone", "half-closed-stream-keeps.grpc"),
		mutant("lifecycle.health-checks-ignored", "Health checks do not keep a connection alive.",
			func(b *behaviour.Behaviour) { b.Connections.HealthCheckRefreshes = false }).
			mustFail("unexpected", "active-client-not-questioned.grpc"),
		mutant("lifecycle.patient-detection", "Idle clients are probed after a minute.",
			func(b *behaviour.Behaviour) { b.Connections.IdleAfter = time.Minute }).
			mustFail("never", "silent-client-removed.grpc idle-client-questioned.grpc"),
		mutant("lifecycle.no-first-push", "The first subscription gets no push.",
			func(b *behaviour.Behaviour) { b.Push.OnFirstSubscribe = false }).
			mustFail("too-late", "first-subscription-pushed.grpc"),
		mutant("lifecycle.every-push", "Every subscription gets a push.",
			func(b *behaviour.Behaviour) { b.Push.OnEverySubscribe = true }).
			mustFail("unexpected", "second-subscription-not-pushed.grpc"),
		mutant("lifecycle.no-push-of-registrations", "Registrations are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnRegistration = false }).
			mustFail("never", "every-subscriber-pushed.grpc push-names-service.grpc subscriptions-add-up.{grpc,grpc-default-group} registration-pushed.grpc").
			mayFail("subscription-stays"),
		mutant("lifecycle.no-empty-push", "Empty views are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.SendsEmpty = false }).
			mustFail("never", "unsubscription-of-one-client.grpc connection-close-pushed.grpc first-subscription-pushed.grpc deregistration-pushed.grpc").
			mayFail("naming.heartbeat.removal-is-pushed"),
		mutant("lifecycle.deaf-to-unsubscribe", "Subscriptions never end.",
			func(b *behaviour.Behaviour) { b.Push.EndsWithSubscription = false }).
			mustFail("unexpected", "unsubscription-of-one-client.grpc unsubscription-silences.grpc"),
	}
}
