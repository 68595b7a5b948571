package watch

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// use is what an application has done with one instance, service or configuration.
type use struct {
	item trace.Item
	// verbs are those of all its requests.
	verbs map[trace.Verb]bool
	// isServed says that the servers have accepted one of them.
	isServed bool
	// instances is the size of the longest list of a service.
	instances int
	isMissing bool
}

// usesIn returns the uses in the order of their first requests.
func usesIn(t *trace.Trace) []*use {
	var uses []*use
	byItem := map[trace.Item]*use{}
	for _, e := range t.Wire {
		for _, a := range e.Actions {
			u := byItem[a.Item]
			if u == nil {
				u = &use{item: a.Item, verbs: map[trace.Verb]bool{}}
				byItem[a.Item] = u
				uses = append(uses, u)
			}
			u.add(e, a)
		}
	}
	for _, u := range uses {
		switch u.item.Kind {
		case trace.Subscription:
			u.isMissing = u.isServed && u.instances == 0 && !slices.ContainsFunc(uses, u.isServiceOf)
		case trace.Listener:
			u.isMissing = !u.verbs[trace.Publish] && (u.isMissing || t.Mark(createdMark+u.item.String()) != nil)
		default:
		}
	}
	return uses
}

func (u *use) add(e *trace.Event, a trace.Action) {
	u.verbs[a.Verb] = true
	if !e.IsServed() {
		return
	}

	u.isServed = true
	switch {
	case a.Item.Kind == trace.Subscription:
		u.instances = max(u.instances, instancesIn(e.Body))
	case a.Item.Kind == trace.Listener && a.Verb == trace.Read:
		u.isMissing = a.Effect == refserver.EffectNotFound
	case a.Item.Kind == trace.Listener && a.Verb == trace.Add && !u.verbs[trace.Read]:
		u.isMissing = a.MD5 == "" // if it exists, the server reports a change, and the client reads it
	}
}

// isServiceOf reports whether another use is an instance of this service.
func (u *use) isServiceOf(other *use) bool {
	a := u.item
	b := other.item
	return b.Kind == trace.Instance && a.Namespace == b.Namespace && a.Group == b.Group && a.Name == b.Name
}

// instancesIn counts the instances in a response of any version of the API.
func instancesIn(body string) int {
	type list struct{ Hosts []struct{} }
	var response struct {
		list
		ServiceInfo list
		Data        json.RawMessage
	}
	_ = json.Unmarshal([]byte(body), &response) // an error has no instances
	var v2 list
	var v3 []struct{}
	_ = json.Unmarshal(response.Data, &v2)
	_ = json.Unmarshal(response.Data, &v3)
	return len(response.Hosts) + len(response.ServiceInfo.Hosts) + len(v2.Hosts) + len(v3)
}

// namespacesOf returns the ids of the namespaces, with "" for the default one.
func namespacesOf(uses []*use) (ids []string) {
	for _, u := range uses {
		if u.item.Kind != trace.FuzzyWatch && !slices.Contains(ids, u.item.Namespace) {
			ids = append(ids, u.item.Namespace)
		}
	}
	return ids
}

