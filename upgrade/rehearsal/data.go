package rehearsal

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

//go:embed sample.yaml
var sample []byte

// Data is the data of a rehearsal. The plan reads its values, and the old servers get stand-ins for them.
type Data struct {
	snapshot snapshot.Snapshot
	isSample bool
	// isSimulated is true for reference servers.
	isSimulated bool
	// written is what the old servers have acknowledged.
	written restore.Acknowledged
	// Notes say how it differs from the snapshot.
	Notes []string
}

// ReadData reads a snapshot, or the sample data for "".
func ReadData(file string) (Data, error) {
	if file == "" {
		s, err := seed.Parse("sample.yaml", sample, nil)
		return Data{snapshot: snapshot.Snapshot{Seed: s}, isSample: true, Notes: []string{"The data is a sample; --snapshot uses yours."}}, err
	}
	s, err := plan.ReadData(file)
	d := Data{snapshot: s}
	d.omitEphemeral()
	d.replaceAddresses()
	d.replaceHashes()
	d.Notes = append(d.Notes, "The servers get your names, and random stand-ins for contents and all other values.")
	return d, err
}

func (d *Data) note(count int, format string) {
	if count > 0 {
		d.Notes = append(d.Notes, fmt.Sprintf(format, count))
	}
}

// omitEphemeral leaves out what exists only while its clients run. The run has such clients of its own.
func (d *Data) omitEphemeral() {
	all := len(d.snapshot.Services)
	d.snapshot.Services = slices.DeleteFunc(d.snapshot.Services, func(s seed.Service) bool { return s.Ephemeral && len(s.Instances) > 0 })
	d.note(all-len(d.snapshot.Services), "Services with only ephemeral instances were left out (%d).")
}

// replaceAddresses keeps the health checks of the servers away from the real instances.
func (d *Data) replaceAddresses() {
	const discardPort = 9
	type address struct {
		ip   string
		port int
	}
	replacements := map[address]string{}
	next := netip.MustParseAddr("127.32.0.0")
	for _, s := range d.snapshot.Services {
		for i := range s.Instances {
			in := &s.Instances[i]
			if ip, err := netip.ParseAddr(in.IP); err == nil && ip.IsLoopback() {
				continue
			}
			old := address{ip: in.IP, port: in.Port}
			if replacements[old] == "" {
				next = next.Next()
				replacements[old] = next.String()
			}
			in.IP = replacements[old]
			in.Port = discardPort
		}
	}
	d.note(len(replacements), "Addresses of instances were replaced by loopback addresses (%d), so that no health check reaches them.")
}

// replaceHashes takes the hashes for contents and data keys, so that their stand-ins differ where the originals do.
func (d *Data) replaceHashes() {
	count := 0
	for i := range d.snapshot.Configs {
		c := &d.snapshot.Configs[i]
		if c.ContentHash != "" {
			c.Content = c.ContentHash
			c.ContentHash = ""
			c.EncryptedDataKey = c.EncryptedDataKeyHash
			c.EncryptedDataKeyHash = ""
			count++
		}
		// The servers of a rehearsal may have no encryption plugin, or embedded storage, which drops the data key of a beta.
		c.Decrypted = false
		if c.Beta != "" {
			c.EncryptedDataKey = ""
		}
	}
	d.note(count, "Configurations have contents of another size (%d), because the snapshot was taken without --contents.")
}

// unwritten is what the old servers of a rehearsal lack.
type unwritten struct {
	// counts is empty if they have all items.
	counts string
	lines  []string
}

// prepare writes the data to the old servers, and restarts each once: only then do they have the files that servers in use have.
func (d *Data) prepare(ctx context.Context, c cluster.Cluster, wait time.Duration, notify func(string)) (unwritten, error) {
	notify("writing the data")
	left, err := d.write(ctx, c, notify)
	if err != nil {
		return left, fmt.Errorf("expected the old servers to accept the snapshot: %w", err)
	}
	for _, line := range left.lines {
		notify(line)
	}
	if c.CanInject(cluster.Fault{Kind: cluster.Stop, Nodes: []int{0}}) != nil {
		left.lines = append(left.lines, "The old nodes could not be restarted first on this system.")
		return left, nil
	}
	return left, launch.Options{Wait: wait, Notify: notify}.RestartEach(ctx, c)
}

// write goes on after an item that cannot be written, because the rehearsal still says much about the others.
func (d *Data) write(ctx context.Context, c cluster.Cluster, notify func(string)) (left unwritten, err error) {
	restoration, err := restore.NewPlan(ctx, withStandIns(d.snapshot), c.Nodes(), restore.Options{Progress: notify, IsSimulated: d.isSimulated})
	if err != nil {
		return left, err
	}
	reasons := map[snapshot.Key]string{}
	for _, s := range restoration.Steps {
		if s.Obstacle != "" {
			reasons[s.Key] = s.Obstacle
		}
	}
	err = restoration.Apply(ctx)
	d.written.Add(restoration)

	switch unfinished, isOfItems := errors.AsType[*restore.Unfinished](err); {
	case isOfItems && ctx.Err() == nil:
		for _, p := range unfinished.Problems {
			reasons[p.Key] = "the server does not show it after the write"
			if p.Refusal != "" {
				reasons[p.Key] = "the server answers " + p.Refusal
			}
		}
	case err != nil && d.isSample && ctx.Err() == nil: // another implementation may lack a kind
		left.lines = append(left.lines, "The servers did not accept all of the sample.")
	case err != nil:
		return left, err
	}
	for _, u := range restoration.Diff.UnreadAfter {
		left.lines = append(left.lines, "Not written: "+snapshot.DescribeUnread(u)+".")
	}
	left.add(reasons)
	return left, nil
}

// add names the first items for each reason.
func (u *unwritten) add(reasons map[snapshot.Key]string) {
	const mostNames, mostReasons = 3, 20
	counts := map[snapshot.Kind]int{}
	names := map[string][]string{}
	for key, reason := range reasons {
		counts[key.Kind]++
		names[reason] = append(names[reason], key.String())
	}
	for i, reason := range slices.Sorted(maps.Keys(names)) {
		if i == mostReasons {
			u.lines = append(u.lines, "More items were not written; nacos-tck snapshot restore into a server of that version lists all.")
			break
		}
		items := slices.Sorted(slices.Values(names[reason]))
		list := strings.Join(items[:min(len(items), mostNames)], ", ")
		if len(items) > mostNames {
			list += fmt.Sprintf(" and %d more", len(items)-mostNames)
		}
		u.lines = append(u.lines, fmt.Sprintf("Not written: %s: %s.", list, reason))
	}
	if len(reasons) > 0 {
		u.counts = snapshot.Counts(counts)
	}
}
