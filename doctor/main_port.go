package doctor

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
)

// mainPort finds out what answers at the address, and reports whether the client gets further.
func (x *examination) mainPort(ctx context.Context) bool {
	x.examined("main port")
	err := x.target.Identify(ctx, x.wait)
	switch {
	case err == nil:
		x.Target = x.target.Name
		x.Version = x.target.Version
		x.Line = x.target.Line
		for _, assumption := range x.target.Assumptions {
			x.add(Note, "assumption", assumption, "The server was reached at "+x.target.Name+".",
				"Check that the settings of clients agree with this. Their context path is /nacos unless they set another.")
		}
		return true
	case x.hasTLSProblem(err):
	case fixtures.IsStarting(err):
		x.notReady(ctx, err)
	default:
		return x.unusableMainPort(ctx, err)
	}
	return false
}

// notReady explains the status 502, 503 or 504. Nacos itself answers 503 also when Raft does not work.
func (x *examination) notReady(ctx context.Context, err error) {
	found, _ := splitAdvice(err)
	if status := causeOf(err).Status; status == http.StatusBadGateway || status == http.StatusGatewayTimeout {
		x.add(Problem, "main-port", "A proxy answers, but does not reach the server behind it.", found,
			"Start the server, or correct its address in the proxy.")
		return
	}

	x.isNotReady = true
	x.add(Problem, "main-port", "The server is not ready.", found,
		"Wait until it has started. If it stays so, Raft has no leader or the database does not answer: look at alipay-jraft.log and "+
			"nacos.log. In a cluster, cluster.conf must list each node with its own address. "+
			"A single server needs -m standalone, and after a change of its IP address a new folder data/protocol.")
	_ = x.target.LogIn(ctx) // the members may also answer without an account
	x.checkCluster(ctx)
}

// unusableMainPort explains why the main port is not that of Nacos, and reports whether the client works without it.
func (x *examination) unusableMainPort(ctx context.Context, err error) bool {
	found, next := splitAdvice(err)
	cause := causeOf(err)
	closesAtOnce := cause.Status == 0 && closedConnection.MatchString(cause.NetworkError)

	title := "Clients cannot use the main port."
	switch dialError := x.dial(ctx, x.target.HTTP); {
	case dialError != nil && libraries.Major(x.ClientVersion) > 1 && x.target.User == "" && x.target.FindGRPC(ctx) == nil:
		x.add(Note, "main-port", "Only the gRPC port answers.", dialError.Error(),
			"Clients since 2.0 need the main port only to log in. Open it for that, and for older clients.")
		return true
	case dialError != nil:
		found = dialError.Error()
		title, next = explainDial("main port", x.target.HTTP, dialError)
		if port := portOf(x.target.HTTP); x.WrittenAddress != "" && !strings.Contains(x.WrittenAddress, ":"+port) {
			found += ". The address has no port, so doctor has used " + port + "."
			next = "If the server or its proxy has another port, such as 80, write that port in the address. " +
				"A proxy for HTTP alone is not enough for clients since 2.0, which also need the gRPC port. " + next
		}
	case x.isGRPCPort(ctx):
		x.namesGRPCPort = true
		title = "The address names a gRPC port, not the main port."
		found = "Nacos answers over gRPC at " + x.target.HTTP + "."
		next = fmt.Sprintf("Give clients the main port, by default 8848. They add %d to it themselves.", wire.GRPCOffset)
	case cause.IsConsole:
		title = "The address names the console, not the main port."
	case closesAtOnce && x.hasTLSProblem(x.silentTLSError(ctx)):
		return false
	case closesAtOnce:
		title = "The port " + x.target.HTTP + " accepts connections, and closes them without an answer."
		next = "A proxy or the published port of a container does that if nothing listens behind it: start the server, wait for it, " +
			"or correct the port that is forwarded to."
	case strings.Contains(cause.Body, "HTTP Status 400"):
		title = "The web server of Nacos refuses the requests as malformed."
		next = "It does that for a header Host with an underscore. Rename the host, or the upstream of nginx, which is sent as " +
			"Host unless proxy_set_header Host $host is set."
	default:
		if path, exists := x.otherContextPath(ctx); exists {
			title = "The server has another context path."
			next = fmt.Sprintf("Nacos answers below %s. %s", path, contextPathAdvice)
		} else if cause.Status == http.StatusNotFound {
			next = "Correct the address, or find the context path of the server and name it with --context-path. " + contextPathAdvice
		}
	}
	x.add(Problem, "main-port", title, found, next)
	return false
}

const contextPathAdvice = "Give clients that context path (contextPath in Java, context-path in Spring). Some frameworks do not pass it " +
	"on to their client: then set server.servlet.contextPath of the server to /nacos."

