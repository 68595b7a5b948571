package plan

import (
	_ "embed"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v4"
)

//go:embed schema.yaml
var schemaYAML []byte

// schemaRow is a row of schema.yaml, which explains the fields.
type schemaRow struct {
	Tables         []string
	In             versionRange
	Options, Parts string
	Unused         bool
}

var schemaRows = sync.OnceValue(func() (rows []schemaRow) {
	if err := yaml.Load(schemaYAML, &rows, yaml.WithKnownFields()); err != nil {
		panic(err) // the file is part of the program
	}
	return rows
})

// officialTables returns what a release needs, or else its unused parts. A table without options is optional.
func officialTables(r Release, unused bool) map[string]table {
	tables := map[string]table{}
	for _, row := range schemaRows() {
		if !row.In.has(r) || row.Unused != unused {
			continue
		}

		for _, name := range row.Tables {
			t := tables[name]
			if row.Options != "" {
				t.options = " " + row.Options
			} else {
				for _, part := range parseTable(row.Parts).parts {
					t.put(part)
				}
			}
			tables[name] = t
		}
	}

	return tables
}

// schemaGap is something that a database lacks, with the statement that adds it.
type schemaGap struct {
	name, statement string
	isWidth, isKey  bool
}

func compareSchema(schema map[string]string, needed map[string]table) (gaps []schemaGap) {
	for _, name := range slices.Sorted(maps.Keys(needed)) {
		t := needed[name]
		if schema[name] != "" {
			gaps = append(gaps, compareColumns(name, parseTable(schema[name]), t)...)
			gaps = append(gaps, compareKeys(name, parseTable(schema[name]), t)...)
		} else if t.options != "" {
			gaps = append(gaps, schemaGap{name: name, statement: "CREATE TABLE " + name + " " + t.String()})
		}
	}

	return gaps
}

func compareColumns(name string, found, needed table) (gaps []schemaGap) {
	for _, part := range needed.parts {
		if part.column == "" {
			continue
		}

		present := found.column(part.column)
		presentType, presentWidth := typeOf(present)
		neededType, neededWidth := typeOf(part.text)
		switch {
		case present == "":
			gaps = append(gaps, schemaGap{name: name + "." + part.column, statement: "ALTER TABLE " + name + " ADD COLUMN " + addedColumn(part.text)})
		case presentWidth > 0 && presentWidth < neededWidth:
			gaps = append(gaps, schemaGap{
				name:      fmt.Sprintf("the width of %s.%s (expected %s, found %s)", name, part.column, neededType, presentType),
				statement: "ALTER TABLE " + name + " MODIFY COLUMN " + widenedColumn(present, part.text),
				isWidth:   true,
			})
		}
	}

	return gaps
}

// addedColumn returns a definition with which the old nodes can still insert rows.
func addedColumn(needed string) string {
	switch {
	case strings.Contains(needed, "AUTO_INCREMENT"):
		return needed + " UNIQUE" // MySQL demands a key in the same statement
	case strings.Contains(needed, "DEFAULT"):
		return needed
	}

	return strings.Replace(needed, " NOT NULL", "", 1)
}

var (
	columnEncoding = regexp.MustCompile(` (?:character set|charset|collate) \w+| binary\b`)
	notNull        = regexp.MustCompile(`\bnot null\b`)
)

// widenedColumn keeps the encoding of the present column and its permission of NULL, which MODIFY would reset.
func widenedColumn(present, needed string) string {
	if !notNull.MatchString(present) {
		needed = strings.Replace(needed, " NOT NULL", "", 1)
	}

	nameAndType := columnType.FindString(needed)

	return nameAndType + strings.Join(columnEncoding.FindAllString(present, -1), "") + needed[len(nameAndType):]
}

