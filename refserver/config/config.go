// Package config names the types of configurations that the methods of refserver.Server take and return.
package config

import "github.com/nacos-tck/nacos-tck/refserver/internal/config"

type (
	// Key identifies a configuration; refserver.Server.ConfigKey makes one.
	Key = config.Key
	// Config is a stored configuration.
	Config = config.Config
	// Gray is a beta or tagged variant of a configuration.
	Gray = config.Gray
	// Rule selects the clients that read a variant.
	Rule = config.Rule
	// Author is the user and the address that published a configuration.
	Author = config.Author
	// Publication is what refserver.Server.PutConfig publishes.
	Publication = config.Publication
	// ClientListener is one client's listener on one configuration.
	ClientListener = config.ClientListener
	// Settings are the quotas and sizes that server properties set; refserver.WithConfigSettings takes them.
	Settings = config.Settings
)

// The names of gray variants: that of a beta, and the prefix of the name of a tagged one.
const (
	Beta      = config.Beta
	TagPrefix = config.TagPrefix
)

// DefaultSettings returns the settings of a server without properties.
func DefaultSettings() Settings { return config.DefaultSettings() }
