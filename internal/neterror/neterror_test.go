package neterror

import (
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

func TestErrorsOfThisSystemAreRecognized(t *testing.T) {
	g := NewWithT(t)
	caused := map[syscall.Errno]error{}

	listener, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).To(Succeed())
	defer listener.Close()
	_, caused[syscall.EADDRINUSE] = net.Listen("tcp", listener.Addr().String())
	_, caused[syscall.ECONNREFUSED] = net.Dial("tcp", testenv.ClosedAddress(t))

	client, err := net.Dial("tcp", listener.Addr().String())
	g.Expect(err).To(Succeed())
	defer client.Close()
	server, err := listener.Accept()
	g.Expect(err).To(Succeed())
	server.(*net.TCPConn).SetLinger(0)
	server.Close()
	_, caused[syscall.ECONNRESET] = client.Read(make([]byte, 1))
	if runtime.GOOS == "windows" && errors.Is(caused[syscall.ECONNRESET], io.EOF) { // Wine 8 reports this reset as an orderly end
		delete(caused, syscall.ECONNRESET)
	}

	reader, writer, err := os.Pipe()
	g.Expect(err).To(Succeed())
	defer writer.Close()
	reader.Close()
	_, caused[syscall.EPIPE] = writer.WriteString("text")

	for cause, err := range caused {
		for number := range onWindows {
			if Is(err, number) != (number == cause) {
				t.Errorf("expected %q to be only %q, found %t for %q", err, cause, Is(err, number), number)
			}
		}
	}
}
