package plan

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// Action is what the user does with a line.
type Action string

// The actions.
const (
	Add    Action = "add"
	Change Action = "change"
	Remove Action = "remove"
)

// Edit is a change that a file of the user needs. It has no value from that file apart from names, ports and the image.
type Edit struct {
	deployment.Position
	Action Action `json:"action"`
	// Name is the setting or the key.
	Name string `json:"name"`
	// Text is the new line. Angle brackets describe what the user must fill in.
	Text string `json:"text,omitempty"`
	// IsAutomatic is true if the runbook for unpacked releases makes the change in its copy of the file.
	IsAutomatic bool `json:"automatic,omitempty"`
}

// withEdits adds edits, apart from a second edit of the same setting.
func withEdits(all, more []Edit) []Edit {
	for _, e := range more {
		if !slices.ContainsFunc(all, func(other Edit) bool { return other.Position == e.Position && other.Name == e.Name }) {
			all = append(all, e)
		}
	}
	return all
}

// wanted describes a valid value of a property or a variable.
func (u transition) wanted(name string) string {
	row, _ := upgradefacts.FindVariable(name, u.to.inTable())
	reading, _ := row.In(u.to.inTable())

	switch {
	case row.Topic == "basedir":
		return reading.Default
	case reading.Takes == "":
		return "<your value, the same on every node>"
	}
	return "<" + reading.Expected() + ">"
}

// editKey is for a key of the service or the container.
func (u transition) editKey(action Action, key, name, line string) []Edit {
	return []Edit{{Position: u.after.Node.KeyPosition(key), Action: action, Name: name, Text: line}}
}

func (u transition) editImage() (edits []Edit) {
	if !u.isDefined() || (u.first && u.after.Node.Version() == u.to.Exact()) {
		return nil
	}

	n := u.after.Node
	if n.IsBuilt {
		at := deployment.Position{File: "the Dockerfile of " + n.Name}
		edits = []Edit{{Position: at, Action: Change, Name: "FROM", Text: "FROM " + deployment.ImageOf(n.Image, u.to.Exact())}}
	}
	if n.Definition.Image != "" {
		edits = append(edits, u.editKey(Change, "image", "image", "image: "+deployment.ImageOf(n.Definition.Image, u.to.Exact()))...)
	}
	return edits
}

// editOptions adds the options with which containers can join a cluster of 1.x.
func (u transition) editOptions() []Edit {
	if !u.isDefined() || u.cluster() == no || !release.Is1x(u.from.Exact()) || release.Is1x(u.to.Exact()) {
		return nil
	}

	options := strings.Fields(upgradefacts.OptionsToLeave1x)
	if upgradefacts.NeedsFrom1xProperty(u.to.Exact()) {
		options = append(options, "-D"+upgradefacts.From1xProperty+"=true")
	}

	present := strings.Fields(u.after.Node.Variables["JAVA_OPT"].Text)
	options = slices.DeleteFunc(options, func(option string) bool { return slices.Contains(present, option) })
	if len(options) == 0 {
		return nil
	}

	if len(present) > 0 {
		options = slices.Insert(options, 0, "<its value>")
	}
	return u.setVariable("JAVA_OPT", strings.Join(options, " "))
}

func (u transition) setVariable(name, value string) []Edit {
	at, format := u.after.Node.VariablePosition(name)
	e := Edit{Position: at, Action: Add, Name: name, Text: fmt.Sprintf(format, name, value)}
	if v, isSet := u.after.Node.Variables[name]; isSet && !v.IsImplicit {
		e.Action = Change
	}
	return []Edit{e}
}

var variableName = regexp.MustCompile(`^[A-Z][A-Z\d_]*$`)

// set returns the edit that gives a value to a variable or a property, in the source that decides it.
func (u transition) set(name, value string) []Edit {
	if u.Home == nil {
		return nil
	}
	if variable := u.settingName(name); variableName.MatchString(variable) {
		return u.setVariable(variable, value)
	}

	n := u.after.Node
	e := Edit{Action: Change, Name: name, Text: name + "=" + value}

	switch v := u.after.Value(name); {
	case v.Origin > deployment.FromImage && !u.drops(v.Place):
		e.Position = u.positionOf(v)
	case n.HasImageProperties(): // Spring takes the variable A_B for the property a.b
		return u.setVariable(strings.ToUpper(strings.NewReplacer(".", "_", "-", "_").Replace(name)), value)
	default:
		e.Action = Add
		e.Position = n.SettingPosition(deployment.MainFile, name)
	}
	return []Edit{e}
}

func (u transition) positionOf(v deployment.Value) (at deployment.Position) {
	n := u.after.Node
	_, isInVariable := n.Variables[v.Place]

	switch {
	case v.Origin == deployment.FromVariable:
		at, _ = n.VariablePosition(v.Name)
	case isInVariable:
		at, _ = n.VariablePosition(v.Place)
		at.Within = "one option in " + v.Place
	default:
		at = n.SettingPosition(v.Place, v.Name)
	}
	return at
}

func (u transition) remove(name string) Edit {
	return Edit{Position: u.positionOf(u.after.Value(name)), Action: Remove, Name: name}
}

func valueOfOther(name string) string { return "<the value of " + name + ">" }

// editsFor returns the edits that end the concern about a setting.
func (u transition) editsFor(s Setting) []Edit {
	if u.Home == nil {
		return nil
	}

	row, _ := upgradefacts.FindVariable(s.Name, u.to.inTable())
	name := s.Name
	if row.Renamed.IsBetween("", u.to.inTable()) && row.Renamed.Old != upgradefacts.OldIsRead {
		name = row.Renamed.To
	}

	switch {
	case s.concern == isRefused || s.concern == failsLater:
		return u.set(name, u.wanted(name))
	case s.concern == hasFatalName && u.property(name).isChosen:
		return []Edit{u.remove(s.Name)}
	case u.drops(s.File) || slices.Contains([]concern{hasOldName, hasVitalOldName, hasFatalName, isOverridden}, s.concern):
		return append(u.set(name, valueOfOther(s.Name)), u.remove(s.Name))
	}
	return nil
}
