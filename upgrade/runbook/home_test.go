package runbook_test

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

func TestPodsRollBackToAFixedImage(t *testing.T) {
	g := NewWithT(t)
	file := filepath.Join(t.TempDir(), "a.yaml")

	for image, expected := range map[string]string{
		"nacos/nacos-server:latest":     "nacos/nacos-server:v2.2.3",
		"mirror:5000/nacos-server":      "mirror:5000/nacos-server:v2.2.3",
		"nacos-server:v2.2.3-slim":      "nacos-server:v2.2.3-slim",
		"nacos-server:latest@sha256:ab": "nacos-server:latest@sha256:ab",
	} {
		manifest := "kind: StatefulSet\nspec: {template: {spec: {containers: [{image: '" + image + "'}]}}}"
		g.Expect(os.WriteFile(file, []byte(manifest), 0o600)).To(Succeed())

		files, err := plan.ReadHome(file)
		g.Expect(err).NotTo(HaveOccurred())

		home := runbook.HomeOf(files, "2.2.3")
		g.Expect(home.Image).To(Equal(expected))
		g.Expect(home.NeedsFixedTag).To(Equal(image != expected))
	}
}
