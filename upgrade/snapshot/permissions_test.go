package snapshot_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/crypto/bcrypt"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const password = "secret"

func onEachPairOfLines(t *testing.T, test func(t *testing.T, g *WithT, from, to behaviour.Line)) {
	lines := fixtures.Lines()
	distances := make([]int, len(lines))
	for i := range distances {
		distances[i] = i
	}

	// Each distance has every line once as the source, and once as the target.
	for _, distance := range testenv.Some(t, distances, 2) {
		for i, from := range lines {
			to := lines[(i+distance)%len(lines)]
			t.Run(from+" to "+to, func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) { test(t, NewWithT(t), behaviour.Line(from), behaviour.Line(to)) })
			})
		}
	}
}

// accounts returns an administrator, and a user with a role of the same name for each list of resources.
func accounts(t *testing.T, resources [][]string) (withoutPermissions, all snapshot.Snapshot) {
	hashed, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	if err != nil {
		t.Fatal(err)
	}
	all.Users = []seed.User{{Name: "boss", PasswordHash: string(hashed)}}
	all.Roles = []seed.Role{{Role: seed.AdministratorRole, User: "boss"}}
	for i, list := range resources {
		name := fmt.Sprint("user", i)
		all.Users = append(all.Users, seed.User{Name: name, PasswordHash: string(hashed)})
		all.Roles = append(all.Roles, seed.Role{Role: name, User: name})
		for _, resource := range list {
			all.Permissions = append(all.Permissions, seed.Permission{Role: name, Resource: resource, Action: "rw"})
		}
	}
	withoutPermissions = all
	withoutPermissions.Permissions = nil
	return withoutPermissions, all
}

func startProtected(t *testing.T, line behaviour.Line, s snapshot.Snapshot) []*fixtures.Target {
	authentication := refserver.PasswordAuthentication("") // the seed has the administrator, with a hash that is cheap to check
	return []*fixtures.Target{loggedIn(t, start(t, line, s, refserver.WithAuthentication(authentication))[0], "boss")}
}

func loggedIn(t *testing.T, node *fixtures.Target, user string) *fixtures.Target {
	t.Helper()
	own := *node
	own.Credentials = nil
	c := client.New(&own, 0)
	defer c.Close()
	for _, login := range api.Logins(user, password) {
		if token, _ := c.Send(t.Context(), login).JSON()["accessToken"].(string); token != "" {
			own.Credentials = wire.Token(token)
			return &own
		}
	}
	t.Fatalf("%s cannot log in", user)
	return nil
}

// reads returns what a user can read, over HTTP or gRPC.
func reads(t *testing.T, node *fixtures.Target, line behaviour.Line, user string) (allowed []string) {
	c := client.New(loggedIn(t, node, user), 0)
	defer c.Close()
	versions := []*api.Version{api.V1, api.GRPC}
	if line == "1.4" {
		versions = []*api.Version{api.V1}
	} else if line >= "3.0" {
		versions = []*api.Version{api.V3, api.GRPC}
	}
	for _, v := range versions {
		for _, namespace := range []string{"", "prod"} {
			for _, group := range []string{"G", "H"} {
				for kind, r := range map[string]api.Request{
					"config": v.GetConfig(api.Config{Namespace: namespace, Group: group, DataID: "a"}),
					"naming": v.ListInstances(api.Service{Namespace: snapshot.NamespaceID(namespace), Group: group, Name: "a"}),
				} {
					a := c.Send(t.Context(), r)
					if a.IsMissing() || a.Status == http.StatusGone {
						t.Fatalf("%s: found %+v", r.Path, a)
					}
					if a.Status != http.StatusForbidden && !strings.Contains(a.Body, "authorization failed") {
						allowed = append(allowed, fmt.Sprint(snapshot.NamespaceID(namespace), ":", group, ":", kind))
					}
				}
			}
		}
	}
	return generic.SortedSet(allowed)
}

// isBuiltIn chooses the administrator that only older lines create, and that newer ones refuse.
func isBuiltIn(name string) bool { return name == seed.Administrator }

func isSubset(part, all []string) bool {
	return !slices.ContainsFunc(part, func(each string) bool { return !slices.Contains(all, each) })
}

