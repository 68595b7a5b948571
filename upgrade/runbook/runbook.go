// Package runbook writes the instructions for an upgrade: what to type, in which order, and how to roll back.
// The commands are for sh or bash on Linux. Each Platform has its own runbook.
//
// Each block calls one generated function. That is a chain of the shell functions in the folder "functions", so a failure ends it.
package runbook

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// Deployment is what the instructions depend on.
type Deployment struct {
	Platform Platform
	Home     Home
	// Addresses are those of the nodes of the operator, if they are known.
	Addresses []string
	// Version is the version of these nodes, if it is known. The rehearsal may have begun with another release of their line.
	Version     string
	ContextPath string
	IsCluster   bool
	// HasDatabase is true if the nodes are known to use an external database.
	HasDatabase bool
	NeedsLogin  bool
}

// Hop takes all nodes to the next version.
type Hop struct {
	// From and To are empty if they are not known.
	From, To string
	// Schema has the statements that change the database.
	Schema []string
	// Findings concern the hop, and FindingsBack the way back.
	Findings, FindingsBack []plan.Finding
	// Edits are the changes that the files of the user need.
	Edits []plan.Edit
	// WentBack is true if the rehearsal includes the way back.
	WentBack bool
}

// Runbook has the instructions for some hops.
type Runbook struct {
	Deployment
	Hops []Hop
	// RanOnMySQL is true if the rehearsal had a database, so that a hop without statements needs none.
	RanOnMySQL bool
	// Differences say how the rehearsal was unlike the deployment.
	Differences []string
	// Fitting has the runbooks to save. It is nil for those of all Platforms.
	Fitting []Platform
	// Users and Clients are what a move must care for, as far as the servers have shown them. Users lacks the administrator nacos.
	Users, Clients []string
	// Assumptions say what a runbook without a rehearsal takes for granted.
	Assumptions []string
}

// step is a numbered instruction.
type step struct {
	title string
	// blocks are paragraphs, lists and commands in Markdown.
	blocks []string
	// commands has the text of each block of commands, and functions the definitions of the generated functions.
	commands, functions []string
	// mentioned has the shared functions that only the text calls.
	mentioned []string
}

func newStep(title string) *step { return &step{title: title} }

func (s *step) say(format string, args ...any) *step {
	s.blocks = append(s.blocks, fmt.Sprintf(format, args...))
	return s
}

// The first line of each block of commands says where to paste it.
const (
	EachShell       = "# In each shell"
	Once            = "# Once"
	EachNode        = "# On each node"
	EachHost        = "# On each Docker host"
	AfterAllNodes   = "# On each node, after the block before has passed on all nodes"
	SecondShell     = "# Once, in a second shell"
	AfterLoss       = "# Once, and only if the comparison has found a loss"
	WithoutDatabase = "# Once, and only if NEW_DB is empty"
	OnTheWayBack    = "# Once, and only on the way back"
	BeforeRetry     = "# Once, and only before another attempt"
)

// run adds a block with one command.
func (s *step) run(where, command string) *step {
	s.commands = append(s.commands, command)
	return s.code("sh", []string{where, command})
}

// define adds a function with a chain of commands, and returns its name.
func (s *step) define(name string, commands ...string) string {
	s.functions = append(s.functions, fmt.Sprintf("%s() (\n  %s\n)\n", name, chain(commands...)))
	return name
}

// chain runs each command only if the command before it has succeeded. It leaves out empty commands.
func chain(commands ...string) string { return strings.Join(nonEmpty(commands...), " &&\n  ") }

func nonEmpty(texts ...string) []string {
	return slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return text == "" })
}

// unless lets a repeated block skip a command that has been done. It returns "" for no command.
func unless(isDone, command string) string {
	return when(command != "", fmt.Sprintf("{ %s 2>/dev/null || %s; }", isDone, command))
}

// when returns a command if it applies, and otherwise "".
func when(applies bool, command string) string {
	if !applies {
		return ""
	}
	return command
}

func (s *step) code(language string, lines []string) *step {
	return s.say("```%s\n%s\n```", language, strings.Join(lines, "\n"))
}

