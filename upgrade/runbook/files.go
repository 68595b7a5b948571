package runbook

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// NotRehearsed begins the result in a runbook that was made from a plan alone.
const NotRehearsed = "NOT REHEARSED: this runbook follows from the plan alone."

// These texts begin the other files of a runbook.
const (
	functionsBeginning = "# The commands of "
	sqlBeginning       = "-- The changes of a MySQL database."
)

// Save writes the fitting runbooks with their functions and their SQL to a directory that exists. result is that of the rehearsal.
func (r Runbook) Save(dir, result string) (err error) {
	write := func(name, text string) {
		err = errors.Join(err, atomicfile.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}

	if r.Fitting == nil {
		r.Fitting = Platforms
	}
	if slices.ContainsFunc(r.Fitting, func(p Platform) bool { return p != Move }) {
		write(reports.SchemaFile, r.SQL())
	}
	for _, r.Platform = range r.Fitting {
		write(r.Platform.RunbookFile(), r.Markdown(result))
		write(r.Platform.FunctionsFile(), r.Functions())
	}

	return err
}

// marks has all files of runbooks, each with a text that shows that a plan has written it.
func marks() map[string]string {
	all := map[string]string{reports.SchemaFile: sqlBeginning}
	for _, p := range append([]Platform{Move}, Platforms...) {
		all[p.RunbookFile()] = NotRehearsed
		all[p.FunctionsFile()] = functionsBeginning
	}
	return all
}

// CheckReplaceable refuses a directory with a runbook that has been rehearsed or begun, or with a schema.sql of the user.
func CheckReplaceable(dir string) error {
	for _, trace := range []string{"verified", "new-server.env"} {
		if _, err := os.Stat(filepath.Join(dir, trace)); err == nil {
			return fmt.Errorf("expected a directory without a runbook in use, found %s in %s: name another", trace, dir)
		}
	}

	for name, mark := range marks() {
		file := filepath.Join(dir, name)
		text, _ := inputfile.Read(file, 16*inputfile.MiB) // a file that cannot be read lacks the mark
		if _, err := os.Stat(file); err == nil && !strings.Contains(string(text), mark) {
			return fmt.Errorf("expected a directory without %s, found that file in %s: name another", name, dir)
		}
	}

	return nil
}

// RemoveEarlier deletes the runbooks of an earlier plan, which may no longer fit. It refuses what CheckReplaceable refuses.
func RemoveEarlier(dir string) error {
	if err := CheckReplaceable(dir); err != nil {
		return err
	}

	for name := range marks() {
		if err := os.Remove(filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}
