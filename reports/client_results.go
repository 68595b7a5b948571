package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// ClientResult says what an official client can do on the server.
type ClientResult struct {
	// ID is java1, java2, go1, go, python, node, rust or csharp.
	ID   string `json:"id"`
	Name string `json:"name"`
	// MissingTransport is set if the release line of the server lacks the transport of the client, and so does the server.
	// All tasks are broken then, although no check fails.
	MissingTransport Transport `json:"missingTransport,omitempty"`
	// Tasks has all tasks, in the same order for each client.
	Tasks []TaskResult `json:"tasks"`
}

// Transport is http.v1 or grpc.
type Transport string

// The transports of the official clients have the names of their features.
const (
	TransportV1   Transport = "http.v1"
	TransportGRPC Transport = "grpc"
)

// lack says that the server does not have the transport.
func (t Transport) lack() string {
	if t == TransportGRPC {
		return "the server lacks gRPC"
	}
	return "the server lacks the HTTP API v1"
}

// TaskResult says whether a client can do one thing.
type TaskResult struct {
	// Task is register, stay-alive, discover, subscribe, read-config, listen or log-in.
	Task  string    `json:"task"`
	State TaskState `json:"state"`
	// Check is the id of the check that has decided the state.
	Check string `json:"check,omitempty"`
	// Finding is the number of the finding that breaks the task, counted from 1. It is absent if the failure was expected.
	Finding int `json:"finding,omitempty"`
	// Reason says what breaks the task, or why it was not tested.
	Reason string `json:"reason,omitempty"`
	// Versions are the measured versions of the client that are broken. The client for C# has none, because it is read from its source.
	Versions []string `json:"versions,omitempty"`
	// Property is the path of the property whose form breaks them. Found is that property with its value, unless it is missing.
	Property string `json:"property,omitempty"`
	Found    string `json:"found,omitempty"`
}

// TaskState is works, broken or not-tested.
type TaskState string

const (
	TaskWorks     TaskState = "works"
	TaskBroken    TaskState = "broken" // also if the failure is known, or the server lacks the transport
	TaskNotTested TaskState = "not-tested"
)

// officialClients is the requirement with the checks of clients. Their variants are a client and a task, as in go-stay-alive. Further
// checks of a task add a word, as in go-listen-early.
const officialClients = "naming.compat.official-clients"

type clientRow struct {
	id, name  string
	transport Transport
	// later is a later version of the client that has checks of its own for some tasks.
	later string
	// language goes before a version. It is empty if the name does.
	language string
}

var clientRows = []clientRow{
	{id: "java1", name: "Java 1.x", language: "Java", transport: TransportV1},
	{id: "java2", name: "Java 2.x and later", language: "Java", transport: TransportGRPC, later: "java3"},
	{id: "go1", name: "Go 1.x", language: "Go", transport: TransportV1},
	{id: "go", name: "Go", transport: TransportGRPC},
	{id: "python", name: "Python", transport: TransportGRPC},
	{id: "node", name: "Node", transport: TransportV1},
	{id: "rust", name: "Rust", transport: TransportGRPC},
	{id: "csharp", name: "C#", transport: TransportGRPC},
}

// clientFromSource has no adapter, so its checks follow from its source and not from measurements.
const clientFromSource = "csharp"

type clientTask struct{ id, title string }

var clientTasks = []clientTask{
	{registerTask, "register"},
	{"stay-alive", "stay alive"},
	{"discover", "discover"},
	{"subscribe", "subscribe"},
	{"read-config", "read a config"},
	{"listen", "listen"},
	{loginTask, "log in"},
}

const (
	registerTask = "register"
	loginTask    = "log-in"
)

// publishTask has checks, but no column: most applications only read configurations.
const publishTask = "publish"

// taskOfClient is a cell of the table of clients. The zero value belongs to all other checks.
type taskOfClient struct{ client, task string }

func (c CheckResult) cell() taskOfClient {
	if c.Requirement != officialClients {
		return taskOfClient{}
	}

	client, variant, _ := strings.Cut(strings.TrimPrefix(c.ID, officialClients+"."), "-")
	row := slices.IndexFunc(clientRows, func(r clientRow) bool { return r.id == client || r.later == client })
	column := slices.IndexFunc(clientTasks, func(t clientTask) bool { return strings.HasPrefix(variant+"-", t.id+"-") })

	switch {
	case row >= 0 && column >= 0:
		return taskOfClient{client: clientRows[row].id, task: clientTasks[column].id}
	case row >= 0 && variant == publishTask:
		return taskOfClient{client: clientRows[row].id, task: publishTask}
	}
	return taskOfClient{}
}

func (c CheckResult) isOfClient() bool { return c.cell() != taskOfClient{} }

// taskState ignores the expectations: a known failure still keeps the client from working.
func (c CheckResult) taskState() TaskState {
	switch {
	case c.Verdict == Pass:
		return TaskWorks
	case c.Expectation.Excuse == ExcuseCleared: // the repetitions did not agree
		return TaskNotTested
	case c.Verdict == Fail, c.Verdict == Undeclared, c.Verdict == Unsupported:
		return TaskBroken
	}
	return TaskNotTested
}

