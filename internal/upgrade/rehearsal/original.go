package rehearsal

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/dist"
	"github.com/nacos-tck/nacos-tck/internal/launch/mysql"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// original is what is known about the deployment that a rehearsal imitates.
type original struct {
	// nodes and storage are those of the snapshot.
	nodes   []seed.Node
	storage string
	// home is nil without --home.
	home                      *plan.Home
	clientsLogIn, adminsLogIn bool
}

func newOriginal(s snapshot.Snapshot, home *plan.Home) original {
	o := original{home: home}
	if about := s.Seed.Snapshot; about != nil {
		o.nodes = about.Nodes
		o.storage = about.Storage
	}
	var isKnown bool
	o.clientsLogIn, o.adminsLogIn, isKnown = s.Logins()
	if !isKnown { // the running servers outrank their files
		o.clientsLogIn = strings.EqualFold(o.property("nacos.core.auth.enabled"), "true")
		o.adminsLogIn = o.clientsLogIn
	}
	return o
}

func (o original) needsLogin() bool { return o.clientsLogIn || o.adminsLogIn }

// property returns the value of the first of the names that has one.
func (o original) property(names ...string) string {
	if o.home == nil {
		return ""
	}
	properties := spring.Properties(o.home.Properties)
	for _, name := range names {
		text, _ := properties.Lookup(name)
		if value, _ := properties.Resolve(text); strings.TrimSpace(value) != "" {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// database returns the kind of the external database, or "".
func (o original) database() string {
	kind := o.property("nacos.plugin.datasource-dialect.type", "spring.sql.init.platform", "spring.datasource.platform")
	if kind = strings.ToLower(strings.Trim(kind, `"`)); kind == "derby" {
		return ""
	}
	return kind
}

func (o original) contextPath() string {
	return cmp.Or(o.property("nacos.server.contextPath", "server.servlet.context-path"), "/nacos")
}

// imitation makes the servers of a rehearsal like the original, where the user has not chosen otherwise.
type imitation struct {
	original
	spec target.Spec
	// differences say what remains unlike the original.
	differences []string
}

func imitate(o original, s target.Spec) imitation {
	i := imitation{original: o, spec: s}
	i.copyLogin()
	i.copyProperties()
	i.copyStorage()
	if count := len(o.nodes); count > 0 && count != s.Nodes {
		i.differs("The number of nodes is %d, but %d in the snapshot; --nodes sets it. A single server can lose what a cluster keeps.",
			s.Nodes, count)
	}
	return i
}

func (i *imitation) differs(format string, args ...any) {
	i.differences = append(i.differences, fmt.Sprintf(format, args...))
}

// copyLogin leaves reference servers to target.Options.Authentication.
func (i *imitation) copyLogin() {
	kind := i.spec.Kind()
	switch {
	case !i.needsLogin() || i.spec.User != "":
		return
	case kind == target.Command:
		i.differs("Your servers need a login. Authentication is off here, unless your commands turn it on: then add --user.")
		return
	case kind != target.Reference:
		i.spec.User = launch.Administrator
		i.spec.Password = launch.InitialPassword // releases before 2.4 start with no other
	}
	switch {
	case i.clientsLogIn:
	case kind == target.Distribution:
		i.spec.Properties = slices.Concat([]string{"nacos.core.auth.enabled=false"}, i.spec.Properties)
	default:
		i.differs("Clients need a login here. On your servers, only administrators do.")
	}
}

// ofRehearsal matches the properties that the nodes of a rehearsal get from nacos-tck, or that lead to other systems.
var ofRehearsal = regexp.MustCompile(`(?i)ldap|oidc|tls|ssl|port(\.offset)?$|(dir|path|host|address|ip)$|snowflake|standalone|storage|` +
	`deployment|^nacos\.console\.|^nacos\.plugin\.auth\.|^nacos\.core\.auth\.(enabled|admin|console|system|server)|secret`)

// canCopy is false for a property with which the rehearsal could reach the systems or files of the original.
func canCopy(name, value string) bool {
	isLocation := strings.Contains(value, "://") || strings.HasPrefix(value, "file:")
	isSecret := len(redact.In(name+"="+value)) > 0
	return !isLocation && !isSecret && !dist.IsOfInstallation(name) && !ofRehearsal.MatchString(name)
}

func (i *imitation) copyProperties() {
	switch {
	case i.home == nil && i.spec.Kind() == target.Distribution:
		i.differs("The servers have the shipped properties; --home gives them yours.")
		return
	case i.home == nil:
		return
	case i.spec.Kind() != target.Distribution:
		i.differs("The servers do not have the properties of --home: only official distributions get them. An image takes --env.")
		return
	}
	var copied, omitted []string
	for _, name := range slices.Sorted(maps.Keys(i.home.Properties)) {
		switch value := i.property(name); {
		case value == "":
		case canCopy(name, value):
			copied = append(copied, name+"="+value)
		default:
			omitted = append(omitted, name)
		}
	}
	i.spec.Properties = slices.Concat(copied, i.spec.Properties) // the last one with a name decides
	if i.spec.ContextPath == "" && !slices.ContainsFunc(i.spec.Properties, isContextPath) {
		i.spec.ContextPath = i.contextPath()
	}
	if system := i.property("nacos.core.auth.system.type"); i.needsLogin() && system != "" && system != "nacos" {
		i.differs("Your users log in through %s, and here with passwords that Nacos stores.", system)
	}
	if len(omitted) > 0 {
		i.differs("The servers have %d properties of --home, but not those for your addresses, files, database and login: %s.",
			len(copied), strings.Join(omitted, ", "))
	}
}

func isContextPath(property string) bool {
	return strings.Contains(spring.Canonical(property), "contextpath=")
}

// copyStorage takes an external database for MySQL, unless the properties name another kind.
func (i *imitation) copyStorage() {
	database := i.database()
	hasDatabase := i.spec.MySQL != "" || i.spec.NamesDatabase()

	switch { // the running servers outrank their files
	case i.storage == snapshot.EmbeddedStorage:
		if hasDatabase {
			i.differs("Your servers use embedded storage, and these a database, which upgrades differently.")
		}
	case database != "":
		i.copyDatabase("the database "+database, database == "mysql")
	case i.storage == snapshot.ExternalStorage:
		i.copyDatabase("an external database", true)
		if i.spec.MySQL != "" && !hasDatabase {
			i.differs("The snapshot does not name your database, so these servers use MySQL. For another database, set it with --property.")
		}
	case len(i.nodes) > 0 && i.home == nil && !hasDatabase && i.spec.Kind() == target.Distribution:
		i.differs("The snapshot does not show the storage. If your servers use MySQL, add --mysql start: embedded storage upgrades differently.")
	}
}

func (i *imitation) copyDatabase(description string, isMySQL bool) {
	kind := i.spec.Kind()
	switch {
	case i.spec.NamesDatabase() || (isMySQL && i.spec.MySQL != ""):
	case isMySQL && kind == target.Distribution && mysql.Installed() != "":
		i.spec.MySQL = target.StartMySQL
	case kind == target.Reference:
		i.differs("Your servers use %s. Reference servers have none.", description)
	case i.spec.MySQL == "":
		i.differs("Your servers use %s. Without --mysql, these may use embedded storage, which upgrades differently.", description)
	default:
		i.differs("Your servers use %s, and these MySQL. The statements in the runbook are for MySQL.", description)
	}
}

// otherVersion describes a first version that is not that of the snapshot, or returns "".
func (o original) otherVersion(started string) string {
	if len(o.nodes) == 0 || o.nodes[0].Version == "" || release.Compare(o.nodes[0].Version, started) == 0 {
		return ""
	}
	return fmt.Sprintf("The rehearsal begins on version %s, but the snapshot is of %s.", started, o.nodes[0].Version)
}