// adviseMainPort names the main port that another examination has found on the same host, in place of the default one.
func (x *examination) adviseMainPort(all []*examination) {
	host, _, _ := net.SplitHostPort(x.target.HTTP)
	var found []string
	for _, other := range all {
		if otherHost, _, _ := net.SplitHostPort(other.target.HTTP); otherHost == host && other.Version != "" {
			found = lists.AppendNew(found, other.target.HTTP)
		}
	}
	for i, f := range x.Findings {
		if x.namesGRPCPort && f.ID == "main-port" && len(found) > 0 {
			x.Findings[i].Next = fmt.Sprintf("Give clients the main port: one answers at %s. They add %d to it themselves.",
				lists.Enumerate(found), wire.GRPCOffset)
		}
	}
}

var closedConnection = regexp.MustCompile(`EOF|reset by peer|forcibly closed|server closed`)

// silentTLSError finds what a port with TLS does not say if it only closes the connection, as a stream block of nginx does.
func (x *examination) silentTLSError(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var speaksTLS, asksForCertificate bool
	host, _, _ := net.SplitHostPort(x.target.HTTP)
	settings := &tls.Config{
		ServerName:         cmp.Or(x.Address.TLS.ServerName, host),
		InsecureSkipVerify: true, // only the handshake is of interest, and nothing is sent
		VerifyConnection:   func(tls.ConnectionState) error { speaksTLS = true; return nil },
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			asksForCertificate = true
			return &tls.Certificate{}, nil
		},
	}
	if conn, err := x.connect(ctx, x.target.HTTP, settings); err == nil {
		conn.Close()
	}
	switch {
	case speaksTLS && x.target.HTTPTLS == nil:
		return &fixtures.TLSError{Address: x.target.HTTP, Cause: "it expects TLS", Advice: "write https:// before the address"}
	case asksForCertificate:
		return &fixtures.TLSError{
			Address: x.target.HTTP, Cause: "it asks for a client certificate, and closes the connection",
			Advice: "name one from an authority that it trusts with --client-cert and --client-key",
		}
	}
	return nil
}

// explainDial says what an error of a TCP connection means.
func explainDial(port, address string, err error) (title, next string) {
	host, _, _ := net.SplitHostPort(address)
	if _, isName := errors.AsType[*net.DNSError](err); isName {
		return "The name " + host + " cannot be resolved.",
			"Correct it. Names of Docker and Kubernetes only work inside their network, and across namespaces as NAME.NAMESPACE."
	}
	if e, isNet := errors.AsType[net.Error](err); isNet && e.Timeout() {
		return "Nothing answers on the " + port + " " + address + ".",
			"Packets are dropped: open the port in firewalls and security groups, or correct the address."
	}
	next = "Start the server, open or publish the port, or correct the address."
	if isLoopback(host) {
		next += " In a container, " + host + " is the container itself."
	}
	return "Nothing listens on the " + port + " " + address + ".", next
}

func isLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

func (x *examination) isGRPCPort(ctx context.Context) bool {
	same := *x.target
	same.GRPC = same.HTTP
	return same.FindGRPC(ctx) == nil
}

// otherContextPath tries the usual context paths.
func (x *examination) otherContextPath(ctx context.Context) (string, bool) {
	for _, path := range []string{"/nacos", "/"} {
		other := *x.target
		other.ContextPath = strings.TrimSuffix(path, "/")
		if other.ContextPath != x.target.ContextPath && other.Identify(ctx, 0) == nil && other.Version != fixtures.UnknownVersion {
			return path, true
		}
	}
	return "", false
}

// hasTLSProblem adds the error if it is one of TLS.
func (x *examination) hasTLSProblem(err error) bool {
	e, isTLS := errors.AsType[*fixtures.TLSError](err)
	if isTLS {
		x.add(Problem, "tls", "The TLS settings do not fit the port "+e.Address+".", sentence(e.Cause), sentence(e.Advice))
	}
	return isTLS
}

func sentence(text string) string { return strings.ToUpper(text[:1]) + text[1:] + "." }

// causeOf returns the parts of an error of package fixtures.
func causeOf(err error) *fixtures.AddressError {
	if cause, hasParts := errors.AsType[*fixtures.AddressError](err); hasParts {
		return cause
	}
	return &fixtures.AddressError{Found: err.Error(), Advice: "look at the log of the server"}
}

// splitAdvice returns what such an error has found, and what to do as a sentence.
func splitAdvice(err error) (found, next string) {
	cause := causeOf(err)
	return cause.Found, sentence(cause.Advice)
}
