package invariant_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

const pageFormat = `# Invariants of chaos runs

Generated from chaos/invariant by "make generate". Each scenario of a [chaos run](../chaos.md) checks these invariants.

| invariant | level | tier | what must hold | when |
|---|---|---|---|---|
%s
## Limits

| limit | time | line 1.4 |
|---|--:|--:|
%s
After a partition, TCP backs off. So durable data gets as much more time as the partition has lasted, up to %g s.

The limits were measured on three nodes with the default settings, and rounded up. If a scenario ends before a limit while data is still
wrong, the check is *not exercised*. The scenarios long-outage and after-partition watch for long enough to check the last limit.

## During a fault

These calls must keep working. A call fails if it does not work for longer than the first limit. Other calls have only the limits above.

| fault | calls | where | from |
|---|---|---|---|
%s
A node that is paused during a write keeps the lock of that row in the database. So other writes of that one item may fail until the pause ends.
A recording does not name the storage, so this also holds with embedded storage.

If faults overlap, only the calls of the first row must work, at nodes that have kept running.
`

func TestPageIsGenerated(t *testing.T) {
	usual := invariant.LimitsOf("2.5")
	old := invariant.LimitsOf("1.4")

	invariants := ""
	for _, i := range invariant.All() {
		when := i.Expected(usual)
		if strings.HasPrefix(when, "within") {
			when = "within the limits"
		}
		invariants += fmt.Sprintf("| `%s` | %s | %s | %s | %s |\n", i.Name, i.Level, i.Tier, i.Description, when)
	}

	row := func(name string, usual, old time.Duration) string {
		return fmt.Sprintf("| %s | %g s | %g s |\n", name, usual.Seconds(), old.Seconds())
	}
	limits := row("from a change until all nodes show it", usual.Replication, old.Replication) +
		row("from the end of a fault, once its nodes answer, until all is right", usual.Recovery, old.Recovery) +
		row("from the loss of a minority until all is right on the others", usual.Detection+usual.Recovery, old.Detection+old.Recovery) +
		row("until all nodes have dropped an instance that died around the time of a fault", usual.CopyExpiry, old.CopyExpiry)

	longestBackoff := invariant.Backoff(cluster.Partition, time.Hour)
	golden.Check(t, "../../docs/reference/invariants.md", fmt.Appendf(nil, pageFormat, invariants, limits, longestBackoff.Seconds(), promises()))
}

func promises() (rows string) {
	for _, class := range invariant.During {
		for _, p := range class.Promises {
			var calls []string
			for _, call := range p.Calls {
				calls = append(calls, string(call))
			}
			rows += fmt.Sprintf("| %s | %s | %s | %g s |\n", class.Name, strings.Join(calls, "; "), p.Side, p.After.Seconds())
		}
	}
	return rows
}
