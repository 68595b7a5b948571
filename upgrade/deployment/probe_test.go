package deployment

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestWhatTheCommandOfAProbeAsks(t *testing.T) {
	plain := Probe{Program: "curl", Scheme: "http", Port: 8848}
	withPath := Probe{Program: "curl", Scheme: "http", Port: 8848, Path: "/a"}
	ofBody := Probe{Program: "curl", Scheme: "http", Port: 8848, Path: "/a", ReadsBody: true}
	ofAnyBody := Probe{Program: "curl", Scheme: "http", Port: 8848, Path: "/a", ReadsBody: true, IgnoresStatus: true}

	n := NewNode()
	n.Variables = map[string]Variable{"PORT": {Text: "8848"}, "HIDDEN": {Text: "8848", isSecret: true}, "NACOS_AUTH_TOKEN": {Text: "8848"}}

	for command, expected := range map[string]Probe{
		"curl localhost:8848/a":                   plain,
		"curl -f localhost:$PORT/a || exit 1":     withPath,
		"curl -f localhost:8848/a | grep ok":      ofBody,
		"curl localhost:8848/a | grep ok":         ofAnyBody,
		"curl -f localhost:8848/a | cat":          ofAnyBody,
		"curl -f localhost:8848/a 2>&1 | grep ok": ofAnyBody,
		"nc -z localhost 8848":                    {Program: "nc", Port: 8848},
		"curl -f other:8848/a":                    {},
		"curl -f localhost:8848/a && true":        {},
		"curl -f localhost:$HIDDEN/a":             {},
		"curl -f localhost:$NACOS_AUTH_TOKEN/a":   {},
		"true":                                    {},
	} {
		NewWithT(t).Expect(n.parseProbe(command)).To(Equal(expected), command)
	}
}

func TestTheHealthCheckOfAService(t *testing.T) {
	const check = "healthcheck: {test: nc -z localhost 8848"
	waiting := func(condition string) []string {
		return compose(check+"}", "compose.override.yaml", "services: {db: {depends_on: {a: {condition: "+condition+"}}}}")
	}

	for name, row := range map[string]struct {
		files  []string
		probes []Probe
	}{
		"no check":        {compose(""), nil},
		"NONE":            {compose("healthcheck: {test: [NONE]}"), nil},
		"disabled":        {compose(check + ", disable: true}"), nil},
		"only a start":    {waiting("service_started"), []Probe{{Name: "healthcheck", Program: "nc", Port: 8848}}},
		"a healthy start": {waiting("service_healthy"), []Probe{{Name: "healthcheck", Program: "nc", Port: 8848, IsAwaited: true}}},
	} {
		NewWithT(t).Expect(firstNode(t, row.files...).Probes).To(Equal(row.probes), name)
	}
}

func TestTheProbesOfAPod(t *testing.T) {
	for probe, expected := range map[string]Probe{
		"httpGet: {port: main, path: 'a?b=c'}":   {Port: 8848, Path: "/a", Scheme: "http"},
		"tcpSocket: {port: 9848}":                {Port: 9848},
		"tcpSocket: {host: other, port: 9848}":   {},
		"exec: {command: [nc, localhost, '80']}": {Port: 80, Program: "nc"},
	} {
		expected.Name = "startupProbe"
		expected.IsAwaited = true

		n := firstNode(t, manifest("ports: [{name: main, containerPort: 8848}], startupProbe: {"+probe+"}", "")...)
		NewWithT(t).Expect(n.Probes).To(ConsistOf(expected), probe)
	}
}
