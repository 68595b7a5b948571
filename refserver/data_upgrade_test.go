package refserver

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
)

// Each line must find what the one before it has written to the default namespace, whatever its name was.
func TestTheDefaultNamespaceSurvivesUpgradesAndDowngrades(t *testing.T) {
	t.Parallel()
	for _, first := range []string{"", "public"} { // earlier releases stored "public" on line 3.0
		dir, before := t.TempDir(), ""
		for i, line := range []behaviour.Line{"2.5", "3.0", "2.5", "3.2"} {
			s := RunT(t, WithLine(line), WithDataDir(dir))
			configs, key := s.current().configs, s.ConfigKey("a")
			if i == 0 {
				key.Namespace = first
			}
			if found, _ := configs.Detail(key); found.Content != before {
				t.Errorf("%q on line %s: expected %q, found %q", first, line, before, found.Content)
			}
			before += string(line)
			if err := configs.Publish(config.Publication{Key: key, Content: before}); err != nil {
				t.Fatal(err)
			}
			if _, stale := configs.Detail(config.Key{Namespace: "public", Group: key.Group, DataID: "a"}); stale && key.Namespace == "" {
				t.Errorf("%q on line %s: expected no second row", first, line)
			}
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
		}
	}
}
