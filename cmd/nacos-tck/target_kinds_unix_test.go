//go:build unix

package main

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/test/testcert"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// oneCheck is a short selection that writes over HTTP and gRPC.
const oneCheck = "--select=naming.lifecycle.registration-answer,naming.lifecycle.default-weight"

// outputAndFiles returns all that a command has written.
func outputAndFiles(t *testing.T, r result, out string) string {
	all := r.stdout + r.stderr
	files, _ := filepath.Glob(out + "/*")
	NewWithT(t).Expect(files).NotTo(BeEmpty())
	for _, file := range files {
		content, _ := os.ReadFile(file)
		all += string(content)
	}
	return all
}

func TestEveryCommandSpeaksTLS(t *testing.T) {
	t.Parallel()
	ca := testcert.New(t)
	config, client := ca.Server(testcert.Options{Names: []string{"nacos.test"}}).ServerConfig(ca), ca.Client(testcert.Options{})
	server := refserver.RunT(t, refserver.WithHTTPS(config), refserver.WithTLS(refserver.TLS{Config: config, Only: true}))
	unverified := []string{"--target", "https://" + server.Addr(), "--client-cert", client.CertFile, "--client-key", client.KeyFile}
	flags := append([]string{"--ca-cert", ca.File, "--server-name", "nacos.test"}, unverified...)

	out := t.TempDir()
	load := []string{"bench", "run", smallScenario(t, "query/http", "register/grpc"), "--rate=200", "--out", out}
	checkBench(t, out, run(t, append(load, flags...)...))
	for _, command := range [][]string{{"conformance", oneCheck}, {"doctor"}, {"chaos", "undo"}, {"upgrade", "check", "--to=2.5.2"}} {
		run(t, append(command, flags...)...).check(t, reports.ExitExpected)
		if r := run(t, append(command, unverified...)...); r.code == 0 || !strings.Contains(r.stdout+r.stderr, "certificate is for another name") {
			t.Errorf("%s: expected an error about the certificate, found %+v", command, r)
		}
	}
}

func TestEveryCommandNoticesTwoNamesForOneNode(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	list := fmt.Sprintf("%s,localhost:%d", server.Addr(), server.Port())
	for _, command := range []string{
		"conformance --target", "bench --rate 1 --target", "bench pair --rate 1 --b 2.5 --a", "chaos --target", "upgrade --target",
		"upgrade check --to 3.0.3 --target", "doctor",
	} {
		if r := run(t, append(strings.Fields(command), list)...); !strings.Contains(r.stdout+r.stderr, "expected different nodes") {
			t.Errorf("%s: found %+v", command, r)
		}
	}
}

// inFront returns the address of a proxy for the main port of a server, 1000 above which nothing listens. intercept reports whether
// it has answered a request itself.
func inFront(t *testing.T, server *refserver.Server, intercept func(http.ResponseWriter, *http.Request) bool) string {
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr()})
	proxy := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !intercept(w, r) {
			forward.ServeHTTP(w, r)
		}
	})}
	port, errPort := process.FreePorts()
	l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port))
	NewWithT(t).Expect(errors.Join(errPort, err)).To(Succeed())
	go proxy.Serve(l)
	t.Cleanup(func() { proxy.Close() })
	return l.Addr().String()
}

func TestAClosedGRPCPortPassesNothing(t *testing.T) {
	t.Parallel()
	g, address := NewWithT(t), inFront(t, refserver.RunT(t), func(http.ResponseWriter, *http.Request) bool { return false })
	r := run(t, "conformance", oneCheck, "--target", address)
	g.Expect(r.code).To(Equal(reports.ExitFailed))
	g.Expect(r.stdout).To(ContainSubstring("Only HTTP can be tested"))
	run(t, "chaos", "--target", address).check(t, reports.ExitTarget, "gRPC port")
	run(t, "bench", "run", smallScenario(t, "query/grpc"), "--rate=200", "--target", address).check(t, reports.ExitTarget, "gRPC port")
}

func TestAFailedCleanupFailsTheRun(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	for _, command := range [][]string{{"conformance", oneCheck}, {"bench", "run", smallScenario(t, "query/http"), "--rate=200"}} {
		t.Run(command[0], func(t *testing.T) {
			t.Parallel()
			g, server, out := NewWithT(t), refserver.RunT(t), t.TempDir()
			address := inFront(t, server, func(w http.ResponseWriter, r *http.Request) bool {
				if r.Method == http.MethodDelete {
					http.Error(w, "the disk is full", http.StatusInternalServerError)
				}
				return r.Method == http.MethodDelete
			})
			r := run(t, append(command, "--target", address, "--grpc", server.GRPCAddr(), "--out", out)...)
			g.Expect(r.code).To(Equal(reports.ExitFailed))
			g.Expect(r.stdout).To(ContainSubstring("The clean-up could not"))
			g.Expect(os.ReadFile(out + "/report.html")).To(ContainSubstring("the disk is full"))
			if command[0] == "conformance" {
				g.Expect(os.ReadFile(out + "/junit.xml")).To(ContainSubstring("the disk is full"))
				g.Expect(run(t, "report", "judge", out).code).To(Equal(reports.ExitFailed))
			}
		})
	}
}

func TestSecretsOfCommandsReachNoOutput(t *testing.T) {
	t.Parallel()
	secret, out := base64.StdEncoding.EncodeToString([]byte(strings.Repeat("k", 33))), t.TempDir()
	command := "set -x; " + os.Args[0] + " serve --port {port} --auth on --auth-identity a:s3cret-id --auth-admin nacos:s3cret-pw --auth-secret " + secret
	r := run(t, "bench", "run", smallScenario(t, "query/http"), "--process", command, "--user=nacos", "--password=s3cret-pw", "--out", out)
	checkBench(t, out, r)
	g := NewWithT(t)
	g.Expect(regexp.MustCompile(".*(s3cret|" + secret + ").*").FindString(outputAndFiles(t, r, out))).To(BeEmpty())
	g.Expect(os.ReadFile(out + "/target.log")).To(ContainSubstring("--auth-secret ***"))
}

func TestDataOfOthersReachesNoOutput(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g, out := NewWithT(t), t.TempDir()
	seed, err := refserver.ReadSeed(writeFile(t, "namespaces: [{id: payroll, name: payroll}]\n"+
		"services: [{name: payroll, instances: [{ip: 127.9.9.9, port: 9}]}]"))
	g.Expect(err).To(Succeed())
	r := run(t, "conformance", "--select=naming.operator.deleted-namespace,naming.operator.clients-listed", "--out", out,
		"--target", refserver.RunT(t, refserver.WithSeed(seed)).Addr())
	r.check(t, reports.ExitExpected)
	g.Expect(regexp.MustCompile(`.*(payroll|127\.9\.9\.9).*`).FindString(outputAndFiles(t, r, out))).To(BeEmpty())
}
