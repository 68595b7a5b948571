package snapshot_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	encrypted     = "configs: [{dataId: cipher-aes-db, type: yaml, tags: [a], content: Q0lQSEVS, encryptedDataKey: KEY123}]"
	encryptedBeta = "configs: [{dataId: cipher-aes-db, content: x}, {dataId: cipher-aes-db, beta: 127.9.9.9, content: y, encryptedDataKey: KEY123}]"
	withoutKey    = "configs: [{dataId: cipher-aes-db, type: yaml, tags: [a], content: Q0lQSEVS}]"
)

// readAsClient returns the content and the data key that a client gets.
func readAsClient(t *testing.T, node *fixtures.Target, line behaviour.Line) string {
	time.Sleep(time.Second) // in virtual time, until the server has loaded the publication
	c := client.New(node, 0)
	defer c.Close()
	id := api.Config{DataID: "cipher-aes-db"}
	if line == "1.4" {
		if a := c.Send(t.Context(), api.V1.GetConfig(id)); a.Status == http.StatusOK {
			return a.Body
		}
		return ""
	}
	answer := c.Send(t.Context(), api.GRPC.GetConfig(id)).JSON()
	content, _ := answer["content"].(string)
	key, _ := answer[snapshot.DataKeyAttribute].(string)
	return strings.TrimSpace(content + " " + key)
}

func saved(t *testing.T, s snapshot.Snapshot) (read snapshot.Snapshot, text string) {
	file := filepath.Join(t.TempDir(), "before.yaml")
	g := NewWithT(t)
	g.Expect(s.Save(file)).To(Succeed())
	read, err := snapshot.Read(file)
	g.Expect(err).To(Succeed())
	content, _ := os.ReadFile(file)
	return read, string(content)
}

func TestDataKeysBetweenAllLines(t *testing.T) {
	testenv.Repetitive(t)
	onEachPairOfLines(t, func(t *testing.T, g *WithT, from, to behaviour.Line) {
		source := encrypted
		expected := "Q0lQSEVS KEY123"
		if from < "2.2" { // these servers have no data keys
			source = withoutKey
			expected = "Q0lQSEVS"
		}
		before, _ := saved(t, take(t, start(t, from, parse(t, source)), capture.Options{Contents: true, Skip: isBuiltIn}))
		administrator, _ := accounts(t, nil)
		nodes := startProtected(t, to, administrator)
		plan, err := restore.NewPlan(t.Context(), before, nodes, restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.Apply(t.Context())).To(Succeed())
		g.Expect(plan.Text()).NotTo(ContainSubstring("KEY123"))
		d := compare.Snapshots(before, take(t, nodes, capture.Options{})).Of(func(k snapshot.Kind) bool { return k == snapshot.Config })

		if from >= "2.2" && to < "2.2" {
			g.Expect(plan.Text()).To(MatchRegexp("cannot +configuration cipher-aes-db: it is encrypted, and .* cannot store a data key"))
			g.Expect(readAsClient(t, nodes[0], to)).To(BeEmpty())
			g.Expect(d.Losses(snapshot.Missing)).To(Equal("1 of 1 configuration"))
			return
		}
		g.Expect(readAsClient(t, nodes[0], to)).To(Equal(expected))
		g.Expect(d.Changes).To(BeEmpty())
		g.Expect(d.IsComplete()).To(BeTrue())
	})
}

func TestADataKeyIsComparedByItsHash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		before, text := saved(t, take(t, start(t, "2.5", parse(t, encrypted)), capture.Options{}))
		g.Expect(text).NotTo(ContainSubstring("KEY123"))
		for state, says := range map[string]string{
			encrypted:  "Nothing is missing or changed",
			withoutKey: "cipher-aes-db: its data key is missing",
			strings.Replace(encrypted, "KEY123", "KEY456", 1): "cipher-aes-db: its data key differs",
		} {
			text := compare.Snapshots(before, take(t, start(t, "3.0", parse(t, state)), capture.Options{Contents: true})).Text()
			g.Expect(text).To(ContainSubstring(says))
			g.Expect(text).NotTo(Or(ContainSubstring("KEY"), ContainSubstring("sha256")))
		}
	})
}

