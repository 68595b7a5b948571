package watch

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// Releases up to 0.6.0 recorded some facts only in their sentences. This file reads these sentences.

// addLaterFields completes a stop that such a release has recorded.
func (s *Stop) addLaterFields() {
	if s.KeptItems != nil {
		return
	}

	s.KeptItems = s.Data.Kept()
	if s.Kept != "" { // it counts all items, while Data may lack some changes
		s.KeptItems = parseCounts(s.Kept)
	}

	s.HasLostEphemeral = strings.Contains(s.Lost, "ephemeral instance")

	addInstanceChanges(&s.Data)
	addInstanceChanges(&s.Edited)

	for _, line := range s.UnreadEndpoints {
		route, _, _ := strings.Cut(line, " at ")
		s.UnreadRoutes = append(s.UnreadRoutes, route)
	}
}

var valuesOfInstance = regexp.MustCompile(`weight|enabled|metadata`)

func addInstanceChanges(d *compare.Diff) {
	for i, c := range d.Changes {
		if c.Kind == snapshot.Instance {
			d.Changes[i].HasOtherHealth = strings.Contains(c.Detail, "healthy")
			d.Changes[i].HasOtherValues = valuesOfInstance.MatchString(c.Detail)
		}
	}

	for i, each := range d.DisagreedAfter {
		if snapshot.Kind(each.Kind) == snapshot.Instance {
			d.DisagreedAfter[i].HasOtherHealth = strings.Contains(each.Detail, "healthy")
			d.DisagreedAfter[i].HasOtherValues = valuesOfInstance.MatchString(each.Detail)
		}
	}
}

// parseCounts reads "3 configurations, 1 namespace".
func parseCounts(text string) map[snapshot.Kind]int {
	counts := map[snapshot.Kind]int{}
	for part := range strings.SplitSeq(text, ", ") {
		digits, _, _ := strings.Cut(part, " ")
		number, _ := strconv.Atoi(digits) // "no data" matches no kind

		for _, kind := range snapshot.Kinds() {
			if part == kind.Count(number) {
				counts[kind] = number
			}
		}
	}
	return counts
}

// withoutReminder removes the comment with which earlier releases ended a command.
func withoutReminder(commandEnd string) string {
	return strings.TrimSuffix(commandEnd, "# first restore the old version")
}
