package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// errorMutants returns servers that accept invalid requests or reject valid ones.
func errorMutants() []Mutant {
	return append(compatMutants(), []Mutant{
		mutant("errors.port-optional", "A request without port concerns port 0.",
			func(b *behaviour.Behaviour) { b.Registration.NeedsPort = false }).
			mustFail("wrong-status", "missing-parameter.{v1,v2,v3}"),
		mutant("errors.address-optional", "Instances can register over v2 and v3 without address.",
			func(b *behaviour.Behaviour) { b.Registration.NeedsAddress = false }).
			mustFail("wrong-status", "blank-address.{v2,v3}").
			mayFail("missing-parameter"),
		mutant("errors.http-unchecked", "Names, lengths and ports are not checked over HTTP.",
			func(b *behaviour.Behaviour) { b.HTTP.ChecksParameters = false }).
			mustFail("wrong-status", "characters.{v1,v2,v3} lengths.{v1,v2,v3} ports.{v1,v2,v3}"),
		mutant("errors.grpc-unchecked", "Names and lengths are not checked over gRPC.",
			func(b *behaviour.Behaviour) { b.Connections.ChecksParameters = false }).
			mustFail("wrong-status", "characters.grpc"),
		mutant("errors.length-below", "The greatest length of metadata is rejected.",
			func(b *behaviour.Behaviour) { b.Metadata.MaxLength = 1023 }).
			mustFail("wrong-status", "greatest-lengths.{v1,v2,v3}"),
		mutant("errors.few-characters", "Service names consist of letters, digits and a few other characters, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Services.NameSyntax = "[0-9a-zA-Z@.:_-]+" }).
			mustFail("wrong-status", "other-characters.{v1,v2,v3}"),
		mutant("errors.statuses-need-service", "The statuses of an unknown service are an error, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.V1.StatusesNeedService = true }).
			mustFail("wrong-status", "unknown-service-statuses.v1"),
		mutant("errors.malformed-ignored", "Malformed metadata is ignored.",
			func(b *behaviour.Behaviour) { b.Metadata.RefusesMalformed = false }).
			mustFail("wrong-status", "metadata.{v1,v2,v3}"),
	}...)
}
