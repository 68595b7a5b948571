package replay

import (
	"context"
	"fmt"
	"hash/fnv"
	"net"
	"net/netip"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// profiles are the settings of the reference server for each profile.
var profiles = map[string]func(*behaviour.Behaviour, *refserver.Authentication) error{
	Plain:     func(*behaviour.Behaviour, *refserver.Authentication) error { return nil },
	OwnServer: func(*behaviour.Behaviour, *refserver.Authentication) error { return nil },
	OlderRoutes: func(b *behaviour.Behaviour, _ *refserver.Authentication) (err error) {
		b.API, err = b.API.Opening("client", "admin", "console")
		return err
	},
	ShortTimes: func(b *behaviour.Behaviour, _ *refserver.Authentication) error {
		b.Heartbeat.Expires = false
		b.Cleaning.ClientExpiry = 20 * time.Second
		b.Cleaning.EmptyServiceInitial, b.Cleaning.EmptyServicePeriod, b.Cleaning.EmptyServiceExpiry = time.Second, time.Second, 3*time.Second
		b.Cleaning.MetadataInitial, b.Cleaning.MetadataPeriod, b.Cleaning.MetadataExpiry = time.Second, time.Second, 5*time.Second
		b.Push.Delay = 50 * time.Millisecond
		return nil
	},
	Authenticated:          authenticated("nacos", false),
	AuthenticatedFresh:     authenticated("", false),
	AuthenticatedAsShipped: authenticated("nacos", true),
}

// authenticated sets authentication up with the secret and the identity of the recorded servers: tokens in the scenarios
// are signed with that secret.
func authenticated(password string, shipped bool) func(*behaviour.Behaviour, *refserver.Authentication) error {
	return func(b *behaviour.Behaviour, a *refserver.Authentication) error {
		b.Server.GuardsClients = false // every recorded server was shipped so, the snapshot of 3.3 too
		a.Open, a.Admin, a.Console, a.Shipped, a.Password = true, true, true, shipped, password
		a.Secret, a.IdentityKey, a.IdentityValue = "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=", "serverIdentity", "tck"
		return nil
	}
}

// recordedAt is when the tests begin. Bubbles begin in the year 2000, when a token of the scenarios had not expired yet.
var recordedAt = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// embedded starts the reference server on a network in memory, inside a synctest bubble.
func embedded(t *testing.T, b behaviour.Behaviour, profile string) (*Target, *refserver.Server) {
	time.Sleep(time.Until(recordedAt))
	var authentication refserver.Authentication
	set, known := profiles[profile]
	if !known {
		t.Fatalf("profile %q: expected one of those that the package names", profile)
	}
	if err := set(&b, &authentication); err != nil {
		t.Fatal(err)
	}
	network := &memnet.Network{}
	listen := func(port uint16) net.Listener {
		l, err := network.Listen(netip.AddrPortFrom(loopback, port))
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	options := []refserver.Option{
		refserver.WithBehaviour(b), refserver.WithAuthentication(authentication), refserver.WithClock(lateClock()),
		refserver.WithListeners(listen(8848), listen(9848)), refserver.WithClusterListener(listen(9849)),
		refserver.WithDialer(func(ctx context.Context, _, address string) (net.Conn, error) { return network.Dial(ctx, address) }),
		refserver.WithPacketListener(func() (net.PacketConn, error) { return network.ListenPacket(netip.AddrPortFrom(loopback, firstPort-1)) }),
	}
	if b.API.OwnConsole {
		options = append(options, refserver.WithConsoleListener(listen(8080)))
	}
	server, err := refserver.New(options...)
	if err == nil {
		err = server.Start(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	return &Target{
		HTTP: server.Addr(), GRPC: server.GRPCAddr(), Cluster: server.ClusterAddr(), Console: server.ConsoleAddr(), Network: network, UID: uidOf,
	}, server
}

// lateClock runs a little fast, so that timers end a moment after their time, as they do in reality. In virtual time an
// instance is silent for exactly 15 s when it is checked, which is not yet too long.
func lateClock() func() time.Time {
	start := time.Now()
	return func() time.Time {
		passed := time.Since(start)
		return start.Add(passed + passed/1000)
	}
}

// uidOf makes replays repeatable.
func uidOf(s *Scenario) string {
	h := fnv.New32a()
	h.Write([]byte(s.Name))
	return fmt.Sprintf("%08x", h.Sum32())
}
