package kube

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAProgramFitsOnlyAnImageThatCanRunIt(t *testing.T) {
	g := NewWithT(t)
	static := program{processor: "amd64"}
	dynamic := program{processor: "amd64", isDynamic: true, glibc: "2.34"}
	const alpine = "processor x86_64\n"

	g.Expect(static.fits(alpine)).To(Succeed())
	g.Expect(static.fits("")).To(Succeed())
	g.Expect(dynamic.fits(alpine + "glibc 2.34\n")).To(Succeed())

	g.Expect(dynamic.fits(alpine)).To(MatchError(ContainSubstring("CGO_ENABLED=0")))
	g.Expect(dynamic.fits(alpine + "glibc 2.5\n")).To(MatchError(ContainSubstring("needs glibc 2.34 and the image has 2.5")))
	g.Expect(static.fits("processor aarch64\n")).To(MatchError(ContainSubstring("runs on arm64 and the program is for amd64")))
	g.Expect(static.fits(alpine + "lacks head\n")).To(MatchError(ContainSubstring("has no head")))
}
