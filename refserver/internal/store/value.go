package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc64"

	bolt "go.etcd.io/bbolt"
)

// value is the value of a key: a checksum of everything else, the position in the order of first writes, and the data. Numbers
// are big-endian.
type value struct {
	sum, sequence uint64
	data          []byte
}

const header = 16

var table = crc64.MakeTable(crc64.ECMA)

// encodeValue returns a value whose checksum includes its bucket and key.
func encodeValue(bucket string, key []byte, sequence uint64, data []byte) value {
	sum := crc64.Update(0, table, []byte(bucket))
	sum = crc64.Update(sum, table, key)
	sum = crc64.Update(sum, table, binary.BigEndian.AppendUint64(nil, sequence))
	return value{crc64.Update(sum, table, data), sequence, data}
}

func (v value) bytes() []byte {
	b := make([]byte, 0, header+len(v.data))
	b = binary.BigEndian.AppendUint64(b, v.sum)
	b = binary.BigEndian.AppendUint64(b, v.sequence)
	return append(b, v.data...)
}

// open reads a value and verifies its checksum.
func open(bucket string, key, b []byte) (value, error) {
	if len(b) < header {
		return value{}, fmt.Errorf("expected a value of at least %d bytes under %x in %q, found %d", header, key, bucket, len(b))
	}
	v := encodeValue(bucket, key, binary.BigEndian.Uint64(b[8:]), b[header:])
	if found := binary.BigEndian.Uint64(b); found != v.sum {
		return value{}, fmt.Errorf("expected the checksum %016x of the value under %x in %q, found %016x", v.sum, key, bucket, found)
	}
	return v, nil
}

// ledger summarizes all values, to detect missing ones.
type ledger struct {
	// count is the number of values, digest the sum of their checksums, next the next free position in the order.
	count, digest, next uint64
}

var errNoLedger = errors.New("the ledger is missing or damaged")

func (l *ledger) add(v value) {
	l.count++
	l.digest += v.sum
}
func (l *ledger) remove(v value) {
	l.count--
	l.digest -= v.sum
}

func readLedger(tx *bolt.Tx) (*ledger, error) {
	about := tx.Bucket([]byte(bucketAbout))
	if about == nil {
		return nil, errNoLedger
	}
	v, err := open(bucketAbout, keyLedger, about.Get(keyLedger))
	if err != nil || len(v.data) != 24 {
		return nil, errNoLedger
	}
	return &ledger{binary.BigEndian.Uint64(v.data), binary.BigEndian.Uint64(v.data[8:]), binary.BigEndian.Uint64(v.data[16:])}, nil
}

func (l *ledger) save(tx *bolt.Tx) error {
	var data []byte
	for _, n := range [...]uint64{l.count, l.digest, l.next} {
		data = binary.BigEndian.AppendUint64(data, n)
	}
	return putAbout(tx, keyLedger, data)
}

func putAbout(tx *bolt.Tx, key, data []byte) error {
	return tx.Bucket([]byte(bucketAbout)).Put(key, encodeValue(bucketAbout, key, 0, data).bytes())
}
