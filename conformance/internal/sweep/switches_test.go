package sweep

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/operations"
)

// Nacos 3 shows some switches under other names. A case that does not find its switch is not sent.
func TestEachSwitchIsSetAndGetsAnInvalidValue(t *testing.T) {
	acceptingAnyVersion := func(r operations.Request, next send.Transport) send.Response {
		fields := r.FieldsIn("")
		if fields["entry"] == "pushVersion" && !strings.Contains(fields["value"], ":") {
			return success(r)
		}
		return next(r)
	}

	for line, check := range map[string]string{"2.5": "ops.sweep.harmful.set-switch-v1", "3.2": "ops.sweep.harmful.set-switch-v3"} {
		g := NewWithT(t)
		cases := gateOf(line).casesOf(check)

		old, _ := sendCases(t, line, nil, passOn, cases...)
		g.Expect(old.Cases).To(HaveLen(len(cases)))
		for id, c := range old.Cases {
			g.Expect(c.Attempts).To(ConsistOf(HaveField("IsBlocked", false)), id)
		}

		_, differences := sendCases(t, line, old, acceptingAnyVersion, cases...)
		g.Expect(differences).To(ConsistOf(HaveField("Case", ContainSubstring("pushVersion"))), line)
	}
}
