package docker

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

func TestSettings(t *testing.T) {
	g, n := NewWithT(t), Nacos{Image: "localhost:5000/team/nacos-tck:1", Members: []string{"a:8848", "b:8848"}}
	g.Expect(n.Args()).To(ContainElements("serve", "a:8848,b:8848"))

	n.Image = "nacos-tck/nacos-server"
	g.Expect(n.Args()).To(BeEmpty())
	g.Expect(n.Variables()).To(And(
		HaveKeyWithValue("NACOS_SERVERS", "a:8848 b:8848"), HaveKey("EMBEDDED_STORAGE"), HaveKeyWithValue("NACOS_AUTH_ENABLE", "false")))

	n.Env = map[string]string{"SPRING_DATASOURCE_PLATFORM": "mysql", "JVM_XMX": "1g"}
	g.Expect(n.Variables()).To(And(HaveKeyWithValue("JVM_XMX", "1g"), Not(HaveKey("EMBEDDED_STORAGE"))))

	n.Env, n.Database = nil, process.Database{Address: "db:3307", Name: "own"}
	g.Expect(n.Variables()).To(And(HaveKeyWithValue("MYSQL_SERVICE_PORT", "3307"), Not(HaveKey("EMBEDDED_STORAGE"))))
}

func TestOnlyOfficialImagesBundleData(t *testing.T) {
	for image, bundles := range map[string]bool{
		"nacos/nacos-server:v3.2.2": true, "localhost:5000/mirror/nacos/nacos-server": true, "team/nacos-server:1": false, "nacos-tck": false,
	} {
		NewWithT(t).Expect(BundlesData(image)).To(Equal(bundles), image)
	}
}
