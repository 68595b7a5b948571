package seed

// Inventory lists the clients that a server has shown. Nodes and persistent instances are no clients.
type Inventory struct {
	Hosts []ClientHost `yaml:"hosts,omitempty"`
	// Subscriptions counts those of all hosts.
	Subscriptions int `yaml:"subscriptions,omitempty"`
	// Services and Configs say for how many the subscribers and the listeners were read.
	Services Sample `yaml:"services"`
	Configs  Sample `yaml:"configs"`
}

// Sample is a part of a number of items.
type Sample struct {
	Read int `yaml:"read"`
	Of   int `yaml:"of"`
}

// ClientHost is all clients with one IP address and one protocol. Servers do not show more of a listener than its IP address.
type ClientHost struct {
	Address string `yaml:"address" json:"address"`
	// Protocol is grpc or http.
	Protocol string `yaml:"protocol" json:"protocol"`
	// Count is the smallest number of clients that explains the connections, ports and subscriptions.
	Count int `yaml:"count" json:"count"`
	// Applications and Versions are as the clients report them. Providers and listeners over HTTP report neither.
	Applications []string `yaml:"applications,omitempty" json:"applications,omitempty"`
	Versions     []string `yaml:"versions,omitempty" json:"versions,omitempty"`
	// Ports are those of the ephemeral instances at the address.
	Ports []int `yaml:"ports,omitempty" json:"ports,omitempty"`
	// Provides and Subscribes have services, and Listens has configurations, each as namespace/group@@name.
	Provides   []string `yaml:"provides,omitempty" json:"provides,omitempty"`
	Subscribes []string `yaml:"subscribes,omitempty" json:"subscribes,omitempty"`
	Listens    []string `yaml:"listens,omitempty" json:"listens,omitempty"`
}
