package requirements

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// areaFile is the YAML file of an area.
type areaFile struct {
	// Area is the name of the file without .yaml.
	Area  string `yaml:"area"`
	About string `yaml:"about"`
	// Variants are the default for requirements without variants.
	Variants []string `yaml:"variants"`
	// Windows are the intervals, by name and line, that several requirements share.
	Windows      map[string]map[string]string `yaml:"windows"`
	Requirements []entry                      `yaml:"requirements"`
	// Tolerated are the exemptions that belong to no defect.
	Tolerated []Tolerance `yaml:"tolerated"`
}

// entry is a requirement. It has either one value for all lines (expected, window, values) or a value for each line or release
// that differs from the one before it (lines). A line stands for its first release there.
type entry struct {
	// Section begins a section of the generated page with this title.
	Section string `yaml:"section"`
	ID      string `yaml:"id"`
	// Description is a sentence with must, should or may, which is the level of the requirement.
	Description string `yaml:"description"`
	// Violation is the headline of a failure: "Anybody can create users".
	Violation string `yaml:"violation"`
	// WithoutAPI makes the arrival of the API a change: it says what clients got from the older APIs.
	WithoutAPI string            `yaml:"withoutAPI"`
	Expected   string            `yaml:"expected"`
	Window     string            `yaml:"window"`
	Values     map[string]string `yaml:"values"`

	Lines map[string]lineEntry `yaml:"lines"`
	// InCluster has the values that differ on a node of a cluster, in the format of Lines. Each has an expected text; it keeps the
	// window and the values of the single server unless it has its own.
	InCluster map[string]lineEntry `yaml:"inCluster"`
	// Variants end the ids of the checks: "v1" stands for the check naming.heartbeat.default-interval.v1.
	Variants []string `yaml:"variants"`
	// NotTested is the reason for having no checks.
	NotTested string `yaml:"notTested"`
	// Tier is core if clients depend on the requirement, strict if only exact texts or formats are at stake, and otherwise
	// empty, which means complete.
	Tier string `yaml:"tier"`
	// Assumes are settings of the server that must have their defaults; see fixtures.SettingNames.
	Assumes []string `yaml:"assumes"`
	// Defects are what released servers do wrong.
	Defects []defectEntry `yaml:"defects"`
	// Imprecise is what texts about Nacos say instead.
	Imprecise *Imprecision `yaml:"imprecise"`
	// Sources are free text. "nacos 2.5.1 naming/misc/SwitchDomain.java:47" is a line in the source code of Nacos.
	Sources []string `yaml:"sources"`
}

// lineEntry is the value of a line or release, and of those after it up to the next entry.
type lineEntry struct {
	// Expected contains {window} where there is a window: "unhealthy {window} after the last heartbeat".
	Expected string `yaml:"expected"`
	// Window is an interval such as "(15s, 20.6s]", or the name of one.
	Window string            `yaml:"window"`
	Values map[string]string `yaml:"values"`
	// ExceptChecks are variants.
	ExceptChecks  []string `yaml:"exceptChecks"`
	NotApplicable string   `yaml:"notApplicable"`
	NotTested     string   `yaml:"notTested"`
}

// defectEntry is a defect of released servers.
type defectEntry struct {
	// ID is new in the whole catalogue: "lists-rejected-after-empty-group".
	ID string `yaml:"id"`
	// Versions are lines ("2.5"), releases ("2.5.1") or ranges of them ("2.2.0..2.3.2", "2.4.0..").
	Versions []string `yaml:"versions"`
	// FixUnknown is true if the releases after the last one were not examined for the defect.
	FixUnknown bool `yaml:"fixUnknown"`
	// FixSource begins the sentence "… that 3.2.4 fixes it", as in "The manual says". A fix in a release that was not recorded needs it.
	FixSource string `yaml:"fixSource"`
	// Only are the conditions that a deployment with the defect meets; see Condition.
	Only []Condition `yaml:"only"`
	// Severe is true if the checks can fail with open access, or with data that a read lacks. Otherwise the defect excuses neither.
	Severe bool `yaml:"severe"`
	// Chaos has the rules by which the defect excuses violations of chaos runs, and Scenario names a scenario that can show it.
	Chaos    []chaosRule `yaml:"chaos"`
	Scenario string      `yaml:"scenario"`
	// Exemptions are the keys sweep and explore, which say how the defect shows there.
	Exemptions Exemptions `yaml:",inline"`
	// Workaround says what an operator can do without another release.
	Workaround string `yaml:"workaround"`
	// SimulatedIn are the lines whose reference server has the defect. By default these are the lines that have it to their end.
	SimulatedIn []string `yaml:"simulatedIn"`
	// Effect is a sentence about what users notice.
	Effect string `yaml:"effect"`
	// Checks are the variants that fail on these versions; on a whole line, they run only with --defects. There are none if the
	// requirement accepts the defect.
	Checks []string `yaml:"checks"`
	// AlsoFails are the ids of checks of other requirements that the defect makes fail.
	AlsoFails []string `yaml:"alsoFails"`
	// Sources are those of the requirement if there are none.
	Sources []string `yaml:"sources"`
}

