// Command results writes docs/results/clients.md from runs of nacos-tck client. `make client-results` starts it.
//
//	results PAGE EXPECTATIONS RUN...
//
// Each RUN is a folder such as python-3.2.0, with the language and version that clients/adapters/install takes. The file of that name in
// the folder EXPECTATIONS has the causes of its failures.
package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintf(os.Stderr, "results: %v\n", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) < 3 {
		return fmt.Errorf("expected the page, the folder of the expectations, and the folders of runs; found %q", args)
	}
	var sdks []sdk
	for _, folder := range args[2:] {
		read, err := readSDK(folder, args[1])
		if err != nil {
			return err
		}
		sdks = append(sdks, read)
	}
	return atomicfile.Write(args[0], 0o644, func(w io.Writer) error { return writePage(w, sdks) })
}

func readSDK(folder, expectations string) (sdk, error) {
	result, err := reports.ReadRun(folder, decision.Assemble)
	if err != nil {
		return sdk{}, err
	}
	if result.Kind != reports.ClientRun || result.Stop != nil {
		return sdk{}, fmt.Errorf("%s: expected a complete run of nacos-tck client, found another kind or one that was stopped", folder)
	}
	name := filepath.Base(folder)
	file := filepath.Join(expectations, name+".yaml")
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return newSDK(name, result, nil), nil // the page says that nobody has confirmed its failures
	}
	known, err := fixtures.LoadExpectations(file)
	if err != nil {
		return sdk{}, err
	}
	return newSDK(name, result, known.Reports()), nil
}
