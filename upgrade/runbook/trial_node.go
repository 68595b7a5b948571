package runbook

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

const maxRecords = 32 * inputfile.MiB

// nextNode has the settings that a node will start with after its upgrade.
type nextNode struct {
	server *deployment.Server
	// running is the old node. usesRunning is true if its settings replace something that could not be read.
	running     *deployment.Node
	usesRunning bool
	// container is empty outside of Kubernetes.
	container podContainer
}

// readNextNode reads records NAME=VALUE that each end with a zero byte. They are variables, apart from these names:
//
//	@file/PATH              a file of settings
//	@argument               a word of the command line
//	@running                the following variables, files and arguments are those of the old node
//	@compose, @statefulset  the definition of the containers, in which @name is the service or the container
//	@object                 a ConfigMap or a Secret
//	@end                    the last record
//
// No error quotes the input, which has secrets.
func readNextNode(in io.Reader, version string) (*nextNode, error) {
	input, err := io.ReadAll(io.LimitReader(in, maxRecords))
	if err != nil || !strings.HasSuffix(string(input), "@end=\x00") {
		return nil, errors.New("expected all settings of the node from a runbook, found only a part")
	}

	n := &nextNode{running: deployment.NewNode()}
	next := deployment.NewNode()
	current := next
	records := map[string][]string{}

	for record := range strings.SplitSeq(string(input), "\x00") {
		switch name, value, _ := strings.Cut(record, "="); {
		case name == "@running":
			current = n.running
		case name == "@argument":
			current.Arguments = append(current.Arguments, value)
		case strings.HasPrefix(name, "@file/"):
			file := strings.TrimPrefix(name, "@file/")
			if err := current.AddFile(file, value); err != nil && file == deployment.MainFile {
				return nil, err
			}
		case strings.HasPrefix(name, "@"):
			records[name] = append(records[name], value)
		case name != "":
			current.Variables[name] = deployment.Variable{Text: value}
		}
	}

	container, err := n.readDefinition(records)
	switch {
	case err != nil:
		return nil, fmt.Errorf("%w: check the variables of the runbook", err)
	case container == nil:
		next.HasAllArguments = len(next.Arguments) > 0
		n.running.HasAllArguments = len(n.running.Arguments) > 0
	default:
		n.usesRunning = container.Complete(next, n.running)
		next = container
	}

	n.server = next.At(version)
	return n, nil
}

// readDefinition returns the next container, or nil for a node outside a container.
func (n *nextNode) readDefinition(records map[string][]string) (*deployment.Node, error) {
	name := strings.Join(records["@name"], "")

	switch {
	case records["@compose"] != nil:
		return deployment.ReadService(records["@compose"][0], name)
	case records["@statefulset"] != nil:
		spec := records["@statefulset"][0]
		n.container = probedContainer(spec, name)
		return deployment.ReadPod(spec, name, records["@object"], n.running)
	}
	return nil, nil
}

// value returns a setting without its placeholders.
func (n *nextNode) value(name, byDefault string) string {
	if v := n.server.Value(name); v.IsSet() {
		return strings.TrimSpace(v.Text)
	}
	return byDefault
}
