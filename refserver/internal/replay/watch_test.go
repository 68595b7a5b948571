package replay

import (
	"encoding/json"
	"fmt"
	"math"
)

// watchStep repeats a request and records when the value of its answer changes.
type watchStep struct {
	StepHead `yaml:",inline"`
	Watch    struct {
		Request `yaml:",inline"`
		// Every is the pause between requests, For the time until the last, both in seconds.
		Every float64 `yaml:"every"`
		For   float64 `yaml:"for"`
		// Until ends the watch early, when the program gives true for a value.
		Until *program `yaml:"until"`
		// Tolerance is by how many seconds changes may be earlier or later than recorded.
		Tolerance float64 `yaml:"tol"`
	} `yaml:"watch"`
}

type watchRecord struct {
	Step      string   `json:"step"`
	Watch     string   `json:"watch"`
	Query     object   `json:"query,omitempty"`
	Changes   []change `json:"changes"`
	Tolerance float64  `json:"tol,omitempty"`
}

// change is a value that was seen first in an answer that came at By, and not in that to the request sent at After.
type change struct {
	After *float64 `json:"after"`
	By    float64  `json:"by"`
	Value any      `json:"value"`
}

func (s *watchStep) run(r *runner, id string) error {
	w := &s.Watch
	record := watchRecord{Step: id, Watch: r.variables.text(w.HTTP), Query: r.variables.object(w.Query), Tolerance: w.Tolerance, Changes: []change{}}
	last, before := "", (*float64)(nil)
	for end := r.clock() + w.For; r.clock() < end; {
		_, answer, err := r.send(&w.Request)
		if err != nil {
			return err
		}
		value := answer.Body
		if answer.Error != "" {
			value = answer.Error
		}
		text, err := json.Marshal(value)
		if err != nil {
			return fmt.Errorf("encode the watched value: %w", err)
		}
		if string(text) != last {
			record.Changes = append(record.Changes, change{After: before, By: round(answer.T+answer.Took, 3), Value: value})
			last = string(text)
		}
		before = &answer.T
		if w.Until != nil && w.Until.result(decoded(value), answer.Status, r.uid) == true {
			break
		}
		if err := r.sleep(w.Every); err != nil {
			return err
		}
	}
	r.record(record)
	return nil
}

// beatStep repeats a request and records the first answer, and each that differs from the one before.
type beatStep struct {
	StepHead `yaml:",inline"`
	Beat     struct {
		Request `yaml:",inline"`
		Every   float64 `yaml:"every"`
		For     float64 `yaml:"for"`
	} `yaml:"beat"`
}

type beatRecord struct {
	Step     string   `json:"step"`
	Beat     string   `json:"beat"`
	Response response `json:"response"`
}

func (s *beatStep) run(r *runner, id string) error {
	end, last := r.clock()+s.Beat.For, ""
	for i := 0; r.clock() < end; i++ {
		sent, answer, err := r.send(&s.Beat.Request)
		if err != nil {
			return err
		}
		if seen := fmt.Sprint(answer.Status, answer.Body, answer.Error); seen != last {
			r.record(beatRecord{Step: fmt.Sprintf("%s#%d", id, i), Beat: sent.HTTP, Response: answer})
			last = seen
		}
		if err := r.sleep(math.Max(0, math.Min(s.Beat.Every, end-r.clock()))); err != nil {
			return err
		}
	}
	return nil
}
