package refclient

import (
	"cmp"
	"path"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// fuzzyWatches are the watches of services or configurations by patterns.
type fuzzyWatches struct {
	redo       *redo
	dispatcher *dispatcher

	mu      sync.Mutex
	watches []*fuzzyWatch
}

type fuzzyWatch struct {
	group, pattern string
	callback       func(name string, deleted bool)
	// present has the names that the listener knows.
	present map[string]bool
}

// add begins a watch. On a new connection, the server reports all names again.
func (f *fuzzyWatches) add(group, pattern string, callback func(name string, deleted bool)) error {
	group = cmp.Or(group, api.DefaultGroup)
	f.mu.Lock()
	f.watches = append(f.watches, &fuzzyWatch{group: group, pattern: pattern, callback: callback, present: map[string]bool{}})
	f.mu.Unlock()

	l := f.redo.link
	namespace := wire.Text(cmp.Or(l.settings.Namespace, api.DefaultNamespace))
	key := namespace + wire.Text(">>"+group+">>"+pattern)
	common := wire.NewRequest(l.module)
	watch := new(wire.Text(wire.WatchServices))
	var payload any = wire.ConfigFuzzyWatchRequest{Request: common, GroupKeyPattern: &key, WatchType: watch, Initializing: true}
	if l.module == wire.ModuleNaming {
		payload = wire.NamingFuzzyWatchRequest{
			Request: common, Namespace: &namespace, GroupKeyPattern: &key, ReceivedGroupKeys: []*wire.Text{}, WatchType: watch, Initializing: true,
		}
	}
	return f.redo.declare("watch "+string(key), &intent{request: api.Request{Payload: payload}, once: l.defects.DoesNotWatchAgain})
}

// onPush handles a request of the server, and reports whether it is about fuzzy watches.
func (f *fuzzyWatches) onPush(m wire.StreamMessage) bool {
	switch m.Type {
	case "NamingFuzzyWatchSyncRequest":
		for _, c := range decode[wire.NamingFuzzyWatchSyncRequest](m.Body).Contexts {
			f.serviceChanged(c.ServiceKey, c.ChangedType)
		}
	case "NamingFuzzyWatchChangeNotifyRequest":
		c := decode[wire.NamingFuzzyWatchChangeNotifyRequest](m.Body)
		f.serviceChanged(c.ServiceKey, c.ChangedType)
	case "ConfigFuzzyWatchSyncRequest":
		for _, c := range decode[wire.ConfigFuzzyWatchSyncRequest](m.Body).Contexts {
			f.configChanged(c.GroupKey, c.ChangedType)
		}
	case "ConfigFuzzyWatchChangeNotifyRequest":
		c := decode[wire.ConfigFuzzyWatchChangeNotifyRequest](m.Body)
		f.configChanged(c.GroupKey, c.ChangeType)
	default:
		return false
	}
	return true
}

// serviceChanged takes a key of the form namespace@@group@@service.
func (f *fuzzyWatches) serviceChanged(key, change wire.Text) {
	if parts := strings.Split(string(key), "@@"); len(parts) == 3 {
		f.changed(parts[1], parts[2], change == wire.ServiceDeleted)
	}
}

// configChanged takes a key of the form dataId+group+namespace.
func (f *fuzzyWatches) configChanged(key, change wire.Text) {
	if parts := strings.Split(string(key), "+"); len(parts) >= 2 {
		f.changed(parts[1], parts[0], change == wire.ConfigDeleted)
	}
}

// changed calls the listeners to which the change is new.
func (f *fuzzyWatches) changed(group, name string, deleted bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, w := range f.watches {
		if matches, _ := path.Match(w.pattern, name); matches && w.group == group && w.present[name] == deleted {
			w.present[name] = !deleted
			f.dispatcher.add(func() { w.callback(name, deleted) })
		}
	}
}
