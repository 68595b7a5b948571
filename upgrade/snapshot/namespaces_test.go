package snapshot_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestOnlyADeletedNamespaceMayLackItsDescription(t *testing.T) {
	for _, isDeleted := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			nodes := start(t, "2.0", parse(t, "namespaces: [{id: a, name: a}, {id: b, name: b}]"), filter(func(request string) int {
				if strings.HasPrefix(request, "GET ") && strings.Contains(request, "namespaceId=a&show=all") {
					return http.StatusInternalServerError
				}
				return 0
			}))
			if isDeleted { // the read is repeated meanwhile
				time.AfterFunc(time.Second/2, func() { send(t, nodes[0], api.V1.DeleteNamespace("a")) })
			}

			s := take(t, nodes, capture.Options{})
			g.Expect(s.IsComplete()).To(Equal(isDeleted))
			g.Expect(len(s.Namespaces) == 1).To(Equal(isDeleted))
		})
	}
}

func TestTheRequestsOfARestoreGrowLikeTheNamespaces(t *testing.T) {
	for _, line := range []behaviour.Line{"1.4", "2.5"} {
		requestsFor := func(namespaces int) int32 {
			var wanted snapshot.Snapshot
			for n := range namespaces {
				wanted.Namespaces = append(wanted.Namespaces, seed.Namespace{ID: fmt.Sprint("n", n), Name: fmt.Sprint("n", n)})
			}

			var requests atomic.Int32
			synctest.Test(t, func(t *testing.T) {
				nodes := start(t, line, snapshot.Snapshot{}, filter(func(string) int {
					requests.Add(1)
					return 0
				}))
				NewWithT(t).Expect(planOf(t, wanted, nodes, restore.Options{}).Apply(t.Context())).To(Succeed())
			})

			return requests.Load()
		}

		NewWithT(t).Expect(requestsFor(50)).To(BeNumerically("<", 10*requestsFor(5)), "line %s", line)
	}
}
