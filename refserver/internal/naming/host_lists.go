package naming

import "github.com/nacos-tck/nacos-tck/wire"

// maxHostListBytes limits the JSON of all cached lists. With their hosts, they need about three times as much memory.
const maxHostListBytes = 8 << 20

// hostQuery has all that the hosts of a view depend on, besides their snapshot.
type hostQuery struct {
	key       ServiceKey
	selection Selection
	// protected is true if the service has reached its protection threshold.
	protected bool
}

// hostList is the answer to a query. Most reads of a service come between its changes, and get the same list.
type hostList struct {
	query   hostQuery
	hosts   []wire.Instance
	encoded []byte
}

// answers reports whether the list is still cached, and is that of the query.
func (l *hostList) answers(query hostQuery) bool {
	return l != nil && l.encoded != nil && l.query == query
}

// hostLists limits the memory of the lists that snapshots cache.
type hostLists struct {
	all   []*hostList
	bytes int
}

// add returns a new list. If the limit is reached, it empties the others first.
func (c *hostLists) add(query hostQuery, hosts []wire.Instance) *hostList {
	encoded, _ := wire.Marshal(hosts) // hosts can always be encoded
	size := cap(encoded) + len(query.selection.Clusters)
	if c.bytes+size > maxHostListBytes {
		for _, list := range c.all {
			*list = hostList{}
		}
		*c = hostLists{}
	}
	list := &hostList{query: query, hosts: hosts, encoded: encoded}
	c.all = append(c.all, list)
	c.bytes += size
	return list
}
