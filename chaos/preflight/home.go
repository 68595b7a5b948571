package preflight

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"github.com/magiconair/properties"
)

// Home is what the directory of a node says.
type Home struct {
	Properties map[string]string
	// LeaderReads counts the reads that may have become entries of the Raft log, if HasRaftLog.
	LeaderReads int
	HasRaftLog  bool
	// Upgraded is whether the node has run in 2.0 mode before.
	Upgraded bool
}

const leaderRead = "go to Leader read"

// ReadHome reads the directory of a node. It needs only conf/application.properties.
func ReadHome(dir string) (*Home, error) {
	path := filepath.Join(dir, "conf", "application.properties")
	text, err := readText(path)
	if err != nil {
		return nil, fmt.Errorf("expected the directory of a Nacos server: %w", err)
	}
	settings, err := (&properties.Loader{Encoding: properties.UTF8, DisableExpansion: true}).LoadBytes([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	state, _ := os.ReadFile(filepath.Join(dir, "data", "upgrade.state")) // most nodes have none
	home := &Home{Properties: settings.Map(), Upgraded: bytes.Contains(state, []byte("upgraded=true"))}
	if log, err := os.Open(filepath.Join(dir, "logs", "protocol-raft.log")); err == nil {
		defer log.Close()
		lines := bufio.NewScanner(log)
		for lines.Buffer(nil, 16<<20); lines.Scan(); {
			home.LeaderReads += bytes.Count(lines.Bytes(), []byte(leaderRead))
		}
		home.HasRaftLog = lines.Err() == nil
	}
	return home, nil
}
