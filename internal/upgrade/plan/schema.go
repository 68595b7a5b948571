package plan

import (
	"bytes"
	"fmt"
	"iter"
	"regexp"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

const (
	maxDump = 2 * inputfile.GiB // it may have been made with data
	// maxStatement is how much of a statement is examined, without its strings and comments. Only INSERT is longer.
	maxStatement = inputfile.MiB
)

var createTable = regexp.MustCompile(`create table (?:if not exists )?(?:\w+\.)?(\w+) ?(\([^;]*)`)

// ReadSchema reads the CREATE TABLE statements of a file, in small letters and without quotes and comments.
func ReadSchema(path string) (map[string]string, error) {
	const expected = "expected CREATE TABLE config_info, as in the output of mysqldump --no-data"
	dump, err := inputfile.ReadChecked(path, maxDump, func(prefix []byte) error {
		if len(prefix) == inputfile.LongPrefix && len(tablesOf(prefix)) == 0 {
			return fmt.Errorf("%s: %s; found no table in the first %s", path, expected, inputfile.Size(inputfile.LongPrefix))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	tables := tablesOf(dump)
	if tables["config_info"] == "" {
		return nil, fmt.Errorf("%s: %s; found %d other tables", path, expected, len(tables))
	}
	return tables, nil
}

func tablesOf(dump []byte) map[string]string {
	if decoder := inputfile.UTF16(dump); decoder != nil {
		dump, _ = decoder.Bytes(dump) // it replaces damaged characters
	}
	tables := map[string]string{}
	for statement := range statements(dump) {
		statement = bytes.ToLower(statement)
		if !bytes.Contains(statement, []byte("table")) {
			continue
		}
		if found := createTable.FindSubmatch(bytes.Join(bytes.Fields(statement), []byte(" "))); found != nil {
			tables[string(found[1])] = string(found[2])
		}
	}
	return tables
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
			case c == '-' && bytes.HasPrefix(rest, []byte("-")):
				comment, _, _ := bytes.Cut(rest, []byte("\n"))
				rest = rest[len(comment):]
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
