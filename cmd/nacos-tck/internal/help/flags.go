package help

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Annotations of flags.
const (
	titleAnnotation  = "title"  // the heading under which a page lists the flag
	sharedAnnotation = "shared" // present if only "help targets" lists the flag
)

// VerboseFlag is the flag of the root that prints all details, also on a help page.
const VerboseFlag = "verbose"

// TargetTitle is the title of the flags that choose a target. They follow the command's own flags.
const TargetTitle = "Target"

// rareFlags are explained only by --help --verbose, in every command that has them. The short page names them.
var rareFlags = []string{
	"level", "tier", "label", "seed", "parallel", "timeout", "read-rate", // of several commands
	"console", "operations", "one-way", "accept", "history-rows", // conformance
	"ramp", "in-flight", "one-node", "api", "part", "start", "pods", "worker", "server-container", "server-metrics", // bench
	"b-login", "b-property", "b-jvm-option", "turns", "leaks", "old-clients", "subscriptions", "listeners", // bench pair and capacity
	"kube-delete-claims", "no-repair", "freeze", "no-conformance", "persistent-writes", // chaos and upgrade
	"console-port", "compat", "members", "auth-secret", "auth-identity", "auth-cache", "hardened", "startup-delay", // serve
	"tls-client-ca", "tls-only", "hold", "dial-instances", // serve and doctor
}

// width is the longest line in a list of flags.
const width = 124

// AddFlags adds flags to a command, in the order in which register defines them, under a title of the help text.
func AddFlags(c *cobra.Command, title string, register func(*pflag.FlagSet)) {
	group := newGroup()
	register(group)
	group.VisitAll(func(flag *pflag.Flag) { annotate(flag, titleAnnotation, title) })

	c.Flags().SortFlags = false
	c.Flags().AddFlagSet(group)
}

// MarkShared leaves a flag out of its command's page, which then refers to "help targets". Shells still complete the flag.
func MarkShared(flag *pflag.Flag) { annotate(flag, sharedAnnotation, "true") }

// Hide keeps flags working, but removes them from help, hints and completion. The command must have them.
func Hide(c *cobra.Command, names ...string) {
	for _, name := range names {
		c.Flags().Lookup(name).Hidden = true
	}
}

// AllFlags lists the flags of a command by their titles, including the shared flags.
func AllFlags(c *cobra.Command) string { return listByTitle(visibleFlags(c.Flags())) }

// flagsOfPage lists a command's own flags, and then the flags that choose a target.
func flagsOfPage(c *cobra.Command) string {
	var own, ofTarget []*pflag.Flag
	for _, flag := range visibleFlags(c.Flags()) {
		isOfRoot := flag.Name == "help" || c.Root().PersistentFlags().Lookup(flag.Name) != nil

		switch {
		case isShared(flag) || isLeftOut(c, flag) || (isOfRoot && c.HasParent()): // the footer refers to these flags
		case titleOf(flag) == TargetTitle:
			ofTarget = append(ofTarget, flag)
		default:
			own = append(own, flag)
		}
	}

	return listByTitle(slices.Concat(own, ofTarget))
}

func listByTitle(flags []*pflag.Flag) string {
	var titles []string
	groups := map[string]*pflag.FlagSet{}
	for _, flag := range flags {
		title := titleOf(flag)
		if groups[title] == nil {
			titles = append(titles, title)
			groups[title] = newGroup()
		}
		groups[title].AddFlag(flag)
	}

	var sections []string
	for _, title := range titles {
		sections = append(sections, section(title, groups[title].FlagUsagesWrapped(width)))
	}
	return strings.Join(sections, "\n\n")
}

func visibleFlags(set *pflag.FlagSet) []*pflag.Flag {
	var flags []*pflag.Flag
	set.VisitAll(func(flag *pflag.Flag) {
		if !flag.Hidden {
			flags = append(flags, flag)
		}
	})
	return flags
}

func newGroup() *pflag.FlagSet {
	group := pflag.NewFlagSet("", pflag.ContinueOnError)
	group.SortFlags = false
	return group
}

func annotate(flag *pflag.Flag, key, value string) {
	if flag.Annotations == nil {
		flag.Annotations = map[string][]string{}
	}
	flag.Annotations[key] = []string{value}
}

// isLeftOut reports whether the page only names a flag.
func isLeftOut(c *cobra.Command, flag *pflag.Flag) bool {
	isVerbose, _ := c.Root().PersistentFlags().GetBool(VerboseFlag) // a command without the root, as in a test, lacks the flag
	return !isVerbose && !isShared(flag) && slices.Contains(rareFlags, flag.Name)
}

func isShared(flag *pflag.Flag) bool { return flag.Annotations[sharedAnnotation] != nil }

func titleOf(flag *pflag.Flag) string {
	if title := flag.Annotations[titleAnnotation]; len(title) == 1 {
		return title[0]
	}
	return "Flags"
}
