package plan

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "dump.sql", func(path string) error {
		_, err := ReadSchema(path)
		return err
	})
	inputtest.RefusesJunk(t, "conf/application.properties", func(path string) error {
		_, err := ReadHome(filepath.Dir(filepath.Dir(path)))
		return err
	})
}

// TestStatements compares with a regular expression, which is too slow for dumps with data.
func TestStatements(t *testing.T) {
	noise := regexp.MustCompile(`(?s)'(?:[^'\\]|\\.)*'|--[^\n]*|/\*.*?\*/|["` + "`]")
	random := rand.New(rand.NewPCG(1, 2))
	const characters = "a ;'\"`\\-/*\n"
	for range 20_000 {
		sql := make([]byte, random.IntN(30))
		for i := range sql {
			sql[i] = characters[random.IntN(len(characters))]
		}
		var found []string
		for statement := range statements(sql) {
			found = append(found, string(statement))
		}
		if expected := string(noise.ReplaceAll(sql, nil)); strings.Join(found, ";") != expected {
			t.Fatalf("%q: expected %q, found %q", sql, expected, found)
		}
	}
}

// BenchmarkDump: the speed must not depend on the size.
func BenchmarkDump(b *testing.B) {
	for _, rows := range []int{10_000, 1_000_000} {
		b.Run(fmt.Sprint(rows), func(b *testing.B) {
			dump := bytes.Repeat([]byte("INSERT INTO `config_info` VALUES (1,'app','a: 1');\n"), rows)
			b.SetBytes(int64(len(dump)))
			for b.Loop() {
				tablesOf(dump)
			}
		})
	}
}
