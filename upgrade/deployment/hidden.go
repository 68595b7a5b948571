package deployment

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// Files of the image that a server needs, besides its properties.
const (
	LoggingFile    = "conf/nacos-logback.xml"
	DerbySchema    = "conf/derby-schema.sql"
	OldDerbySchema = "conf/schema.sql"
	ServerJar      = "target/nacos-server.jar"
)

// Presence says whether a mount has a file.
type Presence int

// The presences.
const (
	MayBePresent Presence = iota
	Present
	Absent
)

// Mount is what a container has in place of a file of its image.
type Mount struct {
	Source   string
	Presence Presence
	// Content is empty for the jar.
	Content string
}

// hide records the files of the image that a volume covers. A copy in a Dockerfile covers only the files that it has.
func (n *Node) hide(v volume) {
	for _, name := range []string{LoggingFile, DerbySchema, OldDerbySchema, ServerJar} {
		rest, isInside := v.below(name)
		if !isInside {
			continue
		}

		if m := v.lookUp(rest); !v.isCopy || m.Presence == Present {
			n.Hidden[name] = m
		}
	}
}

// lookUp returns what a volume has at a path.
//
// A file on this machine counts as absent only if its volume has other files. An empty or missing folder may be filled on the real
// host, and the plan must not claim that the server lacks the file there.
func (v volume) lookUp(rest string) Mount {
	m := Mount{Source: v.source}
	content, isListed := v.files[rest]
	entries, _ := os.ReadDir(v.hostPath) // none for a file

	switch {
	case isListed:
		m.Presence = Present
		m.Content = content
	case v.files != nil:
		m.Presence = Absent
	case v.hostPath == "":
	case path.Ext(v.target+rest) == ".jar" && exists(v.hostPath, rest):
		m.Presence = Present
	default:
		content, err := readText(filepath.Join(v.hostPath, rest), spring.MaxFile)
		hasOthers := slices.ContainsFunc(entries, func(e os.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".") })
		if err == nil {
			m.Presence = Present
			m.Content = content
		} else if errors.Is(err, fs.ErrNotExist) && hasOthers {
			m.Presence = Absent
		}
	}
	return m
}
