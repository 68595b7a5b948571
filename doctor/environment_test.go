package doctor

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// TestNotesThatDependOnTheAddress connects to none of these addresses.
func TestNotesThatDependOnTheAddress(t *testing.T) {
	const proxy = "https_proxy=http://me:secret@proxy.invalid;"
	for _, c := range []struct{ url, client, variables, note string }{
		{url: "nacos.invalid", variables: proxy, note: "in Go and Python"},
		{url: "nacos.invalid", variables: proxy + "no_proxy=.invalid"},
		{url: "nacos.invalid", variables: proxy, client: "2.3.0"},
		{url: "127.0.0.1", variables: proxy},
		{url: "nacos.invalid", variables: "JAVA_OPTS=-Dhttps.proxyHost=p", note: "-Dhttps.proxyHost"},
		{url: "nacos.invalid", variables: "JAVA_OPTS=-Dhttps.proxyHost=p -Dhttp.nonProxyHosts='a|*.invalid'"},
		{url: "127.0.0.1", variables: "JAVA_OPTS=-Dnamespace=jobs", note: "-Dnamespace is jobs"},
		{url: "127.0.0.1", variables: "JAVA_OPTS=-Dapp.namespace=jobs"},
		{url: "nacos.invalid", client: "1.4.1", note: "heartbeats"},
		{url: "nacos.invalid", client: "1.4.2"},
		{url: "127.0.0.1", client: "1.4.1"},
		{url: "[::1]:8848", client: "2.1.1", note: "IPv6"},
		{url: "[::1]:8848", client: "2.1.2"},
		{url: "http://127.0.0.1/registry", client: "1.4.0", note: "context path"},
		{url: "http://127.0.0.1/nacos", client: "1.4.0"},
	} {
		for name := range strings.FieldsSeq("HTTP_PROXY HTTPS_PROXY NO_PROXY JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS") {
			t.Setenv(name, "")
			t.Setenv(strings.ToLower(name), "")
		}
		for variable := range strings.SplitSeq(c.variables, ";") {
			if name, value, isSet := strings.Cut(variable, "="); isSet {
				t.Setenv(name, value)
			}
		}
		all, err := examinationsOf(model.Client{Address: fixtures.Address{URL: c.url}, ClientVersion: c.client}, Options{})
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		x := all[0]
		x.checkEnvironment()
		x.releaseDefects()
		NewWithT(t).Expect(len(x.Findings) > 0).To(Equal(c.note != ""), "%+v: %s", c, x.Text())
		NewWithT(t).Expect(x.Text()).To(And(ContainSubstring(c.note), Not(ContainSubstring("secret"))))
	}
}
