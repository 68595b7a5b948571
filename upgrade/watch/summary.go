package watch

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

// Statements returns what an operator must know besides the summary.
func (r *Record) Statements() (all []reports.Statement) {
	add := func(topic string, kind reports.StatementKind, text string, details []string) {
		all = append(all, reports.Statement{Topic: topic, Kind: kind, Text: text, Details: details})
	}
	if r.Start != nil && r.Start.IsSaved {
		add("upgrade-snapshot", reports.StatementSummary,
			"Your data from before the upgrade is in "+r.Start.Snapshot+". It has your secrets: delete it when you no longer need it.", nil)
	}
	if r.Start == nil || len(r.Stops) == 0 {
		return all
	}

	last := r.Stops[len(r.Stops)-1]
	if omitted := last.Data.NotComparedLine(); omitted != "" {
		add("upgrade-not-compared", reports.StatementSummary, omitted, nil)
	}
	if lines := republished(last.Data); len(lines) > 0 && !last.ManyRepublished {
		add("upgrade-republished", reports.StatementWarning,
			"These items were published meanwhile. Make sure that this was intended; with --freeze, it fails the run.", first(lines))
	}
	if features := served.ClosedFeatures(last.ClientAPIs); len(features) > 0 && len(last.down()) == 0 {
		add("upgrade-closed", reports.StatementWarning,
			"If none of your applications needs it, declare "+some(features)+" as unsupported in the file of --expectations.", nil)
	}
	if len(last.UnreadEndpoints) > 0 {
		add("upgrade-monitors", reports.StatementWarning,
			"These routes now refuse this machine, have moved, or are no longer on by default: "+some(last.UnreadRoutes)+
				". Make sure that your monitors still read them.",
			last.UnreadEndpoints)
	}
	if lines := r.failedEdits(); len(lines) > 0 {
		add("upgrade-edits", reports.StatementWarning, "Not shown: whether all changes of operators survive. Some writes have failed.", lines)
	}
	if lines := r.wrongReads(); len(lines) > 0 {
		add("upgrade-wrong-reads", reports.StatementWarning, "Reads did not show data that the servers had acknowledged.", lines)
	}
	if lines := r.failedRepairs(); len(lines) > 0 {
		add("upgrade-repairs", reports.StatementWarning, "The repair of "+hiddenUpdate+" has failed, and may do so in the runbook too.", first(lines))
	}
	if len(last.ChangedSettings) > 0 {
		add("upgrade-settings", reports.StatementWarning,
			"These properties of the servers have changed. Make sure that this was intended.", last.ChangedSettings)
	}
	if advice := r.doubleWriteAdvice(last); advice != "" {
		add("upgrade-double-write", reports.StatementWarning, advice, inOneModel(last.Nodes))
	}
	if before := r.earlierProblems(last); len(before) > 0 {
		add("upgrade-before", reports.StatementWarning, "The cluster had problems before the upgrade, which do not count against it.", first(before))
	}
	if c := r.Conformance; c != nil && c.HasBaseline && len(c.KnownDefects) > 0 {
		add("upgrade-defects", reports.StatementWarning,
			"The new release has known defects that the old one did not show.", first(describeViolations(c.KnownDefects)))
	}
	if others := harmlessChanges(last.Data); len(others) > 0 {
		add("upgrade-changes", reports.StatementNote, "These changes of your data are no losses.", first(others))
	}
	all = append(all, r.restartStatements()...)
	if r.Start.ReadOnly {
		add("upgrade-read-only", reports.StatementNote, "The run has only read, so it does not show that the servers accept writes.", nil)
	}
	if len(r.Runbook) > 0 {
		var steps []string
		for i, step := range r.Runbook {
			steps = append(steps, fmt.Sprintf("%d. %s", i+1, step))
		}
		add(reports.TopicRunbook, reports.StatementNote, "Runbook: the steps that this rehearsal has taken.", steps)
	}
	return all
}

