package mutants

import (
	"math"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// lifecycleMutants returns servers that handle registrations, services or their removal incorrectly.
func lifecycleMutants() []Mutant {
	return []Mutant{
		mutant("lifecycle.late-view", "Changes show after 1.8 s.",
			func(b *behaviour.Behaviour) { b.Push.Delay = 1800 * time.Millisecond }).
			mustFail("too-late", "every-subscriber-pushed.grpc push-names-service.grpc subscriptions-add-up.grpc unsubscription-of-one-client.grpc",
				"registration-visible.v1-list registration-visible.v1-detail registration-visible.v1-statuses registration-visible.{v2,v3}-list",
				"registration-visible.{v2,v3}-detail registration-visible.{v2,v3}-statuses registration-visible.grpc-query",
				"registration-visible.grpc-list read-after-write.{v1,v2,v3} deregistration-visible.{v1,v2,v3,grpc}",
				"deregistration-ignores-cluster.{v1,v2,v3} deregistration-ignores-address.grpc batch-visible.grpc",
				"connection-close-removes.query connection-close-removes.list connection-close-pushed.grpc first-subscription-pushed.grpc",
				"registration-pushed.grpc registration-push-delayed.grpc deregistration-pushed.grpc").
			mayFail("naming.heartbeat subscription-stays"),
		mutant("lifecycle.late-names", "New services are listed after 1.5 s.",
			func(b *behaviour.Behaviour) { b.Services.ListedAfter = 1500 * time.Millisecond }).
			mustFail("too-late", "registration-creates-service.{v1,v2,v3,grpc}"),
		mutant("lifecycle.v1-answer", "v1 answers true to writes.",
			func(b *behaviour.Behaviour) { b.HTTP.SuccessText = "true" }).
			mustFail("wrong-body", "registration-answer.v1 deregistration-answer.v1"),
		mutant("lifecycle.v2-answer", "v2 answers successes with code 200.",
			func(b *behaviour.Behaviour) { b.HTTP.SuccessCode = 200 }).
			mustFail("wrong-code", "registration-answer.{v2,v3} deregistration-answer.{v2,v3}"),
		mutant("lifecycle.writes-answered-as-errors", "Writes of instances and services have their effect, but get the status 500.",
			rewriting(inResponse(`^(POST|PUT|DELETE) \S*/ns/(instance|service)[ ?]`, `^HTTP/1.1 200`, "HTTP/1.1 500"))).
			mustFail("wrong-status", "deregistration-of-one-instance.{v1,v2,v3} namespace-unchecked.{v1,v2,v3}",
				"deregistration-of-nothing.{v1,v2,v3} deregistration-of-unknown-service.{v1,v2,v3} deregistration-of-other-kind.{v1,v2,v3}",
				"deregistration-ignores-cluster.{v1,v2,v3} service-create.{v1,v2,v3} service-update.{v1,v2,v3} service-delete.{v1,v2,v3}",
				"service-delete-emptied.{v1,v2,v3} kind-outlives-instances.{v1,v2,v3} kind-chosen-at-creation.{v2,v3} kind-fixed.{v2,v3}",
				"http-cannot-deregister-grpc.{v1,v2,v3} one-kind-per-service.{v1,v2,v3}-ephemeral one-kind-per-service.grpc").
			mayFail("registration-answer deregistration-answer"),
		mutant("lifecycle.reading-creates", "Reading a service creates it.",
			func(b *behaviour.Behaviour) { b.Services.ReadingCreates = true }).
			mustFail("unexpected", "reading-creates-nothing.{v1,v2,v3,grpc} subscribing-creates-nothing.grpc"),
		mutant("lifecycle.unknown-without-hosts", "The answer for an unknown service has no list of hosts.",
			func(b *behaviour.Behaviour) { b.View.ListsUnknown = false }).
			mustFail("wrong-body", "unknown-service-empty.{v1,v2,v3,grpc} subscription-answer.grpc"),
		mutant("lifecycle.default-cluster-only", "Lists over v3 that name no cluster contain only the cluster DEFAULT, as in line 3.0.",
			func(b *behaviour.Behaviour) { b.V3.ListsAllClusters = false }).
			ofLine(behaviour.Line32).mustFail("wrong-body", "list-without-cluster.v3"),
		mutant("lifecycle.illegal-parameter-code", "Errors for illegal parameters over v3 have a code, as in line 3.2.",
			func(b *behaviour.Behaviour) { b.V3.EnvelopesChecks = true }).
			mustFail("wrong-body", "port-bounds-text.v3 name-characters-text.v3 name-lengths-text.v3 metadata-length-text.v3"),
		mutant("lifecycle.default-group", "DEFAULT_GROUP in a request does not mean the default group.",
			func(b *behaviour.Behaviour) { b.HTTP.NamesDefaultGroup = false }).
			mustFail("missing", "default-namespace-and-group.{v1,v2,v3}"),
		mutant("lifecycle.default-cluster", "A registration without cluster uses the cluster \"default\".",
			func(b *behaviour.Behaviour) { b.Registration.DefaultCluster = "default" }).
			mustFail("wrong-body", "default-cluster.{v1,v2,v3}"),
		mutant("lifecycle.default-weight", "A registration without a weight gets weight 0.",
			func(b *behaviour.Behaviour) { b.Registration.DefaultWeight = 0 }).
			mustFail("wrong-body", "reregistration-replaces.{v1,v2,v3} default-weight.{v1,v2,v3}"),
		mutant("lifecycle.no-flags", "Hosts lack the properties enabled and ephemeral.",
			func(b *behaviour.Behaviour) { b.View.ShowsFlags = false }).
			mustFail("wrong-body", "default-ephemeral.{v1,v2,v3} default-enabled.{v1,v2,v3}").
			mayFail("naming.heartbeat.full-beat-registers"),
		mutant("lifecycle.no-metadata", "Hosts without metadata have no metadata object.",
			func(b *behaviour.Behaviour) { b.View.ShowsEmptyMetadata = false }).
			mustFail("wrong-body", "default-metadata.{v1,v2,v3}"),
		mutant("lifecycle.no-ids", "Instances that are registered over v1 have no id.",
			func(b *behaviour.Behaviour) { b.Registration.IDOverV1 = false }).
			mustFail("wrong-body", "instance-id.v1 distinct-ids.v1"),
		mutant("lifecycle.generator-ignored", "The metadata does not select the generator of ids, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.Registration.ObeysGenerator = false }).
			mustFail("wrong-body", "instance-id-generator.v1"),
		mutant("lifecycle.v2-ids", "Instances that are registered over v2 have an id.",
			func(b *behaviour.Behaviour) { b.Registration.IDOverV2 = true }).
			mustFail("wrong-body", "instance-id-absent.v2"),
		mutant("lifecycle.shared-namespaces", "Namespaces are ignored.",
			func(b *behaviour.Behaviour) { b.Services.NamespaceInIdentity = false }).
			mustFail("unexpected", "service-identity.{v1,v2,v3}").
			mayFail("reads-of-one-service services-of-one-group deregistration-of-one-instance push-concerns-one-service",
				"naming.heartbeat.beat-renews-one-service naming.heartbeat.light-beat-unknown-instance"),
		mutant("lifecycle.uncut-name", "v1 treats group@@name as a plain name.",
			func(b *behaviour.Behaviour) { b.HTTP.CutsGroupedName = false }).
			mustFail("missing", "grouped-name.v1"),
		mutant("lifecycle.metadata-adds-up", "Registering again keeps the old metadata.",
			func(b *behaviour.Behaviour) { b.Registration.KeepsMetadata = true }).
			mustFail("wrong-body", "reregistration-replaces.{grpc,v1,v2,v3}").
			mayFail("naming.heartbeat.registration-replaces-timeouts"),
		mutant("lifecycle.cluster-adds", "The same address in another cluster is another instance.",
			func(b *behaviour.Behaviour) { b.Registration.ReplacesAcrossClusters = false }).
			mustFail("unexpected", "cluster-move-replaces.{v1,v2,v3}").
			mayFail("reregistration-replaces"),
		mutant("lifecycle.all-leave", "Deregistering one instance removes all instances of the service.",
			func(b *behaviour.Behaviour) { b.Deregister.SparesOthers = false }).
			mustFail("gone", "deregistration-final.{v1,v2,v3,grpc} deregistration-spares-others.{v1,v2,v3,grpc}").
			mayFail("deregistration-of-one-instance deregistration-of-others persistent-survives"),
		mutant("lifecycle.unknown-leaves", "Deregistering an unknown instance is an error.",
			func(b *behaviour.Behaviour) { b.Deregister.UnknownIsError = true }).
			mustFail("wrong-status", "deregistration-of-nothing.{v1,v2,v3} deregistration-of-unknown-service.{v1,v2,v3} deregistration-of-other-kind.{v1,v2,v3}",
				"http-cannot-deregister-grpc.{v1,v2,v3}"),
		mutant("lifecycle.cluster-must-match", "Deregistering in another cluster has no effect.",
			func(b *behaviour.Behaviour) { b.Deregister.ComparesCluster = true }).
			mustFail("never", "deregistration-ignores-cluster.{v1,v2,v3}"),
		mutant("lifecycle.port-optional", "A registration without port has port 0.",
			func(b *behaviour.Behaviour) { b.Registration.NeedsPort = false }).
			mustFail("wrong-body", "missing-parameter-refused.{v1,v2,v3} missing-parameter-text.v1"),
		mutant("lifecycle.any-weight", "Any weight is accepted.",
			func(b *behaviour.Behaviour) { b.Registration.MaxWeight = math.Inf(1) }).
			mustFail("wrong-body", "weight-bounds-refused.{v1,v2,v3} weight-bounds-text.{v1,v2,v3}"),
		mutant("lifecycle.weight-below", "The highest allowed weight is refused.",
			func(b *behaviour.Behaviour) { b.Registration.MaxWeight = 9999 }).
			mustFail("missing", "weight-bounds-inclusive.{v1,v2,v3}"),
		mutant("lifecycle.weight-clamped", "Small weights become 0.01.",
			func(b *behaviour.Behaviour) { b.Registration.LeastWeight = 0.01 }).
			mustFail("wrong-body", "weight-kept.{v1,v2,v3}"),
		mutant("lifecycle.port-below", "Port 65535 is rejected.",
			func(b *behaviour.Behaviour) { b.Registration.MaxPort = 65534 }).
			mustFail("missing", "port-bounds-inclusive.{v1,v2,v3}"),
		mutant("lifecycle.any-cluster", "Any cluster name is accepted.",
			func(b *behaviour.Behaviour) { b.Registration.ChecksCluster = false }).
			mustFail("wrong-body", "cluster-characters-refused.{v1,v2,v3} cluster-characters-text.{v1,grpc} refused-without-effect.grpc"),
		mutant("lifecycle.http-unchecked", "Names and lengths are not checked over HTTP.",
			func(b *behaviour.Behaviour) { b.HTTP.ChecksParameters = false }).
			mustFail("wrong-body", "port-bounds-refused.{v1,v2,v3} port-bounds-text.{v1,v2,v3} name-characters-refused.{v1,v2,v3} name-characters-text.{v1,v2,v3}",
				"name-lengths-refused.{v1,v2,v3} name-lengths-text.{v1,v2,v3} metadata-length-refused.{v1,v2,v3}",
				"metadata-length-text.{v1,v2,v3} naming.heartbeat.beat-port-out-of-range-text.v3"),
		mutant("lifecycle.metadata-below", "1024 characters of metadata are refused.",
			func(b *behaviour.Behaviour) { b.Metadata.MaxLength = 1023 }).
			mustFail("missing", "metadata-length-inclusive.{v1,v2,v3}"),
		mutant("lifecycle.no-pairs", "Metadata must be JSON.",
			func(b *behaviour.Behaviour) { b.Metadata.TakesPairs = false }).
			mustFail("missing", "metadata-notations.{v1,v2,v3}"),
		mutant("lifecycle.malformed-ignored", "Malformed metadata is ignored.",
			func(b *behaviour.Behaviour) { b.Metadata.RefusesMalformed = false }).
			mustFail("wrong-body", "metadata-syntax-refused.{v1,v2,v3} metadata-syntax-text.{v1,v2,v3}"),
		mutant("lifecycle.wrapped-errors", "v1 wraps its errors as line 1.4 does.",
			func(b *behaviour.Behaviour) { b.HTTP.WrapsErrors = true }).
			mustFail("wrong-body", "missing-parameter-text.v1 weight-bounds-text.v1 cluster-characters-text.v1 service-create-existing-text.v1 service-get-unknown-text.v1",
				"service-update-unknown-text.v1 service-delete-unknown-text.v1 service-delete-occupied-text.v1 one-kind-per-service-text.v1-persistent",
				"one-kind-per-service-text.v1-ephemeral"),
		mutant("lifecycle.no-error-codes", "All v2 errors have the same code.",
			func(b *behaviour.Behaviour) { b.HTTP.ErrorCodes = false }).
			mustFail("wrong-code", "missing-parameter-text.{v2,v3} missing-parameter-named.{v2,v3} weight-bounds-text.{v2,v3} cluster-characters-text.{v2,v3} service-create-existing-text.{v2,v3}",
				"service-get-unknown-text.{v2,v3} service-update-unknown-text.{v2,v3} service-delete-unknown-text.{v2,v3} service-delete-occupied-text.{v2,v3}"),
		mutant("lifecycle.route-not-found", "Unknown v1 routes are not found.",
			func(b *behaviour.Behaviour) { b.HTTP.UnknownRouteStatus = 404 }).
			mustFail("wrong-status", "unknown-route.v1"),
		mutant("lifecycle.create-forgets", "A service is created without its settings.",
			func(b *behaviour.Behaviour) { b.Services.CreateKeepsSettings = false }).
			mustFail("wrong-body", "service-create.{v1,v2,v3} service-metadata-outlives.{v2,v3}"),
		mutant("lifecycle.create-again", "A service can be created twice.",
			func(b *behaviour.Behaviour) { b.Services.CreateExistingFails = false }).
			mustFail("wrong-status", "service-create-existing.{v1,v2,v3}"),
		mutant("lifecycle.update-merges", "An update keeps old metadata.",
			func(b *behaviour.Behaviour) { b.Services.UpdateMerges = true }).
			mustFail("wrong-body", "service-update.{v1,v2,v3}"),
		mutant("lifecycle.update-creates", "Updating an unknown service creates it.",
			func(b *behaviour.Behaviour) { b.Services.UpdateUnknownFails = false }).
			mustFail("wrong-status", "service-update-unknown.{v1,v2,v3} service-delete-unknown.{v1,v2,v3}"),
		mutant("lifecycle.get-unknown", "Reading an unknown service succeeds.",
			func(b *behaviour.Behaviour) { b.Services.GetUnknownFails = false }).
			mustFail("wrong-status", "service-delete.{v1,v2,v3} service-get-unknown.{v1,v2,v3}"),
		mutant("lifecycle.delete-unknown", "Deleting an unknown service succeeds.",
			func(b *behaviour.Behaviour) { b.Services.DeleteUnknownFails = false }).
			mustFail("wrong-status", "service-delete-unknown.{v1,v2,v3}"),
		mutant("lifecycle.delete-keeps", "A deleted service still exists.",
			func(b *behaviour.Behaviour) { b.Services.DeleteRemoves = false }).
			mustFail("unexpected", "service-delete.{v1,v2,v3} service-delete-emptied.{v1,v2,v3}"),
		mutant("lifecycle.delete-occupied", "A service with instances can be deleted, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Services.DeleteNeedsEmpty = false }).
			mustFail("wrong-status", "service-delete-occupied.{v1,v2,v3} service-delete-occupied-text.{v1,v2,v3}"),
		mutant("lifecycle.mixed-kinds", "A service may have ephemeral and persistent instances, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Registration.ExclusiveKinds = false }).
			mustFail("unexpected", "one-kind-per-service.{v1,v2,v3}-persistent one-kind-per-service.{v1,v2,v3}-ephemeral one-kind-per-service.grpc"),
		mutant("lifecycle.kinds-unnamed", "The error for an instance of the other type does not name the type of the service.",
			func(b *behaviour.Behaviour) { b.Registration.NamesKinds = false }).
			mustFail("wrong-body", "one-kind-per-service-text.v1-persistent one-kind-per-service-text.v1-ephemeral one-kind-per-service-text.{v2,v3}-persistent",
				"one-kind-per-service-text.{v2,v3}-ephemeral one-kind-per-service-text.grpc-register one-kind-per-service-text.grpc-batch"),
		mutant("lifecycle.kind-ignored", "Services created over v2 are persistent.",
			func(b *behaviour.Behaviour) { b.Services.CreateTakesKind = false }).
			mustFail("missing", "kind-chosen-at-creation.{v2,v3}"),
		mutant("lifecycle.no-cleaning", "Empty services are not removed.",
			func(b *behaviour.Behaviour) { b.Cleaning.EmptyServices = false }).
			mustFail("never", "empty-service-cleaned.staggered empty-service-cleaned.emptied empty-service-cleaned.never-used subscribed-service-cleaned.grpc",
				"service-metadata-outlives.{v2,v3} service-metadata-expires.{v2,v3} nameless-service-stops-no-cleaning.v1"),
		mutant("lifecycle.spares-subscribed", "Empty services with subscribers are not removed.",
			func(b *behaviour.Behaviour) { b.Cleaning.SparesSubscribed = true }).
			mustFail("never", "subscribed-service-cleaned.grpc"),
		mutant("lifecycle.short-memory", "Metadata is removed 5 s after its instance or service.",
			func(b *behaviour.Behaviour) { b.Cleaning.MetadataExpiry = 5 * time.Second }).
			mustFail("wrong-body", "service-metadata-outlives.{v2,v3} instance-metadata-outlives.{v1,v3}"),
		mutant("lifecycle.return-unnoticed", "The metadata of a re-registered instance expires.",
			func(b *behaviour.Behaviour) { b.Metadata.RegistrationCancelsExpiry = false }).
			mustFail("wrong-body", "instance-metadata-outlives.{v1,v3}"),
		mutant("lifecycle.long-memory", "Metadata is removed 10 min after its instance or service.",
			func(b *behaviour.Behaviour) { b.Cleaning.MetadataExpiry = 10 * time.Minute }).
			mustFail("wrong-body", "service-metadata-expires.{v2,v3} instance-metadata-expires.{v1,v3}"),
		mutant("lifecycle.nameless", "Services without group or name are accepted, as by a real 2.5.1.",
			func(b *behaviour.Behaviour) { b.Services.AcceptsNameless = true }).
			mustFail("wrong-status", "nameless-service-breaks-no-list.{v1,v2}"),
		mutant("lifecycle.deregisters-all-services", "A deregistration over gRPC removes the instances of the connection from all services.",
			func(b *behaviour.Behaviour) { b.Deregister.AllServices = true }).
			mustFail("missing", "deregistration-of-one-service.grpc").
			mayFail("publications-per-service"),
		mutant("lifecycle.unsubscribes-all-services", "One unsubscribe ends all subscriptions of the client.",
			func(b *behaviour.Behaviour) { b.Push.EndsAllServices = true }).
			mustFail("never", "subscription-stays.grpc"),
		mutant("lifecycle.deregistration-overtaken", "A deregistration is applied late, after the next registration.",
			func(b *behaviour.Behaviour) { b.Deregister.Delay = 200 * time.Millisecond }).
			mustFail("missing", "requests-in-order.{v1,v2,v3,grpc}"),
		mutant("lifecycle.address-cut", "The address of an instance ends at its first colon.",
			func(b *behaviour.Behaviour) { b.Registration.CutsAtColon = true }).
			mustFail("unexpected", "any-address.grpc"),
		mutant("lifecycle.service-of-instance", "The service name in the data of an instance overrides that of the gRPC request.",
			func(b *behaviour.Behaviour) { b.Registration.ServiceOfInstance = true }).
			mustFail("missing", "service-of-request.grpc"),
		mutant("lifecycle.persistent-by-default", "Instances without a type are persistent.",
			func(b *behaviour.Behaviour) { b.Registration.DefaultEphemeral = false }).
			mustFail("wrong-body", "default-ephemeral.{v1,v2}").
			mayFail("deregistration-of-other-kind deregistration-of-others kind-chosen-at-creation one-kind-per-service",
				"subscription-stays"),
		mutant("lifecycle.other-default-namespace", "The default namespace has another name.",
			func(b *behaviour.Behaviour) { b.Registration.DefaultNamespace = "other" }).
			mustFail("missing", "default-namespace-and-group.{v1,v2}").
			mayFail("any-address disabled-not-listed registration-visible requests-in-order service-get-unknown subscription-stays subscriptions-add-up"),
		mutant("lifecycle.other-default-group", "The default group has another name.",
			func(b *behaviour.Behaviour) { b.Registration.DefaultGroup = "other" }).
			mustFail("missing", "default-namespace-and-group.{v1,v2}").
			mayFail("any-address disabled-not-listed requests-in-order subscription-stays subscriptions-add-up"),
		mutant("lifecycle.disabled-by-default", "New instances are disabled.",
			func(b *behaviour.Behaviour) { b.Registration.DefaultEnabled = false }).
			mustFail("missing", "default-enabled.{v1,v2}").
			mayFail("naming.lifecycle"),
		mutant("lifecycle.negative-weights", "Negative weights are accepted.",
			func(b *behaviour.Behaviour) { b.Registration.MinWeight = -10000 }).
			mustFail("wrong-body", "weight-bounds-refused.{v1,v2}"),
		mutant("lifecycle.weights-lowered", "Weights above 100 become 100.",
			func(b *behaviour.Behaviour) { b.Registration.MostWeight = 100 }).
			mustFail("wrong-body", "weight-bounds-inclusive.{v1,v2}"),
		mutant("lifecycle.service-needed", "Instances can register only in services that were created.",
			func(b *behaviour.Behaviour) { b.Services.RegistrationCreates = false }).
			mustFail("never", "registration-creates-service.v1").
			mayFail("naming.lifecycle"),
		mutant("lifecycle.empty-service-untyped", "An empty service accepts instances of either type.",
			func(b *behaviour.Behaviour) { b.Services.KindOutlivesInstances = false }).
			mustFail("wrong-status", "kind-outlives-instances.{v1,v2}").
			mayFail("one-kind-per-service"),
		mutant("lifecycle.v1-creates-ephemeral", "Services that are created over v1 are ephemeral.",
			func(b *behaviour.Behaviour) { b.Services.V1CreatesPersistent = false }).
			mustFail("unexpected", "one-kind-per-service.v1-ephemeral").
			mayFail("one-kind-per-service persistent-survives"),
		mutant("lifecycle.general-service-errors", "Errors for existing and unknown services have the code of invalid arguments.",
			func(b *behaviour.Behaviour) { b.Services.RefusesAsArgument = true }).
			mustFail("wrong-code", "service-create-existing-text.v2 service-delete-unknown-text.v2"),
		mutant("lifecycle.settings-cleaned", "The settings of an empty service are removed with it.",
			func(b *behaviour.Behaviour) { b.Metadata.OutlivesService = false }).
			mustFail("wrong-body", "service-metadata-outlives.v2"),
		mutant("lifecycle.shown-as-ephemeral", "New persistent instances are shown as ephemeral, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.View.AssumesEphemeral = true }).
			mustFail("wrong-body", "default-ephemeral-switch.v1"),
		mutant("lifecycle.close-not-pushed", "Subscribers get no push when the connection of an instance closes.",
			func(b *behaviour.Behaviour) { b.Push.OnDisconnect = false }).
			mustFail("never", "connection-close-pushed.grpc"),
		mutant("lifecycle.late-first-cleaning", "Empty services are first looked for after an hour.",
			func(b *behaviour.Behaviour) { b.Cleaning.EmptyServiceInitial = time.Hour }).
			mustFail("never", "empty-service-cleaned.emptied").
			mayFail("empty-service-cleaned"),
		mutant("lifecycle.rare-cleaning", "Empty services are looked for every hour.",
			func(b *behaviour.Behaviour) { b.Cleaning.EmptyServicePeriod = time.Hour }).
			mustFail("never", "empty-service-cleaned.emptied").
			mayFail("empty-service-cleaned"),
		mutant("lifecycle.hesitant-cleaning", "A service is removed when it was found empty eight times.",
			func(b *behaviour.Behaviour) { b.Cleaning.EmptyServicePasses = 8 }).
			mustFail("never", "empty-service-cleaned.emptied").
			mayFail("empty-service-cleaned"),
		mutant("lifecycle.late-first-detection", "Idle connections are first looked for after an hour.",
			func(b *behaviour.Behaviour) { b.Connections.DetectionInitial = time.Hour }).
			mustFail("never", "idle-client-questioned.grpc").
			mayFail("silent-client-removed"),
		mutant("lifecycle.rare-detection", "Idle connections are looked for every hour.",
			func(b *behaviour.Behaviour) { b.Connections.DetectionPeriod = time.Hour }).
			mustFail("never", "idle-client-questioned.grpc").
			mayFail("silent-client-removed"),
		mutant("lifecycle.long-detection", "The server waits 40 s for the response to a detection request.",
			func(b *behaviour.Behaviour) { b.Connections.DetectionTimeout = 40 * time.Second }).
			mustFail("never", "silent-client-removed.grpc"),
		mutant("lifecycle.runtime-errors-500", "Errors of handlers over gRPC have the code 500, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.Connections.RuntimeErrorsKeepCodes = false }).
			mustFail("wrong-code", "one-kind-per-service-text.grpc-{register,batch} naming-label-needed.grpc"),
		mutant("lifecycle.instances-not-stored", "A restart loses persistent instances.",
			func(b *behaviour.Behaviour) { b.Durable.LosesInstances = true }).
			mustFail("missing", "persistent-survives.restart"),
	}
}
