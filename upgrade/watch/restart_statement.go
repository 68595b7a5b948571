package watch

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/reports"
)

// restartStatements says whether the run has shown that the new version survives a restart.
func (r *Record) restartStatements() []reports.Statement {
	last := r.Stops[len(r.Stops)-1]
	statement := reports.Statement{Topic: "upgrade-restart", Kind: reports.StatementWarning}

	switch {
	case last.Restarted:
		statement.Kind = reports.StatementNote
		statement.Text = "The nodes of the new version were restarted one by one and then all together, and the data was compared again."
		return []reports.Statement{statement}
	case len(last.down()) > 0: // that is the larger problem
		return nil
	case r.mayHaveUnreadableRaftLog(last):
		statement.ShortText = "whether the servers survive a restart. If the nodes have kept their Raft logs, they can fail then."
		statement.Details = explainRaftLogs(last.Nodes, r.cannotReadOldRaftLog)
	default:
		statement.ShortText = "whether the servers survive a restart. Some damage shows only at the second start of a new version."
	}

	statement.Text = "Not shown: " + statement.ShortText
	return []reports.Statement{statement}
}

// mayHaveUnreadableRaftLog is false in a rehearsal, which leaves these logs behind.
func (r *Record) mayHaveUnreadableRaftLog(s Stop) bool {
	return r.Start.Steps == 0 && slices.ContainsFunc(s.Nodes, r.cannotReadOldRaftLog)
}

func (r *Record) cannotReadOldRaftLog(n Node) bool {
	before := r.versionBefore(n)
	return upgradefacts.HasRaftLog(before, len(r.Start.Nodes) > 1) && upgradefacts.CannotReadRaftLog(before, n.Version)
}

// explainRaftLogs returns each cause of an unreadable Raft log that the versions of some nodes can have, followed by its repair.
func explainRaftLogs(nodes []Node, isSuspect func(Node) bool) (lines []string) {
	for _, n := range nodes {
		cause, repair := upgradefacts.ExplainUnreadableRaftLog(n.Version)
		if isSuspect(n) && !slices.Contains(lines, cause) {
			lines = append(lines, cause, repair)
		}
	}
	return lines
}
