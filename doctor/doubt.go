package doctor

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// weaken turns the problems that match into notes, and gives the reason.
func (r *Report) weaken(reason string, matches func(Finding) bool) {
	for i, f := range r.Findings {
		if f.Level == Problem && matches(f) {
			f.Level = Note
			f.Title = model.UncertainTitle + f.Title
			f.Evidence = strings.TrimSuffix(f.Evidence, ".") + ". " + reason
			r.Findings[i] = f
			r.Incomplete = true
		}
	}
}

// applyDoubts weakens the findings of all examinations. The clients for services and those of libraries start after the configurations
// were read, so a configuration on the server can override their settings.
func (r *Report) applyDoubts(all []*examination, isApplication bool) {
	var overridden []model.Doubt
	if overriding := configsWith(all, serviceSetting.MatchString); isApplication && len(overriding) > 0 {
		reason := "On the server, " + lists.Enumerate(overriding) + " has settings of the client for services, which doctor does not apply."
		r.weaken(reason, func(f Finding) bool { return slices.Contains(r.overridable, f) })
		r.addUncertain("app-unresolved", "A configuration can change where the application registers and looks for services.", reason, model.LogAdvice)
		overridden = []model.Doubt{{Reason: reason, IDs: model.ServiceFindings}}
	}
	for _, x := range all {
		doubts := x.Doubts
		switch {
		case x.Library.IsAuxiliary:
			doubts = slices.Concat(doubts, doubtsOfLibrary(all, x.Library))
		case len(x.Services) > 0:
			doubts = slices.Concat(doubts, overridden)
		}
		for _, d := range doubts {
			x.weaken(d.Reason, d.Concerns)
		}
	}
}

func doubtsOfLibrary(all []*examination, l model.Library) []model.Doubt {
	overriding := configsWith(all, func(name string) bool { return strings.Contains(name, strings.ToLower(l.Name)+".") })
	if len(overriding) == 0 {
		return nil
	}
	return []model.Doubt{{Reason: "On the server, " + lists.Enumerate(overriding) + " has settings of " + l.Name + ", which doctor does not apply."}}
}

// configsWith returns the configurations that the application has got and that have a setting whose canonical name matches.
func configsWith(all []*examination, matches func(name string) bool) []model.ConfigName {
	var found []model.ConfigName
	for _, x := range all {
		for _, served := range x.served {
			if c := model.ConfigName(served.Config); !x.Library.IsAuxiliary && slices.ContainsFunc(x.settings[c], matches) {
				found = lists.AppendNew(found, c)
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

// nameLibrary says whose findings these are. Findings about the server itself stay as they are, so that they are reported once.
func (x *examination) nameLibrary() {
	for i, f := range x.Findings {
		if x.Library.Name != "" && slices.Contains(model.LookupFindings, f.ID) {
			x.Findings[i].Evidence += " This is the client of " + x.Library.Name + ", which has its settings below " + x.Library.Prefix + "*."
		}
	}
}
