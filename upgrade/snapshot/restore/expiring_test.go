package restore

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

const (
	plainWeb     = `services: [{name: web, ephemeral: true, instances: [{ip: 127.9.0.1, port: 9}]}]`
	protectedWeb = `services: [{name: web, ephemeral: true, protectThreshold: 0.6, instances: [{ip: 127.9.0.1, port: 9}]}]`
	plainDB      = `services: [{name: db, instances: [{ip: 127.9.0.1, port: 9}]}]`
	protectedDB  = `services: [{name: db, protectThreshold: 0.6, instances: [{ip: 127.9.0.1, port: 9}]}]`
	uncheckedDB  = `services: [{name: db, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.9.0.1, port: 9}]}]`
	hiddenNaming = `snapshot: {time: now, unread: [{part: services, cause: failed}]}`
)

var webSettings = snapshot.ServiceKey(snapshot.Settings, seed.Service{Name: "web"}, "")

// equalSides returns the plan for a server that has all of a snapshot.
func equalSides(s snapshot.Snapshot) *Plan {
	return &Plan{source: s, wanted: s, found: s, items: s.Items(), present: s.Items()}
}

func TestWhichCopiedSettingsAreLost(t *testing.T) {
	for name, c := range map[string]struct{ copied, source, target, lostField string }{
		"the providers have moved":         {protectedWeb, "", plainWeb, "protectThreshold"},
		"no provider runs":                 {protectedWeb, "", "", "protectThreshold"},
		"a persistent provider has moved":  {protectedDB, "", plainDB, "protectThreshold"},
		"the target is about to drop them": {protectedWeb, "", `services: [{name: web, protectThreshold: 0.6}]`, "protectThreshold"},
		"a health check":                   {uncheckedDB, "", plainDB, "checker"},
		"only defaults were copied":        {plainWeb, "", plainWeb, ""},
		"the source has them":              {protectedWeb, protectedWeb, plainWeb, ""},
		"the target has them":              {protectedWeb, "", protectedWeb, ""},
		"both sides were reset":            {protectedDB, plainDB, plainDB, ""},
		"a persistent service has ended":   {protectedDB, "", "", ""},
		"a cluster has ended":              {uncheckedDB, "", "", ""},
		"the source was not read":          {protectedWeb, hiddenNaming, plainWeb, ""},
		"the target was not read":          {protectedWeb, "", hiddenNaming, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			dir := t.TempDir()
			g.Expect(recordIn(t, dir).Record(equalSides(parse(t, c.copied)))).To(Succeed())
			g.Expect(recordIn(t, dir).Record(equalSides(parse(t, "")))).To(Succeed())
			record := recordIn(t, dir)
			g.Expect(record.items).To(BeEmpty(), "a catch-up must not find them")

			expired := record.ExpiredSettings(parse(t, c.source), parse(t, c.target))
			if c.lostField == "" {
				g.Expect(expired).NotTo(ContainElement(HaveField("IsLost", true)))
				return
			}
			g.Expect(expired).To(ConsistOf(And(HaveField("IsLost", true), HaveField("Fields", ConsistOf(c.lostField)))))

			key := expired[0].Key
			file, err := record.SaveLost([]snapshot.Key{key}, parse(t, "snapshot: {time: now}\nconfigs: [{dataId: a, content: x}]\n"+c.target))
			g.Expect(err).To(Succeed())
			backup, err := snapshot.Read(file)
			g.Expect(err).To(Succeed())
			g.Expect(backup.Configs).To(BeEmpty())
			g.Expect(replacementsIn(backup)).To(And(HaveLen(1), HaveKey(key)))
			g.Expect(backup.Items()[key].Attributes).To(Equal(parse(t, c.copied).Items()[key].Attributes))
		})
	}
}

func TestOnlyAWrittenDeletionEndsTheRecordOfASetting(t *testing.T) {
	for _, key := range []snapshot.Key{webSettings, {Kind: snapshot.Namespace, Name: webSettings.Namespace}} {
		for _, isWritten := range []bool{false, true} {
			record := NewCopy()
			record.recordSettings(equalSides(parse(t, protectedWeb)))

			record.recordSettings(&Plan{Steps: []Step{{Key: key, deletes: true}}, written: map[snapshot.Key]bool{key: isWritten}})

			NewWithT(t).Expect(len(record.items)+len(record.settings) == 0).To(Equal(isWritten), key.String())
		}
	}
}

func TestTheNewestSnapshotCounts(t *testing.T) {
	g := NewWithT(t)
	at := func(n string) snapshot.Snapshot {
		return parse(t, "{snapshot: {time: t"+n+"}, services: [{name: web, metadata: {v: v"+n+"}}]}")
	}

	record := NewCopy()
	for _, n := range []string{"1", "3", "2"} {
		g.Expect(record.Record(equalSides(at(n)))).To(Succeed())
	}

	g.Expect(record.settings[webSettings].Values.Metadata).To(HaveKeyWithValue("v", "v3"))
	g.Expect(record.CheckOrder(at("2"))).NotTo(Succeed())
	g.Expect(record.CheckOrder(at("3"))).To(Succeed())
	g.Expect(record.CheckOrder(parse(t, ""))).To(Succeed())
}

func TestARecordOfAnEarlierReleaseNamesItsLostSettings(t *testing.T) {
	const stored = `{"source":null,"target":["new"],"time":"","randomPasswords":{},
"items":[{"kind":"service setting","namespace":"public","name":"DEFAULT_GROUP@@web","source":"sha256:1","target":"sha256:1"}]}`

	g := NewWithT(t)
	dir := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(dir, "earlier.json"), []byte(stored), 0o600)).To(Succeed())
	g.Expect(recordIn(t, dir).items).To(HaveKey(webSettings))
	g.Expect(recordIn(t, dir).Record(equalSides(parse(t, "")))).To(Succeed())

	expired := recordIn(t, dir).ExpiredSettings(parse(t, ""), parse(t, plainWeb))

	g.Expect(expired).To(ConsistOf(ExpiredSetting{Key: webSettings, IsLost: true}))
}
