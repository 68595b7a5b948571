//go:build !race

package snapshot

import (
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/cutover"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestThePrintedCommandPutsBackWhatBothClustersHaveDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		key := snapshot.ServiceKey(snapshot.Settings, seed.Service{Name: "web"}, "")
		s := newSite(t)
		s.start("old", "2.5", configs("abc")+`
services: [{name: web, ephemeral: true, protectThreshold: 0.6, metadata: {owner: a}, instances: [{ip: 127.9.0.1, port: 9}]}]`)
		s.start("new", "2.5", "{}")
		s.Expect(s.cutover().NotVisible).To(ContainElement(ContainSubstring("no record")))
		s.Expect(s.copyAll()).To(BeZero())
		before := s.values()[key]

		// The metadata of a service outlasts that service by up to two minutes.
		for _, node := range s.nodes {
			items := func() snapshot.Items { return s.itemsOf(node) }
			s.Eventually(items, "10m", "1m").ShouldNot(HaveKey(key))
			s.Consistently(items, "3m", "2m").ShouldNot(HaveKey(key))
		}
		provider := api.Instance{Service: api.Service{Name: "web"}, IP: "127.9.0.1", Port: 9}
		members.Ask(t.Context(), s.nodes["new"].HTTPOptions(), api.V1.Register(provider))
		s.Expect(s.copyAll()).To(BeZero())

		lost := s.cutover()
		s.Expect(lost.Differences).To(ConsistOf(HaveSuffix("gone from both clusters: metadata owner, protectThreshold")))

		s.command.AcceptedLosses = []string{"service settings of web"}
		s.Expect(s.cutover().Answer).To(Equal(cutover.Yes))
		s.command.AcceptedLosses = nil

		s.Expect(s.undo(backupIn(lost.Text()))).To(BeZero(), s.out.String)
		s.Expect(s.copyAll()).To(BeZero())
		s.Expect(s.values()).To(HaveKeyWithValue(key, before))
		s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)
	})
}
