//go:build unix

package watch

import (
	"bufio"
	"io"
	"strconv"
	"strings"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
)

func TestApplicationGetsTheServersInPlaceOfItsOwn(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("NACOS_SERVER_ADDR", "inherited")
	var log strings.Builder
	app, err := Command([]string{"printenv", "NACOS_SERVER_ADDR", "DUBBO_REGISTRY_ADDRESS"}, nil, &log)(twoServers, nil)
	g.Expect(err).NotTo(HaveOccurred())
	defer app.Stop()
	g.Eventually(app.Done, "1m").Should(BeClosed())
	g.Expect(log.String()).To(Equal("127.0.0.1:1848\nnacos://127.0.0.1:1848?backup=127.0.0.2:1858\n"))
}

func TestExitHasTheStatusAndNoSecret(t *testing.T) {
	g := NewWithT(t)
	app, err := Command([]string{"sh", "-c", `echo "bad $1"; exit 3`, "sh", "--password=of-orders"}, nil, nil)(twoServers, nil)
	g.Expect(err).NotTo(HaveOccurred())
	defer app.Stop()
	g.Eventually(app.Done, "1m").Should(BeClosed())
	g.Expect(app.Exit()).To(Equal(Exit{Status: "exit status 3", Output: "bad --password=***"}))
}

func TestStopEndsChildrenThatIgnoreTheSignal(t *testing.T) {
	g := NewWithT(t)
	output, screen := io.Pipe()
	defer output.Close()
	app, err := Command([]string{"sh", "-c", `trap "" TERM; sleep 600 & echo $!; read line`}, screen, nil)(twoServers, nil)
	g.Expect(err).NotTo(HaveOccurred())
	defer app.Stop()
	line, err := bufio.NewReader(output).ReadString('\n')
	g.Expect(err).NotTo(HaveOccurred())
	child, err := strconv.Atoi(strings.TrimSpace(line))
	g.Expect(err).NotTo(HaveOccurred())

	app.Stop()
	g.Expect(syscall.Kill(child, 0)).To(MatchError(syscall.ESRCH))
}
