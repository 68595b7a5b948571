package rehearsal

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

func TestARehearsalGetsNoPropertyThatLeadsToTheOriginal(t *testing.T) {
	g := NewWithT(t)
	home := &plan.Home{Properties: map[string]string{
		"nacos.naming.expireInstance":                   "${EXPIRE:false}",
		"nacos.core.auth.caching.enabled":               "false",
		"server.servlet.contextPath":                    "/registry",
		"DB.URL.0":                                      "jdbc:mysql://db.example/nacos",
		"db.password.0":                                 "hunter2",
		"nacos.member.list":                             "192.0.2.1:8848",
		"nacos.core.auth.ldap.userDn":                   "cn=admin",
		"nacos.core.auth.plugin.nacos.token.secret.key": "hunter2",
		"nacos.core.auth.server.identity.value":         "hunter2",
		"nacos.server.grpc.port.offset":                 "5",
		"server.tomcat.basedir":                         "/opt/nacos/work",
		"my.plugin.endpoint":                            "https://audit.example",
	}}
	like := imitate(newOriginal(snapshot.Snapshot{}, home, ""), target.Spec{Dist: "nacos.zip", Properties: []string{"mine=1"}})
	g.Expect(like.spec.Properties).To(Equal([]string{"nacos.core.auth.caching.enabled=false", "nacos.naming.expireInstance=false", "mine=1"}))
	g.Expect(like.spec.ContextPath).To(Equal("/registry"))
	g.Expect(strings.Join(like.differences, " ")).To(And(ContainSubstring("my.plugin.endpoint"), Not(ContainSubstring("hunter2"))))
}

func TestARehearsalHasTheLoginOfTheSnapshotOrSaysSo(t *testing.T) {
	ofAll := map[string]string{"read configurations": "refused", "list users": "refused"}
	ofAdministrators := map[string]string{"read configurations": "allowed", "list users": "refused"}
	for name, c := range map[string]struct {
		anonymous            map[string]string
		spec                 target.Spec
		user, property, says string
	}{
		"none":                 {anonymous: map[string]string{"list users": "allowed"}, spec: target.Spec{Image: "nacos:1"}},
		"an image":             {anonymous: ofAll, spec: target.Spec{Image: "nacos:1"}, user: "nacos"},
		"a command":            {anonymous: ofAll, spec: target.Spec{Process: "nacos {port}"}, says: "Authentication is off"},
		"administrators":       {anonymous: ofAdministrators, spec: target.Spec{Dist: "a.zip"}, user: "nacos", property: "nacos.core.auth.enabled=false"},
		"more than the origin": {anonymous: ofAdministrators, says: "only administrators do"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := snapshot.Snapshot{Seed: seed.Seed{Snapshot: &seed.Snapshot{Anonymous: c.anonymous}}}
			like := imitate(newOriginal(s, nil, ""), c.spec)
			g.Expect(like.spec.User).To(Equal(c.user))
			g.Expect(strings.Join(like.spec.Properties, " ")).To(Equal(c.property))
			g.Expect(strings.Join(like.differences, " ")).To(ContainSubstring(c.says))
		})
	}
}

func TestARehearsalHasTheStorageOfTheSnapshotOrSaysSo(t *testing.T) {
	if mysql.Installed() == "" {
		testenv.Missing(t, "mariadbd or mysqld")
	}

	const external, embedded = snapshot.ExternalStorage, snapshot.EmbeddedStorage
	for name, c := range map[string]struct {
		storage     string
		spec        target.Spec
		mysql, says string
	}{
		"external":             {storage: external, spec: target.Spec{Dist: "a.zip"}, mysql: target.StartMySQL, says: "does not name your database"},
		"MySQL by choice":      {storage: external, spec: target.Spec{Dist: "a.zip", MySQL: "start"}, mysql: "start"},
		"the user's database":  {storage: external, spec: target.Spec{Dist: "a.zip", Properties: []string{"db.url.0=jdbc:postgresql:x"}}},
		"an image":             {storage: external, spec: target.Spec{Image: "nacos:1"}, says: "Without --mysql"},
		"embedded":             {storage: embedded, spec: target.Spec{Dist: "a.zip"}},
		"more than the origin": {storage: embedded, spec: target.Spec{Dist: "a.zip", MySQL: "start"}, mysql: "start", says: "use embedded storage"},
		"unknown":              {spec: target.Spec{Dist: "a.zip"}, says: "add --mysql start"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := snapshot.Snapshot{Seed: seed.Seed{Snapshot: &seed.Snapshot{Storage: c.storage, Nodes: make([]seed.Node, 1)}}}

			like := imitate(newOriginal(s, nil, ""), c.spec)

			said := strings.Join(like.differences, " ")
			g.Expect(like.spec.MySQL).To(Equal(c.mysql))
			g.Expect(said).To(ContainSubstring(c.says))
			g.Expect(strings.Contains(said, "storage") || strings.Contains(said, "database")).To(Equal(c.says != ""), said)
		})
	}
}

func TestARehearsalOfAContainer(t *testing.T) {
	g := NewWithT(t)
	file := filepath.Join(t.TempDir(), "compose.yaml")
	g.Expect(os.WriteFile(file, []byte(`services:
  a:
    image: nacos/nacos-server:v2.0.4
    environment:
      MYSQL_SERVICE_HOST: production
      NACOS_SERVERS: production:8848
      NACOS_AUTH_ENABLE: true
      NACOS_AUTH_CACHE_ENABLE: true
      NACOS_NAMING_SERVICE_METADATA_LENGTH: 9000
      JAVA_OPT: -javaagent:production -Dmy.peer=production -Dnacos.config.retention.days=$${MYSQL_SERVICE_HOST}
`), 0o600)).To(Succeed())
	home, err := plan.ReadHome(file)
	g.Expect(err).To(Succeed())
	o := newOriginal(snapshot.Snapshot{}, home, "")

	like := imitate(o, target.Spec{Dist: "a.zip", MySQL: "start", Nodes: 3})
	g.Expect(like.spec.Properties).To(ConsistOf("nacos.core.auth.caching.enabled=true", "spring.datasource.platform=", "spring.sql.init.platform="))
	g.Expect(like.spec.JVMOptions).To(ConsistOf("-Dnacos.naming.service.metadata.length=9000"))
	g.Expect(strings.Join(like.differences, " ")).To(And(MatchRegexp("my.peer.*JAVA_OPT.*NACOS_SERVERS"), Not(ContainSubstring("production"))))
	g.Expect(like.hiddenProblems("2.0.4", "2.5.1")).To(ConsistOf(ContainSubstring("NACOS_AUTH_TOKEN"), ContainSubstring("NACOS_AUTH_IDENTITY_KEY")))

	// A single server needs the platform to use a database at all.
	like = imitate(o, target.Spec{Image: "nacos:1", MySQL: "start", Nodes: 1})
	g.Expect(like.spec.Env).To(Equal(map[string]string{"NACOS_AUTH_CACHE_ENABLE": "true", "NACOS_NAMING_SERVICE_METADATA_LENGTH": "9000"}))
	g.Expect(like.hiddenProblems("2.0.4", "2.5.1")).To(ContainElement(ContainSubstring("no platform")))
}
