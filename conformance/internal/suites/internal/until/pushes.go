package until

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Subscriber receives pushes: a Connection, a Receiver or an Application.
type Subscriber interface{ Pushes() []api.Answer }

// Pushed is true when the last push for the service of each instance has that instance.
func Pushed(to Subscriber, instances ...api.Instance) Condition {
	return func() bool {
		pushes := pushesTo(to)
		for _, i := range instances {
			if !lastFor(i.Service, pushes).State(i.Address()).IsPresent() {
				return false
			}
		}
		return true
	}
}

// PushedWith is true when the last push for its service has the instance with the property.
func PushedWith(to Subscriber, i api.Instance, has Property) Condition {
	return func() bool { return shows(lastFor(i.Service, pushesTo(to)), i, has) }
}

// RemovalPushed is true when a push had the instance, and the last push for its service does not. So a push from before the
// registration does not count.
func RemovalPushed(to Subscriber, i api.Instance) Condition {
	hasInstance := func(push api.Answer) bool { return push.State(i.Address()).IsPresent() }
	return func() bool {
		pushes := pushesTo(to)
		return slices.ContainsFunc(pushes, hasInstance) && lastFor(i.Service, pushes).State(i.Address()) == api.Absent
	}
}

func pushesTo(subscriber Subscriber) []api.Answer {
	var parsed []api.Answer
	for _, push := range subscriber.Pushes() {
		parsed = append(parsed, push.Parsed())
	}
	return parsed
}

// lastFor returns the last push for the service, or an empty answer. A push that names no service counts for every service.
func lastFor(service api.Service, pushes []api.Answer) api.Answer {
	for _, push := range slices.Backward(pushes) {
		name := push.ServiceName() // with the group over UDP
		if name == "" || strings.HasSuffix(name, service.Name) {
			return push
		}
	}
	return api.Answer{}
}
