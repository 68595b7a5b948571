package doctor

import (
	"context"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// applicationOfProviders returns the service of a running application that provides an interface. Dubbo 3 can register only
// applications. It then lists them in a configuration that is named after the interface. Source: NacosMetadataReport.
func (x *examination) applicationOfProviders(ctx context.Context, wanted api.Service) (api.Service, bool) {
	s, isInterface := model.ParseDubboService(wanted.Name)
	if !isInterface || wanted.Name != s.RegisteredName() {
		return api.Service{}, false
	}
	_, mapping := x.readConfig(ctx, api.Config{Namespace: storedNamespace(wanted.Namespace), Group: "mapping", DataID: s.JavaInterface})
	names := strings.FieldsFunc(mapping.Content, func(r rune) bool { return r == ',' })
	for _, name := range names[:min(len(names), lists.MostNamed)] {
		application := api.Service{Namespace: wanted.Namespace, Group: wanted.Group, Name: name}
		if _, hosts, _ := x.readService(ctx, application); len(hosts) > 0 {
			return application, true
		}
	}
	return api.Service{}, false
}

// searchText returns the part of a name that the names of related services contain.
func searchText(name string) string {
	if s, isInterface := model.ParseDubboService(name); isInterface {
		return s.JavaInterface
	}
	return name
}

// containsName reports whether a registered name has the wanted one as a part. Consumers of Dubbo register too, but serve nothing.
func containsName(registered, wanted string) bool {
	return strings.Contains(strings.ToLower(registered), strings.ToLower(searchText(wanted))) && !strings.HasPrefix(registered, "consumers:")
}