// libraries returns the versions that the clients of an application report, each with its protocol.
func libraries(t *trace.Trace) (names []string) {
	var unnamed []string
	for _, e := range t.Wire {
		switch {
		case e.IsSetUp():
			var setUp struct{ ClientVersion string }
			_ = json.Unmarshal([]byte(e.RequestBody), &setUp) // the version is optional
			names = append(names, cmp.Or(setUp.ClientVersion, "a client without a version")+" over gRPC")
		case e.Protocol == refserver.HTTP && len(e.Actions) > 0:
			agent := e.Header("User-Agent")
			if strings.HasPrefix(strings.ToLower(agent), "nacos") {
				names = append(names, agent+" over HTTP")
			} else {
				unnamed = append(unnamed, cmp.Or(agent, "a client without a version")+" over HTTP")
			}
		}
	}
	if len(names) == 0 { // an SDK sends some requests with the name of its HTTP library
		names = unnamed
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// inventory says what the application does.
func inventory(t *trace.Trace) []reports.Statement {
	uses := usesIn(t)
	namespaces := namespacesOf(uses)
	var registers, metadata, services, configs, missing, unserved []string
	for _, u := range uses {
		name := u.name(len(namespaces) > 1)
		switch {
		case u.item.Kind == trace.Instance && (u.verbs[trace.Add] || u.verbs[trace.Beat]):
			name += " at " + u.item.Detail
			instance := firstDescription(t, u.item)
			registers = append(registers, name+unusualProperties(instance))
			if instance != nil && len(instance.Metadata) > 0 {
				metadata = append(metadata, name+": "+metadataOf(instance))
			}
		case u.item.Kind != trace.Instance && !u.isServed:
			unserved = append(unserved, name)
		case u.item.Kind == trace.Subscription:
			services = append(services, fmt.Sprintf("%s: %s; %s", name, u.deeds("subscribes"), count(u.instances, "instance")))
		case u.item.Kind == trace.Listener:
			configs = append(configs, name+": "+u.deeds("listens"))
		case u.item.Kind == trace.FuzzyWatch:
			services = append(services, "the pattern "+name+": watches")
		}
		if u.isMissing {
			what := map[trace.ItemKind]string{trace.Subscription: "instances of ", trace.Listener: "the configuration "}[u.item.Kind]
			missing = append(missing, withHint(t, what+name, u.item.String()))
		}
	}

	var s statements
	if names := libraries(t); len(names) > 0 {
		s.say(reports.StatementSummary, "client", "The application uses "+strings.Join(names, " and ")+inNamespaces(t, namespaces)+".")
	}
	s.list(reports.StatementSummary, "registers", "It registers:", registers)
	s.list(reports.StatementSummary, "metadata", "Its instances have this metadata:", metadata)
	s.list(reports.StatementSummary, "services", "It looks up these services:", services)
	s.list(reports.StatementSummary, "configurations", "It uses these configurations:", configs)
	s.list(reports.StatementSummary, "not-found", "It did not find:", missing)
	s.list(reports.StatementSummary, "not-served", "The servers have accepted no request for:", unserved)
	s.list(reports.StatementWarning, "rejected", "The servers rejected these requests:", rejections(t))
	return s
}

// firstDescription returns an instance as consumers got it first, nil if they never did. The logs of 0.5.0 have only the requests.
func firstDescription(t *trace.Trace, item trace.Item) *adapter.Instance {
	if instances := whileRunning(t).of(item); len(instances) > 0 {
		return &instances[0]
	}
	if t.Mark(listedMark+atStart) != nil || t.Mark(listedMark+beforeShutdown) != nil {
		return nil
	}

	for _, e := range t.Wire {
		for _, a := range e.Actions {
			if a.Item == item && e.IsServed() {
				return cmp.Or(a.Instance, &adapter.Instance{Cluster: api.DefaultCluster, Weight: 1, Healthy: true, Enabled: true, Ephemeral: true})
			}
		}
	}
	return nil
}

// unusualProperties returns the properties of an instance that are not the defaults, each after a comma.
func unusualProperties(i *adapter.Instance) (text string) {
	if i == nil {
		return ", which the servers did not list after its start"
	}

	for _, p := range []struct {
		isUnusual bool
		words     string
	}{
		{i.Cluster != api.DefaultCluster, "cluster " + i.Cluster},
		{i.Weight != 1, "weight " + trace.Weight.In(*i)},
		{!i.Enabled, "disabled"},
		{!i.Healthy, "unhealthy"},
		{!i.Ephemeral, "persistent"},
	} {
		if p.isUnusual {
			text += ", " + p.words
		}
	}
	return text
}

func metadataOf(i *adapter.Instance) string {
	const longestValue, longestLine = 60, 400

	var pairs []string
	for _, key := range slices.Sorted(maps.Keys(i.Metadata)) {
		pairs = append(pairs, key+"="+plaintext.Cut(i.Metadata[key], longestValue))
	}
	return plaintext.Cut(strings.Join(pairs, ", "), longestLine)
}

func (u *use) name(withNamespace bool) string {
	name := u.item.Name
	if u.item.Kind == trace.Subscription && u.item.Detail != "" {
		name += " (clusters " + u.item.Detail + ")"
	}
	if u.item.Group != "" && u.item.Group != trace.DefaultGroup {
		name += " in group " + u.item.Group
	}
	if withNamespace && u.item.Kind != trace.FuzzyWatch {
		name += " in namespace " + cmp.Or(u.item.Namespace, "public")
	}
	return name
}

// deeds lists the verbs of a use, with a word for trace.Add.
func (u *use) deeds(adds string) string {
	words := map[trace.Verb]string{trace.Read: "reads", trace.Add: adds, trace.Publish: "publishes", trace.Remove: "removes"}
	var deeds []string
	for _, verb := range []trace.Verb{trace.Read, trace.Add, trace.Publish, trace.Remove} {
		if u.verbs[verb] {
			deeds = append(deeds, words[verb])
		}
	}
	return cmp.Or(strings.Join(deeds, ", "), "withdraws")
}

func inNamespaces(t *trace.Trace, ids []string) string {
	var names []string
	for _, id := range ids {
		names = append(names, withHint(t, cmp.Or(id, "public"), id))
	}
	switch len(names) {
	case 0:
		return ""
	case 1:
		return ", in the namespace " + names[0]
	}
	return ", in the namespaces " + strings.Join(names, " and ")
}

func withHint(t *trace.Trace, text, subject string) string {
	if hint := t.Mark(hintMark + subject); hint != nil {
		return text + " (" + hint.Value + ")"
	}
	return text
}

// rejections lists the errors that no fault explains, one for each operation and status.
func rejections(t *trace.Trace) (lines []string) {
	const longestReason = 160

	end := t.End
	if len(t.Faults) > 0 {
		end = t.Faults[0].At
	}

	seen := map[string]bool{}
	for _, e := range t.Between(0, end) {
		problem := fmt.Sprintf("%s with %d", e.Operation, cmp.Or(e.ErrorCode, e.Status))
		if e.IsRejected() && !e.IsServed() && !seen[problem] {
			seen[problem] = true
			lines = append(lines, problem+": "+plaintext.Cut(e.Refusal(), longestReason))
		}
	}
	return lines
}

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// statements has names that an application has chosen, so it makes each a line without control characters.
type statements []reports.Statement

func (s *statements) say(kind reports.StatementKind, topic, text string, details ...string) {
	statement := reports.Statement{Topic: topic, Kind: kind, Text: plaintext.Line(text)}
	for _, detail := range details {
		statement.Details = append(statement.Details, plaintext.Line(detail))
	}
	*s = append(*s, statement)
}

// list says nothing if there are no details.
func (s *statements) list(kind reports.StatementKind, topic, text string, details []string) {
	if len(details) > 0 {
		s.say(kind, topic, text, details...)
	}
}
