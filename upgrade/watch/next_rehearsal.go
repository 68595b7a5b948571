package watch

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// afterRehearsal may advise repeating the run, because its servers are gone and nobody depends on them.
func (p report) afterRehearsal() steps {
	via, to, _ := p.path()
	ofUser := commandLine{} // the flags of a rehearsal are about its own servers

	switch p.run.Exit {
	case reports.ExitExpected:
		firstStop := append(via, to)[0]
		return p.afterGoodRehearsal(ofUser.on("upgrade") + toFlag(firstStop) + readOnly)
	case reports.ExitFailed:
		return append(p.knownDefects(), steps{
			{Text: join("Do not upgrade this way.", p.cause(), p.workingWay(via, to)), Command: ofUser.on("upgrade check") + toFlag(to) + " --runbook plan"},
			{Text: "Change the path or the set-up as the findings and the plan say, and rehearse again."},
		}...)
	case reports.ExitStale:
		return step("Remove the outdated expectations from your file, and rehearse again.", p.sameCommand())
	case reports.ExitInconclusive:
		return step("Remove the cause that the findings name, such as a busy machine, and rehearse again. "+
			"The servers of this rehearsal are gone, so no other command can complete it.", p.sameCommand())
	}
	return step("Rehearse again. Do not upgrade on the strength of this run.", p.sameCommand())
}

// cause names the failure that the report lists first.
func (p report) cause() string {
	problems := p.run.Problems()
	if len(problems) == 0 {
		return ""
	}
	return strings.TrimSuffix(problems[0].Title, ".") + "."
}

// workingWay names the stops that a cluster has left out. A move needs none, and works whatever the old servers have stored.
func (p report) workingWay(via []string, to string) string {
	const move = "A move to a new cluster keeps the data. The command only reads, and writes the runbook for each way."
	if p.Start == nil || len(p.Start.Nodes) < 2 {
		return move
	}

	older, fromErr := plan.ParseRelease(p.Start.Nodes[0].Version)
	newer, toErr := plan.ParseRelease(to)
	if fromErr != nil || toErr != nil {
		return move
	}

	var stops []string
	for _, s := range plan.NewPlan(plan.Deployment{}, older, newer).Steps[1:] {
		stops = append(stops, s.From.Exact())
	}
	if len(stops) <= len(via) {
		return move
	}
	return "Go through " + plaintext.JoinWithAnd(stops) + ". " + move
}

func (p report) afterGoodRehearsal(watch string) steps {
	if p.run.Target.IsReference {
		via, _, _ := p.path()
		stops := ""
		for _, version := range via {
			stops += " --via " + plaintext.ShellWord("nacos-server-"+version+".zip")
		}

		return step("Rehearse with the official releases and your data. Reference servers cannot show that a path is safe.",
			"nacos-tck upgrade --from OLD.zip"+stops+" --to NEW.zip --snapshot "+earlierSnapshot+" --home NACOS-HOME --out rehearsal")
	}

	namesRunbook := func(s reports.Statement) bool {
		return s.Topic == reports.TopicRunbook && slices.Contains(s.Files, reports.RunbookFile)
	}
	if !slices.ContainsFunc(p.run.Statements, namesRunbook) {
		return step("Rehearse with --out, which writes the runbook for the real upgrade.", p.sameCommand()+" --out rehearsal")
	}
	return step("Upgrade as "+reports.RunbookFile+" says, and let this command watch. Repeat it for each further version.", watch)
}
