package plan

import (
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// withSchema has the tables of a release after some statements.
func withSchema(version, changes string) Deployment {
	r, _ := ParseRelease(version)
	return Deployment{Schema: withGapsClosed(officialSchema(r), []schemaGap{{statement: changes}})}
}

func TestEachMissingPartOfASchemaIsNamedAndAdded(t *testing.T) {
	g := NewWithT(t)
	for _, version := range []string{"2.0.4", "3.2.2"} {
		r, _ := ParseRelease(version)
		whole := officialSchema(r)
		needed := officialTables(r, false)
		g.Expect(compareSchema(whole, needed)).To(BeEmpty())

		expectGap := func(name, definition, expected string) {
			schema := maps.Clone(whole)
			schema[name] = definition
			gaps := compareSchema(schema, needed)
			g.Expect(gaps).To(HaveLen(1), expected)
			g.Expect(gaps[0].name).To(HaveSuffix(expected))
			g.Expect(compareSchema(withGapsClosed(schema, gaps), needed)).To(BeEmpty())
		}

		for name, definition := range whole {
			expectGap(name, "", name)
			for i, part := range parseTable(definition).parts {
				rest := table{parts: slices.Delete(parseTable(definition).parts, i, i+1)}
				if part.column != "" {
					expectGap(name, rest.String(), name+"."+part.column)
				} else if part.unique != nil {
					expectGap(name, rest.String(), name+" ("+strings.Join(part.unique, ", ")+")")
				}
			}
		}
	}
}

func TestTheStatementsForAChangedSchema(t *testing.T) {
	const withoutKey = "ALTER TABLE roles DROP INDEX idx_user_role;"
	r, _ := ParseRelease("2.5.1")
	for _, c := range [][2]string{
		{"CREATE TABLE mine (a int); ALTER TABLE users ADD mail text, MODIFY password text, CHANGE username username varchar(99)", ""},
		{withoutKey + "CREATE UNIQUE INDEX a ON public.roles USING btree (role, username)", ""},
		{withoutKey + "ALTER TABLE ONLY `my-db`.roles # it's new\n ADD CONSTRAINT a PRIMARY KEY (`username`(50) ASC, role)", ""},
		{withoutKey + "ALTER TABLE roles ADD KEY idx_user_role (username, role)", "ALTER TABLE roles ADD UNIQUE KEY idx_user_role_2 (username, role)"},
		{"ALTER TABLE roles MODIFY role varchar(49) COLLATE gbk_bin", "ALTER TABLE roles MODIFY COLUMN role varchar(50) collate gbk_bin"},
		{"ALTER TABLE config_info MODIFY content text NOT NULL", "ALTER TABLE config_info MODIFY COLUMN content longtext NOT NULL"},
		{"ALTER TABLE config_info MODIFY content text, MODIFY md5 character varying(32)", ""},
	} {
		steps := NewPlan(withSchema("2.5.1", c[0]), r, r).Steps
		NewWithT(t).Expect(strings.Join(steps[0].SQL, ";")).To(Equal(c[1]), c[0])
	}
}

func TestAStepGetsTheSchemaOfTheStepBefore(t *testing.T) {
	g := NewWithT(t)
	from, _ := ParseRelease("1.4.0")
	to, _ := ParseRelease("3.0.3")

	steps := NewPlan(withSchema("1.4.0", ""), from, to).Steps
	g.Expect(steps[0].SQL).To(HaveEach(HaveSuffix("src_ip varchar(50)")))
	g.Expect(steps[1].SQL).To(And(HaveLen(7), ContainElement(ContainSubstring("config_info_beta ADD COLUMN encrypted_data_key"))))
	g.Expect(steps[2].SQL).To(BeEmpty())
	g.Expect(NewPlan(Deployment{}, from, to).Steps[0].SQL).To(BeEmpty(), "a column that was not seen can be wider")
}

func TestADumpOfSeveralDatabases(t *testing.T) {
	const dump = "USE a; CREATE TABLE config_info (a int); CREATE TABLE users (a int); USE b; CREATE TABLE users (b int);"
	NewWithT(t).Expect(tablesOf([]byte(dump))).To(HaveKeyWithValue("users", "(a int)"))
}

func TestTheStatementsCompleteAnyTable(t *testing.T) {
	words := strings.Fields("( ) , , role username varchar(9) int unique key primary 表")
	random := rand.New(rand.NewPCG(1, 2))
	needed := map[string]table{"roles": officialTables(Version(205).newest(), false)["roles"]}
	for range 1000 {
		dump := "create table roles ("
		for range random.IntN(12) {
			dump += words[random.IntN(len(words))] + " "
		}

		schema := tablesOf([]byte(dump))
		after := withGapsClosed(schema, compareSchema(schema, needed))
		NewWithT(t).Expect(compareSchema(after, needed)).To(BeEmpty(), dump)
	}
}

func TestALaterOfficialSchemaIsWideEnough(t *testing.T) {
	expectPlan(t, withSchema("2.4.3", ""), "2.0.3", "2.0.4", "")
	expectPlan(t, withSchema("2.4.3", "DROP TABLE roles"), "2.0.3", "2.0.4", "database", "lacks roles")
}

func TestADumpWithDifferentDatabasesOfNacosIsRefused(t *testing.T) {
	g := NewWithT(t)
	readWith := func(second string) error {
		path := filepath.Join(t.TempDir(), "dump.sql")
		dump := "USE live; CREATE TABLE config_info (a int) AUTO_INCREMENT=7; USE staging; CREATE TABLE " + second
		g.Expect(os.WriteFile(path, []byte(dump), 0o600)).To(Succeed())

		_, err := ReadSchema(path)
		return err
	}

	g.Expect(readWith("config_info (a int, b int)")).To(MatchError(ContainSubstring(`such as "live"`)))
	g.Expect(readWith("config_info (a int)")).To(Succeed())
	g.Expect(readWith("orders (b int)")).To(Succeed())
}

func TestAColumnOrAKeyIsDropped(t *testing.T) {
	for _, c := range []struct {
		name  string
		isKey bool
		left  string
	}{
		{"a", false, "(b int, key a (b), key c (a))"},
		{"a", true, "(a int, b int, key c (a))"},
	} {
		table := parseTable("(a int, b int, key a (b), key c (a))")

		table.drop(c.name, c.isKey)

		NewWithT(t).Expect(table.String()).To(Equal(c.left))
	}
}
