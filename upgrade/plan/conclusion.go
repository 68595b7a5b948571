package plan

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// next returns the conclusion, and then the file to follow or the command that writes it.
func (p *Plan) next() string {
	text := rendered("next", p.conclusion())

	switch {
	case p.RunbookFile != "":
		return text + "         Written, and not rehearsed: " + plaintext.Line(p.RunbookFile) + "\n"
	case p.Command == "" || p.IsDowngrade():
		return text
	}
	return text + "         " + plaintext.Line(p.Command) + " --runbook plan\n"
}

func (p *Plan) conclusion() string {
	const trial = "To try the start, enter try_new_1 as the runbook says."

	problems := p.Problems()
	solvable := 0
	for _, f := range problems {
		if f.IsSolvedByRunbook && !p.IsDowngrade() {
			solvable++
		}
	}

	switch {
	case len(problems) == 0 && len(p.Unread) > 0:
		return "The plan is incomplete: what was not read can hide problems. Remove the cause, and check again."
	case len(problems) == 0 && p.MayHaveToMove():
		return "The plan is incomplete: with embedded storage, you must move to new servers. Add --home, which shows the storage."
	case len(problems) == 0 && p.Starts() == startsNo:
		return "Follow the runbook, which makes or lists the changes of your files. The new version does not start otherwise."
	case len(problems) == 0 && len(p.Unresolved) > 0:
		return "The plan is incomplete: what was not resolved can hide problems. Add it to --home; --target shows the mode and the storage."
	case len(problems) == 0 && p.Starts() == startsUnknown:
		return "The plan is incomplete: check what the verdict names. " + trial
	case len(problems) == 0:
		return "No problem was found in what was examined. Check the notes, and rehearse the upgrade before you follow the runbook."
	case p.MustMove():
		return "Do not upgrade in place. Move to new servers, as the runbook says."
	case solvable == 0 && slices.ContainsFunc(problems, func(f Finding) bool { return f.hasEdits }):
		return "Solve the problems before the upgrade. The runbook lists the lines to change."
	case solvable == 0:
		return "Solve the problems before the upgrade."
	case solvable == len(problems):
		return "The steps of a runbook solve these problems. With --runbook, they no longer cause exit code 1."
	}

	return "The steps of a runbook solve some of these problems. Solve the others first."
}
