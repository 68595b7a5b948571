package mysql

import (
	"net"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

func TestSchemasOnARealServer(t *testing.T) {
	if Installed() == "" {
		testenv.Missing(t, "mariadbd or mysqld")
	}
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	g, ctx := NewWithT(t), t.Context()
	server, err := Start(ctx, Installed(), t.TempDir())
	g.Expect(err).To(Succeed())
	defer server.Close()
	run := func(statement string) error { return execute(ctx, server.Config, statement) }
	create := func() *Schema {
		s, err := Create(ctx, server.Config, true, parse(t, "CREATE TABLE a (b int)"),
			parse(t, "CREATE TABLE a (b int, c text NOT NULL); CREATE TABLE d (e int)"))
		g.Expect(err).To(Succeed())
		return s
	}

	running, killed := create(), create()
	killed.journal.Close()
	s := create()
	g.Expect(run("USE " + killed.name)).NotTo(Succeed())

	g.Expect(s.Upgrade(ctx, 0)).To(Succeed())
	g.Expect(s.Upgrade(ctx, 0)).To(Succeed())
	g.Expect(s.run(ctx, []string{"INSERT INTO a (b) VALUES (1)", "SELECT c, e FROM a, d"})).To(Succeed())

	statements, rows, err := Work(ctx, server.Config)
	g.Expect(err).To(Succeed())
	g.Expect(s.run(ctx, []string{"INSERT INTO a (b) VALUES (2), (3)", "SELECT b FROM a"})).To(Succeed())
	laterStatements, laterRows, err := Work(ctx, server.Config)
	g.Expect(err).To(Succeed())
	g.Expect(laterStatements - statements).To(BeEquivalentTo(2))
	g.Expect(laterRows - rows).To(BeEquivalentTo(2 + 3))

	l, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).To(Succeed())
	forwarded := server.Config.Clone()
	forwarded.Addr = s.Through(l).Address
	node, _ := connect(forwarded, s.name)
	defer node.Close()
	g.Expect(node.Ping()).To(Succeed())
	resume := s.Interrupt()
	g.Expect(node.Ping()).NotTo(Succeed())
	g.Expect(run("DO 1")).To(Succeed(), "other users notice no outage")
	g.Expect(resume(ctx)).NotTo(BeEmpty())
	g.Expect(node.Ping()).To(Succeed())

	insert := func() error {
		_, err := node.ExecContext(ctx, "INSERT INTO d VALUES (1)")
		return err
	}
	resume, err = s.Inject(ctx, cluster.Fault{Kind: cluster.ReadOnlyDatabase})
	g.Expect(err).To(Succeed())
	g.Expect(insert()).To(MatchError(ContainSubstring("1290")))
	g.Expect(node.ExecContext(ctx, "SELECT * FROM d")).NotTo(BeNil())
	g.Expect(resume(ctx)).NotTo(BeEmpty())
	g.Expect(insert()).To(Succeed())

	resume, _ = s.Inject(ctx, cluster.Fault{Kind: cluster.SlowDatabase, By: time.Hour})
	answered := make(chan error)
	go func() { answered <- insert() }()
	g.Eventually(s.delay.answers.Load, time.Minute).ShouldNot(BeZero())
	g.Expect(answered).NotTo(Receive())
	g.Expect(resume(ctx)).NotTo(BeEmpty())
	g.Expect(<-answered).To(Succeed())

	g.Expect(s.Close()).To(Succeed())
	g.Expect(run("USE " + s.name)).NotTo(Succeed())
	g.Expect(run("USE " + running.name)).To(Succeed())
	g.Expect(running.Close()).To(Succeed())
}
