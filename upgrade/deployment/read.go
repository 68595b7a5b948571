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

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

const (
	expectedHome = "expected the directory of a Nacos server, or its unit of systemd, a Compose file, a Kubernetes manifest or a file of variables for it"
	// maxDefinition limits a Compose file or a manifest.
	maxDefinition = 8 * inputfile.MiB
)

// Read returns the servers of a folder, a Compose file, a Kubernetes manifest or a file of variables. There is at least one.
func Read(path string) ([]*Node, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return nil, fmt.Errorf("%s: %w", expectedHome, err)
	case isUnit(path) && !info.IsDir():
		return readUnit(path, "")
	case !info.IsDir():
		return readFile(path)
	}

	var nodes []*Node
	if !isDistribution(path) {
		nodes, err = readDefinitions(path)
	}
	if len(nodes) > 0 {
		nodes[0].OtherFiles = append(nodes[0].OtherFiles, unusedFiles(path, nodes)...)
		return nodes, nil
	}

	// The folder may still have properties or variables. Its definitions are then listed as not read.
	node, folderErr := ReadFolder(path)
	switch {
	case folderErr == nil:
		return []*Node{node}, nil
	case err != nil:
		return nil, err
	}
	return nil, folderErr
}

// ReadAll is Read for one path. It merges several Compose files as Compose does, and applies several manifests one after the other.
// It also takes a folder with its unit of systemd.
func ReadAll(paths []string) (nodes []*Node, err error) {
	if len(paths) == 1 {
		return Read(paths[0])
	}

	if at := slices.IndexFunc(paths, isUnit); at >= 0 && len(paths) == 2 {
		return readUnit(paths[at], paths[1-at])
	}

	const expected = "expected only Compose files or only manifests to merge"
	var files []types.ConfigFile
	var all objects

	for _, path := range paths {
		content, err := readText(path, maxDefinition)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", expected, err)
		}

		var more objects
		switch {
		case composePart.MatchString(content) && len(all) == 0:
			path, err = filepath.Abs(path)
			files = append(files, types.ConfigFile{Filename: path, Content: []byte(content)})
		case manifestText.MatchString(content) && len(files) == 0:
			more, err = parseObjects(path, content)
			all = all.with(more)
		default:
			err = fmt.Errorf("%s, found %s: check it separately", expected, path)
		}
		if err != nil {
			return nil, err
		}
	}

	nodes = all.nodes()
	if len(files) > 0 {
		nodes, err = readMerged(files)
	}
	if err == nil && len(nodes) == 0 {
		err = noServerIn(strings.Join(paths, ", "))
	}
	return nodes, err
}

// unusedFiles returns the properties and variables of Nacos in a folder that no container gets. Their paths begin with a dot, which
// tells them from the files inside a container.
func unusedFiles(dir string, nodes []*Node) (names []string) {
	for _, name := range findSettingsFiles(os.DirFS(dir), ".") {
		path, _ := filepath.Abs(filepath.Join(dir, name)) // after an error, the file counts as unused
		isUsed := name == ".env" || slices.ContainsFunc(nodes, func(n *Node) bool { return slices.Contains(n.hostFiles, path) })
		hasSettings := serverFile.MatchString(name) || filepath.Ext(name) == ".properties" || readLooseVariables(path) != nil
		if hasSettings && !isUsed {
			names = append(names, "./"+name)
		}
	}
	return names
}

func exists(parts ...string) bool {
	_, err := os.Stat(filepath.Join(parts...))
	return err == nil
}

func isDistribution(dir string) bool {
	return exists(dir, MainFile) && (exists(dir, startScript) || exists(dir, "target", "nacos-server.jar"))
}

// readText reads a file that another file names. It refuses a pipe or a device, which could block.
func readText(path string, limit int64) (string, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return "", fmt.Errorf("%s: expected a regular file", path)
	}

	content, err := inputfile.Read(path, limit)
	if err != nil {
		return "", err
	}
	return decode(path, string(content))
}

var (
	// composeText matches the keys at the top of YAML or JSON. firstFormat matches a service of a file without the key "services".
	composeText    = regexp.MustCompile(`(?m)^(services|include)\s*:|\A\s*\{(?s:.*)"services"\s*:\s*\{`)
	composePart    = regexp.MustCompile(composeText.String() + `|^(volumes|networks|configs|secrets)\s*:`)
	firstFormat    = regexp.MustCompile(`(?m)^\s+image:.*nacos`)
	hasServiceKeys = regexp.MustCompile(`(?m)^\s+(environment|env_file):`)
	manifestText   = regexp.MustCompile(`(?m)^\s*(- )?kind\s*:\s*["']?[A-Z]|"kind"\s*:`)
	yamlName       = regexp.MustCompile(`(?i)\.(ya?ml|json)$`)
)

