package raftlog_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
)

// sequencesVariable sets how many random sequences of faults are tested.
const sequencesVariable = "NACOS_TCK_FAULT_SEQUENCES"

func sequences(t *testing.T) int {
	t.Helper()
	text := os.Getenv(sequencesVariable)
	if text == "" {
		return 12
	}
	n, err := strconv.Atoi(text)
	if err != nil {
		t.Fatalf("%s: expected a number, found %q", sequencesVariable, text)
	}
	return n
}

func TestFaultsLoseNoAcknowledgedWrite(t *testing.T) {
	for seed := range sequences(t) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { testFaults(t, uint64(seed)) })
		})
	}
}

// testFaults writes on all members while one fault follows another, and then compares the members.
func testFaults(t *testing.T, seed uint64) {
	random, network := rand.New(rand.NewPCG(seed, 0)), cluster.NewNetwork()
	members := startCluster(t, network)
	var h history
	over := make(chan struct{})
	var writing sync.WaitGroup
	for i := range members {
		writing.Go(func() { h.write(i, members, over) })
	}
	for range 10 {
		fault(t, random, network, members)
		time.Sleep(time.Duration(random.IntN(3000)) * time.Millisecond)
	}
	network.Heal()
	for _, m := range members {
		m.start(t)
	}
	close(over)
	writing.Wait()
	time.Sleep(10 * election)
	h.check(t, members)
	for _, m := range members {
		m.stop(t)
	}
}

// fault injects a random fault, or ends one.
func fault(t *testing.T, random *rand.Rand, network *cluster.Network, members []*member) {
	t.Helper()
	m := members[random.IntN(len(members))]
	self := m.peers.Self()
	switch random.IntN(6) {
	case 0:
		m.stop(t)
	case 1:
		m.start(t)
	case 2:
		network.Heal()
	case 3:
		isolate(network, self)
	case 4: // in one direction
		network.Drop(self, addresses[random.IntN(len(addresses))], random.Float64()+0.5)
	case 5:
		network.Delay(self, addresses[random.IntN(len(addresses))], time.Duration(random.IntN(300))*time.Millisecond)
	}
}

// history has the outcomes of writes. Each adds a word of its own to one of a few texts.
type history struct {
	mu                   sync.Mutex
	acknowledged, failed []string
}

const texts = 3

func (h *history) write(i int, members []*member, over <-chan struct{}) {
	for n := 0; ; n++ {
		select {
		case <-over:
			return
		case <-time.After(100 * time.Millisecond):
		}
		name, word := strconv.Itoa(n%texts), fmt.Sprintf("%d-%d;", i, n)
		err := members[i].notes.Load().add(name, word)
		h.mu.Lock()
		if err == nil {
			h.acknowledged = append(h.acknowledged, word)
		} else {
			h.failed = append(h.failed, word)
		}
		h.mu.Unlock()
	}
}

func (h *history) check(t *testing.T, members []*member) {
	t.Helper()
	var all string
	for name, text := range members[0].notes.Load().all() {
		all += text
		for _, other := range members[1:] {
			if found := other.notes.Load().all()[name]; found != text {
				t.Errorf("expected equal members, found the text %s\n%s\n%s", name, text, found)
			}
		}
	}
	for _, word := range h.acknowledged {
		if strings.Count(";"+all, ";"+word) != 1 {
			t.Errorf("expected the acknowledged %s once, found it %d times", word, strings.Count(";"+all, ";"+word))
		}
	}
	if len(h.acknowledged) == 0 {
		t.Error("expected some writes to succeed")
	}
	t.Logf("%d writes were acknowledged, %d failed", len(h.acknowledged), len(h.failed))
}
