package cutover_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/cutover"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

var unlisted = []string{"tag variants and gray releases by rule", "betas without a released configuration"}

func TestTheAnswer(t *testing.T) {
	const (
		empty    = `{}`
		web      = `services: [{name: web, ephemeral: true, protectThreshold: 0.5, instances: [{ip: 127.0.0.12, port: 80}]}]`
		db       = `services: [{name: db, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.0.0.9, port: 9, healthy: %t}]}]`
		mismatch = `mismatches: [{kind: %s, namespace: public, name: "DEFAULT_GROUP@@%s", node: new, version: v1, symptom: %s}], `
		consumer = `hosts: [{address: 127.0.0.13, protocol: http, count: 1, subscribes: ["public/DEFAULT_GROUP@@web"]}], `
	)

	for name, c := range map[string]struct {
		old, now, inventory, about, aboutNew string
		unnamed                              []string
		answer                               cutover.Answer
		text                                 string
	}{
		"equal":            {old: `configs: [{dataId: a, content: x}]`, now: `configs: [{dataId: a, content: x}]`, answer: cutover.Yes, text: "only read"},
		"all have moved":   {old: empty, now: web, answer: cutover.Yes, text: "passwords"},
		"an administrator": {old: empty, now: `{users: [{name: nacos, password: a}], roles: [{user: nacos, role: ROLE_ADMIN}]}`, answer: cutover.Yes},
		"a consumer":       {old: empty, now: web, inventory: consumer, answer: cutover.No, text: "127.0.0.13, at the old cluster: sees 0 of 1 providers of web"},
		"an old content":   {old: `configs: [{dataId: a, content: y}]`, now: `configs: [{dataId: a, content: x}]`, answer: cutover.No, text: "content differs"},
		"a missing item":   {old: `configs: [{dataId: a, content: x}]`, now: empty, answer: cutover.No, text: "only the old cluster"},
		"a deleted item":   {old: empty, now: `services: [{name: db, instances: [{ip: 127.0.0.9, port: 9}]}]`, answer: cutover.No, text: "only the new cluster"},
		"a moved instance": {old: empty, now: `services: [{name: moved, instances: [{ip: 127.0.0.9, port: 9}]}]`, answer: cutover.Yes},
		"a lost health":    {old: fmt.Sprintf(db, true), now: fmt.Sprintf(db, false), answer: cutover.No, text: "unhealthy-after-restart"},
		"unread clients":   {old: empty, now: empty, about: `unread: [{part: clients, cause: forbidden}], `, answer: cutover.Unknown, text: "--user"},
		"unread data":      {old: empty, now: empty, about: `unread: [{part: configs, cause: failed}], `, answer: cutover.Unknown},
		"a hidden version": {old: empty, now: empty, about: `unread: [{part: users, cause: unsupported}], `, answer: cutover.Unknown, text: "gateway"},
		"unnamed members":  {old: empty, now: empty, unnamed: []string{"name all of a,b"}, answer: cutover.Unknown, text: "name all of a,b"},
		"an error for clients": {
			old: empty, now: web, aboutNew: fmt.Sprintf(mismatch, snapshot.Service, "web", snapshot.GetsError), answer: cutover.Unknown, text: "an error",
		},
		"an instance that clients lack": {
			old: fmt.Sprintf(db, true), now: fmt.Sprintf(db, true), aboutNew: fmt.Sprintf(mismatch, snapshot.Service, "db", "fewer instances"),
			answer: cutover.No, text: "fewer instances",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			cluster := func(data, node, inventory, about string) snapshot.Snapshot {
				s, err := seed.Parse("data", []byte(data), nil)
				g.Expect(err).To(Succeed())
				head, err := seed.Parse("about", []byte(`snapshot: {time: now, format: 2, `+about+`nodes: [{address: `+node+`}], `+
					`inventory: {`+inventory+`services: {read: 0, of: 0}, configs: {read: 0, of: 0}}}`), nil)
				g.Expect(err).To(Succeed())
				s.Snapshot = head.Snapshot

				return snapshot.Snapshot{Seed: s}
			}

			result := cutover.Decide(cutover.Clusters{
				Old: cluster(c.old, "old", c.inventory, c.about), New: cluster(c.now, "new", "", c.aboutNew), Unread: c.unnamed,
				Accepted: unlisted,
				HasMoved: func(key snapshot.Key) bool { return key.Name == "DEFAULT_GROUP@@moved" },
			})
			g.Expect(result.Answer).To(Equal(c.answer), result.Text())
			g.Expect(result.Text()).To(ContainSubstring(c.text))
		})
	}
}

func TestOneServerIsToldFromTwo(t *testing.T) {
	for name, c := range map[string]struct {
		member             string
		before, now, after float64
		// answer is empty for a refusal.
		answer cutover.Answer
	}{
		"one server":                       {"a:1", 5, 5, 5, ""},
		"one server that updates itself":   {"a:1", 5, 6, 7, ""},
		"another address":                  {"b:1", 5, 5, 5, cutover.Yes},
		"a newer server with one address":  {"a:1", 5, 6, 5, cutover.Yes},
		"an older server with one address": {"a:1", 5, 4, 5, cutover.Yes},
		"one address without times":        {"a:1", 0, 0, 0, cutover.Unknown},
		"a hidden member":                  {"", 5, 0, 5, cutover.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			ids := cutover.Identities{
				OldBefore: []cutover.Identity{{Name: "old", Member: "a:1", Refreshed: c.before}},
				New:       []cutover.Identity{{Name: "new", Member: c.member, Refreshed: c.now}},
				OldAfter:  []cutover.Identity{{Name: "old", Member: "a:1", Refreshed: c.after}},
			}
			if c.answer == "" {
				g.Expect(ids.Check()).To(MatchError(ContainSubstring("old and new both lead to the server a:1")))
				return
			}

			empty := snapshot.Snapshot{Seed: seed.Seed{Snapshot: &seed.Snapshot{Inventory: &seed.Inventory{}}}}
			g.Expect(ids.Check()).To(Succeed())
			g.Expect(cutover.Decide(cutover.Clusters{Old: empty, New: empty, Identities: ids, Accepted: unlisted}).Answer).To(Equal(c.answer))
		})
	}
}
