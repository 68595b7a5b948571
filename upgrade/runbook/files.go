package runbook

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// NotRehearsed begins the result in a runbook that was made from a plan alone.
const NotRehearsed = "NOT REHEARSED: this runbook follows from the plan alone."

// Save writes the runbook and the functions of each platform, and the SQL, to a directory that exists. result is that of the
// rehearsal.
func (r Runbook) Save(dir, result string) error {
	write := func(name, text string) error {
		return atomicfile.WriteFile(filepath.Join(dir, name), []byte(text), 0o644)
	}

	err := write(reports.SchemaFile, r.SQL())
	for _, r.Platform = range Platforms {
		err = errors.Join(err, write(r.Platform.RunbookFile(), r.Markdown(result)), write(r.Platform.FunctionsFile(), r.Functions()))
	}

	return err
}

// CheckReplaceable refuses a directory with a runbook that has been rehearsed or begun, or with a schema.sql of the user.
func CheckReplaceable(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, "verified")); err == nil {
		return fmt.Errorf("expected a directory without a runbook in use, found verified steps in %s: name another", dir)
	}

	text, _ := inputfile.Read(filepath.Join(dir, reports.RunbookFile), 16*inputfile.MiB) // most directories have none
	if strings.Contains(string(text), NotRehearsed) {
		return nil
	}

	names := []string{reports.SchemaFile}
	for _, p := range Platforms {
		names = append(names, p.RunbookFile(), p.FunctionsFile())
	}
	for _, name := range names {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			return fmt.Errorf("expected a directory without %s, found that file in %s: name another", name, dir)
		}
	}

	return nil
}
