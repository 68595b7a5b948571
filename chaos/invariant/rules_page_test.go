package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/reports"
)

const rulesPageFormat = `# Known defects in chaos runs

Generated from conformance/requirements by "make generate". ` + "`nacos-tck list defects`" + ` has the effect of each defect, and what to do about it.

Each violation of a [chaos run](../chaos.md) has a *signature*: the writes of one item, one fault, and how one read was wrong. report.json has them
under ` + "`symptoms[].details`" + `. A known defect is a rule over those signatures. It has the form of an entry in an
[expectations file](expectations.md#chaos-runs), so your own entries can have the key ` + "`where`" + ` too:

` + "```yaml" + `
known:
  - checks: [chaos.read-back]
    mayPass: true
    reason: A paused node keeps a deleted service.
    symptoms:
      - code: differs
        where: {data: [services], lastWrite: [delete-service], fault: [cut-off], wrong: [extra], lasts: to-the-end}
` + "```" + `

| key | the rule covers a violation if | without the key |
|---|---|---|
| wrong | it lists all ways in which the answer is wrong | required |
| nodes | at most so many nodes are wrong: one, some, all | one |
| lasts | they are wrong for at most so long: one-read, a-while, to-the-end, for-good | a-while |
| data, fault, written | the violation has one of the words | any |
| given | the violation has all the words | any |
| read, lastWrite | it lists that [operation](routes.md) | any |
| writes | the item gets these operations in this order; a\|b stands for either | any |

for-good is to-the-end, although the run has registered another instance in the service of the item, which renews its cache.
If an item that the clients keep reading goes missing in the last 10 s, the scenario runs for up to 20 s more. Only what is still missing then is to-the-end.

## Words

| key | word | meaning |
|---|---|---|
%s
## Rules

Any server gets the reason code of a rule that covers its violation. That code excuses only an official release with the defect.
A release that nobody has examined is presumed to have the defects of the release before it.
Some codes have no signature, because their invariants give them. [The package comment](../../chaos/invariant/doc.go) says what those cover.

| defect | releases | scenario that can show it | invariant | reason code | where |
|---|---|---|---|---|---|
%s`

