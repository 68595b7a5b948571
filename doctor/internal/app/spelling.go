package app

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// knownSettings returns the names that decide where an application connects and what it asks for.
func (a *application) knownSettings() []string {
	var names []string
	for _, name := range []string{"server-addr", "username", "password"} {
		names = lists.AppendNew(names, a.config.common+name, commonPrefix+name)
	}
	for _, name := range []string{"server-addr", "namespace", "group", "username", "password"} {
		names = append(names, discoveryPrefix+name, a.config.own+name)
	}
	return append(names, a.config.own+"file-extension")
}

// sharedWithImports are the canonical names that only spring.config.import also reads without "config.".
var sharedWithImports = []string{"namespace", "group", "fileextension"}

// checkSpelling looks for settings that Spring ignores without a word: with a wrong letter, or indented wrongly.
func (a *application) checkSpelling() {
	known := a.knownSettings()
	for _, written := range a.Main.Names() {
		name := spring.Canonical(written)
		isKnown := slices.ContainsFunc(known, func(k string) bool { return spring.Canonical(k) == name })
		if !strings.Contains(name, "nacos") || isKnown || a.Main.IsReferredTo(written) {
			continue
		}
		meant := lists.Filter(known, func(k string) bool { return isMisspelled(name, spring.Canonical(k)) && !a.isSet(k) })
		title := "Spring Cloud Alibaba ignores the setting " + written + "."
		if len(a.imports()) > 0 && slices.Contains(sharedWithImports, strings.TrimPrefix(name, a.config.common)) {
			meant = lists.Filter(meant, func(k string) bool { return strings.HasPrefix(k, discoveryPrefix) && a.usesDiscovery() })
			title = "The setting " + written + " counts for configurations, but not for services."
		}
		if len(meant) == 0 {
			continue
		}
		evidence := meant[0] + " is not set."
		next := "Correct its name or its indentation: write " + strings.Join(meant, " and ") + "."
		isAddress := strings.HasSuffix(meant[0], "server-addr")
		switch {
		case isAddress && (a.isSet(commonPrefix+"server-addr") || a.isSet(a.config.common+"server-addr")):
		case isAddress && !a.isSet(discoveryPrefix+"server-addr") && !a.isSet(a.config.own+"server-addr"):
			a.addLack("app-settings", title, evidence, next)
		default:
			a.add(finding.Note, "app-settings", title, evidence, next)
		}
	}
}

// checkProfileSpelling looks for a name such as spring.profile.active. Source: alibaba/spring-cloud-alibaba#950.
func (a *application) checkProfileSpelling() {
	for _, written := range a.Main.Names() {
		distance := suggest.Distance(spring.Canonical(written), springboot.ActiveProfiles)
		if len(a.Profiles) == 0 && distance > 0 && distance <= 2 && !a.Main.IsReferredTo(written) {
			a.addUncertain("app-settings", "No profile is active, so the files and data ids of the profile are not read.",
				"Spring ignores "+written+".", "Write "+springboot.ActiveProfiles+".")
		}
	}
}

// pastedSeparator matches a key with a no-break or wide space, or a wide colon, which YAML takes for a part of the text.
var pastedSeparator = regexp.MustCompile(`^[\w.-]*:?[\x{a0}\x{3000}\x{ff1a}]`)

// checkPastedCharacters looks for separators that come from web pages or Chinese input methods, and look like those of YAML.
func (a *application) checkPastedCharacters() {
	for _, name := range a.Main.Names() {
		value := peek(a.Main, name)
		isParent := slices.Contains([]string{"spring.application", "spring.profiles", "spring.config"}, name) ||
			strings.HasPrefix(discoveryPrefix, name+".") || strings.HasPrefix(ConfigPrefix, name+".")
		if (strings.HasPrefix(name, "spring") && pastedSeparator.MatchString(name)) || (isParent && pastedSeparator.MatchString(value)) {
			at := strings.FieldsFunc(name, func(r rune) bool { return r > unicode.MaxASCII })[0] // the rest may be a secret
			a.add(finding.Note, "app-settings", "A setting has a no-break space, a wide space or a wide colon, so it is not read.",
				"It is at "+strconv.Quote(at)+".", "Type the colon and the spaces again, in ASCII.")
		}
	}
}

// wrongParents matches what a wrong indentation puts before "nacos.". Other libraries have settings such as
// seata.registry.nacos.server-addr, which are no mistakes.
var wrongParents = regexp.MustCompile(`^((.+\.)?cloud|spring|spring\.(application|profiles|config|main)|spring\.cloud\.[^.]+)\.$`)

// isMisspelled reports whether a canonical name could be written for a known one.
func isMisspelled(name, known string) bool {
	_, setting, _ := strings.Cut(known, "nacos.")
	parents, hasTail := strings.CutSuffix(name, "nacos."+setting)
	withoutClient := strings.NewReplacer(".discovery.", ".", ".config.", ".").Replace(known)
	return suggest.Distance(name, known) <= 2 || name == known+"ess" || name == withoutClient ||
		(hasTail && wrongParents.MatchString(parents)) || strings.HasPrefix(name, known+":")
}

// checkEncodings reports the YAML files that Spring cannot decode.
func (a *application) checkEncodings() {
	const (
		title = "The application does not start, because Spring reads YAML only as UTF-8. It fails with MalformedInputException."
		next  = "Save the file as UTF-8. Comments count, too."
	)
	for _, err := range a.EncodingErrors {
		if a.build.Filters {
			a.addUncertain("app-encoding", model.UncertainTitle+title, err.Error()+". Maven rewrites resources, and may replace these bytes.", next)
		} else {
			a.add(finding.Problem, "app-encoding", title, err.Error()+".", next)
		}
	}
}
