// Package seed has the state of a server as plain data: namespaces, services, configurations, users, roles, permissions,
// capacities and switches. It reads and writes them as YAML.
//
// A seed adds or replaces items; other items stay. Omitted fields get their defaults: an existing configuration loses its tags if
// the seed has none for it. Applying a seed again changes nothing.
//
// Generated ids, times, authors and history are not part of a seed.
package seed

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// Seed is a state, or part of one.
type Seed struct {
	// Snapshot is nil unless the seed was read from a running server.
	Snapshot *Snapshot `yaml:"snapshot,omitempty"`

	Namespaces  []Namespace  `yaml:"namespaces,omitempty"`
	Services    []Service    `yaml:"services,omitempty"`
	Configs     []Config     `yaml:"configs,omitempty"`
	Users       []User       `yaml:"users,omitempty"`
	Roles       []Role       `yaml:"roles,omitempty"`
	Permissions []Permission `yaml:"permissions,omitempty"`
	Capacities  []Capacity   `yaml:"capacities,omitempty"`
	Switches    []Switch     `yaml:"switches,omitempty"`

	positions yamlfile.Positions
	// configPaths has the paths in the file, after configurations were left out.
	configPaths map[string]string
}

// Position returns the file and line of the item at a path such as users[0], for messages.
func (s Seed) Position(path string) string { return s.positions.Of(cmp.Or(s.configPaths[path], path)) }

// IsZero reports whether the seed is empty.
func (s Seed) IsZero() bool {
	return len(s.Namespaces)+len(s.Services)+len(s.Configs)+len(s.Users)+len(s.Roles)+len(s.Permissions)+
		len(s.Capacities)+len(s.Switches) == 0
}

// Namespace is a namespace. Services and configurations can also use namespaces that do not exist.
type Namespace struct {
	ID          string  `yaml:"id"`
	Name        string  `yaml:"name"`
	Description *string `yaml:"description,omitempty"`
}

// Service is a service with its instances. If it has only names and instances, registering the instances creates it. Otherwise it
// is created first, as operators do.
type Service struct {
	// Namespace and Group default to those of the line.
	Namespace string `yaml:"namespace,omitempty"`
	Group     string `yaml:"group,omitempty"`
	Name      string `yaml:"name"`
	// Ephemeral instances become unhealthy and are removed unless clients send beats for them. To add instances whose beats the
	// server sends, use refserver.Server.Register. Persistent instances stay until they are deregistered.
	Ephemeral        bool              `yaml:"ephemeral,omitempty"`
	ProtectThreshold float32           `yaml:"protectThreshold,omitempty"`
	Metadata         map[string]string `yaml:"metadata,omitempty"`
	Selector         *Selector         `yaml:"selector,omitempty"`
	Clusters         []Cluster         `yaml:"clusters,omitempty"`
	Instances        []Instance        `yaml:"instances,omitempty"`
	// InstanceMetadata has settings of operators for instances, on lines that store them separately.
	InstanceMetadata []InstanceMetadata `yaml:"instanceMetadata,omitempty"`
	// EphemeralInstances counts, in a snapshot, the healthy ones that a service of 1.x has beside persistent ones. It is not applied.
	EphemeralInstances int `yaml:"ephemeralInstances,omitempty"`
	// EphemeralBeside has these instances. They are not applied either.
	EphemeralBeside []Instance `yaml:"ephemeralBeside,omitempty"`
}

// Selector selects instances by labels.
type Selector struct {
	// Type is none or label.
	Type       string `yaml:"type"`
	Expression string `yaml:"expression,omitempty"`
}

// Cluster configures the health check of the persistent instances in a cluster.
type Cluster struct {
	Name    string  `yaml:"name"`
	Checker Checker `yaml:"checker"`
	// CheckPort is 80 by default. It is used only if UseInstancePort, by default true, is false.
	CheckPort       *int              `yaml:"checkPort,omitempty"`
	UseInstancePort *bool             `yaml:"useInstancePort,omitempty"`
	Metadata        map[string]string `yaml:"metadata,omitempty"`
}

// Checker is a type of health check with its settings.
type Checker struct {
	// Type is TCP, HTTP, MYSQL or NONE. With NONE, instances keep their health.
	Type string `yaml:"type"`
	// Path, Headers and ExpectedCode are for HTTP. The default code is 200.
	Path         string `yaml:"path,omitempty"`
	Headers      string `yaml:"headers,omitempty"`
	ExpectedCode *int   `yaml:"expectedCode,omitempty"`
	// User, Password and Command are for MYSQL.
	User     *string `yaml:"user,omitempty"`
	Password *string `yaml:"password,omitempty"`
	Command  *string `yaml:"command,omitempty"`
}

