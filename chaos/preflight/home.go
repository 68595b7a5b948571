package preflight

import (
	"bufio"
	"bytes"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/magiconair/properties"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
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

const (
	maxProperties = inputfile.MiB
	maxRaftLog    = 16 * inputfile.GiB
	maxLogLine    = 16 * inputfile.MiB
)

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
	state, _ := inputfile.Read(filepath.Join(dir, "data", "upgrade.state"), maxProperties) // most nodes have none
	home := &Home{Properties: settings.Map(), Upgraded: bytes.Contains(state, []byte("upgraded=true"))}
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

// readText reads UTF-16 and all encodings that contain ASCII. Nothing but ASCII matters in these files.
func readText(path string) (string, error) {
	content, err := inputfile.Read(path, maxProperties)
	if err != nil {
		return "", err
	}
	text, err := yamlfile.Text(path, content)
	if err != nil && !slices.Contains(content, 0) {
		return strings.ToValidUTF8(string(content), "?"), nil
	}
	return text, err
}
