package runbook

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Platform is the way in which an operator runs the nodes. The value is part of the names of its files.
type Platform string

const (
	Distributions Platform = ""            // unpacked official releases
	Compose       Platform = "compose"     // official images in Docker Compose
	StatefulSet   Platform = "statefulset" // official images on Kubernetes

	// Move is no platform: its runbook leads from any platform to new servers.
	Move Platform = "move"
)

// Platforms has all platforms of an upgrade in place.
var Platforms = []Platform{Distributions, Compose, StatefulSet}

// OtherPlatforms is a sentence that leads from the runbook for distributions to the others.
var OtherPlatforms = "For Docker Compose, take " + Compose.RunbookFile() + ", and for Kubernetes " + StatefulSet.RunbookFile() + "."

// RunbookFile returns the name of the file with the instructions.
func (p Platform) RunbookFile() string {
	return strings.Replace(reports.RunbookFile, ".", p.suffix()+".", 1)
}

// FunctionsFile returns the name of the file with the shell functions that the instructions call.
func (p Platform) FunctionsFile() string { return "functions" + p.suffix() + ".sh" }

func (p Platform) suffix() string { return when(p != Distributions, "-"+string(p)) }

// installation returns the noun for what the variables OLD and NEW name.
func (p Platform) installation() string {
	if p == Distributions {
		return "folder"
	}

	return "image"
}

// instructions say where to paste the blocks.
func (p Platform) instructions(hasOthers bool) string {
	const (
		paste    = "Paste the blocks into sh or bash on Linux, in their order"
		database = "the clients of MySQL if you use a database."
	)

	switch p {
	case Compose:
		return "This runbook is for the official images in Docker Compose. Copy this folder and `nacos-tck` to each Docker host. " + paste +
			". The first line of a block says where: on each host, or once, on a machine that has " + database
	case StatefulSet:
		return "This runbook is for the official images in a StatefulSet. Pause whatever else changes that StatefulSet, such as Argo CD " +
			"or Flux. " + paste + ", on a machine that has `nacos-tck`, `kubectl`, `curl`, and " + database
	}

	return "This runbook is for unpacked releases. " + when(hasOthers, OtherPlatforms+" ") + "Copy this folder and `nacos-tck` to each node. " + paste +
		". The first line of a block says where: on each node, or once, on a machine that has " + database +
		" With a service manager, stop it from restarting the nodes first; a command asks you to change its files."
}

// beforeRetry says what another attempt needs apart from new backups.
func (p Platform) beforeRetry() string {
	switch p {
	case Compose:
		return "Do that on each Docker host."
	case StatefulSet:
		return "Your manifest or chart must name the old image until then."
	}

	return "Also unpack the new release to an empty `$NEW` on each node, and remove `$WORK/verified` on the other machines."
}