// problems collects the errors in a file.
type problems struct {
	where string
	all   []error
}

func (p *problems) add(format string, args ...any) {
	p.all = append(p.all, fmt.Errorf("%s: %s", p.where, fmt.Sprintf(format, args...)))
}

func readArea(from fs.FS, name string) (Area, error) {
	var f areaFile
	if err := yamlfile.ReadEmbedded(from, name, &f); err != nil {
		return Area{}, err
	}
	p := &problems{where: name}
	if want := strings.TrimSuffix(path.Base(name), ".yaml"); f.Area != want {
		p.add("area: expected %q, the name of the file, found %q", want, f.Area)
	}
	named := f.windows(p)
	area := Area{Name: f.Area, About: strings.TrimSpace(f.About), ofClients: path.Dir(name) == clientFolder}
	area.tolerances = f.Tolerated
	checkTolerances(f.Tolerated, p)
	prefix := checkid.Prefix(f.Area)
	if area.ofClients {
		prefix = ClientPrefix + f.Area + "."
	}
	seen := map[string]bool{}
	for _, e := range f.Requirements {
		p.where = name + ": " + e.ID
		if !strings.HasPrefix(e.ID, prefix) {
			p.add("id: expected one that starts with %q, found %q", prefix, e.ID)
		}
		if seen[e.ID] {
			p.add("id: expected a new one, found it twice")
		}
		seen[e.ID] = true
		if e.Variants == nil && e.NotTested == "" {
			e.Variants = f.Variants
		}
		area.Requirements = append(area.Requirements, e.requirement(named, p))
	}
	return area, errors.Join(p.all...)
}

func (f areaFile) windows(p *problems) windows {
	all := windows{}
	for name, byLine := range f.Windows {
		all[name] = map[string]Window{}
		for line, text := range byLine {
			w, valid := parseWindow(text)
			if !valid {
				p.add(`window %s: line %s: expected an interval such as "(15s, 20.6s]", found %q`, name, line, text)
			}
			all[name][line] = w
		}
		checkLines(byLine, "window "+name, p)
	}
	return all
}

func (e entry) requirement(named windows, p *problems) Requirement {
	r := Requirement{Section: e.Section, ID: e.ID, Description: e.Description, Level: levelOf(e.Description), NotTested: e.NotTested}
	r.Violation = e.Violation
	r.withoutAPI = e.WithoutAPI
	if r.Level == "" {
		p.add("description: expected a sentence with either must, should or may, found %q", e.Description)
	}
	if len(e.Sources) == 0 {
		p.add("sources: expected at least one, found none")
	}
	r.Sources = expandSources(e.Sources, p)
	switch {
	case len(e.Variants) == 0 && e.NotTested == "":
		p.add("expected variants, or in notTested the reason for having no checks, found neither")
	case len(e.Variants) > 0 && e.NotTested != "":
		p.add("expected variants or notTested, found both")
	}
	variants := expand(e.Variants)
	apiVariants := variants
	if r.isForClients() {
		variants = e.Variants
		apiVariants = nil
	}
	for _, variant := range variants {
		if id := e.ID + "." + variant; slices.Contains(r.Checks, id) {
			p.add("variants: expected each once, found %s twice", variant)
		} else {
			r.Checks = append(r.Checks, id)
		}
	}
	r.Releases = e.values(apiVariants, named, p)
	r.Lines = map[string]Value{}
	for _, line := range release.Lines() {
		r.Lines[line] = r.On(line)
	}
	r.Tier = cmp.Or(Tier(e.Tier), Complete)
	if !slices.Contains(Tiers, r.Tier) || e.Tier == string(Complete) {
		p.add("tier: expected core, strict or none, which means complete, found %q", e.Tier)
	}
	if r.Imprecise = e.Imprecise; r.Imprecise != nil && (r.Imprecise.Statement == "" || r.Imprecise.Servers == "") {
		p.add("imprecise: expected statement and servers, found %+v", *r.Imprecise)
	}
	r.Assumes = e.Assumes
	for _, setting := range e.Assumes {
		if !slices.Contains(fixtures.SettingNames(), setting) {
			p.add("assumes: expected some of %s, found %q", strings.Join(fixtures.SettingNames(), ", "), setting)
		}
	}
	for _, defect := range e.Defects {
		r.Defects = append(r.Defects, defect.defect(r, variants, p))
	}
	return r
}

// verbsOfLevels returns each "must", "should" and "may" of a sentence.
func verbsOfLevels(sentence string) []string {
	words := strings.FieldsFunc(sentence, func(r rune) bool { return !unicode.IsLetter(r) })
	return slices.DeleteFunc(words, func(word string) bool { return word != "must" && word != "should" && word != "may" })
}

// levelOf returns the level for the verb of a description, empty if it has no verb or different verbs.
func levelOf(description string) string {
	verbs := verbsOfLevels(description)
	slices.Sort(verbs)
	if verbs = slices.Compact(verbs); len(verbs) != 1 {
		return ""
	}
	return strings.ToUpper(verbs[0])
}
