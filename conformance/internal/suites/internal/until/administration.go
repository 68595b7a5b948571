package until

import (
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Registered is true when administrators can read the instance. Unlike Listed, it also finds a disabled one.
func Registered(s *client.Session, i api.Instance) Condition {
	return Answered(s, s.API.GetInstance(i), func(a api.Answer) bool { return a.State(i.Address()).IsPresent() })
}

// ServicesListed is true when the list of their group has all the services, which must be of one group.
func ServicesListed(s *client.Session, services ...api.Service) Condition {
	return Answered(s, s.API.ListServices(services[0]), func(a api.Answer) bool {
		isMissing := func(service api.Service) bool { return a.State(service.Name) != api.Listed }
		return !slices.ContainsFunc(services, isMissing)
	})
}

// ServiceDeleted is true when the list of its group no longer has the service, and its settings cannot be read.
func ServiceDeleted(s *client.Session, service api.Service) Condition {
	isUnlisted := Answered(s, s.API.ListServices(service), func(a api.Answer) bool { return a.State(service.Name) == api.Absent })
	isUnknown := Answered(s, s.API.GetService(service), func(a api.Answer) bool { return a.Content()["protectThreshold"] == nil })
	return func() bool { return isUnlisted() && isUnknown() }
}

// Threshold is true when the settings of the service have this protection threshold.
func Threshold(s *client.Session, service api.Service, threshold float64) Condition {
	return Answered(s, s.API.GetService(service), func(a api.Answer) bool { return a.Content()["protectThreshold"] == threshold })
}

// Subscribers is true when the service has this number of subscribers. The API v2 cannot list them.
func Subscribers(s *client.Session, service api.Service, count int) Condition {
	return Answered(s, s.API.ListSubscribers(service), func(a api.Answer) bool {
		found, isList := a.Subscribers()
		return isList && found == count
	})
}

// Disconnected is true when administrators no longer find the client of the connection.
func Disconnected(c *client.Connection) Condition {
	return func() bool {
		a := c.Client(Step)
		return !a.IsMissing() && a.Status != http.StatusOK
	}
}

// Answered is true when the answer to a read of administrators passes the test. It is also true if the server does not serve
// the read, because waiting would not change that.
func Answered(s *client.Session, read api.Request, test func(api.Answer) bool) Condition {
	return func() bool {
		a := s.Send(Step, read)
		if a.IsMissing() {
			return false
		}
		return test(a) || a.IsForbidden() || a.LacksRoute()
	}
}
