package snapshot_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// takenAt returns a seed as the snapshot of a server.
func takenAt(t *testing.T, address, version, text string) snapshot.Snapshot {
	about := fmt.Sprintf("snapshot: {time: now, format: 2, dataKeys: true, nodes: [{address: %s, version: %q}]}\n", address, version)
	return parse(t, about+text)
}

func TestRightsAreComparedByWhatEachUserMayDo(t *testing.T) {
	// Each word is user=role, or role=action=resource.
	state := func(words string) snapshot.Snapshot {
		s := takenAt(t, "a", "2.5.1", "users: [{name: app}, {name: bob}]")
		for word := range strings.FieldsSeq(words) {
			if parts := strings.Split(word, "="); len(parts) == 2 {
				s.Roles = append(s.Roles, seed.Role{User: parts[0], Role: parts[1]})
			} else {
				s.Permissions = append(s.Permissions, seed.Permission{Role: parts[0], Action: parts[1], Resource: parts[2]})
			}
		}
		return s
	}
	const reader = "app=a a=r=prod:*:* "
	for _, c := range []struct{ old, now, loss string }{
		{old: reader, now: reader + "app=ROLE_ADMIN", loss: "user app: may do more: everything"},
		{old: reader, now: reader + "a=w=prod:G:*", loss: "user app: may do more: w on prod:G:*, as a"},
		{old: reader + "bob=b b=r=dev:*:*", now: reader + "bob=b b=r=dev:*:* app=b", loss: "user app: may do more: r on dev:*:*"},
		{old: "ldap=a a=r=x:*:*", now: "ldap=a a=r=x:*:* a=r=y:*:*", loss: "user ldap: may do more"},
		{old: reader, now: "app=a a=r=prod:G:*", loss: "Missing: 1 of 1 permission"},
		{old: reader + "bob=a", now: "app=b b=r=prod:*:*", loss: "role a of bob"},
		{old: "app=ROLE_ADMIN", now: "app=a a=rw=*:*:* bob=ROLE_ADMIN", loss: "role ROLE_ADMIN of app"},
		{old: reader, now: "app=renamed renamed=r=prod:*:*"},
		{old: reader, now: reader + "a=r=prod:G:config/x.yaml"},
		{old: "app=a a=rw=:*:*", now: "app=a a=r=:*:* a=w=:*:*"},
		{old: "app=a a=r=*:*:*", now: "app=a a=r=*:*:* a=r=:G:*"},
		{old: reader, now: reader + "a=rw=public:*:* unused=rw=*:*:*"},
		{old: "app=ROLE_ADMIN", now: "app=ROLE_ADMIN " + reader},
	} {
		d := compare.Snapshots(state(c.old), state(c.now))
		if d.HasLoss() != (c.loss != "") || !strings.Contains(d.Text(), c.loss) {
			t.Errorf("from %s to %s: expected the loss %q, found:\n%s", c.old, c.now, c.loss, d.Text())
		}
	}
}

func TestAnotherHashIsOnlyALossOnTheSameDeployment(t *testing.T) {
	g := NewWithT(t)
	before := takenAt(t, "a", "2.5.1", "users: [{name: app, passwordHash: $2a$one}]")
	g.Expect(compare.Snapshots(before, takenAt(t, "a", "3.0.3", "users: [{name: app, passwordFingerprint: '"+snapshot.Hash("$2a$one")+"'}]")).Changes).To(BeEmpty())

	const other = "users: [{name: app, passwordHash: $2a$two}]"
	g.Expect(compare.Snapshots(before, takenAt(t, "a", "3.0.3", other)).Losses(snapshot.Changed)).To(Equal("1 of 1 user"))

	for _, after := range []snapshot.Snapshot{takenAt(t, "b", "3.0.3", other), takenAt(t, "a", "3.0.3", "users: [{name: app}]")} {
		d := compare.Snapshots(before, after)
		g.Expect(d.HasLoss()).To(BeFalse())
		g.Expect(d.NotComparedLine()).To(ContainSubstring("passwords"))
	}
}

func TestWhatAnOldSnapshotLacksIsNotCompared(t *testing.T) {
	g := NewWithT(t)
	old := parse(t, `
snapshot: {time: then, nodes: [{address: a, version: 1.4.8}]}
namespaces: [{id: prod, name: prod}]
users: [{name: app}]`)
	now := takenAt(t, "a", "1.4.8", `
namespaces: [{id: prod, name: prod, description: live}]
users: [{name: app, passwordHash: $2a$one}]
configs: [{dataId: stray, tenantPublic: true, content: x}]
switches: [{entry: masters, value: "a"}]`)
	for _, d := range []compare.Diff{compare.Snapshots(old, now), compare.Snapshots(now, old)} {
		g.Expect(d.Changes).To(BeEmpty())
		g.Expect(d.NotComparedLine()).To(And(ContainSubstring("an earlier nacos-tck did not save"), ContainSubstring("passwords")))
	}
}

