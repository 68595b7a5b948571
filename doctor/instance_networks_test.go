package doctor

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
)

func TestAddressesOfOtherNetworks(t *testing.T) {
	g := NewWithT(t)
	for _, c := range []struct {
		instance, machine, server, why string
		isOwn                          bool
	}{
		{instance: "172.19.0.4", machine: "192.168.1.5 172.17.0.1", server: "192.168.1.9", why: "Docker"},
		{instance: "172.19.0.4", machine: "192.168.1.5 172.19.0.1", server: "127.0.0.1"},
		{instance: "172.19.0.4", machine: "192.168.1.5", server: "172.20.0.9"},
		{instance: "10.244.2.4", machine: "192.168.1.5", server: "127.0.0.1", why: "pods"},
		{instance: "10.244.2.4", machine: "192.168.1.5", server: "127.0.0.1", isOwn: true},
		{instance: "10.244.2.4", machine: "10.244.1.5", server: "10.96.0.9"},
		{instance: "10.244.2.4", server: "10.96.0.9"},
		{instance: "192.168.56.1", machine: "192.168.56.1", server: "10.0.0.9", isOwn: true, why: "network card"},
		{instance: "192.168.56.1", machine: "192.168.56.1", server: "192.168.56.10"},
		{instance: "192.168.56.1", machine: "192.168.56.1", server: "127.0.0.1"},
		{instance: "10.0.4.7", machine: "192.168.1.5", server: "203.0.113.9", why: "public"},
		{instance: "10.0.4.7", machine: "10.0.8.5", server: "203.0.113.9"},
		{instance: "10.0.4.7", machine: "192.168.1.5", server: "10.1.0.9"},
		{instance: "10.0.4.7", machine: "192.168.1.5", server: "100.64.0.9"},
		{instance: "203.0.113.7", machine: "192.168.1.5", server: "203.0.113.9"},
		{instance: "orders.example", machine: "192.168.1.5", server: "203.0.113.9"},
	} {
		l := location{servers: []netip.Addr{netip.MustParseAddr(c.server)}}
		for ip := range strings.FieldsSeq(c.machine) {
			l.own = append(l.own, netip.MustParseAddr(ip))
		}
		var r Report
		r.foreignAddresses([]instance{{address: c.instance + ":80", service: model.WantedService{Own: c.isOwn}}}, l)
		if c.why == "" {
			g.Expect(r.Findings).To(BeEmpty(), "%+v", c)
		} else {
			g.Expect(r.Findings).To(ConsistOf(And(HaveField("Level", Note), HaveField("Evidence", ContainSubstring(c.why)))), "%+v", c)
		}
	}
}

// TestConnectionsToInstancesAreBounded opens no socket.
func TestConnectionsToInstancesAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		x := &examination{instances: []instance{
			{address: "192.0.2.2:80", service: model.WantedService{Own: true}},
			{address: "169.254.0.7:80"}, {address: "0.0.0.0:80"}, {address: "224.0.0.7:80"}, {address: ":80"},
		}}
		for port := range 30 {
			x.instances = append(x.instances, instance{address: fmt.Sprint("192.0.2.1:", port+1)})
		}
		dialed := make(chan string, 100)
		begin := time.Now()
		var r Report
		r.dialInstances(t.Context(), instancesOf([]*examination{x, x}), func(ctx context.Context, address string) (net.Conn, error) {
			dialed <- address
			<-ctx.Done()
			return nil, ctx.Err()
		})
		close(dialed)
		g.Expect(time.Since(begin)).To(Equal(timeout))
		g.Expect(dialed).To(HaveLen(mostDialed))
		for address := range dialed {
			g.Expect(address).To(HavePrefix("192.0.2.1:"))
		}
		g.Expect(r.Text()).To(And(ContainSubstring("20 of 35 instances"), ContainSubstring("no answer")))
	})
}

func TestTheAddressOfANameIsExaminedBeforeItIsDialed(t *testing.T) {
	for address, isDialed := range map[string]bool{
		"192.0.2.1:80": true, "[::1]:80": true,
		"169.254.1.1:80": false, "[::ffff:169.254.1.1]:80": false, "[fe80::1%lo]:80": false, "0.0.0.0:80": false, "224.0.0.1:80": false,
	} {
		NewWithT(t).Expect(refuseSpecialAddress("tcp", address, nil) == nil).To(Equal(isDialed), address)
	}
}
