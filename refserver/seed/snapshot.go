package seed

import (
	"fmt"
	"slices"
	"strings"
)

// Snapshot describes a seed that was read from a running server. Servers do not apply it.
type Snapshot struct {
	// Time is when the reading began, as in RFC 3339.
	Time string `yaml:"time"`
	// Format is 2. A file without it lacks the fingerprints of passwords, rows with the tenant "public", and three switches.
	Format int `yaml:"format,omitempty"`
	// Contents is true if the file has contents, hashes of passwords, and the passwords of health checks.
	Contents bool `yaml:"contents,omitempty"`
	// AIRegistry counts the configurations and services of the AI registry, which were left out.
	AIRegistry int `yaml:"aiRegistry,omitempty"`
	// Nodes were all read. The items of the seed are those of the first.
	Nodes []Node `yaml:"nodes,omitempty"`
	// Storage is "embedded" or "external", or empty if the first node did not show where it keeps its configurations.
	Storage string `yaml:"storage,omitempty"`
	// Mode is "standalone" or "cluster", or empty if the first node did not show how it was started.
	Mode string `yaml:"mode,omitempty"`
	// DataKeys is true if the data keys of encrypted configurations were read. Without it, a configuration may have had one.
	DataKeys bool `yaml:"dataKeys,omitempty"`
	// OnlyNamespaces are the namespaces that were read, if there may be others.
	OnlyNamespaces []string `yaml:"onlyNamespaces,omitempty"`
	// Anonymous says for some reads whether a request without a login is "allowed" or "refused".
	Anonymous     map[string]string `yaml:"anonymous,omitempty"`
	Clients       []Clients         `yaml:"clients,omitempty"`
	Unread        []Unread          `yaml:"unread,omitempty"`
	Disagreements []Disagreement    `yaml:"disagreements,omitempty"`
	// Inventory is nil unless the clients were read. Clients has only their numbers.
	Inventory *Inventory `yaml:"inventory,omitempty"`
	// ClientAPIs is empty unless the items were also read as clients read them. Mismatches are the result of that.
	ClientAPIs []ClientAPI `yaml:"clientAPIs,omitempty"`
	Mismatches []Mismatch  `yaml:"mismatches,omitempty"`
	// Replaced is empty unless the file is the backup of a restore. Such a file has only these items, and parts of their services.
	Replaced []Replaced `yaml:"replaced,omitempty"`
}

// Replaced is an item that a restore has saved before it overwrote or deleted that item.
type Replaced struct {
	Kind      string `yaml:"kind"`
	Namespace string `yaml:"namespace,omitempty"`
	Name      string `yaml:"name"`
	Member    string `yaml:"member,omitempty"`
	// Deleted is true if the restore was about to delete the item. Otherwise, Written has the new values that are not defaults.
	Deleted bool              `yaml:"deleted,omitempty"`
	Written map[string]string `yaml:"written,omitempty"`
}

// Node is a server that was read.
type Node struct {
	Address string `yaml:"address"`
	Version string `yaml:"version,omitempty"`
}

// Clients counts the gRPC connections, or the subscribers over UDP, that report the same version.
type Clients struct {
	Version  string `yaml:"version"`
	Protocol string `yaml:"protocol"`
	Count    int    `yaml:"count"`
}

// Unread is a part of the state that a node did not show.
type Unread struct {
	// Part is a key of the seed, such as services, or clients.
	Part string `yaml:"part" json:"part"`
	// Namespace and Name are empty for all. Node is empty for the first one.
	Namespace string `yaml:"namespace,omitempty" json:"namespace,omitempty"`
	Name      string `yaml:"name,omitempty" json:"name,omitempty"`
	Node      string `yaml:"node,omitempty" json:"node,omitempty"`
	// Cause is forbidden, unsupported or failed.
	Cause  string `yaml:"cause" json:"cause"`
	Answer string `yaml:"answer,omitempty" json:"answer,omitempty"`
}

// Disagreement is an item that a node does not have like the first one.
type Disagreement struct {
	Kind      string `yaml:"kind" json:"kind"`
	Namespace string `yaml:"namespace,omitempty" json:"namespace,omitempty"`
	Name      string `yaml:"name" json:"name"`
	Member    string `yaml:"member,omitempty" json:"member,omitempty"`
	Node      string `yaml:"node" json:"node"`
	// How is missing, changed or new, seen from the first node.
	How    string `yaml:"how" json:"how"`
	Detail string `yaml:"detail,omitempty" json:"detail,omitempty"`
	// HasOtherHealth and HasOtherValues say how an instance differs. Its values are the weight, the metadata and whether it is enabled.
	HasOtherHealth bool `yaml:"otherHealth,omitempty" json:"otherHealth,omitempty"`
	HasOtherValues bool `yaml:"otherValues,omitempty" json:"otherValues,omitempty"`
}

// noPassword has the form of a bcrypt hash, but no password has it.
var noPassword = "$2a$04$" + strings.Repeat(".", 53)

// Applicable returns what a server can apply of a snapshot without contents, and a sentence about each kind that it lacks.
// Configurations that have only a hash are left out, and users get a hash that no password has.
func (s Seed) Applicable() (applicable Seed, lacks []string) {
	applicable = s
	applicable.Configs = nil
	applicable.configPaths = map[string]string{}
	for i, c := range s.Configs {
		if c.ContentHash == "" {
			applicable.configPaths[fmt.Sprintf("configs[%d]", len(applicable.Configs))] = fmt.Sprintf("configs[%d]", i)
			applicable.Configs = append(applicable.Configs, c)
		}
	}
	if left := len(s.Configs) - len(applicable.Configs); left > 0 {
		lacks = append(lacks, fmt.Sprintf("Configurations that have only a hash are left out (%d): take the snapshot with --contents.", left))
	}
	if slices.ContainsFunc(applicable.Configs, func(c Config) bool { return c.Beta+c.Tag != "" && c.EncryptedDataKey != "" }) {
		lacks = append(lacks, "Betas and tag variants lose their data keys, as on servers with embedded storage.")
	}
	locked := 0
	applicable.Users = slices.Clone(s.Users)
	for i, u := range s.Users {
		if s.Snapshot != nil && u.Password+u.PasswordHash == "" {
			applicable.Users[i].PasswordHash = noPassword
			locked++
		}
	}
	if locked > 0 {
		lacks = append(lacks, fmt.Sprintf("Users without a password cannot log in (%d).", locked))
	}
	if s.Snapshot != nil && len(s.Services) > 0 {
		lacks = append(lacks, "This is a copy of a real server, so it checks no instance: persistent ones keep their health.")
	}
	return applicable, lacks
}
