package main

import (
	"fmt"
	"go/scanner"
	"go/token"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/test/repository"
	"github.com/nacos-tck/nacos-tck/internal/test/testcert"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

var (
	// flagInSentence does not match the arguments of other programs, which are texts of their own.
	flagInSentence = regexp.MustCompile(`[ (]--([a-z][a-z-]*[a-z])\b`)
	// otherCommand matches texts that name the command which their flags belong to, parts of command lines, and style sheets.
	otherCommand = regexp.MustCompile(`(nacos-tck|conformance|bench|chaos|upgrade|serve|list|curl|git|kubectl|mysqldump) [^,.;:]*--|^. -|var\(--`)
)

// flagsOf returns the flags of a command and of those below it.
func flagsOf(t *testing.T, command string) map[string]bool {
	t.Helper()
	found, _, err := newRoot().Find(strings.Fields(command))
	if err != nil {
		t.Fatal(err)
	}
	flags := map[string]bool{"help": true}
	eachCommand(found, func(c *cobra.Command) { c.LocalFlags().VisitAll(func(f *pflag.Flag) { flags[f.Name] = true }) })
	found.InheritedFlags().VisitAll(func(f *pflag.Flag) { flags[f.Name] = true })
	return flags
}

func unknownFlags(text string, known map[string]bool) []string {
	var unknown []string
	for _, flag := range flagInSentence.FindAllStringSubmatch(text, -1) {
		if !known[flag[1]] && !otherCommand.MatchString(text) {
			unknown = append(unknown, flag[1])
		}
	}
	return unknown
}

// textsIn returns the string literals of a Go file.
func textsIn(source string) []string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), []byte(source), nil, 0)
	var texts []string
	for {
		switch _, kind, literal := s.Scan(); kind {
		case token.EOF:
			return texts
		case token.STRING:
			texts = append(texts, literal)
		default:
		}
	}
}

// TestAdviceInSources: the texts of the code behind some commands name only flags that one of these commands has.
func TestAdviceInSources(t *testing.T) {
	commandsOf := map[string][]string{
		"doctor/":                         {"doctor"},
		"internal/spring/":                {"doctor"},
		"bench/":                          {"bench"},
		"cmd/nacos-tck/internal/bench/":   {"bench"},
		"chaos/":                          {"chaos", "upgrade"},
		"cmd/nacos-tck/internal/upgrade/": {"upgrade", "snapshot"},
		"upgrade/":                        {"upgrade", "snapshot"},
		"fixtures/upgradefacts/":          {"upgrade", "snapshot"},
		"fixtures/internal/existing/":     {"chaos"},
		"conformance/":                    {"conformance"},
		"cmd/nacos-tck/internal/serve/":   {"serve"},
		"cmd/nacos-tck/internal/list/":    {"list", "conformance"},
		"reports/":                        {"conformance", "chaos", "upgrade"},
		"fixtures/cluster/":               {"conformance", "chaos"},
		"fixtures/container/":             {"conformance", "chaos"},
		"fixtures/embedded/":              {"conformance", "chaos"},
		"fixtures/target/":                {"conformance", "chaos"},
		"fixtures/undo/":                  {"conformance", "chaos"},
	}
	sources := repository.Files(t, "../..", ".go")
	for folder, commands := range commandsOf {
		known := map[string]bool{}
		for _, command := range commands {
			for flag := range flagsOf(t, command) {
				known[flag] = true
			}
		}
		for path, source := range sources {
			if !strings.HasPrefix(filepath.ToSlash(path), "../../"+folder) || strings.HasSuffix(path, "_test.go") {
				continue
			}
			for _, text := range textsIn(source) {
				if unknown := unknownFlags(text, known); len(unknown) > 0 {
					t.Errorf("%s: %v has no flag --%s: %s", path, commands, unknown[0], text)
				}
			}
		}
	}
}

// TestAdviceAboutTargets: the code for targets is shared, so each command meets each kind of target that cannot be used.
func TestAdviceAboutTargets(t *testing.T) {
	t.Parallel()
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	plain := refserver.RunT(t)
	guarded := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	secure := refserver.RunT(t, refserver.WithHTTPS(testcert.New(t).Server(testcert.Options{}).ServerConfig(nil)))
	console := refserver.RunT(t, refserver.WithLine(behaviour.Line30), refserver.WithConsolePort(0))
	targets := [][]string{
		{other.URL + "/nacos"}, {guarded.Addr()}, {guarded.Addr(), "--user=nacos", "--password=wrong"},
		{"https://" + secure.Addr()}, {secure.Addr() + "/nacos"}, {console.ConsoleAddr() + "/nacos"},
		{plain.Addr(), "--grpc", testenv.ClosedAddress(t)},
		{plain.Addr(), "--grpc", other.Listener.Addr().String()},
		{fmt.Sprintf("%s,localhost:%d", plain.Addr(), plain.Port())},
	}
	for _, command := range [][]string{{"doctor"}, {"conformance", oneCheck}, {"bench"}, {"chaos", "undo"}, {"upgrade", "check", "--to=3.0.3"}} {
		name := strings.Join(slices.DeleteFunc(slices.Clone(command), func(word string) bool { return word[0] == '-' }), " ")
		known := flagsOf(t, name)
		for _, target := range targets {
			r := run(t, slices.Concat(command, []string{"--target"}, target)...)
			for line := range strings.Lines(r.stdout + strings.ReplaceAll(r.stderr, "nacos-tck: ", "")) {
				if unknown := unknownFlags(line, known); len(unknown) > 0 {
					t.Errorf("%s has no flag --%s: %s", name, unknown[0], line)
				}
			}
		}
	}
}
