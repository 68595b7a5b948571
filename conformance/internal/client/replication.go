package client

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// In a cluster, a session chooses addresses and services for which the tested node is responsible. That node then behaves like a
// single server. The functions of this file wait for the writes that involve other nodes nevertheless.

// The requirements that say how long these waits are.
const (
	distroRequirement = "naming.cluster.registration-replicated"
	raftRequirement   = "naming.cluster.persistent-replicated"
	batchRequirement  = "naming.metadata.batch-changes-named-instances"
)

// awaitReplication waits after a write until the tested node has the change.
func (s *Session) awaitReplication(r api.Request) {
	switch {
	case !s.testsOneNodeOfCluster():
	case s.target.Doubt() != "": // any node may get the next request
		s.Sleep(s.target.ReplicationDelay(api.IsEphemeral(r)))
	case !s.nodeOwns(r):
		s.Sleep(s.valueOf(distroRequirement).Window.Until)
	case !api.IsEphemeral(r):
		s.Sleep(s.valueOf(raftRequirement).Window.Until)
	}
}

// awaitOwner waits before a batch of metadata until the node that will serve it knows the instances.
func (s *Session) awaitOwner(r api.Request) {
	if !s.testsOneNodeOfCluster() || !strings.HasSuffix(r.Path, "/metadata/batch") || s.nodeOwns(r) {
		return
	}
	if value := s.valueOf(batchRequirement).InCluster; value != nil {
		s.Sleep(value.Window.Until)
	}
}

// RenewInCluster sends heartbeats for instances that the waits for replication could let expire. On a single server it does nothing.
func (s *Session) RenewInCluster(instances ...api.Instance) {
	if !s.testsOneNodeOfCluster() {
		return
	}
	for _, i := range instances {
		s.Beat("renew", i)
	}
}

// valueOf returns the value of a requirement for the tested release.
func (s *Session) valueOf(id string) requirements.Value {
	r, err := requirements.Find(id)
	if err != nil {
		panic(fmt.Sprintf("read the time that replication takes: %v", err))
	}
	return r.On(s.target.TestedAs())
}

func (s *Session) testsOneNodeOfCluster() bool {
	return s.target != nil && s.target.Cluster != nil && !s.isNode
}

// nodeOwns reports whether the tested node is responsible for a request. It forwards others.
// Source: nacos 2.5.1 naming/web/DistroIpPortTagGenerator.java; nacos 1.4.8 naming/web/DistroFilter.java
func (s *Session) nodeOwns(r api.Request) bool {
	hasOwner := strings.Contains(r.Path, "/ns/instance") || strings.Contains(r.Path, "/ns/health")
	if !hasOwner { // for example, instances of gRPC stay with their connection
		return true
	}
	param := func(name string) string { return cmp.Or(r.Query.Get(name), r.Form.Get(name)) }
	grouped := param("serviceName")
	if !strings.Contains(grouped, "@@") {
		grouped = api.Service{Group: param("groupName"), Name: grouped}.Grouped()
	}
	if param("ip") == "" && param("beat") != "" { // the address is in the JSON of the heartbeat
		return s.target.OwnsService(grouped)
	}
	port, _ := strconv.Atoi(param("port")) // Nacos takes 0 for a missing one
	return s.target.OwnsService(grouped) && s.target.Owns(cmp.Or(param("ip"), "null"), port)
}
