package restore

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

func TestARecordUnderOtherAddressesCanShowALoss(t *testing.T) {
	web := seed.Service{Name: "web", Ephemeral: true, Instances: []seed.Instance{{IP: "10.0.0.1", Port: 80}}}
	protected := web
	protected.ProtectThreshold = 0.5
	key := snapshot.ServiceKey(snapshot.Settings, web, "")

	dir := t.TempDir()
	record, _ := FindCopy(dir, snapshot.Snapshot{}, []string{"127.0.0.1:8848"})
	record.head.Source = []string{"old:8848"}
	record.settings[key] = copiedSetting{Key: key}
	if err := record.save(); err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		address    string
		services   []seed.Service
		isDoubtful bool
	}{
		"a common node":         {"127.0.0.1:8848", nil, true},
		"the same service":      {"localhost:8848", []seed.Service{web}, true},
		"the setting is intact": {"localhost:8848", []seed.Service{protected}, false},
		"another move":          {"other:8848", nil, false},
	} {
		var source, target snapshot.Snapshot
		target.Services = c.services

		found, _ := FindCopy(dir, source, []string{c.address})
		if err := found.CheckOtherRecords(source, target); (err != nil) != c.isDoubtful {
			t.Errorf("%s: found the error %v", name, err)
		}
	}
}
