package deployment

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// serverOfFile returns a server outside a container, whose variables are all known.
func serverOfFile(t *testing.T, version, properties string, variables ...string) *Server {
	n := NewNode()
	n.HasAllArguments = true
	n.Variables = serverWith(version, variables...).Node.Variables

	NewWithT(t).Expect(n.AddFile(MainFile, properties)).To(Succeed())
	return n.At(version)
}

func TestWhichServersNeedADatabase(t *testing.T) {
	for variables, expected := range map[string]bool{
		"MODE=standalone": false,
		"MODE=standalone SPRING_DATASOURCE_PLATFORM=mysql": true,
		"MODE=cluster":                           true,
		"MODE=cluster EMBEDDED_STORAGE=embedded": false,
		"MODE=cluster EMBEDDED_STORAGE=$CHOICE":  false,
	} {
		NewWithT(t).Expect(serverWith("2.5.1", strings.Fields(variables)...).NeedsDatabase()).To(Equal(expected), variables)
	}
}

func TestWhatADatabaseLacks(t *testing.T) {
	g := NewWithT(t)
	s := serverWith("2.5.1", "MYSQL_SERVICE_HOST=db", "MYSQL_SERVICE_USER=")

	g.Expect(s.MissingForDatabase()).To(ConsistOf("MYSQL_SERVICE_DB_NAME", "MYSQL_SERVICE_PASSWORD"))
	g.Expect(serverOfFile(t, "2.5.1", "db.url.0=a\ndb.user=${ACCOUNT:}\ndb.password=b").MissingForDatabase()).To(ConsistOf("db.num"))
}

func TestAnotherDatabaseNeedsAPluginOrItsOwnDriver(t *testing.T) {
	for _, row := range []struct{ version, platform, driver, storage string }{
		{"2.2.0", "postgresql", MySQL, "postgresql"},
		{"2.1.2", "postgresql", "postgresql", "postgresql"},
		{"2.1.2", "postgresql", MySQL, MySQL},
		{"2.1.2", "derby", "derby", MySQL},
	} {
		s := serverOfFile(t, row.version, "spring.datasource.platform="+row.platform+"\ndb.url.0=jdbc:"+row.driver+"://db/nacos")
		NewWithT(t).Expect(s.Facts.Storage).To(Equal(Fact{Value: row.storage}), "%+v", row)
	}
}

func TestOnlyALostVariableThatChangesAVitalSettingCounts(t *testing.T) {
	const properties = "db.password.0=${PASSWORD:}\nnacos.config.retention.days=${DAYS:30}"
	old := serverOfFile(t, "2.4.3", properties, "PASSWORD=a", "DAYS=1")

	for name, row := range map[string]struct {
		next *Server
		lost []string
	}{
		"both are lost":          {serverOfFile(t, "2.5.1", properties), []string{"PASSWORD"}},
		"another value":          {serverOfFile(t, "2.5.1", properties, "PASSWORD=b"), nil},
		"the value is in a file": {serverOfFile(t, "2.5.1", "db.password.0=a"), nil},
	} {
		NewWithT(t).Expect(row.next.LostVariables(old)).To(ConsistOf(row.lost), name)
	}
}

func TestARenamedPropertyLeavesTheValueOfTheNewName(t *testing.T) {
	for properties, expected := range map[string]string{"old=a": "a", "old=a\nnew=": "a", "old=a\nnew=b": "b", "old=": ""} {
		g := NewWithT(t)
		s := serverOfFile(t, "2.5.1", properties).Renamed("old", "new").At("2.5.1")

		g.Expect(s.Value("new")).To(And(HaveField("Text", expected), HaveField("IsSet()", expected != "")), properties)
		g.Expect(s.Value("old").IsSet()).To(BeFalse(), properties)
	}
}

func TestWhichLinesOfCustomPropertiesDecide(t *testing.T) {
	for variables, isOverridden := range map[string]bool{"": false, "environment: [B=3],": true} {
		g := NewWithT(t)
		n := firstNode(t, compose(variables+"volumes: ['./p:/home/nacos/init.d/custom.properties']", "p", "a=1\nb=2")...)
		deciding, hasOverridden := n.At("2.0.4").CustomProperties()

		g.Expect(deciding).To(HaveKey("a"))
		g.Expect(hasOverridden).To(Equal(isOverridden), variables)
	}
}

