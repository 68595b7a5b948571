package ways

import "github.com/nacos-tck/nacos-tck/wire/api"

// NoAnswer is the problem of a lost way that the server has not refused.
const NoAnswer = "that API is not available, or has not answered"

// writeFor has the task that makes the data for each read.
var writeFor = map[api.Task]api.Task{api.ListInstances: api.Register, api.ReadConfig: api.Publish}

// Lost returns the ways that worked for an old build and not for a new build, each with its problem. Find has tried the new build
// with these options. A server that has just started can be slow, so the caller must confirm a loss.
func (o Options) Lost(old, found api.Ways) (lost []api.Way) {
	for _, way := range old.Tried {
		if way.Problem != "" || found.Works(way.Task, way.Name) {
			continue
		}

		way.Problem = o.problemOf(way, found)
		if way.Problem != "" {
			lost = append(lost, way)
		}
	}
	return lost
}

// problemOf returns why a way has not worked. It returns "" if Find had no chance to try the way.
func (o Options) problemOf(way api.Way, found api.Ways) string {
	problem := found.Problem(way.Task, way.Name)
	write, isRead := writeFor[way.Task]

	switch {
	case problem != "":
		return problem
	case isRead && found.Works(write, way.Name):
		return "the read does not show what was written"
	case isRead: // the loss of the write stands for its read
		return ""
	case way.Name != api.Implicit && o.allows(way.Task):
		return NoAnswer
	}
	return ""
}

func (o Options) allows(write api.Task) bool {
	return map[api.Task]bool{
		api.Register: o.Instances, api.Publish: o.Configs, api.CreateService: o.Services, api.CreateNamespace: o.Namespaces,
	}[write]
}
