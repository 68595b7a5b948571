package plan

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	key      = "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=" // 32 bytes
	secretIs = "nacos.core.auth.plugin.nacos.token.secret.key="
	identity = "nacos.core.auth.server.identity.key=a\nnacos.core.auth.server.identity.value=b\n"
	login    = "nacos.core.auth.enabled=true\n"
	ready    = identity + secretIs + key + "\n"
	derby    = "data/derby-data/service.properties"
	sst      = "data/protocol/raft/naming_persistent_service/log/000009.sst"
)

func withHome(t *testing.T, properties string, files ...string) Deployment {
	h, err := ReadHome(directory(t, append([]string{"conf/application.properties", properties}, files...)...))
	if err != nil {
		t.Fatal(err)
	}
	return Deployment{Home: h}
}

// expectPlan compares the ids of the problems, and looks for phrases in the text. Those that begin with ! must not be there.
func expectPlan(t *testing.T, d Deployment, from, to, problems string, phrases ...string) {
	t.Helper()
	old, _ := ParseRelease(from)
	next, _ := ParseRelease(to)
	p := NewPlan(d, old, next)
	var ids []string
	for _, f := range p.Findings {
		if f.Level == finding.Problem {
			ids = append(ids, f.ID)
		}
	}
	if strings.Join(ids, " ") != problems {
		t.Errorf("%s to %s: expected the problems %q, found %q", from, to, problems, ids)
	}
	text := strings.Join(strings.Fields(p.VerboseText()), " ")
	for _, phrase := range append(phrases, "Not examined", "!"+key[:20]) {
		if words, absent := strings.CutPrefix(phrase, "!"); strings.Contains(text, words) == absent {
			t.Errorf("expected %q, found %s", phrase, p.VerboseText())
		}
	}
}

func TestRulesAreComplete(t *testing.T) {
	k := known()
	for _, r := range slices.Concat(k.Stops, k.Rules) {
		if slices.Contains([]string{r.ID, r.Title, r.Next, r.Source}, "") || (r.Probe != "" && probes[r.Probe] == nil && finders[r.Probe] == nil) {
			t.Errorf("expected all texts and a known probe, found %+v", r)
		}

		isNameless := r.Consequence == DoesNotStart && r.About == "" && finders[r.Probe] == nil
		if !slices.Contains(consequences, r.Consequence) || isNameless {
			t.Errorf("expected a consequence, and a name for the verdict, found %+v", r)
		}
	}
	for _, r := range slices.Concat(k.Stops, k.Rules, k.Before, k.During, k.After) {
		transition{}.meets(r.If) // panics for an unknown condition
	}
}

func TestStopsAndRehearsals(t *testing.T) {
	const untried = "This step was not rehearsed"
	var d Deployment
	expectPlan(t, d, "1.4.8", "3.0.3", "path raft-format raft-format",
		"1.4.8 through 2.0.4 through 2.5.1 to 3.0.3", "Close double write", "!"+untried)
	expectPlan(t, d, "1.1.4", "3.3", "path path raft-format raft-format namespace-migration", "Step 5 of 5: 3.0.3 to 3.3 "+untried)
	expectPlan(t, d, "1.4.8", "2.1.2", "raft-format", untried, "A single server loses", "Derby", "Unknown Footer")
	expectPlan(t, d, "2.5.0", "3.0.3", "", untried, "tried 2.5.1 to 3.0.3")
	expectPlan(t, withHome(t, ready, derby, ""), "2.5.1", "3.0.3", "", untried)
	expectPlan(t, d, "3.2.3", "3.2.4", "", "Raft demands")
	expectPlan(t, d, "3.2.4", "3.2.3", "", "Raft refuses")
	expectPlan(t, d, "3.2.2", "3.2.3", "", "!identity")
	expectPlan(t, d, "3.2.4", "3.4.0", "", "a2a.compatibility.mode=AUTO", "changed after Nacos 3.3")
}

