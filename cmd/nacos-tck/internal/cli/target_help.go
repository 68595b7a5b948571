package cli

import (
	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
)

// Titles of the flags of a target.
const (
	accessGroup = "Login and ports"
	kubeGroup   = "Access with --kube"
	tlsGroup    = "TLS"
	startGroup  = "Servers that nacos-tck starts"
)

// sharedGroups are the titles that only "help targets" shows.
var sharedGroups = []string{accessGroup, kubeGroup, tlsGroup, startGroup, PodsGroup}

// TargetsTopic returns the page "help targets".
func TargetsTopic() *cobra.Command {
	var f TargetFlags
	withAllFlags := &cobra.Command{}
	f.Register(withAllFlags)
	f.RegisterInCluster(withAllFlags)

	return &cobra.Command{
		Use:   "targets",
		Short: "The flags for login, ports, TLS, Kubernetes, and servers that nacos-tck starts",
		Long: `These flags name a server, and say how to reach or start it. They mean the same in every command that has them.

conformance, bench, chaos and upgrade can start servers; without a target they use the built-in reference server.
Only conformance and doctor have --in-cluster. See docs/targets.md.

` + help.AllFlags(withAllFlags),
	}
}
