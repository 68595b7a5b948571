package readback

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// read is a read of one item.
type read struct {
	testcase.Step
	key                  string
	client               *client
	expires, isOfOneNode bool
	// isOfService is true if the read shows a service, and not its instances.
	isOfService bool
	// last has the digest of the last answer of each node, and "" for a node that has not been read. The mutex of the client guards it.
	last []string
}

// unanswered stands in read.last for a read without an answer.
const unanswered = "unanswered"

// sendRead sends a read without recording it.
func (c *client) sendRead(ctx context.Context, n *node, s testcase.Step) response {
	defer n.takeTurn(ctx)()

	request := s.Route.Request(c.variablesOf(s))
	if s.Route.API != operations.GRPC {
		return n.sendHTTP(ctx, request)
	}

	began := time.Now()
	module := s.Route.Area.Name
	conn, err := n.readers.open(ctx, n, module, module, "")
	if err != nil {
		return notConnected(began, err)
	}

	answer := call(ctx, conn, request)
	if answer.IsMissing() && ctx.Err() == nil {
		n.readers.close() // the node may have gone without closing the connection
	}
	return answer
}

// at sends and records the read. It returns the digest, which is empty without an answer, and whether the answer is a new one.
func (r *read) at(ctx context.Context, n *node) (digest string, answer response, isNew bool) {
	c := r.client
	answer = c.sendRead(ctx, n, r.Step)

	// The node may have given up on a peer, for which it waits only half of the whole time. It then answers with success all the same.
	// Source: nacos 2.5.1 config/server/service/notify/HttpClientManager.java, TIMEOUT
	limit := r.Route.GivesUpAfter / 2
	mayLackData := limit > 0 && answer.received.Sub(answer.sent) >= limit && answer.Status == http.StatusOK
	if ctx.Err() != nil || mayLackData {
		return "", answer, false
	}

	o := operation{Item: c.number, Node: n.index, Step: r.key, exchange: answer.exchange}
	o.Facts, o.Digest, o.Body = r.examine(answer)

	c.mu.Lock()
	isNew = r.last[n.index] != cmp.Or(o.Digest, unanswered)
	r.last[n.index] = cmp.Or(o.Digest, unanswered)
	c.mu.Unlock()

	if isNew || o.Digest == "" {
		o.exchange = c.printable(o.exchange)
	} else {
		o.exchange = exchange{}
		o.Facts = nil
	}

	c.parent.rec.Record(reports.KindSample, eventRead, answer.sent, answer.received, o)
	return o.Digest, answer, isNew
}

// examine returns what must be the same at all nodes, and the body without secrets and without the data of other users.
func (r *read) examine(answer response) (facts compare.Facts, digest, body string) {
	// Nacos sends some errors with the status 0, which Go's client does not accept as a response.
	if strings.Contains(answer.exchange.Err, "malformed HTTP status") {
		return nil, refused, ""
	}
	if answer.IsMissing() || answer.Status == http.StatusServiceUnavailable {
		return nil, "", ""
	}

	route := r.Route
	masks := r.client.parent.masks
	masked, _ := baseline.Reader{
		For: masks, Route: route.ID(), Names: r.client.names, IsAcrossNodes: true, IsAboutServer: route.Shows != nil,
		ShowsOthers: route.ShowsOthers || (route.HasNamespace() && len(route.Parameters) == 0),
	}.Read(answer.Answer, answer.header)

	switch {
	case masked.Outcome != compare.Accepted:
		return nil, refused, string(masked.Body)
	case route.Shows != nil && !isReadBack()[route.Name]:
		// The state of a node, such as its load, is no data of the cluster.
		facts = view.Reader{Route: route, Names: r.client.names}.Read(answer.Answer).Facts
		masked.Body = nil
	default:
		facts = masks.FactsAcrossNodes(masked)
	}

	// Nacos 1.x gives an empty list of instances further properties at the nodes that still know its service.
	if hosts, isList := answer.Hosts(); route.OfInstances && isList && len(hosts) == 0 {
		facts = emptyList()
	}

	encoded, _ := json.Marshal(facts) // they are texts, and get sorted
	return facts, fmt.Sprintf("%08x", crc32.ChecksumIEEE(encoded)), string(masked.Body)
}

