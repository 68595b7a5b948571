// Package redact keeps secrets, and the data of a server's other users, out of output and files.
package redact

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Mask stands for a secret.
const Mask = "***"

const (
	secretName = `[\w.-]*(?:password|passwd|pwd|secret|token|identity|credentials?|auth-admin|api[._-]?key)(?:[._-]?(?:key|value|\d))*`
	shellWord  = `((?:'[^']*'|"[^"]*"|[^\s'";&|)])+)`
)

// secretPlaces match a secret in a command, as their only group.
var secretPlaces = []*regexp.Regexp{
	regexp.MustCompile(`(?i)'` + secretName + `=([^']+)'`),
	regexp.MustCompile(`(?i)"` + secretName + `=([^"]+)"`),
	regexp.MustCompile(`(?i)(?:^|[^\w.'"-])` + secretName + `=` + shellWord), // NAME=value, --name=value, -Dname=value
	regexp.MustCompile(`(?i)\s-` + secretName + `\s+` + shellWord),           // --name value
	regexp.MustCompile(`(?i)(?:bearer|basic|accessToken:) +([\w.=+/-]{8,})`),
	regexp.MustCompile(`://[^\s:/@]*:([^\s@/]+)@`),
	regexp.MustCompile(`\w:(\S+)@(?:tcp|unix)\(`),
	regexp.MustCompile(`\b(?:mysql|mariadb|sshpass)\w*(?:\s[^;|&]*)?\s-p ?` + shellWord),
	regexp.MustCompile(`\bcurl(?:\s[^;|&]*)?\s(?:-u|--user) ['"]?[^\s:]+:([^\s'"]+)`),
}

// reference matches a value that only says where a secret comes from: a variable, a command or a placeholder.
var reference = regexp.MustCompile(`^(?:\w+:)?"?(?:\$|\{[a-z-]+\})`)

// Secrets are texts that no output may have.
type Secrets []string

// In returns the secrets in a shell command, which it recognizes by the names of flags, properties and variables, and those that
// the caller knows.
func In(command string, known ...string) Secrets {
	_, found := maskPlaces(command)
	var secrets Secrets
	for _, value := range slices.Concat(found, known) {
		value = strings.Trim(value, `'"`)
		_, password, _ := strings.Cut(value, ":") // name:password
		secrets = append(secrets, value, strings.Trim(password, `'"`), url.QueryEscape(cmp.Or(password, value)))
	}
	// The default password is no secret, and is a part of most names and paths.
	secrets = slices.DeleteFunc(secrets, func(s string) bool { return !strings.ContainsFunc(s, isAlphanumeric) && len(s) < short || s == "nacos" })
	slices.SortFunc(secrets, func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) })
	return slices.Compact(secrets)
}

// Command returns a shell command without its secrets; see In.
func Command(command string, known ...string) string {
	masked, _ := maskPlaces(command)
	return In(command, known...).Hide(masked)
}

func maskPlaces(command string) (masked string, values []string) {
	for _, place := range secretPlaces {
		for _, at := range slices.Backward(place.FindAllStringSubmatchIndex(command, -1)) {
			if value := command[at[2]:at[3]]; value != Mask && !reference.MatchString(value) {
				command = command[:at[2]] + Mask + command[at[3]:]
				values = append(values, value)
			}
		}
	}
	return command, values
}

// short is the length below which a secret may well be a part of other text.
const short = 6

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// Hide masks the secrets in a text. Short ones are masked only as whole words, or they would garble other words.
func (s Secrets) Hide(text string) string {
	for _, secret := range s {
		switch {
		case !strings.Contains(text, secret):
		case len(secret) < short && word.FindString(secret) == secret:
			text = word.ReplaceAllStringFunc(text, func(w string) string {
				if w == secret {
					return Mask
				}
				return w
			})
		default:
			text = strings.ReplaceAll(text, secret, Mask)
		}
	}
	return text
}

var word = regexp.MustCompile(`\w+`)

// Copy copies the output of a program without the secrets.
func (s Secrets) Copy(to io.Writer, from io.Reader) error {
	const longestLine = 1 << 20 // longer ones are copied in parts
	in := bufio.NewReaderSize(from, longestLine)
	out := bufio.NewWriter(to)
	for {
		line, err := in.ReadSlice('\n')
		_, _ = out.WriteString(s.Hide(string(line))) // Flush returns the error
		switch {
		case errors.Is(err, io.EOF):
			return out.Flush()
		case err != nil && !errors.Is(err, bufio.ErrBufferFull):
			return err
		}
	}
}
