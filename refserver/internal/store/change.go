package store

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"

	"github.com/fxamacker/cbor/v2"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/locks"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/ownedlocks"
)

const keySize = sha256.Size

// write puts data under a key, or deletes the key if data is nil.
type write struct {
	bucket string
	key    [keySize]byte
	data   []byte
}

// The buckets of the file. Each holds the encoded changes of one type.
const (
	bucketNamespaces       = "namespaces"
	bucketSwitches         = "switches"
	bucketServices         = "services"
	bucketInstanceMetadata = "instance-metadata"
	bucketPersistent       = "persistent-instances"
	bucketConfigs          = "configs"
	bucketGrays            = "config-grays"
	bucketHistory          = "config-history"
	bucketHistoryNumber    = "config-history-number"
	bucketCapacities       = "config-capacities"
	bucketUsers            = "users"
	bucketRoles            = "roles"
	bucketPermissions      = "permissions"
	bucketLocks            = "locks"       // not in the file
	bucketOwnedLocks       = "owned-locks" // not in the file
	bucketOtherModel       = "other-model" // not in the file
)

// kind is a bucket with the change that puts a value and, unless its values stay forever, the one that removes it.
type kind struct {
	bucket          string
	decode, removed func([]byte) (durable.Change, error)
}

// kinds are the buckets in the order in which they are loaded: services before instances, which could create them with another
// type; persistent instances before instance metadata; configurations before the history that shares their contents.
var kinds = []kind{
	{bucketNamespaces, decode[naming.NamespacePut], decode[naming.NamespaceRemoved]},
	{bucketSwitches, decode[naming.SwitchesPut], nil},
	{bucketServices, decode[naming.ServicePut], decode[naming.ServiceRemoved]},
	{bucketPersistent, decode[naming.PersistentPut], decode[naming.PersistentRemoved]},
	{bucketInstanceMetadata, decode[naming.InstanceMetadataPut], decode[naming.InstanceMetadataRemoved]},
	{bucketConfigs, decode[config.Put], decode[config.Removed]},
	{bucketGrays, decode[config.GrayPut], decode[config.GrayRemoved]},
	{bucketHistory, decode[config.HistoryAdded], decode[config.HistoryRemoved]},
	{bucketHistoryNumber, decode[config.HistoryNumbered], nil},
	{bucketCapacities, decode[config.CapacityPut], nil},
	{bucketUsers, decode[accounts.UserPut], decode[accounts.UserRemoved]},
	{bucketRoles, decode[accounts.RolePut], decode[accounts.RoleRemoved]},
	{bucketPermissions, decode[accounts.PermissionPut], decode[accounts.PermissionRemoved]},
}

// replicatedKinds are those that the members of a cluster share.
var replicatedKinds = slices.Concat(kinds, []kind{
	{bucketLocks, decode[locks.Acquired], decode[locks.Released]},
	{bucketOwnedLocks, decode[ownedlocks.Lock], decode[ownedlocks.Removed]},
	{bucketOtherModel, decode[OtherModel], decode[OtherModel]},
})

func writesOf(e durable.Entry) ([]write, error) {
	writes := make([]write, 0, len(e.Changes))
	for _, c := range e.Changes {
		w, puts := target(c)
		if puts {
			data, err := encoding.Marshal(c)
			if err != nil {
				return nil, fmt.Errorf("encode %T: %w", c, err)
			}
			w.data = data
		}
		writes = append(writes, w)
	}
	return writes, nil
}

