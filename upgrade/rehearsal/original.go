package rehearsal

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// original is what is known about the deployment that a rehearsal imitates.
type original struct {
	// nodes and storage are those of the snapshot.
	nodes   []seed.Node
	storage string
	// home and server are nil without --home.
	home                      *plan.Home
	server                    *deployment.Server
	clientsLogIn, adminsLogIn bool
	// lacksPlatform is true if the servers of the rehearsal name no platform either.
	lacksPlatform bool
}

// newOriginal takes the first version of the rehearsal, as far as its name shows it, for a deployment without a version.
func newOriginal(s snapshot.Snapshot, home *plan.Home, firstVersion string) original {
	o := original{home: home}
	if about := s.Seed.Snapshot; about != nil {
		o.nodes = about.Nodes
		o.storage = about.Storage
	}
	if home != nil {
		node := plan.NodesOf(home)[0]
		node.Mode = cmp.Or(s.About().Mode, node.Mode)
		if o.storage == snapshot.EmbeddedStorage {
			node.Storage = deployment.Embedded
		}
		o.server = node.At(cmp.Or(release.Name(s.Version()), node.Version(), firstVersion, upgradefacts.UsualVersion))
	}

	var isKnown bool
	o.clientsLogIn, o.adminsLogIn, isKnown = s.Logins()
	if !isKnown { // the running servers outrank their files
		o.clientsLogIn = o.facts().Authentication.Value == deployment.On
		o.adminsLogIn = o.clientsLogIn
	}
	return o
}

func (o original) needsLogin() bool { return o.clientsLogIn || o.adminsLogIn }

// facts is empty without --home.
func (o original) facts() deployment.Facts {
	if o.server == nil {
		return deployment.Facts{}
	}
	return o.server.Facts
}

// database returns the kind of the external database, or "".
func (o original) database() string {
	switch kind := o.facts().Storage.Value; kind {
	case deployment.Embedded:
		return ""
	case deployment.Unnamed:
		return deployment.MySQL
	default:
		return kind
	}
}

func (o original) contextPath() string {
	if o.server == nil {
		return "/nacos"
	}
	return o.server.ContextPath()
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
	i.leavePlatformUnset()
	i.compareFacts()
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

// copyStorage takes an external database for MySQL, unless the properties name another kind.
func (i *imitation) copyStorage() {
	database := i.database()
	hasDatabase := i.spec.MySQL != "" || i.spec.NamesDatabase()

	switch { // the running servers outrank their files
	case i.storage == snapshot.EmbeddedStorage || (i.storage == "" && i.facts().Storage.Is(deployment.Embedded)):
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
