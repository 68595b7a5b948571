package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// tableHeader has the columns of the pages in docs/results.
const tableHeader = "| what | result | runs | nacos-tck |\n|---|---|--:|---|\n"

// result is one comparison. It has passed if err is nil.
type result struct {
	err     error
	cleared int
	minutes float64
}

// readResult reads the report of a comparison. A comparison without a report has not passed.
func readResult(dir string, runErr error) result {
	var report struct {
		Summary  struct{ Seconds float64 }
		Suspects []struct{ Decision string }
	}
	data, err := os.ReadFile(filepath.Join(dir, "report.json"))
	if err == nil {
		err = json.Unmarshal(data, &report)
	}

	r := result{err: cmp.Or(runErr, err), minutes: report.Summary.Seconds / 60}
	for _, s := range report.Suspects {
		if s.Decision == "varies" || s.Decision == "not-reproduced" {
			r.cleared++
		}
	}
	return r
}

func passesIn(results []result) (passes int) {
	for _, r := range results {
		if r.err == nil {
			passes++
		}
	}
	return passes
}

func rowOf(name string, results []result, o options) string {
	what := name + " against itself"
	if len(o.further) > 0 {
		what += ", with `" + strings.Join(o.further, " ") + "`"
	}

	var cleared, minutes []string
	failures := ""
	for i, r := range results {
		cleared = append(cleared, fmt.Sprint(r.cleared))
		minutes = append(minutes, fmt.Sprintf("%.0f", r.minutes))
		if r.err != nil {
			failures += fmt.Sprintf("; **run %d: %v**", i+1, r.err)
		}
	}

	outcome := fmt.Sprintf("%d of %d pass; cleared suspects: %s; minutes: %s%s",
		passesIn(results), len(results), strings.Join(cleared, ", "), strings.Join(minutes, ", "), failures)
	return fmt.Sprintf("| %s | %s | %d | %s |\n", strings.ReplaceAll(what, "|", `\|`), outcome, len(results), o.commit)
}