// Instance is an instance of a service.
type Instance struct {
	IP   string `yaml:"ip"`
	Port int    `yaml:"port"`
	// The defaults are the default cluster of the line, weight 1, healthy and enabled. Existing instances keep their health.
	Cluster string   `yaml:"cluster,omitempty"`
	Weight  *float64 `yaml:"weight,omitempty"`
	Healthy *bool    `yaml:"healthy,omitempty"`
	Enabled *bool    `yaml:"enabled,omitempty"`
	// App is the application. The default is that of the line.
	App      *string           `yaml:"app,omitempty"`
	Metadata map[string]string `yaml:"metadata,omitempty"`
	// Nulls are the metadata keys with the value null.
	Nulls []string `yaml:"nulls,omitempty"`
	// ID is generated by default.
	ID *string `yaml:"id,omitempty"`
}

// InstanceMetadata has the settings of operators for an instance.
type InstanceMetadata struct {
	IP       string            `yaml:"ip"`
	Port     int               `yaml:"port"`
	Cluster  string            `yaml:"cluster,omitempty"`
	Weight   *float64          `yaml:"weight,omitempty"`
	Enabled  *bool             `yaml:"enabled,omitempty"`
	Metadata map[string]string `yaml:"metadata,omitempty"`
}

// Config is a configuration or, with Beta or Tag, a variant of one. A variant has only a content, a data key and AppName.
type Config struct {
	// Namespace and Group default to those of the line.
	Namespace string `yaml:"namespace,omitempty"`
	Group     string `yaml:"group,omitempty"`
	DataID    string `yaml:"dataId"`
	// TenantPublic is true for a row with the tenant "public", which releases before 3.0 keep apart from the default namespace.
	TenantPublic bool `yaml:"tenantPublic,omitempty"`
	// Beta has the addresses of the clients that read this variant, separated by commas. Tag is the tag of these clients.
	Beta string `yaml:"beta,omitempty"`
	Tag  string `yaml:"tag,omitempty"`
	// Type is a configuration type of the line, by default text. Imported configurations can have an empty type.
	Type    *string  `yaml:"type,omitempty"`
	Tags    []string `yaml:"tags,omitempty"`
	AppName string   `yaml:"appName,omitempty"`
	Desc    *string  `yaml:"desc,omitempty"`
	Use     *string  `yaml:"use,omitempty"`
	Effect  *string  `yaml:"effect,omitempty"`
	Schema  *string  `yaml:"schema,omitempty"`
	// EncryptedDataKey is what clients need to decrypt Content. The reference server drops that of a variant, as embedded storage does.
	EncryptedDataKey string `yaml:"encryptedDataKey,omitempty"`
	// EncryptedDataKeyHash replaces EncryptedDataKey in a snapshot without contents, in the form of ContentHash.
	EncryptedDataKeyHash string `yaml:"encryptedDataKeyHash,omitempty"`
	// Decrypted is true in a snapshot if the server stores the content encrypted, and has shown its plain text. It is not applied.
	Decrypted bool   `yaml:"decrypted,omitempty"`
	Content   string `yaml:"content"`
	// ContentHash replaces Content in a snapshot without contents: "sha256:" and the hexadecimal digits.
	ContentHash string `yaml:"contentHash,omitempty"`
}

// User is a user. An existing user keeps the stored hash if it matches Password.
type User struct {
	Name string `yaml:"name"`
	// Set either Password, in clear text, or PasswordHash, its bcrypt hash. A snapshot can lack both.
	Password     string `yaml:"password,omitempty"`
	PasswordHash string `yaml:"passwordHash,omitempty"`
	// PasswordFingerprint replaces PasswordHash in a snapshot without contents, in the form of Config.ContentHash. It is not applied.
	PasswordFingerprint string `yaml:"passwordFingerprint,omitempty"`
}

// Role assigns a role to a user.
type Role struct {
	Role string `yaml:"role"`
	User string `yaml:"user"`
}

// Permission allows a role to act on resources.
type Permission struct {
	Role string `yaml:"role"`
	// Resource is a pattern such as dev:*:*, Action is r, w or rw. The pattern for the default namespace is :*:* or, since
	// 3.0, also public:*:*.
	Resource string `yaml:"resource"`
	Action   string `yaml:"action"`
}

// Capacity limits the number of configurations and their size in bytes: in a namespace, in a group of the default namespace
// or, with neither, in the whole server. 0 stands for the default.
type Capacity struct {
	Namespace    string `yaml:"namespace,omitempty"`
	Group        string `yaml:"group,omitempty"`
	Quota        int    `yaml:"quota,omitempty"`
	MaxSize      int    `yaml:"maxSize,omitempty"`
	MaxAggrCount int    `yaml:"maxAggrCount,omitempty"`
	MaxAggrSize  int    `yaml:"maxAggrSize,omitempty"`
}

// Switch is a setting of naming that operators change at run time.
type Switch struct {
	Entry string `yaml:"entry"`
	Value string `yaml:"value"`
}
