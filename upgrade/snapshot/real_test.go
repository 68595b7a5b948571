//go:build realservers

package snapshot_test

import (
	"cmp"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	_ "github.com/go-sql-driver/mysql"
	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// TestAnyStateSurvivesOnRealServers is TestAnyStateSurvivesOrItsLossIsNamed with the MySQL database of each server as the truth. That has
// namespaces, configurations and betas. The first server gets the states, and each further one a restore from the server before it.
// The test removes nothing and turns health checks off, so name only servers that you can lose:
//
//	NACOS_TCK_STATES=200 NACOS_TCK_RESTORE_PATH='127.0.0.1:8848=root@tcp(127.0.0.1:3306)/old 127.0.0.1:8858=root@tcp(127.0.0.1:3306)/new' \
//		go test -tags realservers -run OnRealServers ./upgrade/snapshot
//
// With authentication, also set NACOS_TCK_USER and NACOS_TCK_PASSWORD.
func TestAnyStateSurvivesOnRealServers(t *testing.T) {
	testenv.Repetitive(t)
	path := strings.Fields(os.Getenv("NACOS_TCK_RESTORE_PATH"))
	if len(path) < 2 {
		t.Fatal("expected at least two servers in NACOS_TCK_RESTORE_PATH")
	}
	old := connectReal(t, path[0])
	old.restore(t, mergedStates(t, behaviour.Line(old.nodes[0].Line)))
	for _, server := range path[1:] {
		next := connectReal(t, server)
		had := old.truth(t)
		before := throughFile(t, take(t, old.nodes, capture.Options{Contents: true}))
		next.restore(t, before)
		d := compare.Snapshots(before, take(t, next.nodes, capture.Options{Also: before.NamespaceIDs()}))
		has := next.truth(t)
		t.Logf("%s to %s: %d rows. Missing: %s. Changed: %s.", old.version(), next.version(), len(had), d.Losses(snapshot.Missing), d.Losses(snapshot.Changed))
		for _, fault := range untruths(d, before, had, has) {
			t.Errorf("%s to %s: %s", old.version(), next.version(), fault)
		}
		old = next
	}
}

// mergedStates gives each state separate namespaces, and separate names in the default namespace. It leaves out the switches, which
// a server has only once.
func mergedStates(t *testing.T, line behaviour.Line) (all snapshot.Snapshot) {
	for n, generate := range generators(t) {
		suffix := fmt.Sprint("-", n)
		setApart := func(namespace, name *string) {
			if *namespace == "" {
				*name += suffix
			} else {
				*namespace += suffix
			}
		}
		for _, item := range generate.items(line) {
			for _, namespace := range item.Namespaces {
				namespace.ID += suffix
				all.Namespaces = append(all.Namespaces, namespace)
			}
			for _, c := range item.Configs {
				setApart(&c.Namespace, &c.DataID)
				all.Configs = append(all.Configs, c)
			}
			for _, s := range item.Services {
				setApart(&s.Namespace, &s.Name)
				all.Services = append(all.Services, s)
			}
		}
	}
	return all
}

type realServer struct {
	nodes    []*fixtures.Target
	database *sql.DB
}

// connectReal takes URL=DSN.
func connectReal(t *testing.T, server string) realServer {
	g := NewWithT(t)
	url, dsn, _ := strings.Cut(server, "=")
	address := fixtures.Address{URL: url, User: os.Getenv("NACOS_TCK_USER"), Password: os.Getenv("NACOS_TCK_PASSWORD")}
	remote, err := fixtures.Connect(t.Context(), address)
	g.Expect(err).To(Succeed())
	database, err := sql.Open("mysql", dsn)
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { g.Expect(database.Close()).To(Succeed()) })
	s := realServer{nodes: remote.Target().All(), database: database}
	// The generated addresses are not ours, so no health check may reach them.
	c := client.New(s.nodes[0], 0)
	defer c.Close()
	g.Expect(c.ChooseVersion(t.Context())).To(Succeed())
	g.Expect(c.Send(t.Context(), c.API.SetSwitch("check", "false").With("debug", "false")).Acknowledged()).To(BeTrue())
	return s
}

