// Command nacos-tck tests servers that implement the Nacos protocol, and runs a reference server.
//
// Each command is a package below internal, and a line in run.go. The packages cli, exit and help have what commands share.
package main

import (
	"bytes"
	"context"
	"io"
	"log"
	"os"

	containerlog "github.com/testcontainers/testcontainers-go/log"
	_ "golang.org/x/crypto/x509roots/fallback" // root certificates for systems without any, such as the scratch image
)

func main() {
	containerlog.SetDefault(containerlog.NewNoopLogger())
	log.SetOutput(filteredLog{os.Stderr})

	os.Exit(Run(withSignals(context.Background()), os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

// filteredLog leaves out the lines in which net/http prints the raw bytes of a port with another protocol. The command's error explains that.
type filteredLog struct{ to io.Writer }

func (l filteredLog) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("Unsolicited response")) {
		return len(line), nil
	}
	return l.to.Write(line)
}
