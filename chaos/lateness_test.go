package chaos

import (
	"testing"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
)

func TestAShortOverloadHasItsOwnWindow(t *testing.T) {
	var meter latenessMeter
	for now := time.Second; now <= 100*time.Second; now += time.Second {
		late := time.Duration(0)
		if 40*time.Second < now && now <= 50*time.Second {
			late = 800 * time.Millisecond
		}
		meter.add(now, late)
	}

	gomega.NewWithT(t).Expect(meter.finish(100 * time.Second)).To(gomega.Equal(history.Lateness{
		Share: 0.08, Worst: 800 * time.Millisecond, Length: 100 * time.Second,
		Windows: []history.LatenessWindow{{From: 40 * time.Second, To: 50 * time.Second, Share: 0.8}},
	}))
}
