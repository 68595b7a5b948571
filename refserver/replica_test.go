package refserver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// expectEqualMembers waits until all members have all writes, and compares their durable state.
func expectEqualMembers(t *testing.T, c *Cluster, when string) {
	t.Helper()
	for i := range c.Size() {
		if err := c.Node(i).current().catchUp(t.Context()); err != nil {
			t.Fatalf("%s: %v", when, err)
		}
	}
	first := durableState(c.Node(0))
	for i := range c.Size() {
		if other := durableState(c.Node(i)); !reflect.DeepEqual(first, other) {
			t.Errorf("%s: expected equal members, found\n%s\non the first and\n%s\non member %d", when, strings.Join(first, "\n"), strings.Join(other, "\n"), i+1)
		}
	}
}

func TestDurableWritesReachAllMembers(t *testing.T) {
	for _, line := range []behaviour.Line{behaviour.Line14, behaviour.Line25, behaviour.Line30} {
		for number := range uint64(3) {
			t.Run(fmt.Sprintf("%s/seed %d", line, number), func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) { writeAtRandomMembers(t, line, rand.New(rand.NewPCG(number, 0))) })
			})
		}
	}
}

func writeAtRandomMembers(t *testing.T, line behaviour.Line, random *rand.Rand) {
	t.Helper()
	c := RunCluster(t, 3, WithLine(line), WithMemoryNetwork(&memnet.Network{}), WithSeed(Seed{Configs: []seed.Config{{DataID: "seed", Content: "x"}}}))
	for i := range c.Size() {
		if _, known := c.Node(i).current().configs.Detail(c.Node(i).ConfigKey("seed")); !known {
			t.Errorf("expected the seed on member %d", i+1)
		}
	}
	for range 60 {
		st := c.Node(random.IntN(c.Size())).current().state
		// Each service gets instances of one kind only: see TestMembersKeepTheKindThatTheySawFirst.
		service := random.IntN(4)
		randomWriteTo(random, st.registry, service, service > 0)
		randomPublication(random, st.configs)
		randomAccount(random, st.accounts)
	}
	expectEqualMembers(t, c, "after writes")
	if err := c.Stop(1); err != nil {
		t.Fatal(err)
	}
	if err := c.Start(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	expectEqualMembers(t, c, "after a restart")
}

// TestMembersKeepTheKindThatTheySawFirst: an ephemeral instance reaches the other members after a second. If one of them gets a
// persistent instance before that, they disagree on the kind of the service from then on.
// Source: nacos 2.5.1 N/core/v2/ServiceManager.java:61-68; measured 2.5.1 (three nodes).
func TestMembersKeepTheKindThatTheySawFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := RunCluster(t, 3, WithLine(behaviour.Line25), WithMemoryNetwork(&memnet.Network{}))
		if err := c.Node(0).Register("orders", "10.0.0.1", 80); err != nil {
			t.Fatal(err)
		}
		persistent := naming.Instance{IP: "10.0.0.2", Port: 80, Cluster: "DEFAULT", Weight: 1, Enabled: true}
		if err := c.Node(1).current().registry.RegisterPersistent(c.Node(1).Key("orders"), persistent); err != nil {
			t.Fatal(err)
		}
		if err := c.WaitConverged(t.Context()); err != nil {
			t.Fatal(err)
		}
		for i, ephemeral := range []bool{true, false, false} {
			if s := c.Node(i).Services()[0]; s.Ephemeral != ephemeral || s.Publishers != 2 {
				t.Errorf("member %d: expected both instances and ephemeral=%t, found %+v", i+1, ephemeral, s)
			}
		}
	})
}

// TestSimultaneousPublicationsWithOneMD5: one of them succeeds, whichever member gets it.
func TestSimultaneousPublicationsWithOneMD5(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := RunCluster(t, 3, WithMemoryNetwork(&memnet.Network{}))
		key := c.Node(0).ConfigKey("a")
		if err := c.Node(0).PutConfig(config.Publication{Key: key, Content: "old"}); err != nil {
			t.Fatal(err)
		}
		outcomes := make(chan error)
		for i := range 9 {
			go func() {
				outcomes <- c.Node(i % 3).PutConfig(config.Publication{Key: key, Content: fmt.Sprint(i), CASMD5: config.MD5("old")})
			}()
		}
		succeeded := 0
		for range 9 {
			if <-outcomes == nil {
				succeeded++
			}
		}
		if succeeded != 1 {
			t.Errorf("expected one publication to succeed, found %d", succeeded)
		}
	})
}

