package orders_test

import (
	"testing"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/config"
)

func TestPublicationWithoutTheFirstServer(t *testing.T) {
	cluster := refserver.RunCluster(t, 3)
	cluster.Partition(0)
	// Client libraries get errors from the first server now, as from a real one without a majority.
	// The others may have to elect a leader, and a write can time out until then.
	node := cluster.Node(1)
	app := config.Publication{Key: node.ConfigKey("app.yaml"), Content: "port: 8080"}
	gomega.NewWithT(t).Eventually(func() error { return node.PutConfig(app) }, "1m").Should(gomega.Succeed())
	cluster.Heal()
}
