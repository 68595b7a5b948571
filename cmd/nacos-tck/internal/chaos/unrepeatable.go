package chaos

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

// runUnrepeatable is Run for Flags.IsUnrepeatable. The verdict comes from the log in memory, so it needs no file.
func (f *Flags) runUnrepeatable(c *cobra.Command, o chaos.Options) error {
	notify := cli.Notifier(c)
	log := &optionalLog{notify: notify}
	if f.Out != "" {
		file, err := reports.CreateLog(f.Out)
		if err != nil {
			return exit.Usage("%w", err)
		}
		log.file = file
		o.Sink = log
	}

	run, err := chaos.Run(c.Context(), o)
	logErr := log.close()
	if err != nil {
		return err
	}
	if logErr != nil {
		run.Statements = append(run.Statements, reports.Statement{
			Topic: "log-incomplete", Kind: reports.StatementWarning, Details: []string{logErr.Error()},
			Text: "The file " + reports.LogFile + " is incomplete. The run went on without it, so this result is not affected.",
		})
	}

	saveErr := f.Save(run, f.renewed(run, o))
	if err := cli.PrintRun(c, run); err != nil {
		notify(fmt.Sprintf("%v; the result: %s", err, run.Conclusion()))
	}
	if saveErr != nil {
		return exit.With(run.Exit, fmt.Errorf("not all files were written; the exit code is still that of the result:\n%w", saveErr))
	}
	for _, step := range f.NextSteps(run) {
		notify(step)
	}
	return exit.With(run.Exit, nil)
}

// optionalLog is an event log that ends at its first error, without ending the run. The engine writes one record at a time.
type optionalLog struct {
	file   *reports.Writer // nil without --out
	notify func(string)
	err    error
}

// Write implements engine.Sink.
func (l *optionalLog) Write(record reports.Record) error {
	if l.err != nil {
		return nil
	}
	l.err = l.file.Write(record)
	if l.err != nil {
		l.notify(fmt.Sprintf("the log ends here, but the upgrade and the run go on: %v", l.err))
	}
	return nil
}

// close returns why the file is incomplete, or nil.
func (l *optionalLog) close() error {
	if l.file == nil {
		return nil
	}
	return cmp.Or(l.err, l.file.Close())
}
