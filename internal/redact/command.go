package redact

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// inCommandOrValue finds the secrets in a shell command, or in a single value such as a URL or name=value, in which the operators
// and quotes of the shell are ordinary characters.
func inCommandOrValue(text string) []place {
	places := inCommand(text)
	if !strings.ContainsAny(text, spaces) || userFirst.MatchString(text) {
		places = append(places, inArgument(text)...)
	}
	return places
}

var (
	longFlag = regexp.MustCompile(`^--[a-z][a-z-]*(=|$)`)
	// scriptFlag matches the flag with which a shell takes a command.
	scriptFlag = regexp.MustCompile(`^-[a-z]{0,3}c$`)
	// Beside a flag for the user, -p is a password, unless a port, a mapping of ports, a path or another flag follows.
	userFlag   = regexp.MustCompile(`^(-u|--?user(name)?)(=|$)`)
	noPassword = regexp.MustCompile(`^(\d{1,5}|[\d.:-]+:[\d-]+(/\w+)?|\.{0,2}/.*|-.*)$`)
	// ownFlags matches the programs whose flags for passwords have no secret name.
	ownFlags = regexp.MustCompile(`^(curl|sshpass|mysql|mariadb)`)
)

func inCommand(command string) (places []place) {
	s := splitWords(command)
	hasUser := slices.ContainsFunc(s.words, func(w word) bool { return userFlag.MatchString(string(w.text)) })

	var program, previous string
	for _, w := range s.words {
		if w.startsCommand {
			program = ""
			previous = ""
		}

		text := string(w.text)
		found := inWord(program, previous, text)
		if hasUser && previous == "-p" && program == "" && !noPassword.MatchString(text) { // as in nacos-cli -u nacos -p secret
			found = placeAt(text, 0, len(text))
		}
		for _, p := range found {
			if !s.isExpanded(w, p) {
				places = append(places, s.inCommand(w, p))
			}
		}

		if program == "sshpass" && strings.HasPrefix(previous, "-p") { // a later -p is the port of ssh
			program = ""
		}
		if name := ownFlags.FindString(path.Base(text)); name != "" && previous != "-u" {
			program = name
		}
		previous = text
	}
	return places
}

// inWord finds the secrets in a word of a command. The program is the last one before the word that matches ownFlags, or "".
func inWord(program, previous, text string) []place {
	followsSecretFlag := strings.HasPrefix(previous, "-") && !strings.Contains(previous, "=") && IsSecretName(previous)
	switch {
	case followsSecretFlag && !longFlag.MatchString(text), program == "sshpass" && previous == "-p":
		return placeAt(text, 0, len(text))
	case program == "curl" && (previous == "-u" || previous == "--user" || strings.HasPrefix(text, "-u")):
		return placeAt(text, min(endOf(text, 0, ":")+1, len(text)), len(text))
	case program != "" && program != "curl" && strings.HasPrefix(text, "-p"):
		return placeAt(text, len("-p"), len(text))
	case scriptFlag.MatchString(previous) && strings.ContainsAny(text, spaces):
		return inCommand(text)
	}
	return inArgument(text)
}

var leadingName = regexp.MustCompile(`^[\pL\w.\[\]-]+=`)

// inArgument finds the secrets in what a program gets as one argument. Names can be nested, as in --env=NAME=value.
func inArgument(text string) []place {
	name := leadingName.FindString(text)
	if name != "" && !IsSecretName(strings.TrimSuffix(name, "=")) {
		return shift(inArgument(text[len(name):]), len(name))
	}
	if isJSON(text) {
		return inJSON(text)
	}

	places := slices.Concat(inHeader(text), inGroups(text, authorization))
	if name != "" {
		places = append(places, placeAt(text, len(name), len(text))...)
	}

	// An argument with spaces can be a command itself, as for ssh or --process.
	hasSpaces := strings.ContainsAny(text, spaces)
	if hasSpaces {
		places = append(places, inCommand(text)...)
	}
	if !hasSpaces || userFirst.MatchString(text) {
		places = append(places, inAddress(text)...)
	}
	return places
}
