package kube

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/tunnel"
	"github.com/nacos-tck/nacos-tck/internal/members"
)

// Forward reaches the pods from this machine. It is a fixtures.Network in which only the pods have names.
type Forward struct {
	*tunnel.Tunnel
	deployment *Deployment
	// pods has their names by Host.
	pods map[string]string
}

// Forward opens the way to the pods. The caller closes it.
func (d *Deployment) Forward(ctx context.Context) (*Forward, error) {
	t, err := tunnel.Open(ctx, d.client, d.PodNames(), d.Port)
	if err != nil {
		return nil, err
	}
	f := &Forward{Tunnel: t, deployment: d, pods: map[string]string{}}
	for _, pod := range d.PodNames() {
		f.pods[f.host(pod)] = pod
	}
	return f, nil
}

// host names a pod in addresses. The journal of a killed run belongs to an address, so the name is the same in each run, and differs
// from that of such a pod in another cluster.
func (f *Forward) host(pod string) string {
	return fmt.Sprintf("%s.%s.kube-%.6s", pod, f.deployment.client.Namespace, f.deployment.Set.Metadata.UID)
}

// Address returns the address of some pods, with the other settings of a.
func (f *Forward) Address(ctx context.Context, a fixtures.Address, pods ...kubectl.Pod) fixtures.Address {
	var hosts []string
	for _, pod := range pods {
		hosts = append(hosts, f.host(pod.Metadata.Name))
	}
	a.URL = f.deployment.urls(f.scheme(ctx, a.TLS, pods[0]), hosts)
	a.Network = f
	return a
}

// InClusterURLs returns the addresses of the nodes that run, for a pod. Names of pods need a headless Service, and can be out of date for
// as long as DNS caches them, so these are IP addresses.
func (d *Deployment) InClusterURLs(ctx context.Context, settings fixtures.TLS) (string, error) {
	var hosts []string
	for _, pod := range d.Running() {
		hosts = append(hosts, pod.Status.PodIP)
	}
	if settings == (fixtures.TLS{}) {
		return d.urls("http", hosts), nil
	}
	f, err := d.Forward(ctx)
	if err != nil {
		return "", err
	}
	defer f.Close()
	return d.urls(f.scheme(ctx, settings, d.Running()[0]), hosts), nil
}

func (d *Deployment) urls(scheme string, hosts []string) string {
	var urls []string
	for _, host := range hosts {
		urls = append(urls, scheme+"://"+net.JoinHostPort(host, strconv.Itoa(d.Port)))
	}
	return strings.Join(urls, ",")
}

// scheme returns https if the user has given settings for TLS and the main port speaks it. They may be meant for gRPC alone.
func (f *Forward) scheme(ctx context.Context, settings fixtures.TLS, pod kubectl.Pod) string {
	const answerTime = 15 * time.Second
	if settings == (fixtures.TLS{}) {
		return "http"
	}
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	conn, err := f.Tunnel.Dial(ctx, pod.Metadata.Name, f.deployment.Port)
	if err != nil {
		return "https" // in doubt, the password is not sent as plain text
	}
	defer conn.Close()
	// Nothing is sent on this connection, so any certificate will do.
	err = tls.Client(conn, &tls.Config{InsecureSkipVerify: true}).HandshakeContext(ctx)
	if _, isPlain := errors.AsType[tls.RecordHeaderError](err); isPlain {
		return "http"
	}
	return "https"
}

// Dial implements fixtures.Network.
func (f *Forward) Dial(ctx context.Context, address string) (net.Conn, error) {
	host, number, _ := net.SplitHostPort(address)
	port, err := strconv.Atoi(number)
	if f.pods[host] == "" || err != nil {
		return nil, fmt.Errorf("expected the address of a pod of %s, found %s", f.deployment, address)
	}
	return f.Tunnel.Dial(ctx, f.pods[host], port)
}

var errOneWay = errors.New("a port-forward carries no connections to this machine")

// Listen implements fixtures.Network.
func (f *Forward) Listen(netip.AddrPort) (net.Listener, error) { return nil, errOneWay }

// ListenPacket implements fixtures.Network.
func (f *Forward) ListenPacket(netip.AddrPort) (net.PacketConn, error) { return nil, errOneWay }

// LookupNetIP implements fixtures.Network. It knows the names of members, with the addresses that the pods had at the start.
func (f *Forward) LookupNetIP(_ context.Context, _, host string) ([]netip.Addr, error) {
	name, _, _ := strings.Cut(host, ".")
	for _, pod := range f.deployment.Pods {
		if pod.Metadata.Name == name {
			return parseAddresses(pod), nil
		}
	}
	return nil, &net.DNSError{Err: "no such pod", Name: host, IsNotFound: true}
}

func parseAddresses(pod kubectl.Pod) (addresses []netip.Addr) {
	for _, text := range addressesOf(pod) {
		if address, err := netip.ParseAddr(text); err == nil {
			addresses = append(addresses, address)
		}
	}
	return addresses
}

// Complete tells a detected target and its nodes what is special about them.
func (f *Forward) Complete(ctx context.Context, target *fixtures.Target, nodes []*fixtures.Target) {
	d := f.deployment
	notes := []string{fmt.Sprintf("The nodes are the pods of %s, reached through port-forwards.", d)}
	for i, node := range nodes {
		listed := members.List(ctx, node.HTTPOptions())
		if difference := d.CompareMembers(listed); len(listed) > 0 && difference != "" {
			notes = append(notes, fmt.Sprintf("The members differ from the pods: %s %s.", d.Pods[i].Metadata.Name, difference))
			break
		}
	}
	for _, t := range slices.Compact(append([]*fixtures.Target{target}, nodes...)) { // a single server can be its own node
		t.Listen = nil
		t.ListenPacket = nil
		t.Interruption = f.Interruption
		t.Assumptions = slices.Concat(t.Assumptions, notes)
	}
}
