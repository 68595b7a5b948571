package cutover

import (
	"cmp"
	"database/sql"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

func TestOnlyTheDatabaseOfTheOldClusterCounts(t *testing.T) {
	if mysql.Installed() == "" {
		testenv.Missing(t, "mariadbd or mysqld")
	}
	g := NewWithT(t)
	server, err := mysql.Start(t.Context(), mysql.Installed(), t.TempDir())
	g.Expect(err).To(Succeed())
	defer server.Close()

	server.Config.MultiStatements = true
	db, err := sql.Open("mysql", server.Config.FormatDSN())
	g.Expect(err).To(Succeed())
	defer db.Close()
	g.Expect(db.Exec(`CREATE DATABASE nacos_tck_old; USE nacos_tck_old;
		CREATE TABLE config_info (data_id text, group_id text, tenant_id text, gmt_modified datetime);
		CREATE TABLE config_info_gray (data_id text, group_id text, tenant_id text, gray_name text);
		INSERT INTO config_info VALUES ('a', 'DEFAULT_GROUP', '', '2026-03-01 15:37:09');
		INSERT INTO config_info_gray VALUES ('a', 'DEFAULT_GROUP', '', 'tag_canary'), ('a', 'DEFAULT_GROUP', '', 'beta')`)).Error().To(Succeed())

	g.Expect(mysql.OpenExisting(server.Config.FormatDSN())).Error().To(MatchError(ContainSubstring("a schema")))
	server.Config.DBName = "nacos_tck_old"
	database, err := mysql.OpenExisting(server.Config.FormatDSN())
	g.Expect(err).To(Succeed())
	defer database.Close()

	count := func(changed time.Time) (Counts, error) {
		old := clustersOf(g, "configs: [{dataId: a, content: x}]", "").Old
		old.Modified = map[snapshot.Key]int64{snapshot.KeyOf(seed.Config{DataID: "a"}): changed.UnixMilli()}

		return CountInDatabase(t.Context(), old, database)
	}

	inAnotherZone := time.Date(2026, time.March, 1, 10, 7, 9, 0, time.UTC)
	g.Expect(count(inAnotherZone)).To(Equal(Counts{"tag variants and gray releases by rule": 1, "betas without a released configuration": 0}))
	g.Expect(count(inAnotherZone.Add(time.Minute))).Error().To(MatchError(ContainSubstring("expected the database of the old cluster")))
}

func TestAnAIRegistryIsNotCopied(t *testing.T) {
	g := NewWithT(t)
	clusters := clustersOf(g, "configs: [{dataId: a, group: mcp-server, content: x}]", "")
	clusters.Old.Seed.Snapshot.Nodes[0].Version = "3.0.3"

	g.Expect(Decide(clusters).Differences).To(ConsistOf("the AI registry: not copied; the old cluster has 1"))
}

// The rows are as Nacos 1.4.8 gives them.
func TestEmbeddedStorageNamesTheReleasesForATag(t *testing.T) {
	g := NewWithT(t)
	derby := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		rows := map[string]string{
			"SELECT COUNT(*) FROM config_info_tag":                                        `{"1":1}`,
			"SELECT data_id, group_id, tenant_id, tag_id AS variant FROM config_info_tag": `{"DATA_ID":"a","GROUP_ID":"G","TENANT_ID":"","VARIANT":"canary"}`,
		}
		fmt.Fprintf(w, `{"code":200,"data":[%s]}`, cmp.Or(rows[r.FormValue("sql")], `{"1":0}`))
	}))
	defer derby.Close()

	clusters := clustersOf(g, "", "")
	clusters.Old.Seed.Snapshot.Nodes[0].Version = "1.4.8"
	node := fixtures.Target{HTTP: derby.Listener.Addr().String(), ContextPath: "/nacos"}
	clusters.Unlisted, clusters.UnlistedNames = CountInEmbeddedStorage(t.Context(), clusters.Old, node.HTTPOptions())

	g.Expect(Decide(clusters).Differences).To(ConsistOf(
		`tag variants: not copied; the old cluster has 1: "canary" of "a" in the group "G" of the namespace "public"`))
}