func (s realServer) version() string { return s.nodes[0].Version }

// restore accepts that the server refuses some items.
func (s realServer) restore(t *testing.T, wanted snapshot.Snapshot) {
	plan, err := restore.NewPlan(t.Context(), wanted, s.nodes, restore.Options{})
	NewWithT(t).Expect(err).To(Succeed())
	err = plan.Apply(t.Context())
	if unfinished, isUnfinished := errors.AsType[*restore.Unfinished](err); isUnfinished {
		for _, p := range unfinished.Problems {
			t.Logf("%s: %v", s.version(), p.Err)
		}
	} else if err != nil {
		t.Fatal(err)
	}
}

// rows returns the rows of a table by the names of their columns. NULL is empty.
func (s realServer) rows(t *testing.T, table string) (all []map[string]string) {
	g := NewWithT(t)
	rows, err := s.database.QueryContext(t.Context(), "SELECT * FROM "+table) //nolint:gosec // the tables are constants
	g.Expect(err).To(Succeed())
	defer rows.Close()
	columns, err := rows.Columns()
	g.Expect(err).To(Succeed())
	for rows.Next() {
		values := make([]sql.NullString, len(columns))
		var into []any
		for i := range values {
			into = append(into, &values[i])
		}
		g.Expect(rows.Scan(into...)).To(Succeed())
		row := map[string]string{}
		for i, column := range columns {
			row[column] = values[i].String
		}
		all = append(all, row)
	}
	g.Expect(rows.Err()).To(Succeed())
	return all
}

func (s realServer) truth(t *testing.T) truth {
	var state seed.Seed
	for _, row := range s.rows(t, "tenant_info") {
		state.Namespaces = append(state.Namespaces, seed.Namespace{ID: row["tenant_id"], Name: row["tenant_name"], Description: new(row["tenant_desc"])})
	}
	tags := map[string][]string{}
	for _, row := range s.rows(t, "config_tags_relation") {
		if row["tag_name"] != "" { // no API shows an empty tag that comes first
			tags[row["id"]] = append(tags[row["id"]], row["tag_name"])
		}
	}
	isV3 := !snapshot.IsBefore(s.version(), "3.0.0")
	for _, row := range slices.Concat(s.rows(t, "config_info"), s.betas(t)) {
		if isV3 && row["tenant_id"] == "" { // a copy for older nodes
			continue
		}
		c := seed.Config{
			Namespace: row["tenant_id"], TenantPublic: row["tenant_id"] == api.DefaultNamespace && !isV3, Group: row["group_id"],
			DataID: row["data_id"], Content: row["content"], AppName: row["app_name"], EncryptedDataKey: row["encrypted_data_key"],
			Type: new(snapshot.OmitDefault(row["type"], "text")), Desc: new(row["c_desc"]), Use: new(row["c_use"]), Effect: new(row["effect"]),
			Schema: new(row["c_schema"]), Beta: row["beta_ips"],
		}
		if c.Beta == "" {
			c.Tags = tags[row["id"]]
		}
		state.Configs = append(state.Configs, c)
	}
	return truthOf(state)
}

// betas returns rows as in config_info_beta, whose place config_info_gray takes in 2.5.
func (s realServer) betas(t *testing.T) []map[string]string {
	if snapshot.IsBefore(s.version(), "2.5.0") {
		return s.rows(t, "config_info_beta")
	}
	rows := s.rows(t, "config_info_gray WHERE gray_name = 'beta'")
	for _, row := range rows {
		var rule struct{ Expr string }
		NewWithT(t).Expect(json.Unmarshal([]byte(row["gray_rule"]), &rule)).To(Succeed())
		row["beta_ips"] = cmp.Or(rule.Expr, row["gray_rule"])
	}
	return rows
}
