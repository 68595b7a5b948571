package doctor

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// uncertainTitle begins the title of a note that would be a problem if the files were all that the application has.
const uncertainTitle = "If the files are complete: "

// doubt is a reason why the real client may have other settings than the examined one. The problems that depend on these settings
// become notes.
type doubt struct {
	reason string
	// ids are those of the findings that depend on the settings. Without ids, all findings do.
	ids []string
}

var (
	accountFindings = []string{"login", "permission"}
	serviceFindings = slices.Concat(accountFindings, []string{"namespace", "other-place", "no-instances", "instance-type"})
	lookupFindings  = slices.Concat(serviceFindings, []string{"no-config", "similar-config", "public-namespace"})
)

// missingServiceFindings say that a service is not where the client looks for it.
var missingServiceFindings = []string{"other-place", "no-instances"}

func (d doubt) concerns(f Finding) bool { return d.ids == nil || slices.Contains(d.ids, f.ID) }

// weaken turns the problems that match into notes, and gives the reason.
func (r *Report) weaken(reason string, matches func(Finding) bool) {
	for i, f := range r.Findings {
		if f.Level == Problem && matches(f) {
			f.Level = Note
			f.Title = uncertainTitle + f.Title
			f.Evidence = strings.TrimSuffix(f.Evidence, ".") + ". " + reason
			r.Findings[i] = f
			r.Incomplete = true
		}
	}
}

// applyDoubts weakens the findings of all examinations. The clients for services and those of libraries start after the configurations
// were read, so a configuration on the server can override their settings.
func (r *Report) applyDoubts(all []*examination, isApplication bool) {
	var overridden []doubt
	if overriding := configsWith(all, serviceSetting.MatchString); isApplication && len(overriding) > 0 {
		reason := "On the server, " + enumerate(overriding) + " has settings of the client for services, which doctor does not apply."
		r.weaken(reason, func(f Finding) bool { return slices.Contains(r.overridable, f) })
		r.addUncertain("app-unresolved", "A configuration can change where the application registers and looks for services.", reason, logAdvice)
		overridden = []doubt{{reason: reason, ids: serviceFindings}}
	}
	for _, x := range all {
		doubts := x.doubts
		switch {
		case x.library.isAuxiliary:
			doubts = slices.Concat(doubts, doubtsOfLibrary(all, x.library))
		case len(x.services) > 0:
			doubts = slices.Concat(doubts, overridden)
		}
		for _, d := range doubts {
			x.weaken(d.reason, d.concerns)
		}
	}
}

func doubtsOfLibrary(all []*examination, l library) []doubt {
	overriding := configsWith(all, func(name string) bool { return strings.Contains(name, strings.ToLower(l.name)+".") })
	if len(overriding) == 0 {
		return nil
	}
	return []doubt{{reason: "On the server, " + enumerate(overriding) + " has settings of " + l.name + ", which doctor does not apply."}}
}

// configsWith returns the configurations that the application has got and that have a setting whose canonical name matches.
func configsWith(all []*examination, matches func(name string) bool) []config {
	var found []config
	for _, x := range all {
		for _, served := range x.served {
			if c := config(served.Config); !x.library.isAuxiliary && slices.ContainsFunc(x.settings[c], matches) {
				found = appendNew(found, c)
			}
		}
	}
	return found
}

var (
	// serviceSetting matches the canonical name of a setting of a client for services.
	serviceSetting = regexp.MustCompile(
		`^(spring\.cloud\.nacos\.discovery\.(serveraddr|namespace|group|username|password|service|clustername)|dubbo\.registry\.address)\b`)
	// propertyLine matches the start of a line in a file with properties, and has the name.
	propertyLine = regexp.MustCompile(`(?m)^\s*([\w.-]+)`)
)

// namesOfSettings returns the canonical names in a configuration in YAML or with properties.
func namesOfSettings(content string) []string {
	var names []string
	documents, _ := spring.ParseYAML("", content) // it may be properties
	for _, document := range documents {
		for name := range document {
			names = append(names, spring.Canonical(name))
		}
	}
	for _, parts := range propertyLine.FindAllStringSubmatch(content, -1) {
		names = append(names, spring.Canonical(parts[1]))
	}
	return names
}
