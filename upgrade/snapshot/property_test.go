package snapshot_test

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// generator makes states with values that servers, encodings and files tend to change.
type generator struct{ *rand.Rand }

// generators returns one, or as many as NACOS_TCK_STATES says, for a test and its lines.
func generators(t *testing.T) (all []generator) {
	count, err := strconv.Atoi(cmp.Or(os.Getenv("NACOS_TCK_STATES"), "1"))
	if err != nil {
		t.Fatal(err)
	}
	for n := range count {
		all = append(all, generator{rand.New(rand.NewChaCha8([32]byte([]byte(snapshot.Hash(fmt.Sprint(t.Name(), n))[7:]))))})
	}
	return all
}

func pick[T any](g generator, values ...T) T { return values[g.IntN(len(values))] }

func (g generator) text() string {
	return pick(g, "a", "订单 & 支付", " lead", "trail ", "a=b,c", "100%+1", `"q'`, `back\slash`, "null", "<b>", "😀", "one\r\ntwo", "${a}", "*")
}

func (g generator) optionalText() *string { return pick(g, nil, new(g.text())) }

func (g generator) name() string {
	return pick(g, "app", "app", "App", "a.b-c_d", "a:b", "订单", strings.Repeat("x", 100), "1", "null", "cipher-a", "a b", "a+b")
}

func (g generator) metadata() map[string]string {
	return pick(g, nil, map[string]string{pick(g, "k", "a.b", "键", "a b"): g.text(), "empty": ""})
}

// items returns seeds with one item each, because a line can refuse any of them.
func (g generator) items(line behaviour.Line) (all []seed.Seed) {
	namespace := func() string { return pick(g, "", "", "prod", "Un-listed_1") }
	group := func() string { return pick(g, "", "", "G", "a.b:c", "分组", "agent") }
	all = append(all, seed.Seed{Namespaces: []seed.Namespace{{ID: "prod", Name: pick(g, "prod", "生产", "a b"), Description: g.optionalText()}}})
	for range 4 {
		c := seed.Config{Namespace: namespace(), Group: group(), DataID: g.name(), Content: g.text() + pick(g, "", "\n", "\r\n\r\n", "\x00")}
		c.TenantPublic = c.Namespace == "" && g.IntN(4) == 0
		variant := c
		variant.Content = g.text()
		c.Type = pick(g, nil, new("yaml"), new("properties"), new("toml"))
		c.Tags = pick(g, nil, []string{"b", "a"}, []string{"", "标签"})
		c.AppName = pick(g, "", g.text())
		c.Desc = g.optionalText()
		c.Use = g.optionalText()
		c.Effect = g.optionalText()
		c.Schema = g.optionalText()
		if !snapshot.IsBefore(string(line), snapshot.FirstWithDataKeys) {
			c.EncryptedDataKey = pick(g, "", "", "a+b/c=")
		}
		all = append(all, seed.Seed{Configs: []seed.Config{c}})
		switch g.IntN(4) {
		case 0:
			variant.Beta = "127.0.0.9,127.0.0.8"
			variant.AppName = pick(g, "", "web")
			all = append(all, seed.Seed{Configs: []seed.Config{variant}})
		case 1:
			variant.Tag = "canary"
			all = append(all, seed.Seed{Configs: []seed.Config{variant}})
		}
	}
	for n := range 2 {
		cluster := seed.Cluster{Name: pick(g, "DEFAULT", "east", "a-1"), Metadata: g.metadata(), Checker: pick(g,
			seed.Checker{Type: "NONE"},
			seed.Checker{Type: "HTTP", Path: "/h?a=b", Headers: "a:b", ExpectedCode: new(204)},
			seed.Checker{Type: "MYSQL", User: new("u"), Password: new(g.text()), Command: new("select 1")},
		)}
		all = append(all, seed.Seed{Services: []seed.Service{{
			Namespace: namespace(), Group: group(), Name: fmt.Sprint(g.name(), n), ProtectThreshold: pick[float32](g, 0, 0.3, 1),
			Metadata: g.metadata(), Clusters: []seed.Cluster{cluster},
			Instances: []seed.Instance{{
				IP: pick(g, "127.0.0.9", "::1", "localhost"), Port: pick(g, 0, 9, 65535), Cluster: cluster.Name, Metadata: g.metadata(),
				Weight: pick(g, nil, new(0.0), new(0.01), new(1.0/3), new(10000.0)), Enabled: pick(g, nil, new(false)), Healthy: pick(g, nil, new(false)),
			}},
		}}})
	}
	return append(all, seed.Seed{Switches: []seed.Switch{pick(g,
		seed.Switch{Entry: "pushVersion", Value: "java:1.2.3"},
		seed.Switch{Entry: "limitedUrlMap", Value: "/nacos/a:503,/nacos/b:429"},
		seed.Switch{Entry: "masters", Value: "a,b"},
		seed.Switch{Entry: "healthCheckTimes", Value: "5"},
	)}})
}

