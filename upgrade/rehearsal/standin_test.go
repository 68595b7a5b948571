package rehearsal

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/marked"
	"github.com/nacos-tck/nacos-tck/internal/test/marked/markedseed"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// shape is what an upgrade can trip over in a text.
type shape struct {
	start, end      string
	windowsLineEnds int
	sizes           map[int]int
	controls        map[rune]int
	isValid         bool
}

func shapeOf(text string) shape {
	const blanks = " \t\n\r\x00\x1b\ufeff\u3000"
	s := shape{
		start: strings.TrimSuffix(text, strings.TrimLeft(text, blanks)), end: strings.TrimPrefix(text, strings.TrimRight(text, blanks)),
		windowsLineEnds: strings.Count(text, "\r\n"), sizes: map[int]int{}, controls: map[rune]int{}, isValid: utf8.ValidString(text),
	}
	for _, c := range text {
		s.sizes[utf8.RuneLen(c)]++
		if unicode.IsControl(c) {
			s.controls[c]++
		}
	}
	return s
}

func TestAStandInHasTheShapeOfItsOriginal(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"a", "Z", "7", "=", "%", " ", "\t", "\n", "\r\n", "\x00", "\x1b", "\ufeff", "\u3000", "é", "ж", "密", "😀", "\xfe"}

	for range 2000 {
		original := ""
		for range random.IntN(30) {
			original += pieces[random.IntN(len(pieces))]
		}

		s := newStandIns()
		g.Expect(shapeOf(s.text(original))).To(Equal(shapeOf(original)), "%q", original)
		g.Expect(strings.ContainsAny(s.word(original), signs)).To(BeFalse(), "%q", original)
	}
}

func TestStandInsDifferExactlyWhereTheirOriginalsDo(t *testing.T) {
	g := NewWithT(t)
	s := newStandIns()
	seen := map[string]bool{}

	for c := '!'; c < 0x500; c++ { // more than there are stand-ins of one character
		standIn := s.text(string(c))
		g.Expect(seen).NotTo(HaveKey(standIn))
		g.Expect(s.text(string(c))).To(Equal(standIn))
		seen[standIn] = true
	}
}

func TestAStandInTellsNothingButTheShape(t *testing.T) {
	g := NewWithT(t)
	standInOf := func(original string) string {
		s := newStandIns()
		s.random = rand.New(rand.NewPCG(1, 2))
		return s.text(original)
	}

	g.Expect(standInOf("user=a\npassword=P@ss!1")).To(Equal(standInOf("zzzzzzzzzzzzzzzzzz#\n00")))
	g.Expect(newStandIns().text("a long password")).NotTo(Equal(newStandIns().text("a long password")))

	long := newStandIns().text(strings.Repeat("a", 100) + "=")
	for _, sign := range signs {
		g.Expect(long).To(ContainSubstring(string(sign)))
	}
}

func TestNoSecretIsLeftBesideTheStandIns(t *testing.T) {
	g := NewWithT(t)
	yaml := func(s snapshot.Snapshot) string {
		var text strings.Builder
		g.Expect(s.Write(&text)).To(Succeed())
		return text.String()
	}
	secrets, err := markedseed.New(rand.New(rand.NewPCG(1, 2)))
	g.Expect(err).To(Succeed())
	d := Data{snapshot: snapshot.Snapshot{Seed: secrets}}
	d.replaceHashes()
	before := yaml(d.snapshot)

	replaced := withStandIns(d.snapshot)

	g.Expect(marked.Find(yaml(replaced))).To(BeEmpty())
	g.Expect(replaced.Items()).To(HaveLen(len(d.snapshot.Items())))
	g.Expect(yaml(d.snapshot)).To(Equal(before), "the plan needs the originals")
}

func TestWhatServersReadStaysValid(t *testing.T) {
	g := NewWithT(t)
	s := newStandIns()

	settings := map[string]string{
		"preserved.heart.beat.timeout": "15000", "preserved.heart.beat.interval": "5000", "preserved.ip.delete.timeout": "30000",
		"preserved.instance.id.generator": "snowflake", "enableClientBeat": "false",
	}
	g.Expect(s.inMetadata(settings)).To(Equal(settings))
	g.Expect(s.inMetadata(map[string]string{"pin": "1234"})["pin"]).To(MatchRegexp(`^[a-zA-Z]{4}$`))

	const expression = "CONSUMER.label.zone = PROVIDER.label.zone & CONSUMER.label.rack=PROVIDER.label.rack"
	labels := strings.NewReplacer("zone", s.word("zone"), "rack", s.word("rack"))
	g.Expect(s.inSelector(seed.Selector{Expression: expression}).Expression).To(Equal(labels.Replace(expression)))

	checker := s.inCluster(seed.Cluster{Checker: seed.Checker{Path: "//host/health", Headers: "A: b|C:d"}}).Checker
	g.Expect(checker.Path).To(MatchRegexp(`^/\w{12}$`))
	g.Expect(checker.Headers).To(MatchRegexp(`^\w: \w\|\w:\w$`))

	for _, w := range []seed.Switch{{Entry: "pushEnabled", Value: "false"}, {Entry: "pushVersion", Value: "java:1.0.0"}} {
		g.Expect(s.inSwitch(w)).To(Equal(w))
	}
	g.Expect(s.inSwitch(seed.Switch{Entry: "limitedUrlMap", Value: "/a?b=c:429,/d:503"}).Value).To(MatchRegexp(`^\w{6}:429,\w{2}:503$`))
}
