// Package golang is the adapter of nacos-sdk-go, the official Go client. nacos-tck has it built in. docs/reference/adapter-protocol.md describes the
// protocol that it speaks.
//
// clients/adapters/install copies this package and protocol.go of package adapter into a module that requires only the SDK. So the
// package must use nothing else.
//
// The SDK 1.x is another module with nearly the same API. For it, install removes "/v2" from the imports of the copy, and sets the build
// tag sdk1. So the module of nacos-tck does not require that SDK. What differs is in sdk1.go and sdk2.go.
package golang

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"

	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

// Serve runs the commands of in, and writes answers and events to out. It returns when in ends, and leaves its clients open: the
// process is expected to exit then.
func Serve(in io.Reader, out io.Writer) error {
	s := &session{out: out}
	s.send(adapter.Message{Type: adapter.TypeHello, Hello: hello()})
	commands := json.NewDecoder(in)
	for {
		var c adapter.Command
		err := commands.Decode(&c)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("expected a command in JSON: %w", err)
		}
		go s.answer(c)
	}
}

func hello() adapter.Hello {
	capabilities := append([]adapter.Capability{
		adapter.Naming, adapter.Config, adapter.Persistent, adapter.Clusters, adapter.Selection, adapter.Picking, adapter.EmptyProtection,
		adapter.DiskCache, adapter.Snapshot, adapter.AddressServer, adapter.Login, adapter.KeptArguments, adapter.AddressForms,
	}, capabilitiesOfVersion...)
	if _, err := processorTime(); err == nil {
		capabilities = append(capabilities, adapter.ProcessorTime)
	}
	return adapter.Hello{Protocol: adapter.Version, SDK: "nacos-sdk-go", Version: sdkVersion(), Capabilities: capabilities}
}

// revision names the commit of a checkout of the SDK. clients/adapters/install sets it through the linker.
var revision string

// sdkVersion does not give a checkout the version that it replaces, because all checkouts would then have the same name.
func sdkVersion() string {
	if revision != "" {
		return revision
	}

	build, ok := debug.ReadBuildInfo()
	if !ok {
		return "unknown"
	}

	for _, module := range build.Deps {
		if module.Path != "github.com/nacos-group/nacos-sdk-go/v2" {
			continue
		}
		if module.Replace != nil {
			return module.Replace.Path
		}
		return strings.TrimPrefix(module.Version, "v")
	}
	return "unknown"
}

// session is the state of one adapter process.
type session struct {
	writing sync.Mutex
	out     io.Writer
	clients sync.Map // of client, by name
}

// client is a naming or configuration client of the SDK.
type client interface {
	// do returns the result of a command, or errors.ErrUnsupported.
	do(c adapter.Command) (adapter.Message, error)
}

func (s *session) send(m adapter.Message) {
	line, err := json.Marshal(m)
	if err != nil {
		panic(err) // only a weight that is not a number has no JSON, and the SDK reads weights from JSON
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	fmt.Fprintf(s.out, "%s%s\n", adapter.Marker, line)
}

func (s *session) answer(c adapter.Command) {
	result, err := s.do(c)
	if errors.Is(err, errors.ErrUnsupported) {
		result = adapter.Message{Unsupported: true}
	} else if err != nil {
		result = adapter.Message{Error: describe(err)}
	}
	result.Type = adapter.TypeAnswer
	result.ID = c.ID
	s.send(result)
}

func (s *session) do(c adapter.Command) (adapter.Message, error) {
	switch c.Op {
	case adapter.OpPing:
		return adapter.Message{}, nil
	case adapter.OpCPUTime:
		used, err := processorTime()
		return adapter.Message{Millis: float64(used.Milliseconds())}, err
	case adapter.OpCreate:
		return adapter.Message{}, s.create(c)
	}
	found, ok := s.clients.Load(c.Client)
	if !ok {
		return adapter.Message{}, fmt.Errorf("there is no client %q", c.Client)
	}
	return found.(client).do(c)
}

func (s *session) create(c adapter.Command) error {
	param, err := settings(c)
	if err != nil {
		return err
	}
	newClient := newNamingClient
	if c.Kind == adapter.Config {
		newClient = newConfigClient
	}
	created, err := newClient(s, param)
	if err != nil {
		return err
	}
	s.clients.Store(c.Client, created)
	return nil
}

func settings(c adapter.Command) (vo.NacosClientParam, error) {
	config := constant.NewClientConfig()
	config.Endpoint = c.AddressServer
	config.NamespaceId = c.Namespace
	config.Username = c.Username
	config.Password = c.Password
	config.CacheDir = c.CacheDir
	config.LogDir = filepath.Join(os.Getenv(adapter.HomeVariable), "logs")
	if c.EmptyProtection != nil {
		config.UpdateCacheWhenEmpty = !*c.EmptyProtection
	}
	if c.LoadCacheAtStart != nil {
		config.NotLoadCacheAtStart = !*c.LoadCacheAtStart
	}
	param := vo.NacosClientParam{ClientConfig: config}
	for _, server := range c.Servers {
		// The SDK takes the port apart from the rest of the address, which can begin with a scheme.
		colon := strings.LastIndex(server, ":")
		port, err := strconv.ParseUint(server[colon+1:], 10, 16)
		if err != nil || colon < 0 {
			return param, fmt.Errorf("expected an address that ends with a port, found %q", server)
		}

		address := constant.NewServerConfig(server[:colon], port)
		address.ContextPath = cmp.Or(c.ContextPath, address.ContextPath)
		param.ServerConfigs = append(param.ServerConfigs, *address)
	}
	return param, nil
}

// notify is the body of every listener.
func (s *session) notify(c adapter.Command, event adapter.Message) {
	event.Type = adapter.TypeEvent
	event.Listener = c.Listener
	s.send(event)
	if c.Behaviour == adapter.Calls {
		returned := adapter.Message{Type: adapter.TypeReturned, Listener: c.Listener}
		if _, err := s.do(*c.Call); err != nil {
			returned.Error = describe(err)
		}
		s.send(returned)
	}
}

// written is the result of a write, which the SDK reports with a flag and an error.
func written(ok bool, err error) (adapter.Message, error) {
	if err == nil && !ok {
		err = errors.New("the SDK returned false")
	}
	return adapter.Message{}, err
}

// describe returns a text that is not empty: the SDK repeats the server's message, which may be.
func describe(err error) string {
	return cmp.Or(err.Error(), "the SDK returned an error without a text")
}
