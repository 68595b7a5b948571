// Package sequence generates, shortens and stores sequences of operations. It builds their requests with wire/api, sends nothing,
// and knows no release of Nacos.
//
// A new operation needs its entry in operations/descriptions, a row with its arguments here, and what deletes its data in Call.Undo.
package sequence

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Step is one operation. It has no names and addresses: a Call gives it those of one attempt.
type Step struct {
	// Do is the name of the operation, API that of the version.
	Do  string `yaml:"do"`
	API string `yaml:"api"`
	// With has a value from the pool of each argument that differs from the default.
	With map[string]string `yaml:"with,omitempty"`
}

// Sequence is a list of steps of one area.
type Sequence []Step

// Operation returns what the step does, nil if that is unknown.
func (s Step) Operation() *Operation { return byName()[s.Do] }

// Version returns the version of the API, nil if that is unknown.
func (s Step) Version() *api.Version {
	for _, v := range api.Versions() {
		if v.Name == s.API {
			return v
		}
	}
	return nil
}

// ID names the operation and the version of the API: "register.v1".
func (s Step) ID() string { return s.Do + "." + s.API }

// String returns "register.v1(cluster=a weight=2)".
func (s Step) String() string {
	if len(s.With) == 0 {
		return s.ID()
	}
	var arguments []string
	for _, name := range slices.Sorted(maps.Keys(s.With)) {
		arguments = append(arguments, name+"="+s.With[name])
	}
	return s.ID() + "(" + strings.Join(arguments, " ") + ")"
}

func (q Sequence) String() string {
	var steps []string
	for _, s := range q {
		steps = append(steps, s.String())
	}
	return strings.Join(steps, ", ")
}

// WithReads returns the sequence, followed by every permitted read of what its writes have named.
func (q Sequence) WithReads(permits func(Step) bool) Sequence {
	all := slices.Clone(q)
	added := map[string]bool{}
	for _, read := range Operations() {
		for _, write := range q {
			if !read.shows(write.Operation()) {
				continue
			}
			for _, v := range read.APIs {
				s := Step{Do: read.Name, API: v.Name, With: read.subjectOf(write, v)}
				if !added[s.String()] && permits(s) {
					added[s.String()] = true
					all = append(all, s)
				}
			}
		}
	}
	return all
}

// The times after which a server has done what it does by itself.
const (
	// beatCheckTime covers the short timeouts of the pool, and the 5 s between two checks of heartbeats.
	beatCheckTime = 8 * time.Second
	// accountCacheTime covers the 15 s after which Nacos reloads its accounts.
	accountCacheTime = 16 * time.Second
)

// Delay returns how long after the last write a server may still change the data of the sequence by itself.
func (q Sequence) Delay() time.Duration {
	for _, s := range q {
		switch {
		case s.With[timeout] != "":
			return beatCheckTime
		case s.Operation().Area == Accounts:
			return accountCacheTime
		}
	}
	return 0
}

// TotalDelay returns the sum of the delays after all writes.
func (q Sequence) TotalDelay() time.Duration { return time.Duration(q.delayedWrites()) * q.Delay() }

func (q Sequence) delayedWrites() (count int) {
	for i, s := range q {
		if s.Operation().IsWrite && q[:i+1].Delay() > 0 {
			count++
		}
	}
	return count
}

// Writes returns the number of steps that change something.
func (q Sequence) Writes() (count int) {
	for _, s := range q {
		if s.Operation().IsWrite {
			count++
		}
	}
	return count
}

// HasRivals reports whether several clients may have an instance at the same address. Which of them a read of that address shows is
// not promised.
func (q Sequence) HasRivals() bool {
	publishers := map[string]string{} // by service and address
	for _, s := range q {
		if !s.Operation().creates || !s.Operation().takes(address) {
			continue
		}
		publisher := strconv.FormatBool(s.IsPersistent())
		if s.Version() == api.GRPC && !s.IsPersistent() {
			publisher = s.With[Connection] + " " + s.With[Caller]
		}
		places := []string{s.With[service] + " " + s.With[address]}
		if s.Do == registerBatch {
			places = append(places, s.With[service]+" neighbour")
		}
		for _, place := range places {
			if earlier, has := publishers[place]; has && earlier != publisher {
				return true
			}
			publishers[place] = publisher
		}
	}
	return false
}

// isAmbiguous reports whether an operator can make the instances of rivals equal. Lists may then show one or both.
func (q Sequence) isAmbiguous() bool {
	return q.HasRivals() && slices.ContainsFunc(q, func(s Step) bool { return slices.Contains(operatorWrites, s.Do) })
}
