package naming

import (
	"maps"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// breaksServiceLists reports whether a service of this name would break the lists of its namespace.
func (r *Registry) breaksServiceLists(key ServiceKey) bool {
	switch {
	case r.b.Services.AcceptsNameless:
		return false
	case r.b.Services.ListsGroupless:
		return key.Group != "" && java.IsBlank(key.Name)
	}
	return key.IsUnnamed()
}

// CreateService makes a service with metadata. It must not exist.
func (r *Registry) CreateService(key ServiceKey, ephemeral bool, m ServiceMetadata) error {
	if r.breaksServiceLists(key) {
		return nil // a success for the client, without the damage
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.writes.LockKey(key)()
	s := r.existing(key)
	if s != nil && r.b.Services.CreateExistingFails {
		return r.serviceRefusal(CodeServiceExists, r.b.Texts.ServiceExists, key)
	}
	if err := r.checkName(key); err != nil {
		return err
	}
	if !r.b.Services.CreateKeepsSettings {
		m = NoMetadata()
	}
	return r.writes.Commit(r.servicePut(key, s, ephemeral, m))
}

// UpdateService replaces the metadata of a service except for its clusters.
func (r *Registry) UpdateService(key ServiceKey, m ServiceMetadata) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.writes.LockKey(key)()
	s := r.existing(key)
	if s == nil && r.b.Services.UpdateUnknownFails {
		return checked(http.StatusBadRequest, CodeServiceNotFound, "service %s not found!", key.Grouped())
	}
	if s != nil && s.metadata != nil && r.b.Services.UpdateMerges {
		old := maps.Clone(s.metadata.Metadata)
		maps.Copy(old, m.Metadata)
		m.Metadata = old
	}
	put := r.servicePut(key, s, true, m)
	if err := r.addClusterSettings(s, &put.Metadata); err != nil {
		return err
	}
	return r.writes.Commit(put)
}

// servicePut makes m the metadata of a service. Clusters stay; so does the kind of a service that exists.
func (r *Registry) servicePut(key ServiceKey, s *service, ephemeral bool, m ServiceMetadata) ServicePut {
	m.Clusters = map[string]Cluster{}
	if s != nil {
		ephemeral = s.ephemeral
	}
	if s := r.services[r.identity(key)]; s != nil && s.metadata != nil && !r.b.Services.UpdateResetsClusters {
		m.Clusters = maps.Clone(s.metadata.Clusters)
	}
	return ServicePut{Service: key, Ephemeral: ephemeral, Metadata: m}
}

// DeleteService ends a service without instances, with its metadata.
func (r *Registry) DeleteService(key ServiceKey) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.writes.LockKey(key)()
	s := r.existing(key)
	if s == nil {
		if !r.b.Services.DeleteUnknownFails {
			return nil
		}
		return r.serviceRefusal(CodeServiceNotFound, r.b.Texts.DeleteUnknown, key)
	}
	if r.b.Services.DeleteNeedsEmpty && len(r.rebuild(s).hosts) > 0 {
		return checked(http.StatusBadRequest, CodeServiceNotDeleted,
			"Service %s is not empty, can't be delete. Please unregister instance first", key.Grouped())
	}
	if !r.b.Services.DeleteRemoves {
		return nil
	}
	if r.b.Services.DeleteWithdraws {
		return r.writes.Commit(append(persistentRemovals(s), ServiceRemoved{key})...)
	}
	return r.writes.Commit(ServiceRemoved{key})
}

// serviceRefusal is the error of a service that cannot be created or deleted.
func (r *Registry) serviceRefusal(code int, text string, key ServiceKey) *Error {
	if r.b.Services.RefusesAsArgument {
		return InvalidArgument(text, key.Grouped())
	}
	return checked(http.StatusBadRequest, code, text, key.Grouped())
}

