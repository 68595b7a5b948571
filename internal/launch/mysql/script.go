package mysql

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Script has the statements of a SQL file that create and fill tables.
type Script []statement

type statement struct {
	table, text string
	// columns has the definition of each column, if the statement creates the table.
	columns []string
}

var (
	token = regexp.MustCompile("(?s)`[^`]*`" + `|'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|/\*.*?\*/|(?:--|#)[^\n]*|\w+|\s+|.`)
	// ofTable does not match a table that is qualified by a schema.
	ofTable = regexp.MustCompile(`(?i)^(CREATE TABLE(?: IF NOT EXISTS)?|INSERT(?: IGNORE)? INTO|CREATE(?: UNIQUE)? INDEX \S+ ON) ` +
		"`?(\\w+)`?" + `(?: ?\(| VALUES\b)`)
	needless  = regexp.MustCompile(`(?i)^((USE|SET|DROP|LOCK|UNLOCK|BEGIN|COMMIT|CREATE (DATABASE|SCHEMA))\b|$)`)
	notColumn = regexp.MustCompile(`(?i)^(PRIMARY|UNIQUE|KEY|INDEX|FULLTEXT|CONSTRAINT|FOREIGN|CHECK)\b`)
)

// ParseScript reads a SQL file. It leaves out or refuses all that could change another schema than the one of the connection.
func ParseScript(text string) (Script, error) {
	var script Script
	for _, text := range split(text, ";") {
		found := ofTable.FindStringSubmatch(text)
		if needless.MatchString(text) {
			continue
		}
		if found == nil {
			return nil, fmt.Errorf("expected CREATE TABLE, CREATE INDEX or INSERT without the name of a schema, found %q", plaintext.Cut(text, 60))
		}
		s := statement{table: found[2], text: text}
		if strings.HasPrefix(strings.ToUpper(text), "CREATE TABLE") {
			s.columns = slices.DeleteFunc(split(text[len(found[0]):], ","), notColumn.MatchString)
		}
		script = append(script, s)
	}
	if len(script) == 0 {
		return nil, errors.New("expected statements that create the tables of Nacos, found none")
	}
	return script, nil
}

// split cuts SQL at each separator outside of quotes and parentheses, up to a parenthesis that closes none. Comments and line
// breaks become one space.
func split(text, separator string) (parts []string) {
	var part []byte
	for depth := 0; text != ""; {
		t := token.FindString(text)
		text = text[len(t):]
		isBlank := strings.TrimSpace(t) == "" || strings.HasPrefix(t, "/*") || strings.HasPrefix(t, "--") || t[0] == '#'
		switch {
		case t == separator && depth == 0:
			parts = append(parts, string(bytes.TrimSpace(part)))
			part = nil
		case t == ")" && depth == 0:
			text = ""
		case t == "(":
			part = append(part, t...)
			depth++
		case t == ")":
			part = append(part, t...)
			depth--
		case isBlank:
			part = append(bytes.TrimSuffix(part, []byte(" ")), ' ')
		default:
			part = append(part, t...)
		}
	}
	return append(parts, string(bytes.TrimSpace(part)))
}

// Since returns the statements that add the tables and columns which an older script lacks. For none, that is the whole script.
func (s Script) Since(older Script) (statements []string) {
	name := func(column string) string {
		name, _, _ := strings.Cut(column, " ")
		return strings.Trim(name, "`")
	}
	has := map[string]bool{}
	for _, old := range older {
		has[old.table] = true
		for _, column := range old.columns {
			has[old.table+"."+name(column)] = true
		}
	}
	for _, next := range s {
		if !has[next.table] {
			statements = append(statements, next.text)
			continue
		}
		for _, column := range next.columns {
			if has[next.table+"."+name(column)] {
				continue
			}
			if !strings.Contains(strings.ToUpper(column), " DEFAULT ") { // the old nodes insert rows without it
				column = strings.Replace(column, " NOT NULL", "", 1)
			}
			statements = append(statements, fmt.Sprintf("ALTER TABLE `%s` ADD COLUMN %s", next.table, column))
		}
	}
	if has[betaTable] && !has[betaTable+"."+keyColumn] && s.replacesBetaTable() {
		statements = append(statements, fmt.Sprintf("ALTER TABLE `%s` ADD COLUMN `%s` varchar(1024) NOT NULL DEFAULT ''", betaTable, keyColumn))
	}
	return statements
}

// The script of 2.5 no longer has the table for betas. The server still reads its rows at the start, with a column of 2.1.
const betaTable, keyColumn = "config_info_beta", "encrypted_data_key"

func (s Script) replacesBetaTable() bool {
	creates := func(table string) bool {
		return slices.ContainsFunc(s, func(each statement) bool { return each.table == table })
	}
	return creates("config_info_gray") && !creates(betaTable)
}
