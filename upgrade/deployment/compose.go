package deployment

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/interpolation"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/tree"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// composeNames are the files that Compose looks for, in its order.
var composeNames = []string{"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"}

// project is the part of a loaded Compose file that concerns Nacos. The type of the Compose library cannot be used, because it refuses
// a marker for an unknown value in a field such as a port.
type project struct {
	Services         map[string]service
	Configs, Secrets map[string]struct{ File, Content string }

	// keys has each service with all its keys.
	keys map[string]map[string]any

	file, dir string
	variables map[string]string
	// hasUnreadVariables is true for a file .env that exists, and could not be read.
	hasUnreadVariables bool
	// needsFileOptions is true if Compose would not find the files by itself.
	needsFileOptions bool
	// hasAddedLine is true for a file in the first format of Compose, which lacks the key "services". That key is added in a line of
	// its own, so the line numbers differ from those of the file.
	hasAddedLine bool

	// awaited has the services whose health another service waits for, and published the outer ports of all services.
	awaited   map[string]bool
	published map[Address]int
}

type service struct {
	Image               string
	Build               *build
	Profiles            []string
	Environment         any
	Entrypoint, Command any
	Healthcheck         struct{ Test, Disable any }
	DependsOn           map[string]struct{ Condition string } `json:"depends_on"`
	ContainerName       any                                   `json:"container_name"`
	NetworkMode         string                                `json:"network_mode"`
	VolumesFrom         []string                              `json:"volumes_from"`
	EnvFiles            []struct {
		Path, Format string
		Required     any
	} `json:"env_file"`
	Ports []struct {
		Target, Published, Protocol any
		HostIP                      string `json:"host_ip"`
	}
	Volumes, Configs, Secrets []struct {
		Type, Source, Target string
		IsReadOnly           any `json:"read_only"`
	}

	User        any
	IsReadOnly  any `json:"read_only"`
	MemoryLimit any `json:"mem_limit"`
	Deploy      struct {
		Resources struct{ Limits struct{ Memory any } }
	}
}

// newProject reads the file .env of a folder.
func newProject(folder string) (*project, error) {
	dir, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}

	p := &project{dir: dir, variables: map[string]string{"PWD": dir}}
	dotEnv, err := readText(filepath.Join(dir, ".env"), spring.MaxFile)
	values := parseVariables(dotEnv, p.variables)
	maps.Copy(p.variables, values)
	p.hasUnreadVariables = values == nil || (err != nil && !errors.Is(err, os.ErrNotExist))

	return p, nil
}

// listedFiles returns the absolute paths in COMPOSE_FILE. The project can be from another system, so both usual separators count.
func (p *project) listedFiles() (paths []string) {
	separators := cmp.Or(p.variables["COMPOSE_PATH_SEPARATOR"], ";"+string(os.PathListSeparator))
	for path := range strings.FieldsFuncSeq(p.variables["COMPOSE_FILE"], func(r rune) bool { return strings.ContainsRune(separators, r) }) {
		if !filepath.IsAbs(path) {
			path = filepath.Join(p.dir, path)
		}
		paths = append(paths, printable(path))
	}
	return paths
}

// readListed reads the files that COMPOSE_FILE lists. As in Compose, relative paths in all those files begin at the folder of the
// first file.
func (p *project) readListed(paths []string) ([]*Node, error) {
	var files []types.ConfigFile
	for _, path := range paths {
		text, err := readText(path, maxDefinition)
		if err != nil {
			return nil, fmt.Errorf("expected each file that COMPOSE_FILE in .env lists: %w", err)
		}
		files = append(files, types.ConfigFile{Filename: path, Content: []byte(text)})
	}

	p.dir = filepath.Dir(paths[0])
	p.file = filepath.Base(paths[0])
	return p.servers(strings.Join(paths, " or "), files)
}

// defaultFile returns the name of the file that Compose finds in a folder, or "".
func defaultFile(dir string) string {
	for _, name := range composeNames {
		if exists(dir, name) {
			return name
		}
	}
	return ""
}

