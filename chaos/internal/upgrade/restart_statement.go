package upgrade

import (
	"slices"

	facts "github.com/nacos-tck/nacos-tck/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/reports"
)

// restartStatements says whether the run has shown that the new version survives a restart.
func (r *Record) restartStatements() []reports.Statement {
	last := r.Stops[len(r.Stops)-1]
	statement := reports.Statement{Topic: "upgrade-restart", Kind: reports.StatementWarning}

	switch {
	case last.Restarted:
		statement.Kind = reports.StatementNote
		statement.Text = "The nodes of each version were restarted one by one and then all together, and the data was compared again."
	case len(last.down()) > 0: // that is the larger problem
		return nil
	case r.mayHaveUnreadableRaftLog(last):
		statement.Text = "Not shown: whether the servers survive a restart. If the nodes have kept their Raft logs, they will not."
		statement.Details = []string{facts.UnreadableRaftLogCause, facts.UnreadableRaftLogRepair}
	default:
		statement.Text = "Not shown: whether the servers survive a restart. Some damage shows only at the second start of a new version."
	}
	return []reports.Statement{statement}
}

// mayHaveUnreadableRaftLog is false in a rehearsal, which leaves these logs behind.
func (r *Record) mayHaveUnreadableRaftLog(s Stop) bool {
	isAffected := func(n Node) bool { return facts.CannotReadRaftLog(r.versionBefore(n), n.Version) }
	return r.Start.Steps == 0 && len(s.Nodes) > 1 && slices.ContainsFunc(s.Nodes, isAffected)
}
