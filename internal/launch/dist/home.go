package dist

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"

	"github.com/magiconair/properties"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

// ofInstallation matches the properties that tie an installed server to its database, cluster, addresses and directories. A folder
// may be that of a server in use, and the nodes of a test must touch nothing of that. The AI registries would open one more port.
var ofInstallation = regexp.MustCompile(`^(db\.(num|url|user|password|pool\.config\.(driver|jdbc))|spring\.(datasource|sql|config|profiles)|` +
	`nacos\.(plugin\.datasource|member|core\.member|inetutils|home|logs|istio|k8s|server\.ip)|address\.server|` +
	`nacos\.(ai\.\w+\.registry\.enabled|core\.config\.plugin\.webhook)|` +
	`server\.(port|address|ssl|servlet\.context|tomcat\.accesslog\.dir)|management\.(server|.*\.export)|logging\.file)`)

// copiedFiles are the files in the folder conf that a node needs. The console shows the announcements and the guide.
var copiedFiles = []string{
	"application.properties", logSettings, "schema.sql", "derby-schema.sql",
	"announcement.conf", "announcement_en-US.conf", "announcement_zh-CN.conf", "console-guide.conf",
}

// writeHome writes the folder conf of a node, and removes the log of its last start.
func (d *Distribution) writeHome(p process.Place, s Settings) error {
	conf := filepath.Join(p.Home, "conf")
	if err := cmp.Or(os.RemoveAll(conf), os.RemoveAll(mainLog(p)), os.Mkdir(conf, 0o700)); err != nil {
		return err
	}
	files := map[string][]byte{}
	for _, name := range copiedFiles {
		content, err := inputfile.Read(filepath.Join(d.dir, "conf", name), LargestFile)
		if err == nil {
			files[name] = content
		} else if !errors.Is(err, fs.ErrNotExist) { // the jar has defaults
			return err
		}
	}
	var err error
	if files["application.properties"], err = merge(files["application.properties"], d.properties(p, s)); err != nil {
		return fmt.Errorf("conf/application.properties: %w", err)
	}
	if len(p.Members) > 1 {
		files["cluster.conf"] = clusterConf(p.Members)
	}
	for name, content := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(conf, name), content, 0o600))
	}
	return err
}

func clusterConf(members []string) []byte { return []byte(strings.Join(members, "\n") + "\n") }

// setMembers replaces cluster.conf, which Nacos watches. The new file is written elsewhere, so that Nacos never reads a part of it.
func setMembers(p process.Place, members []string) error {
	next := filepath.Join(p.Home, "members")
	if err := os.WriteFile(next, clusterConf(members), 0o600); err != nil {
		return err
	}
	return os.Rename(next, filepath.Join(p.Home, "conf", "cluster.conf"))
}

// merge returns the shipped properties with the chosen ones.
func merge(shipped []byte, chosen map[string]string) ([]byte, error) {
	loader := properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}
	all, err := loader.LoadBytes(bytes.TrimPrefix(shipped, []byte("\ufeff")))
	if err != nil {
		return nil, err
	}
	for _, name := range all.Keys() {
		if ofInstallation.MatchString(name) {
			all.Delete(name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(chosen)) {
		if _, _, err := all.Set(name, chosen[name]); err != nil {
			return nil, err
		}
	}

	// For ISO 8859-1, the library would write a character above U+FFFF as a question mark.
	var text strings.Builder
	_, err = all.Write(&text, properties.UTF8)
	return escapeUnicode(text.String()), err
}

// escapeUnicode writes each character outside ASCII as Java does: one escape for each of its UTF-16 code units.
func escapeUnicode(text string) (escaped []byte) {
	for _, unit := range utf16.Encode([]rune(text)) {
		if unit <= unicode.MaxASCII {
			escaped = append(escaped, byte(unit))
		} else {
			escaped = fmt.Appendf(escaped, `\u%04x`, unit)
		}
	}
	return escaped
}

// properties returns the settings of a node. A renamed property has all its names up to this release.
func (d *Distribution) properties(p process.Place, s Settings) map[string]string {
	all := map[string]string{}
	set := func(value string, names ...string) {
		for _, name := range names {
			all[name] = value
		}
	}
	port := "server.port"
	contextPath := "server.servlet.contextPath"
	headerSize := "server.max-http-header-size"
	if d.Since(3) {
		port = "nacos.server.main.port"
		contextPath = "nacos.server.contextPath"
		headerSize = "server.max-http-request-header-size"
		set("false", "nacos.plugin.ai-pipeline.enabled") // a pipeline would run a program for each item that the sweep submits

		// By default the console asks 127.0.0.1:8848 for these settings, where the user's own Nacos may listen.
		// Source: nacos 3.3.0-SNAPSHOT copilot/config/CopilotConfigStorage.java
		set(p.Address.String(), "nacos.copilot.config.serverAddr")
	}
	set(strconv.Itoa(int(p.Address.Port())), port)
	set(s.ContextPath, contextPath)
	set("524288", headerSize) // as in startup.sh
	// A node with another address has a network namespace to itself. It must listen on 127.0.0.1 too: 1.x deletes expired instances
	// by a request to that address.
	if host := p.Address.Addr(); host.IsLoopback() {
		set(host.String(), "server.address")
	}
	// By default this follows from the IP address. Nodes that share one generate equal ids, and embedded storage then refuses writes.
	set(strconv.Itoa(p.Node+1), "nacos.core.snowflake.worker-id")
	set("file:.", "server.tomcat.basedir")
	set("false", "server.tomcat.accesslog.enabled")
	set("60", "nacos.namespace.migrate.retry.times") // by default, Nacos 3 ends if the first election takes more than 4 s

	const auth = "nacos.core.auth."
	set(strconv.FormatBool(s.Authentication), auth+"enabled", auth+"admin.enabled", auth+"console.enabled")
	set("nacos", auth+"system.type", "nacos.plugin.auth.type")
	set(launch.IdentityKey, auth+"server.identity.key")
	set(s.Keys.Identity, auth+"server.identity.value")
	set(s.Keys.Secret, auth+"default.token.secret.key")

	if db := p.Database; db.Name != "" {
		set("mysql", "spring.datasource.platform", "spring.sql.init.platform")
		set("1", "db.num")
		set(db.URL(), "db.url.0")
		set(db.User, "db.user.0")
		set(db.Password, "db.password.0")
	} else {
		set("60000", "db.pool.config.connectionTimeout") // Derby is slow to create its files on a busy machine
	}

	all = d.withNewNames(all)
	maps.Copy(all, d.withNewNames(s.Properties))
	return all
}
