package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// compatMutants returns servers that change unusual values, or reject requests in the form of some client.
func compatMutants() []Mutant {
	// rejecting takes the service name or the type out of the requests that match.
	rejecting := func(when string) func(*behaviour.Behaviour) {
		return rewriting(inRequest(when, `serviceName=|registerInstance`, "unknown="))
	}
	const pairs = "{v1-to-v1,v1-to-v2,v1-to-v3,v1-to-grpc,v2-to-v1,v2-to-v2,v2-to-grpc,v3-to-v1,v3-to-v3,v3-to-grpc," +
		"grpc-to-v1,grpc-to-v2,grpc-to-v3,grpc-to-grpc}"
	// demanding takes the service name out of the registrations that do not match, and puts it back into the others.
	demanding := func(text string) func(*behaviour.Behaviour) {
		const registration = `^POST \S*/ns/instance\?`
		return rewriting(inRequest(registration, `serviceName=`, "unknown="), inRequest(`(?s)`+registration+`.*`+text, `unknown=`, "serviceName="))
	}
	return append(clientMutants(), []Mutant{
		mutant("compat.content-type-needed", "A registration without a Content-Type is rejected.", demanding(`Content-Type:`)).
			mustFail("wrong-status", "content-type-optional.{v1,v2,v3}").
			mayFail("naming.compat.official-clients", "naming.compat.other-clients"),
		mutant("compat.client-header-needed", "A registration without the header Request-Module is rejected.", demanding(`Request-Module:`)).
			mustFail("wrong-status", "client-headers-optional.{v1,v2,v3}").
			mayFail("naming.compat.official-clients", "naming.compat.other-clients"),
		mutant("compat.metadata-needed", "A registration without metadata is rejected.", demanding(`(metadata|heartBeat)=`)).
			mustFail("wrong-status", "metadata-optional.{v1,v2,v3}"),
		mutant("compat.namespace-needed", "A registration without a namespace is rejected.", demanding(`namespaceId=`)).
			mustFail("wrong-status", "namespace-optional.{v1,v2,v3}", "naming.lifecycle.request-forms.all").
			mayFail("naming.compat.official-clients", "naming.compat.other-clients", "namespace.default-instances"),
		mutant("compat.type-needed", "A registration without the parameter ephemeral is rejected.", demanding(`ephemeral=`)).
			mustFail("wrong-status", "type-optional.{v1,v2,v3}").
			mayFail("naming.compat.other-clients", "naming.lifecycle", "namespace.default-instances"),
		mutant("compat.group-parameter-ignored", "The parameter groupName of instances over v1 is ignored.",
			rewriting(inRequest(`^\w+ \S*/v1/ns/instance`, `groupName=`, "unknown="))).
			mustFail("wrong-body", "group-parameter.v1").
			mayFail("naming.lifecycle.request-forms", "naming.compat.official-clients", "naming.compat.other-clients"),
		mutant("compat.plus-signs-changed", "A plus sign in metadata is replaced.",
			rewriting(inRequest("", `plus(%2B|\+)sign( |\+)and`, "plus_sign${2}and"))).
			mustFail("wrong-body", "values-kept."+pairs, "administered-values-kept.{v1,v2,v3}"),
		mutant("compat.names-decoded-twice", "An escape sequence in a name is decoded once too often.",
			rewriting(inRequest("", `sign%(25)?41`, "signA"))).
			mustFail("wrong-body", "reserved-characters-in-names."+pairs),
		mutant("compat.empty-parameters-rejected", "A request over HTTP with an empty cluster is rejected.", rejecting(`clusterName=&`)).
			mustFail("wrong-status", "official-clients.go-v1 other-clients.{use-nacos-v1,empty-v1,empty-v2,empty-v3}"),
		mutant("compat.extra-parameters-rejected", "A request with the parameter app is rejected.", rejecting(`app=unknown`)).
			mustFail("wrong-status", "official-clients.java-v1").
			mayFail(tasksOf("java1", namingTasks+" log-in")),
		mutant("compat.capitals-rejected", "A request with the value True is rejected.", rejecting(`=True`)).
			mustFail("wrong-status", "official-clients.python-v1"),
		mutant("compat.encoded-spaces-rejected", "A request with %20 for a space is rejected.", rejecting(`b%20c`)).
			mustFail("wrong-status", "official-clients.node-v1", tasksOf("node", "register stay-alive")),
		mutant("compat.registration-type-unknown", "The type of registrations over gRPC is unknown.", rejecting(`"registerInstance"`)).
			mustFail("wrong-type", "naming.lifecycle.registration-answer.grpc").
			mayFail("naming.lifecycle"),
		mutant("compat.deregistration-type-unknown", "The type of deregistrations over gRPC is unknown.", rejecting(`"deregisterInstance"`)).
			mustFail("wrong-type", "naming.lifecycle.deregistration-answer.grpc").
			mayFail("naming.lifecycle"),
		mutant("compat.computed-properties-rejected", "A registration over gRPC with the intervals of its instance is rejected.",
			rejecting(`"a":"b c"},"instanceHeartBeatInterval"`)).
			mustFail("wrong-code", "official-clients.{java-grpc,go-grpc}").
			mayFail(tasksOf("java2 go", "register stay-alive")),
	}...)
}