// persistentRemovals returns the changes that end the persistent instances of a service.
func persistentRemovals(s *service) (changes []Change) {
	for c, p := range s.publishers {
		if c.kind == Persistent {
			first := p.instances[0]
			changes = append(changes, PersistentRemoved{Service: s.key, IP: first.ip, Port: int(first.port)})
		}
	}
	return changes
}

// withdrawEphemeral ends what ephemeral clients publish for a service. In a cluster, each member does so for its own copy.
func (r *Registry) withdrawEphemeral(s *service) {
	for c, p := range s.publishers {
		if c.kind != Persistent {
			r.withdraw(c, p, r.b.Push.OnDeregistration)
		}
	}
}

// ServiceDetail is a service as operators see it.
type ServiceDetail struct {
	Key       ServiceKey
	Ephemeral bool
	Metadata  ServiceMetadata
	// Clusters are those that hold instances in the view that readers get now, or all that were ever named.
	Clusters []string
}

// Service is a service as operators see it.
func (r *Registry) Service(key ServiceKey) (ServiceDetail, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.existing(key)
	if s == nil {
		return ServiceDetail{}, false
	}
	d := ServiceDetail{Key: s.key, Ephemeral: s.ephemeral, Metadata: NoMetadata()}
	if s.metadata != nil {
		d.Metadata = *s.metadata
		d.Metadata.Clusters = maps.Clone(d.Metadata.Clusters)
	}
	switch {
	case r.b.Services.KeepsClusters:
		d.Clusters = append(d.Clusters, s.clusters...)
	case s.cache != nil:
		d.Clusters = append(d.Clusters, s.cache.clusters...)
	}
	return d, true
}

// SetHealth is the manual health write; grouped is the service as the request names it. It is refused unless the cluster
// is not probed, and even then for every instance that is there, because the write is made as if the instance were
// ephemeral; a line may do it otherwise.
func (r *Registry) SetHealth(key ServiceKey, grouped, cluster, ip string, port int, healthy bool) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.b.Services.ManualHealth {
		return r.setInstanceHealth(key, cluster, ip, port, healthy)
	}
	s := r.services[r.identity(key)]
	if !r.b.Services.ProbedHealth && (s == nil || s.metadata == nil || s.metadata.Clusters[cluster].Checker.Type != "NONE") {
		return checked(http.StatusBadRequest, CodeServerError,
			r.b.Texts.StillChecked, grouped, cluster)
	}
	c := r.clients[AddressID(ip, port, false)]
	switch {
	case c.publication(s) == nil:
		return nil
	case !r.b.Services.PersistentHealth:
		return r.errKind(key, "persistent", "register", "ephemeral")
	}
	return r.storeHealth(probedInstance{service: s, client: c, cluster: cluster, ip: ip, port: port}, healthy)
}

// Totals counts what the registry holds.
type Totals struct {
	Services, Instances, Subscriptions         int
	Clients                                    int
	Connections, EphemeralAddresses, Permanent int
	// OwnedServices, OwnedInstances and OwnedClients are those that this server is responsible for in its cluster.
	OwnedServices, OwnedInstances, OwnedClients int
}

// Totals counts what the registry holds now.
func (r *Registry) Totals() Totals {
	r.mu.Lock()
	defer r.mu.Unlock()
	t := Totals{Clients: len(r.clients)}
	for _, s := range r.services {
		if s.exists {
			t.Services++
			if r.ownsService(s) {
				t.OwnedServices++
			}
		}
	}
	for _, c := range r.clients {
		owned := r.ownsClient(c)
		if owned {
			t.OwnedClients++
		}
		switch c.kind {
		case Connection:
			t.Connections++
		case Ephemeral:
			t.EphemeralAddresses++
		case Persistent:
			t.Permanent++
		}
		t.Subscriptions += len(c.subscriptions)
		for _, p := range c.publications {
			t.Instances += len(p.instances)
			if r.SharesServices() && r.ownsService(p.service) || owned && !r.SharesServices() {
				t.OwnedInstances += len(p.instances)
			}
		}
	}
	return t
}
