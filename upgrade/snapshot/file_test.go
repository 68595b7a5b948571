package snapshot

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// BenchmarkRead reads a snapshot of 20,000 configurations with 20 lines each.
func BenchmarkRead(b *testing.B) {
	const configs = 20_000
	s := Snapshot{Seed: seed.Seed{Snapshot: &seed.Snapshot{Contents: true}}}
	for i := range configs {
		s.Configs = append(s.Configs, seed.Config{
			Group: fmt.Sprint("GROUP_", i%20), DataID: fmt.Sprintf("app-%d.yaml", i), Type: new("yaml"),
			Content: strings.Repeat(fmt.Sprintf("key: value %d of the service 订单\n", i), 20),
		})
	}
	file := filepath.Join(b.TempDir(), "snapshot.yaml")
	if err := s.Save(file); err != nil {
		b.Fatal(err)
	}

	b.ReportAllocs()
	for b.Loop() {
		if found, err := Read(file); err != nil || len(found.Configs) != configs {
			b.Fatalf("found %d configurations, %v", len(found.Configs), err)
		}
	}
}