// isReadBack has the reads that show the effect of a write.
var isReadBack = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{}
	for _, op := range operations.Load().Operations {
		for _, name := range op.Reads {
			names[name] = true
		}
	}
	return names
})

// readBack returns the digests of the reads of a write at a node. It returns nil unless the node answers them all, and serves one.
func (c *client) readBack(ctx context.Context, n *node, w write) map[string]string {
	digests := map[string]string{}
	isServed := false
	for _, s := range w.readBack {
		if s.Route == nil {
			continue
		}

		r := c.reads[keyOf(s)]
		digest, answer, _ := r.at(ctx, n)
		if digest == "" {
			return nil
		}

		// Only the undo of a change of the server needs a value of these answers. Other values must stay the same for all reads.
		if w.Route != nil && w.Route.ChangesServer && !c.takeYields(s, answer) {
			return nil
		}

		outcome := view.OutcomeOf(s.Route, answer.Answer)
		isServed = isServed || (outcome != compare.Forbidden && outcome != compare.NoRoute)
		digests[r.key] = digest
	}

	if !isServed {
		return nil
	}
	return digests
}

// confirmTime is the time after which a new answer is read again. A change takes less time to reach all nodes of a healthy cluster.
const confirmTime = 3 * time.Second

// confirmLater reads the effect of a write once more at its node, which makes that answer the expected answer.
func (c *client) confirmLater(ctx context.Context, n *node, w write) {
	for _, s := range w.readBack {
		if s.Route != nil {
			c.reads[keyOf(s)].confirmLater(ctx, n)
		}
	}
}

// confirmAfterDelay is for a write that a cache may hide. Without two later answers before the first fault, the answer after that fault
// would become the expected answer, even if all nodes had lost the write.
func (c *client) confirmAfterDelay(ctx context.Context, n *node, w write) {
	for _, wait := range []time.Duration{c.item.delay(), confirmTime} {
		if !poll.Sleep(ctx, wait) {
			return
		}
		c.readBack(ctx, n, w)
	}
}

func (r *read) confirmLater(ctx context.Context, n *node) {
	r.client.parent.running.Go(func() {
		if poll.Sleep(ctx, confirmTime) {
			r.at(ctx, n)
		}
	})
}

// isLive reports whether the item of the read exists, and further answers can count.
func (r *read) isLive() bool {
	r.client.mu.Lock()
	defer r.client.mu.Unlock()

	expiry := r.client.expiry
	mayHaveExpired := r.isOfService && !expiry.IsZero() && time.Now().After(expiry)

	// A last read without an answer would leave the whole run undecided.
	return r.client.isReadable && (!mayHaveExpired || slices.Contains(r.last, unanswered))
}

func (r *read) wasReadAt(n *node) bool {
	r.client.mu.Lock()
	defer r.client.mu.Unlock()
	return r.last[n.index] != ""
}

// differs reports whether the last answers of the nodes are not the same, or one is missing.
func (r *read) differs() bool {
	r.client.mu.Lock()
	defer r.client.mu.Unlock()
	return slices.ContainsFunc(r.last, isNoAnswer) || (!r.isOfOneNode && len(slices.Compact(slices.Clone(r.last))) > 1)
}

func isNoAnswer(digest string) bool { return digest == "" || digest == unanswered }

// isUndecided reports whether only further reads can show if the nodes differ for too long. The data of a connection can also
// have a gap of some seconds, which must not count as a lasting loss.
func (r *read) isUndecided() bool {
	r.client.mu.Lock()
	lacksAnswer := slices.Contains(r.last, unanswered)
	hasExpected := r.client.isAcknowledged && !r.Route.FollowsOthers
	r.client.mu.Unlock()

	return lacksAnswer || ((!hasExpected || r.client.item.needsConnection()) && r.differs())
}

// differsFromKept reports whether a node no longer gives the answer from before the faults, although the item has had no write since.
func (r *read) differsFromKept() bool {
	r.client.mu.Lock()
	defer r.client.mu.Unlock()

	kept, isKept := r.client.kept[r.key]
	return isKept && slices.ContainsFunc(r.last, func(digest string) bool { return digest != kept })
}
