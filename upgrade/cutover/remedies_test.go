package cutover

import (
	"cmp"
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

const (
	fingerprint = "sha256:1cae5165f6b79fd525e4fc4172a319311f1c7593d9cd8cb413006c6665918591"
	healthy     = `services: [{name: db, instances: [{ip: 127.0.0.9, port: 9}]}]`
	unhealthy   = `services: [{name: db, instances: [{ip: 127.0.0.9, port: 9, healthy: false}]}]`
	user        = "users: [{name: ann, password: a}]\n"
	admin       = user + "roles: [{user: ann, role: ROLE_ADMIN}]"
)

var webSettings = snapshot.ServiceKey(snapshot.Settings, seed.Service{Name: "web"}, "")

func clustersOf(g *WithT, old, now string) Clusters {
	parse := func(data, address string) snapshot.Snapshot {
		s, err := seed.Parse("data", []byte(cmp.Or(data, "{}")), nil)
		g.Expect(err).To(Succeed())
		for i := range s.Users {
			s.Users[i].PasswordFingerprint = fingerprint
		}
		s.Snapshot = &seed.Snapshot{
			Format: snapshot.CurrentFormat, Nodes: []seed.Node{{Address: address, Version: "2.5.1"}}, Inventory: &seed.Inventory{},
		}

		return snapshot.Snapshot{Seed: s}
	}

	return Clusters{
		Old: parse(old, "old"), New: parse(now, "new"),
		Unlisted: Counts{"tag variants and gray releases by rule": 0, "betas without a released configuration": 0},
		HasMoved: func(snapshot.Key) bool { return false },
		SaveLost: func(keys []snapshot.Key) (string, error) { return "restore " + keys[0].String(), nil },
	}
}

func TestEachNoHasARemedyForItsStorage(t *testing.T) {
	lose := func(fields ...string) func(*Clusters) {
		return func(c *Clusters) {
			c.Expired = []restore.ExpiredSetting{{Key: webSettings, IsLost: true, Fields: fields}}
		}
	}

	for name, c := range map[string]struct {
		old, now             string
		prepare              func(*Clusters)
		item, remedy         string
		isAcceptable, hasSQL bool
	}{
		"a missing item": {old: user, item: "user ann", remedy: "restore it with --catch-up"},
		"a new item":     {now: user, item: "user ann", remedy: "create them at the old cluster too"},
		"a new instance": {now: healthy, item: "persistent instance 127.0.0.9:9 of db", remedy: "--healthy-instances keep"},
		"a failed check": {old: healthy, now: unhealthy, item: "persistent instance 127.0.0.9:9 of db", remedy: "firewall", isAcceptable: true},
		"lost settings": {
			prepare: lose("selector"), item: "service settings of web", remedy: "run: restore service settings of web", isAcceptable: true,
		},
		"lost settings without values": {prepare: lose(), item: "service settings of web", remedy: "set them again", isAcceptable: true},
		"lost settings and a full disk": {
			prepare: func(c *Clusters) {
				lose("selector")(c)
				c.SaveLost = func([]snapshot.Key) (string, error) { return "", errors.New("no space") }
			},
			item: "service settings of web", remedy: "set them again", isAcceptable: true,
		},
		"a random password": {
			old: user, now: user, prepare: func(c *Clusters) { c.RandomPasswords = map[string]string{"ann": fingerprint} },
			item: "user ann", remedy: "PUT /nacos/v1/auth/users", hasSQL: true,
		},
		"a missing administrator": {old: admin, now: user, item: "role ROLE_ADMIN of ann", remedy: "no API gives", isAcceptable: true, hasSQL: true},
		"a new administrator":     {now: admin, item: "role ROLE_ADMIN of ann", remedy: "they are yours", isAcceptable: true, hasSQL: true},
		"a login for clients": {
			prepare: func(c *Clusters) {
				c.Old.Seed.Snapshot.Anonymous = map[string]string{seed.ReadConfigs: seed.Allowed}
				c.New.Seed.Snapshot.Anonymous = map[string]string{seed.ReadConfigs: seed.Refused}
			},
			item: "anonymous request to read configurations", remedy: "nacos.core.auth", isAcceptable: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			clusters := clustersOf(g, c.old, c.now)
			clusters.Accepted = []string{"service settings of another"}
			if c.prepare != nil {
				c.prepare(&clusters)
			}

			for _, storage := range []string{snapshot.EmbeddedStorage, snapshot.ExternalStorage, ""} {
				clusters.New.Seed.Snapshot.Storage = storage
				r := Decide(clusters)

				g.Expect(r.Answer).To(Equal(No))
				g.Expect(r.Differences).To(ContainElement(HavePrefix(c.item + ":")))
				g.Expect(r.Remedies[0]).To(ContainSubstring(c.remedy))
				g.Expect(strings.Contains(r.Remedies[0], "database")).To(Equal(c.hasSQL && storage != snapshot.EmbeddedStorage))
				g.Expect(strings.Contains(r.Text(), "--accept-loss '"+c.item+"'")).To(Equal(c.isAcceptable))
			}

			clusters.Accepted = []string{c.item, "user ann"}
			r := Decide(clusters)
			g.Expect(r.Answer == Yes).To(Equal(c.isAcceptable), r.Text())
			g.Expect(len(r.Accepted) > 0).To(Equal(c.isAcceptable))
		})
	}
}

