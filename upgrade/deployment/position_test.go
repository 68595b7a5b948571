package deployment

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestWhereAVariableIsSetOrBelongs(t *testing.T) {
	const service = "services:\n  a:\n    image: nacos-server\n"
	const pod = "kind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - image: nacos-server\n    env:\n    - {name: MODE, value: standalone}\n"
	at := func(file string, line int) Position {
		return Position{File: file, Line: line, Within: "environment of a"}
	}

	for name, row := range map[string]struct {
		files  []string
		at     Position
		format string
	}{
		"a list":            {[]string{"compose.yaml", service + "    environment:\n    - A=1\n    - MODE=a"}, at("compose.yaml", 6), "- %s=%s"},
		"a mapping":         {[]string{"compose.yaml", service + "    environment:\n      MODE: a\n      A: MODE"}, at("compose.yaml", 5), "%s: %q"},
		"not yet in a list": {[]string{"compose.yaml", service + "    environment: [A=1]"}, at("compose.yaml", 0), "- %s=%s"},
		"an override": {
			[]string{"compose.yaml", service + "    environment: [MODE=a]", "compose.override.yaml", "services:\n  a:\n    environment: {MODE: b}"},
			at("compose.override.yaml", 3), "%s: %q",
		},
		"the last file with variables": {
			[]string{"compose.yaml", service + "    environment: {A: 1}", "compose.override.yaml", "services: {a: {environment: [B=1]}}"},
			at("compose.override.yaml", 0), "- %s=%s",
		},
		"an override without variables": {
			[]string{"compose.yaml", service + "    environment: [A=1]", "compose.override.yaml", "services: {a: {user: b}}"},
			at("compose.yaml", 0), "- %s=%s",
		},
		"an anchor": {
			[]string{"compose.yaml", "x-shared: &shared {MODE: a}\n" + service + "    environment: {<<: *shared}"}, at("compose.yaml", 0), "%s: %q",
		},
		"a file of variables": {[]string{"compose.yaml", service + "    env_file: e", "e", "A=1\nMODE=a\n\nB=1"}, Position{File: "e", Line: 2}, "%s=%s"},
		"a pod":               {[]string{"a.yaml", pod}, Position{File: "a.yaml", Line: 7, Within: "env of a"}, "- {name: %s, value: %q}"},
	} {
		g := NewWithT(t)
		n := firstNode(t, row.files...)
		found, format := n.VariablePosition("MODE")

		g.Expect(n.IsDefined()).To(BeTrue(), name)
		g.Expect(found).To(Equal(row.at), name)
		g.Expect(format).To(Equal(row.format), name)
	}
}

func TestAMountedSettingHasTheNameOfTheUsersFile(t *testing.T) {
	n := firstNode(t, compose("volumes: ['./c:/home/nacos/conf']", "c/application.properties", "a=1\n"+login)...)
	NewWithT(t).Expect(n.SettingPosition(MainFile, "nacos.core.auth.enabled")).To(Equal(Position{File: "c/application.properties", Line: 2}))
}

func TestTheImageOfAnotherVersion(t *testing.T) {
	for image, expected := range map[string]string{
		"mirror:5000/nacos:v2.0.4-slim": "mirror:5000/nacos:v3.0.0-slim",
		"":                              "nacos/nacos-server:v3.0.0",
		unknownVariable("A") + "/nacos": "nacos/nacos-server:v3.0.0",
	} {
		NewWithT(t).Expect(ImageOf(image, "3.0.0")).To(Equal(expected))
	}
}
