package sequence

import (
	"slices"
	"strings"
)

// topic is a set of operations and arguments that affect each other. Most defects need three or four of them in one sequence, which
// a draw from a whole area seldom gives.
type topic struct {
	// frequency is how often the generator chooses the topic, relative to the others.
	frequency int
	area      Area
	// operations has each name as often as it should be drawn. Without any, the topic is the whole area, and has invalid values too.
	operations string
	// stressed are the options that most steps have.
	stressed []string
	// triesInvalid is true if the steps often have invalid values.
	triesInvalid bool
	// varying are the arguments of the subject in one of which the steps differ, nil for any.
	varying []string
	// api is the version that all steps prefer, "" for any.
	api string
}

var topics = []topic{
	{frequency: 16, area: Naming},
	{ // what connections own
		frequency: 9, area: Naming, api: "grpc", varying: []string{service, address},
		operations: "register register register register-batch deregister deregister close",
	},
	{ // who gets pushes
		frequency: 8, area: Naming, api: "grpc", varying: []string{service, group, ""},
		operations: "subscribe subscribe subscribe unsubscribe unsubscribe register register",
	},
	{ // instances that expire
		frequency: 14, area: Naming, stressed: []string{timeout}, varying: []string{service, address, ""},
		operations: "register register register register full-beat update beat update-service",
	},
	{ // what heartbeats change
		frequency: 7, area: Naming, stressed: []string{healthy},
		operations: "register register register beat beat beat full-beat update list-instances",
	},
	{ // what operators change
		frequency: 12, area: Naming, stressed: []string{metadata, weight}, varying: []string{address, ""},
		operations: "register register register deregister update update update-partly update-metadata delete-metadata beat",
	},
	{ // services and their settings
		frequency: 9, area: Naming, stressed: []string{metadata}, varying: []string{lifetime, ""},
		operations: "create-service create-service update-service update-service delete-service delete-service update-cluster " +
			"register register register-persistent deregister",
	},
	{ // which instances a list shows
		frequency: 9, area: Naming, stressed: []string{others, threshold, clusters, healthyOnly}, varying: []string{cluster, ""},
		operations: "register-batch register-batch register update-service update-service subscribe list-instances list-instances",
	},
	{ // what is rejected
		frequency: 6, area: Naming, triesInvalid: true, varying: []string{service, cluster, address},
		operations: "register register register register-persistent full-beat beat update update-partly create-service",
	},
	{frequency: 24, area: Configs},
	{frequency: 2, area: Namespaces},
	{frequency: 2, area: Accounts},
	{ // what ends a login
		frequency: 3, area: Accounts, varying: []string{""},
		operations: "create-account delete-account delete-account set-password",
	},
	{frequency: 1, area: Locks},
}

func (t topic) isWholeArea() bool { return t.operations == "" }

// choices returns the operations of the topic, each as often as it should be drawn.
func (t topic) choices() (all []*Operation) {
	for name := range strings.FieldsSeq(t.operations) {
		all = append(all, byName()[name])
	}
	for _, op := range Operations() {
		if t.isWholeArea() && op.Area == t.area {
			all = append(all, slices.Repeat([]*Operation{op}, op.frequency)...)
		}
	}
	return all
}

// values returns the values from which a step draws an argument, each as often as it should be drawn.
func (t topic) values(argument string) []string {
	p := pools()[argument]
	switch {
	case t.triesInvalid && p.isSubject:
		return slices.Concat(p.values, slices.Repeat(p.invalid, 3))
	case t.triesInvalid: // about one value in eight, because an invalid one hides those of the other options
		return slices.Concat(p.values, slices.Repeat(p.invalid, 1+len(p.values)/max(8*len(p.invalid), 1)))
	case t.isWholeArea():
		return p.all()
	case slices.Contains(t.stressed, argument):
		given := slices.DeleteFunc(slices.Clone(p.values), func(value string) bool { return value == "" })
		return slices.Concat(given, given, make([]string, len(given)))
	}
	return p.values
}
