package compare

import (
	"fmt"
	"math"
	"strings"
)

// leaksName stands for the search for leaks where a scenario has its name.
const leaksName = "leaks"

// leaked is the kind of the figure of a Leak.
const leaked kind = "leak"

// Leaks is the outcome of a search for leaks.
type Leaks struct {
	Found []Leak
	// Doubts keep the new server from passing. Notes say what was ruled out, and what was not compared.
	Doubts, Notes []string
}

// Leak is something of which the new server keeps more with each item.
type Leak struct {
	// What is a Java class, a resource such as "socket", or a unit such as "kB of direct memory". Item is a noun such as "connection".
	What, Item string
	// Old and New are the amounts for each item.
	Old, New float64
	// Where names the kinds of items with which the amount has grown. It may be empty.
	Where string
	// Others are further classes with the same cause.
	Others []string

	// Holder is the class and the field that keep the objects, if a heap dump has shown them. Old and New are then bytes, for each of
	// the Items that the holder has gained in a round.
	Holder  string
	Items   int
	Objects []Objects
}

// Objects says what a holder keeps of one class.
type Objects struct {
	Class   string
	PerItem float64
}

// String names only the first classes.
func (l Leak) String() string {
	const mostClasses = 4
	return l.describe(mostClasses)
}

// Whole is String with all classes.
func (l Leak) Whole() string { return l.describe(math.MaxInt) }

func (l Leak) describe(mostClasses int) string {
	if l.Holder != "" {
		var classes []string
		for _, o := range l.Objects {
			classes = append(classes, formatAmount(o.PerItem)+" "+o.Class)
		}
		return fmt.Sprintf("%s keeps %.0f bytes for each of %d items (old build: %.0f): %s", l.Holder, l.New, l.Items, l.Old, firstOf(classes, mostClasses))
	}

	text := fmt.Sprintf("keeps %s %s for each %s (old build: %s)", formatAmount(l.New), l.What, l.Item, formatAmount(l.Old))
	if l.Where != "" && l.Where != l.Item {
		text += "; seen with: " + l.Where
	}

	if len(l.Others) > 0 {
		text += "; also " + firstOf(l.Others, mostClasses)
	}
	return text
}

func firstOf(names []string, most int) string {
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}

// formatAmount leaves out the digits that are noise.
func formatAmount(amount float64) string {
	if amount < 0.1 {
		return fmt.Sprintf("%.1g", amount)
	}
	return formatValue(math.Round(10*amount) / 10)
}

// AddLeaks adds the outcome of a search for leaks. Each leak is a figure that is worse.
func (s *Set) AddLeaks(leaks Leaks) {
	for _, l := range leaks.Found {
		f := figureWithoutInterval(l.Old, l.New)
		f.Name = fmt.Sprintf("%s: %s for each %s", leaksName, l.What, l.Item)
		f.kind = leaked
		f.scenario = leaksName
		f.position = len(s.joined.Figures)
		f.inSet = true
		f.markWorse()

		s.joined.Figures = append(s.joined.Figures, f)
		s.joined.leaks = append(s.joined.leaks, leaksName+": "+l.String())
	}

	for _, doubt := range leaks.Doubts {
		s.Doubt(leaksName, doubt)
	}
	s.joined = s.joined.WithNotes(leaks.Notes...)
}
