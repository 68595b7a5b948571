package leak

import (
	"fmt"
	"strings"
)

// listsFile has all that the lines of the search have cut.
const listsFile = "leaks.txt"

// name returns a short name for figures, and keeps all of them with their growth for listsFile.
func (s *Search) name(figures []figure, g growth) string {
	if len(figures) == 1 {
		return string(figures[0])
	}

	short := fmt.Sprintf("%s and %d more", figures[0], len(figures)-1)
	var list strings.Builder
	fmt.Fprintf(&list, "%s, with their growth in the old and the new server:\n", short)
	for _, f := range figures {
		fmt.Fprintf(&list, "%+10.0f %+10.0f  %s\n", g.of(oldSide, f), g.of(newSide, f), f)
	}

	s.lists = append(s.lists, list.String())
	return short
}

func (s *Search) writeLists(path string) error {
	var whole []string
	for _, leak := range s.outcome.Found {
		whole = append(whole, leak.Whole()+"\n")
	}

	whole = append(whole, s.lists...)
	if len(whole) == 0 {
		return nil
	}
	return writeFile(path, strings.Join(whole, "\n"))
}
