package netswitch

import (
	"io"
	"slices"
	"sort"
	"sync"
	"time"
)

// link is the direction from one host to another. Errors of out are ignored: they lose a packet, as any network may.
type link struct {
	out     io.Writer
	capture *Capture

	mu    sync.Mutex
	rules []*activeRule
	queue []delayed // by time
}

type delayed struct {
	frame frame
	due   time.Time
}

// maxQueue limits the delayed packets of a link. Further ones are lost.
const maxQueue = 4096

func (l *link) send(f frame) {
	now := time.Now()
	if l.capture != nil {
		l.capture.add(now, f)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	due := now
	for _, r := range l.rules {
		var lost bool
		if due, lost = r.apply(f, due); lost {
			return
		}
	}
	switch {
	case !due.After(now):
		_, _ = l.out.Write(f)
	case len(l.queue) < maxQueue:
		place := sort.Search(len(l.queue), func(i int) bool { return l.queue[i].due.After(due) })
		l.queue = slices.Insert(l.queue, place, delayed{slices.Clone(f), due})
		time.AfterFunc(time.Until(due), l.deliver)
	}
}

// deliver sends the packets that are due. Timers run in any order; the queue keeps that of the packets.
func (l *link) deliver() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for len(l.queue) > 0 && time.Until(l.queue[0].due) <= 0 {
		_, _ = l.out.Write(l.queue[0].frame)
		l.queue[0], l.queue = delayed{}, l.queue[1:]
	}
}