// inOneModel names the services that a node has in only one of its data models.
func inOneModel(nodes []Node) (lines []string) {
	for _, n := range nodes {
		if n.Mode != nil && len(n.Mode.OnlyV1) > 0 {
			lines = append(lines, n.Name+" has only in the model of 1.x: "+some(n.Mode.OnlyV1))
		}
		if n.Mode != nil && len(n.Mode.OnlyV2) > 0 {
			lines = append(lines, n.Name+" has only in the model of 2.0: "+some(n.Mode.OnlyV2))
		}
	}
	return lines
}

// doubleWriteAdvice does not ask to close it while the model of 1.x may have the only copy of something.
func (r *Record) doubleWriteAdvice(last Stop) string {
	isOn := func(n Node) bool { return n.Mode != nil && n.Mode.DoubleWrite }
	switch {
	case !r.Start.In1x() || !slices.ContainsFunc(last.Nodes, isOn):
		return ""
	case last.Data.HasLoss() || slices.ContainsFunc(last.Nodes, Node.isIn1xMode):
		return "Double write is still on. Closing it deletes the data of 1.x and rules out a rollback, so solve the failures first."
	}
	return "Double write is still on. Close it when you no longer need a rollback to 1.x: " +
		"PUT /v1/ns/operator/switches?entry=doubleWriteEnabled&value=false"
}

// summary begins with the versions. What went wrong follows at once, so that nobody reads a failure as a success.
func (p report) summary() string {
	if len(p.Stops) == 0 {
		return join(p.unfinished(), p.outagesSoFar())
	}

	naming := p.namingOutages(inUpgrade)
	configs := p.configOutages(inUpgrade)
	sentences := []string{p.pathSentence(), p.ending(), p.harmOfRestarts()}
	if naming.isLasting() {
		sentences = append(sentences, naming.sentences()...)
	}
	sentences = append(sentences, p.troubles(p.Stops[len(p.Stops)-1])...)

	beginsWithBadNews := join(sentences[1:]...) != "" || p.firstDescribed().hasLoss()
	if p.run.Exit == reports.ExitFailed && !beginsWithBadNews {
		sentences = append(sentences, p.worstFailure())
	}

	sentences = append(sentences, p.losses()...)
	sentences = append(sentences, p.Conformance.sentence())
	if p.Start.Unwritten != "" {
		sentences = append(sentences, "Not compared, because the old servers did not get them: "+p.Start.Unwritten+".")
	}

	if !naming.isLasting() {
		sentences = append(sentences, naming.sentences()...)
	}
	if configs.isLasting() || configs.longest() > naming.longest()+5*time.Second { // otherwise they were down together
		sentences = append(sentences, configs.sentences()...)
	}
	sentences = append(sentences, p.missingInstances(), p.exposure())

	return join(append(sentences, p.restartOutages()...)...)
}

// pathSentence returns "1.4.8 → 2.0.4, 3 of 3 nodes."
func (r *Record) pathSentence() string {
	last := r.Stops[len(r.Stops)-1]
	path := versionsOf(r.Start.Nodes)
	for _, s := range r.Stops {
		if s.Rollback {
			path += " → back to " + s.label()
		} else {
			path += " → " + s.label()
		}
	}

	nodes := "nodes"
	if len(last.Nodes) == 1 {
		nodes = "node"
	}
	return fmt.Sprintf("%s, %d of %d %s.", path, r.upgradedNodes(last), len(last.Nodes), nodes)
}

// unfinished describes a run that has ended before its first comparison.
func (p report) unfinished() string {
	versions := p.oldVersion()
	if _, to, _ := p.path(); to != "" {
		versions += " → " + to
	}

	switch {
	case p.Start == nil && p.isCut():
		return versions + ". The recording ends before the upgrade."
	case p.Start == nil:
		return versions + ". The run ended before it began the upgrade."
	}
	return join(versions+", not completed.", p.ending(), "Your data was not compared.")
}

// outagesSoFar is empty for a run that has ended before its first step.
func (r *Record) outagesSoFar() string {
	if len(r.History.Faults) == 0 {
		return ""
	}
	return join(r.namingOutages(inUpgrade).sentences()...)
}

