package snapshot_test

import (
	"encoding/json"
	"fmt"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

func TestEachChangeHasOneReason(t *testing.T) {
	const (
		admin   = "users: [{name: nacos}]\nroles: [{role: ROLE_ADMIN, user: nacos}]"
		admins  = "users: [{name: nacos}, {name: x}]\nroles: [{role: ROLE_ADMIN, user: nacos}, {role: ROLE_ADMIN, user: x}]"
		web     = "services: [{name: web, ephemeral: true, instances: [{ip: 127.0.0.9, port: 9%s}]}]"
		checked = "services: [{name: db, instances: [{ip: 127.0.0.9, port: 9%s}]}]"
		nothing = "configs: []"
	)
	// The reasons are of the first change: between two servers, in one deployment in use, and with frozen changes.
	type reasons [3]compare.Reason
	cases := []struct {
		old, now string
		want     reasons
	}{
		{"configs: [{dataId: a, content: x}]", nothing, reasons{compare.Unexplained, compare.Unexplained, compare.Unexplained}},
		{nothing, "configs: [{dataId: a, content: x}]", reasons{compare.Added, compare.Added, compare.AddedWhileFrozen}},
		{nothing, fmt.Sprintf(web, ""), reasons{compare.Added, compare.Added, compare.Added}},
		{"services: [{name: a}]", nothing, reasons{compare.EmptyService, compare.EmptyService, compare.EmptyService}},
		{"services: [{name: a, protectThreshold: 1}]", nothing, reasons{compare.Unexplained, compare.EmptyServiceSettings, compare.Unexplained}},
		{admin, nothing, reasons{compare.NoAdministratorYet, compare.NoAdministratorYet, compare.NoAdministratorYet}},
		{admin, admins, reasons{compare.Added, compare.NewAdministrator, compare.NewAdministrator}},
		{
			"users: [{name: a, passwordHash: $2a$one}]", "users: [{name: a, passwordHash: $2a$two}]",
			reasons{compare.OtherHash, compare.Unexplained, compare.Unexplained},
		},
		{
			fmt.Sprintf(web, ""), fmt.Sprintf(web, ", metadata: {k: v}"),
			reasons{compare.GainedMetadata, compare.GainedMetadata, compare.Unexplained},
		},
		{
			fmt.Sprintf(checked, ""), fmt.Sprintf(checked, ", healthy: false"),
			reasons{compare.HealthCheck, compare.Unexplained, compare.Unexplained},
		},
	}

	synctest.Test(t, func(t *testing.T) {
		node := start(t, "2.5", snapshot.Snapshot{})[0]
		for _, c := range cases {
			before := takenAt(t, "a", "2.5.1", c.old)
			after := takenAt(t, "b", "2.5.1", c.now)

			found := reasons{
				compare.Snapshots(before, after).Changes[0].Reason,
				compare.InUse(t.Context(), before, after, compare.Deployment{Node: node}).Changes[0].Reason,
				compare.InUse(t.Context(), before, after, compare.Deployment{Node: node, IsFrozen: true}).Changes[0].Reason,
			}
			NewWithT(t).Expect(found).To(Equal(c.want), "from %s to %s", c.old, c.now)
		}
	})
}

func TestChangesInTheLogsOfReleasesKeepTheirVerdicts(t *testing.T) {
	g := NewWithT(t)
	const released = `{"changes": [
		{"kind": "configuration", "name": "G@@a", "how": "changed", "count": 1, "excuse": "bob has published it meanwhile", "republished": true},
		{"kind": "configuration", "name": "G@@b", "how": "missing", "count": 1},
		{"kind": "user", "name": "c", "how": "new", "count": 1}
	], "compared": {"configuration": 3}}`

	var d compare.Diff
	g.Expect(json.Unmarshal([]byte(released), &d)).To(Succeed())
	g.Expect(d.Losses(snapshot.Missing)).To(Equal("1 of 3 configurations"))
	g.Expect(d.Losses(snapshot.Changed)).To(BeEmpty())
	g.Expect(d.Republished()).To(Equal("1 of 3 configurations"))
	g.Expect(d.Kept()[snapshot.Config]).To(Equal(1))
	g.Expect(json.Marshal(d)).To(ContainSubstring(`"excuse":"bob has published it meanwhile","republished":true`))
}
