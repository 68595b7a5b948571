package until

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reader reads the instances of a service: Session.List or Connection.Query. A condition uses the reader that the checks use,
// because a server may show a write to one of them first.
type Reader func(step string, service api.Service, clusters ...string) api.Answer

// Listed is true when the lists of their services have all the instances.
func Listed(read Reader, instances ...api.Instance) Condition {
	return allInState(read, instances, api.State.IsPresent)
}

// Gone is true when the lists of their services have none of the instances. An earlier read must have shown them.
func Gone(read Reader, instances ...api.Instance) Condition {
	return allInState(read, instances, func(state api.State) bool { return state == api.Absent })
}

// ListedWith is true when the list of its service has the instance with the property.
func ListedWith(read Reader, i api.Instance, has Property) Condition {
	return func() bool { return shows(listOf(i).read(read), i, has) }
}

// ListedOnly is true when the list of the service has these instances and no others. An address counts as often as it is given.
func ListedOnly(read Reader, service api.Service, instances ...api.Instance) Condition {
	var want []string
	for _, i := range instances {
		want = append(want, i.Address())
	}
	slices.Sort(want)
	return func() bool {
		hosts, isList := read(Step, service).Hosts()
		var found []string
		for _, host := range hosts {
			found = append(found, host.Address)
		}
		slices.Sort(found)
		return isList && slices.Equal(found, want)
	}
}

// allInState reads each list once, however many of the instances it has.
func allInState(read Reader, instances []api.Instance, isExpected func(api.State) bool) Condition {
	return func() bool {
		answers := map[list]api.Answer{}
		for _, i := range instances {
			l := listOf(i)
			if _, isRead := answers[l]; !isRead {
				answers[l] = l.read(read).Parsed()
			}
			if !isExpected(answers[l].State(i.Address())) {
				return false
			}
		}
		return true
	}
}

// list names the list that has an instance. It has the cluster, because some releases otherwise list only the default cluster.
type list struct {
	service api.Service
	cluster string // empty if the instance names none
}

func listOf(i api.Instance) list { return list{service: i.Service, cluster: i.Params["clusterName"]} }

func (l list) read(read Reader) api.Answer {
	if l.cluster == "" {
		return read(Step, l.service)
	}
	return read(Step, l.service, l.cluster)
}
