package app

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// unseenSources names what can give the application settings and dependencies that its files do not show.
func (a *application) unseenSources() []string {
	var unseen []string
	if others := a.OtherProfiles("nacos"); len(a.Profiles) == 0 && len(others) > 0 {
		unseen = append(unseen, "the profiles that --profile can activate ("+lists.Enumerate(others)+")")
	}
	if a.IsPartial {
		unseen = append(unseen, "the other files of the application")
	}
	for _, location := range a.MissingImports {
		a.addUncertain("app-unresolved", "A file that the application imports was not found.", springboot.Imports+" has "+location+".",
			"The file may be in a library or on the machine of the application. If it is not, the application does not start.")
	}
	return append(lists.AppendNew(unseen, a.MissingImports...), a.build.Unseen...)
}

// addLack adds a finding that follows from something that the files do not have. That is a problem only if nothing else can supply it.
func (a *application) addLack(id, title, evidence, next string) {
	if len(a.unseen) == 0 {
		a.add(finding.Problem, id, title, evidence, next)
		return
	}
	a.addUncertain(id, model.UncertainTitle+title, evidence+" "+a.unseenReason(), next)
}

func (a *application) unseenReason() string {
	return "Settings and dependencies can also come from what doctor does not see: " + lists.Enumerate(a.unseen) + "."
}

// isResolved reports whether values are free of placeholders, and keeps the placeholders for the report.
func (a *application) isResolved(values ...string) bool {
	missing := springboot.Placeholders(strings.Join(values, " "))
	a.placeholders = lists.AppendNew(a.placeholders, missing...)
	return len(missing) == 0
}

// reportPlaceholders names all placeholders without a value at once.
func (a *application) reportPlaceholders() {
	if len(a.placeholders) > 0 {
		a.addUncertain("app-unresolved", "Some settings have placeholders without a value, so what depends on them was not examined.",
			"No value was found for "+strings.Join(a.placeholders, ", ")+".", a.placeholderAdvice())
	}
}

func (a *application) placeholderAdvice() string {
	var variables []string
	for _, name := range a.placeholders {
		variables = lists.AppendNew(variables, springboot.VariableFor(name))
	}
	advice := "To give doctor the values, set the environment variable " + strings.Join(variables, " and ") + "."
	if strings.Contains(strings.Join(a.placeholders, ""), "@") {
		advice += " The build replaces @name@. If the value is in a Maven profile of pom.xml, name that profile with --profile."
	}
	return advice
}
