//go:build !race

package snapshot

import (
	"context"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/cutover"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestThePrintedCommandPutsBackWhatBothClustersHaveDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		key := snapshot.ServiceKey(snapshot.Settings, seed.Service{Name: "web"}, "")
		s := newSite(t)
		s.start("old", "2.5", configs("abc")+`
services: [{name: web, ephemeral: true, protectThreshold: 0.6, metadata: {owner: a}, instances: [{ip: 127.9.0.1, port: 9}]}]`)
		s.start("new", "2.5", "{}")
		s.Expect(s.cutover().Unread).To(ContainElement(ContainSubstring("no record")))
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

		s.command.AcceptedLosses = append(s.command.AcceptedLosses, "service settings of web")
		s.Expect(s.cutover().Answer).To(Equal(cutover.Yes))
		s.command.AcceptedLosses = unlisted

		s.Expect(s.undo(backupIn(lost.Text()))).To(BeZero(), s.out.String)
		s.Expect(s.copyAll()).To(BeZero())
		s.Expect(s.values()).To(HaveKeyWithValue(key, before))
		s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)
	})
}

func TestNoYesWithoutTheRecordOfTheCopies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("old", "1.4", configs("a")+"\nusers: [{name: shop, password: made-up}]")
		s.start("new", "2.5", "{}")
		s.Expect(s.copyAll()).To(BeZero(), s.out.String)
		s.Expect(s.cutover().Differences).To(ConsistOf(HavePrefix("user shop: still has the random password")))

		underOtherName := *s.nodes["new"]
		address := underOtherName.HTTP
		underOtherName.HTTP = "localhost:80"
		underOtherName.Dial = func(ctx context.Context, to string) (net.Conn, error) {
			return s.network.Dial(ctx, strings.Replace(to, underOtherName.HTTP, address, 1))
		}
		s.nodes["new"] = &underOtherName
		r := s.cutover()
		s.Expect(r.Answer).To(Equal(cutover.Unknown))
		s.Expect(r.Unread).To(ContainElement(HaveSuffix("only from " + s.nodes["old"].HTTP + " to " + address)))

		// The record of a further copy cannot know how the user got its password.
		s.Expect(s.copyAll()).To(BeZero(), s.out.String)
		s.Expect(s.cutover().Unread).To(ConsistOf(ContainSubstring("user shop still has the random password")))

		s.command.AcceptedLosses = append(s.command.AcceptedLosses, "user shop")
		s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)
	})
}

func TestDataThatNoAPIListsIsCountedOrAccepted(t *testing.T) {
	for _, c := range []struct {
		answer      string
		differences OmegaMatcher
	}{
		{`{"code":200,"data":[{"1":0}]}`, BeEmpty()},
		{`{"code":200,"data":[{"1":2}]}`, HaveExactElements(HaveSuffix("the old cluster has 2"), HavePrefix("tag variants"))},
		{`{"code":200,"data":[{}]}`, HaveLen(2)},
		{`{"code":200,"data":[]}`, HaveLen(2)},
		{`{"code":500,"message":"Derby ops is disabled","data":null}`, ContainElement(ContainSubstring("no API shows"))},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("old", "2.5", configs("a"), answering("/ops/derby", http.StatusOK, c.answer))
			s.start("new", "2.5", "{}")
			s.Expect(s.copyAll()).To(BeZero(), s.out.String)
			s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)

			s.command.AcceptedLosses = nil
			s.Expect(s.cutover().Differences).To(c.differences, c.answer)
		})
	}
}
