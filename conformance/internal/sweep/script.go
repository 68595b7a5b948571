package sweep

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
)

// commands returns a line of a shell script for each request of the attempt.
func (a *attempt) commands(c *testCase) (all []string) {
	for i, request := range a.sent {
		line, isComment := a.scriptLine(request)
		if isComment {
			all = append(all, line)
			continue
		}

		line = a.usingYields(request.Route, line)
		switch sender := a.senders[i]; {
		case sender != "":
			who := caller{name: sender, hasAccount: sender == loggedIn}
			line = "(TOKEN=" + who.tokenInScript() + "; " + line + ")"
		case i < a.request && c.isSequence && request.Route.Name == "login":
			line = assignment(loggedIn, "TOKEN=; "+line, "accessToken")
		case i < a.request:
			line = keepingAnswer(request.Route, line)
		case request.Route.Name == "login": // with a token, Nacos does not look at the password
			line = "(TOKEN=; " + line + ")"
		case i == a.request && c.caller != nil && !a.whole.IsBlocked:
			line = "(TOKEN=" + c.caller.tokenInScript() + "; " + line + ")"
		}
		all = append(all, line+a.pauseAfter(i))
	}
	return all
}

// scriptLine returns a request without secrets. A request that curl cannot send is a comment.
func (a *attempt) scriptLine(request description.Request) (line string, isComment bool) {
	const longest = 20_000
	command := request.Command()
	if request.Route.API == description.GRPC || len(command) > longest {
		return "# " + a.printable(command), true
	}
	return strings.NewReplacer(a.secret, "***", strings.ToUpper(a.secret), "***").Replace(command), false
}

// pauseAfter returns the command that lets a write take effect before another operation depends on it, or "".
func (a *attempt) pauseAfter(i int) string {
	if wait := a.waits[i]; wait > 0 {
		return "; " + sleepCommand(wait)
	}

	r := a.sent[i].Route
	if !r.IsWrite() || i+1 == len(a.sent) {
		return ""
	}

	switch next := a.sent[i+1].Route; {
	case next.Name == r.Name && i+1 != a.request:
		return ""
	case r.Area.Name == description.AuthArea:
		return fmt.Sprintf("; sleep %d", reloadTime/time.Second)
	}
	return "; sleep 1"
}

func (who *caller) tokenInScript() string {
	switch {
	case who.hasAccount:
		return "$" + who.name
	case who.name == "forger":
		return "forged"
	}
	return ""
}

// keepingAnswer makes a step of the set-up store the token or the id that later requests need.
func keepingAnswer(r *description.Route, command string) string {
	for _, who := range callers {
		if r.Name == "login" && strings.Contains(command, "tck-"+who.name+"-") {
			return assignment(who.name, "TOKEN=; "+command, "accessToken")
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
func (a *attempt) usingYields(r *description.Route, command string) string {
	for _, variable := range rowVariables {
		for _, key := range r.Parameters {
			p := r.Area.Parameters[key]
			takesID := strings.Contains(p.OrdinaryValue()+strings.Join(p.Values.Valid, ""), "{"+variable+"}")
			if !takesID || !rowID.MatchString(a.variables[variable]) {
				continue
			}

			id := regexp.MustCompile(`([?&]` + regexp.QuoteMeta(r.NameOf(key)) + `=(?:\d+%2C)*|Id":")` + regexp.QuoteMeta(a.variables[variable]) + `\b`)
			command = id.ReplaceAllString(command, `${1}'"$$`+variable+`"'`)
		}
	}
	return command
}
