package traffic

import (
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// item has what a step needs to build its request.
type item struct {
	client *Client
	kind   Kind
	api    *api.Version
	// first is the number of the first item of this kind and round, and index counts from there. No number is used twice.
	first, index int
	// variables fills the requests of a described kind. The answers to its steps add the ids that later steps need.
	variables operations.Variables
}

func (i item) name() string { return fmt.Sprintf("%s-%d", i.client.prefix, i.first+i.index) }

func (i item) withIndex(index int) item {
	i.index = index
	return i
}

// isNothing reports whether a step has no request for an item.
func isNothing(r api.Request) bool { return r.Payload == nil && r.Method == "" }

func onlyIf(applies func(item) bool, s step) step {
	return func(i item) api.Request {
		if !applies(i) {
			return api.Request{}
		}
		return s(i)
	}
}

func once(s step) step              { return onlyIf(func(i item) bool { return i.index == 0 }, s) }
func onceForEachWorker(s step) step { return onlyIf(func(i item) bool { return i.index < workers }, s) }

// unknownRequest is a type of payload that no server has.
type unknownRequest struct{ Name string }

func invalidRequest(i item) api.Request {
	if i.api == api.GRPC {
		return api.Request{Payload: unknownRequest{Name: i.name()}}
	}
	return api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: "/" + i.api.Name + "/" + i.name()}}
}

func (i item) config() api.Config { return api.Config{DataID: i.name()} }

func (i item) content() string { return strings.Repeat(i.name(), 8) }

func (i item) keys(checksum string) (keys []api.KnownConfig) {
	for n := range max(1, i.kind.row.perRequest) {
		keys = append(keys, api.KnownConfig{Config: i.withIndex(i.index + n).config(), MD5: checksum})
	}
	return keys
}

func getConfig(i item) api.Request       { return i.api.GetConfig(i.config()) }
func getSharedConfig(i item) api.Request { return getConfig(i.withIndex(0)) }
func publish(i item) api.Request         { return i.api.PublishConfig(i.config(), i.content()) }
func deleteConfig(i item) api.Request    { return i.api.DeleteConfig(i.config()) }

// publishAgain gives each worker its own configuration, because concurrent publications of a configuration can fail.
func publishAgain(i item) api.Request {
	return i.api.PublishConfig(i.withIndex(i.index%workers).config(), i.content())
}

func listen(begins bool) step {
	return func(i item) api.Request { return api.Listen(begins, i.keys("")...) }
}

func (i item) service() api.Service { return api.Service{Name: i.name()} }

// address returns a new loopback address with the port of the server, so that health checks reach no other program.
func (i item) address() api.Instance {
	_, text, _ := net.SplitHostPort(i.client.target.HTTP)
	port, _ := strconv.Atoi(text)
	number := i.first + i.index

	return api.Instance{Service: i.service(), IP: fmt.Sprintf("127.%d.%d.%d", 1+number>>16, number>>8&255, number&255), Port: port}
}

func (i item) instance() api.Instance {
	return i.address().With("clusterName", i.name()).With("metadata", i.metadata())
}

func (i item) metadata() string { return fmt.Sprintf(`{%q:%[1]q}`, i.name()) }

func deleteService(i item) api.Request { return i.api.DeleteService(i.service()) }
func listInstances(i item) api.Request { return i.api.ListInstances(i.service()) }
func register(i item) api.Request      { return i.api.Register(i.instance()) }
func deregister(i item) api.Request    { return i.api.Deregister(i.instance()) }

func subscribe(begins bool) step {
	return func(i item) api.Request { return api.Subscribe(i.service(), begins) }
}

// subscribeOverUDP names a socket that acknowledges no push. Nacos pushes only to the clients that it knows by their user agent.
func subscribeOverUDP(i item) api.Request {
	ip, port, _ := net.SplitHostPort(i.client.udp.LocalAddr().String())
	r := listInstances(i).With("clientIP", ip).With("udpPort", port)
	r.Header = map[string]string{"User-Agent": "Nacos-Java-Client:v1.4.8"}
	return r
}

// Nacos allows only 20 patterns, so only a shared pattern gives each item a watch.
func sharedPattern(i item) *wire.Text { return patternOf(i.client.prefix) }
func ownPattern(i item) *wire.Text    { return patternOf(i.name()) }

func patternOf(prefix string) *wire.Text {
	return new(wire.Text(api.DefaultNamespace + ">>" + api.DefaultGroup + ">>" + prefix + "-watched*"))
}

func watchServices(pattern func(item) *wire.Text, watchType wire.Text) step {
	return func(i item) api.Request {
		return api.Request{Payload: wire.NamingFuzzyWatchRequest{
			Request: wire.NewRequest(wire.ModuleNaming), Namespace: new(wire.Text(api.DefaultNamespace)), GroupKeyPattern: pattern(i),
			ReceivedGroupKeys: []*wire.Text{}, WatchType: &watchType, Initializing: true,
		}}
	}
}

func watchConfigs(pattern func(item) *wire.Text, watchType wire.Text) step {
	return func(i item) api.Request {
		return api.Request{Payload: wire.ConfigFuzzyWatchRequest{
			Request: wire.NewRequest(wire.ModuleConfig), GroupKeyPattern: pattern(i),
			ReceivedGroupKeys: []*wire.Text{}, WatchType: &watchType, Initializing: true,
		}}
	}
}

func acquireLock(i item) api.Request { return api.Lock(wire.LockAcquire, i.name(), time.Minute) }
func releaseLock(i item) api.Request { return api.Lock(wire.LockRelease, i.name(), time.Minute) }
