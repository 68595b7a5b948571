//go:build unix

package main

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/test/marked"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestNoSecretReachesAnyOutput gives marked secrets to the commands, and searches all that they print and write.
// It is not parallel, because it changes the environment and the working directory.
func TestNoSecretReachesAnyOutput(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	for name, test := range map[string]func(*secretSearch){
		"flags":            (*secretSearch).inAllFlags,
		"arguments":        (*secretSearch).inAllArguments,
		"logins":           (*secretSearch).inLogins,
		"no secret":        (*secretSearch).inHarmlessName,
		"other accounts":   (*secretSearch).inOtherAccounts,
		"serve":            (*secretSearch).inServe,
		"upgrade":          (*secretSearch).inWatchedUpgrade,
		"seeds and --home": (*secretSearch).inSeedsAndHome,
		"doctor":           (*secretSearch).inFilesForDoctor,
		"client watch":     (*secretSearch).inWatchedApplication,
	} {
		t.Run(name, func(t *testing.T) { test(newSecretSearch(t)) })
	}
}

// harmlessValues are the values without secrets, by the word that the help has for them, as in "--out directory".
var harmlessValues = strings.Fields(`address addresses areas choice client,admin,console commit context directory expression file group host:port id ids image item
	level levels limit line mode name namespace namespaces part path percentage prefix profiles request SECRET/KEY tier tiers version`)

// secretForm is a value with a secret, and the other flags with which a command uses that value.
type secretForm struct {
	value string
	with  []string
	// isSlow is true if the command starts a process or waits.
	isSlow bool
}

// formsOf returns values with secrets for a flag, or false if it is not known whether the flag can have secrets.
func (s *secretSearch) formsOf(flag *pflag.Flag) ([]secretForm, bool) {
	kind, _ := pflag.UnquoteUsage(flag)
	if slices.Contains([]string{"nacosServerAddr", "from", "to", "via"}, flag.Name) { // their help says address and version
		kind = "server"
	}
	withDist := []string{"--dist", s.dist, "--java", s.java}

	switch kind {
	case "URL":
		return s.urls(), true
	case "server", "build":
		return append(s.urls(), secretForm{value: s.failingCommand() + " {port}"}), true
	case "password":
		return []secretForm{{value: s.secret(), with: []string{"--target", s.echo, "--user", "u"}}}, true
	case "secret":
		return []secretForm{{value: s.secret(), with: []string{"--target", s.closed, "--access-key", "id"}}}, true
	case "base64", "name:password", "header:value":
		return []secretForm{{value: s.secretWithout(":"), with: []string{"--auth", "on"}}}, true
	case "command":
		return []secretForm{{value: s.failingCommand(), isSlow: flag.Name != "process"}, {value: s.failingCommand() + " {port}", isSlow: true}}, true
	case "kind=command":
		with := []string{"--target", s.closed, "--disposable"}
		return []secretForm{{value: s.failingCommand(), with: with}, {value: "restart=" + s.failingCommand() + " {peer}", with: with}}, true
	case "DSN":
		with := []string{"--process", "false {port} {db-url}", "--mysql-schema", s.write("schema.sql", "CREATE TABLE a (b int);")}
		return []secretForm{
			{value: "root:" + s.secret() + "@tcp(" + s.closed + ")/", with: with},
			{value: "jdbc:mysql://" + s.closed + "/?user=root&password=" + url.QueryEscape(s.secret()), with: with},
		}, true
	case "name=value":
		return []secretForm{{value: "db.password:" + s.secret(), with: withDist}, {value: "db.pwd=" + s.secret(), with: withDist, isSlow: true}}, true
	case "option":
		return []secretForm{{value: "-Ddb.password=" + s.secret(), with: withDist, isSlow: true}}, true
	case "NAME=value":
		return []secretForm{{value: "MYSQL_PWD=" + s.secret() + `="`, with: []string{"--target", s.closed}}}, true
	}
	return nil, slices.Contains(harmlessValues, kind) || flag.Name == "perfMode" // its help has no such word
}

