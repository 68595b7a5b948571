// Package model describes the Nacos clients that doctor imitates. Flags or the files of an application fill in these values.
package model

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Client is what a Nacos client connects to and asks for. An application can have two, for services and for configurations.
type Client struct {
	Address fixtures.Address
	// WrittenAddress is the address as the user wrote it, before a default port was added.
	WrittenAddress string
	// ClientVersion is the version of the Java client, or empty.
	ClientVersion string
	// Namespace is where to read if there are no services and configurations.
	Namespace string
	Services  []WantedService
	Configs   []WantedConfig
	// LoginDefects say why the client cannot log in although its account is right.
	LoginDefects []libraries.Defect
	// AccountSettings say where the user and the password are set.
	AccountSettings string
	// LateAccountAdvice is set if the files have an account that Spring reads only after the client has started.
	LateAccountAdvice string
	Doubts            []Doubt
	// Library is empty for the clients of Spring Cloud and of Dubbo.
	Library Library
	// Mapping is empty unless the client belongs to Seata.
	Mapping SeataMapping
}

// AskFor adds the service that the user has named, which may be that of the application itself.
func (c *Client) AskFor(s api.Service, nameAdvice string) {
	for i, known := range c.Services {
		if known.Service == s {
			c.Services[i].IsAsked = true
			return
		}
	}
	c.Services = append(c.Services, WantedService{Service: s, NameAdvice: nameAdvice})
}

// Flags are the values that the user has named. They replace the values in the files of an application.
type Flags struct {
	Address fixtures.Address
	// Client is the version of the Java client, or empty.
	Client  string
	Service api.Service
	Config  api.Config
}

// ClientOfFlags returns the client that the flags describe without an application.
func ClientOfFlags(o Flags) Client {
	c := Client{Address: o.Address, ClientVersion: o.Client, Namespace: o.Service.Namespace, AccountSettings: "here --user and --password"}
	c.WrittenAddress = o.Address.URL
	c.AddLoginDefects(o.Address.URL, true)
	if o.Service.Name != "" {
		c.Services = []WantedService{{Service: WithDefaults(o.Service)}}
	}
	if o.Config.DataID != "" {
		o.Config.Group = cmp.Or(o.Config.Group, api.DefaultGroup)
		c.Configs = []WantedConfig{{Config: o.Config, Format: FormatOf(o.Config.DataID)}}
	}
	return c
}

// Server returns where a client connects, for people.
func (c Client) Server() string { return cmp.Or(c.Address.URL, "an unknown server") }

// MayUseServices is false for a client that only reads configurations.
func (c Client) MayUseServices() bool {
	return len(c.Services) > 0 || (len(c.Configs) == 0 && c.Library != BootConfigs)
}

// Probe names a service and a configuration that do not exist.
const Probe = "nacos-tck-probe"
