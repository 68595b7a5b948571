package watch

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// commandLine has the flags of the command that a recording names. Their values are quoted for a shell, and have no secrets.
type commandLine []flag

type flag struct{ name, value string }

var shellWord = regexp.MustCompile(`(?:'[^']*'|\\.|[^\s'\\])+`)

// parseCommand reads flags as the command records them: "--name value", or "--name=value" for a switch.
func parseCommand(command string) (flags commandLine) {
	words := shellWord.FindAllString(command, -1)
	for len(words) > 0 {
		word, isFlag := strings.CutPrefix(words[0], "--")
		words = words[1:]
		if !isFlag {
			continue
		}

		name, value, hasValue := strings.Cut(word, "=")
		if !hasValue && len(words) > 0 {
			value = words[0]
			words = words[1:]
		}
		flags = append(flags, flag{name: name, value: value})
	}
	return flags
}

func (c commandLine) value(name string) string {
	at := slices.IndexFunc(c, func(f flag) bool { return f.name == name })
	if at < 0 {
		return ""
	}
	return c[at].value
}

func (c commandLine) has(name string) bool { return c.value(name) != "" }

var versionInName = regexp.MustCompile(`\d+\.\d+(\.\d+)*`)

// version returns the version in the name of a distribution, an image or a release line, or "". A command names none.
func (c commandLine) version(name string) string {
	value := c.value(name)
	if strings.Contains(value, " ") {
		return ""
	}
	return versionInName.FindString(path.Base(value))
}

// accessFlags say how to reach the servers, and mean the same to every command. --line is not among them: it names the old version.
var accessFlags = []string{
	"kube-context", "password-from", "grpc", "context-path", "user", "access-key",
	"ca-cert", "client-cert", "client-key", "server-name", "insecure", "grpc-tls",
}

// yourNodes stands for the servers of the user where the run does not know them.
const yourNodes = "YOUR-NODES"

// access returns the flags for ports, login and TLS, with a space before each.
func (c commandLine) access() string {
	var flags strings.Builder
	for _, f := range c {
		switch {
		case f.name == "insecure":
			flags.WriteString(" --insecure=" + f.value)
		case slices.Contains(accessFlags, f.name):
			flags.WriteString(" --" + f.name + " " + f.value)
		}
	}
	return flags.String()
}

// on returns a command of nacos-tck for the same servers.
func (c commandLine) on(command string) string {
	servers := "--target " + yourNodes
	switch {
	case c.has("target"):
		servers = "--target " + c.value("target")
	case c.has("kube"):
		servers = "--kube " + c.value("kube")
	}
	return "nacos-tck " + command + " " + servers + c.access()
}

// diff returns the command that compares the servers with a snapshot. It takes the servers as an argument.
func (c commandLine) diff(snapshot string) string {
	servers := yourNodes
	switch {
	case c.has("target"):
		servers = c.value("target")
	case c.has("kube"):
		servers = "kube://" + c.value("kube")
	}
	return "nacos-tck snapshot diff " + snapshot + " " + servers + c.access()
}

// withLogin adds the usual administrator to a command line without a login.
func (c commandLine) withLogin() commandLine {
	if c.has("user") || c.has("password-from") || c.has("access-key") {
		return c
	}
	return append(slices.Clone(c), flag{name: "user", value: "nacos"})
}

// toFlag returns " --to VERSION", or "" for a text that names no single version.
func toFlag(version string) string {
	if _, isVersion := release.Parse(version); !isVersion || strings.Contains(version, " ") {
		return ""
	}
	return " --to " + plaintext.ShellWord(version)
}
