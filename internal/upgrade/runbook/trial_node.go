package runbook

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

const maxRecords = 32 * inputfile.MiB

// sources are the variables of a server, and its files by their paths in its folder.
type sources struct{ variables, files map[string]string }

func newSources() sources { return sources{map[string]string{}, map[string]string{}} }

// nextNode has the settings that a node will start with after its upgrade.
type nextNode struct {
	sources
	// running has the sources of the old container. usesRunning is true if they replace something that could not be read.
	running     sources
	usesRunning bool
	arguments   []string
	// container is empty outside of Kubernetes.
	container podContainer

	// properties has the deciding value of each setting, with its placeholders.
	properties  spring.Properties
	unreadFiles []string
	// isUsed has the variables that a setting has taken.
	isUsed map[string]bool
}

// readNextNode reads records NAME=VALUE that each end with a zero byte. They are variables, apart from these names:
//
//	@file/PATH              a file of settings
//	@argument               a word of the command line
//	@running                the following variables and files are those of the old container
//	@compose, @statefulset  the definition of the containers, in which @name is the service or the container
//	@object                 a ConfigMap or a Secret
//	@end                    the last record
//
// No error quotes the input, which has secrets.
func readNextNode(in io.Reader, version string) (*nextNode, error) {
	input, err := io.ReadAll(io.LimitReader(in, maxRecords))
	if err != nil || !strings.HasSuffix(string(input), "@end=\x00") {
		return nil, errors.New("expected all settings of the node from a runbook, found only a part")
	}

	n := &nextNode{sources: newSources(), running: newSources(), isUsed: map[string]bool{}}
	current := n.sources
	records := map[string][]string{}
	for record := range strings.SplitSeq(string(input), "\x00") {
		name, value, _ := strings.Cut(record, "=")
		switch {
		case name == "@running":
			current = n.running
		case strings.HasPrefix(name, "@file/"):
			current.files[strings.TrimPrefix(name, "@file/")] = value
		case strings.HasPrefix(name, "@"):
			records[name] = append(records[name], value)
		default:
			current.variables[name] = value
		}
	}

	n.arguments = records["@argument"]
	if err := n.readDefinition(records, version); err != nil {
		return nil, err
	}

	return n, n.merge()
}

// merge follows the precedence of Spring: the main files, the files of profiles, and then what overrides all files.
func (n *nextNode) merge() error {
	n.properties = spring.Properties{}
	if err := errors.Join(n.load(upgrade.CustomProperties), n.load("conf/application.properties")); err != nil {
		return err
	}
	n.override()

	for profile := range strings.SplitSeq(n.value("spring.profiles.active", "default"), ",") {
		if err := n.load("conf/application-" + strings.TrimSpace(profile) + ".properties"); err != nil {
			return err
		}
	}
	n.override()

	for file := range n.files {
		n.unreadFiles = append(n.unreadFiles, path.Base(file))
	}

	return nil
}

// load moves a file, if it exists, into the properties.
func (n *nextNode) load(file string) error {
	text, decodeErr := spring.Decode(file, []byte(n.files[file]))
	settings, parseErr := spring.ParseProperties(file, text+"\n")
	if decodeErr != nil || parseErr != nil {
		return fmt.Errorf("expected properties in %s, found other text: check its encoding and its backslashes", file)
	}

	delete(n.files, file)
	maps.Copy(n.properties, settings)

	return nil
}

// override applies the variables, the properties of Java, and the arguments of Spring, in that order.
func (n *nextNode) override() {
	for _, setting := range upgrade.Settings() {
		if variable, isSet := n.variableOf(setting.Name); isSet && strings.Contains(setting.Name, ".") {
			n.set(setting.Name, n.variables[variable])
			n.isUsed[variable] = true
		}
	}

	words := slices.Concat(n.words("JAVA_TOOL_OPTIONS"), n.words("JDK_JAVA_OPTIONS"), n.arguments)
	jar := slices.Index(append(words, "-jar"), "-jar")
	n.setOptions("-D", slices.Concat(words[:jar], n.words("_JAVA_OPTIONS")))
	n.setOptions("--", words[jar:])
}

func (n *nextNode) words(variable string) []string { return strings.Fields(n.variables[variable]) }

func (n *nextNode) setOptions(prefix string, words []string) {
	for _, word := range words {
		if option, isOption := strings.CutPrefix(word, prefix); isOption {
			name, value, _ := strings.Cut(option, "=")
			n.set(name, value)
		}
	}
}

// set also replaces the other spellings of a name.
func (n *nextNode) set(name, value string) {
	maps.DeleteFunc(n.properties, func(other, _ string) bool { return spring.Canonical(other) == spring.Canonical(name) })
	n.properties[name] = value
}

// variableOf returns the variable that Spring takes for a property.
func (n *nextNode) variableOf(property string) (string, bool) {
	upper := strings.ToUpper(strings.ReplaceAll(property, ".", "_"))
	for _, name := range []string{property, strings.ReplaceAll(upper, "-", "_"), strings.ReplaceAll(upper, "-", "")} {
		if _, isSet := n.variables[name]; isSet {
			return name, true
		}
	}

	return "", false
}

// lookup prefers a variable, unless override has decided between that variable and the command line.
func (n *nextNode) lookup(name string) (string, bool) {
	text, isProperty := n.properties.Lookup(name)
	variable, isVariable := n.variableOf(name)
	_, isKnown := upgrade.FindSetting(name)
	if isVariable && (!isProperty || !isKnown) {
		return n.variables[variable], true
	}

	return text, isProperty
}

// value returns a setting without its placeholders.
func (n *nextNode) value(name, byDefault string) string {
	text, _ := spring.ResolveWith(n.lookup, "${"+name+":"+byDefault+"}")
	return strings.TrimSpace(text)
}