// ending says why an upgrade has not come to its end, and where that has left the nodes. It is empty for a complete one.
func (p report) ending() string {
	state, isKnown := p.lastState()
	nodes := "The recording does not show which node has which version."
	if isKnown {
		nodes = "Now " + describeVersions(state.Nodes) + "."
	}

	switch {
	case p.run.Stop != nil && p.Interrupted == nil && isKnown:
		return "The run was interrupted later."
	case p.run.Stop != nil:
		return "The run was interrupted. " + nodes
	case p.failure() != "":
		reason, _, _ := strings.Cut(p.failure(), "\n")
		return "The upgrade did not work: " + strings.TrimSuffix(reason, ".") + ". " + nodes
	}
	return ""
}

// describeVersions returns "node 0 runs 2.5.1, node 1 is down, node 2 runs 2.2.3".
func describeVersions(nodes []Node) string {
	var each []string
	for _, n := range nodes {
		switch {
		case n.Down:
			each = append(each, n.Name+" is down")
		case n.Version == "":
			each = append(each, n.Name+" does not show its version")
		default:
			each = append(each, n.Name+" runs "+n.label())
		}
	}
	return strings.Join(each, ", ")
}

// harmOfRestarts is empty unless the last step of a rehearsal looked well until its nodes restarted.
func (r *Record) harmOfRestarts() string {
	isHarmed := func(s Stop) bool { return s.hasLoss() || len(r.troubles(s)) > 0 }

	last := r.Stops[len(r.Stops)-1]
	if last.BeforeRestarts == nil || isHarmed(*last.BeforeRestarts) || !isHarmed(last) {
		return ""
	}
	return "The damage showed only when the nodes restarted."
}

// troubles says what is wrong with the nodes after a step.
func (r *Record) troubles(s Stop) (sentences []string) {
	if down := s.down(); len(down) > 0 {
		sentences = append(sentences, "Not back: "+some(down)+".")
	}
	if waiting := count(s.Nodes, Node.isIn1xMode); waiting > 0 {
		sentences = append(sentences, fmt.Sprintf("Still in 1.x mode: %d of %d.", waiting, len(s.Nodes)))
	}
	if stopped := s.Groups.stoppedSince(r.Start.Groups.Stopped); len(stopped) > 0 {
		sentences = append(sentences, "Raft has stopped for "+some(stopped)+".")
	}
	if names := s.noLongerServed(); len(names) > 0 && len(s.down()) < len(s.Nodes) {
		sentences = append(sentences, "No longer served: "+some(names)+".")
	}
	return sentences
}

// worstFailure is for a failed run that no other sentence explains.
func (p report) worstFailure() string {
	problems := p.run.Problems()
	if len(problems) == 0 || (problems[0].Checks[0].Verdict == reports.Inconclusive && p.run.Cleanup.Failed()) {
		return "The clean-up has failed."
	}
	return "Failed: " + strings.TrimSuffix(problems[0].Title, ".") + "."
}

func count(nodes []Node, chosen func(Node) bool) (n int) {
	for _, node := range nodes {
		if chosen(node) {
			n++
		}
	}
	return n
}

// firstDescribed returns the stop with which losses begins.
func (r *Record) firstDescribed() Stop {
	last := len(r.Stops) - 1
	if r.Stops[last].Rollback && last > 0 {
		return r.Stops[last-1]
	}
	return r.Stops[last]
}

// losses describes the data of the user at the end, and also before a rollback, and then the data of the workload.
func (r *Record) losses() (sentences []string) {
	last := r.Stops[len(r.Stops)-1]
	if last.Rollback && len(r.Stops) > 1 {
		sentences = append(r.firstDescribed().losses(), "After the rollback:")
	}
	sentences = append(sentences, last.losses()...)

	if subjects := r.lostTestData(); len(subjects) > 0 && last.Lost == "" {
		sentences = append(sentences, "Lost of the test data: "+some(subjects)+".")
	}
	return sentences
}