// TestAMinorityRefusesWrites with the errors and times of real servers, and still answers reads.
func TestAMinorityRefusesWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var network memnet.Network
		c := RunCluster(t, 3, WithMemoryNetwork(&network))
		if err := c.Node(0).PutConfig(config.Publication{Key: c.Node(0).ConfigKey("a"), Content: "old"}); err != nil {
			t.Fatal(err)
		}
		c.Partition(0)
		time.Sleep(30 * time.Second) // until the others are DOWN and no request is forwarded to them
		client := http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return network.Dial(ctx, address) }, DisableKeepAlives: true}}
		for _, test := range []struct {
			method, path, body string
			took               time.Duration
		}{
			{http.MethodPost, "/v1/ns/instance?ephemeral=false&serviceName=s&ip=1.1.1.1&port=80",
				"java.util.concurrent.ExecutionException: com.alibaba.nacos.consistency.exception.ConsistencyException: Could not find leader : naming_persistent_service_v2", 0},
			{http.MethodPost, "/v1/cs/configs?dataId=a&group=DEFAULT_GROUP&content=new", "caused: errCode: 500, errMsg: java.util.concurrent.TimeoutException ;", 5 * time.Second},
			{http.MethodGet, "/v1/cs/configs?dataId=a&group=DEFAULT_GROUP", "old", 0},
		} {
			began := time.Now()
			r, err := http.NewRequestWithContext(t.Context(), test.method, c.Node(0).URL()+test.path, nil)
			if err != nil {
				t.Fatal(err)
			}
			answer, err := client.Do(r)
			if err != nil {
				t.Fatal(err)
			}
			body, err := io.ReadAll(answer.Body)
			answer.Body.Close()
			if took := time.Since(began); err != nil || string(body) != test.body || took != test.took {
				t.Errorf("%s: expected %q after %s, found %q after %s, %v", test.path, test.body, test.took, body, took, err)
			}
		}
		c.Heal()
		expectEqualMembers(t, c, "after the heal")
	})
}

// TestDataOfACluster: it survives the end of all servers, and starts with the directory of a single server.
func TestDataOfACluster(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	single := RunT(t, WithDataDir(dir))
	random := rand.New(rand.NewPCG(2, 0))
	for range 60 {
		randomWrite(random, single.current().registry)
		randomPublication(random, single.current().configs)
	}
	if err := single.current().accounts.CreateUser("alice", "password"); err != nil {
		t.Fatal(err)
	}
	expected := durableState(single)
	if err := single.Close(); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		c, err := NewCluster(3, WithDataDir(dir))
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := c.Start(ctx); err != nil {
			t.Fatal(err)
		}
		if found := durableState(c.Node(2)); !reflect.DeepEqual(found, expected) {
			t.Errorf("expected\n%s\nfound\n%s", strings.Join(expected, "\n"), strings.Join(found, "\n"))
		}
		if err := c.Node(1).current().accounts.PutRole(accounts.AdministratorRole, "alice"); err != nil {
			t.Error(err)
		}
		expected = durableState(c.Node(1))
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// TestMembersWithDifferentListsAreNoCluster: the second one does not start.
func TestMembersWithDifferentListsAreNoCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := &memnet.Network{}
		start := func(ctx context.Context, self string, members ...string) error {
			host, _, _ := strings.Cut(self, ":")
			s, err := New(WithMemoryNetwork(network), WithHost(host), WithMembers(self, members...))
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			return s.Start(ctx)
		}
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan error)
		go func() { ended <- start(ctx, "10.0.0.1:8848", "10.0.0.1:8848", "10.0.0.2:8848") }()
		time.Sleep(time.Second)
		err := start(t.Context(), "10.0.0.2:8848", "10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8848")
		if _, ok := errors.AsType[*MembersError](err); !ok || !strings.Contains(err.Error(), "start all with the same list") {
			t.Errorf("expected an error about the lists, found %v", err)
		}
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) && (err == nil || !strings.Contains(err.Error(), "wait for a majority of the members 10.0.0.1:8848, 10.0.0.2:8848")) {
			t.Errorf("expected the first server to have waited, found %v", err)
		}
	})
}

// TestMemberListsShowTheLeader of each Raft group of the release line.
func TestMemberListsShowTheLeader(t *testing.T) {
	for line, groups := range map[behaviour.Line]string{
		behaviour.Line14: "naming_persistent_service",
		behaviour.Line25: "nacos_config naming_instance_metadata naming_persistent_service naming_persistent_service_v2 naming_service_metadata",
	} {
		synctest.Test(t, func(t *testing.T) {
			var network memnet.Network
			c := RunCluster(t, 3, WithLine(line), WithMemoryNetwork(&network))
			client := http.Client{Transport: &http.Transport{
				DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return network.Dial(ctx, address) }, DisableKeepAlives: true,
			}}
			r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, c.Node(1).URL()+"/v1/core/cluster/nodes", nil)
			if err != nil {
				t.Fatal(err)
			}
			answer, err := client.Do(r)
			if err != nil {
				t.Fatal(err)
			}
			defer answer.Body.Close()
			type group struct {
				Leader  string   `json:"leader"`
				Members []string `json:"raftGroupMember"`
				Term    int      `json:"term"`
			}
			var list struct {
				Data []struct {
					Extended struct {
						Raft struct {
							Groups map[string]group `json:"metaDataMap"`
						} `json:"raftMetaData"`
					} `json:"extendInfo"`
				} `json:"data"`
			}
			if err := json.NewDecoder(answer.Body).Decode(&list); err != nil || len(list.Data) != 3 {
				t.Fatalf("%s: expected three members, found %+v, %v", line, list, err)
			}
			found := list.Data[0].Extended.Raft.Groups
			if names := strings.Join(slices.Sorted(maps.Keys(found)), " "); names != groups {
				t.Errorf("%s: expected the groups %s, found %s", line, groups, names)
			}
			if g := found["naming_persistent_service"]; !slices.Contains(g.Members, g.Leader) || !strings.HasSuffix(g.Leader, ":7848") || g.Term != 1 {
				t.Errorf("%s: expected a leader among the members in term 1, found %+v", line, g)
			}
		})
	}
}
