package trace

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestHTTPRequestsInTheLog(t *testing.T) {
	const now = `{"Source":"server","Method":"POST","Protocol":"` + refserver.HTTP + `","URL":"/nacos/v1/ns/instance?ip=a?b"}`
	const released = `{"Source":"server","Protocol":"` + refserver.HTTP + `","Type":"POST /nacos/v1/ns/instance","URL":"?ip=a?b"}`
	g := NewWithT(t)
	request := Event{Protocol: refserver.HTTP, Operation: "POST /nacos/v1/ns/instance", Query: "?ip=a?b"}

	g.Expect(encode(storedEvent(request))).To(MatchJSON(now))

	for _, data := range []string{now, released} {
		read := decode(reports.Event{Data: []byte(data)})
		g.Expect(read).To(HaveField("Operation", request.Operation))
		g.Expect(read).To(HaveField("Query", request.Query))
	}
}
