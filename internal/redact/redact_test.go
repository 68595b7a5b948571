package redact

import (
	"encoding/json"
	"fmt"
	"html"
	"math/rand/v2"
	"net/url"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/test/marked"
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
		"nacos://u:Sec?ret9@h:8848?group=g":                                 "nacos://u:***@h:8848?group=g",
		"http://u:12#a;b@h:8848":                                            "http://u:***@h:8848",
		"sh -c 'TOKEN=a app; sshpass -p b ssh -p 22 h'":                     "sh -c 'TOKEN=*** app; sshpass -p *** ssh -p 22 h'",
		`x --password '$ecret' 'JSON={"db":{"pwd":"a b"}}'`:                 `x --password *** 'JSON={"db":{"pwd":"***"}}'`,
		"nacos-cli get -p s3cret -u nacos":                                  "nacos-cli get -p *** -u nacos",
		"docker run -u 1000 -p 80:8080 app -p 8848":                         "docker run -u 1000 -p 80:8080 app -p 8848",
		"app -p profile": "app -p profile",
		"app eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyJ9.c2ln": "app ***",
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
		`sh -c 'curl -H "Authorization: Bearer $T" -u "a:$PW" http://{host}:{port}/a && ssh root@10.0.0.1 x'`,
		"x --no-password --port 1 --password-file /run/pw nacos/nacos-server:v2@sha256:0a nacos:v2@sha256:0a",
		"http://h:8848/nacos/#/serviceDetail?name=G@@orders",
		"x --service G@@providers:a.B:1.0 ssh://root@h:22",
	} {
		if got := Command(command); got != command {
			t.Errorf("expected %s, found %s", command, got)
		}
	}
}

func TestNamesOfSecrets(t *testing.T) {
	for name := range strings.FieldsSeq(`user.password db.pwd passwd apiKey credentials PGPASSWORD MYSQL_PWD DB_PASS db.password.0
		accessToken Spas-AccessKey Spas-Signature ak secretKey encryptedDataKey Set-Cookie Authorization content --auth-admin
		nacos.core.auth.server.identity.value private_key passwordHash 数据库密码`) {
		if !IsSecretName(name) {
			t.Errorf("expected %s to be the name of a secret", name)
		}
	}
	for name := range strings.FieldsSeq(`username --password-from --password-file token.expire.seconds tokenTtl token.cache.enable
		signatureVersion Content-Type contentType key serviceKey --auth --client-key bypass mask`) {
		if IsSecretName(name) {
			t.Errorf("expected %s to be harmless", name)
		}
	}
}

func TestNoSecretSurvivesInACommand(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		for _, word := range []string{
			"--password %s", "API_KEY=%s", "--auth-secret=%s", "-Ddb.password.0=%s", "--env=DB_PWD=%s", "-H Authorization: %s",
			"http://u:%s@h:8848/nacos", "--url=nacos://u:%s@a,nacos://b", "u:%s@h:3306", "root:%s@tcp(h)/", "curl -u u:%s",
			"mysql -p%s", "sshpass -p %s",
		} {
			secret := marked.Secret(random, marked.Special)
			var words []string
			for part := range strings.FieldsSeq(strings.Replace(word, ": ", ":\x00", 1)) {
				words = append(words, plaintext.ShellWord(strings.NewReplacer("%s", secret, "\x00", " ").Replace(part)))
			}
			direct := "app " + strings.Join(words, " ") + " last"

			for _, command := range []string{direct, "sh -c " + plaintext.ShellWord(direct), "ssh h " + plaintext.ShellWord(direct)} {
				masked := Command(command)
				if marked.Find(masked) != "" || !strings.Contains(masked, " last") {
					t.Fatalf("%s: expected all but the secret, found %s", command, masked)
				}
				if log := In(command).Hide("it is " + secret + "."); log != "it is ***." {
					t.Fatalf("%s: found the log %s", command, log)
				}
			}
		}
	}
}

