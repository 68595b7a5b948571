package config

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// CapacityKey names a namespace, or a group of the default namespace. The zero value stands for all configurations.
type CapacityKey struct{ Tenant, Group string }

// Capacity limits the number and size of configurations. A limit of 0 means the default from the settings.
type Capacity struct {
	CapacityKey
	// ID starts at 1; groups and namespaces are numbered separately.
	ID int64
	// Quota and MaxAggrCount are counts, MaxSize and MaxAggrSize are in bytes.
	Quota, MaxSize, MaxAggrCount, MaxAggrSize int
	// Usage is the current number of configurations. It is not stored.
	Usage int `cbor:"-"`
}

// CapacityLimits are new limits; nil leaves a limit unchanged.
type CapacityLimits struct{ Quota, MaxSize, MaxAggrCount, MaxAggrSize *int }

// Capacity returns the capacity of a namespace, or of a group if the namespace is blank. It creates a missing capacity.
func (c *Store) Capacity(key CapacityKey) (Capacity, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.writes.LockKey(capacityKey{})()
	key = key.clean()
	if c.capacities[key] == nil {
		if err := c.commit(CapacityPut{c.newCapacity(key)}); err != nil {
			return Capacity{}, err
		}
	}
	return c.withDefaults(*c.capacities[key]), nil
}

// SetCapacity changes limits of a namespace, or of a group if the namespace is blank.
func (c *Store) SetCapacity(key CapacityKey, limits CapacityLimits) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.writes.LockKey(capacityKey{})()
	key = key.clean()
	capacity := c.newCapacity(key)
	if old := c.capacities[key]; old != nil {
		capacity = *old
	}
	for _, limit := range []struct{ to, from *int }{
		{&capacity.Quota, limits.Quota}, {&capacity.MaxSize, limits.MaxSize},
		{&capacity.MaxAggrCount, limits.MaxAggrCount}, {&capacity.MaxAggrSize, limits.MaxAggrSize},
	} {
		if limit.from != nil {
			*limit.to = *limit.from
		}
	}
	return c.commit(CapacityPut{capacity})
}

// StoredCapacity returns a capacity without defaults.
func (c *Store) StoredCapacity(key CapacityKey) (capacity Capacity, known bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if stored := c.capacities[key.clean()]; stored != nil {
		return *stored, true
	}
	return Capacity{}, false
}

// Capacities returns all stored capacities without defaults: those of groups first, each kind by id.
func (c *Store) Capacities() []Capacity {
	c.mu.RLock()
	defer c.mu.RUnlock()
	all := make([]Capacity, 0, len(c.capacities))
	for _, capacity := range c.capacities {
		all = append(all, *capacity)
	}
	slices.SortFunc(all, func(a, b Capacity) int {
		if (a.Tenant == "") != (b.Tenant == "") {
			return cmp.Compare(a.Tenant, b.Tenant)
		}
		return cmp.Compare(a.ID, b.ID)
	})
	return all
}

func (k CapacityKey) clean() CapacityKey {
	if java.IsBlank(k.Tenant) {
		return CapacityKey{Group: strings.TrimRight(k.Group, " ")}
	}
	return CapacityKey{Tenant: k.Tenant}
}

func (c *Store) newCapacity(key CapacityKey) Capacity {
	capacity := Capacity{CapacityKey: key, ID: 1}
	for other := range c.capacities {
		if (other.Tenant == "") == (key.Tenant == "") {
			capacity.ID++
		}
	}
	return capacity
}

func (c *Store) withDefaults(capacity Capacity) Capacity {
	quota := c.settings.TenantQuota
	usage := len(c.inTenant[capacity.Tenant])
	switch {
	case capacity.CapacityKey == CapacityKey{}:
		quota = c.settings.ClusterQuota
		usage = len(c.rows)
	case capacity.Tenant == "":
		quota = c.settings.GroupQuota
		usage = c.inGroup[capacity.Group]
	}
	capacity.Usage = usage
	capacity.Quota = cmp.Or(capacity.Quota, quota)
	capacity.MaxSize = cmp.Or(capacity.MaxSize, c.settings.MaxSize)
	capacity.MaxAggrCount = cmp.Or(capacity.MaxAggrCount, c.settings.MaxAggrCount)
	capacity.MaxAggrSize = cmp.Or(capacity.MaxAggrSize, c.settings.MaxAggrSize)
	return capacity
}

// limits reports whether capacities are enforced.
func (c *Store) limits() bool { return c.b.LimitsCapacity && c.settings.LimitCheck }

// checkCapacity rejects a formal publication that exceeds a limit.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/aspect/CapacityManagementAspect.java.
func (c *Store) checkCapacity(p Publication, update bool) error {
	if !c.limits() {
		return nil
	}
	key := CapacityKey{Tenant: p.Namespace, Group: p.Group}.clean()
	capacity := Capacity{CapacityKey: key}
	if known := c.capacities[key]; known != nil {
		capacity = *known
	}
	capacity = c.withDefaults(capacity)
	over := len(p.Content) > capacity.MaxSize
	var code int
	switch {
	case update && over:
		return failure.NewChecked(CodeOverSize, failure.CodeServerError, textSizeExceeded, p.Group, p.Namespace)
	case update:
		return nil
	case len(c.rows) >= c.settings.ClusterQuota:
		code = CodeOverClusterQuota
	case over:
		code = CodeOverSize
	case capacity.Usage >= capacity.Quota && key.Tenant == "":
		code = CodeOverGroupQuota
	case capacity.Usage >= capacity.Quota:
		code = CodeOverTenantQuota
	default:
		return nil
	}
	return failure.NewChecked(code, failure.CodeServerError, textQuotaExceeded, p.Group, p.Namespace)
}
