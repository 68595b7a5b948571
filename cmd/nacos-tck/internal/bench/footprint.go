package bench

import (
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
)

// Large is the number of items from which a user must be told before they are created on a server that stays.
const Large = 10_000

// writesReadBack is the largest number of writes per second beside the load.
const writesReadBack = 4

// leastSecondsReadBack is how long those writes go on after the start of a shorter load.
const leastSecondsReadBack = 3

// Footprint holds the largest amounts that a scenario creates on a server.
type Footprint struct {
	Services, Instances, Configs, HistoryRows int
	// Unbounded is true if the number of requests, each of which adds an item, depends on the speed of the server.
	Unbounded bool
	// SearchesLeaks is true if the items of the search for leaks are added to these amounts.
	SearchesLeaks bool
}

// FootprintOf estimates what all parts of a load create together.
func FootprintOf(s *scenario.Scenario, findsLimit bool) Footprint {
	var f Footprint
	services := map[string]bool{}
	configs := map[string]bool{}
	shares := 0
	for _, o := range s.Operations {
		shares += o.Share
	}
	for _, o := range s.Operations {
		requests := func() int {
			f.Unbounded = s.Workers > 0 || findsLimit
			return int(float64(max(s.Rate, s.RampTo)) * s.Length.Seconds() * float64(o.Share) / float64(max(shares, 1)))
		}
		kind := o.Over // most operations share the services of their protocol
		switch o.Send {
		case "change", "restart":
			kind = "changing"
		case "register-batch":
			kind = o.Send
		case "deregister", "reregister":
			services["leaving "+o.Over] = true
		case "publish-gray":
			configs["gray"], f.HistoryRows = true, f.HistoryRows+requests()
		case "release", "probe":
			services["release"] = true
		case "churn", "churn-persistent":
			f.Services += s.Services
		case "join":
			f.Services, f.Instances = f.Services+s.Services, f.Instances+requests()
		case "change-config":
			configs[o.Over], f.HistoryRows = true, f.HistoryRows+requests()
		case "publish-config":
			configs["shared"], f.HistoryRows = true, f.HistoryRows+requests()
		case "get-config":
			configs["shared"] = true
		case "nothing":
			continue
		}
		services[kind] = true
	}
	switch {
	case !s.HasClients():
		f.Services += len(services) * s.Services
		f.Instances += len(services) * s.Services * s.Instances
	case len(configs) == 0:
		f.Instances = s.Connections * s.Instances
		f.Services = min(s.Services, f.Instances+s.Connections*s.Subscriptions)
	}
	if configs["shared"] || configs["gray"] {
		f.HistoryRows += writesReadBack * max(int(s.Length.Seconds()), leastSecondsReadBack)
	}
	f.Configs = len(configs) * s.Services
	f.HistoryRows += 2 * f.Configs // creation and deletion
	return f
}

// FootprintOfSet adds up the scenarios of a set with a length. Each may have a warm-up and two tests.
func FootprintOfSet(set []*scenario.Scenario, length time.Duration) (sum Footprint) {
	const runs = 3
	for _, s := range set {
		each := *s
		each.Length = length / time.Duration(len(set))
		f := FootprintOf(&each, false)

		sum.Services += runs * f.Services
		sum.Instances += runs * f.Instances
		sum.Configs += runs * f.Configs
		sum.HistoryRows += runs * f.HistoryRows
	}
	return sum
}

// IsLarge reports whether there can be more than Large items.
func (f Footprint) IsLarge() bool {
	return f.Unbounded || f.SearchesLeaks || f.Services+f.Instances+f.Configs+f.HistoryRows > Large
}

func (f Footprint) String() string {
	p := message.NewPrinter(language.English)
	text := p.Sprintf("%d instances in %d services", f.Instances, f.Services)
	if f.Configs > 0 {
		text += p.Sprintf(", and %d configurations with %d rows of configuration history, which no request removes", f.Configs, f.HistoryRows)
	}
	if f.Unbounded {
		text += ", and more with each request"
	}
	if f.SearchesLeaks {
		text += ". The search for leaks adds thousands of services, connections and rows of history, and can exhaust the server"
	}
	return text
}