func TestEscapedSecretsAreFound(t *testing.T) {
	inJSON := func(text string) string {
		quoted, _ := json.Marshal(text)
		return string(quoted)
	}
	asItIs := func(text string) string { return text }
	escapes := []func(string) string{
		asItIs, url.QueryEscape, url.PathEscape, inJSON, strconv.QuoteToASCII, html.EscapeString, plaintext.ShellWord,
	}

	random := rand.New(rand.NewPCG(1, 2))
	for range 40 {
		secret := marked.Secret(random, marked.Special)
		for _, inner := range escapes {
			for _, outer := range escapes {
				var log strings.Builder
				err := In("", secret).Copy(&log, strings.NewReader("first\nit is "+outer(inner(secret))+" here"))
				if err != nil || marked.Find(log.String()) != "" || !strings.HasSuffix(log.String(), " here") {
					t.Fatalf("%s: found the log %q, %v", secret, &log, err)
				}
			}
		}
	}
}

func TestHide(t *testing.T) {
	for line, want := range map[string]string{
		"GET /login?username=a&password=b&c&x=1 200":            "GET /login?username=a&password=***&x=1 200",
		"Settings{password='a b', user=u, token=t, port=1}":     "Settings{password='***', user=u, token=***, port=1}",
		`got {"user":"u","pwd":12,"credentials":{"a":["b"]}} c`: `got {"user":"u","pwd":0,"credentials":{"a":["***"]}} c`,
		"  password: a b\nurl: redis://:pw@h":                   "  password: ***\nurl: redis://:***@h",
		"db.pwd = a b":                                          "db.pwd = ***",
		"abc abcd":                                              "*** abcd",
		"Basic authentication: --password is required":          "Basic authentication: --password is required",
	} {
		if got := In("", "abc").Hide(line); got != want {
			t.Errorf("expected %s, found %s", want, got)
		}
	}
}

func TestMessagesKeepTheirWords(t *testing.T) {
	const message = `the password is wrong for a user, as in root:secret@h; found "u:%s@h"`
	for _, secret := range []string{"password", "wrong", "a", "Hunter-2"} {
		if got := In("", secret).HideInMessage(fmt.Sprintf(message, secret)); got != fmt.Sprintf(message, Mask) {
			t.Errorf("%s: found %s", secret, got)
		}
	}
}

func TestSecretsOfTheEnvironment(t *testing.T) {
	t.Setenv("DB_PASSWORD", "of-the-database")
	t.Setenv("PROXY", "http://u:of-the-proxy@h")
	t.Setenv("MAX_TOKENS", "100")
	t.Setenv("PWD", "/home/orders")
	const output = "of-the-database of-the-proxy 100 /home/orders"

	g := NewWithT(t)
	g.Expect(InProcess("app").Hide(output)).To(Equal("*** *** 100 /home/orders"))
	g.Expect(In(`app "$DB_PASSWORD" $PWD`).Hide(output)).To(Equal("*** of-the-proxy 100 /home/orders"))
}

func TestTraffic(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Form("serviceName=G%40%40token-service&accessToken=own&metadata=pwd%3Da+b%2Czone%3Dc&password=%24x&flag", "own")).
		To(Equal("serviceName=G%40%40token-service&accessToken=own&metadata=pwd%3D***%2Czone%3Dc&password=***&flag"))
	g.Expect(JSON(`{"a":"{\"token\":\"b\"}","url":"http://u:p@h","secret":"","ak":true,"n":1,"content":"cut`)).
		To(Equal(`{"a":"{\"token\":\"***\"}","url":"http://u:***@h","secret":"","ak":true,"n":1,"content":"***`))
	g.Expect(Header("Authorization", "Bearer own", "own")).To(Equal("Bearer own"))
	g.Expect(Header("Authorization", "Bearer other", "own")).To(Equal(Mask))
}

func FuzzMasking(f *testing.F) {
	f.Add(`x --password 'a'\''b' -c "u:p@h ${X}" http://u:1/@h:1?token=\`, "a")
	f.Add(`]{"token":[1,"\ud83d\ude00%zz&#0;`, "😀")
	f.Fuzz(func(t *testing.T, text, secret string) {
		secrets := In(text, secret)
		for _, masked := range []string{Command(text), Form(text), secrets.Hide(text), secrets.HideInMessage(text)} {
			if masked != text && !strings.ContainsAny(masked, "*0") {
				t.Errorf("%q has changed to %q without a mask", text, masked)
			}
		}
		if masked := JSON(text); json.Valid([]byte(text)) && !json.Valid([]byte(masked)) {
			t.Errorf("expected valid JSON for %q, found %q", text, masked)
		}
	})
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
