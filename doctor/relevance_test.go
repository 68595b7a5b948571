package doctor_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

func TestANameIsAProblemExactlyIfTheServerRefusesIt(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	build := pomWith("2.2.5.RELEASE", "", discoveryStarter, webStarter)

	for _, line := range []behaviour.Line{"1.4", "2.0", "2.5"} {
		server := refserver.RunT(t, refserver.WithLine(line))
		for _, name := range []string{"shop-orders.v1", "shop\u2010orders", "shop orders", "订单", "a~b"} {
			r := examineProject(t, server, build, "application.yml", strings.Replace(located, "ord", name, 1))

			registration := "http://" + server.Addr() + "/nacos/v1/ns/instance?ip=127.0.0.1&port=80&serviceName=" + url.QueryEscape(name)
			response, err := http.Post(registration, "", nil)
			g.Expect(err).To(Succeed())
			response.Body.Close()

			if response.StatusCode == http.StatusOK {
				expectNoProblem(t, r)
			} else {
				expect(t, r, "invalid-name", doctor.Problem, "")
			}
		}
	}
}

func TestOtherProfilesAreOfferedOnlyIfTheActiveOneIsMissing(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := serverWith(t, seed.Config{DataID: "ord-dev.properties", Content: "a=1"}, seed.Config{DataID: "ord-prod.properties", Content: "a=2"})
	with := func(profile string) string {
		settings := located + "spring.cloud.nacos.config.file-extension: properties\nspring.profiles.active: " + profile
		return examineProject(t, server, pom("2023.0.1.0", bootstrapStarter, webStarter), "bootstrap.yml", settings).Text()
	}

	g.Expect(with("dev")).NotTo(ContainSubstring("ord-prod"))
	g.Expect(with("production")).To(ContainSubstring("ord-prod.properties"))
}

func TestOnlySpringCloudNeedsALoadBalancer(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := serverWith(t)
	with := func(artifact string) string {
		settings := named + "spring.cloud.nacos.discovery.server-addr: ADDRESS"
		return examineWith(t, server, pomWith("", "", artifact), settings, flags{service: "users"}).Text()
	}

	g.Expect(with(discoveryStarter)).To(ContainSubstring("load balancer"))
	g.Expect(with(webStarter)).NotTo(ContainSubstring("load balancer"))
}

func TestAServerOlderThanTheCatalogueHasNoKnownDefects(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := refserver.RunT(t, refserver.WithLine("1.4"))
	reporting := func(version string) *doctor.Report {
		state := `{"standalone_mode":"standalone","function_mode":null,"version":"` + version + `"}`
		return examine(t, at(behind(t, server, answering("/server/state", http.StatusOK, state)), ""))
	}

	g.Expect(reporting("1.4.1").KnownDefects).NotTo(BeEmpty())

	old := reporting("1.3.2")
	g.Expect(old.KnownDefects).To(BeEmpty())
	g.Expect(old.NotExamined).To(ContainElement(HavePrefix("known defects")))
}
