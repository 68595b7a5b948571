package behaviour

import (
	"fmt"
	"strings"
)

// Line is a release line: the Nacos releases that behave alike.
type Line string

// The supported release lines. Their behaviour is that of a new standalone server with the default configuration.
const (
	Line14 Line = "1.4"
	Line20 Line = "2.0"
	Line22 Line = "2.2"
	Line25 Line = "2.5"
	Line30 Line = "3.0"
	Line32 Line = "3.2"
	Line33 Line = "3.3"
)

// Lines returns all release lines, oldest first.
func Lines() []Line { return []Line{Line14, Line20, Line22, Line25, Line30, Line32, Line33} }

// ForLine returns the behaviour of a release line.
func ForLine(line Line) (Behaviour, error) {
	switch line {
	case Line14:
		return line14(), nil
	case Line20:
		return line20(), nil
	case Line22:
		return line22(), nil
	case Line25:
		return line25(), nil
	case Line30:
		return line30(), nil
	case Line32:
		return line32(), nil
	case Line33:
		return line33(), nil
	}
	var known []string
	for _, l := range Lines() {
		known = append(known, string(l))
	}
	return Behaviour{}, fmt.Errorf("line %q is not known: choose one of %s", line, strings.Join(known, ", "))
}

// ForRelease returns the behaviour of a release, such as 3.1.0. Releases of a line behave alike, except for 3.1, which belongs to
// line 3.0.
func ForRelease(version string) (Behaviour, error) {
	if strings.HasPrefix(version, "3.1.") {
		b := line31()
		b.Server.Version = version
		return b, nil
	}
	return ForLine(Line(version[:max(0, strings.LastIndexByte(version, '.'))]))
}
