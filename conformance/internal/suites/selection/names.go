package selection

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const similarNames = "Instances register in clusters and services whose names differ only in case or in their end."

func names() scenario {
	return scenario{
		ID:          "selection.names",
		Description: similarNames,
		APIs:        suites.HTTP,
		Run:         func(s *client.Session) { readSimilarNames(s, s.List) },
		Checks:      nameChecks(""),
	}
}

func namesOverGRPC() scenario {
	return scenario{
		ID:          "selection.names.grpc",
		Description: similarNames,
		APIs:        suites.GRPC,
		Run:         func(s *client.Session) { readSimilarNames(s.SetUp(), s.Connect("a").Query) },
		Checks:      nameChecks("a."),
	}
}

func readSimilarNames(s *client.Session, read reader) {
	zoned := s.NewService("zoned")
	for _, cluster := range []string{"east", "east-2", "EAST"} {
		s.Register("register", s.NewInstanceAs(cluster, zoned).With("clusterName", cluster))
	}
	lower := s.NewService("orders")
	upper := s.NewService("ORDERS")
	s.Register("register", s.NewInstanceAs("lower", lower))
	s.Register("register", s.NewInstanceAs("upper", upper))
	s.WaitOutVisibilityLimit() // no instance may appear under a similar name
	read("short-cluster", zoned, "east")
	read("long-cluster", zoned, "east-2")
	read("partly-unknown", zoned, "west", "EAST")
	read("lower-case", lower)
	read("upper-case", upper)
	read("prefix", api.Service{Name: lower.Name[:len(lower.Name)-1]})
}

// nameChecks returns the checks of readSimilarNames. The prefix is that of the steps of a gRPC connection.
func nameChecks(prefix string) []suites.Check {
	list := func(step string) *match.ResponseMatcher { return match.HaveResponse(prefix + step) }
	return []suites.Check{
		check("exact-cluster-names", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("short-cluster").ShowingOnly(h, "east"))
			g.Expect(h).To(list("long-cluster").ShowingOnly(h, "east-2"))
			g.Expect(h).To(list("partly-unknown").ShowingOnly(h, "EAST"))
		}),
		check("exact-service-names", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(list("lower-case").ShowingOnly(h, "lower"))
			g.Expect(h).To(list("upper-case").ShowingOnly(h, "upper"))
			g.Expect(h).To(list("prefix").ShowingOnly(h))
		}),
	}
}
