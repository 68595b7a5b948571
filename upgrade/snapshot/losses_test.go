package snapshot_test

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

func TestARestoreNamesWhatItLeavesOutOrLoses(t *testing.T) {
	const tagged = "configs: [{dataId: a, content: x, tags: [t]}]"
	const about = "snapshot: {time: now, format: 2, dataKeys: true, nodes: [{address: a, version: 3.2.2}], %s}\n"
	for _, c := range []struct {
		wanted, present, leftOut string
		isIncomplete             bool
	}{
		{wanted: tagged},
		{wanted: tagged, present: "configs: [{dataId: a, content: newer, tags: [t]}]"},
		{wanted: "services: [{name: web, ephemeral: true, instances: [{ip: 127.0.0.9, port: 9}]}]"},
		{wanted: tagged, present: "configs: [{dataId: a, content: x}]", leftOut: "configuration a: the server has it without its tags; add --update"},
		{wanted: "users: [{name: app, passwordHash: $2a$04$" + strings.Repeat(".", 53) + "}]"},
		{
			wanted:  fmt.Sprintf(about, "aiRegistry: 0") + `users: [{name: app, passwordFingerprint: "sha256:` + strings.Repeat("0", 64) + `"}]`,
			leftOut: "user app was created without its password",
		},
		{wanted: "roles: [{role: ROLE_ADMIN, user: boss}]", leftOut: "role ROLE_ADMIN of boss: no API gives this role"},
		{wanted: "configs: [{dataId: a, content: x, tag: canary}]", leftOut: "the variant with the tag canary of configuration a"},
		{wanted: "capacities: [{namespace: dev, quota: 5}]", leftOut: "capacities (1)"},
		{wanted: fmt.Sprintf(about, "aiRegistry: 2"), leftOut: "the AI registry (items: 2)"},
		{wanted: fmt.Sprintf(about, "unread: [{part: users, cause: forbidden}]"), isIncomplete: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			plan := planOf(t, parse(t, c.wanted), start(t, "2.5", parse(t, cmp.Or(c.present, "configs: []"))), restore.Options{})
			g.Expect(plan.Apply(t.Context())).To(Succeed(), c.wanted)
			g.Expect(plan.IsComplete()).To(Equal(!c.isIncomplete), c.wanted)

			if c.leftOut == "" {
				g.Expect(plan.LeftOut()).To(BeEmpty(), c.wanted)
			} else {
				g.Expect(plan.LeftOut()).To(ConsistOf(HavePrefix(c.leftOut)))
			}
		})
	}
}

func TestAPermissionWaitsUntilTheNodeKnowsItsRole(t *testing.T) {
	wanted := parse(t, `
users: [{name: app, password: secret}]
roles: [{role: auditor, user: app}]
permissions: [{role: auditor, resource: "a:*:*", action: r}, {role: auditor, resource: "b:*:*", action: r}]`)

	for unknownFor, outcome := range map[time.Duration]OmegaMatcher{
		16 * time.Second: Succeed(),
		time.Hour:        MatchError(ContainSubstring("r on b:*:* of auditor was not created: status 400 caused: role auditor not found")),
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			nodes := start(t, "1.4", snapshot.Snapshot{}, refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
				if r.Operation == "POST /nacos/v1/auth/permissions" && time.Since(began) < unknownFor {
					return &refserver.Failure{Status: http.StatusBadRequest, Message: "caused: role auditor not found!;"}
				}
				return nil
			}))

			NewWithT(t).Expect(planOf(t, wanted, nodes, restore.Options{}).Apply(t.Context())).To(outcome)
			NewWithT(t).Expect(time.Since(began)).To(BeNumerically("<", 30*time.Second), "all permissions share one wait, in virtual time")
		})
	}
}

func TestTheCountingSQLIsOnlyWhereItCanBeRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		nodes := start(t, "2.5", snapshot.Snapshot{})
		g.Expect(take(t, nodes, capture.Options{}).About().Storage).To(Equal(snapshot.EmbeddedStorage))

		for _, c := range []struct {
			version, storage  string
			inFile, inUpgrade bool
		}{
			{version: "2.5.1", storage: snapshot.ExternalStorage, inFile: true, inUpgrade: true},
			{version: "1.4.8", inFile: true},
			{version: "2.5.1", storage: snapshot.EmbeddedStorage},
			{version: ""},
		} {
			s := takenAt(t, "a", c.version, "")
			s.Seed.Snapshot.Storage = c.storage
			read, text := saved(t, s)
			g.Expect(strings.Contains(text, "SELECT")).To(Equal(c.inFile), "%+v", c)

			d := compare.InUse(t.Context(), read, s, compare.Deployment{Node: nodes[0]})
			g.Expect(d.CountingSQL != "").To(Equal(c.inUpgrade), "%+v", c)
			g.Expect(s.Text() + d.Text()).NotTo(ContainSubstring("SELECT"))
		}
	})
}
