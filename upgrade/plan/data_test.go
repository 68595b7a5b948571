package plan

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// numbered returns the names n1, n2 and so on.
func numbered(count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprint("n", i+1))
	}
	return names
}

// partialData is a snapshot that lacks the configurations.
func partialData() *snapshot.Snapshot {
	about := &seed.Snapshot{Unread: []seed.Unread{{Part: snapshot.PartConfigs}}}
	return &snapshot.Snapshot{Seed: seed.Seed{Snapshot: about}}
}

func TestEvidenceCountsTheItemsThatItLeavesOut(t *testing.T) {
	g := NewWithT(t)

	g.Expect(ListItems(numbered(20))).To(HaveSuffix("n19; n20"))
	g.Expect(ListItems(numbered(21))).To(HaveSuffix("n20; and 1 more"))

	g.Expect(some(numbered(3), ", ")).To(Equal("n1, n2, n3"))
	g.Expect(some(numbered(5), ", ")).To(Equal("n1, n2, n3, and 2 more"))
}

func TestTheConfigurationsThatAMigrationHarms(t *testing.T) {
	data := &snapshot.Snapshot{Seed: seed.Seed{Configs: []seed.Config{
		{DataID: "same", Content: "1", Tags: []string{"a"}},
		{DataID: "other", Content: "1"},
		{DataID: "same", Content: "1", TenantPublic: true},
		{DataID: "other", Content: "2", TenantPublic: true},
		{DataID: "alone", Content: "3", TenantPublic: true},
		{DataID: "app", Namespace: "dev", Tags: []string{"a"}},
		{DataID: "app", Namespace: "dev", Tag: "canary"},
		{DataID: "App", Namespace: "dev"},
	}}}

	for probe, expected := range map[string]string{
		"conflicting tenants":           "other",
		"tags in the default namespace": "same",
		"differing in case":             "App in dev and configuration app in dev",
	} {
		found, evidence := probes[probe](transition{Deployment: Deployment{Data: data}}, nil)

		NewWithT(t).Expect(found).To(Equal(yes), probe)
		NewWithT(t).Expect(evidence).To(Equal("configuration "+expected), probe)
	}
}

func TestWhatAProbeSaysWithoutAllData(t *testing.T) {
	whole := &snapshot.Snapshot{Seed: seed.Seed{Snapshot: &seed.Snapshot{Format: snapshot.CurrentFormat}}}
	withSwitch := partialData()
	withSwitch.Switches = []seed.Switch{{Entry: "a", Value: "b"}}

	for i, c := range []struct {
		probe    string
		data     *snapshot.Snapshot
		expected truth
	}{
		{"conflicting tenants", nil, maybe},
		{"conflicting tenants", partialData(), maybe},
		{"conflicting tenants", whole, no},
		{"changed switches", partialData(), maybe},
		{"changed switches", withSwitch, yes},
		{"changed switches", whole, no},
		{"naming data", partialData(), maybe},
		{"naming data", whole, no},
		{"empty services", nil, no},
		{"empty services", whole, no},
	} {
		found, _ := probes[c.probe](transition{Deployment: Deployment{Data: c.data}}, nil)

		NewWithT(t).Expect(found).To(Equal(c.expected), "row %d", i)
	}
}

func TestTheServicesOfASnapshotAreCounted(t *testing.T) {
	g := NewWithT(t)
	one := make([]seed.Instance, 1)
	u := transition{Deployment: Deployment{Data: &snapshot.Snapshot{Seed: seed.Seed{Services: []seed.Service{
		{Name: "plain", Instances: one},
		{Name: "protected", Instances: one, ProtectThreshold: 0.5},
		{Name: "ephemeral", Instances: one, Ephemeral: true},
		{Name: "empty", Metadata: map[string]string{"a": "b"}},
	}}}}}

	found, evidence := namingData(u, nil)
	g.Expect(found).To(Equal(yes))
	g.Expect(evidence).To(Equal("persistent instances: 2, services with metadata or a threshold: 2"))

	found, evidence = emptyServices(u, nil)
	g.Expect(found).To(Equal(yes))
	g.Expect(evidence).To(Equal("empty"))

	u.Nodes = []Node{{}}
	found, _ = emptyServices(u, nil)
	g.Expect(found).To(Equal(no), "the running server knows better")
}

func TestNamesAreCheckedUnlessThatIsSwitchedOff(t *testing.T) {
	g := NewWithT(t)

	g.Expect(Deployment{}.ChecksNames()).To(BeTrue())
	g.Expect(withHome(t, "nacos.core.param.check.enabled=false").ChecksNames()).To(BeFalse())
}

func TestOnlyASnapshotOfAServerIsData(t *testing.T) {
	g := NewWithT(t)
	const about = "snapshot:\n  time: '2026-01-02T03:04:05Z'\n"
	dir := directory(t, "whole.yaml", about, "backup.yaml", about+"  replaced: [{kind: configuration, name: a}]\n")

	_, err := ReadData(filepath.Join(dir, "whole.yaml"))
	g.Expect(err).To(Succeed())

	_, err = ReadData(filepath.Join(dir, "backup.yaml"))
	g.Expect(err).To(MatchError(ContainSubstring("that a restore has replaced")))

	_, err = ReadData(filepath.Join(dir, "missing.yaml"))
	g.Expect(err).To(MatchError(fs.ErrNotExist))
}