// readMerged reads files as the options -f of Compose name them, and so without an override file.
func readMerged(files []types.ConfigFile) ([]*Node, error) {
	p, err := newProject(filepath.Dir(files[0].Filename))
	if err != nil {
		return nil, err
	}
	p.file = filepath.Base(files[0].Filename)
	p.needsFileOptions = true

	var names []string
	for _, file := range files {
		names = append(names, p.relative(file.Filename))
	}
	return p.servers(strings.Join(names, " or "), files)
}

// readDefaultCompose reads the files that Compose would take in a folder. It returns nothing if they have no server.
func readDefaultCompose(dir string) ([]*Node, error) {
	p, err := newProject(dir)
	if err != nil {
		return nil, err
	}
	if listed := p.listedFiles(); len(listed) > 0 {
		return p.readListed(listed)
	}

	name := defaultFile(dir)
	if name == "" {
		return nil, nil
	}

	path := filepath.Join(dir, name)
	text, err := readText(path, maxDefinition)
	if err != nil || (!isCompose(text) && !firstFormat.MatchString(text)) {
		return nil, err
	}
	return readCompose(path, text)
}

// readCompose reads a file with its .env. It adds the other files of COMPOSE_FILE, or the override file of a file with a usual name.
func readCompose(path, text string) ([]*Node, error) {
	p, err := newProject(filepath.Dir(path))
	if err != nil {
		return nil, err
	}

	p.file = filepath.Base(path)
	if listed := p.listedFiles(); slices.Contains(listed, filepath.Join(p.dir, p.file)) {
		return p.readListed(listed)
	}

	p.needsFileOptions = len(p.listedFiles()) > 0 || p.file != defaultFile(p.dir)
	if !composeText.MatchString(text) && !strings.Contains(text, "services:") {
		p.hasAddedLine = true
		text = "services:\n " + strings.ReplaceAll(strings.TrimPrefix(text, "---"), "\n", "\n ")
	}

	files := []types.ConfigFile{{Filename: filepath.Join(p.dir, p.file), Content: []byte(text)}}
	for _, name := range composeNames {
		override := filepath.Join(p.dir, strings.Replace(name, ".", ".override.", 1))
		if !exists(override) || !slices.Contains(composeNames, p.file) {
			continue
		}

		more, err := readText(override, maxDefinition)
		if err != nil {
			return nil, err
		}
		return p.servers(path, append(files, types.ConfigFile{Filename: override, Content: []byte(more)}))
	}
	return p.servers(path, files)
}

// servers loads some files, which path names in an error.
func (p *project) servers(path string, files []types.ConfigFile) ([]*Node, error) {
	err := p.load(files)
	if errors.Is(err, inputfile.ErrLimit) {
		return nil, err
	}
	if err != nil {
		return nil, syntaxError(path, "a Compose file", "docker compose config explains it", err)
	}

	p.index()

	var active, inactive []*Node
	chosen := strings.Split(p.variables["COMPOSE_PROFILES"], ",")
	for _, name := range slices.Sorted(maps.Keys(p.Services)) {
		n := p.container(name)
		if !isOfficial(n.Image) && !n.looksLikeServer() {
			continue
		}

		profiles := p.Services[name].Profiles
		isChosen := func(profile string) bool { return slices.Contains(chosen, profile) || slices.Contains(chosen, "*") }
		if len(profiles) == 0 || slices.ContainsFunc(profiles, isChosen) {
			active = append(active, n)
		} else {
			inactive = append(inactive, n)
		}
	}

	if len(active) == 0 {
		active = inactive
	}

	servers := serversAmong(active)
	if len(servers) > 0 {
		p.locate(servers, files)
		p.nameFilesBeside(servers, files)
	}
	return servers, nil
}

