package runbook

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"io"
	"maps"
	"math/big"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// WriteTrialSettings reads what a node will start with, as the functions of a runbook print it, and writes the properties for the trial
// of a version. They have only local settings, and a random value in place of each secret. The functions read these comments:
//
//	#say TEXT               a line for the operator
//	#refused TEXT           a setting that the trial does not get, and that would break the node
//	#login                  authentication is on
//	#probe NAME URL TARGET  a probe of the pod, and where the trial must answer it; the URL is "-" if the trial cannot
func WriteTrialSettings(out io.Writer, in io.Reader, version string) error {
	n, err := readNextNode(in, version)
	if err != nil {
		return err
	}

	local, leftOut := n.localSettings()
	secret := upgradefacts.TokenSecretProperty(version)
	if _, isSet := local[secret]; !isSet && release.Compare(version, "2.2.1") < 0 && version != "2.2.0.1" {
		local[secret] = rand.Text() + rand.Text() // the live nodes have the default in the jar
	}

	var lines []string
	for _, name := range slices.Sorted(maps.Keys(local)) {
		lines = append(lines, propertyEscapes.Replace(name)+"="+propertyEscapes.Replace(local[name]))
	}

	lines = append(lines, fmt.Sprintf("#say Settings in the trial: %d, with random values for secrets.", len(local)))
	if len(leftOut) > 0 {
		lines = append(lines, "#say Left out, and so not tried: "+strings.Join(leftOut, ", "))
	}
	if n.usesRunning {
		lines = append(lines, "#say WARNING: some settings could be read only in the running container, which may not show your latest changes.")
	}
	if asksForLogin(local, version) {
		lines = append(lines, "#login")
	}
	lines = append(lines, n.refusedLines(version)...)
	lines = append(lines, n.probeLines(version)...)

	_, err = fmt.Fprintln(out, strings.Join(lines, "\n"))

	return err
}

var propertyEscapes = strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\r", `\r`, "\t", `\t`, "\f", `\f`, " ", `\ `, "\x00", `\u0000`)

var (
	// printableName does not match the rest of a secret whose line was broken.
	printableName = regexp.MustCompile(`^([\w-]+(\.[\w\[\]-]+)+|[A-Z_]+(_\d+)?|[a-zA-Z]{1,20})$`)
	// serverVariable tells the settings in an environment from the other variables.
	serverVariable = regexp.MustCompile(`(?i)^(spring|nacos|server|management|db|mysql)[_.]`)
)

// localSettings returns the properties of the trial, and the names of all other settings.
func (n *nextNode) localSettings() (local spring.Properties, leftOut []string) {
	local = spring.Properties{}
	isUsed := map[string]bool{}

	for _, name := range n.server.AllNames() {
		v := n.server.Value(name)
		if !v.IsLocal() || !v.IsSet() {
			leftOut = append(leftOut, name)
			continue
		}

		local[name] = v.Text
		if setting, _ := upgradefacts.FindProperty(name); setting.IsSecret {
			local[name] = strings.Map(randomOfKind, v.Text)
		}
		for _, variable := range v.Variables {
			isUsed[variable] = true
		}
	}

	for name, v := range n.server.Node.Variables {
		if serverVariable.MatchString(name) && !isUsed[name] && !v.IsImplicit && !strings.HasPrefix(name, "NACOS_TCK_") {
			leftOut = append(leftOut, name)
		}
	}
	for _, file := range n.server.UnusedFiles() {
		leftOut = append(leftOut, path.Base(file))
	}

	for i, name := range leftOut {
		v := n.server.Value(name)
		isLoneWord := v.Origin == deployment.FromFile && !strings.Contains(name, ".") && strings.Trim(v.Text, "= ") == ""
		if isLoneWord || !printableName.MatchString(name) {
			leftOut[i] = "(a name that can be part of a secret)"
		}
	}
	slices.Sort(leftOut)

	return local, slices.Compact(leftOut)
}

// refusedLines judges with the table what the trial cannot prove. No command corrects a mounted file or a variable.
func (n *nextNode) refusedLines(version string) (lines []string) {
	for _, name := range n.server.AllNames() {
		setting, isKnown := upgradefacts.FindProperty(name)
		v := n.server.Value(name)
		isOverridden := setting.OverriddenBy != "" && n.value(setting.OverriddenBy, "") != ""
		if !isKnown || setting.IsLocal || isOverridden || v.IsPartial {
			continue
		}

		reading, isRead := setting.In(version)
		_, isValid := reading.Read(v.Text)
		isAlwaysUsed := isRead && len(reading.If) == 0 && reading.Needs == ""
		switch {
		case n.needsNewName(setting, v.Text, version):
			lines = append(lines, fmt.Sprintf("#refused %s: rename it to %s", setting.Name, setting.Renamed.To))
		case isAlwaysUsed && !isValid && reading.Invalid == upgradefacts.StopsStart:
			lines = append(lines, fmt.Sprintf("#refused %s: expected %s", setting.Name, reading.Expected()))
		}
	}

	return lines
}

// needsNewName reports whether an old name stops the console, or loses a value that the deployment needs.
func (n *nextNode) needsNewName(setting upgradefacts.Setting, text, version string) bool {
	renamed := setting.Renamed
	switch {
	case !renamed.IsBetween("", version):
		return false
	case renamed.Old == upgradefacts.OldIsFatal:
		return cmp.Or(n.value("nacos.deployment.type", ""), "merged") == "merged"
	}

	return renamed.Old == upgradefacts.OldIsIgnored && setting.IsVital && text != "" && n.value(renamed.To, "") == ""
}

// characterKinds are the sets within which no decoder of Nacos makes a difference.
var characterKinds = []string{
	"abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "0123456789", "+/", "-", "_", "=",
}

// randomOfKind returns a random character that is as valid in a secret as c, and has as many bytes. So the trial judges a secret without
// knowing it, and its tokens are worthless. That matters because Nacos opens its ports of gRPC and Raft on all interfaces.
func randomOfKind(c rune) rune {
	below := func(limit int) rune {
		number, _ := rand.Int(rand.Reader, big.NewInt(int64(limit))) // that reader never fails
		return rune(number.Int64())
	}

	kind := "!%&*.^|~" // no placeholder begins with these signs
	at := slices.IndexFunc(characterKinds, func(each string) bool { return strings.ContainsRune(each, c) })
	switch {
	case at >= 0:
		kind = characterKinds[at]
	case c <= ' ':
		return c
	case c >= 0x10000:
		return 0x20000 + below(0x1000)
	case c >= 0x800:
		return 0x4e00 + below(0x1000)
	case c >= 0x80:
		return 0xc0 + below(0x40)
	}

	return rune(kind[below(len(kind))])
}

func asksForLogin(p spring.Properties, version string) bool {
	isOn := func(name string, byDefault bool) bool {
		text, isSet := p.Lookup(name)
		return (byDefault && !isSet) || slices.Contains([]string{"true", "on", "yes", "1"}, strings.ToLower(strings.TrimSpace(text)))
	}

	ofAdministrators := isOn("nacos.core.auth.admin.enabled", true) || isOn("nacos.core.auth.console.enabled", true)

	return isOn("nacos.core.auth.enabled", release.Compare(version, "3.3.0") >= 0) || (ofAdministrators && release.Compare(version, "3.0.0") >= 0)
}
