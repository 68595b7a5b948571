package mutants

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// overAll ends the ids of a check over each version of the API.
const overAll = "{v1,v2,v3,grpc}"

// configMutants returns servers that lose, confuse or change configurations, or do not tell their listeners.
func configMutants() []Mutant {
	const anyRequest = configPublications + "|" + configReads + "|" + configRemovals
	return []Mutant{
		mutant("config.publications-lost", "Publications are acknowledged and never served.", rewriting(misreading(configPublications, "dataId"))).
			mustFail("wrong-body", "published."+overAll, "stored.restart namespace.stored.restart"),
		mutant("config.last-write-lost", "The second of two quick publications is lost.",
			rewriting(inRequest(configPublications, `version(%3D|=)3`, "version${1}2"))).
			mustFail("wrong-body", "replaced."+overAll),
		mutant("config.removals-lost", "Removals are acknowledged and have no effect.", rewriting(misreading(configRemovals, "dataId"))).
			mustFail("wrong-body", "removed."+overAll),
		mutant("config.not-found-is-error", "A configuration that does not exist is reported like any error.", rewriting(
			inResponse(configReads, `^HTTP/1.1 404`, "HTTP/1.1 500"), inResponse(configReads, `:(20004|300),`, ":500,"))).
			mustFail("wrong-body", "not-found."+overAll),
		mutant("config.one-namespace", "All configurations are in the default namespace.", rewriting(ignoring(anyRequest, "tenant|namespaceId"))).
			mustFail("wrong-body", "identity.namespace-"+overAll, "namespace.isolation.config-"+overAll).
			mayFail("identity"),
		mutant("config.reads-ignore-namespace", "Configurations are read from the default namespace.",
			rewriting(ignoring(configReads, "tenant|namespaceId"))).
			mustFail("wrong-body", "across-apis.v1-to-{v2,v3,grpc} across-apis.{v2,v3,grpc}-to-v1",
				"across-apis.{v2,v3}-to-grpc across-apis.grpc-to-{v2,v3}"),
		mutant("config.group-by-prefix", "Groups that begin alike are the same.", rewriting(inRequest(anyRequest, `tck-config-other`, "tck-config"))).
			mustFail("wrong-body", "identity.group-"+overAll).
			mayFail("identity"),
		mutant("config.extension-ignored", "The extension of a data id is not part of it.", rewriting(inRequest(anyRequest, `\.yaml`, ""))).
			mustFail("wrong-body", "identity.data-id-"+overAll).
			mayFail("identity"),
		mutant("config.case-ignored", "Names that differ only in the case of letters are the same, as in the MySQL schema of 3.2.0.",
			rewriting(inRequest(anyRequest, `tck-CONFIG`, "tck-config"))).
			mustFail("wrong-body", "case-sensitive.{namespace,group,data-id}-v1 case-sensitive.{namespace,group,data-id}-v3"),
		mutant("config.content-trimmed", "Content loses its indentation.", rewriting(inResponse(configReads, `  name:`, "name:"))).
			mustFail("wrong-body", "content-kept."+overAll),
		mutant("config.names-cleaned", "Invalid characters in names are dropped.", rewriting(inRequest(configPublications, `%2Fa\+b|/a b`, ""))).
			mustFail("wrong-body", "invalid-names."+overAll),
		mutant("config.cas-ignored", "The MD5 in a publication is ignored, as in line 1.4.", rewriting(ignoring(configPublications, "casMd5"))).
			mustFail("wrong-body", "cas-conflict."+overAll, "cas-conflict-reported."+overAll, "cas-one-winner."+overAll),
		mutant("config.conflicts-notified", "A publication with the wrong MD5 reaches listeners.", rewriting(ignoring(configPublications, "casMd5"))).
			mustFail("unexpected", "cas-conflict-silent.listener-{v1,grpc}"),
		mutant("config.cas-never-matches", "Each compare-and-set is a conflict.", rewriting(misreading(configPublications, "casMd5"))).
			mustFail("wrong-body", "cas-replaces."+overAll),
		mutant("config.listeners-lost", "Listeners are registered for other configurations than they name.",
			rewriting(inRequest(configListeners, `tck-config-([0-9a-f]{8})`, "tck-other-${1}"))).
			mustFail("never", "outdated-listener.{content,removed,created}-v1 outdated-listener.{content,removed,created}-grpc",
				"notified.{update,default-namespace,creation,removal}-v1 notified.{update,default-namespace,creation,removal,again}-grpc",
				"listener-restored.grpc notified-in-time.{v1,grpc}"),
		mutant("config.polls-not-held", "Long polls are answered at once.",
			rewriting(inRequest(configListeners, `Long-Pulling-Timeout: `, "Long-Pulling-Timeout-No-Hangup: true\r\n${0}"))).
			mustFail("too-early", "poll-held.v1"),
		mutant("config.no-wildcards", "A watched pattern matches only its own text.", rewriting(inRequest(`^ConfigFuzzyWatchRequest`, `\*`, ""))).
			ofLine(behaviour.Line30).mustFail("never", "fuzzy-watch.grpc"),
		mutant("config.removal-is-update", "The history shows removals as changes.",
			rewriting(inResponse(`/cs/history`, `"opType":"D`, `"opType":"U`))).
			mustFail("wrong-body", "history.{v1,v2,v3}"),
		mutant("config.history-without-type", "The history does not have the type, as before 2.5.0.",
			rewriting(inResponse(`/cs/history`, `extInfo`, "ignored"))).
			mustFail("wrong-body", "history-type.{v1,v2,v3}"),
		mutant("config.beta-for-all", "A beta release replaces the formal content.", rewriting(ignoring(configPublications, "betaIps"))).
			mustFail("wrong-body", "beta."+overAll, "beta-stopped."+overAll),
		mutant("config.md5-required", "A listener without an MD5 is ignored.",
			rewriting(inRequest(`^ConfigBatchListenRequest`, `\[\{("(dataId|group|tenant)":"[^"]*",?)+\}\]`, `[]`))).
			mustFail("never", "listen-without-md5.grpc"),
		mutant("config.listened-of-other-address", "The list of what an address listens to is that of another address.",
			rewriting(misreading(`^GET \S*/cs/listener`, "ip"))).
			mustFail("wrong-body", "listened-listed.grpc"),
		mutant("config.first-page-only", "Each page of a search is the first.", rewriting(inRequest(`search=`, `pageNo=2`, "pageNo=1"))).
			mustFail("wrong-body", "search-pages.{v1,v3}"),
		mutant("config.creation-time-follows", "The time of creation is that of the last publication, as before 3.2.",
			func(b *behaviour.Behaviour) { b.V3.KeepsCreationTime = false }).
			ofLine(behaviour.Line32).mustFail("wrong-body", "details.creation-time"),
		mutant("config.import-overwrites", "Each import replaces what exists.", rewriting(inRequest(`policy=`, `policy=\w+`, "policy=OVERWRITE"))).
			mustFail("wrong-body", "import-policy.{v1,v3}"),
	}
}