// testServer is a reference server whose instances keep their health.
type testServer struct {
	*refserver.Server
	nodes []*fixtures.Target
}

func startWith(t *testing.T, line behaviour.Line, items ...seed.Seed) testServer {
	network := &memnet.Network{}
	b, _ := behaviour.ForLine(line)
	b.HealthChecks.Probes = false
	server := refserver.RunT(t, refserver.WithBehaviour(b), refserver.WithMemoryNetwork(network))
	for _, item := range items {
		_ = server.Apply(item) // what a line refuses is not part of its state
	}
	settle()
	return testServer{server, []*fixtures.Target{{HTTP: server.Addr(), GRPC: server.GRPCAddr(), ContextPath: "/nacos", Dial: network.Dial}}}
}

// truth has the fields of each item that the table lists as compared. It comes from the storage of the server, not from its API.
type truth map[snapshot.Key]map[string]string

func (s testServer) truth(t *testing.T) truth {
	var dump bytes.Buffer
	if err := s.Dump(&dump); err != nil {
		t.Fatal(err)
	}
	return truthOf(parse(t, "snapshot: {time: now}\n"+strings.TrimPrefix(dump.String(), "{}")).Seed)
}

func truthOf(state seed.Seed) truth {
	all := truth{}
	for _, n := range state.Namespaces {
		all.add(snapshot.Key{Kind: snapshot.Namespace, Name: n.ID}, n, "name", "description")
	}
	for _, c := range state.Configs {
		if c.Tag == "" {
			slices.Sort(c.Tags)
			all.add(snapshot.KeyOf(c), c, "content", "type", "tags", "appName", "desc", "use", "effect", "schema", "encryptedDataKey", "beta")
		}
	}
	for _, each := range state.Services {
		all.add(snapshot.ServiceKey(snapshot.Settings, each, ""), each, "protectThreshold", "metadata")
		for _, c := range each.Clusters {
			all.add(snapshot.ServiceKey(snapshot.Cluster, each, c.Name), c, "metadata", "checker.type", "checker.path", "checker.headers",
				"checker.expectedCode", "checker.user", "checker.password", "checker.command")
		}
		for _, i := range each.Instances {
			all.add(snapshot.InstanceKey(each, i), i, "ip", "weight", "enabled", "healthy", "metadata")
		}
	}
	for _, w := range state.Switches {
		all.add(snapshot.SwitchKey(w), w, "value")
	}
	return all
}

func (all truth) add(key snapshot.Key, item any, paths ...string) {
	for _, path := range paths {
		value := fieldAt(reflect.ValueOf(item), path)
		if value.IsZero() || value.Kind() == reflect.Map && value.Len() == 0 {
			continue
		}
		if all[key] == nil {
			all[key] = map[string]string{}
		}
		if text := fmt.Sprint(reflect.Indirect(value)); text != "" {
			all[key][path] = text
		}
	}
}

// fieldAt follows the keys of a seed. In a list, it takes the first entry.
func fieldAt(v reflect.Value, path string) reflect.Value {
	for key := range strings.SplitSeq(path, ".") {
		if v = reflect.Indirect(v); v.Kind() == reflect.Slice {
			v = v.Index(0)
		}
		for field, value := range v.Fields() {
			if strings.TrimSuffix(field.Tag.Get("yaml"), ",omitempty") == key {
				v = value
				break
			}
		}
	}
	return v
}

func throughFile(t *testing.T, s snapshot.Snapshot) snapshot.Snapshot {
	var file strings.Builder
	if err := s.Write(&file); err != nil {
		t.Fatal(err)
	}
	return parse(t, file.String())
}

