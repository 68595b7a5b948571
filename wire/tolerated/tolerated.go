// Package tolerated says which changes of the messages of Nacos each official SDK tolerates, and which break it.
//
// The program clients/adapters/measure finds that out with the real SDKs, and writes measured.yaml. Do not edit that file: run
// `make client-tolerance`. The table of clients is judged by it, so that users need no SDK.
package tolerated

import (
	"bytes"
	_ "embed"
	"fmt"
	"slices"
	"sync"

	"go.yaml.in/yaml/v4"
)

// SDK has the results of those versions of an SDK that behave alike.
type SDK struct {
	// Language is the name of its adapter.
	Language string   `yaml:"language"`
	Versions []string `yaml:"versions,flow"`
	// Messages lacks the messages that the SDK never gets or never uses.
	Messages map[Message]Properties `yaml:"messages"`
}

// Message is an answer or a push in one situation. What an SDK needs of it depends on what the application does.
type Message string

// The messages.
const (
	ServerCheck  Message = "server check"
	SetupAck     Message = "acknowledgement of the set-up"
	Registration Message = "registration"
	// KeepAlive is the answer to a health check or to a heartbeat.
	KeepAlive Message = "keep-alive"
	Discovery Message = "discovery"
	Query     Message = "query without a subscription"

	// Subscription and Push are the properties around a list. SubscribedList is the list in both, because servers write it with one
	// function, and because SDKs compare each list with the list before.
	Subscription   Message = "subscription"
	Push           Message = "push"
	SubscribedList Message = "list of a subscriber"
	// EmptySubscription is the whole answer for a service without instances.
	EmptySubscription Message = "subscription without instances"
	// LastList has only the instances of the list that says that the last instance has left.
	LastList Message = "list after the last instance"

	Publication     Message = "publication"
	Config          Message = "configuration"
	MissingConfig   Message = "missing configuration"
	ListenedConfig  Message = "configuration of a listener"
	ListenUnchanged Message = "listening without a change"
	ListenChanged   Message = "listening with a change"
	Notification    Message = "notification"

	Login Message = "login"
	// Unasked has payload types in place of properties. The server sends them on the stream, although the SDK expects none of them.
	Unasked Message = "message that was not asked for"
)

// These names stand in place of a path.
const (
	// Status is the status of an answer over HTTP.
	Status = "(status)"
	// UnknownType stands for all payload types that Nacos does not have.
	UnknownType = "UnknownRequest"
)

// Properties has paths as keys, such as serviceInfo.hosts.port. A path leads through arrays to each of their items.
type Properties map[string]Property

// Property says what was tried with a property, and what came of it. Each form of Changes was tried.
type Property struct {
	// Sent is the form in which Nacos sends it.
	Sent Form `yaml:"sent"`
	// Value is what Nacos sends in a property that reports an outcome, and Values are those that were tried in its place. The last
	// value stands for all others.
	Value  string   `yaml:"value,omitempty"`
	Values []string `yaml:"values,omitempty"`

	Breaks []Form `yaml:"breaks,omitempty"`
	// Undecided has the forms whose trials have not agreed.
	Undecided []Form `yaml:"undecided,omitempty"`
}

// MarshalYAML writes the property on one line.
func (p Property) MarshalYAML() (any, error) {
	type fields Property

	var node yaml.Node
	err := node.Encode(fields(p))
	node.Style = yaml.FlowStyle
	return &node, err
}

// Tolerates reports whether the SDK is known to work with the form.
func (p Property) Tolerates(f Form) bool {
	return !slices.Contains(p.Breaks, f) && !slices.Contains(p.Undecided, f)
}

//go:embed measured.yaml
var measured []byte

// Measured returns the stored results. They must not be changed.
var Measured = sync.OnceValue(func() []SDK {
	all, err := Read(measured)
	if err != nil {
		panic(err) // a test reads the file
	}
	return all
})

// Read parses a file that Write has made.
func Read(file []byte) (all []SDK, err error) {
	if err := yaml.Unmarshal(file, &all); err != nil {
		return nil, fmt.Errorf("expected the results of clients/adapters/measure: %w", err)
	}
	return all, nil
}

const header = `# What the official SDKs tolerate. Written by "make client-tolerance"; do not edit.
#
# Each line is a property of a message, with the form in which Nacos sends it. It was changed to each other form, one at a time: absent,
# null, text, quoted ("8080"), integer, fraction (8080.0), exponent (8.08e+03), boolean and collection ({}, or [] for an object).
# The forms in "breaks" have kept the application from its task twice. It has worked with all forms that are not listed.
`

// Write returns the file with the results.
func Write(all []SDK) ([]byte, error) {
	file := bytes.NewBufferString(header)
	text, err := yaml.Dump(all, yaml.WithIndent(2), yaml.WithLineWidth(-1))
	file.Write(text)
	return file.Bytes(), err
}
