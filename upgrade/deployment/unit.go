package deployment

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mattn/go-shellwords"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// This file reads a unit of systemd that starts an unpacked release.

var (
	directive = regexp.MustCompile(`(?m)^\s*(\w+)\s*=\s*(.*?)\s*$`)
	// officialStart matches a call of the start script with nothing but its own options. The group is the folder of the server.
	officialStart = regexp.MustCompile(`^(?:\S*/(?:ba)?sh\s+)?(\S*)/bin/startup\.sh(?:\s+-[mfp]\s+\w+)*$`)
	// javaInPath matches the version in the name of a folder, as in java-1.8.0-openjdk, jdk8u372-b07 and temurin-17-jre.
	javaInPath = regexp.MustCompile(`(?i)(?:java|jdk|jre|temurin|zulu|corretto)[-_]?(?:1\.)?(\d\d?)(?:\D|$)`)
)

// harmlessDirectives cannot stop a new version where the old one has started.
var harmlessDirectives = strings.Fields(`Description Documentation After Before Wants Requires WantedBy RequiredBy Alias User Group
	WorkingDirectory ExecStop ExecReload Restart RestartSec StartLimitInterval StartLimitIntervalSec StartLimitBurst TimeoutStopSec KillMode
	KillSignal SuccessExitStatus LimitNOFILE PrivateTmp StandardOutput StandardError SyslogIdentifier`)

func isUnit(path string) bool { return filepath.Ext(path) == ".service" }

func namesJava(variable string) bool { return variable == "JAVA_HOME" || variable == "PATH" }

// readUnit returns the server that a unit starts. folder has its files; it is empty for the folder that the unit names.
func readUnit(path, folder string) ([]*Node, error) {
	text, err := readText(path, spring.MaxFile)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", expectedHome, err)
	}

	named := startedFolder(text)
	if named == "" && !strings.Contains(strings.ToLower(text), "nacos") {
		return nil, fmt.Errorf("%s: expected a unit that starts Nacos, found another: name the directory of the server", path)
	}
	if folder == "" && exists(named, MainFile) && filepath.IsAbs(named) {
		folder = named
	}

	n := NewNode()
	if folder == "" {
		n.addUnknownFile(MainFile, "the folder of the server (a further --home)")
	} else if n, err = ReadFolder(folder); err != nil {
		return nil, err
	}

	n.addUnit(filepath.Base(path), text)
	return []*Node{n}, nil
}

func directivesOf(unit string) [][]string {
	return directive.FindAllStringSubmatch(strings.ReplaceAll(unit, "\\\n", " "), -1)
}

func startedFolder(unit string) (folder string) {
	for _, found := range directivesOf(unit) {
		if start := officialStart.FindStringSubmatch(found[2]); found[1] == "ExecStart" && start != nil {
			folder = start[1]
		}
	}
	return folder
}

// addUnit applies the options, the variables and the Java of a unit.
func (n *Node) addUnit(name, text string) {
	n.addStartOptions(text)
	n.userFiles[name] = userFile{name: name, content: text}

	var program, kind string
	for _, found := range directivesOf(text) {
		switch key, value := found[1], found[2]; key {
		case "Environment":
			words, err := shellwords.Parse(value) // it runs and expands nothing
			n.doubtIf(err != nil, "a line Environment in "+name)
			if len(words) > 0 {
				n.addVariables(name, assignmentsIn(words))
			}
		case "EnvironmentFile":
			n.moreVariables = append(n.moreVariables, "the EnvironmentFile of "+name)
		case "ExecStart":
			n.doubtIf(!officialStart.MatchString(value), "ExecStart in "+name)
			program, _, _ = strings.Cut(value, " ")
		case "Type":
			kind = value
		default:
			n.doubtIf(value != "" && !slices.Contains(harmlessDirectives, key), key+" in "+name)
		}
	}

	startsJava := filepath.Base(program) == "java"
	n.doubtIf(kind != "forking" && !startsJava, "Type in "+name) // startup.sh ends at once, and systemd then ends its Java

	// The start script prefers JAVA_HOME to the PATH.
	place, isSet := n.Variables["JAVA_HOME"]
	if !isSet {
		place = n.Variables["PATH"]
	}
	if startsJava {
		place.Text = program
	}
	if found := javaInPath.FindStringSubmatch(place.Text); found != nil {
		n.java, _ = strconv.Atoi(found[1]) // the group has only digits
	}
}