// target returns the bucket and key that a change writes, and whether it puts a value or deletes it.
func target(c durable.Change) (w write, puts bool) {
	switch c := c.(type) {
	case naming.PersistentPut:
		return at(bucketPersistent, c.Service, c.IP, strconv.Itoa(c.Port)), true
	case naming.PersistentRemoved:
		return at(bucketPersistent, c.Service, c.IP, strconv.Itoa(c.Port)), false
	case naming.ServicePut:
		return at(bucketServices, c.Service), true
	case naming.ServiceRemoved:
		return at(bucketServices, c.Service), false
	case naming.InstanceMetadataPut:
		return at(bucketInstanceMetadata, c.Service, c.ID), true
	case naming.InstanceMetadataRemoved:
		return at(bucketInstanceMetadata, c.Service, c.ID), false
	case naming.NamespacePut:
		return at(bucketNamespaces, naming.ServiceKey{Namespace: c.Namespace.ID}), true
	case naming.NamespaceRemoved:
		return at(bucketNamespaces, naming.ServiceKey{Namespace: c.ID}), false
	case naming.SwitchesPut:
		return at(bucketSwitches, naming.ServiceKey{}), true
	case config.Put:
		return under(bucketConfigs, c.Config.Key), true
	case config.Removed:
		return under(bucketConfigs, c.Key), false
	case config.GrayPut:
		return under(bucketGrays, c.Gray.Key, c.Gray.Name), true
	case config.GrayRemoved:
		return under(bucketGrays, c.Key, c.Name), false
	case config.HistoryAdded:
		return named(bucketHistory, strconv.FormatInt(c.Row.NID, 10)), true
	case config.HistoryRemoved:
		return named(bucketHistory, strconv.FormatInt(c.NID, 10)), false
	case config.HistoryNumbered:
		return named(bucketHistoryNumber), true
	case config.CapacityPut:
		return named(bucketCapacities, c.Capacity.Tenant, c.Capacity.Group), true
	case accounts.UserPut:
		return named(bucketUsers, c.User.Name), true
	case accounts.UserRemoved:
		return named(bucketUsers, c.Name), false
	case accounts.RolePut:
		return named(bucketRoles, c.Role.User, c.Role.Name), true
	case accounts.RoleRemoved:
		return named(bucketRoles, c.Role.User, c.Role.Name), false
	case accounts.PermissionPut:
		return named(bucketPermissions, c.Permission.Role, c.Permission.Resource, c.Permission.Action), true
	case accounts.PermissionRemoved:
		return named(bucketPermissions, c.Permission.Role, c.Permission.Resource, c.Permission.Action), false
	case locks.Acquired:
		return named(bucketLocks, c.Key), true
	case locks.Released:
		return named(bucketLocks, c.Key), false
	case ownedlocks.Lock:
		return named(bucketOwnedLocks, c.Key.Type, c.Key.Name), true
	case ownedlocks.Removed:
		return named(bucketOwnedLocks, c.Key.Type, c.Key.Name), false
	case OtherModel:
		return named(bucketOtherModel, c.Record.Bucket, string(c.Key[:])), !c.Record.Removes
	}
	panic(fmt.Sprintf("store: no bucket for changes of type %T", c))
}

// at returns the key of a service or of a part of it.
func at(bucket string, key naming.ServiceKey, more ...string) write {
	return named(bucket, append([]string{key.Namespace, key.Group, key.Name}, more...)...)
}

// under returns the key of a configuration or of a part of it.
func under(bucket string, key config.Key, more ...string) write {
	return named(bucket, append([]string{key.Namespace, key.Group, key.DataID}, more...)...)
}

// named returns the key for some names. Different names give different keys, whatever their length and content.
func named(bucket string, names ...string) write {
	h := sha256.New()
	var length [8]byte
	for _, name := range names {
		binary.BigEndian.PutUint64(length[:], uint64(len(name)))
		h.Write(length[:])
		h.Write([]byte(name))
	}
	w := write{bucket: bucket}
	h.Sum(w.key[:0])
	return w
}

// The encoding is CBOR because JSON cannot represent NaN weights and names that are not valid UTF-8.
var encoding, decoding = modes()

func modes() (cbor.EncMode, cbor.DecMode) {
	enc, errEnc := cbor.EncOptions{Sort: cbor.SortBytewiseLexical}.EncMode()
	dec, errDec := cbor.DecOptions{UTF8: cbor.UTF8DecodeInvalid, MaxMapPairs: 1 << 24, MaxArrayElements: 1 << 24}.DecMode()
	if errEnc != nil || errDec != nil {
		panic(fmt.Sprint("store: options of the encoding: ", errEnc, errDec))
	}
	return enc, dec
}

func decode[C any](data []byte) (durable.Change, error) {
	var c C
	if err := decoding.Unmarshal(data, &c); err != nil {
		return nil, fmt.Errorf("decode %T: %w", c, err)
	}
	return c, nil
}
