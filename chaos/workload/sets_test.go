package workload_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
)

func TestTheLastReadWaitsForASlowServerButNotForever(t *testing.T) {
	for delay, outcome := range map[time.Duration]history.Outcome{10 * time.Second: history.OK, time.Minute: history.Failed} {
		t.Run(delay.String(), func(t *testing.T) {
			withServer(t, func(r *virtualRun) {
				r.options.Sets = true
				r.Expect(r.start()).To(Succeed())
				time.Sleep(time.Second) // no write is in progress then

				r.server.Pause()
				resume := time.AfterFunc(delay, r.server.Resume)
				r.workload.ReadSets(r.t.Context(), time.Second)
				resume.Stop()
				r.server.Resume()

				isOfOtherData := func(read history.Entry) bool { return !strings.HasPrefix(read.Name, "added ") }
				reads := slices.DeleteFunc(r.finish().Reads, isOfOtherData)
				r.Expect(reads).To(HaveEach(HaveField("Outcome", outcome)))
			})
		})
	}
}