func TestASingleServerLosesItsSwitches(t *testing.T) {
	d := withHome(t, ready, derby, "")
	expectPlan(t, d, "2.4.0", "2.4.1", "", "default switches", "the switches were not examined")
	d.Data = &snapshot.Snapshot{}
	expectPlan(t, d, "2.4.0", "2.4.1", "")
	d.Data.Switches = []seed.Switch{{Entry: "pushCacheMillis", Value: "20000"}}
	expectPlan(t, d, "2.4.0", "2.4.1", "switches", "pushCacheMillis=20000")
	expectPlan(t, d, "2.4.1", "2.4.3", "", "!default switches")
	cluster := Deployment{Data: d.Data, Nodes: []Node{{Members: []api.Member{{State: "UP"}, {State: "UP"}}}}}
	expectPlan(t, cluster, "2.4.0", "2.4.1", "", "!default switches")
}

func TestASnapshotShowsTheStorageAndTheCluster(t *testing.T) {
	about := &seed.Snapshot{Storage: snapshot.EmbeddedStorage, Nodes: make([]seed.Node, 3)}
	d := Deployment{Data: &snapshot.Snapshot{Seed: seed.Seed{Snapshot: about}}}
	expectPlan(t, d, "2.0.4", "2.1.0", "derby", "!whether this is a cluster")

	about.Storage = snapshot.ExternalStorage
	expectPlan(t, d, "2.0.4", "2.1.0", "", "!Derby")
}

func TestProperties(t *testing.T) {
	const oldSecret = identity + "nacos.core.auth.default.token.secret.key=" + key
	const newSecretIs = "nacos.plugin.auth.nacos.token.secret.key="
	for _, c := range [][]string{ // from, to, properties, problems, phrases
		{"2.0.4", "2.1.0", "server.tomcat.basedir=", ""},
		{"2.0.4", "2.1.0", "", "", "/actuator/prometheus"},
		{"2.0.4", "2.1.0", "management.endpoints.web.exposure.include=*", "", "!/actuator/prometheus"},
		{"2.1.0", "2.1.1", "server.tomcat.basedir=", "tomcat-basedir"},
		{"1.4.3", "1.4.4", "server.tomcat.base-dir=", "tomcat-basedir"},
		{"2.0.4", "2.3.0", "server.tomcat.basedir=", "tomcat-basedir"},
		{"2.0.4", "2.3.0", login + oldSecret, "token-secret"},
		{"2.0.4", "2.3.0", "x=ON \nnacos.core.auth.enabled=${x}\n" + oldSecret, "token-secret"},
		{"2.0.4", "2.3.0", "nacos.core.auth.enabled=${AUTH:false}\n" + oldSecret, "", "applies: authentication", "values of AUTH"},
		{"2.0.4", "2.2.0", login + oldSecret, "", "key that is public"},
		{"2.2.0", "2.2.0.1", oldSecret, "token-secret"},
		{"2.2.0", "2.2.2", oldSecret, ""},
		{"2.2.0", "2.2.1", login + secretIs + key, "server-identity"},
		{"2.2.3", "2.5.1", login, "token-secret server-identity"},
		{"2.5.1", "3.0.3", identity + secretIs + key[:40], "token-secret"},
		{"2.5.1", "3.0.3", identity + secretIs + key[:9] + "\\\r\n  " + key[9:], ""},
		{"2.5.1", "3.0.3", identity + "nacos.core.auth.console.enabled=FALSE", ""},
		{"2.5.1", "3.0.3", identity + secretIs + "${NACOS_AUTH_TOKEN:}", "", "depends on the variable NACOS_AUTH_TOKEN"},
		{"2.5.1", "3.0.3", identity + secretIs + "${a}\na=${a}${a}", "token-secret"},
		{"2.5.1", "3.0.3", "spring.config.import=file:secrets.properties", "", "the effect of spring.config.import"},
		{"2.5.1", "3.0.3", ready + "server.port=${A:${B:8848}}\nserver.servlet.contextPath=${C:/nacos}", "renamed-property", "values of A, B, C"},
		{"2.5.1", "3.0.3", ready + "server.servlet.contextPath=/x", "renamed-property"},
		{"2.5.1", "3.0.3", ready + "server.port=8848", "renamed-property"},
		{"3.2.4", "3.3.0", identity + newSecretIs + key, ""},
		{"3.2.4", "3.3.0", ready + newSecretIs, "token-secret"},
		{"3.2.4", "3.3.0", ready + "spring.datasource.platform=mysql", "datasource-platform"},
		{"3.2.4", "3.3.0", ready + "spring.datasource.platform=mysql\nspring.sql.init.platform=mysql", ""},
		{"3.2.1", "3.2.2", ready + "spring.sql.init.platform=postgresql", "", "tenant_id may be null"},
	} {
		expectPlan(t, withHome(t, c[2]), c[0], c[1], c[3], c[4:]...)
	}
	const profile = "conf/application-prod.properties"
	expectPlan(t, withHome(t, "spring.profiles.active=a, prod", profile, ready), "2.5.1", "3.0.3", "", "!"+profile)
	expectPlan(t, withHome(t, identity, profile, ready), "2.5.1", "3.0.3", "token-secret", profile)
}

