package runbook

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// The addresses of a trial in a container, as try_image sets them.
const (
	trialServer  = "http://127.0.0.1:8848/nacos"
	trialConsole = "http://127.0.0.1:8849"
)

type podContainer struct {
	Name  string
	Ports []struct {
		Name          string
		ContainerPort int
	}
	StartupProbe, LivenessProbe, ReadinessProbe *podProbe
}

// probedContainer returns the probes and the ports of a container in the spec of a pod.
func probedContainer(spec, name string) podContainer {
	var pod struct{ Containers []podContainer }
	_ = json.Unmarshal([]byte(spec), &pod) // deployment.ReadPod refuses a wrong spec

	for _, c := range pod.Containers {
		if c.Name == name {
			return c
		}
	}
	return podContainer{}
}

type podProbe struct {
	HTTPGet, TCPSocket *struct {
		Path string
		Port any
	}
	Exec struct{ Command []string }
}

// addressInCommand has groups for the port and the path. The trial never runs the command of a probe.
var addressInCommand = regexp.MustCompile(`[\w})]:(\d+)(/[\w./-]*)`)

// probeLines returns a comment for each probe, apart from those that only connect to a port of the new version.
func (n *nextNode) probeLines(version string) (lines []string) {
	c := n.container
	served := n.servedPorts(version)
	for name, probe := range map[string]*podProbe{"startupProbe": c.StartupProbe, "livenessProbe": c.LivenessProbe, "readinessProbe": c.ReadinessProbe} {
		if probe == nil {
			continue
		}

		port, route := c.targetOf(probe)
		listener, isOpen := served[port]
		if isOpen && probe.TCPSocket != nil {
			continue
		}

		url := "-"
		if listener.trial != "" && strings.HasPrefix(route+"/", listener.contextPath+"/") {
			url = listener.trial + strings.TrimPrefix(route, listener.contextPath)
		}

		target := fmt.Sprintf(":%d%s", port, route)
		if port == 0 {
			target = "no known port"
		}
		lines = append(lines, plaintext.Line("#probe "+name+" "+url+" "+target))
	}
	slices.Sort(lines)

	return lines
}

// targetOf leaves out the query, which can have a token.
func (c podContainer) targetOf(p *podProbe) (port int, route string) {
	inCommand := addressInCommand.FindStringSubmatch(strings.Join(p.Exec.Command, " "))
	switch {
	case p.HTTPGet != nil:
		route, _, _ = strings.Cut(p.HTTPGet.Path, "?")
		return c.portNumber(p.HTTPGet.Port), "/" + strings.TrimPrefix(route, "/")
	case p.TCPSocket != nil:
		return c.portNumber(p.TCPSocket.Port), ""
	case inCommand != nil:
		return c.portNumber(inCommand[1]), inCommand[2]
	}

	return 0, ""
}

// portNumber returns 0 for an unknown name.
func (c podContainer) portNumber(nameOrNumber any) int {
	for _, p := range c.Ports {
		if p.Name == nameOrNumber {
			return p.ContainerPort
		}
	}

	number, _ := strconv.Atoi(fmt.Sprint(nameOrNumber))

	return number
}

// servedPort has the context path of a port, and the URL of the same routes in the trial. Both are empty for a port without HTTP.
type servedPort struct{ contextPath, trial string }

func (n *nextNode) servedPorts(version string) map[int]servedPort {
	contextPath := func(name, byDefault string) string { return strings.TrimSuffix(n.value(name, byDefault), "/") }

	main := n.container.portNumber(n.value(portProperty(version), "8848"))
	ports := map[int]servedPort{main: {contextPath("server.servlet.context-path", "/nacos"), trialServer}, main - 1000: {}}
	if !release.Is1x(version) {
		ports[main+1000] = servedPort{}
		ports[main+1001] = servedPort{}
	}

	if release.Compare(version, "3.0.0") >= 0 {
		console := n.container.portNumber(n.value("nacos.console.port", "8080"))
		ports[main] = servedPort{contextPath("nacos.server.contextPath", "/nacos"), trialServer}
		ports[console] = servedPort{contextPath("nacos.console.contextPath", ""), trialConsole}
	}

	return ports
}
