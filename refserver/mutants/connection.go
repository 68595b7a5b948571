package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// connectionAreaMutants returns servers that fail the areas connection and redo.
func connectionAreaMutants() []Mutant {
	return []Mutant{
		mutant("connection.strict-properties", "Requests with unknown properties are rejected.",
			func(b *behaviour.Behaviour) { b.Requests.RejectsUnknownProperties = true }).
			mustFail("wrong-type", "unknown-properties.grpc"),
		mutant("connection.null-headers", "Requests of the server have null as their headers.",
			rewriting(inServerRequest(`Request `, `"headers":\{\}`, `"headers":null`))).
			mustFail("wrong-body", "request-fields.{detection,reset,push,config-change}-grpc"),
		mutant("connection.push-without-checksum", "The service in a push has no checksum.",
			rewriting(inServerRequest(`^NotifySubscriberRequest`, `"checksum"`, `"ignored"`))).
			mustFail("wrong-body", "request-fields.push-grpc"),
		mutant("connection.strict-messages", "A message of an unknown type ends the stream.",
			func(b *behaviour.Behaviour) { b.Connections.EndsOnUnknownMessage = true }).
			mustFail("never", "unknown-messages.grpc"),
		mutant("connection.rejected-set-up-counts", "A connection is set up even if its setup request was rejected.",
			func(b *behaviour.Behaviour) { b.Connections.OpeningRegisters = true }).
			mustFail("wrong-type", "rejected-set-up.grpc"),
		mutant("connection.no-abilities", "The server announces no abilities.",
			func(b *behaviour.Behaviour) { b.Connections.Abilities = nil }).
			mustFail("never", "announced-abilities.grpc"),
		mutant("connection.serves-removed-clients", "Clients that were removed are still served.",
			func(b *behaviour.Behaviour) { b.Connections.NeedsSetup = false }).
			mustFail("unexpected", "removed-client-notices.grpc").
			mayFail("rejected-set-up"),
		mutant("redo.address-removed", "With a connection, the server removes all instances that have its addresses.",
			func(b *behaviour.Behaviour) { b.Connections.EndsItsAddresses = true }).
			mustFail("gone", "old-connection-removed.grpc"),
		mutant("redo.hasty-lists", "Lists change at once, so that a client that reconnects disappears for a moment.",
			func(b *behaviour.Behaviour) { b.Push.Delay = 0 }).
			mustFail("gone", "uninterrupted.grpc"),
		mutant("redo.no-registration", "Clients can neither register instances nor subscribe over gRPC.",
			func(b *behaviour.Behaviour) { b.Connections.NamingModules = nil }).
			mustFail("never", "registration-restored.{grpc-lost-connection,grpc-restart,grpc-reset} batch-restored.grpc subscription-restored.{grpc-lost-connection,grpc-restart,grpc-reset}").
			mayFail("old-connection-removed"),
		mutant("connection.acknowledgements-ignored", "A client that only responds to pushes counts as idle.",
			func(b *behaviour.Behaviour) { b.Connections.AckRefreshes = false }).
			mustFail("unexpected", "acknowledgements-count.grpc"),
		mutant("connection.no-ability-tables", "Abilities have the format of line 2.0.",
			func(b *behaviour.Behaviour) { b.Connections.AbilityTables = false }).
			mustFail("never", "announced-abilities.grpc"),
		mutant("connection.other-unregistered-code", "Requests without a setup have the code 500, so that clients do not reconnect.",
			func(b *behaviour.Behaviour) { b.Connections.UnregisteredCode = 500 }).
			mustFail("wrong-code", "rejected-set-up.grpc"),
	}
}
