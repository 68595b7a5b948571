// Command nacos-tck tests servers that implement the Nacos protocol, and runs a reference server.
package main

import (
	"context"
	"os"

	"github.com/testcontainers/testcontainers-go/log"
	_ "golang.org/x/crypto/x509roots/fallback" // root certificates for systems without any, such as the scratch image
)

func main() {
	log.SetDefault(log.NewNoopLogger())
	os.Exit(Run(withSignals(context.Background()), os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}
