package plan

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// shippedPlugin matches the files that the official distributions have in their directory plugins since 3.2.
var shippedPlugin = regexp.MustCompile(`^plugins/(default-(auth|control)-plugin|nacos-default-[a-z-]+-plugin|nacos-(ldap|oidc)-auth-plugin|` +
	`nacos-datasource-plugin-(derby|mysql|oracle|postgresql)|derby|mysql-connector-j|postgresql)-\d[^/]*\.jar$`)

func foreignPlugins(u transition, _ []string) (truth, string) {
	if u.Home == nil {
		return no, ""
	}
	foreign := slices.DeleteFunc(slices.Clone(u.Home.plugins), shippedPlugin.MatchString)
	return truthOf(len(foreign) > 0), ListItems(foreign)
}

// otherDatabase takes the databases that need no plugin.
func otherDatabase(u transition, builtIn []string) (truth, string) {
	if v := u.platform(); isExternal(v.text) {
		return v.judge(!slices.Contains(builtIn, strings.ToLower(v.text)), fmt.Sprintf("is %.40q", v.text))
	}
	return no, ""
}

// loginSystem takes the systems to look for. Without any, it finds all but that of Nacos.
func loginSystem(u transition, systems []string) (truth, string) {
	v := u.property("nacos.plugin.auth.type", "nacos.core.auth.system.type")
	system := strings.ToLower(v.text)
	if system == "" || system == "nacos" || len(systems) > 0 && !slices.Contains(systems, system) {
		return no, ""
	}
	return v.judge(true, fmt.Sprintf("is %.40q", v.text))
}
