// Package until has conditions for Session.AwaitVisible:
//
//	s.Register("register", i)
//	s.AwaitVisible(until.Listed(s.List, i))
//
// A condition must be false before the write takes effect. Its reads have a name of their own, so that no check takes them for
// steps or samples of the scenario.
package until

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Step is the name under which the reads of conditions are recorded.
const Step = "awaited"

// Condition reports whether a write is visible.
type Condition = func() bool

// RefusedOr is true at once if the server has refused the write, and otherwise when its result is visible. It is for writes
// that some releases do not accept.
func RefusedOr(write api.Answer, isVisible Condition) Condition {
	isRefused := !write.IsMissing() && write.Status != http.StatusOK && !write.Acknowledged()
	return func() bool { return isRefused || isVisible() }
}

// Property tests the data of an instance.
type Property func(api.Host) bool

// Weight tests for this weight.
func Weight(weight float64) Property {
	return func(x api.Host) bool { return x.Weight == weight }
}

// Metadata tests for this value of a key of the metadata. The empty value also stands for a missing key.
func Metadata(key, value string) Property {
	return func(x api.Host) bool { return x.Metadata[key] == value }
}

// Healthy tests for a healthy instance.
func Healthy(x api.Host) bool { return x.Healthy }

// Unhealthy tests for an unhealthy instance.
func Unhealthy(x api.Host) bool { return !x.Healthy }

// Persistent tests for a persistent instance. Nacos 2.0 lists one as ephemeral until it has updated the cached list.
func Persistent(x api.Host) bool { return !x.Ephemeral }

// shows reports whether an answer has the instance with the property.
func shows(a api.Answer, i api.Instance, has Property) bool {
	host, found := a.Host(i.Address())
	return found && has(host)
}