func (s *secretSearch) urls() []secretForm {
	return []secretForm{
		{value: "http://u:" + s.secret() + "@" + s.closed + "/nacos"},
		{value: "u:" + s.secret() + "@" + s.closed},
		{value: "http://" + s.closed + "/nacos?accessToken=" + s.secretWithout("=")},
	}
}

// failingCommand returns a shell command that prints its secrets, with and without their names.
func (s *secretSearch) failingCommand() string {
	return fmt.Sprintf("API_KEY=%s %s --password %s", plaintext.ShellWord(s.secret()), s.java, plaintext.ShellWord(s.secret()))
}

// visibleCommands returns the commands that users can run.
func visibleCommands() []*cobra.Command {
	return slices.DeleteFunc(commandTree(newRoot()), func(c *cobra.Command) bool { return c.Hidden || !c.Runnable() })
}

// inAllFlags takes the flags from the commands, so that a new one cannot be forgotten.
func (s *secretSearch) inAllFlags() {
	slowRuns := map[string]int{}
	commands := visibleCommands()
	s.random.Shuffle(len(commands), func(i, j int) { commands[i], commands[j] = commands[j], commands[i] })

	for _, c := range commands {
		for _, flag := range definedFlags(c) {
			if !strings.HasPrefix(flag.Value.Type(), "string") {
				continue
			}
			forms, isKnown := s.formsOf(flag)
			if !isKnown || (len(forms) == 0 && redact.IsSecretName(flag.Name) && flag.Name != "access-key") {
				s.t.Errorf("%s --%s: add values with secrets to formsOf, or the word for its value to harmlessValues", c.CommandPath(), flag.Name)
			}

			for _, form := range forms {
				const mostSlowRuns = 3 // of one flag, which many commands can have
				if form.isSlow {
					slowRuns[flag.Name]++
				}
				if !form.isSlow || slowRuns[flag.Name] <= mostSlowRuns {
					s.run(s.argumentsFor(c, flag, form)...)
				}
			}
		}
	}
}

// argumentsFor returns a command line with a form, and with what else the command needs to get as far as that value.
func (s *secretSearch) argumentsFor(c *cobra.Command, flag *pflag.Flag, form secretForm) []string {
	needs := map[string][]string{
		"nacos-tck bench":            {"--rate", "100"},
		"nacos-tck bench capacity":   {"--disposable"},
		"nacos-tck bench pair":       {"--a", s.closed, "--b", s.closed + "/other", "--rate", "100"},
		"nacos-tck client":           {"--select", "client.redo.batch-member"},
		"nacos-tck serve":            {"--port", "0", "--ready-file", "missing/ready"}, // so that it ends after its start
		"nacos-tck snapshot restore": {s.write("data.yaml", "configs: [{dataId: a, content: b}]")},
		"nacos-tck upgrade":          {"--to", "2.5.1"},
		"nacos-tck upgrade check":    {"--to", "2.5.1"},
	}[c.CommandPath()]
	args := slices.Concat(strings.Fields(c.CommandPath())[1:], needs, []string{"--" + flag.Name, form.value})

	if len(form.with) > 0 && c.Flags().Lookup(strings.TrimPrefix(form.with[0], "--")) != nil {
		args = append(args, form.with...)
	}
	if c.Flags().Lookup("out") != nil {
		args = append(args, "--out", "out")
	}
	return args
}

// inAllArguments gives each command a URL as an argument, and as the value of flags that are wrong.
func (s *secretSearch) inAllArguments() {
	for _, c := range visibleCommands() {
		words := strings.Fields(c.CommandPath())[1:]
		address := "http://u:" + s.secret() + "@" + s.closed
		for _, args := range [][]string{{address}, {address, address}, {"--verbose=" + address}, {"-Ddb.password=" + s.secret()}} {
			s.run(slices.Concat(words, args)...)
		}
	}
}

