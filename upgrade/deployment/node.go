// Package deployment computes the settings that a Nacos server will really use.
//
// A Node has the inputs of one server, from a folder, a Compose file or a Kubernetes manifest. Node.At applies a release to them, and
// returns a Server with the value of each setting and the five Facts. Reading starts nothing, fetches nothing, and does not use the
// environment of this process. No error quotes a file, because the files have secrets.
//
// The plan, the runbook and the rehearsal read this model, and never the lines of a file.
package deployment

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// Files below the folder of a server.
const (
	MainFile    = "conf/application.properties"
	membersFile = "conf/cluster.conf"
)

// Node has what one server starts with, whichever release it is.
type Node struct {
	// Name is the name of the service or workload, and Image its image. Both are empty for a folder.
	Name, Image string
	Definition  Definition
	// IsBuilt is true if Image is the base of a Dockerfile.
	IsBuilt bool
	// IsContainer is true if the start script of the official images turns the variables into a command line.
	IsContainer bool
	Variables   map[string]Variable
	// Arguments are the words of Java's command line outside a container. With HasAllArguments, they and the variables are complete.
	Arguments       []string
	HasAllArguments bool
	// Mode and Storage are what was seen of the server. They count where its command line is not known.
	Mode, Storage string

	// Exposures are the ways in which others reach the ports of a container.
	Exposures []Exposure
	Probes    []Probe
	// SharesNetwork is true if another program can answer a probe, such as a second container of the pod.
	SharesNetwork bool
	// HasOwnStart is true for a container with another command, start script or image than the official ones.
	HasOwnStart bool
	// Hidden has what covers some files of the image, by their paths below the folder of the server.
	Hidden map[string]Mount
	// UnreadCustom names the source of init.d/custom.properties if that file is mounted from a place that could not be read.
	UnreadCustom string
	// LosesData and LosesRaftData are true for a container without a lasting volume for the files of Derby, and of Raft.
	LosesData, LosesRaftData bool
	// KeepsFilesAtStop is true if the data can be copied out of the stopped container.
	KeepsFilesAtStop bool
	// UnknownVolumes names the volumes that may have the data, or is empty.
	UnknownVolumes string
	// Folders says where this machine has the folders data, logs and plugins of the server.
	Folders map[string]string
	// OtherFiles may have settings, and were not read.
	OtherFiles []string

	files     map[string]layer
	userFiles map[string]userFile
	// published has the outer ports of all services of a Compose project.
	published map[Address]int
	// restrictions and memoryLimit are from the definition of a container. The limit is in bytes, or 0.
	restrictions []string
	memoryLimit  float64
	// unknownParts can stop the server in ways that the model does not know.
	unknownParts     []string
	runsScriptWithSh bool
	// java is the version of Java outside a container, or 0.
	java int
	// keepsName and keepsIP say whether a new container has the host name and the IP address of the old one.
	keepsName, keepsIP bool
	// members is the text of membersFile.
	members       string
	hasPeerFinder bool
	// moreVariables names the sources of further variables that could not be read.
	moreVariables []string
	// hasUnreadEnvironment is true if a running container would show some of these variables.
	hasUnreadEnvironment bool
	// ignoresUnread is true for the result of AsRead.
	ignoresUnread bool
	// hostFiles are the paths on this machine from which the node has settings.
	hostFiles []string

	// corrections override the files, and removed has the canonical names that no longer count.
	corrections []layer
	removed     map[string]bool
}

// Variable is a variable in the environment of a server.
type Variable struct {
	Text, File string
	// IsImplicit is true if Kubernetes sets the variable for a Service.
	IsImplicit bool
	// isSecret is true for a value from a Secret.
	isSecret bool
}

// Exposure is the published ports of a container, or the ports of a Service.
type Exposure struct {
	Name string
	// Kind is the same for the exposures that the same clients can reach.
	Kind string
	// Ports has the outer ports for each port of the container. An outer port of 0 is random, or not known.
	Ports map[int][]int
	// Interface is an address with a colon, if Compose publishes a port only there.
	Interface string
}

// NewNode returns a node without settings.
func NewNode() *Node {
	return &Node{
		Variables: map[string]Variable{}, Folders: map[string]string{}, Hidden: map[string]Mount{},
		files: map[string]layer{}, userFiles: map[string]userFile{},
	}
}

// AddFile adds a file of settings with its path below the folder of the server. It replaces an earlier file with that path.
func (n *Node) AddFile(name, content string) error {
	text, err := decode(name, content)
	if name == membersFile && err == nil {
		n.members = text + "\n" // an empty file is a sign of a cluster too
		return nil
	}

	l := layer{origin: FromFile, place: name}
	if err == nil {
		err = l.parse(text)
	}
	if err != nil {
		n.addUnknownFile(name, name+", which has a wrong syntax")
		return fmt.Errorf("expected properties in %s, found other text: check its encoding and its backslashes", name)
	}

	n.files[name] = l
	n.userFiles[name] = userFile{name: name, content: text}
	return nil
}

func (l *layer) parse(text string) (err error) {
	if path.Ext(l.place) == ".properties" {
		l.properties, err = spring.ParseProperties(l.place, text+"\n")
		return err
	}

	documents, err := spring.ParseYAML(l.place, text)
	if len(documents) > 0 {
		l.properties = documents[0]
	}
	if len(documents) > 1 {
		l.doubt = "the further documents of " + l.place
	}
	return err
}

// addUnknownFile records that the server gets a file whose content is not known.
func (n *Node) addUnknownFile(name, source string) {
	if name == membersFile {
		n.members = unknown(source)
		return
	}
	n.files[name] = layer{origin: FromFile, place: name, doubt: source}
}

// With returns a copy of the node with further properties. place is what their values name as their file.
func (n *Node) With(place string, properties spring.Properties) *Node {
	changed := *n
	changed.corrections = append([]layer{{origin: FromFile, place: place, properties: properties}}, n.corrections...)
	return &changed
}

// Without returns a copy of the node whose files and options lack a property.
func (n *Node) Without(name string) *Node {
	changed := *n
	changed.removed = map[string]bool{spring.Canonical(name): true}
	maps.Copy(changed.removed, n.removed)
	return &changed
}

// AsRead returns a copy of the node whose unread sources count as empty.
func (n *Node) AsRead() *Node {
	changed := *n
	changed.moreVariables = nil
	changed.ignoresUnread = true
	return &changed
}

var imageTag = regexp.MustCompile(`^[^@]*:v?(\d+(?:\.\d+){1,3})[^/]*$`)

// Version returns the version in the tag of the image, or "".
func (n *Node) Version() string {
	if found := imageTag.FindStringSubmatch(n.Image); found != nil {
		return found[1]
	}
	return ""
}

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

func decode(name, content string) (string, error) {
	text, err := spring.Decode(name, []byte(content))
	return lineEnds.Replace(text), err
}

// KnownImage returns the image in the definition, or "" if a part of its name is not known.
func (n *Node) KnownImage() string {
	if isUnknown(n.Definition.Image) {
		return ""
	}
	return n.Definition.Image
}

var imageVersion = regexp.MustCompile(`^([^@]+?)(?::[^/@]*?(-slim)?)?(?:@.*)?$`)

// ImageOf returns the image of another version in the same repository, or else the official image.
func ImageOf(image, version string) string {
	found := imageVersion.FindStringSubmatch(image)
	if found == nil || isUnknown(image) {
		return "nacos/nacos-server:v" + version
	}
	return found[1] + ":v" + version + found[2]
}
