package dist

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestDefaultOptionsDoNotConflictWithThoseOfTheUser(t *testing.T) {
	for _, c := range []struct {
		option, leftOut string
		underLoad       bool
	}{
		{"-Xmx256m", "-Xms512m", true},
		{"-XX:MaxHeapSize=200m", "-Xms256m", false},
		{"-XX:+UseG1GC", "-XX:+UseSerialGC", false},
	} {
		defaults := java{}.options(Settings{UnderLoad: c.underLoad})

		found := java{}.options(Settings{UnderLoad: c.underLoad, JVMOptions: []string{c.option}})

		NewWithT(t).Expect(append(found, c.leftOut)).To(ConsistOf(defaults), c.option)
	}
}