// inLogins uses a right and a wrong password from the environment.
func (s *secretSearch) inLogins() {
	password := s.secret()
	server := refserver.RunT(s.t, refserver.WithAuthentication(refserver.PasswordAuthentication(password)))
	login := []string{"--target", server.Addr(), "--user", "nacos"}

	for _, given := range []string{password, s.secret()} {
		s.t.Setenv("NACOS_TCK_PASSWORD", given)
		for _, command := range [][]string{
			{"conformance", oneCheck, "--verbose", "--out", "out"},
			{"bench", "run", smallScenario(s.t, "query/http"), patient, "--rate", "200", "--out", "out"},
			{"snapshot", "--out", "out"},
			{"upgrade", "check", "--to", "3.0.3"},
			{"doctor", "--json"},
		} {
			r := s.run(append(command, login...)...)
			if isAccepted := r.code != reports.ExitTarget && r.code != reports.ExitUsage; given == password && !isAccepted {
				s.t.Errorf("%s: expected a login, found: %s", command, r.stderr)
			}
		}
	}
}

// inOtherAccounts uses an access key from the environment, and an account for the metrics of a server.
func (s *secretSearch) inOtherAccounts() {
	target := "--target=" + refserver.RunT(s.t).Addr()
	metrics := url.URL{Scheme: "http", User: url.UserPassword("u", s.secret()), Host: s.closed, RawQuery: "token=" + marked.Mark}
	r := s.run("bench", "run", smallScenario(s.t, "query/http"), target, "--rate", "200", "--server-metrics", metrics.String(), "--out", "out")
	s.expect(r, "expected metrics at http://u:***@")

	s.t.Setenv("NACOS_TCK_SECRET_KEY", s.secret())
	s.expect(s.run("conformance", oneCheck, target, "--access-key", "id", "--out", "out"), "PASSED")
}

// inHarmlessName shows that the search finds a secret that is not masked.
func (s *secretSearch) inHarmlessName() {
	r := s.execute(s.t.Context(), "conformance", "--target", refserver.RunT(s.t).Addr()+"/nacos?page="+marked.Mark, oneCheck, "--out", "out")
	if marked.Find(r.files) == "" {
		s.t.Errorf("expected the mark in the files, found: %s", r.stderr)
	}
}

func (s *secretSearch) inServe() {
	key := marked.Mark + base64.StdEncoding.EncodeToString(make([]byte, 33))
	r := s.runUntil("ready", "serve", "--port", "0", "--ready-file", "ready", "--log-level", "debug", "--auth", "on",
		"--auth-admin", "nacos:"+s.secret(), "--auth-identity", "id:"+s.secret(), "--auth-secret", key)
	s.expect(r, "is ready")
}

func (s *secretSearch) inWatchedUpgrade() {
	r := s.runUntil("out/"+reports.LogFile, "upgrade", "--target", refserver.RunT(s.t).Addr(), "--read-only", "--to", "3.0.3", "--out", "out",
		"--", "true", "--token", s.secret(), "DB_PASSWORD="+s.secret(), "-H", "Authorization: "+s.secret())
	s.expect(r, "-- true --token *** ")
}

