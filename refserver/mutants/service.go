package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// serviceMutants returns servers that administer services wrongly.
func serviceMutants() []Mutant {
	return []Mutant{
		mutant("service.namespace-ignored", "Services of the same name in different namespaces are one service.",
			func(b *behaviour.Behaviour) { b.Services.NamespaceInIdentity = false }).
			mustFail("wrong-status", "settings-apart.{v1,v2,v3}").
			mayFail("search"),
		mutant("service.create-forgets", "A service is created without its settings.",
			func(b *behaviour.Behaviour) { b.Services.CreateKeepsSettings = false }).
			mustFail("wrong-body", "selector-kept.{v1,v2,v3}").
			mayFail("settings-apart settings-deleted settings-survive"),
		mutant("service.update-merges", "An update keeps old metadata.",
			func(b *behaviour.Behaviour) { b.Services.UpdateMerges = true }).
			mustFail("wrong-body", "update-replaces-all.{v1,v2,v3}"),
		mutant("service.any-selector", "Invalid selectors are ignored.",
			func(b *behaviour.Behaviour) { b.Services.ChecksSelectors = false }).
			mustFail("wrong-status", "selector-checked.{v1,v2,v3}"),
		mutant("service.settings-return", "A service that is created again has the settings from before its deletion.",
			func(b *behaviour.Behaviour) { b.Services.DeleteForgetsSettings = false }).
			mustFail("wrong-body", "settings-deleted.{v1,v2,v3}"),
		mutant("service.delete-unsubscribes", "Deleting a service ends its subscriptions.",
			func(b *behaviour.Behaviour) { b.Services.DeleteEndsSubscriptions = true }).
			mustFail("never", "subscription-kept.grpc"),
		mutant("service.delete-occupied", "A service with instances can be deleted.",
			func(b *behaviour.Behaviour) { b.Services.DeleteNeedsEmpty = false }).
			mustFail("wrong-status", "delete-counts-disabled.{v1,v2,v3}"),
		mutant("service.empty-clusters-shown", "Clusters stay in the settings of a service, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.Services.KeepsClusters = true }).
			mustFail("wrong-body", "empty-cluster.{v1,v2,v3}"),
		mutant("service.names-elsewhere", "The names of services are in the property names.",
			func(b *behaviour.Behaviour) { b.V1.NamesMember = "names" }).
			mustFail("wrong-body", "names-of-namespace.v1 names-property.v1"),
		mutant("service.no-selector-types", "The types of selectors are not listed.",
			func(b *behaviour.Behaviour) { b.V1.SelectorTypes = false }).
			mustFail("wrong-status", "selector-types.v1"),
		mutant("service.selected-names", "Selectors apply to service lists, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.V1.ClassicServiceLists = true }).
			mustFail("wrong-body", "names-selected.v1"),
		mutant("service.search-by-address", "Services can be searched by address, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.V1.ClassicCatalog = true }).
			mustFail("wrong-body", "search-by-address.v1"),
		mutant("service.search-ignored", "Service lists contain all services, whatever is searched.",
			func(b *behaviour.Behaviour) { b.Services.ListsAllGroups = true }).
			mustFail("wrong-body", "search.{v1,v3}"),
		mutant("service.update-resets-clusters", "An update of a service removes the settings of its clusters.",
			func(b *behaviour.Behaviour) { b.Services.UpdateResetsClusters = true }).
			mustFail("wrong-body", "update-keeps-clusters.checker"),
		mutant("service.delete-refused", "A service with instances cannot be deleted, as in later lines.",
			func(b *behaviour.Behaviour) { b.Services.DeleteNeedsEmpty = true }).
			ofLine(behaviour.Line14).
			mustFail("wrong-status", "delete-removes-instances.v1"),
		mutant("service.settings-not-stored", "A restart loses the settings of services.",
			func(b *behaviour.Behaviour) { b.Durable.LosesSettings = true }).
			mustFail("wrong-body", "settings-survive.restart"),
	}
}
