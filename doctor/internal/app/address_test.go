package app

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAPathAfterTheDefaultPort(t *testing.T) {
	g := NewWithT(t)
	for _, c := range []struct{ client, written, examined string }{
		{"2.4.2", "http://nacos:8848/", "http://nacos:8848"},
		{"2.0.4", "nacos:8848/nacos", "nacos:8848"},
		{"", "nacos:8848/nacos", "nacos:8848"},
		{"2.4.2", "nacos:18848/", ""},
		{"1.4.8", "nacos:8848/nacos", ""},
	} {
		a := application{Result: &Result{}, clientVersion: c.client}
		g.Expect(a.withPorts("server-addr", c.written)).To(Equal(c.examined))
		g.Expect(a.Findings).To(HaveLen(1))
		g.Expect(a.hasProblem()).To(Equal(c.examined == ""), "%+v", c)
	}
}
