// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package traffic

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func start(t *testing.T, line string) *embedded.Source {
	source, err := embedded.StartInMemory(embedded.Options{Line: line})
	NewWithT(t).Expect(err).To(Succeed())
	t.Cleanup(func() { source.Close() })
	return source
}

// sendAllKinds returns the items that the server has refused.
func sendAllKinds(t *testing.T, c *Client) (refused []string) {
	for _, k := range Kinds() {
		if c.Obstacle(k) != "" {
			continue
		}
		if err := c.Send(t.Context(), k, workers+1); err != nil {
			t.Log(k.Item, k.Way(), err)
			refused = append(refused, k.Item)
		}
	}
	return slices.Compact(refused)
}

func countData(s *refserver.Server) int {
	count := len(s.Configs()) + len(s.GrayConfigs()) + len(s.ConfigListeners()) + len(s.Namespaces())
	for _, service := range s.Services() {
		count += len(s.Instances(service.Key))
	}
	return count
}

func TestAllItemsComeAndGo(t *testing.T) {
	for line, unsupported := range map[string][]string{"1.4": nil, "2.5": {"lock", "fuzzy watch", "pattern of a fuzzy watch"}, "3.2": nil} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			source := start(t, line)
			server := source.Server()
			before := countData(server)
			c := NewClient(source)
			defer c.Close()

			g.Expect(sendAllKinds(t, c)).To(Equal(unsupported), line)

			g.Expect(countData(server)).To(BeNumerically(">", before), "the expiring items of "+line)
			g.Eventually(func() int { return countData(server) + len(server.Subscribers()) }, 3*time.Minute, 10*time.Second).Should(Equal(before), line)
			g.Eventually(server.Connections, time.Minute, 10*time.Second).Should(HaveLen(len(c.lasting)), line)
		})
	}
}

type running struct{ fixtures.Source }

func (running) IsDisposable() bool { return false }

func TestTheJournalOfARunningServerHasEachItem(t *testing.T) {
	for _, variable := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(variable, t.TempDir())
	}

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source := start(t, "2.5")
		before := countData(source.Server())
		source.Target().Undo = undo.NewLog("leaks")
		cleaner := fixtures.NewCleaner(t.Context(), 0, source.Target())
		c := NewClient(running{source})

		for _, k := range Kinds() {
			k.row = new(*k.row)
			k.row.remove = nil // as after an interruption
			if c.Obstacle(k) == "" && k.leaving == deleted {
				g.Expect(c.Send(t.Context(), k, workers+1)).To(Succeed())
			}
		}
		c.Close()

		g.Expect(cleaner.Finish().Failures()).To(BeEmpty())
		g.Expect(countData(source.Server())).To(Equal(before))
		g.Expect(source.Server().Services()).To(BeEmpty())
	})
}

func TestWhatTheJournalMayNotDeleteIsNotSent(t *testing.T) {
	for _, variable := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(variable, t.TempDir())
	}

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		shipped := refserver.PasswordAuthentication("s3cret")
		shipped.Shipped = true
		source, err := embedded.StartInMemory(embedded.Options{Line: "3.2", Options: []refserver.Option{refserver.WithAuthentication(shipped)}})
		g.Expect(err).To(Succeed())
		defer source.Close()

		source.Target().Undo = undo.NewLog("leaks")
		defer fixtures.NewCleaner(t.Context(), 0, source.Target()).Finish()
		c := NewClient(running{source})
		defer c.Close()

		for _, k := range Kinds() {
			if k.row.needsDisposable || !c.Knows(k) {
				continue
			}

			switch k.Item {
			case "configuration", "content", "unacknowledged push of a configuration":
				g.Expect(c.Obstacle(k)).To(ContainSubstring("may not delete"), k.Item)
			case "subscription", "instance":
				g.Expect(c.Obstacle(k)).To(BeEmpty(), k.Item)
			}
		}
	})
}

func TestStalledClientsStayConnected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source := start(t, "2.5")
		before := countData(source.Server())
		c := NewClient(source)
		defer c.Close()

		stall, err := c.Stall(t.Context(), StalledClients)
		g.Expect(err).To(Succeed())
		g.Expect(stall.Push(t.Context(), 4)).To(Succeed())
		g.Expect(source.Server().Subscribers()).To(HaveLen(1 + StalledClients))

		stall.Close(t.Context())
		g.Eventually(source.Server().Connections).Should(BeEmpty())
		g.Eventually(countData).WithArguments(source.Server()).Should(Equal(before)) // the data of a connection goes after that connection
	})
}

// sendKind sends a kind that the table must have.
func sendKind(t *testing.T, c *Client, item string, leaves leaving, count int) {
	g := NewWithT(t)
	kinds := Kinds()
	index := slices.IndexFunc(kinds, func(k Kind) bool { return k.Item == item && k.leaving == leaves })

	g.Expect(index).NotTo(Equal(-1), "%s, %s", item, leaves)
	g.Expect(c.Obstacle(kinds[index])).To(BeEmpty(), item)
	g.Expect(c.Send(t.Context(), kinds[index], count)).To(Succeed(), item)
}

func TestSubscribersThatDoNotReadDisconnectWithinSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source := start(t, "2.5")
		c := NewClient(source)
		defer c.Close()
		began := time.Now()

		sendKind(t, c, "unread push", disconnected, 10)

		g.Expect(time.Since(began)).To(BeNumerically("~", 3*time.Second, 2*time.Second))
		g.Eventually(source.Server().Connections).Should(BeEmpty())
	})
}

func TestRareKindsAreAccepted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		login := refserver.WithAuthentication(refserver.PasswordAuthentication("s3cret"))
		source, err := embedded.StartInMemory(embedded.Options{Line: "3.2", Options: []refserver.Option{login}})
		NewWithT(t).Expect(err).To(Succeed())
		defer source.Close()

		source.Target().User = "nacos"
		source.Target().Password = "s3cret"
		NewWithT(t).Expect(source.Target().LogIn(t.Context())).To(Succeed())
		c := NewClient(source)
		defer c.Close()

		const beyondLimitOfPatterns = 25
		for item, leaves := range map[string]leaving{
			"unacknowledged push of a configuration": expired, "unacknowledged push": expired, "instance": expired,
			"pattern of a fuzzy watch": deleted, "lock": disconnected, "role": deleted, "permission": deleted,
		} {
			sendKind(t, c, item, leaves, beyondLimitOfPatterns)
		}
	})
}

type withDatabaseOfUser struct{ fixtures.Source }

func (withDatabaseOfUser) Database() (isOfUser, isOfRun bool) { return true, false }

func TestADatabaseOfTheUserGetsNoAccountsOrNamespaces(t *testing.T) {
	c := NewClient(withDatabaseOfUser{start(t, "2.5")})
	defer c.Close()

	for _, k := range Kinds() {
		if k.row.needsDisposable && c.Knows(k) {
			NewWithT(t).Expect(c.Obstacle(k)).To(ContainSubstring("your database"), k.Item)
		}
	}
}
