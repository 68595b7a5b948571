package app

import (
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// Source of this file: applications with Dubbo 2.7.23, 3.2.16 and 3.3.6.

// isDubboProperty reports whether Dubbo reads a name directly below a prefix. Other names count only as parameters.
func isDubboProperty(prefix, name string) bool {
	switch name {
	case "username", "password", "group":
		return true
	case "namespace":
		return prefix == dubboConfigCenter
	}
	return false
}

// ignoredDubboSettings looks for settings such as dubbo.registry.namespace, which Dubbo drops without a warning.
func (a *application) ignoredDubboSettings(prefix string) {
	for _, name := range []string{"namespace", "contextPath", "accessKey", "secretKey"} {
		// A placeholder in the address can refer to the setting.
		if a.isSet(prefix+name) && a.quiet().dubboSetting(prefix, "", name) == "" {
			a.add(finding.Note, "app-settings", "Dubbo ignores "+prefix+name+".", "It passes "+name+" to the Nacos client only as a parameter.",
				"Write "+prefix+"parameters."+name+". Change the providers and the consumers together.")
		}
	}
}

// dubboPassword looks for a password that the server accepts, but that Dubbo does not pass on.
func (a *application) dubboPassword(prefix string) {
	_, parameters := a.dubboAddress(prefix)
	inAddress := parameters["password"]
	inSetting := strings.TrimSpace(peek(a.Main, prefix+"password"))
	major := libraries.Major(a.dubboVersion())
	if strings.Contains(inSetting, "#") || (strings.Contains(inAddress, "#") && major != 2) {
		a.addUncertain("app-settings", "Dubbo can fail with a NumberFormatException, because the password of its registry has a #.",
			"Dubbo puts the password into a URL, and drops the part of that URL after a #.", "Choose a password without #.")
	}

	if account, _ := cutAccount(a.firstRegistry(prefix)); strings.Contains(account, "?") {
		a.wrongAddress("Dubbo cuts the address of its registry inside the password.",
			"The password has a ?, with which the parameters of an address begin.", "Choose a password without ?.")
	}

	if strings.ContainsAny(inAddress, ";|") {
		a.addUncertain("app-settings", "Dubbo cuts the address of its registry inside the password.",
			"The password has a ; or a |, which separate registries.", "Move the password to "+prefix+"password.")
	}

	if inAddress != "" && inSetting != "" && inAddress != inSetting && major != 3 {
		a.addUncertain("app-settings", "The registry of Dubbo has two different passwords.",
			"doctor has examined the one in the address. Dubbo 2.7 can send "+prefix+"password.", "Remove the wrong one.")
	}
}

// consumerSettings looks for settings with which a consumer does not ask for the service that the user has named.
func (a *application) consumerSettings(c *model.Client, s model.DubboService) {
	for _, part := range []struct{ name, asked string }{{"group", s.Group}, {"version", s.Version}} {
		setting := "dubbo.consumer." + part.name
		if value := peek(a.Main, setting); value != "" && part.asked == "" {
			reason := setting + " is " + value + ", and --service has no " + part.name + "."
			a.addUncertain("app-settings", "As a consumer, the application asks for another "+part.name+" than the examined one.",
				reason, "Name the service as GROUP/INTERFACE:VERSION.")
			c.Doubts = append(c.Doubts, model.Doubt{Reason: reason, IDs: model.MissingServiceFindings})
		}
	}

	if registries := a.dubboRegistries(); len(registries) == 1 && a.isOff(a.Main, registries[0]+"subscribe") {
		a.addUncertain("app-settings", "Dubbo looks for no providers in this registry.", registries[0]+"subscribe is false.",
			"If the application calls the service, remove that setting.")
	}
}

// hostAndPortFirst matches an address that begins without a scheme.
var hostAndPortFirst = regexp.MustCompile(`^[\w.-]+:\d+`)

const schemeAdvice = "begin dubbo.registry.address with nacos:// if the registry is a Nacos server"

func (a *application) registryLacksScheme() bool {
	return hostAndPortFirst.MatchString(peek(a.Main, "dubbo.registry.address")) && !a.isSet("dubbo.registry.protocol")
}

func (a *application) checkDubboScheme() {
	if a.registryLacksScheme() {
		a.addUncertain("app-address", "Dubbo does not know the kind of its registry.",
			"The address has no scheme, and dubbo.registry.protocol is not set.", "To name the kind, "+schemeAdvice+".")
	}
}

// droppedAccount returns why the Nacos client of a registry does not get the account, or nil. The code or the command line can replace
// the address, so that is not certain. Sources: UrlUtils.parseURL and NacosNamingServiceUtils of these releases.
func (a *application) droppedAccount(prefix string) []model.LoginDefect {
	const parameters = "?username=USER&password=PASSWORD"
	version := a.dubboVersion()
	address := peek(a.Main, prefix+"address")
	hasParameters := strings.Contains(address, "username=") && strings.Contains(address, "password=")
	readsOnlyParameters := libraries.IsBetween(version, "2.7.8", "2.7.15") || libraries.IsBetween(version, "3.0.0", "3.0.7")
	switch {
	case libraries.IsBetween(version, "2.6", "2.7.7"):
		return []model.LoginDefect{{
			Effect:      "Dubbo " + version + " passes no user and no password to the Nacos client.",
			Next:        "Upgrade Dubbo to 2.7.16 or later. A newer nacos-client alone does not help.",
			IsUncertain: true,
		}}
	case readsOnlyParameters && !hasParameters:
		return []model.LoginDefect{{
			Effect:      "Dubbo " + version + " passes the account to the Nacos client only from the parameters of the address.",
			Next:        "Add " + parameters + " to " + prefix + "address, or upgrade Dubbo to 2.7.16 or 3.0.8, or later.",
			IsUncertain: true,
		}}
	}
	return nil
}
