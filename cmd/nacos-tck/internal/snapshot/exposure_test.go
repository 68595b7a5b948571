//go:build !race

package snapshot

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	"golang.org/x/crypto/bcrypt"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/failing"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

const secret = "made-up-secret"

// takenWith returns a snapshot of a server that has answered each read without a login in the same way.
func takenWith(result, data string) string {
	return fmt.Sprintf(`snapshot:
  {time: now, format: 2, contents: true, dataKeys: true, nodes: [{address: old, version: 2.5.1}],
   anonymous: {read configurations: %[1]s, search configurations: %[1]s, read instances: %[1]s, list users: %[1]s}}
%s`, result, data)
}

var acceptedLoss = regexp.MustCompile(`--accept-loss '([^']+)'`)

func TestARestoreMakesNoDataEasierToRead(t *testing.T) {
	for _, c := range []struct {
		data  string
		code  int
		flags []string
	}{
		{takenWith("allowed", configs("a")), 0, nil},
		{configs("a"), 0, nil},
		{takenWith("refused", "namespaces: [{id: prod, name: prod}]"), 0, nil},
		{takenWith("refused", configs("a")), 1, []string{"anonymous request to read configurations", "anonymous request to search configurations"}},
		{takenWith("refused", "services: [{name: a, instances: [{ip: 127.9.0.1, port: 9}]}]"), 1, []string{"anonymous request to read instances"}},
		{takenWith("refused", "users: [{name: bob, passwordHash: "+hash+"}]"), 1, []string{"anonymous request to list users"}},
		{takenWith(`""`, "users: [{name: bob, passwordHash: "+hash+"}]"), 2, []string{"anonymous request to list users"}},
		{takenWith("allowed", "configs: [{dataId: cipher-aes-a, content: x, decrypted: true}]"), 2, []string{"encryption of configurations"}},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("new", "2.5", "{}")
			before := s.itemsOf(s.nodes["new"])

			err := s.restoreError(c.data)

			s.Expect(exit.Code(err)).To(Equal(c.code), "%s\n%v", c.data, err)
			if c.code != 0 {
				s.Expect(s.itemsOf(s.nodes["new"])).To(Equal(before))
				s.command.AcceptedLosses = nil
				for _, flag := range acceptedLoss.FindAllStringSubmatch(err.Error(), -1) {
					s.command.AcceptedLosses = append(s.command.AcceptedLosses, flag[1])
				}
				s.Expect(s.command.AcceptedLosses).To(Equal(c.flags))
				s.restore(c.data)
			}
			s.Expect(s.itemsOf(s.nodes["new"])).NotTo(Equal(before))
		})
	}
}

func TestNoFailureLetsARestoreWriteToAnOpenServer(t *testing.T) {
	onEachFailure(t, 10, func(t *testing.T, p *failing.Proxy) {
		s := newSite(t)
		server := s.start("new", "2.5", "{}")
		s.nodes["new"] = p.Before(t, "2.5", s.nodes["new"])

		s.Expect(s.restore(takenWith("refused", configs("a")))).NotTo(BeZero())
		s.Expect(server.Configs()).To(BeEmpty())
	})
}

func TestARestorePrintsNoSecret(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		var queries []string
		repeatsContent := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			switch {
			case strings.HasSuffix(r.Operation, "/state"):
				return &refserver.Failure{Status: http.StatusOK, Message: `{"version":"2.5.1","startup_mode":"standalone","datasource_platform":"mysql"}`}
			case strings.HasPrefix(r.Operation, "POST /nacos/v1/cs/configs"):
				return &refserver.Failure{Status: http.StatusBadRequest, Message: "refused: " + secret}
			case !strings.HasPrefix(r.Operation, http.MethodGet):
				queries = append(queries, r.Query)
			}
			return nil
		})
		s.start("new", "2.5", "{}", repeatsContent)

		err := s.restoreError(`users: [{name: bob, passwordHash: ` + hash + `}]
configs: [{dataId: a, content: ` + secret + `}]
services: [{name: a, instances: [{ip: 127.9.0.1, port: 9}], clusters: [{name: DEFAULT, checker: {type: MYSQL, password: ` + secret + `}}]}]`)

		s.Expect(err).To(MatchError(ContainSubstring("refused: ")))
		s.Expect(fmt.Sprint(&s.out, err, queries)).NotTo(Or(ContainSubstring(secret), ContainSubstring("$2a$")))

		file := regexp.MustCompile(`(?m)^  (.*\.sql)$`).FindStringSubmatch(s.out.String())[1]
		s.Expect(os.ReadFile(file)).To(HavePrefix("UPDATE users SET password = '$2a$04$"))
		if runtime.GOOS != "windows" {
			s.Expect(os.Stat(file)).To(HaveField("Mode()", os.FileMode(0o600)))
		}
	})
}

func TestManyConfigurationsWaitForAClusterThatGetsARaftSnapshot(t *testing.T) {
	const many = "abcdefghijklmnopqrstu"

	for _, c := range []struct {
		line, own, restored string
		isRefused           bool
	}{{"2.2", "z", many, true}, {"2.2", "z", "abc", false}, {"2.2", "", many, false}, {"2.5", "z", many, false}} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			cluster, err := inprocess.Start(t.Context(), inprocess.Options{Nodes: 3, Line: c.line})
			s.Expect(err).To(Succeed())
			t.Cleanup(func() { cluster.Close() })
			s.Expect(cluster.Servers().Node(0).Apply(s.parse(configs(c.own)))).To(Succeed())
			s.nodes["new"] = cluster.Nodes()[0]

			err = s.restoreError(configs(c.restored))

			if c.isRefused {
				s.Expect(err).To(MatchError(ContainSubstring("--disposable")))
				s.Expect(cluster.Servers().Node(0).Configs()).To(HaveLen(1))
			} else {
				s.Expect(err).To(Succeed(), "%v", c)
			}
		})
	}
}

func TestThePageOfAGatewayIsNoAnswerWithoutALogin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("old", "2.5", configs("a"), answering("nacos-tck-anonymous", http.StatusOK, "<html>Sign in</html>"))
		server := s.start("new", "2.5", "{}")

		s.Expect(s.copyAll()).To(Equal(reports.ExitInconclusive))
		s.Expect(server.Configs()).To(BeEmpty())
	})
}

func TestARestoreNeedsAnAnswerWithoutALogin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("new", "2.5", "{}", answering("nacos-tck-anonymous", http.StatusBadRequest, ""))

		s.Expect(s.restore(takenWith("refused", configs("a")))).To(Equal(reports.ExitInconclusive))
	})
}

func TestARestoreDoesNotFallBackToThePublishedPassword(t *testing.T) {
	for password, isRefused := range map[string]bool{"nacos": false, "own": true} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("new", "2.5", "users: [{name: nacos, password: nacos}]", answering("nacos-tck-anonymous", http.StatusForbidden, ""))
			s.nodes["new"].User = "nacos"
			s.nodes["new"].Password = "nacos"
			hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
			s.Expect(err).To(Succeed())

			err = s.restoreError(takenWith("refused", fmt.Sprintf("%s\nusers: [{name: nacos, passwordHash: %q}]", configs("a"), hash)))

			s.Expect(errors.Is(err, restore.ErrExposed)).To(Equal(isRefused), "%v", err)
		})
	}
}
