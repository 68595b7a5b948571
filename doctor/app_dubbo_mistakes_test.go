package doctor_test

import (
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func TestSettingsOfDubbo(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := serverWith(t)
	g.Expect(server.Register("providers:example.Greeter::", "10.0.0.1", 20880, refserver.InNamespace("dev"))).To(Succeed())
	with := func(settings string) doctor.Options {
		o := at("", server.GRPCAddr())
		o.App = application(t, "application.yml", "dubbo: {"+strings.ReplaceAll(settings, "ADDRESS", server.Addr())+"}")
		o.Service.Name = "example.Greeter"
		return o
	}
	const usual = "registry.address: 'nacos://ADDRESS?namespace=dev', "
	for _, c := range []struct{ settings, id, evidence string }{
		{"registry: {address: 'nacos://ADDRESS', parameters.namespace: dev}", "", ""},
		{"registry: {address: 'nacos://ADDRESS?namespace=${dubbo.registry.namespace}', namespace: dev}", "", ""},
		{"registry: {address: 'nacos://127.0.0.1?namespace=dev', port: " + strconv.Itoa(server.Port()) + "}", "", ""},
		{usual + "registry.register: false", "", ""},
		{"registry: {address: 'nacos://ADDRESS;nacos://ADDRESS', parameters.namespace: dev}", "", ""},
		{"registry.address: 'nacos://ADDRESS?namespace=dev|nacos://ADDRESS'", "other-place", "several registries"},
		{"registry.address: 'zookeeper://127.0.0.1:1; nacos://ADDRESS'", "other-place", "several registries"},
		{"registry: {address: 'nacos://ADDRESS?namespace=dev&password=a', password: b}", "app-settings", "the one in the address"},
		{usual + "registry.password: 'a#b'", "app-settings", "after a #"},
		{usual + "registry.subscribe: false", "app-settings", "subscribe is false"},
		{usual + "consumer.version: 1.0.0", "app-settings", "no version"},
		{usual + "consumer.group: shop", "app-settings", "no group"},
	} {
		r := examine(t, with(c.settings))
		if c.id == "" {
			expectAllIsWell(t, r, "service providers:example.Greeter")
			g.Expect(r.Text()).NotTo(ContainSubstring("Dubbo ignores"))
		} else {
			expectIncomplete(t, r, c.id, c.evidence)
		}
	}

	ignored := examine(t, with("registry: {address: 'nacos://ADDRESS', namespace: dev}"))
	expect(t, ignored, "other-place", doctor.Problem, "dev")
	g.Expect(ignored.Text()).To(ContainSubstring("Dubbo ignores dubbo.registry.namespace"))

	cut := examine(t, with("registry.address: 'nacos://ADDRESS?namespace=dev&password=a;b'"))
	expectIncomplete(t, cut, "app-settings", "separate registries")
	g.Expect(examine(t, with("registry.address: 'nacos://nacos:s3cret;b@ADDRESS'")).Text()).NotTo(ContainSubstring("s3cret"))

	g.Expect(server.Register("providers:example.Stock:1.0.0:", "10.0.0.1", 20880, refserver.InNamespace("dev"))).To(Succeed())
	versioned := with(usual + "consumer.version: 1.0.0")
	versioned.Service.Name = "example.Stock"
	expectIncomplete(t, examine(t, versioned), "app-settings", "no version")

	_, err := doctor.Examine(t.Context(), with("registry.address: 'ADDRESS'"))
	g.Expect(err).To(MatchError(ContainSubstring("without a scheme")))
}
