package doctor

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// timeout is the time limit of each request.
const timeout = 5 * time.Second

// examination is that of one server, for one client.
type examination struct {
	*Report
	model.Client
	hold, wait time.Duration
	// isJava is true for an application, and for a client that is named by a whole version.
	isJava bool
	// hasName is true if the user has named a service or a configuration, which may be that of another client.
	hasName bool

	target *fixtures.Target
	http   *wire.HTTPClient
	// api is the one that the client reads over. conn is its connection if that is gRPC.
	api  *api.Version
	conn *session.Conn
	// isNotReady and namesGRPCPort say what the finding about the main port is.
	isNotReady, namesGRPCPort bool
	// loginError says why the client has to go on without its account.
	loginError error
	// namespaces is empty if the account may not list them.
	namespaces []api.Namespace
	// members is empty if the account may not list them.
	members []api.Member
	// served has the configurations that the client has got.
	served []api.KnownConfig
	// settings has the canonical names of the properties in each of them.
	settings map[model.ConfigName][]string
	// withoutInstances are the optional services that are registered nowhere.
	withoutInstances []model.WantedService
	// clusters are those of the instances that the client has got.
	clusters []string
	// instances are those that the client would call.
	instances []instance
}

// examinationsOf returns an examination for each server in the address of a client.
func examinationsOf(c model.Client, o Options) ([]*examination, error) {
	addresses, err := c.Address.Nodes()
	if err != nil {
		return nil, err
	}
	var all []*examination
	for _, address := range addresses {
		target, _ := address.Target() // Nodes has checked it
		all = append(all, &examination{
			Report: &Report{Target: target.Name, GRPC: target.GRPC},
			Client: c, hold: o.Hold, wait: o.Wait, target: target, settings: map[model.ConfigName][]string{},
			isJava:  o.App != "" || strings.Contains(c.ClientVersion, "."),
			hasName: o.Service.Name != "" || o.Config.DataID != "",
		})
	}
	return all, nil
}

// run follows a client from its first connection on, and then asks the server about itself.
func (x *examination) run(ctx context.Context) {
	x.checkEnvironment()
	if !x.mainPort(ctx) {
		x.skipped("all that needs the main port")
		return
	}
	x.logIn(ctx)
	x.clientDefects(ctx)
	x.releaseDefects()
	x.http = wire.NewHTTPClient(x.target.HTTPOptions())
	defer x.http.Close()
	x.loginRoute(ctx)
	x.chooseAPI(ctx)
	if x.conn != nil {
		defer x.conn.Close()
	}
	x.namespaces = x.listNamespaces(ctx)
	x.read(ctx)
	x.loginOutcome()
	x.nameLibrary()
	x.longConnections(ctx)
	x.checkStatus(ctx)
	x.checkCluster(ctx)
	x.sameServer(ctx)
	deployment := harm.Examine(ctx, []wire.HTTPOptions{x.target.HTTPOptions()})
	x.grayReleases(ctx, deployment)
	x.checkClock(ctx)
	x.checkCertificates(ctx)
	x.listKnownDefects(deployment)
}

// read asks for what the client wants.
func (x *examination) read(ctx context.Context) {
	for _, s := range x.Services {
		x.service(ctx, s)
	}
	if len(x.withoutInstances) > 0 {
		first := x.withoutInstances[0] // all have the same namespace, group and advice
		x.add(Note, "no-instances", "Services that the application calls have no instances.",
			"Clients look for "+lists.Enumerate(x.withoutInstances)+"."+x.existingServices(ctx, first.Service),
			first.NameAdvice+"Start those that should run, or examine them with --app.")
	}
	x.configurations(ctx)
	x.readSeataMapping(ctx)
	if len(x.Services)+len(x.Configs) == 0 {
		x.anyRead(ctx)
		x.allServices(ctx)
		if !x.hasName {
			x.skipped("a certain service (--service) or configuration (--data-id)")
		}
	}
	x.emptyNamespace(ctx)
}

// response is an answer over HTTP or gRPC.
type response struct {
	api.Answer
	// request names the request for evidence.
	request string
	header  map[string]string
}

// String returns the request and the start of the answer.
func (r response) String() string {
	const longest = 240
	quote := func(text string) string { return plaintext.Cut(redact.Secrets{}.Hide(text), longest) } // it can repeat a login
	switch {
	case r.IsMissing():
		return fmt.Sprintf("%s got no answer: %s", r.request, r.Err)
	case r.Type != "":
		result := api.GRPC.Result(r.Answer)
		return fmt.Sprintf("%s answered with the error %d: %s", r.request, result.Code, quote(result.Text))
	}
	text, _ := r.JSON()["message"].(string) // error pages of Spring begin with the time
	if r.JSON()["timestamp"] == nil {
		text = ""
	}
	return fmt.Sprintf("%s answered %d %s", r.request, r.Status, quote(cmp.Or(text, r.Body)))
}

// send sends a request over the connection of the client, or over HTTP.
func (x *examination) send(ctx context.Context, r api.Request) response {
	return x.sendWithin(ctx, r, timeout)
}

func (x *examination) sendWithin(ctx context.Context, r api.Request, limit time.Duration) response {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if r.Payload != nil {
		exchange := x.conn.Request(ctx, r.Payload)
		return response{Answer: api.GRPCAnswer(exchange), request: exchange.Type}
	}
	exchange := x.http.Do(ctx, r.HTTPRequest)
	return response{Answer: api.HTTPAnswer(exchange), request: r.Method + " " + x.target.ContextPath + r.Path, header: exchange.ResponseHeader}
}

// administer sends a request for administrators over each API that has it, and returns the first success.
func (x *examination) administer(ctx context.Context, request func(*api.Version) api.Request) (r response, succeeded bool) {
	for _, v := range []*api.Version{api.V3, api.V1} {
		r = x.send(ctx, request(v))
		if code, _ := r.JSON()["code"].(float64); r.Status == http.StatusOK && r.JSON() != nil && (code == 0 || code == http.StatusOK) {
			return r, true
		}
	}
	return r, false
}

// dial opens a TCP connection.
func (x *examination) dial(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err := x.connect(ctx, address, nil)
	if err != nil {
		return err
	}
	return conn.Close()
}

// connect opens a connection on the network of the client. It has TLS if there are settings for that.
func (x *examination) connect(ctx context.Context, address string, settings *tls.Config) (net.Conn, error) {
	return wire.HTTPOptions{Dial: x.target.Dial, TLS: settings}.Dialer()(ctx, address)
}

func portOf(address string) string {
	_, port, _ := net.SplitHostPort(address)
	return port
}
