package deployment

import (
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

const (
	imageHome   = "/home/nacos"
	imageScript = "bin/docker-startup.sh"
)

func newContainer(name, image string) *Node {
	n := NewNode()
	n.Name = name
	n.Image = image
	n.IsContainer = true
	n.LosesData = true
	n.LosesRaftData = true
	return n
}

var (
	// officialImage also matches the copies in other registries.
	officialImage = regexp.MustCompile(`(?i)(^|[/_.-])nacos[-_](server|registry)[^/]*$|(^|/)nacos([:@][^/]*)?$`)
	// otherProgram matches the images that share variables or a name with a server.
	otherProgram = regexp.MustCompile(`(?i)(^|/)(mysql|mariadb|postgres|nginx|busybox|r-?nacos|nacos-mysql[\w-]*)([:@][^/]*)?$`)
)

func isOfficial(image string) bool {
	return officialImage.MatchString(marker.ReplaceAllString(image, "/")) || officialImage.MatchString(image)
}

// serversAmong returns the containers with an official image, or else the containers that have the signs of a server.
func serversAmong(containers []*Node) (servers []*Node) {
	for _, n := range containers {
		if isOfficial(n.Image) {
			servers = append(servers, n)
		}
	}
	if len(servers) > 0 {
		// The plan follows the first server, so a job that borrows the image with its own command comes last.
		slices.SortStableFunc(servers, func(a, b *Node) int { return len(a.moreVariables) - len(b.moreVariables) })
		return servers
	}

	for _, n := range containers {
		if n.looksLikeServer() {
			n.moreVariables = append(n.moreVariables, "the image of "+n.Name) // it can have settings built in
			n.HasOwnStart = true
			servers = append(servers, n)
		}
	}
	return servers
}

func (n *Node) looksLikeServer() bool {
	return n.hasSignsOfServer(slices.ContainsFunc(n.Exposures, func(e Exposure) bool { return e.Ports[8848] != nil }))
}

func (n *Node) hasSignsOfServer(hasPort bool) bool {
	isNamed := strings.Contains(strings.ToLower(n.Name+n.Image), "nacos")
	hasMode := n.Variables["MODE"].Text+n.Variables["NACOS_SERVERS"].Text != ""

	hasSigns := n.Variables["PREFER_HOST_MODE"].Text != "" || (isNamed && (hasMode || hasPort)) || (hasMode && hasPort)
	return hasSigns && !otherProgram.MatchString(n.Image)
}

// volume is what a container mounts.
type volume struct {
	// source names the volume for readers.
	source, target string
	// hostPath is the source on this machine. Otherwise, files has the contents by their paths below the target, if they are known.
	hostPath            string
	files               map[string]string
	isLasting, isSecret bool
	isReadOnly          bool
	// isCopy is true for a COPY of a Dockerfile.
	isCopy bool
	// shortPath is hostPath as the user has written it.
	shortPath string
}

// below returns the path of a file of the server in the volume, which is empty if the volume is that file.
func (v volume) below(name string) (rest string, isInside bool) {
	rest, isInside = strings.CutPrefix(path.Join(imageHome, name)+"/", path.Clean(v.target)+"/")
	return strings.TrimSuffix(rest, "/"), isInside
}

// names returns the files of settings that the volume is known to have.
func (v volume) names() (names []string) {
	add := func(rest string) {
		if name := strings.TrimPrefix(path.Join(v.target, rest), imageHome+"/"); serverFile.MatchString(name) {
			names = append(names, name)
		}
	}

	add("")
	for rest := range v.files {
		add(rest)
	}

	for _, folder := range []string{"conf", "init.d"} {
		if rest, isInside := v.below(folder); isInside && v.hostPath != "" {
			entries, _ := os.ReadDir(filepath.Join(v.hostPath, rest)) // mount notices a missing folder
			for _, entry := range entries {
				add(path.Join(rest, entry.Name()))
			}
		}
	}
	return names
}

// mount applies the outer volumes first, because the inner volumes hide parts of them.
func (n *Node) mount(volumes []volume) {
	slices.SortStableFunc(volumes, func(a, b volume) int { return len(path.Clean(a.target)) - len(path.Clean(b.target)) })

	for _, v := range volumes {
		has := func(name string) bool {
			_, isInside := v.below(name)
			return isInside
		}

		maps.DeleteFunc(n.files, func(name string, _ layer) bool { return has(name) })
		if has(MainFile) { // no server starts without this file, so it is somewhere
			n.addUnknownFile(MainFile, v.source)
		}
		if has(upgradefacts.CustomProperties) && v.files == nil && !exists(v.hostPath) {
			n.addUnknownFile(upgradefacts.CustomProperties, v.source)

			// Many projects have copied this mount from the official examples, and never had the file. So a missing file inside the
			// project is not reported as unread. A path outside the project may well exist on the real host.
			if !filepath.IsLocal(v.shortPath) && !has(MainFile) {
				n.UnreadCustom = v.source
			}
		}
		n.copyFiles(v)

		for _, folder := range serverFolders {
			if rest, isInside := v.below(folder); isInside && v.hostPath != "" {
				n.Folders[folder] = filepath.Join(v.hostPath, rest)
			}
		}
		if has("data/derby-data") {
			n.LosesData = !v.isLasting
			n.KeepsFilesAtStop = v.isLasting
		}
		if has("data/protocol") {
			n.LosesRaftData = !v.isLasting
		}
		if isUnknown(v.target) {
			n.UnknownVolumes = v.source
		}
	}
}

// copyFiles adds the files of a volume, and hides no other files.
func (n *Node) copyFiles(v volume) {
	n.hide(v)
	n.doubtVolume(v)

	for _, name := range v.names() {
		rest, _ := v.below(name)
		if content, isKnown := v.files[rest]; isKnown {
			_ = n.AddFile(name, content) // a wrong file becomes an unknown source
		} else if v.hostPath != "" {
			n.addHostFile(name, filepath.Join(v.hostPath, rest), v.source)
		} else {
			n.addUnknownFile(name, v.source)
		}

		file := userFile{name: path.Base(name) + " in " + v.source, content: n.userFiles[name].content, isSecret: v.isSecret}
		if v.shortPath != "" {
			file.name = path.Join(v.shortPath, rest)
		}
		n.userFiles[name] = file
	}

	if _, replacesScript := v.below(imageScript); replacesScript {
		n.moreVariables = append(n.moreVariables, "the start script in "+v.source)
		n.HasOwnStart = true
	}
}

func (n *Node) addHostFile(name, hostPath, source string) {
	n.hostFiles = append(n.hostFiles, hostPath)

	// Docker makes an empty folder for a missing file, and the old images start with that.
	if info, err := os.Stat(hostPath); err == nil && info.IsDir() && name == upgradefacts.CustomProperties {
		return
	}

	text, err := readText(hostPath, spring.MaxFile)
	if err != nil {
		n.addUnknownFile(name, source)
		return
	}
	_ = n.AddFile(name, text) // a wrong file becomes an unknown source
}

const shell = `(/bin/|/usr/bin/)?(ba)?sh`

var (
	onlyImageScript = regexp.MustCompile(`^(` + shell + `\s+-c\s+)?(exec\s+)?(` + shell + `\s+)?(\./|/home/nacos/)?bin/docker-startup\.sh\s*$`)
	scriptWithSh    = regexp.MustCompile(`(^|[\s/])sh\s+\S*docker-startup\.sh`)
	shellAssignment = regexp.MustCompile(`(?:^|[\s;&])([A-Z][A-Z\d_]*)=`)
)

// runCommand records a command in place of the image's script. It is not interpreted, so what it can set becomes unknown.
func (n *Node) runCommand(command string) {
	if strings.TrimSpace(command) == "" {
		return
	}

	n.runsScriptWithSh = scriptWithSh.MatchString(command)
	if onlyImageScript.MatchString(command) {
		return
	}

	source := "the command of " + n.Name
	n.moreVariables = append(n.moreVariables, source)
	n.HasOwnStart = true
	n.addStartOptions(command)

	for _, found := range shellAssignment.FindAllStringSubmatch(command, -1) {
		n.Variables[found[1]] = Variable{Text: unknown(source)}
	}
}

// MayChangeAddress reports whether a new container can get another address than the one under which Raft has stored its data.
func (s *Server) MayChangeAddress() bool {
	isFixed := func(v Value) bool { return v.Text != "" && !v.IsPartial }
	usesName := s.Variable("PREFER_HOST_MODE").Text == "hostname" || isTrue(s.Value("nacos.inetutils.prefer-hostname-over-ip"))

	switch {
	case !s.Node.IsDefined() || isFixed(s.Variable("NACOS_SERVER_IP")) || isFixed(s.Value("nacos.server.ip", "nacos.inetutils.ip-address")):
		return false
	case usesName:
		return !s.Node.keepsName
	}
	return !s.Node.keepsIP
}

// Complete fills the gaps in the definition of a container. The new image supplies the files and variables that the definition does
// not set. The running container supplies those that the definition names, but that could not be read. The result is true if the
// running container was needed.
func (n *Node) Complete(image, running *Node) (usesRunning bool) {
	usesRunning = len(n.moreVariables) > 0

	for name, l := range n.files {
		if l.doubt == "" || l.properties != nil {
			continue
		}

		usesRunning = true
		delete(n.files, name)
		for other, content := range running.files {
			if path.Dir(other) == path.Dir(name) && n.files[other].properties == nil && (other == name || other != MainFile) {
				n.files[other] = content
			}
		}
	}

	for name, v := range running.Variables {
		own, isSet := n.Variables[name]
		if isUnknown(own.Text) || (!isSet && n.hasUnreadEnvironment) {
			n.Variables[name] = v
			_, isSetting := upgradefacts.FindSetting(name)
			usesRunning = usesRunning || isSetting
		}
	}

	// The running node was read from its environment and files, which show neither its command nor its init containers. So it gets
	// those from the definition.
	running.IsContainer = true
	running.Arguments = n.Arguments
	running.hasPeerFinder = n.hasPeerFinder

	addMissing(n.files, image.files)
	addMissing(n.Variables, image.Variables)
	return usesRunning
}

func addMissing[V any](to, from map[string]V) {
	for name, value := range from {
		if _, isSet := to[name]; !isSet {
			to[name] = value
		}
	}
}
