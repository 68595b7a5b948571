package runbook

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// carryOver appends the old properties to the shipped ones, because the last line with a name decides.
func (h hop) carryOver() *step {
	s := newStep("Carry over the properties and secrets")
	s.say("On each node, unpack the new release to `$NEW`. Your old properties come last in its file, so they override the shipped ones.")

	commands := []string{h.checkFolders(), "is_unused", "draft_properties " + h.name("properties")}
	commands = append(commands, h.renames()...)
	s.run(EachNode, append(commands,
		when(h.IsCluster && h.crosses("2.0.0") && upgrade.NeedsFrom1xProperty(h.To), "set_property "+upgrade.From1xProperty+" true"),
		"install_properties",
		when(h.IsCluster, "copy_members"),
		"verified_on_node "+h.name("properties"))...)

	s.say("Also carry over your changes of `bin/startup.sh`, such as the size of the heap, and put releases of your plugins " +
		"that fit the new version into `$NEW/plugins`.")
	return h.checkSecrets(s)
}

// renames returns the commands that give values their new names.
func (h hop) renames() (commands []string) {
	if h.From == "" {
		return nil
	}
	for _, r := range upgrade.Renames(h.From, h.To) {
		function := "copy_property"
		if r.OldNameHarms {
			function = "move_property"
		}
		commands = append(commands, function+" "+r.Old+" "+r.New)
	}
	return commands
}

func (h hop) checkSecrets(s *step) *step {
	const likelyVersion = "2.1.0" // for a version that is not known
	secret := upgrade.TokenSecretProperty(cmp.Or(h.To, likelyVersion))
	needsSecrets := h.NeedsLogin || release.Compare(h.To, "3.0.0") >= 0
	if needsSecrets {
		s.say("The new nodes need a secret for tokens and a server identity, each with the same value on every node. Add missing values " +
			"at the end of `$NEW/conf/application.properties`. `head -c 48 /dev/urandom | base64` makes a value.")
		s.code("properties", []string{secret + "=…", "nacos.core.auth.server.identity.key=…", "nacos.core.auth.server.identity.value=…"})
		s.say("Older releases ship values for these three, with which anybody can act as an administrator. The next block refuses " +
			"such values. If your old nodes use them, change them there before the upgrade: with another secret, the tokens of running " +
			"clients stop working, and nodes with different identities refuse each other.")
	}

	startsAskingAdmins := !h.NeedsLogin && h.crosses("3.0.0")
	if startsAskingAdmins {
		s.say("Nacos 3 asks administrators to log in. The rehearsal had no login; to keep it so, add these lines. " +
			"Otherwise, set `ADMIN` and export `NACOS_TCK_PASSWORD` in each shell.")
		s.code("properties", []string{"nacos.core.auth.admin.enabled=false", "nacos.core.auth.console.enabled=false"})
	}

	return s.run(EachNode,
		h.checkFolders(),
		"require_on_node "+h.name("properties"),
		when(needsSecrets, "check_secrets "+secret),
		when(startsAskingAdmins, "check_admin_login"),
		`can_start "$OLD" && can_start "$NEW"`,
		"verified_on_node "+h.name("prepared"))
}