// namespaceMutants returns servers that lose or confuse namespaces.
func namespaceMutants() []Mutant {
	return []Mutant{
		mutant("namespace.creation-lost", "New namespaces are acknowledged and not listed.",
			rewriting(misreading(`^POST \S*/namespace`, "customNamespaceId|namespaceId"))).
			mustFail("wrong-body", "created.{v1,v2,v3} stored.restart"),
		mutant("namespace.deletion-lost", "Deleted namespaces stay in the list.", rewriting(misreading(`^DELETE \S*/namespace`, "namespaceId"))).
			mustFail("wrong-body", "deleted.{v1,v2,v3}"),
		mutant("namespace.shared-services", "Two namespaces have the same services.",
			rewriting(inRequest(`/ns/instance|^(Instance|ServiceQuery)Request`, `tck-second-`, "tck-first-"))).
			mustFail("unexpected", "isolation.naming-"+overAll),
		mutant("namespace.empty-is-another", "Over HTTP, an empty namespace is not the default one.",
			rewriting(inRequest(`/(cs|ns)/`, `\b(tenant|namespaceId)=([& ]|$)`, "${1}=other${2}"))).
			mustFail("wrong-body", "default-configs.empty-{v1,v2,v3}").mayFail("default-instances"),
		mutant("namespace.removed-elsewhere", "Removals of configurations look in another namespace than the default one.", rewriting(
			inRequest(configRemovals, `\?(dataId=[^&]*&group(Name)?=[^& ]*) `, "?${1}&tenant=other&namespaceId=other "),
			inRequest(configRemovals, `"tenant":""`, `"tenant":"other"`))).
			mustFail("wrong-body", "default-configs.absent-{v1,v2,v3} default-configs.empty-grpc"),
		mutant("namespace.listens-elsewhere", "Listeners of the default namespace listen to another one.", rewriting(
			inRequest(configListeners, `(%02[0-9a-f]{32})(%02)?%01`, "${1}%02other%01"),
			inRequest(configListeners, `"tenant":""`, `"tenant":"other"`))).
			mustFail("never", "default-listeners.{absent-v1,empty-v1,empty-grpc}"),
		mutant("namespace.deregistered-elsewhere", "Deregistrations over HTTP look in another namespace.",
			rewriting(inRequest(`^DELETE \S*/ns/instance\?`, `\?`, "?namespaceId=other&"))).
			mustFail("unexpected", "default-instances.absent-{v1,v2,v3} default-instances.empty-{v1,v2,v3} default-instances.named-{v1,v2,v3}"),
	}
}

