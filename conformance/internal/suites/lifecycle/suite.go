// Package lifecycle is the suite of its area: how instances and services are created, what identifies them, and how they
// end.
package lifecycle

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var (
	check  = suites.NewCheck
	expect = suites.Expect

	doneOverGRPC  = suites.DoneOverGRPC
	errorOverGRPC = suites.ErrorOverGRPC
)

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("lifecycle", append([]scenario{
		registration(), registrationOverGRPC(), defaults(), defaultType(), identity(), groupedName(), namespaceOverGRPC(), oneAddress(),
		reregistration(), deregistration(), deregistrationOverGRPC(), deregistrationOfNothing(),
		refusals(), bounds(), refusalOverGRPC(), routes(), missingParameters(), requestForms(), nullProperties(),
		serviceSettings(), serviceWithInstance(), ephemeralKind(), persistentKind(), kindsOverGRPC(), kindOfService(),
		setUp(), plainSetUp(), unlabelledSetUp(),
		withdrawalOverHTTP(), publication(), sameAddressTwice(), batch(), connectionClosed(), halfClosed(), keptAlive(),
		dataOverGRPC(), foreignDeregistration(), idleConnection(), closedWithAll(), subscription(), manySubscriptions(),
		severalServices(), twoSubscriptions(), requestOrder(), requestOrderOverGRPC(), otherAddresses(), addressOfBothAPIs(), addressInTwoClusters(), listedInstance(),
		emptied(), neverUsed(), neverUsedButSubscribed(), recreatedService(), expiredMetadata(), instanceMetadata(), persistentMetadata(),
		settingsBesideMetadata(), occupiedServices(),
		withoutGroup(), withoutName(), withoutNameOverGRPC(), cleaningBesideNameless(),
	}, exact.Details(details()...)...))
}
