package clients_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// The checks of release 0.4.0 have no version, because the expectations files of that release name none. So they always count.
func TestReleasedChecksStayAndLaterChecksHaveAVersion(t *testing.T) {
	g := NewWithT(t)
	content, err := os.ReadFile("testdata/checks-0a2cd529.txt")
	g.Expect(err).To(Succeed())
	released := strings.Fields(string(content))

	ofLibraries, err := clients.Checks()
	g.Expect(err).To(Succeed())
	ofWatch, err := clients.WatchChecks()
	g.Expect(err).To(Succeed())

	var current []string
	versioned := checkid.Since(0)
	for _, check := range slices.Concat(ofLibraries, ofWatch) {
		current = append(current, check.ID)
		if !slices.Contains(released, check.ID) && !slices.Contains(versioned, check.ID) {
			versioned = append(versioned, check.ID)
		}
	}

	g.Expect(current).To(ContainElements(released))
	golden.Check(t, "../reports/checkid/checks.txt", []byte(strings.Join(versioned, "\n")+"\n"))
}
