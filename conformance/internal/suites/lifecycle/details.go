package lifecycle

import (
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// details returns the scenarios about instances and their heartbeats.
func details() []scenario {
	return []scenario{
		exact.OverV1("list-format", "The instances of a service are listed.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.ListInstances(i.Service)
			}),
		exact.OverV1("null-beat", "A heartbeat has the JSON null.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Beat(i).With("beat", "null")
			}),
		exact.OverV1("invalid-interval", "An instance whose heartbeat interval is not a number sends a heartbeat.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(exact.Prepare, i.With("metadata", `{"preserved.heart.beat.interval":"soon"}`))
				s.WaitOutVisibilityLimit() // releases differ in what they accept
				return s.API.Beat(i)
			}),
		exact.OverV1("beat-without-metadata", "A full heartbeat without metadata registers an instance.",
			func(s *client.Session, i api.Instance) api.Request {
				s.FullBeat(exact.Prepare, s.NewNeighbour("other", i), map[string]any{"metadata": nil})
				return listLater(s, i)
			}),
		exact.OverV1("generated-id", "An instance registers with the id generator snowflake.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(exact.Prepare, s.NewNeighbour("other", i).With("metadata", snowflake))
				return listLater(s, i)
			}),
		exact.OverV1("kept-id", "An instance registers with the id generator snowflake, and again without.",
			func(s *client.Session, i api.Instance) api.Request {
				other := s.NewNeighbour("other", i)
				s.Register(exact.Prepare, other.With("metadata", snowflake))
				s.AwaitVisible(until.Listed(s.List, other))
				s.Register(exact.Prepare, other)
				return listLater(s, i)
			}),
		exact.OverV1("application", "An instance registers with the name of its application.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(exact.Prepare, i.With("app", "tck-shop"))
				s.WaitOutVisibilityLimit() // releases differ in whether they keep the name
				return s.API.ListCluster(i.Service, api.DefaultCluster)
			}),
		exact.OverV1("type-of-instance", "A persistent instance registers beside an ephemeral one.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(exact.Prepare, s.NewNeighbour("other", i).With("ephemeral", "false"))
				return listLater(s, i)
			}),
		exact.OverV1("health-of-clusters", "An address registers as unhealthy in one cluster and as healthy in another. Then another address registers.",
			func(s *client.Session, i api.Instance) api.Request {
				other := s.NewNeighbour("other", i)
				s.RegisterAs(exact.Prepare, s.API.Register(other.With("clusterName", "a").With("healthy", "false")))
				s.AwaitVisible(until.Listed(s.List, other.With("clusterName", "a")))
				s.RegisterAs(exact.Prepare, s.API.Register(other.With("clusterName", "b")))
				s.AwaitVisible(until.Listed(s.List, other.With("clusterName", "b")))
				s.Register(exact.Prepare, i)
				return listLater(s, i)
			}),
		exact.OverV1("instance-of-unknown-cluster", "An instance is read in a cluster that its service does not have.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetInstance(i.With("clusterName", "nowhere"))
			}),
		exact.OverV1("instance-of-unknown-service", "An instance of an unknown service is read.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetInstance(exact.InUnknownService(s, i))
			}),
		exact.OverV1("patch-of-unknown-instance", "The weight of an unknown instance is changed.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.PartialUpdate(s.NewNeighbour("other", i).With("weight", "2"))
			}),
		exact.OverV1("order-of-errors", "An instance registers with an invalid weight and invalid metadata.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Register(i.With("weight", "-1").With("metadata", "abc"))
			}),
		exact.OverHTTP([]*api.Version{api.V1, api.V3}, "null-in-metadata", "An update sets a key of the metadata to null.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Update(i.With("metadata", `{"a":null}`))
			}),
		exact.OverV1("batch-without-instances", "A metadata update names neither instances nor their type.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.UpdateMetadata(i.Service, "a=1")
			}),
		exact.OverV1("invalid-cluster", "An instance registers in a cluster with an underscore in its name.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Register(i.With("clusterName", "a_b"))
			}),
	}
}

const snowflake = `{"preserved.instance.id.generator":"snowflake"}`

// listLater waits until lists show the changes so far, and returns the request for the list with the instance.
func listLater(s *client.Session, i api.Instance) api.Request {
	s.WaitOutVisibilityLimit() // releases differ in what the list shows
	return s.API.ListInstances(i.Service)
}