// vocabulary has the words of signatures. A row can have several words.
var vocabulary = []struct{ key, words, meaning string }{
	{"wrong", "missing, extra", "the answer lacks the item or an entry of a list; it has one too many. The counts beside that list do not count"},
	{"wrong", "not-shown", "the node of a write answers as before that write"},
	{"wrong", "stale, unhealthy, failure", "an older value; a live instance is unhealthy; the request fails. The read-back has none of these"},
	{"wrong", "foreign", "a value that nobody has written to the item. The read-back knows that only for the content of a configuration"},
	{"wrong", "weight, metadata, …", "that property has another value. In a rule, values stands for any property"},
	{"data", "ephemeral-instances, persistent-instances, configurations, namespaces, accounts", "in all invariants"},
	{"data", "services, subscribers, listeners, history, gray-releases, quotas, switches, server-state", "only in the read-back"},
	{"data", "http-instances, grpc-instances, health, metadata, …", "only in the other invariants"},
	{"fault", "any, connections, database", "any fault has begun; a fault of the connections of gRPC clients; a fault of the database"},
	{"fault", "restart, erase", "the wrong node has started again; it has started without its data"},
	{"fault", "start-from-snapshot, catch-up-by-snapshot", "it had written a Raft snapshot before its restart; the others wrote one while it was away"},
	{"fault", "cut-off", "it was paused, or had a fault of the network"},
	{"fault", "restart-of-majority", "it has restarted together with so many nodes that the cluster had no leader at its start"},
	{"fault", "restart-of-any, separation", "some node has restarted; some node was cut off, paused or removed"},
	{"fault", "end-of-writer", "the node of the write has ended within two minutes after that write"},
	{"written", "before, during, after, later", "the last write, relative to that fault. After is within the time for recovery"},
	{"written", "just-before, never", "within 15 s before the fault; the run has not written the data"},
	{"written", "around-downtime, while-starting", "from 1 s before the fault, or from the start of the node, until 10 s after that node answers"},
	{"written", "in-snapshot", "the node has missed the write, and gets it in a snapshot"},
	{"given", "on-1.x, since-2.0, on-line-2.0-or-2.2", "the release line of the cluster"},
	{"given", "at-writer, at-other-node, not-written-here", "the wrong node has got the last write; it has not; it has got no write of the item"},
	{"given", "was-right, never-right", "whether that node has given the right answer before"},
	{"given", "never-repaired", "that node is wrong until the end. With lasts alone, a rule also covers a shorter violation"},
	{"given", "some-node-right, other-nodes-right", "at the end, one node or all other nodes show the write"},
	{"given", "began-in-recovery, began-after-start", "the first wrong read came before the end of the recovery; after the start of the nodes"},
	{"given", "within-limits", "the answer was right again within [the limits](invariants.md#limits)"},
	{"given", "at-copy-expiry", "it was wrong for at most 10 s, three minutes or more after the registration"},
	{"given", "write-failed, new-connection", "the last write got an error or no answer; the client has reconnected before a write"},
	{"given", "may-expire, created-again", "the service may be empty; it was deleted, or may have expired"},
	{"given", "created-before-start", "the first write of the item came before the restarted nodes answered again"},
	{"given", "created-around-downtime", "around-downtime, for the first write of the item"},
	{"given", "written-at-load", "the write came within 35 s after all nodes had started (on 2.0 and 2.1: 65 s after the start of its node), and its node has lost no write of another moment"},
	{"given", "only-in-entries", "all differences are in entries of lists, such as the clusters of a service"},
	{"given", "near-change, over-v3", "the read came within a minute of a change; it was a read of a configuration over v3"},
	{"given", "without-checks, instance-listed", "the instance has no health checks; the list has the instance, but not its update"},
	{"given", "updates-from-snapshot", "the node was seen to load a Raft snapshot with the updates of instances, also one that the run has not asked for"},
	{"given", "still-stored", "the database of the node has the configuration, or for the read-back all those of the other clients. A scenario with a restart, an upgrade or a snapshot asks that at its end"},
	{"given", "taken-for-ephemeral", `the server has refused a write because the service "is ephemeral"`},
	{"given", "serves-earlier-writes", "since its start, the node serves other configurations that were written before that start"},
	{"given", "service-forgotten", "since its start without data, the node has shown nothing of the service, which all others have"},
	{"given", "had-silent-connection", "the instance was registered over a connection that the fault half-open has silenced"},
	{"given", "node-stays-down", "a node has not come back, and that explains the failed request, the missing member, or the expired instance of its client"},
	{"given", "failed-snapshot", "a node has answered a request for a Raft snapshot with an error before, and the data is durable"},
}

func wordsOfKey(key string) (words []string) {
	for _, row := range vocabulary {
		if row.key == key {
			words = append(words, reports.Words(row.words).List()...)
		}
	}
	return words
}

func TestPageOfRulesIsGenerated(t *testing.T) {
	words := ""
	for _, row := range vocabulary {
		words += fmt.Sprintf("| %s | %s | %s |\n", row.key, row.words, row.meaning)
	}

	rules := ""
	for _, d := range defectsOfChaos(t) {
		defect := fmt.Sprintf("`%s` | %s | `%s`", d.ID, d.Releases(), d.Scenario)
		for _, rule := range d.Chaos {
			rules += fmt.Sprintf("| %s | `%s` | `%s` | %s |\n", defect, rule.Invariant, rule.Code, describeRule(rule))
			defect = "| |"
		}
	}

	golden.Check(t, "../../docs/reference/chaos-defects.md", fmt.Appendf(nil, rulesPageFormat, words, rules))
}

func describeRule(rule requirements.Symptom) string {
	var keys yaml.Node
	_ = keys.Encode(rule.Where) // a signature has only texts

	var parts []string
	for pair := range slices.Chunk(keys.Content, 2) {
		var words []string
		for _, word := range pair[1].Content {
			words = append(words, word.Value)
		}

		if value := cmp.Or(pair[1].Value, strings.Join(words, ", ")); value != "" {
			parts = append(parts, pair[0].Value+": "+strings.ReplaceAll(value, "|", `\|`))
		}
	}
	return cmp.Or(strings.Join(parts, "; "), "no signature")
}
