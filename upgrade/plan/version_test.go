package plan

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestWhichVersionsAreRead(t *testing.T) {
	for text, isValid := range map[string]bool{"3.99.999": true, "2.5": true, "2": false, "4.0.0": false, "2.100.0": false, "2.5.1000": false} {
		_, err := ParseRelease(text)

		NewWithT(t).Expect(err == nil).To(Equal(isValid), text)
	}
}

func TestOnlyAReleaseLineStandsForItsNewestRelease(t *testing.T) {
	g := NewWithT(t)

	g.Expect(mustParse(t, "2.0").Exact()).To(Equal("2.0.4"))
	g.Expect(mustParse(t, "2.0.99").Exact()).To(Equal("2.0.99"))
}
