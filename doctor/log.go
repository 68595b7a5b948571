package doctor

import (
	"bytes"
	"cmp"
	"fmt"
	"net"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// clientLog is the output of a client. It may be older than the last correction, so all findings from it are notes.
type clientLog string

func readLog(path string) (clientLog, error) {
	if path == "" {
		return "", nil
	}
	text, err := inputfile.ReadText(path, 16*inputfile.MiB)
	if err != nil {
		return "", fmt.Errorf("log of the client: %w", err)
	}

	// Such a file would pass for a log without errors. A log that was rotated by copying and truncating begins with zero bytes.
	text = bytes.TrimLeft(text, "\x00")
	if bytes.IndexByte(text[:min(len(text), 4*inputfile.KiB)], 0) >= 0 {
		return "", fmt.Errorf("log of the client: %s: expected text, found a zero byte, as in compressed files and in UTF-16 without a "+
			"byte order mark: unpack it, or save it as UTF-8", path)
	}
	return clientLog(redact.Secrets{}.Hide(string(text))), nil // a pattern could match a part of a secret
}

// last returns the newest match and its groups, or nil.
func (l clientLog) last(pattern *regexp.Regexp) []string {
	matches := pattern.FindAllStringSubmatch(string(l), -1)
	if len(matches) == 0 {
		return nil
	}
	return matches[len(matches)-1]
}

// explainLog names the causes that only the messages of the client show.
func (r *Report) explainLog(log clientLog, all []*examination) {
	r.examined("log of the client")
	before := len(r.Findings)
	// A service without instances is only a symptom, whose cause the log may have.
	isCause := func(f Finding) bool { return f.Level == Problem && f.ID != "no-instances" }
	reachesServer := len(all) > 0 && !slices.ContainsFunc(r.Findings, isCause)
	for _, m := range knownMessages {
		if m.needsWorkingServer && !reachesServer { // the problem is the better explanation
			continue
		}
		if parts := log.last(m.pattern); parts != nil {
			r.addFromLog(m.title, parts[0], m.next)
		}
	}
	if len(all) > 0 { // otherwise there is nothing to compare with
		r.loggedServer(log, all)
		r.loggedNamespace(log, all)
		r.loggedPlaceholder(log, all)
		r.loggedCalls(log, instancesOf(all))
		r.loggedService(log, all)
		r.loggedEmptyConfigs(log, all)
	}
	if reachesServer {
		r.loggedProtocol(log, all)
	}
	if len(r.Findings) == before {
		r.skipped("messages in the log that doctor does not know (the known ones show no further cause)")
	}
}

// addFromLog quotes only the text that a pattern has matched, because the rest of its line can have a password or a token.
func (r *Report) addFromLog(title, match, next string) {
	r.addUncertain("client-log", title, `The log has "`+plaintext.Cut(match, 160)+`".`, next)
}

// Sources: GrpcClient, ServerHttpAgent and NamingProxy of the Java client.
var (
	failedServer     = regexp.MustCompile(`(?:please check server |currentServerAddr ?: ?|after all servers\(\[)(?:https?://)?([\w.-]+)(?: ,port |:)(\d+)\b`)
	registration     = regexp.MustCompile(`\[REGISTER-SERVICE\] ([\w.-]+) registering service`)
	unresolvedInCode = regexp.MustCompile(`Could not resolve placeholder '([\w.-]+)'`)
)

func (r *Report) loggedServer(log clientLog, all []*examination) {
	parts := log.last(failedServer)
	if parts == nil {
		return
	}
	isLogged := func(address string) bool {
		host, port, _ := net.SplitHostPort(address)
		return port == parts[2] && (host == parts[1] || isLoopback(host) && isLoopback(parts[1]))
	}
	for _, x := range all {
		if isLogged(x.target.HTTP) || isLogged(x.target.GRPC) || x.target.Dial != nil { // another network has other addresses
			return
		}
	}
	r.addFromLog("The client connects to another address than doctor has examined.", parts[0],
		"If that address is right, examine it. A local one is usually the default of a client that has not got its settings: "+
			"check the active profile, the files in the jar, and clients that code or a library creates.")
}

func (r *Report) loggedNamespace(log clientLog, all []*examination) {
	parts := log.last(registration)
	isLogged := func(x *examination) bool { return cmp.Or(x.Namespace, api.DefaultNamespace) == parts[1] }
	if parts != nil && !slices.ContainsFunc(all, isLogged) {
		r.addFromLog("The client registers in the namespace "+parts[1]+", which doctor has not examined.", parts[0],
			"If its settings have another one, look for the system properties namespace and tenant.id. They win, and libraries set them too.")
	}
}

func (r *Report) loggedPlaceholder(log clientLog, all []*examination) {
	parts := log.last(unresolvedInCode)
	served := configsWith(all, func(string) bool { return true })
	if parts == nil || len(served) == 0 { // other findings say why there is no configuration
		return
	}
	key := spring.Canonical(parts[1])
	if with := configsWith(all, func(name string) bool { return name == key }); len(with) > 0 {
		r.addFromLog("The application has not loaded "+with[0].String()+", which has the missing key.", parts[0],
			"Check that it runs with the examined files and profile, and that it reads the configuration in the right format.")
		return
	}
	r.addFromLog("The configurations exist, but none has the key "+parts[1]+".", parts[0],
		"Add the key to "+lists.Enumerate(served)+", or correct its spelling or its indentation.")
}