var spellings = [][]string{
	{":*:*"}, {"public:*:*"}, {":*:*", "public:*:*"}, {":G:*"}, {"public:G:*"}, {"public:*"}, {":(G|X):config/*"}, {"public:*:config/*"},
	{"public:G:naming/a"}, {"prod:*:*"}, {"*:*:*"}, {"*"}, {"*:G:*"}, {"p*:*:*"}, {"(public|prod):*:*"}, {"prod:*:*|:*:*"},
}

// The servers say what each user may do. A restore must add nothing to that, and a comparison must name exactly the roles for
// which it differs: after the restore, and after an upgrade that keeps the table of permissions as it is.
func TestPermissionsBetweenAllLines(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	empty, all := accounts(t, spellings)
	snapshots := map[behaviour.Line]snapshot.Snapshot{}
	readable := map[behaviour.Line][][]string{}
	onEachLine(t, func(t *testing.T, _ *WithT, line behaviour.Line) {
		nodes := startProtected(t, line, all)
		snapshots[line] = take(t, nodes, capture.Options{Skip: isBuiltIn})
		for i := range spellings {
			readable[line] = append(readable[line], reads(t, nodes[0], line, fmt.Sprint("user", i)))
		}
	})
	onEachPairOfLines(t, func(t *testing.T, g *WithT, from, to behaviour.Line) {
		before := snapshots[from]
		restored := startProtected(t, to, empty)
		plan, err := restore.NewPlan(t.Context(), before, restored, restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.Apply(t.Context())).To(Succeed())
		time.Sleep(time.Minute) // in virtual time, until the servers have refreshed their cached permissions

		afterRestore := compare.Snapshots(before, take(t, restored, capture.Options{}))
		afterUpgrade := compare.Snapshots(before, snapshots[to])
		for i, resources := range spellings {
			user := fmt.Sprint("user", i)
			isLoss := func(c compare.Change) bool { return c.Name == user && c.IsLoss() }
			isWider := func(c compare.Change) bool { return isLoss(c) && strings.Contains(c.Detail, "grants more") }
			had := readable[from][i]

			has := reads(t, restored[0], to, user)
			about := fmt.Sprintf("%s: from %s to %s after the restore\n%s%s", resources, had, has, plan.Text(), afterRestore.Text())
			g.Expect(isSubset(has, had)).To(BeTrue(), about)
			g.Expect(slices.ContainsFunc(afterRestore.Changes, isLoss)).To(Equal(!slices.Equal(has, had)), about)
			if len(resources) == 2 || strings.HasPrefix(resources[0], ":") || strings.HasPrefix(resources[0], "*") {
				g.Expect(has).To(Equal(had), about)
			}

			has = readable[to][i]
			about = fmt.Sprintf("%s: from %s to %s after the upgrade\n%s", resources, had, has, afterUpgrade.Text())
			g.Expect(slices.ContainsFunc(afterUpgrade.Changes, isLoss)).To(Equal(!slices.Equal(has, had)), about)
			g.Expect(slices.ContainsFunc(afterUpgrade.Changes, isWider)).To(Equal(!isSubset(has, had)), about)
		}
	})
}

// withPermission returns a snapshot of a version with one permission, or a seed for the version "seed".
func withPermission(version, resource string) snapshot.Snapshot {
	s := snapshot.Snapshot{}
	s.Users = []seed.User{{Name: "alice", Password: password}}
	s.Roles = []seed.Role{{Role: "dev", User: "alice"}}
	s.Permissions = []seed.Permission{{Role: "dev", Resource: resource, Action: "r"}}
	if version != "seed" {
		s.Seed.Snapshot = &seed.Snapshot{Nodes: []seed.Node{{Version: version}}}
	}
	return s
}

