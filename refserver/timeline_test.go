package refserver_test

import (
	"bufio"
	"compress/gzip"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

// timelineLine is a line of a recording in testdata/timelines, whose README describes the format. Nodes count from 1.
type timelineLine struct {
	T       float64
	Node    int
	Event   string
	Alone   int
	Client  string
	Op      string
	Members any
	Service string
	List    string
	Probe   string
	// VisibleAfter has seconds by node, or a text if the node never showed the write.
	VisibleAfter map[string]any `json:"visible_after"`
}

func (l timelineLine) at() time.Duration { return time.Duration(l.T * float64(time.Second)) }

// readTimeline returns the lines of a recording without its head.
func readTimeline(t *testing.T, name string) []timelineLine {
	t.Helper()
	file, err := os.Open("testdata/timelines/" + name + ".ndjson.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unpacked, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	var lines []timelineLine
	scanner := bufio.NewScanner(unpacked)
	scanner.Buffer(nil, 1<<20)
	for scanner.Scan() {
		var line timelineLine
		if err := json.Unmarshal(scanner.Bytes(), &line); err != nil {
			t.Fatalf("%s, line %d: %v", name, len(lines)+1, err)
		}
		lines = append(lines, line)
	}
	if err := scanner.Err(); err != nil || len(lines) < 2 {
		t.Fatalf("%s: expected a head and lines, found %d (%v)", name, len(lines), err)
	}
	return lines[1:]
}

// replayedServices are the services with beating clients and with connected clients. On line 1.4, a node is responsible for whole
// services, so there is one of the victim of the fault and one of a survivor.
var replayedServices = []string{"h", "hv", "hs", "g"}

// changes returns how long after an event each node showed each change of a member or an instance for the first time, and what the
// nodes show in the end.
func changes(lines []timelineLine) (found map[string]time.Duration, states map[string]string) {
	found, states = map[string]time.Duration{}, map[string]string{}
	var event timelineLine
	set := func(l timelineLine, subject, state string) {
		before := states[subject]
		states[subject] = state
		change := event.Event + ": " + subject + " " + state
		if _, known := found[change]; !known && event.Event != "" && state != before {
			found[change] = l.at() - event.at()
		}
		if event.Event == "heal" && l.List != "" && state != before {
			found["heal: last change of lists"] = l.at() - event.at()
		}
	}
	for _, l := range lines {
		observer := "node " + string(rune('0'+l.Node))
		members, _ := l.Members.(string)
		switch {
		case l.Event != "":
			event = l
		case strings.HasPrefix(members+l.List, "!"): // no answer
		case members != "":
			for member := range strings.FieldsSeq(members) {
				number, state, _ := strings.Cut(member, ":")
				set(l, observer+" shows member "+number, state)
			}
		case l.List != "":
			service, _, _ := strings.Cut(l.Service, "-")
			if !slices.Contains(replayedServices, service) {
				continue
			}
			prefix := observer + " lists " + service + ":"
			listed := map[string]bool{}
			for instance := range strings.FieldsSeq(strings.TrimPrefix(l.List, "(empty)")) {
				name, state := instance[:len(instance)-1], "healthy"
				if strings.HasSuffix(instance, "-") {
					state = "unhealthy"
				}
				listed[prefix+name] = true
				set(l, prefix+name, state)
			}
			for subject := range states {
				if strings.HasPrefix(subject, prefix) && !listed[subject] {
					set(l, subject, "gone")
				}
			}
		}
	}
	return found, states
}
