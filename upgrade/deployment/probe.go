package deployment

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

// Probe is a probe of Kubernetes, or the health check of a service.
type Probe struct {
	// Name is its key in the definition.
	Name string
	// Port is 0 for a command that was not understood. Path is empty if a connection is enough. It lacks the query, which can be secret.
	Port int
	Path string
	// Program is what a command runs to ask the server.
	Program string
	// ReadsBody is true if another program judges the answer. With IgnoresStatus, that program can also accept an error.
	ReadsBody, IgnoresStatus bool
	// Scheme is "http" or "https", and empty for a probe that sends no request.
	Scheme string
	// IsAwaited is false for a health check on which no other service depends.
	IsAwaited bool
}

type podProbe struct {
	HTTP *probeTarget `yaml:"httpGet"`
	TCP  *probeTarget `yaml:"tcpSocket"`
	Exec struct{ Command []string }
}

type probeTarget struct{ Host, Port, Path, Scheme string }

func (c podContainer) probes(n *Node) (all []Probe) {
	byName := map[string]*podProbe{"startupProbe": c.Startup, "livenessProbe": c.Liveness, "readinessProbe": c.Readiness}

	for _, name := range slices.Sorted(maps.Keys(byName)) {
		defined := byName[name]
		if defined == nil {
			continue
		}

		p := n.parseProbe(strings.Join(defined.Exec.Command, " "))
		p.Name = name
		p.IsAwaited = true
		if target := cmp.Or(defined.HTTP, defined.TCP); target != nil && n.isOwnHost(target.Host) {
			p.Port = c.portNumber(target.Port)
		}
		if defined.HTTP != nil {
			route, _, _ := strings.Cut(defined.HTTP.Path, "?")
			p.Path = "/" + strings.TrimPrefix(route, "/")
			p.Scheme = strings.ToLower(cmp.Or(defined.HTTP.Scheme, "http"))
		}
		all = append(all, p)
	}
	return all
}

func (p *project) healthCheck(n *Node) []Probe {
	check := p.Services[n.Name].Healthcheck
	command := textOf(check.Test)
	if command == "" || command == "NONE" || textOf(check.Disable) == "true" {
		return nil
	}

	probe := n.parseProbe(command)
	probe.Name = "healthcheck"
	probe.IsAwaited = p.awaited[n.Name]
	return []Probe{probe}
}

var (
	probeVariable = regexp.MustCompile(`\$\{(\w+)(?::?-([^}]*))?\}|\$(\w+)`)
	// httpCommand and tcpCommand have groups for the program, the host, the port and the path.
	httpCommand = regexp.MustCompile(`\b(curl|wget)\b.*[\s"'/@]([\w.-]+):(\d+)(/[\w./-]*)?(?:[?\s"';|>]|$)`)
	tcpCommand  = regexp.MustCompile(`(?:\b(nc)\s+(?:-\w+\s+(?:\d+\s+)?)*|/dev/tcp/)([\w.-]+)[\s/](\d+)()`)
	// exitsOnFailure matches the usual end of a command, which does not change its result.
	exitsOnFailure = regexp.MustCompile(`\|\|\s*(exit\s+[1-9]\d*|false)\s*;?\s*$`)
	// account matches an option of curl whose value can look like an address.
	account       = regexp.MustCompile(`\s-(u|-user)\s+\S+`)
	hasMoreSteps  = regexp.MustCompile(`\|\||&&|[;\n]\s*\S|\$\(`)
	failsOnStatus = regexp.MustCompile(`\bwget\b|\s-(-fail|[a-zA-Z]*f)`)
	// needsOutput matches a last step that fails without input, and seeksHealth a search for the word with which a route says "healthy".
	needsOutput = regexp.MustCompile(`\|\s*grep\s+(-[qiEF]+\s+)*[^-|\s][^|]*$`)
	seeksHealth = regexp.MustCompile(`(/actuator/health\b[^|]*\|\s*grep\s+(-[qi]+\s+)*['"]?UP|` +
		`/v1/console/health/[^|]*\|\s*grep\s+(-[qi]+\s+)*['"]?OK)['"]?\s*$`)
	// printsStatus matches the ways in which a failed request still has output.
	printsStatus = regexp.MustCompile(`2>&1|\s-([a-zA-Z]*[wiID]|-write-out|-head|-include|-fail-with-body)\b.*\|`)
)

// parseProbe understands one call of curl, wget or nc. It never runs the command.
func (n *Node) parseProbe(command string) Probe {
	command = probeVariable.ReplaceAllStringFunc(command, func(reference string) string {
		found := probeVariable.FindStringSubmatch(reference)
		name := found[1] + found[3]
		if row, _ := upgradefacts.FindSetting(name); row.IsSecret || n.Variables[name].isSecret {
			return reference
		}
		return cmp.Or(n.Variables[name].Text, found[2], reference)
	})
	command = account.ReplaceAllString(command, "")
	command = exitsOnFailure.ReplaceAllString(strings.TrimSpace(command), "")

	found := httpCommand.FindStringSubmatch(command)
	isHTTP := found != nil
	if !isHTTP {
		found = tcpCommand.FindStringSubmatch(command)
	}
	if found == nil || hasMoreSteps.MatchString(command) || !n.isOwnHost(found[2]) {
		return Probe{}
	}

	p := Probe{Program: found[1], Port: numberOf(found[3])}
	if !isHTTP {
		return p
	}

	p.Scheme = "http"
	if strings.Contains(command, "https://") {
		p.Scheme = "https"
	}

	needsSuccess := failsOnStatus.MatchString(command)
	isPiped := strings.Contains(command, "|")
	if needsSuccess || isPiped {
		p.Path = cmp.Or(found[4], "/")
	}

	// The exit code of a pipeline is that of its last program.
	p.ReadsBody = isPiped && !seeksHealth.MatchString(command)
	p.IgnoresStatus = p.ReadsBody && (!needsSuccess || !needsOutput.MatchString(command) || printsStatus.MatchString(command))
	return p
}

func (n *Node) isOwnHost(host string) bool {
	return slices.Contains([]string{"", "localhost", "127.0.0.1", "0.0.0.0", n.Name, n.Definition.Container}, host)
}
