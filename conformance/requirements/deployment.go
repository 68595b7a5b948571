package requirements

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
)

// Condition is a fact about a deployment on which a defect or a value depends.
type Condition string

// The conditions that the catalogue can name.
const (
	Single          Condition = "single"           // the server runs standalone
	Cluster         Condition = "cluster"          // the server is a node of a cluster
	EmbeddedStorage Condition = "embedded-storage" // the configurations are in Derby
	ExternalStorage Condition = "external-storage" // the configurations are in a database that all nodes share
	MySQL           Condition = "mysql"            // the configurations are in MySQL or MariaDB
	OtherDatabase   Condition = "other-database"   // the configurations are in any other database, such as PostgreSQL
	Authentication  Condition = "authentication"   // at least one API asks for a login
	NoLogin         Condition = "no-login"         // no API is known to ask for one
	OpenToClients   Condition = "open-to-clients"  // the v3 API for clients asks for none
)

var conditions = []Condition{Single, Cluster, EmbeddedStorage, ExternalStorage, MySQL, OtherDatabase, Authentication, NoLogin, OpenToClients}

// Deployment says for each condition whether a server meets it. It lacks the conditions that the server does not show.
type Deployment map[Condition]bool

// DeploymentOf asks the nodes of a target. It only reads.
func DeploymentOf(ctx context.Context, target *fixtures.Target) Deployment {
	return DeploymentWith(target, harm.Examine(ctx, fixtures.HTTPOptionsOf(target.All())))
}

// DeploymentWith is DeploymentOf for a caller that has asked the nodes.
func DeploymentWith(target *fixtures.Target, shown harm.Deployment) Deployment {
	d := Deployment{Authentication: target.Credentials != nil || target.Settings.NeedsLogin}
	d[NoLogin] = !d[Authentication]
	d[OpenToClients] = !target.Settings.ProtectsClients
	if shown.Cluster != harm.Unknown {
		d[Cluster] = shown.Cluster == harm.Yes
		d[Single] = shown.Cluster == harm.No
	}
	if shown.EmbeddedStorage != harm.Unknown {
		d[EmbeddedStorage] = shown.EmbeddedStorage == harm.Yes
		d[ExternalStorage] = shown.EmbeddedStorage == harm.No
	}
	if shown.MySQL != harm.Unknown {
		d[MySQL] = shown.MySQL == harm.Yes
	}
	d[OtherDatabase] = shown.EmbeddedStorage == harm.No && shown.MySQL == harm.No
	return d
}

// MayMeet reports whether the deployment meets all conditions, as far as it shows them.
func (d Deployment) MayMeet(required []Condition) bool {
	return !slices.ContainsFunc(required, func(c Condition) bool {
		met, known := d[c]
		return known && !met
	})
}

func checkConditions(named []Condition, what string, p *problems) {
	for _, c := range named {
		if !slices.Contains(conditions, c) {
			p.add("%s: expected some of %v, found %q", what, conditions, c)
		}
	}
}