// index collects what a service needs to know of the other services.
func (p *project) index() {
	p.awaited = map[string]bool{}
	p.published = map[Address]int{}

	for name, s := range p.Services {
		for other, dependency := range s.DependsOn {
			p.awaited[other] = p.awaited[other] || dependency.Condition == "service_healthy"
		}
		for _, port := range s.Ports {
			p.published[Address{name, numberOf(port.Target)}] = numberOf(port.Published)
			p.published[Address{textOf(s.ContainerName), numberOf(port.Target)}] = numberOf(port.Published)
		}
	}
}

// commandLine returns what the container runs in place of the image's script. That script ignores its arguments, so "command" counts only
// with another entrypoint, which can be empty.
func (s service) commandLine() string {
	entrypoint := textOf(s.Entrypoint)
	if s.Entrypoint == nil || onlyImageScript.MatchString(entrypoint) {
		return entrypoint
	}
	return strings.TrimSpace(entrypoint + " " + textOf(s.Command))
}

// ReadService reads a service in the output of "compose config".
func ReadService(config, name string) (*Node, error) {
	p := project{variables: map[string]string{}}
	err := p.load([]types.ConfigFile{{Filename: "config", Content: []byte(config)}})

	if _, isDefined := p.Services[name]; err != nil || !isDefined {
		return nil, fmt.Errorf("expected the service %q in the output of compose config, found none", name)
	}
	return p.container(name), nil
}

// load merges the files with what they include and extend. It has no loader for remote files.
func (p *project) load(files []types.ConfigFile) (err error) {
	if err := p.checkLimits(files); err != nil {
		return err
	}

	// Validation is off, because it would refuse the markers for unknown values, and the keys of other versions of Compose. Without
	// validation, the library panics for some values of a wrong type.
	defer func() {
		if recover() != nil {
			err = errors.New("a value has a wrong type")
		}
	}()

	details := types.ConfigDetails{WorkingDir: p.dir, ConfigFiles: files, Environment: p.variables}
	model, err := loader.LoadModelWithContext(context.Background(), details, func(o *loader.Options) {
		o.SetProjectName("nacos", true)
		o.SkipValidation = true
		o.SkipNormalization = true
		o.Interpolate.Substitute = func(text string, lookup template.Mapping) (string, error) { return substitute(text, lookup), nil }
		o.Interpolate.TypeCastMapping = map[tree.Path]interpolation.Cast{
			tree.NewPath("services", tree.PathMatchAll, "ports", tree.PathMatchList): castPort,
		}
	})
	if err != nil {
		return err
	}

	encoded, err := json.Marshal(model)
	if err != nil {
		return err
	}

	var whole struct{ Services map[string]map[string]any }
	err = cmp.Or(json.Unmarshal(encoded, p), json.Unmarshal(encoded, &whole))
	p.keys = whole.Services
	return err
}

// castPort keeps the known numbers of a port that the library cannot parse.
func castPort(text string) (any, error) {
	if _, err := types.ParsePortConfig(text); err == nil {
		return text, nil
	}

	parts := strings.Split(":"+strings.TrimSuffix(text, "/tcp"), ":")
	return map[string]any{"target": numberOf(parts[len(parts)-1]), "published": parts[len(parts)-2]}, nil
}

// numberOf returns 0 for no number.
func numberOf(value any) int {
	number, _ := strconv.Atoi(textOf(value))
	return number
}

// textOf writes a scalar of JSON, or a list as words.
func textOf(value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case []any:
		return strings.TrimSpace(fmt.Sprintln(v...))
	}
	return fmt.Sprint(value)
}

// valuesOf reads a mapping, or a list of NAME=VALUE. A name without a value passes on a variable of the project or the shell.
func (p *project) valuesOf(listOrMapping any) map[string]string {
	values := map[string]string{}
	set := func(name, text string, hasValue bool) {
		if !hasValue {
			text = cmp.Or(p.variables[name], unknownVariable(name))
		}
		values[printable(name)] = text
	}

	switch entries := listOrMapping.(type) {
	case map[string]any:
		for name, value := range entries {
			set(name, textOf(value), value != nil)
		}
	case []any:
		for _, entry := range entries {
			set(strings.Cut(textOf(entry), "="))
		}
	}
	return values
}