func TestStorage(t *testing.T) {
	expectPlan(t, withHome(t, "", derby, ""), "2.0.4", "2.2.3", "derby", "!external database")
	expectPlan(t, withHome(t, "", derby, ""), "1.4.8", "2.5.1", "derby", "!through")
	expectPlan(t, withHome(t, "", derby, ""), "2.1.0", "2.3.0", "")
	expectPlan(t, withHome(t, "spring.datasource.platform=mysql", derby, ""), "2.0.4", "2.3.0", "")
	expectPlan(t, withHome(t, "", sst, ""), "1.4.4", "2.0.4", "raft-format")
	expectPlan(t, withHome(t, "", sst, ""), "1.4.3", "2.0.4", "")
	reads := withHome(t, "nacos.core.support.upgrade.from.1x=true", "logs/protocol-raft.log", leaderRead)
	expectPlan(t, reads, "1.4.1", "2.1.2", "raft-log")
	expectPlan(t, reads, "1.4.8", "2.1.2", "raft-format")

	d := withSchema("2.1.0", "alter table config_info modify encrypted_data_key text not null")
	expectPlan(t, d, "2.0.4", "2.1.0", "database-default", "varchar(1024) NOT NULL DEFAULT ''")
	expectPlan(t, withSchema("3.1.0", ""), "3.1.0", "3.2.0", "database", "lacks ai_resource, ai_resource_version, pipeline_execution")
	d = withSchema("3.2.0", "")
	expectPlan(t, d, "3.1.0", "3.2.0", "")
	expectPlan(t, d, "3.0.3", "3.3.0", "database", "ai_resource_task", "permissions.resource")
}

func TestAnUnreadableRaftLogIsAProblemOfEveryCluster(t *testing.T) {
	for _, d := range []Deployment{{}, withHome(t, ""), withHome(t, "", sst, "")} {
		expectPlan(t, d, "1.4.8", "2.0.4", "raft-format", "at the next restart", "upgrade prepare", "without data/"+upgradefacts.RaftLogs)
		expectPlan(t, d, "2.1.2", "2.3.1", "raft-format", "Compaction number", "without data/"+upgradefacts.RaftLogs)
	}
	expectPlan(t, withHome(t, "", derby, ""), "1.4.8", "2.0.4", "", "!RocksDB", "!Run nacos-tck upgrade prepare")
}

func TestThePlanAndTheRehearsalLeaveTheSameRaftLogsBehind(t *testing.T) {
	versions := []string{"1.3.2", "1.4.3", "1.4.4", "1.4.8", "2.0.0", "2.0.4", "2.1.2", "2.2.0", "2.2.1", "2.3.0", "2.3.1", "2.5.1", "3.2.2"}
	for _, from := range versions {
		for _, to := range versions {
			old, _ := ParseRelease(from)
			next, _ := ParseRelease(to)
			applies := slices.ContainsFunc(known().Rules, func(r rule) bool {
				return r.ID == "raft-format" && r.applies(transition{from: old, to: next}) == yes
			})
			if applies != upgradefacts.CannotReadRaftLog(from, to) {
				t.Errorf("%s to %s: the rule applies: %t, but CannotReadRaftLog says the opposite", from, to, applies)
			}
		}
	}
}

