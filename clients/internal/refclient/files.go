package refclient

import (
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// failoverInterval is how often the client looks for failover files.
const failoverInterval = 5 * time.Second

// file is the path of a file in the cache folder. Files only help in an emergency, so errors count as a missing file.
type file string

// The kinds of files.
const (
	snapshotFile       = "snapshot"
	configFailoverFile = "config-failover"
	listFile           = "list"
	listFailoverFile   = "list-failover"
)

// file returns the file of a kind for a service or configuration. Clients of other servers or namespaces have other files.
func (c *core) file(kind, group, name string) file {
	parts := []string{kind, group, name}
	if !c.defects.SharesFiles {
		parts = append(parts, c.settings.Namespace, c.settings.AddressServer, strings.Join(c.settings.Servers, ","))
	}
	return file(filepath.Join(c.settings.CacheDir, url.QueryEscape(strings.Join(parts, " "))))
}

// filesMu keeps a client from reading a file that another client has only begun to write.
var filesMu sync.RWMutex

// read returns the content, "" if there is no file.
func (f file) read() string {
	filesMu.RLock()
	defer filesMu.RUnlock()

	content, _ := os.ReadFile(string(f))
	return string(content)
}

// write replaces the content. It deletes the file if the content is empty.
func (f file) write(content string) {
	filesMu.Lock()
	defer filesMu.Unlock()

	if content == "" {
		_ = os.Remove(string(f))
		return
	}
	_ = os.MkdirAll(filepath.Dir(string(f)), 0o700)
	_ = os.WriteFile(string(f), []byte(content), 0o600)
}
