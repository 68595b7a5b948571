package runbook

import (
	"fmt"
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// Recheck repeats the plan's check before a node stops. It judges the schema, or without a schema the records of readNextNode on the
// input. It writes the problems that remain, and reports whether there are none.
func Recheck(out io.Writer, in io.Reader, schema map[string]string, from, to plan.Release) (passes bool, err error) {
	var problems []plan.Finding
	var statements []string

	if schema != nil {
		problems, statements = plan.RecheckSchema(schema, from, to)
	} else {
		n, err := readNextNode(in, to.Exact())
		if err != nil {
			return false, err
		}
		problems = plan.RecheckSettings(n.running, n.server.Node, from, to)
	}

	var text strings.Builder
	for _, f := range problems {
		fmt.Fprintf(&text, "problem  %s\n  found  %s\n  next   %s\n", f.Title, plaintext.Line(f.Evidence), f.Next)
	}
	for _, statement := range statements {
		fmt.Fprintf(&text, "%s;\n", plaintext.Line(statement))
	}

	_, err = io.WriteString(out, text.String())
	return len(problems) == 0, err
}

// recheck returns the commands that repeat the plan's check for a node. options are what its start adds to JAVA_OPT.
func (h hop) recheck(options string) string {
	return chain(
		"check_settings "+h.oldVersion+" "+h.newVersion+" "+h.name("settings")+when(options != "", " "+shellWord(options)),
		when(h.HasDatabase, unless("is_away_from_database "+h.dumpFile(), h.checkTables())))
}

func (h hop) checkTables() string {
	return "check_tables " + h.oldVersion + " " + h.newVersion + " " + h.name("tables")
}

// hasSchemaStep reports whether the tables are changed or checked before the first node.
func (h hop) hasSchemaStep() bool { return h.HasDatabase || len(h.Schema) > 0 }