func TestPublishedSecrets(t *testing.T) {
	const shipped = "SecretKey012345678901234567890123456789012345678901234567890123456789"
	for _, property := range []string{secretIs + shipped, "nacos.core.auth.server.identity.value=security"} {
		name, _, _ := strings.Cut(property, "=")
		expectPlan(t, withHome(t, login+ready+property), "2.2.3", "2.5.1", "", "a published value is in "+name, "!"+shipped)
		expectPlan(t, withHome(t, ready+property), "2.2.3", "2.5.1", "", "!published")
	}
	expectPlan(t, withHome(t, login+ready), "2.2.3", "2.5.1", "", "!published")
	expectPlan(t, withHome(t, login+ready+"nacos.core.auth.default.token.secret.key="+shipped), "2.2.3", "2.5.1", "", "!published")

	// The jar of 1.4.8 has the secret, and Nacos 3 uses a secret also without a login for clients.
	expectPlan(t, withHome(t, login+identity), "1.4.8", "1.4.8", "", "a published value is in nacos.core.auth.default.token.secret.key")
	expectPlan(t, withHome(t, ready+secretIs+shipped), "2.5.1", "3.1.1", "published-secret", "Nacos 3.1.1 begins to use the published value")
}

func TestTheStepTo33(t *testing.T) {
	const ldap = ready + "nacos.core.auth.system.type=ldap\n"
	expectPlan(t, withHome(t, ldap), "3.2.2", "3.3.0", "", "nacos.plugin.auth.type is not")
	expectPlan(t, withHome(t, ldap+"nacos.plugin.auth.type=nacos"), "3.2.2", "3.3.0", "overridden-property")
	expectPlan(t, withHome(t, ldap+"nacos.plugin.auth.type=ldap"), "3.2.2", "3.3.0", "", "!override the old names")
	expectPlan(t, Deployment{}, "2.0.4", "3.3.1", "raft-format namespace-migration", "refuses Raft entries that 2.0 has written")

	expectPlan(t, withHome(t, ready+"spring.sql.init.platform=mysql"), "3.2.2", "3.3.0", "", "!c_desc")
	expectPlan(t, withHome(t, ready+"spring.sql.init.platform=oracle"), "3.2.2", "3.3.0", "", "c_desc")
	expectPlan(t, withHome(t, ready, derby, ""), "3.2.2", "3.3.0", "", "c_desc")

	withoutSearch := withHome(t, ready+"nacos.ai.resource.search.enabled=false")
	withoutSearch.Schema = withSchema("3.2.2", "").Schema
	expectPlan(t, withoutSearch, "3.2.2", "3.3.0", "", "!ai_resource_task")
}

func TestRulesWithoutARunSaySo(t *testing.T) {
	expectPlan(t, Deployment{}, "3.2.2", "3.3.0", "", "no run has confirmed it")
	expectPlan(t, Deployment{}, "3.1.1", "3.2.2", "", "!no run has confirmed it")
}

func TestCollations(t *testing.T) {
	for _, test := range []struct {
		column, table string
		ignoresCase   bool
	}{
		{"varchar(255) NOT NULL", "ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci COMMENT='config_info'", true},
		{"varchar(255) NOT NULL", "ENGINE=InnoDB DEFAULT CHARSET=utf8 COLLATE=utf8_bin", false},
		{"varchar(255) NOT NULL", "DEFAULT CHARSET=utf8mb4", true},
		{"varchar(255) NOT NULL", "DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_as_cs", false},
		{"varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL", "DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci", false},
		{"varchar(255) COLLATE utf8mb4_general_ci", "DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin", true},
		{"varchar(255) CHARACTER SET latin1", "DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin", true},
		{"varbinary(255)", "DEFAULT CHARSET=utf8mb4", false},
		{"character varying(255) NOT NULL", "", false}, // PostgreSQL
	} {
		dump := "CREATE TABLE `config_info` (`data_id` " + test.column + ", `content` longtext COLLATE utf8mb4_general_ci) " + test.table + ";"
		phrase := "ignored in config_info.data_id"
		if !test.ignoresCase {
			phrase = "!" + phrase
		}
		d := withSchema("3.2.0", dump)
		d.Schema = transition{Deployment: d, to: Version(302).newest()}.schemaAfter()
		expectPlan(t, d, "3.2.0", "3.2.1", "", phrase)
	}
}

