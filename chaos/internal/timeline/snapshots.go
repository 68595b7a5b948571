package timeline

import (
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Recoveries returns sentences about the snapshots that nodes were seen to load, and about the snapshots that were left out or not seen.
func Recoveries(h *history.History) (seen, notSeen []string) {
	var proven, unproven nodesByText

	for _, s := range h.Snapshots {
		switch {
		case s.Problem == "":
		case len(s.Groups) == 0:
			unproven.add(s.Node, "a snapshot was left out, because "+s.Problem)
		default:
			unproven.add(s.Node, "a snapshot lacks a Raft group, because "+s.Problem)
		}
	}

	for _, r := range h.Recoveries() {
		way := "start from a snapshot"
		done := "started from a snapshot"
		if r.IsFromLeader {
			way = "catch-up by a snapshot"
			done = "caught up by a snapshot of the leader"
		}

		switch {
		case !r.IsKnown:
			unproven.add(r.Node, "snapshots were requested, but this target does not show a "+way)
		case len(r.Loaded) == 0:
			unproven.add(r.Node, "snapshots were requested, but no "+way+" was seen")
		default:
			proven.add(r.Node, done+groupsOf(r))
		}
	}
	return proven.sentences(), unproven.sentences()
}

func groupsOf(r history.Recovery) string {
	var groups []string
	for _, s := range r.Loaded {
		if s.Group != "" {
			groups = append(groups, s.Group)
		}
	}
	if len(groups) == 0 {
		return ""
	}

	slices.Sort(groups)
	return " (" + strings.Join(slices.Compact(groups), ", ") + ")"
}

// nodesByText joins the nodes about which the same is said.
type nodesByText struct {
	texts []string
	nodes map[string][]int
}

func (n *nodesByText) add(node int, text string) {
	if n.nodes == nil {
		n.nodes = map[string][]int{}
	}
	if n.nodes[text] == nil {
		n.texts = append(n.texts, text)
	}
	n.nodes[text] = append(n.nodes[text], node)
}

func (n *nodesByText) sentences() (all []string) {
	for _, text := range n.texts {
		var numbers []string
		for _, node := range slices.Compact(slices.Sorted(slices.Values(n.nodes[text]))) {
			numbers = append(numbers, strconv.Itoa(node))
		}

		noun := "node "
		if len(numbers) > 1 {
			noun = "nodes "
		}
		all = append(all, noun+strings.Join(numbers, ", ")+": "+text)
	}
	return all
}

func snapshots(h *history.History) reports.Table {
	table := reports.Table{Title: "Requests for Raft snapshots", Columns: []string{"node", "from", "for", "acknowledged groups", "problem"}}
	for _, s := range h.Snapshots {
		table.Rows = append(table.Rows, []string{
			history.NodeName(s.Node), moment(h, s.Start), reports.Duration(s.End - s.Start), strings.Join(s.Groups, ", "), s.Problem,
		})
	}
	return table
}