func (s *secretSearch) inSeedsAndHome() {
	seed := func(name, password string) string {
		return s.write(name, "users:\n- name: a\n  password: "+password+"\nconfigs:\n- dataId: a\n  content: "+password+
			"\nservices:\n- name: a\n  metadata:\n    apiKey: "+password+"\n")
	}
	first := seed("first.yaml", quotedJSON(s.secret()))
	s.expect(s.run("snapshot", "diff", first, seed("second.yaml", quotedJSON(s.secret()))), "content differs")

	for _, start := range []string{"*", "&", "!", "!!", "[", "{", "@", "'", `"`, `"\`, "|", "%", "- ", "a: "} { // YAML needs quotes for these
		s.run("snapshot", "diff", first, seed("wrong.yaml", start+s.secret()))
	}

	properties := ""
	for _, name := range []string{"db.password.0", "nacos.core.auth.default.token.secret.key", "nacos.core.auth.server.identity.value"} {
		properties += name + "=" + s.secretWithout(`\`) + "\n"
	}
	s.write("home/conf/application.properties", properties+"nacos.core.auth.enabled=true\nspring.datasource.platform=mysql\n"+
		"db.url.0=jdbc:mysql://"+s.closed+"/nacos?password="+url.QueryEscape(s.secret())+"\n")
	s.expect(s.run("upgrade", "check", "--from", "2.0.4", "--to", "2.5.1", "--home", s.input("home"), "--snapshot", first), "secret")
}

func (s *secretSearch) inFilesForDoctor() {
	for _, character := range marked.Special {
		secret := marked.Secret(s.random, string(character))
		for _, settings := range [][]string{
			{"dubbo.registry.address", "nacos://u:" + secret + "@" + s.closed + "?namespace=dev"},
			{"dubbo.registry.address", "nacos://" + s.closed + "?username=u&password=" + secret},
			{"spring.cloud.nacos.server-addr", "http://u:" + secret + "@" + s.closed},
			{"spring.cloud.nacos.server-addr", s.closed, "spring.cloud.nacos.username", "u", "spring.cloud.nacos.password", secret},
		} {
			s.run("doctor", "--app", s.application(settings...))
		}
	}

	cut := s.application("dubbo.registry.address", "nacos://u:"+marked.Secret(s.random, "?")+"@"+s.closed)
	s.expect(s.run("doctor", "--app", cut), "The password has a ?")

	log := s.write("orders.log", "login failed: password="+s.secretWithout(` '"`)+" token invalid!\n"+
		"Could not resolve placeholder 'a' in value \"${a:"+s.secret()+"}\"\n")
	s.run("doctor", "--app", s.application("spring.cloud.nacos.server-addr", s.echo, "spring.cloud.nacos.username", "u",
		"spring.cloud.nacos.password", s.secret()), "--log", log)
}

// application writes the settings of an application, which are pairs of a name and a value.
func (s *secretSearch) application(settings ...string) string {
	text := "spring.application.name: orders\n"
	for pair := range slices.Chunk(settings, 2) {
		text += pair[0] + ": " + quotedJSON(pair[1]) + "\n"
	}
	return s.write("application.yml", text)
}

// inWatchedApplication watches a script that has secrets in its command, its environment, its output and its requests.
func (s *secretSearch) inWatchedApplication() {
	metadata := map[string]string{
		"zone": "east", "db": "mysql://u:" + s.secret() + "@db", "params": `{"token":` + quotedJSON(s.secret()) + "}",
	}
	for _, name := range []string{"user.password", "db.pwd", "passwd", "apiKey", "credentials"} {
		metadata[name] = s.secret()
	}
	form := url.Values{"serviceName": {"orders"}, "ip": {"127.0.0.1"}, "port": {"9"}, "metadata": {quotedJSON(metadata)}}
	script := s.write("orders.sh", `api=http://$NACOS_SERVER_ADDR/nacos/v1
		echo "$@" "$DB_PASSWORD"
		curl -s -H "X-Api-Key: $DB_PASSWORD" -d `+plaintext.ShellWord(form.Encode())+` "$api/ns/instance?accessToken=`+marked.Mark+`"
		curl -s "$api/ns/instance/list?serviceName=orders"
		curl -s -o /dev/null "$api/cs/configs?dataId=a&group=DEFAULT_GROUP"`)
	seed := s.write("seed.yaml", "configs: [{dataId: a, content: "+quotedJSON(s.secret())+"}]")
	testenv.Program(s.t, "curl")
	s.t.Setenv("DB_PASSWORD", s.secret())

	r := s.run("client", "watch", "--line", "2.5", "--snapshot", seed, "--show-output", "--verbose", "--out", "out", "--", "sh", script, "--token", s.secret())
	s.expect(r, "--token *** ***")
	if !regexp.MustCompile(`"Method":"POST".*"URL":"/nacos/v1/ns/instance\?accessToken=\*\*\*".*east`).MatchString(r.files) {
		s.t.Errorf("expected the registration with its harmless metadata in the event log, found: %s", r.stdout)
	}
}

func quotedJSON(value any) string {
	text, _ := json.Marshal(value)
	return string(text)
}