func withNode(t *testing.T, address, version string) Deployment {
	return Deployment{Nodes: []Node{ReadNode(t.Context(), &fixtures.Target{HTTP: address, ContextPath: "/nacos", Version: version})}}
}

func TestSingleServerOf1x(t *testing.T) {
	address := refserver.RunT(t, refserver.WithLine("1.4")).Addr()
	register := func(query string) Deployment {
		http.Post("http://"+address+"/nacos/v1/ns/instance?ip=127.0.0.1&port="+strings.Split(address, ":")[1]+"&"+query, "", nil)
		return withNode(t, address, "1.4.8")
	}
	expectPlan(t, register("serviceName=a"), "1.4.8", "2.0.4", "", "!A single server loses")
	expectPlan(t, register("serviceName=a&namespaceId=unlisted"), "1.4.8", "2.0.4", "", "not all services")
	d := register("serviceName=b&groupName=g&clusterName=hz&ephemeral=false&enabled=false")
	expectPlan(t, d, "1.4.8", "2.0.4", "path", "persistent instances: 1,", "put them back with snapshot restore")
	expectPlan(t, d, "1.4.8", "2.5.1", "path", "!through")
}

func TestHalfUpgradedCluster(t *testing.T) {
	routes := http.NewServeMux()
	routes.HandleFunc("/nacos/v1/ns/upgrade/ops/metrics", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"upgraded":false,"service.V1.not.in.V2":"public##g@@a\npublic##g@@b"}`)
	})
	routes.HandleFunc("/nacos/v1/core/cluster/nodes", func(w http.ResponseWriter, _ *http.Request) {
		trace := "java.lang.NullPointerException" + strings.Repeat(" at com.alibaba.Frame.run(Frame.java:1)", 80)
		fmt.Fprintf(w, `{"data":[{"state":"UP"},{"state":"UP","extendInfo":{"raftMetaData":{"metaDataMap":{"g":{"errMsg":%q}}}}}]}`, trace)
	})
	server := httptest.NewServer(routes)
	defer server.Close()
	expectPlan(t, withNode(t, server.Listener.Addr().String(), "2.0.4"), "2.0.4", "2.1.2", "health upgrade-mode",
		"public##g@@a, public##g@@b", "NullPointerException", "!Frame", "1 of 2 members", "its switches")
}

func TestDoubleWriteOf21NeedsItsProperty(t *testing.T) {
	for properties, problems := range map[string]string{"": "", "nacos.core.support.upgrade.from.1x=true": "double-write"} {
		d := withHome(t, properties)
		d.Nodes = []Node{{DoubleWrite: true}, {DoubleWrite: true}}
		expectPlan(t, d, "2.1.2", "2.3.0", problems)
	}
}

func TestPluginsDatabasesAndLoginSystems(t *testing.T) {
	const plugin, database, system = "A plugin that was built", "This database needs a plugin", "Logins depend on"
	shipped := withHome(t, ready+"spring.sql.init.platform=mysql\nnacos.core.auth.system.type=nacos", "plugins/default-auth-plugin-3.2.2.jar", "")
	expectPlan(t, shipped, "3.1.1", "3.2.0", "", "!"+plugin, "!"+database, "!"+system, "!LDAP")
	foreign := withHome(t, ready+"spring.sql.init.platform=kingbase", "plugins/db/kingbase-2.4.3.jar", "")
	expectPlan(t, foreign, "2.4.3", "3.1.1", "", plugin, "plugins/db/kingbase-2.4.3.jar", database, `is "kingbase"`)
	postgreSQL := withHome(t, ready+"spring.sql.init.platform=postgresql")
	expectPlan(t, postgreSQL, "3.0.3", "3.1.1", "", database)
	expectPlan(t, postgreSQL, "3.1.1", "3.2.2", "", "!"+database, "plugins of its own")
	ldap := withHome(t, ready+"nacos.core.auth.system.type=ldap")
	expectPlan(t, ldap, "3.1.1", "3.2.0", "", system, "spring-ldap-core")
	expectPlan(t, ldap, "3.1.1", "3.2.2", "", system, "!spring-ldap-core")
	expectPlan(t, Deployment{}, "2.2.3", "2.5.1", "", "nacos.core.param.check.enabled", "!"+database, "!"+system)
}
