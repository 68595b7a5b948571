package store

import (
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// OtherModel is a change of the data model that a cluster did not begin with. While members of 1.x and 2.x share a log, it keeps
// their data apart. It is never written to a data directory.
type OtherModel struct {
	// Key is that of the change within its bucket.
	Key    [keySize]byte
	Record Record
}

// ToOtherModel wraps a change.
func ToOtherModel(c durable.Change) (OtherModel, error) {
	records, err := Encode([]durable.Change{c})
	if err != nil {
		return OtherModel{}, err
	}
	w, _ := target(c)
	return OtherModel{Key: w.key, Record: records[0]}, nil
}

// Change returns the wrapped change.
func (o OtherModel) Change() (durable.Change, error) { return o.Record.decode() }

// removal returns the change that removes what this one has put, nil if nothing can.
func (o OtherModel) removal() durable.Change {
	put, err := o.Change()
	if err != nil || removal(put) == nil {
		return nil
	}
	wrapped, err := ToOtherModel(removal(put))
	if err != nil {
		return nil
	}
	return wrapped
}
