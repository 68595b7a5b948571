// Package identity decides whether two load tests had the same scenario.
package identity

import (
	"cmp"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
)

// Content describes what a scenario sends, as far as result.Load does not. Stored results have this text: do not change it.
func Content(s *scenario.Scenario) string {
	var words []string
	total := 0
	for _, o := range s.Operations {
		total += o.Share
	}
	for _, o := range s.Operations {
		words = append(words, fmt.Sprintf("%s=%.5g%%", o.Name(), float64(100*o.Share)/float64(total)))
	}
	slices.Sort(words)
	return fmt.Sprintf("%s subscriptions=%d metadataLength=%d configLength=%d authentication=%t",
		strings.Join(words, " "), s.Subscriptions, s.MetadataLength, cmp.Or(s.ConfigLength, scenario.DefaultConfigLength), s.Authentication)
}

// AddsAuthentication reports whether the second result has the scenario of the first, but with authentication.
func AddsAuthentication(without, with *result.Run) bool {
	common, lacksIt := strings.CutSuffix(without.Scenario.Content, "authentication=false")
	return lacksIt && with.Scenario.Content == common+"authentication=true"
}

// Difference returns how the scenarios of two results differ, "" if they do not.
func Difference(a, b *result.Run) string {
	x := a.Scenario.Content
	y := b.Scenario.Content
	if x == "" || y == "" {
		// A result of an older version has only the name of its scenario, and the requests that were sent.
		x = filepath.Base(a.Scenario.Name)
		y = filepath.Base(b.Scenario.Name)
		if x == y && !sameMix(a, b) {
			return x + " had other operations or shares"
		}
	}
	if x == y {
		return ""
	}
	return x + ", and " + y
}

// sameMix reports whether two tests had the same operations with about the same shares. The shares are not exactly equal, because
// a test can end within a cycle of its operations.
func sameMix(a, b *result.Run) bool {
	totalA := float64(max(1, a.Total.Planned))
	totalB := float64(max(1, b.Total.Planned))
	return slices.EqualFunc(a.Operations, b.Operations, func(ofA, ofB result.Operation) bool {
		shareA := float64(ofA.Planned) / totalA
		shareB := float64(ofB.Planned) / totalB
		standardError := math.Sqrt((shareA + shareB) / min(totalA, totalB))
		return ofA.Name == ofB.Name && math.Abs(shareA-shareB) <= 3*standardError
	})
}
