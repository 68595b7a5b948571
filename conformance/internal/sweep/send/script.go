package send

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// commands returns a line of a shell script for each request of the attempt.
func (a *Attempt) commands(c *testcase.Case) (all []string) {
	for i, request := range a.sent {
		line, isComment := a.ScriptLine(request)
		if isComment {
			all = append(all, line)
			continue
		}

		line = a.usingYields(request.Route, line)
		switch sender := a.senders[i]; {
		case sender != "":
			who := &testcase.Caller{Name: sender, HasAccount: sender == loggedIn}
			line = "(TOKEN=" + tokenInScript(who) + "; " + line + ")"
		case i < a.request && c.Form == testcase.Sequence && request.Route.Name == "login":
			line = assignment(loggedIn, "TOKEN=; "+line, "accessToken")
		case i < a.request:
			line = keepingAnswer(request.Route, line)
		case request.Route.Name == "login": // with a token, Nacos does not look at the password
			line = "(TOKEN=; " + line + ")"
		case i == a.request && c.Caller != nil && !a.Whole.IsBlocked:
			line = "(TOKEN=" + tokenInScript(c.Caller) + "; " + line + ")"
		}

		if c.Form != testcase.NextRead || i < a.request {
			line += a.pauseAfter(i)
		}
		all = append(all, line)
	}
	return all
}

// ScriptLine returns a request without secrets. A request that curl cannot send is a comment.
func (a *Attempt) ScriptLine(request operations.Request) (line string, isComment bool) {
	const longest = 20_000
	command := request.Command()
	if request.Route.API == operations.GRPC || len(command) > longest {
		return "# " + a.printable(command), true
	}
	return strings.NewReplacer(a.run.secret, "***", strings.ToUpper(a.run.secret), "***").Replace(command), false
}

// pauseAfter returns the command that lets a write take effect before another operation depends on it, or "".
func (a *Attempt) pauseAfter(i int) string {
	if i+1 == a.sentBeforeRestart {
		return "; echo 'Restart the server, and press Enter.'; read -r _"
	}
	if wait := a.waits[i]; wait > 0 {
		return "; " + testcase.SleepCommand(wait)
	}

	r := a.sent[i].Route
	if !r.IsWrite() || i+1 == len(a.sent) {
		return ""
	}

	switch next := a.sent[i+1].Route; {
	case next.Name == r.Name && i+1 != a.request:
		return ""
	case r.Area.Name == operations.AuthArea:
		return fmt.Sprintf("; sleep %d", reloadTime/time.Second)
	}
	return "; sleep 1"
}

func tokenInScript(who *testcase.Caller) string {
	switch {
	case who.HasAccount:
		return "$" + who.Name
	case who.Name == "forger":
		return "forged"
	}
	return ""
}

// keepingAnswer makes a step of the set-up store the token or the id that later requests need.
func keepingAnswer(r *operations.Route, command string) string {
	for _, who := range append([]testcase.Caller{testcase.Grantee}, testcase.Callers...) {
		if r.Name == "login" && strings.Contains(command, "tck-"+who.Name+"-") {
			return assignment(who.Name, "TOKEN=; "+command, "accessToken")
		}
	}
	for variable, property := range r.Yields {
		if property == "id" {
			return assignment(variable, command, property)
		}
	}
	return command
}

// assignment returns a command that stores a property of the answer to another command.
func assignment(variable, command, property string) string {
	return fmt.Sprintf(`%s=$(%s | grep -o '"%s":[^,}]*' | head -n 1 | cut -d: -f2 | tr -d '" ')`, variable, command, property)
}

// settingsInScript returns comments with the settings of a further server.
func settingsInScript(server *engine.Server) []string {
	lines := []string{"# Start a new server with these settings:"}
	for _, name := range slices.Sorted(maps.Keys(server.Properties)) {
		lines = append(lines, "#   "+name+"="+server.Properties[name])
	}
	for _, path := range slices.Sorted(maps.Keys(server.Files)) {
		lines = append(lines, "#   the file "+path+": "+server.Files[path])
	}
	return lines
}

// rowVariables are the yields with the id of a row, which each server chooses itself.
var rowVariables = []string{"configId", "historyId"}

// rowID matches the ids that usingYields replaces. Any other text of a server could include a quote of the command.
var rowID = regexp.MustCompile(`^\w+$`)

// usingYields replaces the ids of rows by the variables that keepingAnswer has set. The ids are in a query or in JSON, within single quotes.
func (a *Attempt) usingYields(r *operations.Route, command string) string {
	for _, variable := range rowVariables {
		for _, key := range r.Parameters {
			p := r.Area.Parameters[key]
			takesID := strings.Contains(p.OrdinaryValue()+strings.Join(p.Values.Valid, ""), "{"+variable+"}")
			if !takesID || !rowID.MatchString(a.Variables[variable]) {
				continue
			}

			id := regexp.MustCompile(`([?&]` + regexp.QuoteMeta(r.NameOf(key)) + `=(?:\d+%2C)*|Id":")` + regexp.QuoteMeta(a.Variables[variable]) + `\b`)
			command = id.ReplaceAllString(command, `${1}'"$$`+variable+`"'`)
		}
	}
	return command
}