// list adds the findings that are left to the operator. The first command of a step decides the uncertain findings on the real servers.
func (s *step) list(findings []plan.Finding) *step {
	var items []string
	for _, f := range findings {
		if f.Level != plan.InRunbook && !f.IsUncertain {
			items = append(items, fmt.Sprintf("- **%s:** %s\n  Found: %s\n  To do: %s", f.Level, escape(f.Title), escape(f.Evidence), escape(f.Next)))
		}
	}

	if len(items) > 0 {
		s.say("%s", strings.Join(items, "\n"))
	}

	return s
}

var markup = strings.NewReplacer(`\`, `\\`, "`", "\\`", "*", `\*`, "[", `\[`, "<", `\<`, "&", `\&`)

// escape keeps the names in the data of a user from becoming markup.
func escape(text string) string { return markup.Replace(plaintext.Line(text)) }

func nameOf(version string) string {
	if version == "" {
		return "another version"
	}
	return plaintext.Line(version)
}

func (h Hop) title() string { return nameOf(h.From) + " → " + nameOf(h.To) }

func (r Runbook) title() string {
	if m := r.asMove(); r.Platform == Move {
		return "a move from Nacos " + nameOf(m.from) + " to new servers of " + nameOf(m.to)
	}

	path := "Nacos " + nameOf(r.Hops[0].From)
	for _, h := range r.Hops {
		path += " → " + nameOf(h.To)
	}
	return path
}

// allSteps returns the steps and the rollbacks of the runbook.
func (r Runbook) allSteps() (all []*step) {
	if r.Platform == Move {
		return r.asMove().steps()
	}

	for _, h := range r.hops() {
		all = slices.Concat(all, h.steps(), h.rollbacks())
	}
	return all
}

// Markdown returns the whole runbook. result is that of the rehearsal.
func (r Runbook) Markdown(result string) string {
	blocks := []string{"# Runbook: " + escape(r.title()), escape(result)}
	if len(r.Differences) > 0 {
		list := "The rehearsal differed from your deployment:\n"
		for _, d := range r.Differences {
			list += "\n- " + escape(d)
		}
		blocks = append(blocks, list)
	}

	for _, assumption := range r.Assumptions {
		blocks = append(blocks, "Assumed: "+escape(assumption))
	}
	if r.Platform == Move {
		return strings.Join(append(blocks, r.asMove().blocks()...), "\n\n") + "\n"
	}

	var body []string
	for _, h := range r.hops() {
		body = append(body, fmt.Sprintf("## Step %d: %s", h.number, escape(h.title())))
		for j, s := range h.steps() {
			body = append(body, fmt.Sprintf("### %d.%d %s", h.number, j+1, s.title))
			body = append(body, s.blocks...)
		}
		for _, s := range h.rollbacks() {
			body = append(body, "### "+s.title)
			body = append(body, s.blocks...)
		}
	}

	blocks = append(blocks, "## Before you begin")
	blocks = slices.Concat(blocks, r.introduction().blocks, body)
	return strings.Join(blocks, "\n\n") + "\n"
}

// Outline returns a line for each hop, and for each of its instructions.
func (r Runbook) Outline() (lines []string) {
	for _, h := range r.hops() {
		lines = append(lines, fmt.Sprintf("Step %d: %s", h.number, h.title()))
		for j, s := range h.steps() {
			lines = append(lines, fmt.Sprintf("%d.%d %s", h.number, j+1, s.title))
		}
	}
	return lines
}

// SQL returns the changes of the database, between two comments for each hop.
func (r Runbook) SQL() string {
	text := sqlBeginning + " They only add and widen. Apply each step before its first node is replaced.\n"
	for i, h := range r.Hops {
		text += fmt.Sprintf("\n-- Step %d: %s to %s\n", i+1, nameOf(h.From), nameOf(h.To))
		for _, statement := range h.Schema {
			text += statement + ";\n"
		}
		if len(h.Schema) == 0 && r.RanOnMySQL {
			text += "-- This step needs no new table or column.\n"
		} else if len(h.Schema) == 0 {
			text += "-- No statement is known for this step. Only a rehearsal with --mysql compares the schemas of the releases.\n"
		}
		text += fmt.Sprintf("-- End of step %d\n", i+1)
	}
	return text
}