// An item is the same after a snapshot and a restore, or the output names it. No item is called lost that is the same.
func TestAnyStateSurvivesOrItsLossIsNamed(t *testing.T) {
	testenv.Repetitive(t)
	onEachPairOfLines(t, func(t *testing.T, g *WithT, from, to behaviour.Line) {
		for _, generate := range generators(t) {
			old := startWith(t, from, generate.items(from)...)
			had := old.truth(t)
			before := throughFile(t, take(t, old.nodes, capture.Options{Contents: true, Skip: isBuiltIn}))
			g.Expect(old.Close()).To(Succeed())

			next := startWith(t, to)
			plan, err := restore.NewPlan(t.Context(), before, next.nodes, restore.Options{IsSimulated: true})
			g.Expect(err).To(Succeed())
			err = plan.Apply(t.Context())
			_, isUnfinished := errors.AsType[*restore.Unfinished](err)
			g.Expect(err == nil || isUnfinished).To(BeTrue(), "%v", err)
			d := compare.Snapshots(before, take(t, next.nodes, capture.Options{Also: before.NamespaceIDs()}))
			has := next.truth(t)
			g.Expect(next.Close()).To(Succeed())

			about := fmt.Sprintf("%s%v\n%s", plan.Text(), err, d.Text())
			g.Expect(d.HasLoss() && d.IsComplete()).To(Equal(d.IsComplete() && (isUnfinished || plan.Writes() < len(plan.Steps))), about)
			g.Expect(untruths(d, before, had, has)).To(BeEmpty(), about)
		}
	})
}

// untruths describes the items that differ although the output does not say so, and those that it calls lost although they are the same.
func untruths(d compare.Diff, before snapshot.Snapshot, had, has truth) (all []string) {
	for key, was := range had {
		is, stays := has[key]
		if !stays {
			is = has[key.InDefaultNamespace()]
		}
		if fields := unexplainedFields(d, before, key, was, is); len(fields) > 0 {
			all = append(all, fmt.Sprintf("%s differs in %s: was %q, is %q", key, fields, was, is))
		}
		isLost := slices.ContainsFunc(d.Changes, func(c compare.Change) bool { return c.Key == key && c.IsLoss() })
		if isLost && maps.Equal(was, is) {
			all = append(all, key.String()+" is called lost")
		}
	}
	return all
}

// unexplainedFields returns the fields of an item that differ although the output does not say so.
func unexplainedFields(d compare.Diff, before snapshot.Snapshot, key snapshot.Key, was, is map[string]string) (fields []string) {
	isNamed := slices.ContainsFunc(d.Changes, func(c compare.Change) bool { return c.Key == key && c.How != snapshot.New })
	isUnread := slices.ContainsFunc(d.NotCompared(), func(u seed.Unread) bool { return snapshot.Covers(u, key.Kind.Part(), key.Namespace, key.Name) })
	if isNamed || isUnread {
		return nil
	}
	if _, hasRelease := before.ConfigsByKey()[key.Owner()]; key.Kind == snapshot.Beta && !hasRelease {
		return slices.DeleteFunc([]string{"all"}, func(string) bool { return slices.Contains(d.Omitted, "betas without a released configuration") })
	}
	for _, field := range generic.SortedSet(slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is))) {
		if was[field] != is[field] && !slices.Contains(d.Omitted, before.HiddenAttributes()[field]) {
			fields = append(fields, field)
		}
	}
	return fields
}

// itemFor returns an item that has a value for a field of the table, and a marker in its name.
func itemFor(g generator, path, marker string) (s seed.Seed) {
	switch kind, _, _ := strings.Cut(path, "."); kind {
	case "namespaces":
		s.Namespaces = []seed.Namespace{{ID: marker, Name: marker, Description: new(g.text())}}
	case "configs":
		s.Configs = []seed.Config{{
			DataID: marker, Type: new("yaml"), Tags: []string{"a"}, AppName: g.text(), Content: g.text(),
			Desc: new(g.text()), Use: new(g.text()), Effect: new(g.text()), Schema: new(g.text()),
		}}
		if path == "configs.beta" {
			s.Configs = slices.Insert(s.Configs, 0, seed.Config{DataID: marker, Beta: "127.0.0.9", Content: g.text()})
		}
	case "services":
		checker := seed.Checker{Type: "HTTP", Path: "/a", Headers: "a:b", ExpectedCode: new(204)}
		if strings.HasSuffix(path, "healthy") {
			checker = seed.Checker{Type: "NONE"}
		} else if slices.Contains([]string{"user", "password", "command"}, path[strings.LastIndex(path, ".")+1:]) {
			checker = seed.Checker{Type: "MYSQL", User: new(g.text()), Password: new(g.text()), Command: new(g.text())}
		}
		s.Services = []seed.Service{{
			Name: marker, ProtectThreshold: 0.25, Metadata: map[string]string{"k": g.text()},
			Selector: &seed.Selector{Type: "label", Expression: "CONSUMER.label.a = PROVIDER.label.a"},
			Clusters: []seed.Cluster{{Name: "east", Checker: checker, CheckPort: new(9), UseInstancePort: new(false), Metadata: map[string]string{"k": g.text()}}},
			Instances: []seed.Instance{{
				IP: "127.0.0.9", Port: 9, Cluster: "east", Weight: new(0.5), Enabled: new(true), Healthy: new(true), Metadata: map[string]string{"k": g.text()},
			}},
		}}
	case "switches":
		s.Switches = []seed.Switch{{Entry: marker, Value: "20000"}}
	default:
		s.Users = []seed.User{{Name: marker, PasswordHash: "$2a$04$" + strings.Repeat("a", 53)}}
		s.Roles = []seed.Role{{Role: marker, User: marker}}
		s.Permissions = []seed.Permission{{Role: marker, Resource: "prod:*:a", Action: "r"}}
	}
	return s
}

