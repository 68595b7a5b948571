package deployment

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

const startScript = "bin/startup.sh"

// serverFile matches the files of settings that a server can read, below its folder.
var serverFile = regexp.MustCompile(`^(conf/(application(-[^/]+)?\.(properties|ya?ml)|cluster\.conf)|init\.d/custom\.properties)$`)

var serverFolders = []string{"data", "logs", "plugins"}

// ReadFolder reads the folder of a server. It needs conf/application.properties, or files with the variables of a container.
func ReadFolder(dir string) (*Node, error) {
	n := NewNode()
	for _, name := range serverFolders {
		n.Folders[name] = filepath.Join(dir, name)
	}

	text, mainErr := readText(filepath.Join(dir, MainFile), spring.MaxFile)
	if mainErr == nil {
		mainErr = n.AddFile(MainFile, text)
	}

	environments := map[string]map[string]string{}
	for _, name := range findSettingsFiles(os.DirFS(dir), ".") {
		switch variables := readLooseVariables(filepath.Join(dir, name)); {
		case name == MainFile:
		case serverFile.MatchString(name):
			n.addHostFile(name, filepath.Join(dir, name), name)
		case variables != nil:
			environments[name] = variables
		default:
			n.OtherFiles = append(n.OtherFiles, name)
		}
	}

	// A container may mount properties from another place.
	hasOtherMain := slices.ContainsFunc(n.OtherFiles, func(name string) bool { return filepath.Base(name) == filepath.Base(MainFile) })
	if mainErr != nil && (!errors.Is(mainErr, fs.ErrNotExist) || len(environments) == 0 || hasOtherMain) {
		return nil, fmt.Errorf("%s: %w", expectedHome, mainErr)
	}

	n.addAlternatives(environments)
	n.readTraces(dir)
	if len(environments) > 0 && !isDistribution(dir) && n.needsImage() {
		n.becomeContainer()
	} else {
		n.readStartScripts(dir)
	}

	if isDistribution(dir) {
		n.Definition.Dir, _ = filepath.Abs(dir) // without it, a runbook has an example
	}
	return n, nil
}

// needsImage reports whether the settings make sense only in a container. That holds if the node has no properties, or has a variable
// of Nacos that only the script of the image would read, and neither startup.sh nor Spring.
func (n *Node) needsImage() bool {
	s := n.At(upgradefacts.UsualVersion)
	read := []string{"JAVA_OPT", "JAVA_OPT_EXT"}
	for _, property := range s.AllNames() {
		read = append(read, s.Value(property).Variables...)
	}

	for name := range n.Variables {
		if _, isKnown := upgradefacts.FindSetting(name); isKnown && !slices.Contains(read, name) {
			return true
		}
	}
	return len(n.files[MainFile].properties) == 0
}

// becomeContainer makes the node a container, because its folder has files with the variables of an image.
func (n *Node) becomeContainer() {
	n.IsContainer = true
	if len(n.files[MainFile].properties) == 0 {
		delete(n.files, MainFile)
	}

	if at := slices.IndexFunc(n.OtherFiles, definitionFile.MatchString); at >= 0 && n.HasImageProperties() {
		n.moreVariables = append(n.moreVariables, "the variables in "+n.OtherFiles[at])
	}
}

// readTraces infers the mode and the storage from the files that a server has left.
func (n *Node) readTraces(dir string) {
	hasDerby := exists(dir, "data", "derby-data")
	isReplicated := exists(dir, "data", "protocol", "raft", "nacos_config")

	// Derby's folder alone does not prove embedded storage, because that folder stays behind after a move to an external database. If
	// a cluster also names a database, only the Raft group for configurations proves it: Nacos creates that group only with embedded
	// storage.
	if isReplicated || (hasDerby && (n.members == "" || !n.At(upgradefacts.UsualVersion).NamesDatabase())) {
		n.Storage = Embedded
	}

	if n.members != "" || isReplicated {
		n.Mode = Cluster
	} else if hasDerby {
		n.Mode = Standalone
	}
}

