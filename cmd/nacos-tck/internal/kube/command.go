// Package kube is the command "kube": what runs on Kubernetes need besides the flag --kube.
package kube

import (
	"fmt"
	"maps"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube/agent"
)

// New returns the command "kube".
func New() *cobra.Command {
	c := &cobra.Command{
		Use:   "kube",
		Short: "Print the Role that --kube needs, or get results out of a pod",
		Long: `Print the Role that a command needs on Kubernetes, or get the results out of a pod of your own.

To test a Nacos on Kubernetes, add --kube NAMESPACE to doctor, conformance, chaos, bench, upgrade or snapshot.`,
		Example: "  nacos-tck kube role chaos --kube nacos\n  nacos-tck kube unpack pod.log --out results",
		Args:    help.OnlyCommands,
		RunE:    func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(newRole(), newPack(), newUnpack(), newAgent())
	return c
}

// rightsOf returns what each command needs after it has found the StatefulSet.
func rightsOf(o kube.Options) map[string]kube.Rights {
	return map[string]kube.Rights{
		"doctor":      slices.Concat(kube.ToForward, kube.ToReadServices),
		"conformance": kube.ToForward,
		"snapshot":    kube.ToForward,
		"upgrade":     kube.ToForward,
		"bench":       slices.Concat(kube.ToForward, kube.ToRunPods, kube.ToFitPods),
		"chaos":       slices.Concat(kube.ToForward, o.ToCauseFaults(), kube.ToFitPods, kube.ToUndo),
	}
}

func newRole() *cobra.Command {
	var o kube.Options
	var inCluster bool
	c := &cobra.Command{
		Use:   "role COMMAND...",
		Short: "Print the smallest Role for some commands",
		Long: `Print the smallest Role with which some commands work in a namespace. It does not contact the cluster.

The Role for upgrade lacks the rights of your own command, such as helm.`,
		Example: "  nacos-tck kube role doctor conformance --kube nacos\n  nacos-tck kube role chaos --kube nacos --password-from nacos-admin/password",
		RunE: func(c *cobra.Command, commands []string) error {
			known := rightsOf(o)
			var rights kube.Rights
			for _, command := range commands {
				if known[command] == nil {
					return exit.Usage("expected commands out of %v, found %q", slices.Sorted(maps.Keys(known)), command)
				}
				rights = append(rights, known[command]...)
			}
			if len(commands) == 0 {
				return exit.Usage("expected commands out of %v, found none", slices.Sorted(maps.Keys(known)))
			}
			if err := o.Check(); err != nil {
				return exit.Usage("%w", err)
			}
			if inCluster {
				rights = slices.Concat(rights, kube.ToRunPods, kube.ToFitPods)
			}
			_, err := fmt.Fprint(c.OutOrStdout(), o.Role(rights))
			return exit.Defect(err)
		},
	}
	flags := c.Flags()
	flags.StringVar(&o.Name, "kube", "", "`namespace` of Nacos")
	flags.StringVar(&o.PasswordFrom, "password-from", "", "`SECRET/KEY` that the commands get")
	flags.BoolVar(&inCluster, "in-cluster", false, "the commands get this flag")
	flags.BoolVar(&o.DeleteClaims, "kube-delete-claims", false, "chaos gets this flag")
	return c
}

// newAgent returns the command that nacos-tck runs in its pods.
func newAgent() *cobra.Command {
	return &cobra.Command{
		Use: "agent idle|session|stop", Short: "Run in a pod of nacos-tck", Hidden: true, Example: "  nacos-tck kube agent idle",
		ValidArgs: []string{"idle", "session", "stop"}, Args: cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs),
		RunE: func(c *cobra.Command, args []string) error {
			program, err := os.Executable()
			server := agent.Server{Program: program, Dir: os.TempDir()}
			switch {
			case err != nil:
			case args[0] == "idle":
				server.Idle(c.Context())
			case args[0] == "session":
				err = server.Session(c.Context(), c.InOrStdin(), c.OutOrStdout())
			default:
				err = server.Stop()
			}
			return exit.Defect(err)
		},
	}
}