// clientResults returns nil if no task was decided. It needs Run.Findings.
func (r *Run) clientResults() []ClientResult {
	if !r.Kind.info().ratesClients {
		return nil
	}

	checks := map[taskOfClient][]CheckResult{}
	isExcluded := map[string]bool{} // by the id of a client
	for _, c := range r.Checks {
		if !c.isOfClient() || r.isOlderThan(c) {
			continue
		}

		checks[c.cell()] = append(checks[c.cell()], c)
		if c.Obstacle == ObstacleRelease && !c.Unselected {
			isExcluded[c.cell().client] = true
		}
	}

	var results []ClientResult
	for _, row := range clientRows {
		// A plugin can add a transport that the line lacks. The client is then not tested, so the line alone does not decide.
		if isExcluded[row.id] && slices.Contains(r.Target.MissingTransports, row.transport) {
			results = append(results, row.withoutTransport())
			continue
		}

		result := ClientResult{ID: row.id, Name: row.name}
		for _, task := range clientTasks {
			result.Tasks = append(result.Tasks, r.taskResult(task.id, checks[taskOfClient{row.id, task.id}]))
		}

		// A log has also the checks that were not selected. So a log without this check is older than the row, and its table stays as it was.
		if result.isTested() || len(checks[taskOfClient{row.id, registerTask}]) > 0 {
			results = append(results, result)
		}
	}

	if !slices.ContainsFunc(results, ClientResult.isTested) {
		return nil
	}
	return results
}

// isOlderThan reports whether a whole log of an earlier release is evaluated with a check that it lacks. Its table stays as it was.
func (r *Run) isOlderThan(c CheckResult) bool {
	return r.Stop == nil && c.Verdict == NotRun && c.Code == string(OutcomeNotRecorded)
}

func (row clientRow) withoutTransport() ClientResult {
	result := ClientResult{ID: row.id, Name: row.name, MissingTransport: row.transport}
	for _, task := range clientTasks {
		result.Tasks = append(result.Tasks, TaskResult{Task: task.id, State: TaskBroken, Reason: capitalize(row.transport.lack())})
	}
	return result
}

// state is that of the client as a whole. It can work without a tested login, because most servers ask for none.
func (c ClientResult) state() TaskState {
	switch {
	case slices.ContainsFunc(c.Tasks, func(t TaskResult) bool { return t.State == TaskBroken }):
		return TaskBroken
	case slices.ContainsFunc(c.Tasks, func(t TaskResult) bool { return !t.isTested() && t.Task != loginTask }):
		return TaskNotTested
	}
	return TaskWorks
}

func (c ClientResult) isTested() bool { return slices.ContainsFunc(c.Tasks, TaskResult.isTested) }

func (t TaskResult) isTested() bool { return t.State != TaskNotTested }

// taskResult returns the worst result of the checks of a task. Of two failures, that with a finding says more.
func (r *Run) taskResult(task string, checks []CheckResult) TaskResult {
	if len(checks) == 0 {
		return TaskResult{Task: task, State: TaskNotTested, Reason: "the run has no check for it"}
	}

	rank := func(c CheckResult) int {
		return slices.Index([]TaskState{TaskBroken, TaskNotTested, TaskWorks}, c.taskState())
	}
	worst := slices.MinFunc(checks, func(a, b CheckResult) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), lists.FalseFirst(a.Expectation.Status == Expected, b.Expectation.Status == Expected))
	})

	result := TaskResult{Task: task, State: worst.taskState(), Check: worst.ID}
	switch result.State {
	case TaskNotTested:
		result.Reason = worst.found()
	case TaskBroken:
		result.Finding, result.Reason = r.findingOf(worst)
		result.Versions = brokenVersions(checks)
		if worst.Deviation != nil {
			result.Property, result.Found = worst.Deviation.Property, worst.Deviation.Found
		}
	}
	return result
}

func brokenVersions(checks []CheckResult) (versions []string) {
	for _, c := range checks {
		if c.taskState() == TaskBroken && c.Deviation != nil {
			versions = append(versions, c.Deviation.Versions...)
		}
	}

	slices.Sort(versions)
	return slices.Compact(versions)
}

// findingOf returns the number and the title of the finding with a failed check. Without a finding, it returns 0 and what is wrong.
func (r *Run) findingOf(c CheckResult) (number int, title string) {
	if c.Expectation.Status == Unexpected {
		for i, f := range r.Findings {
			if slices.Contains(f.Checks, c.ID) || slices.Contains(f.Blocks, c.ID) {
				return i + 1, f.Title
			}
		}
	}
	return 0, capitalize(c.title())
}

// brokenCells returns the tasks of clients that a problem breaks.
func (p Problem) brokenCells() (clients, cells int) {
	byClient, all := map[string]bool{}, map[taskOfClient]bool{}
	for _, c := range p.Checks {
		if c.isOfClient() && c.taskState() == TaskBroken {
			byClient[c.cell().client] = true
			all[c.cell()] = true
		}
	}
	return len(byClient), len(all)
}

// compareHarm compares problems by the clients that they break, and then by the tasks.
func compareHarm(a, b Problem) int {
	clientsOfA, cellsOfA := a.brokenCells()
	clientsOfB, cellsOfB := b.brokenCells()
	return cmp.Or(cmp.Compare(clientsOfA, clientsOfB), cmp.Compare(cellsOfA, cellsOfB))
}

// routesOfClients returns the missing routes that break a client.
func routesOfClients(checks []CheckResult) map[string]bool {
	routes := map[string]bool{}
	for _, c := range checks {
		if c.isOfClient() && c.deviates() && c.Deviation.Kind == MissingRoute {
			routes[c.Deviation.Route] = true
		}
	}
	return routes
}
