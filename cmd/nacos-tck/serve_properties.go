package main

import (
	"strings"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// propertyFlags are properties of configuration management.
type propertyFlags struct{ given []string }

func (f *propertyFlags) register(flags *pflag.FlagSet) {
	flags.StringArrayVar(&f.given, "property", nil, "set a property of configuration management: `name=value` ("+strings.Join(refserver.ConfigProperties(), ", ")+"); may be repeated")
}

func (f *propertyFlags) options() ([]refserver.Option, error) {
	settings := refserver.DefaultConfigSettings()
	for _, property := range f.given {
		name, value, ok := strings.Cut(property, "=")
		if !ok {
			return nil, exit.Usage("--property: expected name=value, found %q", property)
		}
		if err := settings.Set(name, value); err != nil {
			return nil, exit.Usage("--property: %w", err)
		}
	}
	return []refserver.Option{refserver.WithConfigSettings(settings)}, nil
}