func TestWhatCostsClientsNothingNeedsNoRemedy(t *testing.T) {
	for name, sides := range map[string][2]string{
		"unhealthy at both":               {unhealthy, unhealthy},
		"healthy only at the new cluster": {unhealthy, healthy},
		"settings that are back":          {`services: [{name: web}]`, `services: [{name: web, protectThreshold: 0.6}]`},
	} {
		g := NewWithT(t)
		clusters := clustersOf(g, sides[0], sides[1])
		clusters.Expired = []restore.ExpiredSetting{{Key: webSettings}}

		g.Expect(Decide(clusters)).To(And(HaveField("Answer", Yes), HaveField("Remedies", BeEmpty())), name)
	}
}

func TestNacos3TakesAPasswordAtItsConsole(t *testing.T) {
	g := NewWithT(t)
	clusters := clustersOf(g, user, user)
	clusters.New.Seed.Snapshot.Nodes[0].Version = "3.2.2"

	g.Expect(clusters.remedyFor(randomPassword, nil)).To(ContainSubstring("PUT /v3/auth/user (username, newPassword) at the port of the console"))
}

func TestOnlyEvidenceShowsThatAPasswordIsNotRandom(t *testing.T) {
	const other = "sha256:0000000000000000000000000000000000000000000000000000000000000000"

	for name, c := range map[string]struct {
		now, roles string
		random     map[string]string
		answer     Answer
	}{
		"the old hash":                    {now: fingerprint, answer: Yes},
		"set after the restore":           {now: other, random: map[string]string{"ann": "sha256:1"}, answer: Yes},
		"an administrator":                {now: other, roles: "roles: [{user: ann, role: ROLE_ADMIN}]", answer: Yes},
		"as the restore has left it":      {now: other, random: map[string]string{"ann": other}, answer: No},
		"created elsewhere":               {now: other, answer: Unknown},
		"hidden now":                      {random: map[string]string{"ann": other}, answer: Unknown},
		"hidden right after the creation": {now: other, random: map[string]string{"ann": ""}, answer: Unknown},
	} {
		g := NewWithT(t)
		clusters := clustersOf(g, user+c.roles, user+c.roles)
		clusters.New.Users[0].PasswordFingerprint = c.now
		clusters.RandomPasswords = c.random

		g.Expect(Decide(clusters).Answer).To(Equal(c.answer), name)
	}
}

func TestOnlyBetasThatNoReadCanShowMayBeAccepted(t *testing.T) {
	for answer, accepted := range map[string]Answer{capture.UnreadableBetas: Yes, "status 500": Unknown} {
		g := NewWithT(t)
		clusters := clustersOf(g, "", "")
		clusters.Old.Seed.Snapshot.Unread = []seed.Unread{{Part: snapshot.PartBetas, Cause: snapshot.Failed, Answer: answer}}
		g.Expect(Decide(clusters).Answer).To(Equal(Unknown))

		clusters.Accepted = []string{"betas"}
		g.Expect(Decide(clusters).Answer).To(Equal(accepted))
	}
}
