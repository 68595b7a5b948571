package accounts

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// Shipped returns the settings with the default switches of a line.
//
// Deprecated: use LineDefaults.
func (s Settings) Shipped(b behaviour.Auth) Settings { return s.LineDefaults(b) }
