package model

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// WantedConfig has the namespace as the user has written it.
type WantedConfig struct {
	api.Config
	Need Need
	// Format is the extension by which the application parses the content, without its dot. It may be empty.
	Format string
	// IsPropertySource is true if Spring Cloud Alibaba turns the content into properties.
	IsPropertySource bool
	// WhyNotRefreshed is a sentence if the application does not listen to changes.
	WhyNotRefreshed string
	// GroupAdvice says how to set its group, if that is not the group of the client.
	GroupAdvice string
	// IsAsked is true for an entry of the files that the user has named.
	IsAsked bool
}

// Need is how much a client depends on a configuration.
type Need int

// The needs of a client.
const (
	Required Need = iota
	Optional      // the application names it, and starts without it
	Implicit      // the application tries several data ids that follow from its name
)

// FormatOf returns the extension of a data id, without its dot.
func FormatOf(dataID string) string { return strings.TrimPrefix(path.Ext(dataID), ".") }

// ConfigName is a configuration that prints as users know it.
type ConfigName api.Config

func (c ConfigName) String() string {
	return fmt.Sprintf("%q (group %s, namespace %s)", c.DataID, c.Group, cmp.Or(c.Namespace, api.DefaultNamespace))
}

// IsOfTests reports whether the configuration is test data of nacos-tck.
func (c ConfigName) IsOfTests() bool {
	return slices.ContainsFunc([]string{c.Namespace, c.Group, c.DataID}, redact.IsOfTests)
}
