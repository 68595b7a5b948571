// Package cli has what several commands share: the flags for targets, selections and results, and their output.
//
// A new kind of target needs a field of target.Spec, a row in fixtures/target/kind.go, its settings in check.go there, a launcher in
// fixtures, and its flags here.
package cli

import (
	"cmp"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TargetFlags select the servers of any command.
type TargetFlags struct {
	target.Spec
	// InCluster is true if the command runs in a pod.
	InCluster bool
	// flags are those that the command has.
	flags []*pflag.Flag
}

// Environment variables that replace flags, so that secrets do not appear in the list of processes.
const (
	userVariable      = "NACOS_TCK_USER"
	passwordVariable  = "NACOS_TCK_PASSWORD"
	accessKeyVariable = "NACOS_TCK_ACCESS_KEY"
	secretKeyVariable = "NACOS_TCK_SECRET_KEY"
)

// Register adds all flags of a target. The other methods add the parts that a command needs.
func (f *TargetFlags) Register(c *cobra.Command) {
	f.RegisterURL(c)
	f.AddGroup(c, help.TargetTitle, func(flags *pflag.FlagSet) {
		flags.StringVar(&f.Dist, "dist", "", "start a build of Nacos: the `path` of its folder, .zip or .tar.gz")
		flags.StringVar(&f.Image, "image", "", "start a container `image`")
		flags.StringVar(&f.Process, "process", "",
			"start a shell `command`, with {port}, {grpc-port}, {data}, {node}, {host} and {members} filled in")
	})
	f.RegisterAccess(c)
	f.RegisterStart(c)
}

// AddGroup defines more flags of the target, which the help shows under a title.
func (f *TargetFlags) AddGroup(c *cobra.Command, title string, define func(*pflag.FlagSet)) {
	help.AddFlags(c, title, func(flags *pflag.FlagSet) {
		define(flags)
		flags.VisitAll(func(flag *pflag.Flag) { f.flags = append(f.flags, flag) })

		if slices.Contains(sharedGroups, title) {
			flags.VisitAll(help.MarkShared)
		}
	})
}

// RegisterURL adds --target, and --kube with its context and password.
func (f *TargetFlags) RegisterURL(c *cobra.Command) {
	f.AddGroup(c, help.TargetTitle, func(flags *pflag.FlagSet) {
		flags.StringVar(&f.URL, "target", "", "`URL` of a running server, such as http://127.0.0.1:8848, or those of all nodes: a,b,c")
		flags.StringVar(&f.Kube, "kube", "", "`namespace` in Kubernetes with a StatefulSet of Nacos, or NAMESPACE/STATEFULSET")
	})
	f.AddGroup(c, kubeGroup, func(flags *pflag.FlagSet) {
		flags.StringVar(&f.KubeContext, "kube-context", "", "`context` of kubectl; default: the current one")
		flags.StringVar(&f.PasswordFrom, "password-from", "", "`SECRET/KEY` in that namespace with the password; the default user is nacos")
	})
}

// RegisterAccess adds the flags for ports, login and TLS.
func (f *TargetFlags) RegisterAccess(c *cobra.Command) {
	or := func(variable string) string { return " (or the environment variable " + variable + ")" }
	f.AddGroup(c, help.TargetTitle, func(flags *pflag.FlagSet) {
		flags.StringVar(&f.User, "user", "", "`name` to log in with"+or(userVariable))
	})
	f.AddGroup(c, accessGroup, func(flags *pflag.FlagSet) {
		flags.StringVar(&f.GRPC, "grpc", "", "`host:port` of its gRPC port; default: the main port + 1000")
		flags.StringVar(&f.ContextPath, "context-path", "", "`prefix` of its HTTP paths; default: the path of the URL, or /nacos, or /")
		flags.StringVar(&f.Password, "password", "", "`password` to log in with"+or(passwordVariable))
		flags.StringVar(&f.AccessKey, "access-key", "", "`id` of the access key of a hosted server"+or(accessKeyVariable))
		flags.StringVar(&f.SecretKey, "secret-key", "", "`secret` of the access key"+or(secretKeyVariable))
		flags.StringVar(&f.Line, "line", "", "Nacos version, or `line` of similar releases ("+strings.Join(fixtures.Lines(), ", ")+"); default: detected")
		flags.DurationVar(&f.Wait, "wait", 0,
			"longest `time` to wait for the server; default: 5m if nacos-tck starts it, 2m if it answers that it is starting, otherwise 0")
	})
	f.AddGroup(c, tlsGroup, func(flags *pflag.FlagSet) {
		flags.StringVar(&f.TLS.CACert, "ca-cert", "", "`file` with the certificate authorities to trust; default: those of the system")
		flags.StringVar(&f.TLS.ClientCert, "client-cert", "", "PEM `file` with a certificate, for a server that asks for one")
		flags.StringVar(&f.TLS.ClientKey, "client-key", "", "PEM `file` with its key")
		flags.StringVar(&f.TLS.ServerName, "server-name", "", "`name` in the certificate of the server; default: its host")
		flags.BoolVar(&f.TLS.Insecure, "insecure", false, "accept any certificate")
		flags.StringVar(&f.TLS.GRPC, "grpc-tls", "", "`mode` of TLS on the gRPC port: on, off or auto (default)")
	})
}

// RegisterStart adds the settings of servers that nacos-tck starts.
func (f *TargetFlags) RegisterStart(c *cobra.Command) {
	f.AddGroup(c, startGroup, func(flags *pflag.FlagSet) {
		flags.IntVar(&f.Nodes, "nodes", f.Nodes, "`number` of nodes; default: 1, and 3 for chaos and upgrade")
		flags.StringVar(&f.MySQL, "mysql", "", "give them a new schema on the MySQL server of a `DSN`, or with \"start\" on a new server")
		flags.StringVar(&f.MySQLSchema, "mysql-schema", "", "SQL `file` or distribution with its tables; default: that of the server")
		flags.StringArrayVar(&f.Properties, "property", nil, "property of a distribution: `name=value`; can be repeated")
		flags.StringVar(&f.Java, "java", "", "`path` of the Java for a distribution; default: that of JAVA_HOME or on the PATH")
		flags.StringArrayVar(&f.JVMOptions, "jvm-option", nil, "`option` for that Java, such as -Xmx4g; can be repeated")
		flags.StringToStringVar(&f.Env, "env", nil, "environment variable of an image: `NAME=value`; can be repeated")
	})
}

// RegisterFaults adds the flags for faults of a running deployment.
func (f *TargetFlags) RegisterFaults(c *cobra.Command) {
	f.AddGroup(c, "Faults of --target and --kube", func(flags *pflag.FlagSet) {
		flags.StringArrayVar(&f.Faults, "fault", nil,
			"how to cause or end a fault at a node: `kind=command`, with {node}, {host} and {port} to be filled in; can be repeated")
		flags.BoolVar(&f.Disposable, "disposable", false, "allow faults: the servers and their data may be lost")
		flags.BoolVar(&f.KubeDeleteClaims, "kube-delete-claims", false, "let the fault erase delete the PersistentVolumeClaim of a pod")
	})
	f.RegisterPods(c)
}

// Complete reads the login from the environment, and returns an error for wrong usage.
func (f *TargetFlags) Complete() error {
	if !f.IsReference() {
		f.User = cmp.Or(f.User, os.Getenv(userVariable))
		if f.PasswordFrom == "" {
			f.Password = cmp.Or(f.Password, os.Getenv(passwordVariable))
		}
		f.AccessKey = cmp.Or(f.AccessKey, os.Getenv(accessKeyVariable))
		f.SecretKey = cmp.Or(f.SecretKey, os.Getenv(secretKeyVariable))
	}
	if f.InCluster && f.Kube == "" {
		return exit.Usage("--in-cluster: expected a server on Kubernetes: name it with --kube")
	}
	return exit.Default(reports.ExitUsage, f.Check())
}

// Command adds the flags of this target to a command that repeats a run, without secrets.
func (f *TargetFlags) Command(words ...string) string {
	if flags := os.Getenv(targetVariable); flags != "" {
		return strings.Join(append(words, flags), " ")
	}
	for _, flag := range f.flags {
		switch {
		case !flag.Changed || flag.Name == "password" || flag.Name == "secret-key":
		case flag.Value.Type() == "bool":
			words = append(words, "--"+flag.Name+"="+flag.Value.String())
		default:
			for _, value := range f.values(flag) {
				words = append(words, "--"+flag.Name, plaintext.ShellWord(f.Hide(value)))
			}
		}
	}
	return strings.Join(words, " ")
}

// Has reports whether a flag is one of the target.
func (f *TargetFlags) Has(flag *pflag.Flag) bool { return slices.Contains(f.flags, flag) }

func (f *TargetFlags) values(flag *pflag.Flag) (values []string) {
	if list, isList := flag.Value.(pflag.SliceValue); isList {
		return list.GetSlice()
	}
	if flag.Name != "env" {
		return []string{flag.Value.String()}
	}
	for _, name := range slices.Sorted(maps.Keys(f.Env)) {
		values = append(values, name+"="+f.Env[name])
	}
	return values
}
