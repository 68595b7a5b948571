package watch

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
)

// outage is the time in which a client that fails over could not do something over one protocol.
type outage struct {
	history.Outage
	protocol string
}

// outages are those of one activity, for each protocol that was measured.
type outages struct {
	activity string
	cause    cause
	all      []outage
}

// cause is what an outage has followed.
type cause bool

const (
	inUpgrade  cause = false
	inRestarts cause = true // a rehearsal restarts the nodes after the upgrade, at last all at once
)

func (r *Record) namingOutages(after cause) outages {
	o := outages{activity: "Naming", cause: after}
	o.measure(r.History, "HTTP", func(s history.Subject) bool {
		return s.Kind == history.HTTPInstances || s.Kind == history.PersistentInstances || s.Name == workload.NamingRequests
	})
	o.measure(r.History, "gRPC", func(s history.Subject) bool { return s.Name == workload.GRPCRequests })
	return o
}

func (r *Record) configOutages(after cause) outages {
	o := outages{activity: "Reading configurations", cause: after}
	o.measure(r.History, "HTTP", func(s history.Subject) bool {
		return s.Kind == history.Configurations || s.Name == workload.ConfigRequests
	})
	return o
}

func (o *outages) measure(h *history.History, protocol string, chosen func(history.Subject) bool) {
	isChosen := func(e history.Entry) bool { return e.Client == "" && chosen(e.Subject) }
	hasCause := func(start time.Duration) bool { return cause(h.FollowsRestart(start)) == o.cause }

	found := history.OutageBeginning(h.Reads, isChosen, hasCause)
	if found.Resolution > 0 {
		o.all = append(o.all, outage{Outage: found, protocol: protocol})
	}
}

// missingInstances is for a node that answers, but without instances whose clients are alive. It is empty if that was not seen.
func (r *Record) missingInstances() string {
	var longest time.Duration
	for _, a := range r.History.Anomalies {
		read := a.First()
		isOfClients := read.Kind == history.HTTPInstances || read.Kind == history.GRPCInstances
		isUnusable := a.Symptom == history.Missing || a.Symptom == history.NotHealthy
		if isOfClients && isUnusable && read.Client == "" && !r.History.FollowsRestart(read.Start) {
			longest = max(longest, a.Length())
		}
	}
	if longest == 0 {
		return ""
	}

	return "Live instances were missing at a node for up to " + seconds(longest) + "."
}

// restartOutages names the outages of the restarts apart, because an upgrade node by node does not have them.
func (r *Record) restartOutages() (sentences []string) {
	naming := r.namingOutages(inRestarts)
	configs := r.configOutages(inRestarts)

	if naming.longest() > 0 || naming.isLasting() {
		sentences = naming.sentences()
	}
	if configs.isLasting() {
		sentences = append(sentences, configs.sentences()...)
	}

	for i, sentence := range sentences {
		sentences[i] = "In the restarts after the upgrade, " + strings.ToLower(sentence[:1]) + sentence[1:]
	}
	return sentences
}

func (o outages) isLasting() bool {
	return slices.ContainsFunc(o.all, func(each outage) bool { return each.Lasting })
}

func (o outages) longest() (total time.Duration) {
	for _, each := range o.all {
		total = max(total, each.Total)
	}
	return total
}

// sentences never say that there was no outage, because a short one can lie between two reads.
func (o outages) sentences() (sentences []string) {
	var lasting, ended []string
	var resolution, lastingFor time.Duration
	wasSeen := false
	for _, each := range o.all {
		switch {
		case each.Lasting:
			lasting = append(lasting, each.protocol)
			lastingFor = max(lastingFor, each.Total)
		case each.Total == 0:
			ended = append(ended, "less than "+seconds(each.Resolution)+" over "+each.protocol)
		default:
			ended = append(ended, seconds(each.Total)+" over "+each.protocol)
			resolution = max(resolution, each.Resolution)
			wasSeen = true
		}
	}
	if len(lasting) > 0 {
		protocols := strings.Join(lasting, " and ")
		sentences = append(sentences, fmt.Sprintf("%s is down at all nodes over %s, after %s.", o.activity, protocols, seconds(lastingFor)))
	}
	switch lengths := strings.Join(ended, " and "); {
	case wasSeen:
		sentences = append(sentences, fmt.Sprintf("%s was down for %s (±%s).", o.activity, lengths, seconds(resolution)))
	case len(ended) > 0:
		sentences = append(sentences, fmt.Sprintf("%s had no outage, or one of %s.", o.activity, lengths))
	}
	return sentences
}

// seconds rounds up.
func seconds(d time.Duration) string { return fmt.Sprintf("%.0f s", max(math.Ceil(d.Seconds()), 1)) }