func (r *Record) lostTestData() (subjects []string) {
	for _, a := range r.History.Anomalies {
		o := a.First()
		aboutServers := slices.Contains([]history.Kind{history.Members, history.Leaders, history.APIs}, o.Kind)
		if a.Lasting && a.Symptom == history.Missing && o.Client == "" && !aboutServers {
			subjects = append(subjects, o.Name)
		}
	}
	if slices.ContainsFunc(r.comparisons(), Stop.hasLostEdits) {
		subjects = append(subjects, EventEdit)
	}

	return subjects
}

func (s Stop) hasLoss() bool { return s.Lost != "" || s.Changed != "" }

// isExplained reports whether all data was compared, and each difference has an excuse.
func (s Stop) isExplained() bool {
	return !s.Data.HasLoss() && len(s.Data.DisagreedAfter) == 0 && s.Data.IsComplete() && !s.ManyRepublished
}

// fewerEphemeral returns "6 of 12 ephemeral instances" if some are gone, and else "". Their clients may have left, which is no loss.
func (s Stop) fewerEphemeral() string {
	kept := s.KeptItems[snapshot.Ephemeral]
	before := s.Data.Compared[snapshot.Ephemeral]
	if kept == 0 || kept == before {
		return ""
	}
	return fmt.Sprintf("%d of %s", kept, snapshot.Ephemeral.Count(before))
}

// kept counts the items that were kept. It is empty for none.
func (s Stop) kept() string {
	var counts []string
	for _, kind := range kindsOfData(s.KeptItems) {
		text := kind.Count(s.KeptItems[kind])
		if kind == snapshot.Ephemeral {
			text = cmp.Or(s.fewerEphemeral(), text)
		}
		counts = append(counts, text)
	}
	return strings.Join(counts, ", ")
}

// kindsOfData returns the kinds of which there are items.
func kindsOfData(counts map[snapshot.Kind]int) []snapshot.Kind {
	return slices.DeleteFunc(slices.Clone(snapshot.Kinds()), func(k snapshot.Kind) bool { return counts[k] == 0 || k == snapshot.Access })
}

// losses names what was kept only if all else is explained, so that a failure is not read as a success.
func (s Stop) losses() (sentences []string) {
	add := func(label, counts string) {
		if counts != "" {
			sentences = append(sentences, label+": "+counts+".")
		}
	}
	add("Lost", s.Lost)
	add("Changed", s.Changed)
	add("Republished", s.Republished)
	add("Can no longer be read", s.NoLongerShown)
	if len(s.Data.DisagreedAfter) > 0 {
		sentences = append(sentences, "The nodes do not have the same data.")
	}
	if s.NoLongerShown == "" {
		add("Not compared", unreadParts(s.Data))
	}

	switch {
	case !s.isExplained():
		if !s.HasLostEphemeral {
			add("Still registered", s.fewerEphemeral())
		}
	case len(kindsOfData(s.Data.Compared)) == 0:
		sentences = append(sentences, "The servers had no data of yours.")
	default:
		add("Kept", s.kept())
	}
	return sentences
}

func unreadParts(d compare.Diff) string {
	var parts []string
	for _, u := range d.NotCompared() {
		parts = append(parts, snapshot.NameOfUnread(u))
	}
	return some(parts)
}

func (r *Record) earlierProblems(last Stop) (lines []string) {
	for _, name := range slices.Sorted(maps.Keys(r.Start.Groups.Stopped)) {
		lines = append(lines, "the Raft group "+name+" "+r.Start.Groups.Stopped[name])
	}
	for _, d := range last.Data.DisagreedBefore {
		lines = append(lines, snapshot.DescribeDisagreement(d))
	}
	return append(lines, r.Start.Mismatches...)
}

// harmlessChanges begins with those that have an excuse.
func harmlessChanges(d compare.Diff) []string {
	var excused, added []string
	for _, c := range d.Changes {
		switch {
		case c.Republished: // they have a statement of their own
		case c.Excuse != "":
			excused = append(excused, c.String())
		case c.How == snapshot.New:
			added = append(added, "new: "+c.String())
		}
	}
	return append(excused, added...)
}
