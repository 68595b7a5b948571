package workload

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyARefusalOfTheRequestItselfEndsAWait(t *testing.T) {
	for _, c := range []struct {
		status     int
		body       string
		isConstant bool
	}{
		{400, "missing field serviceName", true},
		{415, "", true},
		{400, "service not found", false},
		{400, "Raft has no leader", false},
		{429, "invalid rate", false},
		{500, "invalid state", false},
		{503, "starting", false},
	} {
		var refusals constantRefusal
		a := answer{exchange: exchange{Status: c.status, Body: c.body}}

		g := NewWithT(t)
		refusals.note(a)
		g.Expect(refusals.isConstant()).To(BeFalse(), "one answer")

		for range 3 {
			refusals.note(a)
		}
		g.Expect(refusals.isConstant()).To(Equal(c.isConstant), "%+v", c)
	}
}

func TestInstancesAreReadInEachShapeOfAList(t *testing.T) {
	const hosts = `[{"ip":"10.0.0.1","port":80}]`

	g := NewWithT(t)
	for _, body := range []string{`{"hosts":` + hosts + `}`, `{"data":` + hosts + `}`, `{"data":{"hosts":` + hosts + `}}`, `{"serviceInfo":{"hosts":` + hosts + `}}`} {
		g.Expect(instancesIn(body)).To(HaveKey("10.0.0.1:80"), body)
	}
	g.Expect(instancesIn(`{"data":{}}`)).To(BeNil())
}