// validValues are for the fields that do not take any text.
var validValues = map[string]string{
	"configs.type": "json", "configs.beta": "127.0.0.8", "services.clusters.checker.type": "TCP", "services.instances.ip": "127.0.0.8",
	"services.selector.expression": "CONSUMER.label.b = PROVIDER.label.b", "permissions.action": "rw", "switches.value": "20001",
	"users.passwordHash": "$2a$04$" + strings.Repeat("b", 53),
}

// alter changes a field as little as possible.
func alter(v reflect.Value, path string) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.String:
		v.SetString(cmp.Or(validValues[path], v.String()+"x"))
	case reflect.Bool:
		v.SetBool(!v.Bool())
	case reflect.Int:
		v.SetInt(v.Int() + 1)
	case reflect.Slice:
		alter(v.Index(0), path)
	case reflect.Map:
		v.SetMapIndex(reflect.ValueOf("k"), reflect.ValueOf(v.MapIndex(reflect.ValueOf("k")).String()+"x"))
	default:
		v.SetFloat(v.Float() + 0.001)
	}
}

// Each field of the table has an item of its own, so that one comparison shows whether each change is noticed.
func TestAChangeOfAnyOneFieldIsNoticed(t *testing.T) {
	markers := map[string]string{}
	for _, row := range snapshot.Stored() {
		for _, path := range row.Seed {
			markers[path] = "of-" + strings.ReplaceAll(path, ".", "-")[max(len(path)-30, 0):] + "-end"
		}
	}
	markers["switches.value"] = "pushCacheMillis"
	for _, generate := range generators(t) {
		state := generate.Uint64()
		original := map[behaviour.Line]snapshot.Snapshot{}
		altered := map[behaviour.Line]snapshot.Snapshot{}
		onEachLine(t, func(t *testing.T, _ *WithT, line behaviour.Line) {
			items := func(change func(reflect.Value, string)) (all []seed.Seed) {
				same := generator{rand.New(rand.NewPCG(state, 0))}
				for _, path := range slices.Sorted(maps.Keys(markers)) {
					item := itemFor(same, path, markers[path])
					change(fieldAt(reflect.ValueOf(&item), path), path)
					all = append(all, item)
				}
				return all
			}
			options := capture.Options{Contents: true, Skip: isBuiltIn}
			original[line] = throughFile(t, take(t, startWith(t, line, items(func(reflect.Value, string) {})...).nodes, options))
			altered[line] = take(t, startWith(t, line, items(alter)...).nodes, options)
		})
		for from, before := range original {
			for to, after := range altered {
				NewWithT(t).Expect(compare.Snapshots(before, original[to]).Changes).To(BeEmpty(), "from %s to %s without a change", from, to)
				d := compare.Snapshots(before, after)
				for path, marker := range markers {
					isNoticed := slices.ContainsFunc(d.Changes, func(c compare.Change) bool { return strings.Contains(c.Key.String(), marker) && c.IsLoss() })
					if !isNoticed && !isBeyondRelease(path, d, after.Version()) {
						t.Errorf("from %s to %s: expected a loss for %s, found none", from, to, path)
					}
				}
			}
		}
	}
}

// isBeyondRelease reports whether a server cannot store the change of a field, or the output says that it does not show the field.
func isBeyondRelease(path string, d compare.Diff, version string) bool {
	switch path {
	case "configs.encryptedDataKey":
		return snapshot.IsBefore(version, snapshot.FirstWithDataKeys)
	case "configs.tenantPublic":
		return !snapshot.IsBefore(version, "3.0.0")
	case "configs.use", "configs.effect", "configs.schema":
		return strings.Contains(d.NotComparedLine(), "use, effect and schema")
	}
	return false
}
