package dist

import (
	"bytes"
	"cmp"
	"path/filepath"
	"strings"

	"github.com/magiconair/properties"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// NamedDatabase returns the kind of the external database in the settings of the distribution, such as "postgresql", or "". Nodes never
// get those settings, because that database may be in use.
func (d *Distribution) NamedDatabase() string {
	content, _ := inputfile.Read(filepath.Join(d.dir, "conf", "application.properties"), LargestFile) // a start reports the error
	loader := properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}
	all, err := loader.LoadBytes(bytes.TrimPrefix(content, []byte("\ufeff")))
	if err != nil {
		return ""
	}

	value := func(name string) string {
		text, _ := all.Get(name)
		return strings.TrimSpace(text)
	}
	kind := cmp.Or(value("spring.sql.init.platform"), value("spring.datasource.platform"), value("nacos.plugin.datasource-dialect.type"))
	if address, isJDBC := strings.CutPrefix(cmp.Or(value("db.url.0"), value("db.url")), "jdbc:"); isJDBC {
		ofURL, _, _ := strings.Cut(address, ":")
		kind = cmp.Or(kind, ofURL)
	}

	if strings.EqualFold(kind, "derby") {
		return ""
	}
	return kind
}
