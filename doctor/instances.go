package doctor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"sync"
	"syscall"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// mostDialed limits the connections to instances in one run.
const mostDialed = 20

const addressAdvice = "Register an address and a port that callers can reach, and open or publish that port. In Spring Cloud, set " +
	"spring.cloud.nacos.discovery.ip and port, or choose the network card with spring.cloud.inetutils.preferred-networks. " +
	"In Dubbo, set the variables DUBBO_IP_TO_REGISTRY and DUBBO_PORT_TO_REGISTRY."

// instance is one that clients call: it is healthy, and has a weight.
type instance struct {
	address string
	service model.WantedService
}

func (i instance) String() string { return i.address + " of " + i.service.Name }

// ip is not valid for an instance that is registered with a name.
func (i instance) ip() netip.Addr {
	address, _ := netip.ParseAddrPort(i.address)
	return address.Addr().Unmap()
}

// isAskedFor reports whether the user has named the service.
func (i instance) isAskedFor() bool { return i.service.Level() == Problem }

// mayBeDialed is true for an ordinary IP address and for a host name. refuseSpecialAddress checks a name after it is resolved.
func (i instance) mayBeDialed() bool {
	host, _, _ := net.SplitHostPort(i.address)
	ip := i.ip()
	return host != "" && (!ip.IsValid() || isOrdinary(ip))
}

// isOrdinary is false for link-local, multicast and unspecified addresses, which mean something else on each machine.
func isOrdinary(ip netip.Addr) bool { return ip.IsGlobalUnicast() || ip.IsLoopback() }

// refuseSpecialAddress is the Control of a net.Dialer: it runs after a name is resolved, and before the connection is opened.
func refuseSpecialAddress(_, address string, _ syscall.RawConn) error {
	if ip := (instance{address: address}).ip(); !isOrdinary(ip) {
		return fmt.Errorf("not tried, because the name has the address %s", ip)
	}
	return nil
}

func dialInstance(ctx context.Context, address string) (net.Conn, error) {
	dialer := net.Dialer{Control: refuseSpecialAddress}
	return dialer.DialContext(ctx, "tcp", address)
}

// instancesOf returns each address once. Those of the service that the user has named are first.
func instancesOf(all []*examination) []instance {
	var listed, distinct []instance
	for _, x := range all {
		listed = append(listed, x.instances...)
	}
	seen := map[string]bool{}
	for _, i := range slices.Concat(lists.Filter(listed, instance.isAskedFor), listed) {
		if !seen[i.address] {
			seen[i.address] = true
			distinct = append(distinct, i)
		}
	}
	return distinct
}

// reachInstances finds out whether callers can connect to the instances. They may run on other machines, or use a proxy or UDP, so
// all findings are notes.
func (r *Report) reachInstances(ctx context.Context, all []*examination, o Options) {
	instances := instancesOf(all)
	switch {
	case len(instances) == 0:
	case o.Address.Network != nil: // such as a port-forward, which leads only to the servers
		r.skipped("whether the instances answer (--dial-instances in their network, on Kubernetes with --in-cluster)")
	case o.DialInstances:
		r.dialInstances(ctx, instances, dialInstance)
	default:
		r.skipped("whether the instances answer (--dial-instances)")
		r.foreignAddresses(instances, locate(ctx, all))
	}
}

// dialInstances opens all connections at once, and closes them without sending data.
func (r *Report) dialInstances(ctx context.Context, instances []instance, dial fixtures.DialFunc) {
	chosen := lists.Filter(instances, instance.mayBeDialed)
	chosen = chosen[:min(len(chosen), mostDialed)]
	r.examined(fmt.Sprintf("TCP connections to %d of %d instances", len(chosen), len(instances)))
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	failures := make([]string, len(chosen))
	var running sync.WaitGroup
	for n, i := range chosen {
		running.Go(func() {
			conn, err := dial(ctx, i.address)
			if err != nil {
				failures[n] = fmt.Sprintf("%s (%s)", i, dialFailure(err))
				return
			}
			conn.Close()
		})
	}
	running.Wait()
	if failures = lists.Filter(failures, func(text string) bool { return text != "" }); len(failures) > 0 {
		r.addUncertain("instance-address", "This machine cannot connect to instances that clients get as healthy.",
			fmt.Sprintf("%d of %d connections failed: %s.", len(failures), len(chosen), lists.Enumerate(failures)), addressAdvice)
	}
}

func dialFailure(err error) string {
	if _, isName := errors.AsType[*net.DNSError](err); isName {
		return "the name cannot be resolved"
	}
	if e, isNet := errors.AsType[net.Error](err); isNet && e.Timeout() {
		return "no answer, as in another network or behind a firewall"
	}
	if e, isOperation := errors.AsType[*net.OpError](err); isOperation {
		return e.Err.Error()
	}
	return err.Error()
}
