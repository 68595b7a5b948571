package plan

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// Home is what the directory of a node says.
type Home struct {
	Properties map[string]string
	// LeaderReads counts the reads that may have become entries of the Raft log, if HasRaftLog.
	LeaderReads int
	HasRaftLog  bool
	// Upgraded is whether the node has run in 2.0 mode before.
	Upgraded bool

	derby, clustered, demandsRaftIdentity bool
	raftTables                            int
	// members is the text of conf/cluster.conf.
	members string
	// plugins are the libraries below the directory plugins.
	plugins []string
	// moreProperties is whether Spring has sources that were not read. They are in unread or otherFiles.
	moreProperties bool
	unread         []string

	// files has the file of each property that is not from mainProperties.
	files map[string]string
	// custom has the properties that only some images read.
	custom      spring.Properties
	environment []variable
	// certain has the variables on which all files of the environment agree.
	certain map[string]string
	// hasImageProperties is true for a container with variables and no properties of its own.
	hasImageProperties bool
	// otherFiles may have settings, and were not read.
	otherFiles []string
}

const leaderRead = "go to Leader read"

const (
	maxProperties = inputfile.MiB
	maxRaftLog    = 16 * inputfile.GiB
	maxLogLine    = 16 * inputfile.MiB
)

// ReadHome reads the directory of a node. It needs only conf/application.properties.
func ReadHome(dir string) (*Home, error) {
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return nil, fmt.Errorf("expected the directory of a Nacos server, found the file %s: name the folder that contains conf; unpack an archive first", dir)
	}

	properties := spring.Properties{}
	if err := properties.Load(filepath.Join(dir, mainProperties)); err != nil {
		return nil, fmt.Errorf("expected the directory of a Nacos server: %w", err)
	}

	return readHome(dir, properties)
}

// ReadHomeOrEnvironment also takes a directory that has only the variables of a container.
func ReadHomeOrEnvironment(dir string) (*Home, error) {
	if _, err := os.Lstat(filepath.Join(dir, mainProperties)); errors.Is(err, fs.ErrNotExist) {
		home, err := readHome(dir, spring.Properties{})

		// The container may mount properties from another place.
		isMain := func(name string) bool { return filepath.Base(name) == filepath.Base(mainProperties) }
		if err == nil && home.hasImageProperties && !slices.ContainsFunc(home.otherFiles, isMain) {
			return home, nil
		}
	}

	return ReadHome(dir)
}

func readHome(dir string, properties spring.Properties) (*Home, error) {
	home := &Home{Properties: properties, files: map[string]string{}}
	find := func(pattern string) []string {
		names, _ := fs.Glob(os.DirFS(dir), pattern) // the patterns are valid
		return names
	}
	if err := home.readOtherFiles(dir); err != nil {
		return nil, err
	}
	for _, name := range []string{"spring.config.import", "spring.config.activate.on-profile"} {
		if _, found := home.lookup(name); found {
			home.moreProperties = true
			home.unread = append(home.unread, "the effect of "+name)
		}
	}
	if len(find("data/*")) == 0 {
		home.unread = append(home.unread, "the files of Derby and Raft: --home has nothing readable in data")
	}
	home.plugins = slices.Concat(find("plugins/*.jar"), find("plugins/*/*.jar"))
	home.readMembers(dir)
	home.derby = len(find("data/derby-data")) > 0
	home.clustered = len(find("conf/cluster.conf"))+len(find("data/protocol/raft/nacos_config")) > 0
	home.demandsRaftIdentity = len(find("data/"+upgrade.RaftIdentityState)) > 0
	home.raftTables = len(find("data/protocol/raft/*/log/*.sst"))
	state, _ := inputfile.Read(filepath.Join(dir, "data", "upgrade.state"), maxProperties) // most nodes have none
	home.Upgraded = bytes.Contains(state, []byte("upgraded=true"))
	if log, err := inputfile.Open(filepath.Join(dir, "logs", "protocol-raft.log"), maxRaftLog); err == nil {
		defer log.Close()
		lines := bufio.NewScanner(log)
		for lines.Buffer(nil, maxLogLine); lines.Scan(); {
			home.LeaderReads += bytes.Count(lines.Bytes(), []byte(leaderRead))
		}
		home.HasRaftLog = lines.Err() == nil
	}
	return home, nil
}

// ContextPath returns the path below which the node has its API.
func (h *Home) ContextPath() string {
	u := transition{Deployment: Deployment{Home: h}, variables: map[string]bool{}}
	return cmp.Or(u.property("nacos.server.contextPath", "server.servlet.context-path").text, "/nacos")
}
