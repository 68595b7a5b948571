package runbook

import (
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

const (
	oldSecret = "nacos.core.auth.default.token.secret.key"
	newSecret = "nacos.core.auth.plugin.nacos.token.secret.key"
)

// carryOver appends the old properties to the shipped ones, because the last line with a name decides.
func (r Runbook) carryOver(h Hop) *step {
	s := newStep("Carry over the properties and secrets")
	s.say("On each node, unpack the new release to `$NEW`. Your old properties come last in its file, so they override the shipped ones.")
	commands := []string{
		`CONF="$NEW/conf/application.properties"`,
		`{ echo; cat "$OLD/conf/application.properties"; echo; } >> "$CONF"`,
		`sed -i -E '/^(server\.tomcat\.basedir|nacos\.core\.auth\.[^=]*)=[[:space:]]*$/d' "$CONF"  # empty values that stop a start`,
	}
	if h.crosses("2.1.0") {
		commands = append(commands, `sed -n 's/^`+oldSecret+`=\(..*\)/`+newSecret+`=\1/p' "$OLD/conf/application.properties" >> "$CONF"`)
	}
	if h.crosses("3.0.0") {
		commands = append(commands,
			`sed -i -E 's/^server\.port=/nacos.server.main.port=/; s/^server\.servlet\.context-?[pP]ath=/nacos.server.contextPath=/' "$CONF"`)
	}
	if r.IsCluster && h.crosses("2.0.0") && upgrade.NeedsFrom1xProperty(h.To) {
		commands = append(commands, `echo `+upgrade.From1xProperty+`=true >> "$CONF"`)
	}
	if r.IsCluster {
		commands = append(commands, `cp "$OLD/conf/cluster.conf" "$NEW/conf/"`)
	}
	s.run(commands...)
	if r.NeedsLogin || h.crosses("3.0.0") {
		s.say("The new nodes need a secret for tokens and a server identity, each with the same value on every node. " +
			"With another secret than before, the tokens of your clients stop working. Look whether all three have a value:")
		s.run(`grep -E '^nacos\.core\.auth\.(.*secret\.key|server\.identity)' "$CONF"`)
		s.say("Add those that are missing. `head -c 48 /dev/urandom | base64` makes a value.")
		s.code("properties", []string{
			secretName(h) + "=…", "nacos.core.auth.server.identity.key=…", "nacos.core.auth.server.identity.value=…",
		})
	}
	if !r.NeedsLogin && h.crosses("3.0.0") {
		s.say("Nacos 3 asks administrators to log in. The rehearsal had no login; to keep it so, add these lines. " +
			"Otherwise, add `--user` to each later command of nacos-tck.")
		s.code("properties", []string{"nacos.core.auth.admin.enabled=false", "nacos.core.auth.console.enabled=false"})
	}
	return s.say("Also carry over your changes of `bin/startup.sh`, such as the size of the heap, and put releases of your plugins " +
		"that fit the new version into `$NEW/plugins`.")
}

func secretName(h Hop) string {
	if h.To != "" && release.Compare(h.To, "2.1.0") < 0 {
		return oldSecret
	}
	return newSecret
}
