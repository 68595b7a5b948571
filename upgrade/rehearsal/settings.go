package rehearsal

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// ofRehearsal matches the properties that the nodes of a rehearsal get from nacos-tck, or that lead to other systems.
var ofRehearsal = regexp.MustCompile(`(?i)ldap|oidc|tls|ssl|port(\.offset)?$|(dir|path|host|address|ip)$|snowflake|standalone|storage|` +
	`deployment|^nacos\.console\.|^nacos\.plugin\.auth\.|^nacos\.core\.auth\.(enabled|admin|console|system|server)|secret`)

// canCopy is false for a property with which the rehearsal could reach the systems or files of the original.
func canCopy(name, value string) bool {
	isLocation := strings.Contains(value, "://") || strings.HasPrefix(value, "file:")
	isSecret := len(redact.In(name+"="+value)) > 0
	return !isLocation && !isSecret && !dist.IsOfInstallation(name) && !ofRehearsal.MatchString(name)
}

// takes reports whether the servers get a setting. Variables and options can lead anywhere, so the table must know them as local.
func (i *imitation) takes(v deployment.Value) bool {
	isPlainLine := v.Origin == deployment.FromFile && len(v.Variables)+len(v.Properties) == 0 && !v.IsPartial
	return canCopy(v.Name, v.Text) && (v.IsLocal() || (isPlainLine && i.spec.Kind() == target.Distribution))
}

// divideSettings returns the values that the servers get, and the names of the user's other settings.
func (i *imitation) divideSettings() (copied []deployment.Value, omitted []string) {
	variables := maps.Clone(i.server.Node.Variables)

	for _, name := range i.server.AllNames() {
		switch v := i.server.Value(name); {
		case !v.IsChosen() || (strings.Trim(v.Text, "= ") == "" && !v.IsPartial):
		case i.takes(v):
			copied = append(copied, v)
			for _, used := range v.Variables {
				delete(variables, used)
			}
		case v.Origin != deployment.FromImage && v.Origin != deployment.FromScript: // their variables are listed
			omitted = append(omitted, name)
		}
	}

	maps.DeleteFunc(variables, func(name string, v deployment.Variable) bool {
		_, isKnown := upgradefacts.FindSetting(name)
		return v.IsImplicit || (!isKnown && strings.Trim(i.server.Variable(name).Text, "= ") == "") // such a line can be the rest of a secret
	})
	return copied, append(omitted, slices.Sorted(maps.Keys(variables))...)
}

func (i *imitation) copyProperties() {
	switch kind := i.spec.Kind(); {
	case i.home == nil && kind == target.Distribution:
		i.differs("The servers have the shipped properties; --home gives them yours.")
		return
	case i.home == nil:
		return
	case kind != target.Distribution && kind != target.Image:
		i.differs("The servers do not have the properties of --home: only official distributions and images get them.")
		return
	}

	copied, omitted := i.divideSettings()
	for _, v := range slices.Backward(copied) {
		i.set(v.Name, strings.TrimSpace(v.Text))
	}

	if i.spec.Kind() == target.Distribution && i.spec.ContextPath == "" && !slices.ContainsFunc(i.spec.Properties, isContextPath) {
		i.spec.ContextPath = i.contextPath()
	}

	if system := strings.TrimSpace(i.server.Value("nacos.core.auth.system.type").Text); i.needsLogin() && system != "" && system != "nacos" {
		i.differs("Your users log in through %s, and here with passwords that Nacos stores.", system)
	}
	if len(omitted) > 0 {
		i.differs("The servers have %d properties of --home, but not those that can name your addresses, files, database and login: %s.",
			len(copied), strings.Join(omitted, ", "))
	}
}

var variableSeparators = strings.NewReplacer(".", "_", "-", "_")

// set gives the servers a setting in the form that Nacos reads. The user's flags win, as the last entry with a name.
func (i *imitation) set(name, text string) {
	row, _ := upgradefacts.FindProperty(name)

	switch {
	case i.spec.Kind() == target.Image:
		variables := map[string]string{cmp.Or(row.VariableIn(i.server.Version), strings.ToUpper(variableSeparators.Replace(name))): text}
		maps.Copy(variables, i.spec.Env)
		i.spec.Env = variables
	case row.ReadFrom != upgradefacts.ReadBySpring:
		i.spec.JVMOptions = slices.Concat([]string{"-D" + name + "=" + text}, i.spec.JVMOptions)
	default:
		i.spec.Properties = slices.Concat([]string{name + "=" + text}, i.spec.Properties)
	}
}

func isContextPath(property string) bool {
	return strings.Contains(spring.Canonical(property), "contextpath=")
}

// leavePlatformUnset keeps the rehearsal's own database from hiding that the user's cluster names no platform.
func (i *imitation) leavePlatformUnset() {
	isOfficial := i.spec.Kind() == target.Distribution || i.spec.Kind() == target.Image
	if i.server == nil || !isOfficial || i.spec.MySQL == "" || i.spec.Nodes < 2 {
		return
	}

	// A server that would not run as it is gets its platform from elsewhere.
	if i.facts().Storage.Is(deployment.MySQL) && i.server.Node.At(upgradefacts.UsualVersion).Facts.Storage.Is(deployment.Unnamed) {
		i.set("spring.datasource.platform", "")
		i.set("spring.sql.init.platform", "")
		i.lacksPlatform = true
	}
}

func (i *imitation) compareFacts() {
	mode := i.facts().Mode
	if len(i.nodes) == 0 && ((mode.Is(deployment.Standalone) && i.spec.Nodes > 1) || (mode.Is(deployment.Cluster) && i.spec.Nodes == 1)) {
		i.differs("The number of nodes is %d, but the mode of --home is %s; --nodes sets it.", i.spec.Nodes, mode.Value)
	}

	for _, f := range i.facts().All() {
		if f.DependsOn != "" && len(i.nodes) == 0 {
			i.differs("--home does not show the %s without %s.", f.Name, f.DependsOn)
		}
	}
}

// hiddenProblems names the problems of the user's settings in a step, where the rehearsal may have settings of its own.
func (o original) hiddenProblems(from, to string) (lines []string) {
	older, fromErr := plan.ParseRelease(from)
	newer, toErr := plan.ParseRelease(to)
	if o.home == nil || fromErr != nil || toErr != nil {
		return nil
	}

	for _, f := range plan.SettingsProblems(o.home, older, newer) {
		if f.ID != plan.MissingPlatform || !o.lacksPlatform {
			lines = append(lines, fmt.Sprintf("The rehearsal's own settings can hide a problem of yours: %s Found: %s.", f.Title, f.Evidence))
		}
	}
	return lines
}
