package bench

import (
	"cmp"
	"io"
	"os"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/merge"
	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// PrepareOut creates the directory of --out, unless its name is empty. It refuses one with an earlier result.
func PrepareOut(directory string) error {
	if directory == "" {
		return nil
	}
	file := filepath.Join(directory, bench.ResultFile)
	if _, err := os.Stat(file); err == nil {
		return exit.Usage("--out: expected a directory without an earlier result, found %s: name another directory or remove that result", file)
	}
	if err := cmp.Or(os.MkdirAll(directory, 0o755), atomicfile.Check(file)); err != nil {
		return exit.Usage("--out: expected a directory that can be written: %w: name another", err)
	}
	return nil
}

// SaveReports writes the page of a result and the files for CI to its directory.
func SaveReports(directory string) error {
	results, err := report.Read(directory)
	if err != nil {
		return err
	}
	_, err = report.Save(directory, results...)
	return cmp.Or(err, report.Summary{Results: results}.Save(directory))
}

// Merge joins the parts of a load test in a directory and prints the result. The error has its exit code.
func Merge(w io.Writer, paths []string, out string) error {
	if out == "" {
		return exit.Usage("--out: expected a directory for the joined result")
	}
	if err := PrepareOut(out); err != nil {
		return err
	}
	var parts []merge.Part
	for _, path := range paths {
		found, err := ReadParts(path)
		if err != nil {
			return exit.Usage("expected the result of a part (bench --part 0/4 --out DIRECTORY): %w", err)
		}
		parts = append(parts, found...)
	}
	run, err := merge.Results(parts, filepath.Join(out, bench.HistogramsFile))
	if err != nil {
		return exit.With(reports.ExitUsage, err)
	}
	if err := atomicfile.Write(filepath.Join(out, bench.ResultFile), 0o644, run.Write); err != nil {
		return exit.Defect(err)
	}
	if err := SaveReports(out); err != nil {
		return exit.Defect(err)
	}
	if err := run.WriteText(w); err != nil {
		return exit.Defect(err)
	}
	return exit.With(ExitCode(run), nil)
}

// ReadParts reads the part in a directory, or those in a log.
func ReadParts(path string) ([]merge.Part, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return merge.ReadLog(path)
	}
	part, err := merge.Read(filepath.Join(path, bench.ResultFile), filepath.Join(path, bench.HistogramsFile))
	return []merge.Part{part}, err
}
