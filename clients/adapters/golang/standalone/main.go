// Command standalone is the Go adapter as a program of its own, which clients/adapters/install builds with any version of nacos-sdk-go.
package main

import (
	"log"
	"os"

	"github.com/nacos-tck/nacos-tck/clients/adapters/golang"
)

func main() {
	if err := golang.Serve(os.Stdin, os.Stdout); err != nil {
		log.Fatal(err)
	}
}
