package serve

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
)

const keys = " NACOS_AUTH_TOKEN=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg= NACOS_AUTH_IDENTITY_KEY=k NACOS_AUTH_IDENTITY_VALUE=v"

// inImage reads a tag that is followed by variables. The flags count as given, with their default values.
func inImage(t *testing.T, tagAndVariables string, flags ...string) (*Options, *gbytes.Buffer, error) {
	log := gbytes.NewBuffer()
	o := &Options{
		Line: "2.5", Host: "127.0.0.1", Nodes: 1, Auth: Auth{Mode: "off", Cache: true}, Logs: Logs{Level: "off"}, Stdout: log, Stderr: log,
	}
	environment := append([]string{"BASE_DIR=" + t.TempDir()}, strings.Fields(tagVariable+"="+tagAndVariables)...)
	err := o.readImageVariables(environment, func(flag string) bool { return slices.Contains(flags, flag) })
	return o, log, err
}

func TestVariablesBecomeOptions(t *testing.T) {
	for _, c := range []struct {
		environment, flag, field string
		want                     any
	}{
		{" NACOS_AUTH_ENABLE=true", "", "Auth.Mode", "off"}, // outside the image
		{"latest", "", "Host", "0.0.0.0"},
		{"latest", "port", "Host", "127.0.0.1"},
		{"latest", "", "Data", ""},
		{"latest MODE=standalone", "", "Data", BeADirectory()},
		{"latest MODE=standalone", "data", "Data", ""},
		{"0.5.0", "", "Line", "2.5"},
		{"v2.1.2-slim", "", "Line", "2.0"},
		{"v2.1.2 NACOS_TCK_LINE=3.2", "", "Line", "3.2"},
		{"v2.1.2 NACOS_TCK_LINE=3.2", "line", "Line", "2.5"},
		{"latest NACOS_APPLICATION_PORT=8858", "", "Port", 8858},
		{"latest NACOS_APPLICATION_PORT=8858", "port", "Port", 0},
		{"v3.0.3 NACOS_CONSOLE_PORT=8081", "", "Console", 8081},
		{"v3.0.3 NACOS_CONSOLE_PORT=tcp://10.96.0.7:8080", "", "Console", 0},
		{"latest NACOS_SERVERS=a:8848,b:8848", "", "Members", []string{"a:8848", "b:8848"}},
		{"latest NACOS_SERVERS=a:8848 MODE=standalone", "", "Members", BeEmpty()},
		{"latest nacos.core.auth.enabled=TRUE", "", "Auth.Mode", "on"},
		{"latest NACOS_AUTH_ENABLE=true NACOS_CORE_AUTH_ENABLED=false", "", "Auth.Mode", "on"},
		{"latest NACOS_AUTH_ENABLE=true", "auth", "Auth.Mode", "off"},
		{"latest NACOS_AUTH_ENABLE=true", "", "Auth.Cache", false},
		{"latest NACOS_AUTH_CACHE_ENABLE=true", "", "Auth.Cache", true},
	} {
		o, _, err := inImage(t, c.environment, c.flag)
		NewWithT(t).Expect(*o, err).To(HaveField(c.field, c.want), "%s with the flag %q", c.environment, c.flag)
	}
}

func TestSpringsNameForTheLifetimeOfTokensWins(t *testing.T) {
	o, _, err := inImage(t, "latest NACOS_AUTH_TOKEN_EXPIRE_SECONDS=5 NACOS_CORE_AUTH_PLUGIN_NACOS_TOKEN_EXPIRE_SECONDS=60")
	NewWithT(t).Expect(o.Auth.tokenLife, err).To(Equal(time.Minute))
}

func TestAWrongValueNamesItsVariable(t *testing.T) {
	for _, name := range []string{"NACOS_TCK_LINE", "NACOS_APPLICATION_PORT", "NACOS_AUTH_ENABLE"} {
		_, _, err := inImage(t, "latest "+name+"=maybe")
		NewWithT(t).Expect(err).To(MatchError(HavePrefix(name + ": expected")))
	}
}

func TestTheLogNamesWhatTheImageIgnores(t *testing.T) {
	g := NewWithT(t)
	home := t.TempDir()
	g.Expect(os.MkdirAll(filepath.Join(home, "conf", "application.properties"), 0o700)).To(Succeed())

	_, log, err := inImage(t, "latest MYSQL_SERVICE_PASSWORD=s3cret FUNCTION_MODE=all NACOS_SERVICE_HOST=a PATH=/bin BASE_DIR="+home+keys)

	g.Expect(strings.Split(string(log.Contents()), "\n"), err).To(HaveExactElements(
		ContainSubstring("application.properties is ignored"),
		"MYSQL_SERVICE_PASSWORD is ignored: this server reads no database; serve --snapshot loads data.",
		"",
	))
}

func TestTheImageAnswersOnceItSaysThatItHasStarted(t *testing.T) {
	const (
		services = "/v1/ns/service/list?pageNo=1&pageSize=1"
		login    = "&username=nacos&password=nacos"
		admin    = "/v3/admin/core/namespace/list"
		client   = "/v3/client/ns/instance/list?serviceName=a"
	)
	for environment, statuses := range map[string]map[string]int{
		"v1.4.8":                                      {services: 200, "/": 200, "/actuator/health": 200},
		"v2.2.0 NACOS_AUTH_ENABLE=true":               {services: 403, services + login: 200},
		"v2.3.2 NACOS_AUTH_ENABLE=true" + keys:        {services: 403, services + login: 200, "/v1/console/health/readiness": 200},
		"v2.5.1 NACOS_AUTH_ENABLE=true" + keys:        {services + login: 500}, // as Nacos answers for a user that does not exist
		"v2.5.1" + keys:                               {services: 200},
		"v3.0.3":                                      {admin: 200},
		"v3.0.3" + keys:                               {admin: 403, client: 200},
		"v3.2.2 NACOS_AUTH_ADMIN_ENABLE=false" + keys: {admin: 200},
		"v3.3.0" + keys:                               {client: 403},
	} {
		t.Run(environment[:6], func(t *testing.T) {
			g := NewWithT(t)
			o, log, err := inImage(t, environment, "port")
			g.Expect(err).To(Succeed())

			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			ended := make(chan error, 1)
			go func() { ended <- Run(ctx, *o) }()
			g.Eventually(log, "1m").Should(gbytes.Say("Nacos started successfully in stand alone mode"))

			base := regexp.MustCompile(`http://\S+/nacos`).Find(log.Contents())
			for path, status := range statuses {
				g.Expect(http.Get(string(base)+path)).To(HaveHTTPStatus(status), path)
			}

			stop()
			g.Expect(<-ended).To(Succeed())
		})
	}
}
