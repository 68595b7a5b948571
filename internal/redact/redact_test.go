package redact

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

func TestCommand(t *testing.T) {
	for command, want := range map[string]string{
		"serve --port {port} --auth-admin nacos:s3cret --auth-secret a2V5=": "serve --port {port} --auth-admin *** --auth-secret ***",
		"NACOS_AUTH_TOKEN=abc java -Ddb.password.0='a b' -jar x":            "NACOS_AUTH_TOKEN=*** java -Ddb.password.0=*** -jar x",
		`docker run -e "MYSQL_PASSWORD=a b" -p 80:80 x`:                     `docker run -e "MYSQL_PASSWORD=***" -p 80:80 x`,
		"x --token.secret.key=abcdefg; echo abcdefg":                        "x --token.secret.key=***; echo ***",
		"x 'jdbc:mysql://h/d?user=u&password=pw&a=b'":                       "x 'jdbc:mysql://h/d?user=u&password=***&a=b'",
		"x mysql://root:pw@h root:p@w@tcp(h)/":                              "x mysql://root:***@h root:***@tcp(h)/",
		"mysql -u root -ppw; curl -u a:pw2 -H 'X: Bearer 12345678' h":       "mysql -u root -p***; curl -u a:*** -H 'X: Bearer ***' h",
		"nacos-tck serve --auth-admin nacos:nacos":                          "nacos-tck serve --auth-admin ***",
		"run known unknown": "run *** unknown",
	} {
		if got := Command(command, "known"); got != want {
			t.Errorf("expected %s, found %s", want, got)
		}
	}
}

func TestCommandsWithoutSecretsStay(t *testing.T) {
	for _, command := range []string{
		`x --password "$PW" --auth-admin nacos:$PW -Ddb.password={db-password} TOKEN=$(cat f)`,
		"x -Dnacos.token.expire.seconds=5 --auth on http://h:8848/a@b",
		"kubectl delete pod mysql-{node}",
	} {
		if got := Command(command); got != command {
			t.Errorf("expected %s, found %s", command, got)
		}
	}
}

func TestNoSecretSurvives(t *testing.T) {
	random, alphabet := rand.New(rand.NewPCG(1, 2)), []rune("abcXYZ129 &;|=+/:@*.-密")
	for range 2000 {
		secret := "s"
		for range 6 + random.IntN(20) {
			secret += string(alphabet[random.IntN(len(alphabet))])
		}
		form := []string{"x --password %s y", "API_KEY=%s x", "x --auth-secret=%s", "x -Ddb.password.0=%s"}[random.IntN(4)]
		command := fmt.Sprintf(form, plaintext.ShellWord(secret))
		var log strings.Builder
		if err := In(command).Copy(&log, strings.NewReader("log\nit is "+secret)); err != nil || log.String() != "log\nit is ***" {
			t.Fatalf("%s: found the log %q, %v", command, &log, err)
		}
		if got := Command(command); got != fmt.Sprintf(form, Mask) {
			t.Fatalf("%s: found %s", command, got)
		}
	}
}

func TestOtherTenants(t *testing.T) {
	g := NewWithT(t)
	const list = `{"count": 2, "data": [{"name":"pay\"roll","ips":["10.1.1.1"],"n":3}, {"name":"own"}]}`
	g.Expect(OtherTenants("/v1/ns/service/list?a=b", list, "own")).To(
		MatchRegexp(`^{"count": 2, "data": \[{"name":"other-\w+","ips":\["other-\w+"\],"n":3}, {"name":"own"}\]}$`))
	g.Expect(OtherTenants("/v1/ns/instance/list", list, "own")).To(Equal(list))
	g.Expect(OtherTenants("/v1/console/namespaces", `[{"id":"public"}]`)).To(Equal(`[{"id":"public"}]`))
	for cut := range len(list) {
		g.Expect(OtherTenants("ServiceListRequest", list[:cut], "own")).NotTo(MatchRegexp(`pay|10\.`))
	}
}
