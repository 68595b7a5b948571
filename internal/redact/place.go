package redact

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Mask stands for a secret.
const Mask = "***"

// place is where a text has a secret.
type place struct {
	from, to int
	// secret is the text between from and to, without quotes and escapes.
	secret string
	// isNumber is true for a number in JSON. It becomes 0, so that the JSON stays valid.
	isNumber bool
}

// noSecret matches a value that is masked already, a switch, or a placeholder of nacos-tck or Spring.
var noSecret = regexp.MustCompile(`^(\w+[: ])?(\*\*\*|\{[a-z-]+\}|\$\{[\w.-]+\})$|^(true|false|)$`)

// placeAt returns the place of a value, or none if that value is no secret.
func placeAt(text string, from, to int) []place {
	if noSecret.MatchString(text[from:to]) {
		return nil
	}
	return []place{{from: from, to: to, secret: text[from:to]}}
}

// shift moves places from a part of a text to the whole text.
func shift(places []place, start int) []place {
	for i := range places {
		places[i].from += start
		places[i].to += start
	}
	return places
}

// mask replaces the places of a text, which may overlap. All masking ends here.
func mask(text string, places []place) string {
	if len(places) == 0 {
		return text
	}
	slices.SortFunc(places, func(a, b place) int { return cmp.Compare(a.from, b.from) })

	var masked strings.Builder
	done := 0
	for i, p := range places {
		if i == 0 || p.from > done {
			masked.WriteString(text[done:p.from])
			masked.WriteString(p.replacement())
		}
		done = max(done, p.to)
	}
	return masked.String() + text[done:]
}

func (p place) replacement() string {
	if p.isNumber {
		return "0"
	}
	return Mask
}
