package watch

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
)

var twoServers = Servers{"127.0.0.1:1848", "127.0.0.2:1858"}

func TestPlaceholders(t *testing.T) {
	g := NewWithT(t)
	command := []string{"app", "--nacos={address}", "{host} {port}", "${address} ${addresses} {other}"}
	g.Expect(twoServers.Expand(command)).To(Equal([]string{"app", "--nacos=127.0.0.1:1848", "127.0.0.1 1848", command[3]}))
	g.Expect(GetsList(command)).To(BeFalse())
	g.Expect(twoServers.Expand([]string{"{addresses}"})).To(ConsistOf("127.0.0.1:1848,127.0.0.2:1858"))
	g.Expect(GetsList([]string{"app", "-s={addresses}"})).To(BeTrue())
}

func TestNoSecretStaysInAnEvent(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	alphabet := []rune(`ab1 &=%+"\{}:,` + "\n密")
	form := map[string]string{"Content-Type": "application/x-www-form-urlencoded;charset=UTF-8"}
	for range 300 {
		secret := "SECRET"
		for range random.IntN(8) {
			secret += string(alphabet[random.IntN(len(alphabet))]) + "SECRET"
		}
		quoted, _ := wire.Marshal(secret)
		escaped := url.QueryEscape(secret)
		metadata := fmt.Sprintf(`{"user.password": %s,"zone":"a"}`, quoted)
		for _, e := range []trace.Event{
			{Protocol: refserver.HTTP, Query: "?username=a&password=" + escaped + "&accessToken=" + escaped},
			{Protocol: refserver.HTTP, Headers: form, RequestBody: "content=" + escaped + "&metadata=" + url.QueryEscape(metadata)},
			{Protocol: refserver.HTTP, Headers: map[string]string{"Spas-Signature": secret, "Authorization": secret}, RequestBody: secret},
			{Protocol: refserver.HTTP, Operation: "GET /nacos/v1/cs/configs", Answered: true, Status: 200, Body: secret},
			{Protocol: refserver.GRPC, Headers: map[string]string{"ak": secret}, RequestBody: `{"instance":{"metadata":` + metadata + "}}"},
			{Protocol: refserver.GRPC, Body: fmt.Sprintf(`{"content":%s,"encryptedDataKey":%s}`, quoted, quoted)},
			{Protocol: refserver.UDP, RequestBody: `{"data":` + jsonText(metadata) + "}"},
		} {
			new(redactor).hide(&e)
			NewWithT(t).Expect(fmt.Sprint(e)).NotTo(ContainSubstring("SECRET"))
		}
	}
}

func jsonText(text string) string {
	quoted, _ := wire.Marshal(text)
	return string(quoted)
}

func TestHintsFromTheSeed(t *testing.T) {
	g := NewWithT(t)
	data := seed.Seed{
		Namespaces: []seed.Namespace{{ID: "7f3a", Name: "prod"}},
		Configs:    []seed.Config{{Namespace: "7f3a", DataID: "app.yaml"}},
	}
	g.Expect(unknownNamespace(data, "prod")).To(ContainSubstring("the name of the namespace 7f3a"))
	g.Expect(unknownNamespace(data, "test")).To(Equal("the snapshot has no such namespace"))
	g.Expect(unknownNamespace(data, "7f3a") + unknownNamespace(data, "") + unknownNamespace(seed.Seed{}, "prod")).To(BeEmpty())

	missing := trace.Item{Kind: trace.Listener, Namespace: "prod", Group: trace.DefaultGroup, Name: "app.yaml"}
	g.Expect(elsewhere(data, missing)).To(Equal("group DEFAULT_GROUP of namespace 7f3a"))

	data.Services = []seed.Service{{Name: "orders.grpc", Instances: []seed.Instance{{Cluster: "east"}, {Cluster: "west", Enabled: new(false)}}}}
	for asked, hint := range map[[2]string]string{
		{"orders.grpc", "DEFAULT,west"}: "cluster east of group DEFAULT_GROUP of namespace public",
		{"Orders", ""}:                  "group DEFAULT_GROUP of namespace public as orders.grpc",
		{"orders.grpc", ""}:             "",
		{"stock", ""}:                   "",
	} {
		missing := trace.Item{Kind: trace.Subscription, Group: trace.DefaultGroup, Name: asked[0], Detail: asked[1]}
		g.Expect(elsewhere(data, missing)).To(Equal(hint))
		g.Expect(isDisabled(data, missing)).To(Equal(asked[1] != ""))
	}
}
