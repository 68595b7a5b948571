package reports

import (
	"cmp"
	"strings"
)

// Releases up to 0.6.0 stored some facts only in their sentences. This file adds the fields to what is read from their files.
// The texts below come from these releases, and must not follow a change of today's wording.

// withLaterFields returns a stored record with the fields that it lacks.
func withLaterFields(record Record) Record {
	switch r := record.(type) {
	case Header:
		r.Target.addLaterFields()
		for i := range r.Statements {
			r.Statements[i].addLaterFields()
		}
		return r
	case Statement:
		r.addLaterFields()
		return r
	case End:
		r.Cleanup.addLaterFields()
	case Result:
		r.Obstacle = cmp.Or(r.Obstacle, earlierObstacle(r.Verdict, r.Reason))
		return r
	}
	return record
}

func (r *Run) addLaterFields() {
	r.Target.addLaterFields()
	r.Cleanup.addLaterFields()

	for i := range r.Statements {
		r.Statements[i].addLaterFields()
	}
	for i, c := range r.Checks {
		r.Checks[i].Obstacle = cmp.Or(c.Obstacle, earlierObstacle(c.Verdict, c.Reason))
		r.Checks[i].Expectation.Excuse = cmp.Or(c.Expectation.Excuse, earlierExcuses[c.Expectation.Reason])
	}
}

var earlierExcuses = map[string]Excuse{
	"the check is newer than the expectations file": ExcuseNewCheck,
	"it has failed in the baseline too":             ExcuseFailedInBaseline,
	"only its differences from the baseline count":  ExcuseDecidedByBaseline,
	"the baseline has no result for it":             ExcuseNoResultInBaseline,
}

func (t *Target) addLaterFields() {
	t.IsReference = t.IsReference || strings.HasPrefix(t.Name, "embedded reference ") || strings.HasPrefix(t.Name, "reference server")
}

func (c *Cleanup) addLaterFields() {
	if c == nil {
		return
	}

	for i, l := range c.Expiring {
		if what, _, hasReason := strings.Cut(l.Description, ", which"); hasReason {
			c.Expiring[i].ShortDescription = cmp.Or(l.ShortDescription, what)
		}
	}
}

var earlierObstacles = []struct {
	verdict  Verdict
	text     string
	obstacle Obstacle
}{
	{Inapplicable, "does not apply to", ObstacleRelease},
	{Inapplicable, "does not accept this request with its default settings", ObstacleRelease},
	{Inapplicable, "has no fixed wording for this request", ObstacleRelease},
	{Inapplicable, "the server has the setting ", ObstacleSetting},
	{Inapplicable, "the check needs a login: ", ObstacleNoLogin},
	{Inapplicable, "the server protects its API for administrators: ", ObstacleNoAdministrator},
	{Inconclusive, "the test machine was overloaded", ObstacleOverload},
}

func earlierObstacle(verdict Verdict, reason string) Obstacle {
	for _, row := range earlierObstacles {
		if row.verdict == verdict && strings.Contains(reason, row.text) {
			return row.obstacle
		}
	}
	return ""
}

func (s *Statement) addLaterFields() {
	if s.ShortText != "" || len(s.Files) > 0 {
		return
	}

	switch s.Topic {
	case TopicSweep:
		s.ShortText, _, _ = strings.Cut(s.Text, " It has left out")
		for _, detail := range s.Details {
			if list := strings.LastIndex(detail, " ("); list >= 0 {
				detail = detail[:list]
			}
			s.ShortDetails = append(s.ShortDetails, detail)
		}
	case topicRestart:
		if rest, isNotShown := strings.CutPrefix(s.Text, "Not shown: "); isNotShown {
			s.ShortText = rest
		}
	case TopicRunbook:
		for _, file := range []string{RunbookFile, SchemaFile} {
			if strings.Contains(s.Text, file) {
				s.Files = append(s.Files, file)
			}
		}
	}
}

// IsNewCheckOfEarlierLog reports whether a log up to release 0.6.0 means ExcuseNewCheck, which it lacks.
func (e Expectation) IsNewCheckOfEarlierLog() bool {
	return e.Excuse == "" && e.Reason == ReasonNewCheck
}
