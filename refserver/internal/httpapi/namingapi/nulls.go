package namingapi

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/wire"
)

// showNulls adds null values to the metadata in a view. A view without any is returned unchanged.
func showNulls(view wire.ServiceInfo) any {
	if !hasNulls(view.Hosts) {
		return view
	}
	return struct {
		wire.ServiceInfo
		Hosts []any `json:"hosts"`
	}{view, hostViews(view.Hosts)}
}

func hasNulls(hosts []wire.Instance) bool {
	return slices.ContainsFunc(hosts, func(host wire.Instance) bool { return len(host.Nulls) > 0 })
}

// hostViews adds null values to the metadata of hosts.
func hostViews(hosts []wire.Instance) []any {
	if hosts == nil {
		return nil
	}
	views := make([]any, len(hosts))
	for i, host := range hosts {
		views[i] = showHost(host)
	}
	return views
}

func showHost(host wire.Instance) any {
	if len(host.Nulls) == 0 {
		return host
	}
	return struct {
		wire.Instance
		Metadata map[string]*wire.Text `json:"metadata"`
	}{host, withNulls(host)}
}

// withNulls returns the metadata of a host, including null values.
func withNulls(host wire.Instance) map[string]*wire.Text {
	if host.Metadata == nil {
		return nil
	}
	all := make(map[string]*wire.Text, len(host.Metadata)+len(host.Nulls))
	for name, value := range host.Metadata {
		all[name] = &value
	}
	for _, name := range host.Nulls {
		all[name] = nil
	}
	return all
}