func TestRestoreNamesADataKeyThatTheServerLacks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		plan, err := restore.NewPlan(t.Context(), parse(t, encrypted), start(t, "2.5", parse(t, withoutKey)), restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.Text()).To(HavePrefix("cannot     configuration cipher-aes-db: the server has it without its data key"))

		plan, err = restore.NewPlan(t.Context(), parse(t, encryptedBeta), start(t, "2.5", snapshot.Snapshot{}), restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.Steps[1].Remark).To(Equal("with its data key"))
		g.Expect(plan.Apply(t.Context())).To(MatchError(HavePrefix("beta cipher-aes-db was written, but the server has it without its data key")))
	})
}

func TestABetaIsNotRestoredWithoutItsConfiguration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		wanted := parse(t, strings.TrimSuffix(encrypted, "]")+", {dataId: cipher-aes-db, beta: 127.9.9.9, content: y}]")
		plan, err := restore.NewPlan(t.Context(), wanted, start(t, "1.4", snapshot.Snapshot{}), restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.Writes()).To(BeZero())
		g.Expect(plan.Text()).To(ContainSubstring("beta cipher-aes-db: its configuration cannot be created"))
	})
}

// answering replaces the answer to some reads, as the reference server has neither MySQL nor an encryption plugin.
func answering(query, body string) refserver.Option {
	return refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if strings.Contains(r.Query, query) {
			return &refserver.Failure{Status: http.StatusOK, Message: body}
		}
		return nil
	})
}

func TestTheDataKeyOfABetaIsSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		wanted := parse(t, encryptedBeta)
		mysql := answering("beta=true", `{"code":200,"data":{"content":"y","encryptedDataKey":"KEY123","betaIps":"127.9.9.9"}}`)
		s, _ := saved(t, take(t, start(t, "2.5", wanted, mysql), capture.Options{Contents: true}))
		NewWithT(t).Expect(s.Configs).To(Equal(wanted.Configs))
	})
}

func TestAPlainTextIsNotRestoredWithTheKeyOfItsCipherText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		withPlugin := func(key string) []*fixtures.Target {
			body := fmt.Sprintf(`{"content":"plain","md5":"eb11e54889e0e68341d96df597e46a6c","encryptedDataKey":%q}`, key)
			return start(t, "2.5", parse(t, encrypted), answering("show=all", body))
		}
		before, text := saved(t, take(t, withPlugin("KEY123"), capture.Options{Contents: true}))
		g.Expect(text).NotTo(ContainSubstring("KEY123"))
		g.Expect(compare.Snapshots(before, take(t, withPlugin("KEY456"), capture.Options{})).Changes).To(BeEmpty())

		nodes := start(t, "2.5", snapshot.Snapshot{})
		plan, err := restore.NewPlan(t.Context(), before, nodes, restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.Apply(t.Context())).To(MatchError(ContainSubstring("was written, but the server has it as plain text")))
		g.Expect(readAsClient(t, nodes[0], "2.5")).To(Equal("plain"))
	})
}

func TestASnapshotWithoutDataKeysSaysThatTheyAreNotCompared(t *testing.T) {
	const earlier = "snapshot: {time: t, nodes: [{address: a, version: %s}]}\n%s"
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		old := parse(t, fmt.Sprintf(earlier, "2.5.1", withoutKey))
		now := take(t, start(t, "2.5", parse(t, encrypted)), capture.Options{})
		for _, d := range []compare.Diff{compare.Snapshots(old, now), compare.Snapshots(now, old), compare.Snapshots(old, old)} {
			g.Expect(d.Changes).To(BeEmpty())
			g.Expect(d.IsComplete()).To(BeFalse())
			g.Expect(d.Text()).To(ContainSubstring("data key of DEFAULT_GROUP@@cipher-aes-db in public: an earlier nacos-tck"))
		}
		plan, err := restore.NewPlan(t.Context(), old, start(t, "2.5", snapshot.Snapshot{}), restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.IsComplete()).To(BeFalse())
		g.Expect(plan.Text()).To(ContainSubstring("without data keys"))

		for _, text := range []string{fmt.Sprintf(earlier, "1.4.8", withoutKey), fmt.Sprintf(earlier, "2.5.1", data)} {
			g.Expect(compare.Snapshots(parse(t, text), parse(t, text)).IsComplete()).To(BeTrue(), "no configuration can have had a key")
		}
	})
}
