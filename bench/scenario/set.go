package scenario

import (
	_ "embed"
	"strings"
)

const (
	// SetName stands for the scenarios of Set, in place of the name of one scenario.
	SetName = "all"
	// SetRate is the rate of the cheapest requests in Set.
	SetRate = 1000
	// LowestSetRate gives each turn one request.
	LowestSetRate = 2
)

// setFile has several documents, each with its name in a comment. The scenarios have few services, because Nacos checks each instance of
// HTTP every 5 s. That work would hide the cost of the requests, also in later scenarios.
//
//go:embed set.yaml
var setFile string

// Set returns scenarios that together have every kind of request to a single server, with small and large data. Their rates are
// in proportion to the given rate of the cheapest requests. Their lengths mean nothing.
func Set(rate int) (set []*Scenario) {
	for document := range strings.SplitSeq(setFile, "---\n") {
		heading, _, _ := strings.Cut(document, "\n")
		s, err := Parse(strings.TrimPrefix(heading, "# "), []byte(document+"duration: 30s\n"))
		if err != nil {
			panic(err) // a test reads the file
		}

		s.Rate = max(LowestSetRate, s.Rate*rate/SetRate)
		set = append(set, s)
	}
	return set
}
