package ways

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Record returns the ways as the event log has them.
func Record(found api.Ways) *reports.Ways {
	record := &reports.Ways{Form: string(found.Form)}
	for _, way := range found.Tried {
		record.Tried = append(record.Tried, reports.Way{Task: string(way.Task), Name: way.Name, Problem: way.Problem})
	}
	return record
}

var verbs = map[api.Task]string{
	api.Register:        "register and deregister",
	api.ListInstances:   "list instances",
	api.Publish:         "publish",
	api.ReadConfig:      "read a configuration",
	api.CreateService:   "create a service",
	api.CreateNamespace: "create a namespace",
}

// Describe returns a way as the end of a sentence: "publish over v1".
func Describe(way api.Way) string {
	if way.Name == api.Implicit {
		return verbs[way.Task] + " by writing data into it"
	}
	return verbs[way.Task] + " over " + way.Name
}

// Statements returns a note if the run has left the usual form, or has found a way that does not work.
func Statements(found api.Ways) []reports.Statement {
	var details []string
	switch found.Form {
	case api.FullForm:
		details = append(details, "HTTP requests name the namespace, the group and the type of an instance, as the Java client does.")
	case api.BareForm:
		if len(found.Tried) > 0 {
			details = append(details, "HTTP requests lack the headers of the official clients, because the server refuses those.")
		}
	}

	for _, way := range found.Tried {
		if way.Problem == "" {
			continue
		}

		detail := fmt.Sprintf("The run cannot %s: %s.", Describe(way), way.Problem)
		if other := found.Choose(way.Task, way.Name); other != way.Name {
			detail += fmt.Sprintf(" Its set-ups %s.", Describe(api.Way{Task: way.Task, Name: other}))
		}
		details = append(details, detail)
	}

	if len(details) == 0 {
		return nil
	}
	return []reports.Statement{{
		Topic: reports.TopicWays, Kind: reports.StatementNote, Details: slices.Compact(details),
		Text: "Where a request is not the subject of a check, the run has used a way that works on this server.",
	}}
}
