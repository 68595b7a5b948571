package mysql

import (
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"
)

func parse(t *testing.T, text string) Script {
	script, err := ParseScript(text)
	NewWithT(t).Expect(err).To(Succeed())
	return script
}

func TestScriptsStayInTheirSchema(t *testing.T) {
	g := NewWithT(t)
	script := parse(t, "DROP DATABASE nacos; CREATE DATABASE nacos;\r\nuse nacos; /*!4 USE nacos */;\nCREATE TABLE `a`(b int); -- end")
	g.Expect(script.Since(nil)).To(ConsistOf("CREATE TABLE `a`(b int)"))
	for _, text := range []string{"", "CREATE TABLE nacos.a (b int)", "INSERT INTO `nacos` . `a` VALUES (1)", "DELETE FROM nacos.a", "a) b"} {
		g.Expect(ParseScript(text)).Error().To(HaveOccurred(), text)
	}
}

func TestQuotesAndCommentsEndNoStatement(t *testing.T) {
	random, parts := rand.New(rand.NewPCG(1, 2)), []string{";", ",", "(", ")", "--", "#", "/*", `\'`, "''", `"`, "`", " ", "名"}
	for range 1000 {
		noise := ""
		for range random.IntN(8) {
			noise += parts[random.IntN(len(parts))] + " "
		}
		column := "c int DEFAULT 1 COMMENT '" + noise + "'"
		script := parse(t, "/* "+noise+" */ CREATE TABLE a (b decimal(1,2), -- "+noise+"\n"+column+", KEY k (b,c)) COMMENT='x';")
		NewWithT(t).Expect(script.Since(parse(t, "CREATE TABLE a (`b` int)"))).To(ConsistOf("ALTER TABLE `a` ADD COLUMN " + column))
	}
}

func TestParseDSN(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("MYSQL_PWD", "p@w")
	for _, dsn := range []string{
		"u:p@w@tcp(db:3306)/nacos", "u@tcp(db)", "mysql://u:p%40w@db/nacos", "u:p@w@db:3306", "jdbc:mysql://db/nacos?user=u&password=p@w",
	} {
		c, err := ParseDSN(dsn)
		g.Expect(err).To(Succeed())
		g.Expect([]string{c.User, c.Passwd, c.Addr, c.DBName}).To(Equal([]string{"u", "p@w", "db:3306", ""}))
	}
	for _, dsn := range []string{"", "db:3306", "postgres://u:s3cret@db", "u:s3cret@tcp(db"} {
		g.Expect(ParseDSN(dsn)).Error().To(MatchError(Not(ContainSubstring("s3cret"))))
	}
}

func TestTheOldTableForBetasGetsTheColumnThatNewServersRead(t *testing.T) {
	old := parse(t, "CREATE TABLE config_info_beta (id int)")
	NewWithT(t).Expect(parse(t, "CREATE TABLE config_info_gray (id int)").Since(old)).To(ContainElement(
		HavePrefix("ALTER TABLE `config_info_beta` ADD COLUMN `encrypted_data_key`")))
}
