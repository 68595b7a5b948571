package preflight

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// additions are the columns that a version needs in an external database. The column id stands for a whole table.
var additions = []struct {
	since         Version
	table, column string
}{
	{v21, "config_info", "encrypted_data_key"}, {v21, "config_info_beta", "encrypted_data_key"}, {v21, "his_config_info", "encrypted_data_key"},
	{v25, "his_config_info", "publish_type"}, {v25, "his_config_info", "gray_name"}, {v25, "his_config_info", "ext_info"}, {v25, "config_info_gray", "id"},
}

func (u *upgrade) database() {
	var missing, withoutDefault []string
	for _, a := range additions {
		if u.Schema != nil && a.table == "config_info_beta" && u.Schema[a.table] == "" { // newer schemas do not have it
			continue
		}
		name := strings.TrimSuffix(a.table+"."+a.column, ".id")
		switch column := regexp.MustCompile(`[(,]\s*` + a.column + `\s(?:[^,()]|\([^)]*\))*`).FindString(u.Schema[a.table]); {
		case !u.reaches(a.since):
		case column == "":
			missing = append(missing, name)
		case a.column != "id" && strings.Contains(column, "not null") && !strings.Contains(column, "default"):
			withoutDefault = append(withoutDefault, name)
		}
	}
	const title = "The new version does not start without new columns and tables in an external database."
	const next = "Add them as in its mysql-schema.sql, each column with a default, before the first node is upgraded."
	switch {
	case len(missing) == 0:
	case u.Schema != nil:
		u.problem("database", title, "the schema lacks "+strings.Join(missing, ", "), next)
	default:
		u.note("database", title, strings.Join(missing, ", ")+" not examined: --schema names the output of mysqldump --no-data", next)
	}
	if len(withoutDefault) > 0 {
		u.problem("database-default", "Old nodes cannot publish while a new column has no default.", strings.Join(withoutDefault, ", "), "Add DEFAULT ''.")
	}
}

var (
	noise       = regexp.MustCompile(`(?s)'(?:[^'\\]|\\.)*'|--[^\n]*|/\*.*?\*/|["` + "`]")
	createTable = regexp.MustCompile(`create table (?:if not exists )?(?:\w+\.)?(\w+) ?(\([^;]*)`)
)

// ReadSchema reads the CREATE TABLE statements of a file, in small letters and without quotes and comments.
func ReadSchema(path string) (map[string]string, error) {
	text, err := readText(path)
	if err != nil {
		return nil, err
	}
	text = strings.Join(strings.Fields(noise.ReplaceAllString(strings.ToLower(text), "")), " ")
	tables := map[string]string{}
	for _, found := range createTable.FindAllStringSubmatch(text, -1) {
		tables[found[1]] = found[2]
	}
	if tables["config_info"] == "" {
		return nil, fmt.Errorf("%s: expected CREATE TABLE config_info, as in the output of mysqldump --no-data; found %d other tables", path, len(tables))
	}
	return tables, nil
}

// readText reads UTF-16 and all encodings that contain ASCII. Nothing but ASCII matters in these files.
func readText(path string) (string, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	text, err := yamlfile.Text(path, content)
	if err != nil && !slices.Contains(content, 0) {
		return strings.ToValidUTF8(string(content), "?"), nil
	}
	return text, err
}
