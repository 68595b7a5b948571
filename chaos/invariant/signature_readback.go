package invariant

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file has the signatures of the findings of the read-back.

// explainFinding also tries the view in which the node of the expected answer is wrong, if no further node confirms that answer.
func (e examination) explainFinding(f readback.Finding) explanation {
	faults := e.faultsOfReadBack()
	candidates := e.signaturesOf(e.wrongNodeOf(f, f.Suspects[0], f.WrongNodes, f.Wrong), faults)
	if len(f.Suspects) < 2 {
		return explain(ReadBack, candidates)
	}

	opposed := e.signaturesOf(e.wrongNodeOf(f, f.Suspects[1], f.OpposedNodes, opposite(f.Wrong)), faults)

	// If only one node has some data, the others have more probably missed that data than this node has invented it.
	isMoreLikely := byLikelihood(opposed[0], candidates[0]) < 0 && !slices.Contains(f.Wrong, reports.WrongMissing)
	if isMoreLikely {
		return explain(ReadBack, slices.Concat(opposed, candidates))
	}
	return explain(ReadBack, slices.Concat(candidates, opposed))
}

// faultsOfReadBack leaves out the faults of clients: those of the read-back have connections of their own, which no fault breaks.
func (e examination) faultsOfReadBack() []history.Fault {
	return slices.DeleteFunc(slices.Clone(e.Faults), func(f history.Fault) bool { return f.Kind.OfClients() })
}

// opposite returns how the expected answer differs from the wrong answer.
func opposite(ways []string) (all []string) {
	for _, way := range ways {
		switch way {
		case reports.WrongMissing:
			way = reports.WrongExtra
		case reports.WrongExtra:
			way = reports.WrongMissing
		}
		all = append(all, way)
	}
	return all
}

func (e examination) wrongNodeOf(f readback.Finding, node, wrongNodes int, ways []string) wrongNode {
	w := wrongNode{node: node, read: history.Period{From: f.From - e.Offset, To: f.From - e.Offset}, writer: f.Writer}
	if f.Write != "" {
		w.write = &history.Period{From: f.WrittenAt - e.Offset, To: f.WrittenAt - e.Offset}
	}

	lasts := reports.AWhile
	switch {
	case f.IsForGood:
		lasts = reports.ForGood
	case f.IsLasting:
		lasts = reports.ToTheEnd
	}

	w.signature = reports.Signature{
		Data: reports.WordsOf(dataOfFinding(f)...), Writes: reports.WordsOf(f.Item.Writes...), LastWrite: reports.Words(readback.OperationOf(f.Write)),
		Read: reports.Words(readback.OperationOf(f.Read)), Wrong: reports.WordsOf(ways...), Nodes: e.countOfNodes(wrongNodes), Lasts: lasts,
		Given: reports.WordsOf(e.givenOfFinding(f)...),
	}
	w.givenWith = func(fault history.Fault) []string {
		// The few writes of the read-back cannot show that a node has loaded its cache. The frequent writes of the other clients can.
		isConfiguration := func(w history.Entry) bool { return w.Kind == history.Configurations }
		hasLostAny := slices.ContainsFunc(e.NotStored, func(lost history.NotStored) bool { return lost.Node == node })

		return wordsThatHold(map[string]bool{
			StillStored:               areaOf(f) == operations.ConfigArea && !hasLostAny,
			"created-around-downtime": f.Write != "" && isAroundDowntime(fault, f.CreatedAt-e.Offset),
			"created-before-start":    f.Write != "" && f.CreatedAt-e.Offset <= fault.End,
			"serves-earlier-writes":   areaOf(f) == operations.ConfigArea && restarts(fault, node) && e.servesEarlierWrites(fault, node, isConfiguration),
			"written-at-load":         e.isWrittenAtLoad(fault, f),
		})
	}
	return w
}

// dataOfReads has the reads that show other data than the main data of their item.
var dataOfReads = map[string]string{
	"list-subscribers": "subscribers", "list-subscribing-clients": "subscribers", "list-subscribed": "subscribers",
	"list-listeners": "listeners", "list-listened": "listeners",
	"list-history": "history", "get-history": "history", "get-previous": "history",
	"get-beta": "gray-releases", "get-tagged": "gray-releases", "get-gray": "gray-releases",
	"get-capacity": "quotas", "get-group-capacity": "quotas",
	"get-switches": "switches",
}

var dataOfAreas = map[string]string{
	operations.NamingArea:    servicesData,
	operations.ConfigArea:    string(history.Configurations),
	operations.NamespaceArea: string(history.Namespaces),
	operations.AuthArea:      string(history.Accounts),
}

func dataOfFinding(f readback.Finding) []string {
	ofRead := dataOfReads[readback.OperationOf(f.Read)]

	switch {
	case ofRead != "":
		return []string{ofRead}
	case f.Item.IsPersistent:
		return []string{string(history.PersistentInstances)}
	case f.Item.IsEphemeral && f.Item.Area == operations.NamingArea:
		return []string{ephemeralData}
	case dataOfAreas[areaOf(f)] != "":
		return []string{dataOfAreas[areaOf(f)]}
	}
	return []string{"server-state"}
}

// areaOf prefers the area of the read, because an item can have data of several areas, such as a namespace with a configuration.
func areaOf(f readback.Finding) string {
	for _, op := range operations.Load().Operations {
		if op.Name == readback.OperationOf(f.Read) && dataOfAreas[op.Area.Name] != "" {
			return op.Area.Name
		}
	}
	return f.Item.Area
}

func (e examination) givenOfFinding(f readback.Finding) []string {
	isOutsideEntries := func(d compare.Difference) bool { return !strings.Contains(d.Path, "[") }

	return wordsThatHold(map[string]bool{
		"was-right":       f.Code == readback.NotKept,
		"never-right":     f.Code != readback.NotKept,
		"write-failed":    f.HasWriteFailed,
		"may-expire":      f.MayExpire,
		"created-again":   f.MayBeCreatedAgain || slices.Contains(f.Item.Writes, "delete-service"),
		"new-connection":  f.Item.HasNewConnection,
		AtCopyExpiry:      f.Item.IsEphemeral && isAtCopyExpiry(f.From-f.CreatedAt, f.Until-f.From),
		"only-in-entries": len(f.Differences) > 0 && !slices.ContainsFunc(f.Differences, isOutsideEntries),
	})
}

// isWrittenAtLoad reports whether a write may have met the late load of ephemeral instances at its node. A node loads them once,
// which undoes only the writes of about one second. So the node must have lost no write of another moment.
func (e examination) isWrittenAtLoad(fault history.Fault, f readback.Finding) bool {
	loadTime := e.LoadRetry + 5*time.Second // the node serves meanwhile

	isAtOtherMoment := func(other readback.Finding) bool {
		distance := (other.WrittenAt - f.WrittenAt).Abs()
		return other.Code == readback.NotShown && other.Item.IsEphemeral && other.Writer == f.Writer && 2*time.Second < distance && distance <= loadTime
	}

	written := f.WrittenAt - e.Offset
	loadsLate := len(fault.Nodes) == e.Nodes || (e.line == "2.0" && fault.Has(f.Writer)) // on that line, the first attempt always fails
	isSoonAfterStart := fault.Kind.EndsNodes() && loadsLate && fault.Start <= written && written <= fault.End+loadTime
	return isSoonAfterStart && !slices.ContainsFunc(e.findings, isAtOtherMoment)
}