// lockMutants returns servers that grant locks too often or too rarely.
func lockMutants() []Mutant {
	const locks = `^LockOperationRequest`
	return []Mutant{
		mutant("lock.always-granted", "Each client gets the lock.", rewriting(inResponse(locks, `"result":false`, `"result":true`))).
			ofLine(behaviour.Line30).mustFail("wrong-body", "exclusive.grpc-{held,race}"),
		mutant("lock.one-lock", "All keys name the same lock.", rewriting(inRequest(locks, `tck-other-`, "tck-lock-"))).
			ofLine(behaviour.Line30).mustFail("wrong-body", "identity.grpc"),
		mutant("lock.never-released", "A release does not find its lock.", rewriting(misreading(locks+`.*RELEASE`, "key"))).
			ofLine(behaviour.Line30).mustFail("wrong-body", "released.grpc"),
		mutant("lock.lease-ignored", "Each lock has the default lease.", rewriting(inRequest(locks, `"expiredTime":\d+`, `"expiredTime":-1`))).
			ofLine(behaviour.Line30).mustFail("never", "expires.grpc"),
		mutant("lock.owner-is-connection", "All threads of a client are one owner.", rewriting(ignoring(locks, "owner"))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "owned.grpc-{reentrant,non-reentrant}"),
		mutant("lock.anyone-releases", "A release counts as that of the owner.",
			rewriting(inRequest(locks+`.*RELEASE`, `"owner":"other"`, `"owner":"first"`))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "owned.grpc-{reentrant,non-reentrant}"),
		mutant("lock.never-reentrant", "No owner gets its lock again.", rewriting(inRequest(locks, `"REENTRANT"`, `"NON_REENTRANT"`))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "reentrant.grpc"),
		mutant("lock.always-reentrant", "Each owner gets its lock again.", rewriting(inRequest(locks, `NON_REENTRANT`, "REENTRANT"))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "non-reentrant.grpc"),
		mutant("lock.renewal-too-short", "A renewal is acknowledged, and lasts one second.",
			rewriting(inRequest(locks+`.*RENEW`, `"expiredTime":\d+`, `"expiredTime":1000`))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "renewed.grpc"),
		mutant("lock.waiters-forgotten", "Clients that wait for a lock are never notified.", rewriting(ignoring(locks, "waitTime"))).
			ofLine(behaviour.Line33).mustFail("never", "waiter-notified.grpc"),
		mutant("lock.no-queue", "Whoever asks first after a release gets the lock.", rewriting(ignoring(locks, "waitTime|waiterRetry"))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "first-come.grpc"),
		mutant("lock.outlives-connection", "A lock stays until the end of its lease when its client has gone.",
			func(b *behaviour.Behaviour) { b.Mutation.KeepsLocks = true }).
			ofLine(behaviour.Line33).mustFail("never", "ends-with-connection.grpc"),
		mutant("lock.always-first", "Each waiting client is told that it is the first.",
			rewriting(inResponse(locks, `"waitPosition":1`, `"waitPosition":0`))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "wait-position.grpc"),
		mutant("lock.cancellation-lost", "A client that cancels its wait stays in the queue.",
			rewriting(misreading(locks+`.*CANCEL_WAIT`, "key"))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "wait-cancelled.grpc"),
		mutant("lock.short-lease-extended", "A lease of seconds lasts for minutes.",
			rewriting(inRequest(locks, `"expiredTime":4000`, `"expiredTime":400000`))).
			ofLine(behaviour.Line33).mustFail("never", "waiter-follows-lease.grpc"),
		mutant("lock.endless-wait", "The wait time of a client never ends.",
			rewriting(inRequest(locks, `"waitTime":\d+`, `"waitTime":9000000`))).
			ofLine(behaviour.Line33).mustFail("wrong-body", "wait-ends.grpc"),
	}
}

// limitMutants returns servers that do not follow the limits for connections that an operator publishes.
func limitMutants() []Mutant {
	const rules = `^POST \S*/cs/configs[ ?](?s:.*)connection.limit.rule`
	return []Mutant{
		mutant("ops.limits-ignored", "Published limits have no effect.", rewriting(inRequest(rules, `countLimit`, "ignored"))).
			ofLine(behaviour.Line20).mustFail("unexpected", "connection-limit.grpc-{total,application}"),
		mutant("ops.surplus-stays", "Clients beyond a new limit are not asked to reconnect.",
			func(b *behaviour.Behaviour) { b.Connections.DetectionPeriod = 0 }).
			ofLine(behaviour.Line20).mustFail("never", "connection-limit-lowered.grpc"),
		mutant("ops.limit-stays", "A limit cannot be raised.", rewriting(inRequest(rules, `1000000`, "1"))).
			ofLine(behaviour.Line20).mustFail("wrong-body", "connection-limit-raised.grpc"),
	}
}
