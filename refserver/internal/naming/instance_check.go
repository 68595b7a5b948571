package naming

import (
	"math"
	"net/http"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Reserved metadata keys; their values are milliseconds, except for the generator's.
const (
	KeyBeatInterval  = "preserved.heart.beat.interval"
	KeyBeatTimeout   = "preserved.heart.beat.timeout"
	KeyDeleteTimeout = "preserved.ip.delete.timeout"
	KeyIDGenerator   = "preserved.instance.id.generator"
)

// bounded returns the weight to store.
func (r *Registry) bounded(weight float64) float64 {
	if weight > 0 && weight < r.b.Registration.LeastWeight {
		return r.b.Registration.LeastWeight
	}
	if most := r.b.Registration.MostWeight; most > 0 && weight > most {
		return most
	}
	return weight
}

// CheckWeight refuses weights that requests must not contain.
func (r *Registry) CheckWeight(weight float64) error {
	if weight <= r.b.Registration.MaxWeight && weight >= r.b.Registration.MinWeight || math.IsNaN(weight) {
		return nil
	}
	least, _ := wire.Double(r.b.Registration.MinWeight).MarshalJSON() // numbers always have a text
	most, _ := wire.Double(r.b.Registration.MaxWeight).MarshalJSON()
	return checked(http.StatusBadRequest, CodeWeight, "instance format invalid: The weights range from %s to %s", least, most)
}

var legalCluster = regexp.MustCompile(`^[0-9a-zA-Z-]+$`)

// The values, in milliseconds, that reserved keys have for readers and for the comparison of timeouts with the interval
// where they are not set. They are those of the client API, whatever the server does.
const (
	assumedInterval      = 5000
	assumedTimeout       = 15000
	assumedDeleteTimeout = 30000
)

// CheckLegal refuses instances whose timeouts contradict their interval and clusters with odd characters.
func (r *Registry) CheckLegal(in Instance) error {
	if r.b.Registration.RefusesBlankIP && java.IsBlank(in.IP) {
		return checked(http.StatusBadRequest, CodeParameterMissing, "Required parameter 'ip' type String is not present")
	}
	for _, key := range [...]string{KeyBeatTimeout, KeyBeatInterval, KeyDeleteTimeout} {
		if text := in.Metadata[key]; r.b.Registration.ChecksIntervals && strings.Trim(text, "0123456789") == "" && digits(text, -1) < 0 && text != "" {
			return InvalidArgument("%s", java.NotANumber(text))
		}
	}
	interval := digits(in.Metadata[KeyBeatInterval], assumedInterval)
	timeout := min(digits(in.Metadata[KeyBeatTimeout], assumedTimeout), digits(in.Metadata[KeyDeleteTimeout], assumedDeleteTimeout))
	tooShort := timeout < interval || timeout == interval && !r.b.Registration.EqualIntervals
	if r.b.Registration.ChecksIntervals && tooShort {
		return checked(http.StatusBadRequest, CodeInstance,
			"Instance 'heart beat interval' must less than 'heart beat timeout' and 'ip delete timeout'.")
	}
	if r.b.Registration.ChecksCluster && in.Cluster != "" && !legalCluster.MatchString(in.Cluster) {
		return checked(http.StatusBadRequest, CodeInstance,
			r.b.Texts.BadCluster, in.Cluster)
	}
	return nil
}
