package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// exclusivityMutants returns servers that confuse ephemeral and persistent instances.
func exclusivityMutants() []Mutant {
	return []Mutant{
		mutant("exclusivity.no-persistent-over-grpc", "Persistent instances cannot be registered over gRPC.",
			func(b *behaviour.Behaviour) { b.Requests.Persistent = false }).
			mustFail("wrong-type", "persistent-over-grpc.grpc repeated-deregistration.grpc").
			mayFail("persistent-without-connection persistent-deregistration persistent-refused-over-grpc persistent-refused-over-grpc-text"),
		mutant("exclusivity.all-ephemeral-over-grpc", "Every instance that is registered over gRPC belongs to its connection.",
			func(b *behaviour.Behaviour) { b.Requests.PersistentAsEphemeral = true }).
			mustFail("missing", "persistent-without-connection.grpc persistent-deregistration.grpc").
			mayFail("persistent-over-grpc persistent-refused-over-grpc persistent-refused-over-grpc-text"),
		mutant("exclusivity.both-types", "A service can have instances of both types, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Registration.ExclusiveKinds = false }).
			mustFail("wrong-status", "persistent-refused-over-grpc.grpc batch-refused.grpc").
			mayFail("persistent-refused-over-grpc-text"),
		mutant("exclusivity.type-kept", "Deleting a service has no effect.",
			func(b *behaviour.Behaviour) { b.Services.DeleteRemoves = false }).
			mustFail("wrong-status", "deletion-frees-name.{v1,v2,v3}"),
		mutant("exclusivity.other-type-fails", "Deregistering an instance as one of the other type fails.",
			func(b *behaviour.Behaviour) { b.Deregister.UnknownIsError = true }).
			mustFail("wrong-status", "persistent-only-as-such.{v1,v2,v3}").
			mayFail("repeated-deregistration"),
		mutant("exclusivity.second-deregistration-fails", "Deregistering a persistent instance fails if it is not registered.",
			func(b *behaviour.Behaviour) { b.Deregister.UnknownIsError = true }).
			mustFail("wrong-type", "repeated-deregistration.grpc").
			mayFail("persistent-only-as-such"),
	}
}