func TestThePlanSaysWhatBecomesOfAPermission(t *testing.T) {
	for _, c := range []struct{ from, resource, to, stored, says string }{
		{from: "1.4.8", resource: ":*:*", to: "2.5", stored: ":*:*", says: "create     permission r on :*:* of dev\n"},
		{from: "1.4.8", resource: "public:*:*", to: "2.5", stored: "public:*:*", says: "it grants nothing on 2.5.1"},
		{from: "1.4.8", resource: "public:*:*", to: "2.0", says: "leave out  permission r on public:*:* of dev: it granted nothing on 1.4.8"},
		{from: "2.5.1", resource: "public:*:*", to: "3.0", says: "leave out  permission r on public:*:* of dev: it granted nothing on 2.5.1"},
		{from: "2.5.1", resource: ":G:*", to: "3.0", stored: "public:G:*", says: "on :G:* of dev: written as public:G:*"},
		{from: "2.2.3", resource: "public:*:*", to: "3.0", stored: "public:*:naming/*", says: "written as public:*:naming/*"},
		{from: "3.0.3", resource: "public:*:*", to: "1.4", stored: ":*:*", says: "written as :*:*"},
		{from: "3.0.3", resource: "public:*:*", to: "2.2", stored: ":*:*", says: "clients over gRPC also need public:*:naming/*"},
		{from: "3.0.3", resource: "p*:*:*", to: "2.5", stored: "p*:*:*", says: "it grants less in the default namespace on 2.5.1"},
		{from: "2.5.1", resource: "p*:*:*", to: "3.0", says: "cannot     permission r on p*:*:* of dev: it can grant more"},
		{from: "2.5.1", resource: "(?!dev).+:*:*", to: "3.0", says: "it can grant more"},
		{from: "", resource: "public:*:*", to: "3.0", says: "it can grant more"},
		{from: "", resource: ":*:*", to: "3.0", stored: "public:*:*", says: "written as public:*:*"},
		{from: "seed", resource: "public:*:*", to: "2.5", stored: "public:*:*", says: "it grants nothing on 2.5.1"},
		{from: "seed", resource: "public:*:*", to: "3.0", stored: "public:*:*", says: "create     permission r on public:*:* of dev\n"},
	} {
		t.Run(fmt.Sprint(c.from, " ", c.resource, " ", c.to), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				nodes := start(t, behaviour.Line(c.to), snapshot.Snapshot{})
				plan, err := restore.NewPlan(t.Context(), withPermission(c.from, c.resource), nodes, restore.Options{})
				g.Expect(err).To(Succeed())
				g.Expect(plan.Text()).To(ContainSubstring(c.says))
				g.Expect(plan.Apply(t.Context())).To(Succeed())
				stored := ""
				for _, p := range take(t, nodes, capture.Options{}).Permissions {
					stored += p.Resource
				}
				g.Expect(stored).To(Equal(c.stored))
			})
		})
	}
}

func TestDiffOfPermissionsThatAreSpelledOtherwise(t *testing.T) {
	const same = "Nothing is missing or changed"
	for _, c := range []struct{ from, old, to, now, says string }{
		{from: "1.4.8", old: "public:*:*", to: "2.5.1", now: ":*:*", says: "it grants more on 2.5.1 than on 1.4.8: configurations"},
		{from: "2.5.1", old: ":*:*", to: "2.5.1", now: "public:*:*", says: "it grants less"},
		{from: "2.5.1", old: ":*:*", to: "3.0.3", now: "public:*:*", says: same},
		{from: "3.0.3", old: ":*:*", to: "3.0.3", now: "public:*:*", says: same},
		{from: "2.5.1", old: "public:*:*", to: "3.0.3", now: "dev:*:*", says: "gone, but it granted nothing on 2.5.1"},
		{from: "2.5.1", old: "dev:G:*", to: "2.5.1", now: "dev:*:*", says: "Missing: 1 of 1 permission."},
		{from: "seed", old: ":*:*", to: "3.0.3", now: "public:*:*", says: same},
		{from: "seed", old: "public:*:*", to: "2.5.1", now: ":*:*", says: "it grants more"},
		{from: "seed", old: ":*:*", to: "seed", now: "public:*:*", says: "Changed: 1 of 1 permission."},
	} {
		text := compare.Snapshots(withPermission(c.from, c.old), withPermission(c.to, c.now)).Text()
		if !strings.Contains(text, c.says) {
			t.Errorf("from %s on %s to %s on %s: expected %q, found:\n%s", c.old, c.from, c.now, c.to, c.says, text)
		}
	}
}
