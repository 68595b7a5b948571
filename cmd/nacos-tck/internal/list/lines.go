package list

import (
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour/decisions"
)

// decision is one entry of the list of lines.
type decision struct {
	ID           string            `json:"id"`
	About        string            `json:"about"`
	Source       string            `json:"source"`
	Requirements []string          `json:"requirements,omitempty"`
	Values       map[string]string `json:"values"`
}

// widestValue is the number of characters of a value in the table.
const widestValue = 48

// Lines lists the decisions with different values for these lines.
func Lines(o Options, out io.Writer, lines []string) error {
	areas, err := decisions.All()
	if err != nil {
		return err
	}
	var compared []behaviour.Line
	for _, line := range lines {
		compared = append(compared, behaviour.Line(line))
	}
	var all []decision
	for _, area := range areas {
		for _, d := range area.Decisions {
			if !d.Differs(compared...) {
				continue
			}
			entry := decision{d.ID, d.About, d.Source, d.Requirements, map[string]string{}}
			for _, line := range compared {
				entry.Values[string(line)] = d.Values[line]
			}
			all = append(all, entry)
		}
	}
	return Show(o, out, all, func(d decision) []string {
		columns := []string{d.ID}
		for _, line := range lines {
			columns = append(columns, line+": "+plaintext.Cut(strings.ReplaceAll(d.Values[line], "\n", " "), widestValue))
		}
		return append(columns, d.About)
	})
}
