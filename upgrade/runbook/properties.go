package runbook

import (
	"cmp"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// prepareNode adds what to know about properties to a step, and returns the function that carries them over and checks them.
func (h hop) prepareNode(s *step) string {
	rename := ""
	if renames := h.renames(); len(renames) > 0 {
		rename = s.define(h.function("rename_properties"), renames...)
	}

	carryOver := s.define(h.function("carry_over"),
		"is_unused",
		"close_new",
		"draft_properties",
		rename,
		when(h.leaves1x() && upgradefacts.NeedsFrom1xProperty(h.To), "set_property "+upgradefacts.From1xProperty+" true"),
		"install_properties",
		strings.TrimSpace("copy_profiles "+rename),
		when(h.IsCluster, "copy_members"),
		"verified_on_node "+h.name("properties"))

	return s.define(h.function("prepare_node"),
		unless("require_on_node "+h.name("properties"), carryOver),
		h.checkSecrets(s),
		`can_start "$OLD" && can_start "$NEW"`,
		"verified_on_node "+h.name("prepared"))
}

// renames returns the commands that give values their new names.
func (h hop) renames() (commands []string) {
	if h.From == "" {
		return nil
	}
	for _, r := range upgradefacts.Renames(h.From, h.To) {
		function := "copy_property"
		if r.OldNameHarms {
			function = "move_property"
		}
		commands = append(commands, function+" "+r.Old+" "+r.New)
	}
	return commands
}

const changeSecretsFirst = "Change those on the old nodes first: with another secret, the tokens of running clients stop working, and " +
	"nodes with different identities refuse each other."

// checkSecrets adds what to know about logins to a step, and returns the commands that check their properties.
func (h hop) checkSecrets(s *step) string {
	const likelyVersion = "2.1.0" // for a version that is not known
	secret := upgradefacts.TokenSecretProperty(cmp.Or(h.To, likelyVersion))
	if h.needsSecrets() {
		s.say("Every node needs the same values for `%s`, `nacos.core.auth.server.identity.key` and `nacos.core.auth.server.identity.value`. "+
			"If the command misses a value, add it at the end of `$NEW/conf/application.properties`; `head -c 48 /dev/urandom | base64` "+
			"makes one. The command refuses the values that Nacos has shipped. "+changeSecretsFirst, secret)
	}

	if h.startsAskingAdmins() {
		s.say("Nacos 3 asks administrators to log in. To go on without a login, add these lines when the command asks. " +
			"Otherwise, set `ADMIN` and export `NACOS_TCK_PASSWORD` in each shell.")
		s.code("properties", []string{"nacos.core.auth.admin.enabled=false", "nacos.core.auth.console.enabled=false"})
	}

	return chain(when(h.needsSecrets(), "check_secrets "+secret), when(h.startsAskingAdmins(), "check_admin_login"))
}

func (h hop) needsSecrets() bool { return h.NeedsLogin || release.Compare(h.To, "3.0.0") >= 0 }

func (h hop) startsAskingAdmins() bool { return !h.NeedsLogin && h.crosses("3.0.0") }
