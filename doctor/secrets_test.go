package doctor_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func TestQuestionMarkInThePasswordOfARegistry(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("Sec?ret9")))
	at := func(address string) *doctor.Report {
		return examineProject(t, server, pomWith("", "", dubboRegistryOf+"3.2.16"), "application.yml", "dubbo.registry.address: "+address)
	}

	cut := at("nacos://nacos:Sec?ret9@ADDRESS?group=orders")
	expect(t, cut, "app-address", doctor.Problem, "The password has a ?")
	NewWithT(t).Expect(cut.Text()).NotTo(MatchRegexp(`Sec\b|ret9`))

	expectNoProblem(t, at("nacos://ADDRESS?username=nacos&password=Sec?ret9"))
}