// relative returns a path as the Compose file may have written it.
func (p *project) relative(path string) string {
	if short, err := filepath.Rel(p.dir, path); err == nil && strings.Count(short, "..") < 2 {
		path = short
	}
	return printable(filepath.ToSlash(path))
}

func (p *project) container(name string) *Node {
	s := p.Services[name]
	n := newContainer(name, s.Image)
	n.KeepsFilesAtStop = true
	if p.hasUnreadVariables {
		n.moreVariables = append(n.moreVariables, "the file .env")
	}
	if s.Build != nil {
		n.UnknownVolumes = "the volumes that the image declares"
		p.readDockerfile(n, *s.Build)
	}

	n.Definition = Definition{Kind: ComposeService, Dir: p.dir, Image: s.Image, Container: textOf(s.ContainerName)}
	n.SharesNetwork = s.NetworkMode != "" && s.NetworkMode != "bridge"
	n.published = p.published

	for _, file := range s.EnvFiles {
		text, err := readText(file.Path, spring.MaxFile)
		values := parseVariables(text, p.variables)
		if file.Format == "raw" {
			values = p.parseRawVariables(text)
		}

		n.userFiles[p.relative(file.Path)] = userFile{content: text}
		n.addVariables(p.relative(file.Path), values)
		n.hostFiles = append(n.hostFiles, file.Path)

		isLeftOut := errors.Is(err, os.ErrNotExist) && textOf(file.Required) == "false"
		if (err != nil || values == nil) && !isLeftOut {
			n.hasUnreadEnvironment = true
			n.moreVariables = append(n.moreVariables, "the file "+p.relative(file.Path))
		}
	}

	n.addVariables(p.file, p.valuesOf(s.Environment))
	n.runCommand(s.commandLine())
	n.Probes = p.healthCheck(n)
	s.addRestrictions(n)
	n.addUnknownKeys(p.keys[name])
	n.keepsName = p.keys[name]["hostname"] != nil || s.NetworkMode == "host"
	n.keepsIP = strings.Contains(textOf(p.keys[name]["networks"]), "ipv4_address") || s.NetworkMode == "host"

	var shared []volume
	for _, from := range s.VolumesFrom {
		other, _, _ := strings.Cut(from, ":")
		shared = append(shared, p.volumes(service{Volumes: p.Services[other].Volumes})...)
		n.UnknownVolumes = "the volumes of " + printable(from) // its image can declare more
	}
	n.mount(append(shared, p.volumes(s)...))

	published := Exposure{Name: "the service " + name, Ports: map[int][]int{}}
	for _, port := range s.Ports {
		if port.HostIP != "" {
			published.Interface = net.JoinHostPort(printable(port.HostIP), "")
		}
		if inner := numberOf(port.Target); port.Protocol != "udp" {
			published.Ports[inner] = append(published.Ports[inner], numberOf(port.Published))
		}
	}
	if s.NetworkMode != "host" {
		n.Exposures = []Exposure{published}
	}
	return n
}

func (p *project) volumes(s service) (all []volume) {
	for _, each := range s.Volumes {
		v := volume{source: "the volume " + printable(cmp.Or(each.Source, each.Target)), target: each.Target, isLasting: each.Type != "tmpfs"}
		v.isReadOnly = textOf(each.IsReadOnly) == "true"
		if filepath.IsAbs(each.Source) {
			v.source = "the mount of " + p.relative(each.Source)
			v.hostPath = each.Source
			v.shortPath = p.relative(each.Source)
		}
		all = append(all, v)
	}

	for i, each := range slices.Concat(s.Configs, s.Secrets) {
		definition := p.Configs[each.Source]
		if i >= len(s.Configs) {
			definition = p.Secrets[each.Source]
		}

		v := volume{source: "the mount of " + printable(each.Source), target: each.Target, hostPath: definition.File}
		v.isSecret = i >= len(s.Configs)
		if definition.Content != "" {
			v.files = map[string]string{"": definition.Content}
		}
		all = append(all, v)
	}
	return all
}
