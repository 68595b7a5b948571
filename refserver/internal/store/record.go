package store

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/locks"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/ownedlocks"
)

// Record is an encoded change, as servers send it to each other.
type Record struct {
	_       struct{} `cbor:",toarray"`
	Bucket  string
	Removes bool
	Data    []byte
}

// Encode returns the records of changes.
func Encode(changes []durable.Change) ([]Record, error) {
	records := make([]Record, len(changes))
	for i, c := range changes {
		data, err := encoding.Marshal(c)
		if err != nil {
			return nil, fmt.Errorf("encode %T: %w", c, err)
		}
		w, puts := target(c)
		records[i] = Record{Bucket: w.bucket, Removes: !puts, Data: data}
	}
	return records, nil
}

func (r Record) decode() (durable.Change, error) {
	for _, kind := range replicatedKinds {
		switch {
		case kind.bucket != r.Bucket:
		case !r.Removes:
			return kind.decode(r.Data)
		case kind.removed != nil:
			return kind.removed(r.Data)
		}
	}
	return nil, fmt.Errorf("expected a change of this version, found one of %q: use the same version on all servers", r.Bucket)
}

// removal returns the change that removes what another one has put, nil if nothing can.
func removal(put durable.Change) durable.Change {
	switch c := put.(type) {
	case naming.PersistentPut:
		return naming.PersistentRemoved{Service: c.Service, IP: c.IP, Port: c.Port}
	case naming.ServicePut:
		return naming.ServiceRemoved{Service: c.Service}
	case naming.InstanceMetadataPut:
		return naming.InstanceMetadataRemoved{Service: c.Service, ID: c.ID}
	case naming.NamespacePut:
		return naming.NamespaceRemoved{ID: c.Namespace.ID}
	case config.Put:
		return config.Removed{Key: c.Config.Key}
	case config.GrayPut:
		return config.GrayRemoved{Key: c.Gray.Key, Name: c.Gray.Name}
	case config.HistoryAdded:
		return config.HistoryRemoved{NID: c.Row.NID}
	case accounts.UserPut:
		return accounts.UserRemoved{Name: c.User.Name}
	case accounts.RolePut:
		return accounts.RoleRemoved(c)
	case accounts.PermissionPut:
		return accounts.PermissionRemoved(c)
	case locks.Acquired:
		return locks.Released{Key: c.Key}
	case ownedlocks.Lock:
		return ownedlocks.Removed{Key: c.Key}
	case OtherModel:
		return c.removal()
	}
	return nil
}

// changesBetween returns the changes that turn one state into another.
func changesBetween(from, to *State) ([]durable.Change, error) {
	var removals, puts []durable.Change
	for _, kind := range replicatedKinds {
		old, err := decodeAll(from.missingIn(to, kind.bucket), kind.decode)
		if err != nil {
			return nil, err
		}
		for _, c := range old {
			if r := removal(c); r != nil {
				removals = append(removals, r)
			}
		}
		next, err := decodeAll(to.differentIn(from, kind.bucket), kind.decode)
		if err != nil {
			return nil, err
		}
		puts = append(puts, next...)
	}
	slices.Reverse(removals) // instances before their service
	return append(removals, puts...), nil
}
