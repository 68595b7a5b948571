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
func (a *application) ignoredDubboSettings(r dubboTarget) {
	for _, name := range []string{"namespace", "contextPath", "accessKey", "secretKey"} {
		// A placeholder in the address can refer to the setting.
		if a.isSet(r.prefix+name) && a.quiet().dubboSetting(r, "", name) == "" {
			a.add(finding.Note, "app-settings", "Dubbo ignores "+r.prefix+name+".", "It passes "+name+" to the Nacos client only as a parameter.",
				"Write "+r.prefix+"parameters."+name+". Change the providers and the consumers together.")
		}
	}
}

// dubboPassword looks for a password that the server accepts, but that Dubbo does not pass on.
func (a *application) dubboPassword(r dubboTarget) {
	_, parameters := a.dubboAddress(r)
	inAddress := parameters["password"]
	inSetting := strings.TrimSpace(peek(a.Main, r.prefix+"password"))
	major := libraries.Major(a.dubboVersion())
	if strings.Contains(inSetting, "#") || (strings.Contains(inAddress, "#") && major != 2) {
		a.addUncertain("app-settings", "Dubbo can fail with a NumberFormatException, because the password of its registry has a #.",
			"Dubbo puts the password into a URL, and drops the part of that URL after a #.", "Choose a password without #.")
	}

	if account, _ := cutAccount(r.address); strings.Contains(account, "?") {
		a.wrongAddress("Dubbo cuts the address of its registry inside the password.",
			"The password has a ?, with which the parameters of an address begin.", "Choose a password without ?.")
	}

	if strings.ContainsAny(inAddress, ";|") {
		a.addUncertain("app-settings", "Dubbo cuts the address of its registry inside the password.",
			"The password has a ; or a |, which separate registries.", "Move the password to "+r.prefix+"password.")
	}

	if inAddress != "" && inSetting != "" && inAddress != inSetting && major != 3 {
		a.addUncertain("app-settings", "The registry of Dubbo has two different passwords.",
			"doctor has examined the one in the address. Dubbo 2.7 can send "+r.prefix+"password.", "Remove the wrong one.")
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

	if registries := a.dubboRegistries(); len(registries) == 1 && a.isOff(a.Main, registries[0].prefix+"subscribe") {
		a.addUncertain("app-settings", "Dubbo looks for no providers in this registry.", registries[0].prefix+"subscribe is false.",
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

// droppedAccount returns why the Nacos client of a registry does not get the account, or nil.
func (a *application) droppedAccount(r dubboTarget) []libraries.Defect {
	version := a.dubboVersion()
	defects := libraries.Dubbo.Defects(version, libraries.LogsIn)

	hasParameters := strings.Contains(r.address, "username=") && strings.Contains(r.address, "password=")
	if !hasParameters {
		defects = append(defects, libraries.Dubbo.DefectsWith(version, libraries.AccountNotInParameters, r.prefix+"address")...)
	}
	return defects
}
