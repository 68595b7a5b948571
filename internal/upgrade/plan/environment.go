package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// judgeVariable is certain only if the value surely reaches the server.
func (u transition) judgeVariable(name string) Setting {
	v := u.valueOf(u.after.Variable(name))
	old, wasRead := upgrade.FindVariable(name, u.from.inTable())
	row, isRead := upgrade.FindVariable(name, u.to.inTable())
	if _, isKnown := upgrade.FindSetting(name); !isKnown && !wasRead && !isRead {
		return unknownSetting(name, v.raw, v.file)
	}

	judge := func(u transition) Setting {
		if next := row.Renamed; next.Old == upgrade.OldIsFatal && next.IsBetween(u.from.inTable(), u.to.inTable()) {
			return verdict(Renamed, "its new name is %s", next.To).raises(hasFatalName, yes)
		}

		return u.compare(row, u.use(old, u.from, v.raw), u.use(row, u.to, v.raw), v)
	}

	isTemplate := strings.Contains(v.raw, "$") // a manifest for envsubst
	if isTemplate {
		v = value{name: name, file: v.file, isSet: true, doubt: "depends on another variable"}
	}

	s := judge(u)
	used := u.property(row.Name)
	isUsed := isRead && used.doubt == "" && used.raw == v.raw && v.raw != ""
	if !isUsed || s.matters != yes {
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
func missingVariables(u transition, _ []string) (truth, string) {
	if u.Home == nil {
		return no, ""
	}

	worst := no
	var all []string
	for _, variable := range u.after.MissingVariables() {
		isMissing, evidence := u.valueOf(variable).judge(true, "is not set")
		worst = max(worst, isMissing)
		all = append(all, evidence)
	}

	if len(u.before.MissingVariables()) > 0 {
		return min(worst, maybe, truthOf(u.first)), strings.Join(all, "; ") + holdsForOldVersion
	}
	return worst, strings.Join(all, "; ")
}
