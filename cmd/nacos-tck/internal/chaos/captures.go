package chaos

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// captures writes the packets around the first violation of each scenario, if its cluster has kept them.
type captures struct {
	// dir is empty if nothing is to be written.
	dir   string
	saved []string
	err   error
}

// save must be called while the cluster runs. violation is zero for none.
func (c *captures) save(scenario string, servers cluster.Cluster, violation time.Time) {
	const before, after = time.Minute, 10 * time.Second

	packets, isKept := servers.(cluster.Capturer)
	if !isKept || c.dir == "" || violation.IsZero() {
		return
	}

	write := func(w io.Writer) error { return packets.WriteCapture(w, violation.Add(-before), violation.Add(after)) }
	if err := atomicfile.Write(filepath.Join(c.dir, scenario+".pcap"), 0o600, write); err != nil {
		c.err = errors.Join(c.err, fmt.Errorf("write the packet capture: %w", err))
		return
	}
	c.saved = append(c.saved, scenario)
}

// finish names the files in the report. An upgrade has no verdict before its end, so its packets are saved only now.
func (c *captures) finish(run *reports.Run, servers cluster.Cluster) error {
	for _, t := range run.Timelines {
		if t.Overview == nil || t.Overview.Violation == 0 {
			continue
		}

		if run.Kind == reports.UpgradeRun {
			c.save(t.Area, servers, run.Start.Add(time.Duration((t.Started+t.Overview.Violation)*float64(time.Second))))
		}
		if slices.Contains(c.saved, t.Area) {
			t.Overview.Notes = append(t.Overview.Notes, "The packets between the nodes around the first violation are in "+t.Area+".pcap.")
		}
	}
	return c.err
}
