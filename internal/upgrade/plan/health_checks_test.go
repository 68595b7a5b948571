package plan

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

func TestRoutesAreCurrent(t *testing.T) {
	rows := func(file string) (all [][]string) {
		content, err := os.ReadFile("../../../" + file)
		NewWithT(t).Expect(err).To(Succeed())
		for line := range strings.Lines(string(content)) {
			all = append(all, strings.Fields(line))
		}
		return all
	}

	switches := map[string]string{}
	for _, row := range rows("refserver/internal/httpapi/compat_routes.txt") {
		if len(row) > 2 && row[1] == "GET" {
			name, _, _ := strings.Cut(row[2], "?")
			switches[name] = row[0]
		}
	}

	var table []byte
	for _, row := range rows("conformance/internal/description/operations/http-routes.txt") {
		if row[0] == "GET" && strings.HasPrefix(row[1], "/v") {
			table = fmt.Appendln(table, row[1], cmp.Or(switches[row[1]], "-"), strings.Join(row[2:], " "))
		}
	}
	golden.Check(t, "routes.txt", table)
}
