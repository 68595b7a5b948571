package preflight

import (
	"regexp"
	"strings"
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
