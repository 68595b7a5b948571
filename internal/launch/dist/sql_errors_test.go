package dist

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func writeBelow(t *testing.T, dir, name, content string) {
	g := NewWithT(t)
	g.Expect(os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700)).To(Succeed())
	g.Expect(os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600)).To(Succeed())
}

func TestWhichEntriesAreErrorsOfSQL(t *testing.T) {
	home := t.TempDir()
	writeBelow(t, home, "logs/config-fatal.log", `2026-12-31 01:00:00,001 ERROR [db-error]
org.springframework.jdbc.BadSqlGrammarException: bad SQL grammar [DELETE FROM his_config_info LIMIT ?]
	at org.springframework.jdbc.core.JdbcTemplate.update(JdbcTemplate.java:960)
	at java.base/java.lang.Thread.run(Thread.java:840)
2026-12-31 01:00:00,002 ERROR [db-error]
org.springframework.dao.DuplicateKeyException: PreparedStatementCallback
	at javax.servlet.http.HttpServlet.service(HttpServlet.java:555)
Caused by: org.postgresql.util.PSQLException: ERROR: duplicate key value violates unique constraint
2026-12-31 01:00:00,003 WARN [capacityManagement]
org.springframework.dao.DataIntegrityViolationException: null value in column "quota" at jdbc:postgresql://h/nacos?password=hunter2
	at javax.servlet.http.HttpServlet.service(HttpServlet.java:555)
2026-12-31 01:00:00,004 INFO no exception
2026-12-31 01:00:00,005 ERROR CONSOLE /nacos/v1/cs/configs
java.lang.RuntimeException: serialize page error
	at javax.servlet.http.HttpServlet.service(HttpServlet.java:555)
Caused by: java.sql.SQLSyntaxErrorException: Syntax error
	at org.apache.derby.impl.jdbc.SQLExceptionFactory.getSQLException(Unknown Source)
	... 91 common frames omitted
`)

	NewWithT(t).Expect(SQLErrors(home)).To(HaveExactElements(
		And(HaveField("Text", HavePrefix("BadSqlGrammarException: ")), HaveField("IsOfRequest", false), HaveField("Line", 1)),
		And(HaveField("Text", Not(ContainSubstring("hunter2"))), HaveField("IsOfRequest", true)),
		And(HaveField("Text", HavePrefix("SQLSyntaxErrorException: ")), HaveField("IsOfRequest", true)),
	))
}

func TestWhichDatabaseADistributionNames(t *testing.T) {
	for settings, kind := range map[string]string{
		"#spring.sql.init.platform=mysql\n#db.url.0=jdbc:mysql://h/nacos": "",
		"spring.sql.init.platform=derby":                                  "",
		"\ufeffspring.sql.init.platform = postgresql \r\n":                "postgresql",
		"spring.datasource.platform: dm":                                  "dm",
		"db.url.0=jdbc:oracle:thin:@h:1521":                               "oracle",
	} {
		d := &Distribution{dir: t.TempDir()}
		writeBelow(t, d.dir, "conf/application.properties", settings)
		if found := d.NamedDatabase(); found != kind {
			t.Errorf("%q: expected %q, found %q", settings, kind, found)
		}
	}
}
