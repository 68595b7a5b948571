package match

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// IsInDefaultCluster ignores the case of letters. It is for checks that an instance has not moved to another cluster.
// Other checks demand the exact name, and their findings say what is wrong.
func IsInDefaultCluster(x Host) bool { return strings.EqualFold(x.Cluster, api.DefaultCluster) }
