package upgrade

import "github.com/nacos-tck/nacos-tck/internal/release"

// Rename is a property that a release reads under a new name.
type Rename struct {
	Old, New string
	// Since is the first release with the new name.
	Since string
	// OldNameHarms is true if the old name must be removed, because the new release gives it another meaning.
	OldNameHarms bool
}

// tokenSecret is the first name of the secret that signs tokens.
const tokenSecret = "nacos.core.auth.default.token.secret.key"

// renames is in the order of the releases. Where two old names have one new name, the later row decides.
//
// Nacos 3.3 still reads most old names, but a new name wins even if it is empty, and its shipped file has the new names.
// Sources: the shipped properties of 2.1.0 and 3.0.3; the upgrade manual and the list of system parameters of 3.3.
var renames = []Rename{
	{Since: "2.1.0", Old: tokenSecret, New: "nacos.core.auth.plugin.nacos.token.secret.key"},
	{Since: "2.1.0", Old: "nacos.core.auth.default.token.expire.seconds", New: "nacos.core.auth.plugin.nacos.token.expire.seconds"},

	// The console of Nacos 3 would take the old names for its own.
	{Since: "3.0.0", Old: "server.port", New: "nacos.server.main.port", OldNameHarms: true},
	{Since: "3.0.0", Old: "server.servlet.contextPath", New: "nacos.server.contextPath", OldNameHarms: true},
	{Since: "3.0.0", Old: "server.servlet.context-path", New: "nacos.server.contextPath", OldNameHarms: true},

	{Since: "3.3.0", Old: "nacos.core.auth.system.type", New: "nacos.plugin.auth.type"},
	{Since: "3.3.0", Old: "nacos.core.auth.caching.enabled", New: "nacos.plugin.auth.nacos.caching.enabled"},
	{Since: "3.3.0", Old: "nacos.core.auth.plugin.nacos.token.secret.key", New: "nacos.plugin.auth.nacos.token.secret.key"},
	{Since: "3.3.0", Old: "nacos.core.auth.plugin.nacos.token.expire.seconds", New: "nacos.plugin.auth.nacos.token.expire.seconds"},
	{Since: "3.3.0", Old: "nacos.core.auth.plugin.nacos.token.cache.enable", New: "nacos.plugin.auth.nacos.token.cache.enable"},
	{Since: "3.3.0", Old: "nacos.core.auth.nacos.anonymous.ai.enabled", New: "nacos.plugin.auth.nacos.anonymous.ai.enabled"},
	{Since: "3.3.0", Old: "nacos.plugin.control.manager.type", New: "nacos.plugin.control.type"},
	{Since: "3.3.0", Old: "spring.datasource.platform", New: "nacos.plugin.datasource-dialect.type"},
	{Since: "3.3.0", Old: "spring.sql.init.platform", New: "nacos.plugin.datasource-dialect.type"},
}

// Renames returns the properties that get a new name after the release from, up to the release to. Apply them in their order, because
// a property can be renamed twice. An empty from is older than all releases.
func Renames(from, to string) (between []Rename) {
	for _, r := range renames {
		if release.Compare(from, r.Since) < 0 && release.Compare(to, r.Since) >= 0 {
			between = append(between, r)
		}
	}
	return between
}

// TokenSecretProperty returns the name under which a release reads the secret that signs tokens.
func TokenSecretProperty(version string) string {
	name := tokenSecret
	for _, r := range Renames("", version) {
		if r.Old == name {
			name = r.New
		}
	}
	return name
}
