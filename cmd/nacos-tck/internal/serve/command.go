// Package serve is the command "serve": the reference server as a process.
package serve

import (
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// New returns the command "serve".
func New() *cobra.Command {
	var o Options
	c := &cobra.Command{
		Use:   "serve",
		Short: "Run the reference server",
		Long: `Run the reference server until Ctrl-C or SIGTERM.

Ports: HTTP on --port, gRPC on --port + 1000 for clients and + 1001 for other servers, as in Nacos.

Without --data, the state is lost when the server ends. With it, the directory keeps what real servers keep,
also after kill -9. Items of --snapshot replace items of --data; other items stay.

The snapshot of a server with a login is served only with a login, unless you add --auth off.`,
		Example: `  nacos-tck serve
  nacos-tck serve --port 0 --ready-file ready       # use free ports; the file names them
  nacos-tck serve --snapshot data.yaml              # start with configurations, services and users
  nacos-tck serve --nodes 3 --data dir              # run a cluster`,
		Args: help.NoArguments("set the port with --port, and the state with --data or --snapshot"),
		RunE: func(c *cobra.Command, _ []string) error {
			o.ConsoleGiven = c.Flags().Changed("console-port")
			o.Auth.ModeGiven = c.Flags().Changed("auth")
			o.Stdout = c.OutOrStdout()
			o.Stderr = c.ErrOrStderr()
			if err := o.readImageVariables(os.Environ(), c.Flags().Changed); err != nil {
				return err
			}
			return Run(c.Context(), o)
		},
	}
	help.AddFlags(c, "Server", func(flags *pflag.FlagSet) {
		flags.StringVar(&o.Line, "line", fixtures.DefaultLine, "release `line` of Nacos to behave as ("+strings.Join(fixtures.Lines(), ", ")+")")
		flags.StringVar(&o.Host, "host", "127.0.0.1", "`address` to listen on; 0.0.0.0 for all, as containers need")
		flags.IntVar(&o.Port, "port", DefaultPort, "`port` for HTTP; 0 for free ports")
		flags.IntVar(&o.Console, "console-port", DefaultConsole,
			"`port` for the console (since line 3.0); 0 for a free port, -1 for no console")
		flags.StringSliceVar(&o.Compat, "compat", nil,
			"v1 and v2 APIs to serve (since line 3.0): `client,admin,console`, or none (default client on 3.0, later none)")
		flags.StringArrayVar(&o.Properties, "property", nil,
			"set a property of configuration management: `name=value` ("+strings.Join(refserver.ConfigProperties(), ", ")+"); may be repeated")
	})
	help.AddFlags(c, "Cluster", func(flags *pflag.FlagSet) {
		flags.IntVar(&o.Nodes, "nodes", 1, "`number` of servers to run as one cluster in this process; their ports are 10 apart")
		flags.StringSliceVar(&o.Members, "members", nil,
			"`addresses` of all servers of a cluster, host:port of HTTP; this server is the one with --port")
	})
	help.AddFlags(c, "State", func(flags *pflag.FlagSet) {
		flags.StringVar(&o.Data, "data", "", "`directory` for the state, created if missing; only one server can use it")
		flags.StringVar(&o.State.Seed, "snapshot", "", "start with the state in a YAML `file` of nacos-tck snapshot or --dump")
		flags.StringVar(&o.State.Dump, "dump", "", "write the state to a YAML `file` when the server ends")
	})
	help.AddFlags(c, "Authentication", func(flags *pflag.FlagSet) {
		flags.StringVar(&o.Auth.Mode, "auth", "off",
			"`mode` of authentication: on, off, or shipped for the default of the line (before 3.0: off; 3.0 and 3.2: not for clients; 3.3: on)")
		flags.StringVar(&o.Auth.Secret, "auth-secret", "",
			"secret that signs tokens: `base64` of at least 32 bytes, for example from openssl rand -base64 32")
		flags.StringVar(&o.Auth.Identity, "auth-identity", "", "`header:value` that identifies other cluster nodes")
		flags.StringVar(&o.Auth.Admin, "auth-admin", "", "create an administrator: `name:password`")
		flags.BoolVar(&o.Auth.Cache, "auth-cache", true, "reload users, roles and permissions every 15 s, as Nacos does")
		flags.BoolVar(&o.Auth.Hardened, "hardened", false, "also protect the routes that this version leaves open with --auth on")
	})
	help.AddFlags(c, "TLS", func(flags *pflag.FlagSet) {
		flags.StringVar(&o.TLS.Cert, "tls-cert", "", "PEM `file` with a certificate, to accept TLS on the gRPC port of clients")
		flags.StringVar(&o.TLS.Key, "tls-key", "", "PEM `file` with the key of the certificate")
		flags.StringVar(&o.TLS.ClientCA, "tls-client-ca", "", "PEM `file` with certificate authorities; clients must have a certificate of one")
		flags.BoolVar(&o.TLS.Only, "tls-only", false, "refuse connections without TLS on that port")
		flags.BoolVar(&o.TLS.HTTPS, "https", false, "use these files for the HTTP and console ports too, and refuse plain HTTP there")
	})
	help.AddFlags(c, "Logs and tests", func(flags *pflag.FlagSet) {
		flags.StringVar(&o.Logs.Level, "log-level", "warn", "log `level`: debug, info, warn, error or off")
		flags.StringVar(&o.Logs.Access, "access-log", "",
			"append a line for each HTTP request to a `file`, in the format of Nacos; - for standard output")
		flags.StringVar(&o.ReadyFile, "ready-file", "", "`file` with the addresses, written when the server is ready and removed when it ends")
		flags.DurationVar(&o.StartupDelay, "startup-delay", 0, "`time` during which the server answers that it is still starting")
	})
	return c
}
