package plan

import (
	"bufio"
	"bytes"
	"cmp"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// Home is what the directory of a node says.
type Home struct {
	Properties map[string]string
	// LeaderReads counts the reads that may have become entries of the Raft log, if HasRaftLog.
	LeaderReads int
	HasRaftLog  bool
	// Upgraded is whether the node has run in 2.0 mode before.
	Upgraded bool

	// nodes has a server for each container, or the server of a folder. read is what Properties was before a caller could change it.
	nodes []*deployment.Node
	read  map[string]string

	hasData, demandsRaftIdentity bool
	raftTables                   int
	// plugins are the libraries below the directory plugins.
	plugins []string
}

const leaderRead = "go to Leader read"

const (
	maxProperties = inputfile.MiB
	maxRaftLog    = 16 * inputfile.GiB
	maxLogLine    = 16 * inputfile.MiB
)

// ReadHome reads the directory of a node, a Compose file, a Kubernetes manifest, or a file with the variables of a container.
func ReadHome(path string) (*Home, error) { return ReadHomes([]string{path}) }

// ReadHomes is ReadHome that also merges several Compose files, or several manifests.
func ReadHomes(paths []string) (*Home, error) {
	nodes, err := deployment.ReadAll(paths)
	if err != nil {
		return nil, err
	}

	home := &Home{nodes: nodes, read: nodes[0].At(upgradefacts.UsualVersion).FileProperties()}
	home.Properties = maps.Clone(home.read)
	home.readFolders(nodes[0].Folders)
	return home, nil
}

// readFolders reads what the server has written, and its plugins.
func (h *Home) readFolders(folders map[string]string) {
	find := func(folder, pattern string) []string {
		names, _ := fs.Glob(os.DirFS(folders[folder]), pattern) // the patterns are valid, and an empty path has no files
		return names
	}

	for _, name := range slices.Concat(find("plugins", "*.jar"), find("plugins", "*/*.jar")) {
		h.plugins = append(h.plugins, "plugins/"+name)
	}

	h.hasData = len(find("data", "*")) > 0
	h.demandsRaftIdentity = len(find("data", upgradefacts.RaftIdentityState)) > 0
	h.raftTables = len(find("data", "protocol/raft/*/log/*.sst"))

	state, _ := inputfile.ReadFS(os.DirFS(folders["data"]), "upgrade.state", maxProperties) // most nodes have none
	h.Upgraded = bytes.Contains(state, []byte("upgraded=true"))

	if folders["logs"] != "" {
		h.readRaftLog(filepath.Join(folders["logs"], "protocol-raft.log"))
	}
}

func (h *Home) readRaftLog(path string) {
	log, err := inputfile.Open(path, maxRaftLog)
	if err != nil {
		return
	}
	defer log.Close()

	lines := bufio.NewScanner(log)
	for lines.Buffer(nil, maxLogLine); lines.Scan(); {
		h.LeaderReads += bytes.Count(lines.Bytes(), []byte(leaderRead))
	}
	h.HasRaftLog = lines.Err() == nil
}

// NodesOf returns the servers of a home, with what a caller has changed in its properties. There is at least one.
func NodesOf(h *Home) []*deployment.Node {
	nodes := slices.Clone(h.nodes)
	if nodes == nil {
		nodes = append(nodes, deployment.NewNode())
	}

	changed := maps.Clone(h.Properties)
	for name, text := range h.read {
		if now, isKept := changed[name]; !isKept {
			nodes[0] = nodes[0].Without(name)
		} else if now == text {
			delete(changed, name)
		}
	}

	nodes[0] = nodes[0].With(deployment.MainFile, changed)
	return nodes
}

// ContextPath returns the path below which the node has its API.
func (h *Home) ContextPath() string {
	node := NodesOf(h)[0]
	return node.At(cmp.Or(node.Version(), upgradefacts.UsualVersion)).ContextPath()
}
