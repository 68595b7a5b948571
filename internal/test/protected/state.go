package protected

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// StoredState returns a line for each item of a server.
func StoredState(server *refserver.Server) (items []string) {
	add := func(kind api.Item, name any) { items = append(items, fmt.Sprintf("%s %q", kind, name)) }
	for _, c := range server.Configs() {
		add(api.ConfigItem, c.Key)
	}
	for _, gray := range server.GrayConfigs() {
		add("gray release", []any{gray.Key, gray.Name})
	}
	for _, n := range server.Namespaces() {
		add(api.NamespaceItem, []string{n.ID, n.Name})
	}
	for _, service := range server.Services() {
		add(api.ServiceItem, []any{service.Key, fmt.Sprint(len(server.Instances(service.Key)), " instances")})
	}
	for _, user := range server.Users() {
		add("user", user.Name)
	}
	for _, role := range server.Roles() {
		add("role", role)
	}
	for _, permission := range server.Permissions() {
		add("permission", permission)
	}
	return items
}
