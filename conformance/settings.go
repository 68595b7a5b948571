package conformance

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/compat"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// exclusion says why a check does not apply. The zero value excludes nothing.
type exclusion struct {
	obstacle reports.Obstacle
	reason   string
}

func bySetting(name, value string) exclusion {
	return exclusion{reports.ObstacleSetting, fmt.Sprintf("the server has the setting %s=%s", name, value)}
}

// excludeBySettings excludes the checks whose requirements assume other settings than the server has.
func excludeBySettings(all []Suite, settings fixtures.Settings) error {
	areas, err := requirements.Load()
	reasons := map[string]exclusion{} // by check
	for _, area := range areas {
		for _, r := range area.Requirements {
			for _, check := range r.Checks {
				reasons[check] = excludingSetting(r, settings)
			}
		}
	}
	if settings.FunctionMode == "naming" {
		excludeUsersOfConfigs(all, reasons)
	}

	exclude(all, reasons)
	return err
}

// excludeUsersOfConfigs adds the checks of naming requirements that need configurations.
func excludeUsersOfConfigs(all []Suite, reasons map[string]exclusion) {
	for _, suite := range all {
		for _, c := range suite.Checks {
			if slices.ContainsFunc(c.Scenarios, compat.UsesConfigs) {
				reasons[c.ID] = bySetting(fixtures.FunctionMode, "naming")
			}
		}
	}
}

// excludingSetting returns why a requirement does not apply with these settings.
func excludingSetting(r requirements.Requirement, settings fixtures.Settings) exclusion {
	function, _, _ := strings.Cut(r.ID, ".")
	if mode := settings.FunctionMode; mode != "" {
		needsOther := (function == "naming" || function == "config") && function != mode
		if needsOther || slices.Contains(r.Assumes, fixtures.FunctionMode) {
			return bySetting(fixtures.FunctionMode, mode)
		}
	}
	// A list repeats the value of this switch, which only an administrator can read to compare it.
	if settings.NeedsLogin && slices.Contains(r.Assumes, "defaultPushCacheMillis") {
		return noAdministrator
	}
	for _, name := range r.Assumes {
		if value, changed := settings.Changed[name]; changed {
			return bySetting(name, value)
		}
	}
	return exclusion{}
}

// hiddenSwitches is the doubt about a requirement that assumes a switch which the run could not read.
const hiddenSwitches = "the server may have other switches than the defaults, and shows them only to an administrator: name one with --user"

// doubtHiddenSwitches makes the failures of all requirements that assume the default of a switch inconclusive.
func doubtHiddenSwitches(all []Suite) {
	areas, _ := requirements.Load() // the suites were made from it
	assumesSwitch := map[string]bool{}
	for _, area := range areas {
		for _, r := range area.Requirements {
			assumesSwitch[r.ID] = slices.ContainsFunc(r.Assumes, fixtures.IsSwitch)
		}
	}
	for _, suite := range all {
		for i := range suite.Checks {
			if check := &suite.Checks[i]; assumesSwitch[check.Requirement] {
				check.Rule.Doubt = hiddenSwitches
			}
		}
	}
}

// excludeAsRecorded is excludeBySettings for the server of a recorded run.
func excludeAsRecorded(all []Suite, log *reports.Log) {
	reasons := map[string]exclusion{}
	for _, r := range log.Results {
		if r.Verdict == reports.Inapplicable && (r.Obstacle == reports.ObstacleSetting || r.Obstacle == reports.ObstacleNoAdministrator) {
			reasons[r.Check] = exclusion{r.Obstacle, r.Reason}
		}
	}
	exclude(all, reasons)
	recordedReach(log).adapt(all)
	if lackedAdministrator(log) {
		doubtHiddenSwitches(all)
	}
}

func exclude(all []Suite, reasons map[string]exclusion) {
	for _, suite := range all {
		for i := range suite.Checks {
			if check := &suite.Checks[i]; check.Rule.Applies && reasons[check.ID].reason != "" {
				check.Rule.Applies = false
				check.Rule.NotApplicableReason = reasons[check.ID].reason
				check.Rule.Obstacle = reasons[check.ID].obstacle
			}
		}
	}
}

// settingStatements names the settings that differ from the defaults.
func settingStatements(settings fixtures.Settings) []reports.Statement {
	var changed []string
	if settings.FunctionMode != "" {
		changed = append(changed, fixtures.FunctionMode+"="+settings.FunctionMode)
	}
	for _, name := range slices.Sorted(maps.Keys(settings.Changed)) {
		changed = append(changed, name+"="+settings.Changed[name])
	}
	if len(changed) == 0 {
		return nil
	}
	return []reports.Statement{{
		Topic: "settings", Kind: reports.StatementWarning, Details: changed,
		Text: "The server has other settings than the defaults. Requirements that only hold for the defaults were not tested.",
	}}
}
