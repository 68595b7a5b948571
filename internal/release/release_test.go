package release

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestTableIsInOrderAndEachLineHasOneRelease(t *testing.T) {
	var lines []string
	for i, r := range table {
		if i > 0 && !table[i-1].Preview && Compare(table[i-1].Version, r.Version) >= 0 {
			t.Errorf("expected %s before %s", r.Version, table[i-1].Version)
		}
		lines = append(lines, r.Line)
	}
	if lines = slices.Compact(lines); !slices.Equal(lines, Lines()) {
		t.Errorf("expected one release that stands for each of %v, found %v", lines, Lines())
	}
}

// newestOf keeps the tests true when a line gets a patch release. The empty name stands for all lines.
func newestOf(line string) string {
	_, last := span(line)
	return table[last].Version
}

func TestFind(t *testing.T) {
	for name, want := range map[string]string{
		"2.5": "2.5.1", "2.0": "2.0.4", "2.2.3": "2.2.3", "2.1.0-SNAPSHOT": "2.0.4", "2.1.0": "2.1.0", "2.4.0.1": "2.4.0", "v2.3.2-OEM": "2.3.2",
		"1.3.2": "1.4.1", "1.5.0": "1.4.8", "2.5.5": "2.5.5", "2.10.0": newestOf("2.5"), "3.1.2": "3.1.2", "3.2": "3.2.2", "3.2.99": newestOf("3.2"),
		"3.3.0-SNAPSHOT": "3.3.0-SNAPSHOT", "3.3": "3.3.0", "3.3.0": "3.3.0", "3.3.0-BETA": "3.3.0", "99.0.0": newestOf(""),
		"0.8.5": "", "unknown": "", "": "", "2": "", "99999999999999999999.0.0": "",
	} {
		if r, found := Find(name); r.Version != want || found != (want != "") {
			t.Errorf("%q: expected %q, found %q", name, want, r.Version)
		}
	}
}

func TestLastRecorded(t *testing.T) {
	for name, want := range map[string]string{
		"1.4.1": "1.4.1", "2.5.4": "2.5.2", "3.2.2": "3.2.2", "3.2.3": "3.2.2", "3.3.0": "3.3.0-SNAPSHOT",
	} {
		if r, _ := Find(name); r.LastRecorded().Version != want {
			t.Errorf("%s: expected %s, found %s", name, want, r.LastRecorded().Version)
		}
	}
}

func TestSelectNamesTheLineOfAShortVersion(t *testing.T) {
	if _, err := Select("2.4"); err == nil || !strings.Contains(err.Error(), "belongs to line 2.5") {
		t.Errorf("expected the line in the error, found %v", err)
	}
	if r, err := Select("2.4.3"); err != nil || r.Line != "2.5" {
		t.Errorf("expected line 2.5, found %v, %v", r, err)
	}
}

func TestOnlySuffixesOfNacosAreOfficial(t *testing.T) {
	for text, want := range map[string]bool{
		"2.5.1": true, "2.4.0.1": true, "3.0.0-ALPHA.2": true, "1.4.3-SNAPSHOT": true, "2.2.1-RC": true, "2.3.2-OEM": false, "0.8.5": false,
	} {
		if v, _ := Parse(text); v.IsOfficial() != want {
			t.Errorf("%s: expected %v", text, want)
		}
	}
}

func TestRanges(t *testing.T) {
	for text, want := range map[string]string{
		"2.5.0..2.5.4": "2.5.0–2.5.2 and presumably up to 2.5.4", "2.5.3..2.5.4": "presumably 2.5.3–2.5.4",
		"2.5.1": "2.5.1", "..2.0.3": "1.4.1–2.0.3", "2.4.0..": "2.4.0 and later", "2.0..2.2": "2.0.0–2.2.4",
		"": "", "..": "", "2.4": "", "2.5.1..2.3.0": "", "2.2.9": "", "2.0..x": "",
	} {
		if r, err := ParseRange(text); (err != nil) != (want == "") || err == nil && r.String() != want {
			t.Errorf("%q: expected %q, found %v, %v", text, want, r, err)
		}
	}
	for text, want := range map[string]bool{"2.5": true, "2.4.0..": true, "2.0..3.0.1": true, "2.5.1": false, "..2.5.1": false, "3.0": false} {
		if MustRange(text).ContainsLine("2.5") != want {
			t.Errorf("%s: expected %v for line 2.5", text, want)
		}
	}
}

// TestFindKeepsTheOrder: of two texts, the later version never gets the earlier release.
func TestFindKeepsTheOrder(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	parts := []string{"0", "1", "2", "3", "4", "5", "10", "", "x", "0-SNAPSHOT", "1.1"}
	text := func() string {
		return parts[random.IntN(len(parts))] + "." + parts[random.IntN(len(parts))] + "." + parts[random.IntN(len(parts))]
	}
	for range 2000 {
		a, b := text(), text()
		first, foundA := Find(a)
		second, foundB := Find(b)
		if foundA && foundB && Compare(a, b) <= 0 && Compare(first.Version, second.Version) > 0 {
			t.Fatalf("%s is %s, but %s is %s", a, first.Version, b, second.Version)
		}
	}
}

func TestNumbersOfAnyProduct(t *testing.T) {
	for text, want := range map[string][]int{
		"2.5.1": {2, 5, 1}, "v2.2.0.1": {2, 2, 0, 1}, "V3.0": {3, 0}, "1": {1}, "1.x": {1}, "2.2.6.RELEASE": {2, 2, 6},
		"2.4.3-beta": {2, 4, 3}, "2021.0.5.0": {2021, 0, 5, 0}, "": nil, "unknown": nil, "2x": nil, "${nacos.version}": nil,
	} {
		if found := Numbers(text); !slices.Equal(found, want) {
			t.Errorf("%q: expected the numbers %v, found %v", text, want, found)
		}
	}
}

func TestParseKeepsWhatFollowsThreeNumbers(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	suffixes := []string{"", ".1", ".0.1", "-BETA", ".1-bugfix", "-SNAPSHOT", ".RELEASE", "_oem", "+build.7"}
	for range 1000 {
		want := Version{Major: random.IntN(5), Minor: random.IntN(20), Patch: random.IntN(20), Suffix: suffixes[random.IntN(len(suffixes))]}
		text := fmt.Sprintf("%d.%d.%d%s", want.Major, want.Minor, want.Patch, want.Suffix)
		if found, valid := Parse(text); !valid || found != want {
			t.Fatalf("%q: expected %+v, found %+v", text, want, found)
		}
	}
}

func TestHintNamesWhatALineLacks(t *testing.T) {
	for name, want := range map[string]string{
		"2.1.2": ": Nacos 2.1.2 belongs to line 2.0, which lacks its feature grpc.batch; for that, use line 2.2",
		"2.0.3": ": Nacos 2.0.3 belongs to line 2.0",
	} {
		if got := Hint(name); got != want {
			t.Errorf("expected %q, found %q", want, got)
		}
	}
}
