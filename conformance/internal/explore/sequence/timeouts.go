package sequence

import (
	"maps"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The keys of metadata with the times of heartbeats, in milliseconds.
const (
	intervalKey  = "preserved.heart.beat.interval"
	unhealthyKey = "preserved.heart.beat.timeout"
	removedKey   = "preserved.ip.delete.timeout"
)

// outlasting is a timeout that no sequence reaches.
const outlasting = "120000"

// shortTimeouts has the metadata for the values of timeout. With each, an instance may expire within beatCheckTime.
var shortTimeouts = map[string]map[string]string{
	"unhealthy":       {intervalKey: "500", unhealthyKey: "1000", removedKey: outlasting},
	"removed":         {intervalKey: "500", unhealthyKey: "1000", removedKey: "1500"},
	"removed-healthy": {intervalKey: "500", unhealthyKey: outlasting, removedKey: "1500"},
	"exempt":          {intervalKey: "500", unhealthyKey: "1000", removedKey: "1500", "enableClientBeat": "true"}, // Nacos inverts this key
	"no-number":       {intervalKey: "0", unhealthyKey: "soon", removedKey: outlasting},
	"below-interval":  {unhealthyKey: "1000", removedKey: outlasting},
}

// intervals has the times for the values of interval.
var intervals = map[string]string{"short": "3000", "timeout": outlasting}

// timeouts returns the metadata with which an instance that needs heartbeats outlasts the sequence, or expires at once.
func (c Call) timeouts() map[string]string {
	if c.With[timeout] != "" {
		return maps.Clone(shortTimeouts[c.With[timeout]])
	}
	if c.Version() == api.GRPC || c.IsPersistent() {
		return nil
	}
	pairs := map[string]string{unhealthyKey: outlasting, removedKey: outlasting}
	if c.With[interval] != "" {
		pairs[intervalKey] = intervals[c.With[interval]]
	}
	return pairs
}
