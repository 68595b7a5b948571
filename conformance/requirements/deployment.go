package requirements

import "slices"

// Condition is a fact about a deployment on which a defect or a value depends.
type Condition string

// The conditions that the catalogue can name.
const (
	Single          Condition = "single"           // the server runs standalone
	Cluster         Condition = "cluster"          // the server is a node of a cluster
	EmbeddedStorage Condition = "embedded-storage" // the configurations are in Derby
	MySQL           Condition = "mysql"            // the configurations are in MySQL or MariaDB
)

var conditions = []Condition{Single, Cluster, EmbeddedStorage, MySQL}

// Deployment says for each condition whether a server meets it. It lacks the conditions that the server does not show.
type Deployment map[Condition]bool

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
