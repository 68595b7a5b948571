package requirements

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"
)

//go:embed *.yaml client/*.yaml
var files embed.FS

// Area is a group of requirements.
type Area struct {
	// Name is the area as in ids and selections: "heartbeat".
	Name string
	// About introduces the area to readers.
	About        string
	Requirements []Requirement

	ofClients  bool
	tolerances []Tolerance
}

// Requirement is one rule. Ids are never reused or renumbered.
type Requirement struct {
	// Section is the title of the section that begins with this requirement, empty within a section.
	Section     string
	ID          string
	Description string
	// Violation says what is wrong with a server that does not meet the requirement.
	Violation string
	// withoutAPI is what clients get from a release that lacks the API, if they notice the difference.
	withoutAPI string
	// Level is MUST, SHOULD or MAY.
	Level string
	Tier  Tier
	// Sources are the documents, code and measurements that the rule comes from.
	Sources []string
	// Lines holds the value of every release line.
	Lines map[string]Value
	// Releases holds the value of every known release, by version.
	Releases map[string]Value
	// Checks are the ids of the checks for this requirement.
	Checks []string
	// NotTested is the reason why there are no checks.
	NotTested string
	// Assumes are the names of settings. The requirement does not apply to a server on which one differs from its default.
	Assumes []string
	// Defects are what released servers do wrong.
	Defects []Defect
	// Imprecise is what texts about Nacos say instead, nil if they agree.
	Imprecise *Imprecision
}

// Imprecision is a statement of the documentation of Nacos, or of articles about it, beside what servers do.
type Imprecision struct {
	Statement string `yaml:"statement"`
	Servers   string `yaml:"servers"`
}

// Value is what a requirement means for one line. Exactly one of Expected, NotApplicable and NotTested is set.
type Value struct {
	// Expected describes the expected behaviour, with the times of the window.
	Expected string
	// Window is the time of the expected change.
	Window Window
	// Values are further values that differ between lines: "status", "text". In texts, {grouped} stands for the grouped name
	// of the service in the scenario, {param} and {value} for the rejected parameter.
	Values map[string]string
	// ExceptChecks are the checks that do not apply to the line, as Expected explains.
	ExceptChecks []string
	// NotApplicable is the reason why the requirement does not apply, for example what servers of the line do instead.
	NotApplicable string
	// LacksAPI is true if the requirement does not apply because the release serves none of its APIs by default.
	LacksAPI bool
	// NotTested is the reason why the requirement is not tested on the line.
	NotTested string
	// Unconfirmed is true if only documents give the value: no recorded release has it.
	Unconfirmed bool
	// InCluster is the value on a node of a cluster, nil if that is the same.
	InCluster *Value
}

// catalogue is the whole embedded catalogue.
type catalogue struct {
	areas, clientAreas []Area
	pages              []Page
	tolerances         []Tolerance
}

var embedded = sync.OnceValues(func() (catalogue, error) { return load(files) })

// Load returns the requirements for servers. It reads the embedded catalogue once. The result must not be changed.
func Load() ([]Area, error) {
	c, err := embedded()
	return c.areas, err
}

// LoadForClients returns the requirements for client libraries. The result must not be changed.
func LoadForClients() ([]Area, error) {
	c, err := embedded()
	return c.clientAreas, err
}

// Find returns the requirement for servers with an id.
func Find(id string) (Requirement, error) {
	areas, err := Load()
	if err != nil {
		return Requirement{}, err
	}
	for _, area := range areas {
		for _, r := range area.Requirements {
			if r.ID == id {
				return r, nil
			}
		}
	}
	return Requirement{}, fmt.Errorf("expected the id of a requirement, found %q", id)
}

// LoadSpecification returns the rules of the official specification, with the requirements that cite them.
func LoadSpecification() ([]Page, error) {
	c, err := embedded()
	return c.pages, err
}

func load(from fs.FS) (catalogue, error) {
	names, err := fs.Glob(from, "*.yaml")
	clientNames, clientErr := fs.Glob(from, clientFolder+"/*.yaml")
	if err := errors.Join(err, clientErr); err != nil {
		return catalogue{}, fmt.Errorf("list the catalogue: %w", err)
	}
	var c catalogue
	var problems []error
	for _, name := range names {
		switch name {
		case specificationFile: // it needs all areas, and is read after them
		case divergencesFile:
			tolerances, err := readDivergences(from)
			c.tolerances = append(c.tolerances, tolerances...)
			problems = append(problems, err)
		default:
			area, err := readArea(from, name)
			c.areas = append(c.areas, area)
			c.tolerances = append(c.tolerances, area.tolerances...)
			problems = append(problems, err)
		}
	}
	for _, name := range clientNames {
		area, err := readArea(from, name)
		c.clientAreas = append(c.clientAreas, area)
		problems = append(problems, err)
	}
	problems = append(problems, checkDefectIDs(c.areas))
	err = errors.Join(problems...)
	if err == nil {
		c.pages, err = readSpecification(from, slices.Concat(c.areas, c.clientAreas))
	}
	if err != nil {
		return catalogue{}, fmt.Errorf("the catalogue of requirements is not valid:\n%w", err)
	}
	return c, nil
}
