package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

// judgeVariable is certain only if the value surely reaches the server.
func (u transition) judgeVariable(name string) Setting {
	v := u.valueOf(u.after.Variable(name))
	old, wasRead := upgradefacts.FindVariable(name, u.from.inTable())
	row, isRead := upgradefacts.FindVariable(name, u.to.inTable())
	if _, isKnown := upgradefacts.FindSetting(name); !isKnown && !wasRead && !isRead {
		return unknownSetting(name, v.raw, v.file)
	}

	if s, isFatal := u.judgeFatalName(row, v); isFatal {
		return s
	}

	judge := func(u transition) Setting {
		return u.compare(row, u.use(old, u.from, v.raw), u.use(row, u.to, v.raw), v)
	}

	isTemplate := strings.Contains(v.raw, "$") // a manifest for envsubst
	if isTemplate {
		v = value{name: name, file: v.file, isSet: true, doubt: "depends on another variable"}
	}

	s := judge(u)
	used := u.property(row.Name)
	isUsed := isRead && used.doubt == "" && used.raw == v.raw && v.raw != ""
	isComplete := u.knowsAllSources() == yes

	switch {
	case isComplete && s.Verdict == Refused && !slices.Contains(u.after.Value(row.Name).Variables, name):
		s = verdict(Unchanged, "no property takes its value")
	case !isComplete && (!isUsed || s.matters != yes):
		u.Home = nil // the container can have more variables, which decide whether the value is used
		s = judge(u)
		v.doubt = cmp.Or(v.doubt, "if the container uses it")
	}

	return s.of(row, v, v.file)
}

// judgeVariables leaves out the variables of Services that have nothing to do with Nacos.
func (u transition) judgeVariables() (all []Setting) {
	variables := u.after.Node.Variables
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		s := u.judgeVariable(name)
		if !u.corrected[name] && (!variables[name].IsImplicit || s.matters != no) {
			all = append(all, s)
		}
	}
	return all
}

// missingVariables finds what the new image demands, whatever the properties say.
func missingVariables(u transition, _ []string) (all []cause) {
	if u.Home == nil {
		return nil
	}

	for _, variable := range u.after.MissingVariables() {
		wanted := u.wanted(variable.Name)
		if row, _ := upgradefacts.FindVariable(variable.Name, u.to.inTable()); u.property(row.Name).text != "" {
			wanted = valueOfOther(row.Name)
		}

		c := cause{name: variable.Name, edits: u.setVariable(variable.Name, wanted)}
		c.holds, c.evidence = u.valueOf(variable).judge(true, "is not set")
		if u.isSeenRunning() && len(u.before.MissingVariables()) > 0 {
			c.holds = maybe
			c.evidence += holdsForOldVersion
		}
		all = append(all, c)
	}
	return all
}