func TestEachUnreadSourceIsNamedOnce(t *testing.T) {
	g := NewWithT(t)

	g.Expect(firstNode(t, compose("volumes: ['conf:/home/nacos/conf', 'conf:/home/nacos/init.d']")...).At("2.0.4").Unread()).To(ConsistOf("the volume conf"))
	g.Expect(firstNode(t, compose("environment: [SPRING_APPLICATION_JSON]")...).At("2.0.4").Unread()).To(ConsistOf("the variable SPRING_APPLICATION_JSON"))
	g.Expect(firstNode(t, manifest("command: [other]", "")...).At("2.0.4").Unread()).To(ConsistOf("the command of a"))
	g.Expect(firstNode(t, manifest("args: [other]", "")...).At("2.0.4").Unread()).To(BeEmpty())
	g.Expect(firstNode(t, manifest("", "", "kind: Kustomization\npatchesStrategicMerge: [a]")...).At("2.0.4").Unread()).To(ConsistOf("the patches of Kustomize"))
}

func TestTheVariableThatDecidesAProperty(t *testing.T) {
	g := NewWithT(t)

	g.Expect(serverWith("2.5.1").DecidingVariable("db.user.0")).To(Equal("MYSQL_SERVICE_USER"))
	g.Expect(serverWith("2.5.1").DecidingVariable("other")).To(BeEmpty())
	g.Expect(serverOfFile(t, "2.5.1", "db.user.0=${ACCOUNT}", "ACCOUNT=a").DecidingVariable("db.user.0")).To(Equal("ACCOUNT"))
	g.Expect(serverOfFile(t, "2.5.1", "db.user.0=${MYSQL_SERVICE_USER}").DecidingVariable("db.user.0")).To(BeEmpty())
}

func TestAValueIsLocalOnlyWithoutForeignParts(t *testing.T) {
	for properties, isLocal := range map[string]bool{
		"nacos.core.auth.enabled=true":                              true,
		"nacos.core.auth.enabled=${own}\nown=true":                  true,
		"nacos.core.auth.enabled=${missing}":                        false,
		"nacos.core.auth.enabled=${db.password.0}\ndb.password.0=a": false,
		"nacos.core.auth.enabled=${db.url.0}\ndb.url.0=a":           false,
	} {
		NewWithT(t).Expect(serverOfFile(t, "2.5.1", properties).Value("nacos.core.auth.enabled").IsLocal()).To(Equal(isLocal), properties)
	}
}

func TestTheLimitOfMetadata(t *testing.T) {
	for value, limit := range map[string]int{"4096": 4096, "many": 0} {
		NewWithT(t).Expect(serverWith("2.5.1", "NACOS_NAMING_SERVICE_METADATA_LENGTH="+value).MetadataLimit()).To(Equal(limit), value)
	}
}

func TestWhatAFolderShowsOfItsServer(t *testing.T) {
	const unit = "ExecStart=/nacos/bin/startup.sh -m standalone"

	for name, row := range map[string]struct {
		files         []string
		mode, members string
	}{
		"a list of members": {[]string{membersFile, "b\na:1"}, Cluster, "a:1 b:8848"},
		"a Raft group":      {[]string{"data/protocol/raft/nacos_config/a", ""}, Cluster, ""},
		"Derby":             {[]string{"data/derby-data/a", ""}, Standalone, "none"},
		"a unit of systemd": {[]string{"a.conf", "", "nacos.service", unit}, Standalone, "none"},
		"another file":      {[]string{"a.conf", unit}, "", ""},
	} {
		facts := firstNode(t, append(row.files, MainFile, "")...).At("2.5.1").Facts
		NewWithT(t).Expect(facts).To(And(HaveField("Mode.Value", row.mode), HaveField("Members.Value", row.members)), name)
	}
}

func TestWhichFilesOfAFolderCanHaveSettings(t *testing.T) {
	dir := folder(t, "a.txt", "", "a/b/c/d.yml", "", "a/b/c/d/e.yml", "", "conf/a/b", "", "conf/schema.sql", "", "logs/a.yml", "", "data/a/b.yml", "", "data/tps/a", "")
	NewWithT(t).Expect(findSettingsFiles(os.DirFS(dir), ".")).To(ConsistOf("a/b/c/d.yml", "conf/a/b", "data/tps/a"))
}

func TestAnExampleOfVariablesIsNotTheUsersFile(t *testing.T) {
	g := NewWithT(t)

	n := firstNode(t, "example.env", "MODE=cluster", "prod.env", "MODE=standalone")
	g.Expect(n.At("2.5.1").Facts.Mode).To(Equal(Fact{Value: Standalone}))
	g.Expect(n.At("2.5.1").Unread()).To(BeEmpty())

	g.Expect(firstNode(t, "example.env", "MODE=cluster").At("2.5.1").Unread()).To(ConsistOf("your copy of example.env"))
	g.Expect(firstNode(t, "a.env", "MODE=cluster", MainFile, "", ServerJar, "").IsContainer).To(BeFalse(), "a distribution")
}
