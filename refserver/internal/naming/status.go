package naming

import "time"

// InstanceStatus is an instance with what keeps it alive.
type InstanceStatus struct {
	// Instance has its operational metadata applied.
	Instance
	Kind Kind
	// Silent is the time since the last beat or registration, for the kind Ephemeral.
	Silent time.Duration
	// Copy is set if another member of the cluster gets the beats or has the connection.
	Copy bool
}

// Statuses returns the instances of a service in order of registration, as they are now: readers may see a change later.
func (r *Registry) Statuses(key ServiceKey) (all []InstanceStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.existing(key)
	if s == nil {
		return nil
	}
	for _, e := range s.ordered() {
		owned := r.ownsClient(e.client)
		if e.client.kind == Ephemeral && r.SharesServices() {
			owned = r.ownsService(s)
		}
		for _, in := range e.publication.instances {
			all = append(all, InstanceStatus{
				Instance: r.withMetadata(s, in.record).instance(), Kind: e.client.kind, Silent: r.uptime() - in.beat, Copy: !owned,
			})
		}
	}
	return all
}
