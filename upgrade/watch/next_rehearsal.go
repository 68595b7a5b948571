package watch

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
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
			{
				Text:    "Do not upgrade this way. Get the known problems of this path and their remedies; the command only reads.",
				Command: ofUser.on("upgrade check") + toFlag(to),
			},
			{Text: "Change the path or the set-up as the findings and the remedies say, and rehearse again."},
		}...)
	case reports.ExitStale:
		return step("Remove the outdated expectations from your file, and rehearse again.", p.sameCommand())
	case reports.ExitInconclusive:
		return step("Remove the cause that the findings name, such as a busy machine, and rehearse again. "+
			"The servers of this rehearsal are gone, so no other command can complete it.", p.sameCommand())
	}
	return step("Rehearse again. Do not upgrade on the strength of this run.", p.sameCommand())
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