func TestTheAIRegistryIsLeftOutWhole(t *testing.T) {
	g := NewWithT(t)
	const own = "configs:\n- {dataId: a, group: agent, content: x}\n- {dataId: a, group: skill_center, content: x}\n"
	const registry = own + `
- {dataId: a, group: mcp-server, content: x}
- {dataId: b, group: agent, tags: [nacos.internal.config=agent], content: x}
- {dataId: skill_index.json, group: skill_pdf, content: x}
- {dataId: SKILL.md, group: skill_pdf__v1, content: x}
services: [{name: a, group: mcp-endpoints, instances: [{ip: 127.0.0.9, port: 9}]}]`
	d := compare.Snapshots(takenAt(t, "a", "3.1.1", registry), takenAt(t, "b", "3.1.1", own))
	g.Expect(d.Changes).To(BeEmpty())
	g.Expect(d.Compared).To(Equal(map[snapshot.Kind]int{snapshot.Config: 2}))
	g.Expect(d.Omitted).To(ContainElement(snapshot.AIRegistry))

	d = compare.Snapshots(takenAt(t, "a", "2.5.1", registry), takenAt(t, "b", "3.1.1", registry))
	g.Expect(d.Changes).To(BeEmpty())
	g.Expect(d.Compared[snapshot.Config]).To(Equal(6), "before Nacos 3, these are the data of a user")
}

func TestClientsAndHealthInADeploymentInUse(t *testing.T) {
	// Each word is a service: e or p for its kind, and the last digits of its addresses. A letter after a digit changes that instance.
	state := func(t *testing.T, words string) snapshot.Snapshot {
		s := takenAt(t, "a", "2.5.1", "")
		for n, word := range strings.Fields(words) {
			service := seed.Service{Name: fmt.Sprint("s", n), Ephemeral: word[0] == 'e'}
			for _, r := range word[1:] {
				switch last := len(service.Instances) - 1; r {
				case 'd':
					service.Instances[last].Enabled = new(false)
				case 'u':
					service.Instances[last].Healthy = new(false)
				case 'm':
					service.Instances[last].Metadata = map[string]string{"k": "v"}
				default:
					service.Instances = append(service.Instances, seed.Instance{IP: "127.0.0." + string(r), Port: 9})
				}
			}
			s.Services = append(s.Services, service)
		}
		return s
	}
	synctest.Test(t, func(t *testing.T) {
		node := start(t, "2.5", snapshot.Snapshot{})[0]
		for _, c := range []struct {
			old, now, says string
			isLoss         bool
		}{
			{old: "e1234", now: "e123", says: "gone: 127.0.0.4:9"},
			{old: "e1234 e134 e24", now: "e12 e1 e2", says: "only one or two have left"},
			{old: "e12d", now: "e13", says: "Nothing is missing"},
			{old: "e12", now: "e12m", says: "only gained metadata"},
			{old: "p123", now: "p12u3", says: "its health check decides"},
			{old: "p1u", now: "p1", says: "healthy was false, is true"},
			{old: "e123456", now: "e123", isLoss: true},
			{old: "e123", now: "e1", isLoss: true},
			{old: "e1234 e1234", now: "e1234 e12", isLoss: true},
			{old: "e1234 e5", now: "e1234 e", isLoss: true},
			{old: "e12d", now: "e12", says: "127.0.0.2:9 of s0: enabled was false", isLoss: true},
			{old: "e12m", now: "e12", says: "metadata k differs", isLoss: true},
			{old: "p1 p23", now: "p1u p23", says: "healthy was true, is false", isLoss: true},
			{old: "p1234", now: "p1u2u3u4", isLoss: true},
		} {
			d := compare.InUse(t.Context(), state(t, c.old), state(t, c.now), compare.Deployment{Node: node})
			if d.HasLoss() != c.isLoss || !strings.Contains(d.Text(), c.says) {
				t.Errorf("from %s to %s: expected a loss: %t, and %q, found:\n%s", c.old, c.now, c.isLoss, c.says, d.Text())
			}
		}
	})
}

func TestAPublicationIsExcusedUnlessItOnlyDamages(t *testing.T) {
	const content = "name: 订单\r\nsize: 1\r\n"
	for published, damage := range map[string]string{
		"name: 订单\r\nsize: 2\r\n":           "",
		"name: 支付\r\nsize: 1\r\n":           "",
		content:                             "with the same content",
		"name: 订单\nsize: 1":                 "with other line endings",
		"name: ??\r\nsize: 1\r\n":           "in a wrong encoding",
		"name: è®¢å\u008d\u0095\nsize: 1\n": "in a wrong encoding",
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			nodes := start(t, "2.5", snapshot.Snapshot{Seed: seed.Seed{Configs: []seed.Config{{DataID: "a", Type: new("yaml"), Content: content}}}})
			before := take(t, nodes, capture.Options{})
			time.Sleep(time.Second) // in virtual time, so that the publication is newer
			c := client.New(nodes[0], 0)
			defer c.Close()
			g.Expect(c.Send(t.Context(), api.V1.PublishConfig(api.Config{DataID: "a"}, published)).Acknowledged()).To(BeTrue())

			d := compare.InUse(t.Context(), before, take(t, nodes, capture.Options{}), compare.Deployment{Node: nodes[0]})
			g.Expect(d.HasLoss()).To(Equal(damage != ""), d.Text())
			g.Expect(d.Republished() != "").To(Equal(damage == ""))
			g.Expect(d.Text()).To(ContainSubstring(damage))
			g.Expect(d.Kept()[snapshot.Config]).To(BeZero())

			frozen := compare.InUse(t.Context(), before, take(t, nodes, capture.Options{}), compare.Deployment{Node: nodes[0], IsFrozen: true})
			g.Expect(frozen.Losses(snapshot.Changed)).To(Equal("1 of 1 configuration"))
		})
	}
}
