package app

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// checkValues looks for settings with the right name, whose value does not reach the client as it was meant.
func (a *application) checkValues() {
	a.convertedValues()
	a.valuesWithSpaces()
	a.wrongTypes()
	a.shortTimeout()
}

// textSetting matches the canonical names of the settings that a client needs exactly as they are written.
var textSetting = regexp.MustCompile(`(nacos|dubbo)\.(.+\.)?(namespace|group|username|password)$`)

// convertedValues looks for texts that YAML has changed. The server shows whether the changed value works. That value may be a secret.
func (a *application) convertedValues() {
	converted := lists.Filter(a.Main.Names(), func(name string) bool {
		return textSetting.MatchString(spring.Canonical(name)) && a.IsConverted(peek(a.Main, name))
	})
	if len(converted) > 0 {
		a.add(finding.Note, "app-settings", "The client gets another value than the written one: YAML reads 0123 as 83, and 1e3 as 1000.0.",
			"YAML changes the value of "+lists.Enumerate(converted)+".", "Put the value in quotes.")
	}
}

// valuesWithSpaces looks at the settings that clients do not trim. They do trim the namespace.
func (a *application) valuesWithSpaces() {
	names := []string{discoveryPrefix + "group"}
	clients := []prefixes{discoveryPrefixes, a.config}
	if a.seataUsesNacos("registry") {
		names = append(names, model.SeataRegistry.Prefix+"group", model.SeataRegistry.Prefix+"application")
		clients = append(clients, settingsOf(model.SeataRegistry))
	}

	if a.seataUsesNacos("config") {
		clients = append(clients, settingsOf(model.SeataConfigs))
	}

	for _, p := range clients {
		names = lists.AppendNew(names, p.names("username")...)
		names = lists.AppendNew(names, p.names("password")...)
	}

	for _, name := range names {
		value := peek(a.Main, name)
		if trimmed := strings.TrimSpace(value); trimmed != "" && trimmed != value {
			a.addUncertain("app-settings", "A value begins or ends with white space, which the client sends to the server.",
				"doctor has examined "+name+" without the white space.",
				"Remove it. In a .properties file, spaces at the end of a line count. A Secret of Kubernetes can end with a line break.")
		}
	}
}

// mayBeNumber matches a number as Spring reads it, an empty value, and a value with a placeholder.
var mayBeNumber = regexp.MustCompile(`^\s*[+-]?([\d\s.]*|(0[xX]|#)[[:xdigit:]]+\s*)$|\$\{`)

// wrongTypes looks for values that Spring cannot bind. They are notes, because Spring binds only the settings of clients that it starts.
func (a *application) wrongTypes() {
	const title = "Spring cannot use the value of a setting."
	for _, name := range []string{
		a.config.own + "timeout", discoveryPrefix + "watch-delay",
		discoveryPrefix + "heart-beat-interval", discoveryPrefix + "heart-beat-timeout", discoveryPrefix + "ip-delete-timeout",
	} {
		if value := peek(a.Main, name); !mayBeNumber.MatchString(value) {
			a.addUncertain("app-settings", title, name+" is "+value+".", "Write a number of milliseconds, without a unit.")
		}
	}

	for _, name := range lists.AppendNew(discoveryPrefixes.names("server-addr"), a.config.names("server-addr")...) {
		if a.isSet(name+"[0]") && !a.isSet(name) {
			a.addUncertain("app-address", title, name+" is a list.", "Write the servers in one text, with commas between them.")
		}
	}

	if name := discoveryPrefix + "metadata"; a.isSet(name) && !hasSettings(a.Main, name+".") {
		a.addUncertain("app-settings", title, name+" is a text.", "Write keys and values below it, with a space after each colon.")
	}
}

// shortTimeout looks for a timeout that was probably meant in seconds.
func (a *application) shortTimeout() {
	const longestInSeconds = 60
	name := a.config.own + "timeout"
	if limit, _ := strconv.Atoi(peek(a.Main, name)); limit > 0 && limit <= longestInSeconds {
		a.addUncertain("app-settings", "Reads of configurations can time out, and the application then starts without them.",
			fmt.Sprintf("%s is %d ms.", name, limit), "Write milliseconds, or remove the setting for the default of 3000.")
	}
}
