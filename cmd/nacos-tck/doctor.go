package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/listing"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type doctorFlags struct {
	doctor.Options
	target targetFlags
	json   bool
}

func newDoctor() *cobra.Command {
	var f doctorFlags
	c := &cobra.Command{
		Use:   "doctor URL",
		Short: "Find out why clients cannot connect, or do not see a service",
		Long: `Find out why clients cannot connect to a server, or do not see a service.

It examines the ports, TLS, long connections, versions, login, server status, clocks, namespaces and services. It only reads.
The exit code is 0 if nothing is wrong, otherwise 1.`,
		Example: `  nacos-tck doctor http://127.0.0.1:8848
  nacos-tck doctor http://127.0.0.1:8848 --service orders --client 2.3.0
  nacos-tck doctor http://127.0.0.1:8848 --hold 2m       # does a proxy close idle connections?`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 || (len(args) == 1) != f.target.IsReference() {
				return exit.Usage("expected the URL of one server or a list with commas, as in nacos-tck doctor http://127.0.0.1:8848; found %d arguments", len(args))
			}
			return nil
		},
		RunE: f.run,
	}
	flags := c.Flags()
	flags.StringVar(&f.Service.Name, "service", "", "`name` of a service that clients do not see")
	flags.StringVar(&f.Service.Group, "group", "", "its `group`; default: "+api.DefaultGroup)
	flags.StringVar(&f.Service.Namespace, "namespace", "", "`id` of its namespace; default: "+api.DefaultNamespace)
	flags.StringVar(&f.Client, "client", "", "`version` of the client that has the problem: 2.3.0")
	flags.DurationVar(&f.Hold, "hold", 0, "`time` to keep an idle connection open, to find out whether a proxy closes it")
	flags.BoolVar(&f.json, "json", false, "print JSON")
	f.target.register(c)
	return c
}

func (f *doctorFlags) run(c *cobra.Command, args []string) error {
	if len(args) == 1 {
		f.target.URL = args[0]
	}
	switch err := f.target.check(); {
	case err != nil:
		return err
	case f.Hold < 0:
		return exit.Usage("--hold: expected a time such as 2m, found %v", f.Hold)
	case f.Service.Name == "" && (f.Service.Group != "" || f.Service.Namespace != ""):
		return exit.Usage("expected the name of the service that belongs to --group and --namespace: add --service")
	case f.target.IsReference():
		return exit.Usage("expected the URL of a server, found an empty text")
	}
	f.Address, f.Wait = f.target.Address, f.target.Wait
	if f.target.URL != "" { // what would keep it from being opened is what the user wants to know
		return f.examine(c)
	}
	return f.target.use(c, target.Options{Use: target.Reading}, func(servers *target.Servers) error {
		var urls []string
		for _, node := range servers.Source.Target().All() {
			urls = append(urls, node.HTTPOptions().Origin()+node.ContextPath)
		}
		f.Address.URL = strings.Join(urls, ",")
		return f.examine(c)
	})
}

func (f *doctorFlags) examine(c *cobra.Command) error {
	report, err := doctor.Examine(c.Context(), f.Options)
	if err != nil {
		return exit.Usage("%w", err)
	}
	if c.Context().Err() != nil {
		return exit.With(reports.ExitInterrupted, c.Context().Err())
	}
	if err := writeDoctor(c.OutOrStdout(), report, f.json); err != nil {
		return exit.Defect(err)
	}
	if report.HasProblem() {
		return exit.With(reports.ExitFailed, nil)
	}
	return nil
}

func writeDoctor(out io.Writer, r *doctor.Report, asJSON bool) error {
	if asJSON {
		return listing.WriteJSON(out, r)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s", r.Target)
	if r.Version != "" {
		fmt.Fprintf(&b, "  Nacos %s, gRPC port %s", plaintext.Line(r.Version), r.GRPC)
	}
	fmt.Fprintf(&b, "\nexamined: %s\n", strings.Join(r.Examined, ", "))
	b.WriteString(findingsText(r.Findings))
	if !r.HasProblem() {
		b.WriteString("\nNothing keeps clients from working.\n")
	}
	_, err := io.WriteString(out, b.String())
	return err
}

func findingsText(findings []doctor.Finding) string {
	var b strings.Builder
	for _, f := range findings {
		fmt.Fprintf(&b, "\n%-8s %s\n", f.Level, plaintext.Line(f.Title))
		fmt.Fprintf(&b, "  found  %s\n  next   %s\n", plaintext.Line(f.Evidence), plaintext.Line(f.Next))
	}
	return b.String()
}
