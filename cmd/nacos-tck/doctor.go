package main

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func newDoctor() *cobra.Command {
	var target targetFlags
	var service api.Service
	var client string
	var hold time.Duration
	var asJSON bool
	c := &cobra.Command{
		Use:   "doctor URL",
		Short: "Find out why clients cannot connect, or do not see a service",
		Long: `Find out why clients cannot connect to a server, or do not see a service.

It examines the ports, long connections, versions, login, server status, clocks, namespaces and services. It only reads.
The exit code is 0 if nothing is wrong, otherwise 1.`,
		Example: `  nacos-tck doctor http://127.0.0.1:8848
  nacos-tck doctor http://127.0.0.1:8848 --service orders --client 2.3.0
  nacos-tck doctor http://127.0.0.1:8848 --hold 2m       # does a proxy close idle connections?`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected the URL of one server, as in nacos-tck doctor http://127.0.0.1:8848; found %d arguments", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			target.url = args[0]
			switch {
			case hold < 0:
				return exit.Usage("--hold: expected a time such as 2m, found %v", hold)
			case service.Name == "" && (service.Group != "" || service.Namespace != ""):
				return exit.Usage("expected the name of the service that belongs to --group and --namespace: add --service")
			}
			report, err := doctor.Examine(c.Context(), doctor.Options{Address: target.address(), Client: client, Service: service, Hold: hold})
			if err != nil {
				return exit.Usage("%w", err)
			}
			if c.Context().Err() != nil {
				return exit.With(reports.ExitInterrupted, c.Context().Err())
			}
			if err := writeDoctor(c.OutOrStdout(), report, asJSON); err != nil {
				return exit.Defect(err)
			}
			if report.HasProblem() {
				return exit.With(reports.ExitFailed, nil)
			}
			return nil
		},
	}
	flags := c.Flags()
	flags.StringVar(&service.Name, "service", "", "`name` of a service that clients do not see")
	flags.StringVar(&service.Group, "group", "", "its `group`; default: "+api.DefaultGroup)
	flags.StringVar(&service.Namespace, "namespace", "", "`id` of its namespace; default: "+api.DefaultNamespace)
	flags.StringVar(&client, "client", "", "`version` of the client that has the problem: 2.3.0")
	flags.DurationVar(&hold, "hold", 0, "`time` to keep an idle connection open, to find out whether a proxy closes it")
	target.registerAccess(flags)
	flags.BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

func writeDoctor(out io.Writer, r *doctor.Report, asJSON bool) error {
	if asJSON {
		e := json.NewEncoder(out)
		e.SetEscapeHTML(false)
		e.SetIndent("", "  ")
		return e.Encode(r)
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