// compareKeys adds a primary key as a unique key, because the table can have another primary key.
func compareKeys(name string, found, needed table) (gaps []schemaGap) {
	for _, part := range needed.parts {
		if part.unique == nil || found.hasUniqueKey(part.unique) {
			continue
		}

		columns := strings.Join(part.unique, ", ")
		key := "uk_" + name
		title := "the primary key"
		if words := strings.Fields(part.text); words[0] == "UNIQUE" {
			key = words[2]
			title = "the unique key " + key
		}

		for strings.Contains(found.String(), key) { // the runbook takes a duplicate name for a repeated statement
			key += "_2"
		}

		gaps = append(gaps, schemaGap{
			name:      fmt.Sprintf("%s of %s (%s)", title, name, columns),
			statement: fmt.Sprintf("ALTER TABLE %s ADD UNIQUE KEY %s (%s)", name, key, columns),
			isKey:     true,
		})
	}

	return gaps
}

// withGapsClosed returns a copy of a schema after the statements of some gaps.
func withGapsClosed(schema map[string]string, gaps []schemaGap) map[string]string {
	after := map[string]string{}
	maps.Copy(after, schema)
	for _, gap := range gaps {
		for statement := range statements([]byte(gap.statement)) {
			applyStatement(after, normalized(statement))
		}
	}

	return after
}

func officialSchema(r Release) map[string]string {
	return withGapsClosed(nil, compareSchema(nil, officialTables(r, false)))
}

// foreignType matches a column of PostgreSQL, Oracle or a database that follows them.
var foreignType = regexp.MustCompile(`[(,] ?\w+ (character varying|varchar2|bigserial|int8|clob)\b`)

func (u transition) hasMySQL() bool {
	isOther, _ := otherDatabase(u, []string{"mysql"})
	return isOther == no && !foreignType.MatchString(u.Schema["config_info"])
}

// schemaGaps assumes the official schema of the old version if there is no dump. It compares widths only in a dump of MySQL: a statement
// must not narrow a column that was not seen.
func (u transition) schemaGaps() []schemaGap {
	schema := u.Schema
	if schema == nil {
		schema = officialSchema(u.from)
	}

	gaps := compareSchema(schema, officialTables(u.to, false))
	if u.Schema != nil && u.hasMySQL() {
		return gaps
	}

	return slices.DeleteFunc(gaps, func(gap schemaGap) bool { return gap.isWidth })
}

// schemaAfter returns the schema that the step leaves.
func (u transition) schemaAfter() map[string]string {
	if u.Schema == nil {
		return nil
	}

	return withGapsClosed(u.Schema, u.schemaGaps())
}

func gapNames(gaps []schemaGap) string {
	var names []string
	for _, gap := range gaps {
		names = append(names, gap.name)
	}

	return strings.Join(names, ", ")
}

// schemaProbe is the name of incompleteSchema in rules.yaml.
const schemaProbe = "incomplete schema"

// incompleteSchema names the tables. Their common evidence has the columns and the keys.
func incompleteSchema(u transition, _ []string) (all []cause) {
	gaps := u.schemaGaps()

	// The plugin of another database can have other names and keys. So only the additions of this step are certain there.
	additions := transition{from: u.from, to: u.to}.schemaGaps()
	isCertain := u.hasMySQL() || slices.ContainsFunc(gaps, func(gap schemaGap) bool { return slices.Contains(additions, gap) })

	c := cause{holds: max(maybe, truthOf(isCertain)), evidence: "the schema lacks " + gapNames(gaps)}
	if u.Schema == nil {
		c = cause{holds: maybe, evidence: gapNames(gaps) + " " + noSchema}
	}

	for _, gap := range gaps {
		c.name = gap.table()
		c.failsLater = !gap.stopsStart()
		all = append(all, c)
	}
	return all
}

// table returns the word after CREATE TABLE or ALTER TABLE.
func (g schemaGap) table() string { return strings.Fields(g.statement)[2] }

// stopsStart reports whether a table or a column of the configurations is missing, all of which a server reads when it starts.
func (g schemaGap) stopsStart() bool {
	return !g.isWidth && !g.isKey && strings.HasPrefix(g.table(), "config_info")
}

func unusedInSchema(u transition, _ []string) (truth, string) {
	gaps := compareSchema(u.Schema, officialTables(u.to, true))
	return truthOf(len(gaps) > 0), "the schema lacks " + gapNames(gaps)
}
