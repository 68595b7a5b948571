package plan

import (
	"bytes"
	"fmt"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

const (
	maxDump = 2 * inputfile.GiB // it may have been made with data
	// maxStatement is how much of a statement is examined, without its strings and comments. Only INSERT is longer.
	maxStatement = inputfile.MiB
)

// tableName has a group for the name without its database.
const tableName = `(?:[^ (]+\.)?(\w+)`

var (
	createTable = regexp.MustCompile(`create (?:or replace )?table (?:if not exists )?` + tableName + ` ?(\(.*)`)
	tableStart  = regexp.MustCompile(`\bcreate\stable\s`)
	createKey   = regexp.MustCompile(`^create unique index (.+?) on (?:only )?` + tableName + `[^(]*(\(.*)`)
	alterTable  = regexp.MustCompile(`^alter table (?:if exists )?(?:only )?` + tableName + ` (.*)`)
	alteration  = regexp.MustCompile(`^(add|modify|change|drop) (?:column )?(?:if (?:not )?exists )?(.+)`)
	dropTable   = regexp.MustCompile(`^drop table (?:if exists )?` + tableName + `$`)
	nextID      = regexp.MustCompile(` auto_increment=\d+`)
	useDatabase = regexp.MustCompile(`^use (\S+)$`)
)

// ReadSchema reads the tables that a file creates and alters, in small letters and without quotes and comments.
func ReadSchema(path string) (map[string]string, error) {
	const expected = "expected CREATE TABLE config_info, as in the output of mysqldump --no-data"
	dump, err := inputfile.ReadText(path, maxDump)
	if err != nil {
		return nil, err
	}

	tables, databases := readDump(dump)
	if endsEarly(dump, tables) {
		return nil, fmt.Errorf("%s: expected a whole dump, found that it ends early: run mysqldump again, and check its exit code", path)
	}
	if other := otherNacosDatabase(tables, databases); other != "" {
		return nil, fmt.Errorf("%s: expected one database of Nacos, found several with different tables, such as %q: dump only the database of this cluster",
			path, plaintext.Cut(other, 64))
	}
	if tables["config_info"] == "" {
		return nil, fmt.Errorf("%s: %s; found %d other tables", path, expected, len(tables))
	}
	return tables, nil
}

var (
	dumpHead = regexp.MustCompile(`--\s+(MySQL|MariaDB|PostgreSQL\s+database)\s+dump\b`)
	dumpEnd  = regexp.MustCompile(`(?i)--\s+(PostgreSQL\s+database\s+)?dump\s+complete`)
)

// endsEarly reports whether a dump has its first comment without its last, or ends inside a table.
func endsEarly(dump []byte, tables map[string]string) bool {
	const headSize, endSize = inputfile.KiB, inputfile.MiB // people append statements of their own
	lacksEnd := dumpHead.Match(dump[:min(len(dump), headSize)]) && !dumpEnd.Match(dump[max(0, len(dump)-endSize):])

	return lacksEnd || slices.ContainsFunc(slices.Collect(maps.Values(tables)), func(definition string) bool {
		return strings.Count(definition, "(") > strings.Count(definition, ")")
	})
}

// otherNacosDatabase returns the name of a database of Nacos for which a verdict on the chosen tables would not hold, or "".
func otherNacosDatabase(chosen map[string]string, databases map[string]map[string]string) string {
	isSame := func(a, b string) bool { return nextID.ReplaceAllString(a, "") == nextID.ReplaceAllString(b, "") }

	for _, name := range slices.Sorted(maps.Keys(databases)) {
		tables := databases[name]
		if tables["config_info"] != "" && !maps.EqualFunc(tables, chosen, isSame) {
			return name
		}
	}
	return ""
}

func tablesOf(dump []byte) map[string]string {
	tables, _ := readDump(dump)
	return tables
}

// readDump chooses the tables of the last database that has config_info, or else of the last database with tables.
// It also returns the tables of each database that the dump names.
func readDump(dump []byte) (chosen map[string]string, databases map[string]map[string]string) {
	current := map[string]string{}
	chosen = current
	databases = map[string]map[string]string{}
	for statement := range statements(dump) {
		if bytes.HasPrefix(bytes.TrimSpace(statement), []byte("INSERT")) { // nearly all of a dump with data
			continue
		}

		text := normalized(statement)
		if found := useDatabase.FindStringSubmatch(text); found != nil {
			if databases[found[1]] == nil {
				databases[found[1]] = map[string]string{}
			}
			current = databases[found[1]]
		}

		// SHOW CREATE TABLE ends no statement with a semicolon.
		for part := range strings.SplitSeq(tableStart.ReplaceAllString(text, ";$0"), ";") {
			applyStatement(current, part)
		}
		if current["config_info"] != "" || (chosen["config_info"] == "" && len(current) > 0) {
			chosen = current
		}
	}

	return chosen, databases
}

func normalized(statement []byte) string {
	statement = bytes.ReplaceAll(statement, []byte(`\n`), []byte(" ")) // as mysql writes a line break to a file
	return string(bytes.Join(bytes.Fields(bytes.ToLower(statement)), []byte(" ")))
}

// applyStatement also follows later changes, because phpMyAdmin and pg_dump add the keys in statements of their own.
func applyStatement(tables map[string]string, statement string) {
	if found := createTable.FindStringSubmatch(statement); found != nil {
		tables[found[1]] = found[2]
		return
	}

	if found := dropTable.FindStringSubmatch(statement); found != nil {
		delete(tables, found[1])
		return
	}

	statement = createKey.ReplaceAllString(statement, "alter table $2 add unique key $1 $3")
	found := alterTable.FindStringSubmatch(statement)
	if found == nil || tables[found[1]] == "" {
		return
	}

	t := parseTable(tables[found[1]])
	changes, _ := splitList(found[2])
	for _, change := range changes {
		if words := alteration.FindStringSubmatch(change); words != nil {
			t.alter(words[1], words[2])
		}
	}
	tables[found[1]] = t.String()
}

// alter applies one clause of ALTER TABLE.
func (t *table) alter(verb, object string) {
	first, rest, _ := strings.Cut(object, " ")
	switch {
	case verb == "change":
		part := parsePart(rest)
		if part.column != first {
			t.drop(first, false)
		}
		t.put(part)
	case verb != "drop":
		for _, part := range parseTable(object).parts {
			t.put(part)
		}
	case first == "primary":
		t.drop(first, true)
	case anyKey.MatchString(first):
		t.drop(rest, true)
	default:
		t.drop(first, false)
	}
}

// statements returns the statements without strings, comments and the quotes of names. Each is valid until the next one.
func statements(sql []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		var statement []byte
		stringsEnd, commentsEnd := true, true // an end that is missing is not searched again
		for len(sql) > 0 {
			c, rest := sql[0], sql[1:]
			switch {
			case c == '\'' && stringsEnd:
				if rest, stringsEnd = afterString(rest); !stringsEnd {
					continue
				}
			case c == '/' && commentsEnd && bytes.HasPrefix(rest, []byte("*")):
				if _, rest, commentsEnd = bytes.Cut(rest[1:], []byte("*/")); !commentsEnd {
					continue
				}
			case c == '#' || (c == '-' && bytes.HasPrefix(rest, []byte("-"))):
				rest = bytes.TrimLeftFunc(rest, func(r rune) bool { return r != '\n' && r != '\r' })
			case c == ';':
				if !yield(statement) {
					return
				}
				statement = statement[:0]
			case c != '"' && c != '`' && len(statement) < maxStatement:
				statement = append(statement, c)
			}
			sql = rest
		}
		yield(statement)
	}
}

// afterString returns what follows the closing quote.
func afterString(sql []byte) (rest []byte, found bool) {
	for i := 0; i < len(sql); i++ {
		switch sql[i] {
		case '\\':
			i++
		case '\'':
			return sql[i+1:], true
		}
	}
	return nil, false
}
