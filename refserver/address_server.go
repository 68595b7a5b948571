package refserver

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
)

// defaultAddressServerPort is where clients expect an address server.
const defaultAddressServerPort = 8080

// AddressServer tells clients the addresses of Nacos servers. Clients call it their endpoint. It answers a request for any path,
// because SDKs ask for different ones, such as /nacos/serverlist.
type AddressServer struct {
	addr    string
	http    *http.Server
	serving sync.WaitGroup

	mu      sync.Mutex
	servers []string
}

// StartAddressServer starts an address server that lists servers, each as host:port. Of the options, it uses WithHost, WithPort,
// WithMemoryNetwork and WithRecord. The default port is a free one, or 8080 on a network in memory.
func StartAddressServer(ctx context.Context, servers []string, opts ...Option) (*AddressServer, error) {
	o := newOptions(opts)
	if o.memory != nil {
		o.port = cmp.Or(o.port, defaultAddressServerPort)
	}
	port, err := o.listenOn(ctx, net.JoinHostPort(o.host, strconv.Itoa(o.port)))
	if err != nil {
		return nil, fmt.Errorf("refserver: start an address server: %w", err)
	}
	a := &AddressServer{addr: port.Addr().String(), servers: slices.Clone(servers)}
	a.http = o.http.Server(o.record.recordHTTP(a.addr, noActions, http.HandlerFunc(a.list)))
	a.serving.Go(func() { _ = a.http.Serve(port) }) // it ends with Close
	return a, nil
}

// Addr returns host:port of the address server.
func (a *AddressServer) Addr() string { return a.addr }

// SetServers replaces the list.
func (a *AddressServer) SetServers(servers ...string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.servers = slices.Clone(servers)
}

// Close closes the port and all connections.
func (a *AddressServer) Close() error {
	err := a.http.Close()
	a.serving.Wait()
	return err
}

func (a *AddressServer) list(w http.ResponseWriter, _ *http.Request) {
	a.mu.Lock()
	servers := a.servers
	a.mu.Unlock()
	w.Header().Set("Content-Type", "text/plain;charset=UTF-8")
	for _, server := range servers {
		_, _ = io.WriteString(w, server+"\n") // fails if the client has gone
	}
}