func isCompose(text string) bool {
	return composeText.MatchString(text) || (firstFormat.MatchString(text) && !manifestText.MatchString(text) && hasServiceKeys.MatchString(text))
}

func readFile(path string) (nodes []*Node, err error) {
	wrongFile := fmt.Errorf("%s, found the file %s: name the folder that contains conf; unpack an archive first", expectedHome, path)

	content, err := inputfile.Read(path, maxDefinition)
	if err != nil {
		return nil, errors.Join(wrongFile, err)
	}
	text, err := decode(path, string(content))

	switch {
	case err != nil:
		return nil, wrongFile
	case isCompose(text):
		nodes, err = readCompose(path, text)
	case manifestText.MatchString(text):
		nodes, err = readManifest(path, text)
	case len(text) <= spring.MaxFile && filepath.Ext(path) != ".properties" && hasImageVariables(parseLooseVariables(text)):
		n := NewNode()
		n.IsContainer = true
		n.addVariables(filepath.Base(path), parseLooseVariables(text))
		return []*Node{n}, nil
	default:
		return nil, wrongFile
	}

	if err == nil && len(nodes) == 0 {
		err = noServerIn(path)
	}
	return nodes, err
}

func noServerIn(path string) error {
	return fmt.Errorf("%s: expected a container of Nacos, such as nacos/nacos-server, found none: %s", path, renderAdvice)
}

const renderAdvice = "for a chart or an operator, name the output of helm template, or of kubectl get statefulset,configmap,service -o yaml"

// readDefinitions takes the Compose file that Compose would take, or else the only deployment in the folder.
func readDefinitions(dir string) ([]*Node, error) {
	if nodes, err := readDefaultCompose(dir); err != nil || len(nodes) > 0 {
		return nodes, err
	}
	if exists(dir, "Chart.yaml") {
		return nil, fmt.Errorf("expected a manifest in %s, found a chart: name the output of helm template", dir)
	}

	var candidates []string
	var nodes []*Node
	var failure error
	var all objects

	for _, name := range findSettingsFiles(os.DirFS(dir), ".") {
		if !yamlName.MatchString(name) {
			continue
		}
		path := filepath.Join(dir, name)
		text, err := readText(path, maxDefinition)

		var services []*Node
		var parsed objects
		if isCompose(text) {
			services, err = readCompose(path, text)
		} else if manifestText.MatchString(text) {
			parsed, err = parseObjects(path, text)
		}

		if err != nil && firstFormat.MatchString(text) { // this file may be the deployment that the user means
			return nil, err
		}
		if failure == nil && strings.Contains(text, "nacos") {
			failure = err
		}
		if len(services)+len(parsed.nodes()) > 0 {
			candidates = append(candidates, name)
		}
		nodes = append(nodes, services...)
		all = append(all, parsed...)
	}

	pods := all.nodes()
	switch {
	case len(candidates) == 0:
		return nil, failure
	case len(candidates) > 1 && (len(nodes) > 0 || !isOneCluster(pods)):
		return nil, fmt.Errorf("expected one deployment of Nacos in %s, found several: name one of %s", dir, plaintext.List(candidates, ", ", 10))
	}
	return append(nodes, pods...), nil
}

// isOneCluster reports whether workloads with different names list the same members.
func isOneCluster(nodes []*Node) bool {
	members := nodes[0].Variables["NACOS_SERVERS"].Text
	return members != "" && !slices.ContainsFunc(nodes[1:], func(n *Node) bool {
		return n.Name == nodes[0].Name || n.Variables["NACOS_SERVERS"].Text != members
	})
}

var lineNumber = regexp.MustCompile(`(?:\bline\s|\bL|:)(\d{1,6})[:,.]`)

// syntaxError keeps only the line of a parser's message, which can quote a secret.
func syntaxError(path, expected, advice string, cause error) error {
	if missing, isOfFile := errors.AsType[*fs.PathError](cause); isOfFile {
		return fmt.Errorf("%s: expected the file %s: %w", path, printable(missing.Path), missing.Err)
	}

	if found := lineNumber.FindStringSubmatch(cause.Error()); found != nil {
		path += ":" + found[1]
	}
	return fmt.Errorf("%s: expected %s, found a mistake: %s", path, expected, advice)
}
