package runbook

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// Home has the names and paths that the files of the user show. The runbook has examples for the empty fields.
type Home struct {
	Platform   Platform
	Definition deployment.Definition
	// Names are the services of Compose, or the name of the StatefulSet.
	Names []string
	// Image is the image that the nodes run.
	Image string
	// NeedsFixedTag is true if the pods have the tag "latest". Image then has the tag of their version.
	NeedsFixedTag bool
	// Addresses lead to the nodes from this machine, and Port is the main port inside a container.
	Addresses  []string
	Port       int
	Database   deployment.Database
	IsEmbedded bool
}

var latestImage = regexp.MustCompile(`(^|/)[^/:@]+(:latest(-slim)?)?$`)

// HomeOf describes the servers of a version. The home can be nil.
func HomeOf(home *plan.Home, version string) Home {
	if home == nil || version == "" {
		return Home{}
	}

	nodes := plan.NodesOf(home)
	first := nodes[0]
	server := first.At(version)
	h := Home{
		Definition: first.Definition, Image: first.KnownImage(), Port: server.Facts.MainPort(), Database: server.Database(),
		IsEmbedded: server.Facts.Storage.Is(deployment.Embedded),
	}

	if tag := first.Version(); tag != "" && !release.Matches(tag, version) { // the user has already changed the tag
		h.Image = deployment.ImageOf(h.Image, version)
	}

	switch {
	case first.IsDefined() && first.Definition.Kind != deployment.ComposeService:
		h.Platform = StatefulSet
	case first.IsContainer:
		h.Platform = Compose
	}

	// Kubernetes pulls such an image for each new pod, so a rollback to it would start the newest release on the old data.
	if h.Platform == StatefulSet && latestImage.MatchString(h.Image) {
		h.NeedsFixedTag = true
		h.Image = deployment.ImageOf(h.Image, version)
	}

	for _, n := range nodes {
		h.Names = append(h.Names, nonEmpty(n.Name)...)
		h.Addresses = append(h.Addresses, publishedAddress(n.At(version))...)
	}

	members := server.Members()
	if len(members) > len(h.Addresses) && !server.Facts.Mode.Is(deployment.Standalone) {
		h.Addresses = nil
		for _, member := range members {
			h.Addresses = append(h.Addresses, member.String())
		}
	}
	return h
}

// publishedAddress returns the address of a server on its own host, if that is known.
func publishedAddress(s *deployment.Server) []string {
	const loopback = "127.0.0.1:"
	port := s.Facts.MainPort()
	if len(s.Node.Exposures) == 0 && s.Facts.Mode.Is(deployment.Standalone) {
		return []string{loopback + strconv.Itoa(port)}
	}

	for _, e := range s.Node.Exposures {
		if outer := e.Ports[port]; len(outer) > 0 && outer[0] != 0 && s.Node.Definition.Kind == deployment.ComposeService {
			return []string{cmp.Or(e.Interface, loopback) + strconv.Itoa(outer[0])}
		}
	}
	return nil
}

// Mismatch returns a sentence if the commands of no runbook fit the workload, or "".
func (h Home) Mismatch() string {
	return when(h.Platform == StatefulSet && h.Definition.Kind != "StatefulSet",
		"Its commands need a StatefulSet; for your "+h.Definition.Kind+", take only its changes and its SQL.")
}

// home returns only the database if the files of the user are for another platform.
func (d Deployment) home() Home {
	if d.Home.Platform != d.Platform {
		return Home{Database: d.Home.Database}
	}
	return d.Home
}

func (h Home) composeCommand() string {
	command := "docker compose"
	for _, file := range h.Definition.Files {
		command += " -f " + file
	}
	return command
}

func (h Home) databaseOptions() string {
	d := h.Database
	port := when(d.Port != "" && d.Port != "3306", " -P "+d.Port)
	return "-h " + cmp.Or(d.Host, "127.0.0.1") + port + " -u " + cmp.Or(d.User, "nacos") + " " + cmp.Or(d.Name, "nacos")
}

// listEdits adds the changes of the user's files to a step.
func (h hop) listEdits(s *step) {
	if len(h.Edits) == 0 || h.Home.Platform != h.Platform {
		return
	}

	var items []string
	for _, e := range h.Edits {
		place := escape(e.File) + when(e.Line > 0, fmt.Sprint(", line ", e.Line)) + when(e.Within != "", ", "+escape(e.Within))
		action := string(e.Action) + when(e.Action == plan.Change, " to")
		items = append(items, fmt.Sprintf("- %s: %s %s%s", place, action, plaintext.Code(cmp.Or(e.Text, e.Name)),
			when(e.IsAutomatic, " (the commands do this for the new node)")))
	}

	advice := map[Platform]string{
		Compose:     " Do not run `up`, and keep a copy of each file for a rollback.",
		StatefulSet: " Do not apply the manifest now: change the StatefulSet only when a command asks.",
	}
	s.say("Your files need these changes. Make those that the commands do not, and fill in what angle brackets describe. "+
		"Line numbers are from before the first change.%s", advice[h.Platform])
	s.say("%s", strings.Join(items, "\n"))
}