var (
	// startsStandalone and startsEmbedded match a call of the official script, or its edited defaults.
	startsStandalone = regexp.MustCompile(`(?m)^[^#\n]*\bstartup\.sh.*\s-m\s+standalone|^export\s+MODE=["']?standalone`)
	startsEmbedded   = regexp.MustCompile(`(?m)^[^#\n]*\bstartup\.sh.*\s-p\s+embedded|^export\s+EMBEDDED_STORAGE=["']?embedded`)
	// fixedOptions matches the options that the start script always adds. The script indents the lines inside its conditions, so those
	// lines do not match.
	fixedOptions = regexp.MustCompile(`(?m)^JAVA_OPT="\$\{?JAVA_OPT\}?\s([^"$]*)"`)
)

// readStartScripts reads what operators usually change in the start script, and the units of systemd in the folder.
func (n *Node) readStartScripts(dir string) {
	script, _ := readText(filepath.Join(dir, startScript), spring.MaxFile) // a copy of the folder may lack the script
	n.addStartOptions(script)

	n.OtherFiles = slices.DeleteFunc(n.OtherFiles, func(name string) bool {
		if !isUnit(name) {
			return false
		}

		text, _ := readText(filepath.Join(dir, name), spring.MaxFile) // the file then counts as not read
		startsServer := strings.Contains(text, "startup.sh") || strings.Contains(text, "nacos-server.jar")
		if startsServer {
			n.addUnit(name, text)
		}
		return startsServer
	})
}

func (n *Node) addStartOptions(script string) {
	if startsStandalone.MatchString(script) {
		n.Arguments = append(n.Arguments, "-D"+standaloneOption+"=true")
	}
	if startsEmbedded.MatchString(script) {
		n.Arguments = append(n.Arguments, "-D"+embeddedOption+"=true")
	}

	for _, found := range fixedOptions.FindAllStringSubmatch(script, -1) {
		n.Arguments = append(n.Arguments, strings.Fields(found[1])...)
	}
}

var (
	// settingsFile matches the usual endings, all files in the folders for settings, and the rules that limit connections and requests.
	settingsFile = regexp.MustCompile(`(?i)\.(properties|ya?ml|env|conf|cfg|ini|xml|json|toml|service)$|(^|/)dockerfile$|` +
		`^(conf|config|init\.d|env|bin|data/(loader|tps|connection))/`)
	// definitionFile matches the files that can give a container more variables.
	definitionFile = regexp.MustCompile(`(?i)(\.ya?ml|dockerfile)$`)
	// noSettingsFile matches what a distribution has in those folders besides settings.
	noSettingsFile = regexp.MustCompile(`\.(sql|example|log|out|jar)$|^bin/(startup|shutdown)\.|^conf/(announcement|console-guide)`)
	// noSettingsFolder matches what a server writes, and hidden folders, such as those of Git and of a mounted ConfigMap.
	noSettingsFolder = regexp.MustCompile(`(^|/)(\.[^/]+|logs|work)$|^data/`)
	limitsFolder     = regexp.MustCompile(`^data/(loader|tps|connection)$`)
)

// findSettingsFiles returns the files below a folder that can have settings, and the folders that it cannot read. It follows links.
func findSettingsFiles(home fs.FS, folder string) (names []string) {
	const deepest = 3
	entries, err := fs.ReadDir(home, folder)
	if err != nil {
		return []string{folder}
	}

	for _, entry := range entries {
		name := strings.TrimPrefix(folder+"/"+entry.Name(), "./")
		info, err := fs.Stat(home, name)
		isFolder := err == nil && info.IsDir()
		switch {
		case !isFolder && settingsFile.MatchString(name) && !noSettingsFile.MatchString(name):
			names = append(names, name)
		case isFolder && strings.Count(name, "/") < deepest && (!noSettingsFolder.MatchString(name) || limitsFolder.MatchString(name)):
			names = append(names, findSettingsFiles(home, name)...)
		}
	}

	return names
}
