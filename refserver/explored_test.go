package refserver_test

import (
	"archive/zip"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The tests of this file have sequences in which "conformance explore" has found a real server to differ.

func onLine(t *testing.T, line behaviour.Line, test func(Gomega, site)) {
	bubble(t, func(t *testing.T, s site) { test(NewWithT(t), s) }, refserver.WithLine(line))
}

// send returns when reads show the effect of the request.
func (s site) send(r api.Request) api.Answer {
	defer time.Sleep(2 * time.Second)
	return api.HTTPAnswer(s.http().Do(s.t.Context(), r.HTTPRequest))
}

func TestOnlyLaterLinesCompareTheMD5OverV2(t *testing.T) {
	for line, isIgnored := range map[behaviour.Line]bool{"2.2": true, "2.5": false} {
		onLine(t, line, func(g Gomega, s site) {
			config := api.Config{DataID: "orders"}
			s.send(api.V2.PublishConfig(config, "first"))
			s.send(api.V2.Publish(config, api.Publication{Content: "second", CASMD5: api.MD5("other")}))
			g.Expect(s.send(api.V1.GetConfig(config)).Body == "second").To(Equal(isIgnored), "line %s", line)
		})
	}
}

func TestAnImportWithoutAnApplicationKeepsTheStoredOne(t *testing.T) {
	onLine(t, "3.0", func(g Gomega, s site) {
		config := api.Config{Namespace: api.DefaultNamespace, DataID: "orders"}
		s.send(api.V3.Publish(config, api.Publication{Content: "first", App: "shop"}))
		var archive strings.Builder
		files := zip.NewWriter(&archive)
		for _, file := range [][2]string{
			{"DEFAULT_GROUP/orders", "second"},
			{".metadata.yml", "metadata: [{dataId: orders, group: DEFAULT_GROUP, type: text}]"},
		} {
			w, err := files.Create(file[0])
			g.Expect(err).To(Succeed())
			fmt.Fprint(w, file[1])
		}
		g.Expect(files.Close()).To(Succeed())
		s.send(api.V3.ImportConfigs(config.Namespace, archive.String(), "OVERWRITE"))
		g.Expect(s.send(api.V3.GetConfigDetails(config)).Content()).
			To(And(HaveKeyWithValue("content", "second"), HaveKeyWithValue("appName", "shop")))
	})
}

func TestAClientIsOneSubscriberWhicheverClustersItHasNamed(t *testing.T) {
	onLine(t, "2.5", func(g Gomega, s site) {
		service := api.Service{Name: "orders"}
		for _, cluster := range []string{"east", "west"} {
			answer := s.connect().Request(s.t.Context(), api.Subscribe(service, true, cluster).Payload)
			g.Expect(api.GRPCAnswer(answer).Acknowledged()).To(BeTrue())
		}
		time.Sleep(time.Second)
		count, _ := s.send(api.V1.ListSubscribers(service)).Subscribers()
		g.Expect(count).To(Equal(1))
	})
}

// The clusters a and ab have the same index in a hash table.
func TestLine14CopiesTheHealthOfAnAddressFromItsNewerCluster(t *testing.T) {
	onLine(t, "1.4", func(g Gomega, s site) {
		address := api.Instance{Service: api.Service{Name: "orders"}, IP: "127.0.0.1", Port: 80}
		older, newer := address.With("clusterName", "a"), address.With("clusterName", "ab")
		s.send(api.V1.Register(older))
		s.send(api.V1.Register(newer.With("healthy", "false")))
		s.send(api.V1.Deregister(newer))
		g.Expect(s.send(api.V1.GetInstance(older)).JSON()).To(HaveKeyWithValue("healthy", false))
	})
}
