package details

import (
	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// instances returns the scenarios about instances and their heartbeats.
func instances() []scenario {
	return []scenario{
		overV1("list-format", "The instances of a service are listed.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.ListInstances(i.Service)
			}),
		overV1("null-beat", "A heartbeat has the JSON null.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Beat(i).With("beat", "null")
			}),
		overV1("invalid-interval", "An instance whose heartbeat interval is not a number sends a heartbeat.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(prepare, i.With("metadata", `{"preserved.heart.beat.interval":"soon"}`))
				s.Sleep(settle)
				return s.API.Beat(i)
			}),
		overV1("beat-without-metadata", "A full heartbeat without metadata registers an instance.",
			func(s *client.Session, i api.Instance) api.Request {
				s.FullBeat(prepare, s.NewNeighbour("other", i), map[string]any{"metadata": nil})
				return listLater(s, i)
			}),
		overV1("generated-id", "An instance registers with the id generator snowflake.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(prepare, s.NewNeighbour("other", i).With("metadata", snowflake))
				return listLater(s, i)
			}),
		overV1("kept-id", "An instance registers with the id generator snowflake, and again without.",
			func(s *client.Session, i api.Instance) api.Request {
				other := s.NewNeighbour("other", i)
				s.Register(prepare, other.With("metadata", snowflake))
				s.Sleep(settle)
				s.Register(prepare, other)
				return listLater(s, i)
			}),
		overV1("application", "An instance registers with the name of its application.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(prepare, i.With("app", "tck-shop"))
				s.Sleep(settle)
				return s.API.ListCluster(i.Service, api.DefaultCluster)
			}),
		overV1("type-of-instance", "A persistent instance registers beside an ephemeral one.",
			func(s *client.Session, i api.Instance) api.Request {
				s.Register(prepare, s.NewNeighbour("other", i).With("ephemeral", "false"))
				return listLater(s, i)
			}),
		overV1("health-of-clusters", "An address registers as unhealthy in one cluster and as healthy in another. Then another address registers.",
			func(s *client.Session, i api.Instance) api.Request {
				other := s.NewNeighbour("other", i)
				s.RegisterAs(prepare, s.API.Register(other.With("clusterName", "a").With("healthy", "false")))
				s.Sleep(settle)
				s.RegisterAs(prepare, s.API.Register(other.With("clusterName", "b")))
				s.Sleep(settle)
				s.Register(prepare, i)
				return listLater(s, i)
			}),
		overV1("instance-of-unknown-cluster", "An instance is read in a cluster that its service does not have.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetInstance(i.With("clusterName", "nowhere"))
			}),
		overV1("instance-of-unknown-service", "An instance of an unknown service is read.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetInstance(inUnknownService(s, i))
			}),
		overV1("patch-of-unknown-instance", "The weight of an unknown instance is changed.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.PartialUpdate(s.NewNeighbour("other", i).With("weight", "2"))
			}),
		overV1("order-of-errors", "An instance registers with an invalid weight and invalid metadata.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Register(i.With("weight", "-1").With("metadata", "abc"))
			}),
		overHTTP([]*api.Version{api.V1, api.V3}, "null-in-metadata", "An update sets a key of the metadata to null.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Update(i.With("metadata", `{"a":null}`))
			}),
		overV1("batch-without-instances", "A metadata update names neither instances nor their type.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.UpdateMetadata(i.Service, "a=1")
			}),
		overV1("invalid-cluster", "An instance registers in a cluster with an underscore in its name.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.Register(i.With("clusterName", "a_b"))
			}),
	}
}

const snowflake = `{"preserved.instance.id.generator":"snowflake"}`

// listLater waits until lists show the changes so far, and returns the request for the list with the instance.
func listLater(s *client.Session, i api.Instance) api.Request {
	s.Sleep(settle)
	return s.API.ListInstances(i.Service)
}
