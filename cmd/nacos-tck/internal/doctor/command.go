// Package doctor is the command "doctor": why can a client not connect?
package doctor

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type doctorFlags struct {
	doctor.Options
	target cli.TargetFlags
	json   bool
}

// New returns the command "doctor".
func New() *cobra.Command {
	var f doctorFlags
	c := &cobra.Command{
		Use:   "doctor URL",
		Short: "Find out why a client cannot connect, or does not find a service or configuration",
		Long: `Find out why a client cannot connect to a server, or does not find a service or a configuration.

It does what the client does: run it on the client's machine, with the client's address and account. It changes nothing.
The server or the files prove each problem. A note is not proven, so check it by hand.
The exit code is 1 if it finds a problem, 2 if the server has failed to answer a read, and otherwise 0. It lists what it has not examined.
Where files cannot tell, "nacos-tck client watch" shows what a running application really asks for.`,
		Example: `  nacos-tck doctor http://127.0.0.1:8848
  nacos-tck doctor http://127.0.0.1:8848 --service orders --client 2.3.0
  nacos-tck doctor http://127.0.0.1:8848 --service orders --dial-instances
  nacos-tck doctor http://127.0.0.1:8848 --data-id orders.yaml --namespace dev
  nacos-tck doctor --app src/main/resources/application.yml --profile dev
  nacos-tck doctor http://127.0.0.1:8848 --hold 2m       # does a proxy end long connections?
  nacos-tck doctor --app orders --log orders.log         # also explain the errors of the client
  nacos-tck doctor --kube nacos                          # the StatefulSet in that namespace, with its Services`,
		Args: func(_ *cobra.Command, args []string) error {
			hasServer := !f.target.IsReference()
			if len(args) > 1 || len(args) == 1 && hasServer || len(args) == 0 && !hasServer && f.App == "" {
				return exit.Usage("expected --app, or the URL of one server or a list with commas, as in nacos-tck doctor "+
					"http://127.0.0.1:8848; found %d arguments", len(args))
			}
			return nil
		},
		RunE: f.run,
	}
	flags := c.Flags()
	flags.StringVar(&f.Service.Name, "service", "", "`name` of a service that the client does not see")
	flags.StringVar(&f.Config.DataID, "data-id", "", "`id` of a configuration that the client does not find")
	flags.StringVar(&f.Service.Group, "group", "", "their `group`; default: "+api.DefaultGroup)
	flags.StringVar(&f.Service.Namespace, "namespace", "", "`id` of the client's namespace; default: none")
	flags.StringVar(&f.Client, "client", "", "`version` of the Java client, such as 2.3.0, or 1 for any client over HTTP")
	flags.StringVar(&f.App, "app", "", "take all this from a Spring or Dubbo application: its project, its module, or a `file` such as application.yml")
	flags.StringVar(&f.Profiles, "profile", "", "active `profiles` of Spring and of Maven, with commas; default: those in the files")
	flags.StringVar(&f.Log, "log", "", "`file` with the output or the error message of the client, for causes that only it shows")
	flags.DurationVar(&f.Hold, "hold", 0, "`time` to keep a connection and a long poll open, to find out whether a proxy ends them")
	flags.BoolVar(&f.DialInstances, "dial-instances", false, "open and close a TCP connection to at most 20 instances of the services; sends no data")
	flags.BoolVar(&f.json, "json", false, "print JSON")
	f.target.RegisterURL(c)
	f.target.RegisterAccess(c)
	f.target.RegisterInCluster(c)
	return c
}

func (f *doctorFlags) run(c *cobra.Command, args []string) error {
	if len(args) == 1 {
		f.target.URL = args[0]
	}
	if err := f.check(); err != nil {
		return err
	}
	f.Address = f.target.Address
	f.Wait = f.target.Wait
	f.Config.Namespace = f.Service.Namespace
	f.Config.Group = f.Service.Group
	if f.target.Kind() == target.Kubernetes {
		return f.examineKube(c)
	}
	return f.examine(c)
}

func (f *doctorFlags) check() error {
	switch {
	case f.Hold < 0:
		return exit.Usage("--hold: expected a time such as 2m, found %v", f.Hold)
	case f.Service.Group != "" && f.Service.Name+f.Config.DataID+f.App == "":
		return exit.Usage("expected the name of what belongs to --group: add --service or --data-id")
	case f.DialInstances && f.Service.Name+f.App == "":
		return exit.Usage("expected the service that --dial-instances belongs to: add --service or --app")
	case f.Profiles != "" && f.App == "":
		return exit.Usage("expected the application that --profile belongs to: add --app")
	case f.target.InCluster && f.App != "":
		return exit.Usage("expected one of --app and --in-cluster, found both: a pod does not have the files of the application")
	case f.target.InCluster && f.Log != "":
		return exit.Usage("expected one of --log and --in-cluster, found both: a pod does not have the file")
	case f.target.IsReference() && f.App == "":
		return exit.Usage("expected the URL of a server, found an empty text")
	case f.target.IsReference(): // the application has the address
		return nil
	}
	return f.target.Complete()
}

func (f *doctorFlags) examine(c *cobra.Command) error {
	report, err := doctor.Examine(c.Context(), f.Options)
	if err != nil {
		return exit.Usage("%w", err)
	}
	return f.print(c, report)
}

// print returns the exit code of the report as its error.
func (f *doctorFlags) print(c *cobra.Command, report *doctor.Report) error {
	if c.Context().Err() != nil {
		return exit.With(reports.ExitInterrupted, c.Context().Err())
	}
	if err := writeDoctor(c.OutOrStdout(), report, f.json); err != nil {
		return exit.Defect(err)
	}
	if report.HasProblem() {
		return exit.With(reports.ExitFailed, nil)
	}
	if report.HasUnansweredRead() {
		return exit.With(reports.ExitInconclusive, nil)
	}
	return nil
}

func writeDoctor(out io.Writer, r *doctor.Report, asJSON bool) error {
	tool := cli.ThisTool()
	if asJSON {
		return cli.WriteJSON(out, struct {
			Tool reports.Tool `json:"tool"`
			*doctor.Report
		}{tool, r})
	}
	_, err := io.WriteString(out, tool.Title()+"\n"+r.Text())
	return err
}
