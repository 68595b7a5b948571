// Package redact keeps secrets, and the data of a server's other users, out of output and files.
//
// A secret is recognized by its name (IsSecretName), or by its place in a URL or a DSN. Command masks it in what the user has written,
// and JSON, Form and Header mask it in traffic. In collects the secrets, so that Secrets.Hide also finds them where a program repeats
// them without a name. Mask a text before you split or cut it: a part of a secret cannot be recognized.
package redact

import (
	"bufio"
	"errors"
	"io"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Secrets are texts that no output may have.
type Secrets []string

// Command returns a shell command, or a single value such as a URL or name=value, without its secrets and the known ones.
func Command(command string, known ...string) string {
	return mask(command, append(inCommandOrValue(command), In(command, known...).occurrences(command, isWholeSecret)...))
}

// HasPassword reports whether an address, or one in a list, has user:password@ before its host.
func HasPassword(address string) bool {
	return strings.Contains(mask(address, inAddress(address)), ":"+Mask+"@")
}

var variableInCommand = regexp.MustCompile(`\$\{?(\w+)`)

// In returns the secrets that Command masks, and the secrets in the environment variables that the command names.
func In(command string, known ...string) Secrets {
	values := slices.Concat(known, secretsAt(inCommandOrValue(command)))
	for _, variable := range variableInCommand.FindAllStringSubmatch(command, -1) {
		values = append(values, inVariable(variable[1], os.Getenv(variable[1]))...)
	}

	var secrets Secrets
	for _, value := range values {
		secrets = append(secrets, variants(value)...)
	}
	secrets = slices.DeleteFunc(secrets, isCommon)
	slices.Sort(secrets)
	return slices.Compact(secrets)
}

// InProcess returns the secrets in the arguments of a process, and in the environment, which it inherits.
func InProcess(args ...string) Secrets {
	var inherited []string
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		inherited = append(inherited, inVariable(name, value)...)
	}

	words := make([]string, len(args))
	for i, arg := range args {
		words[i] = plaintext.ShellWord(arg)
	}
	return In(strings.Join(words, " "), inherited...)
}

// inVariable returns the secrets in an environment variable. It leaves out short values, as in MAX_TOKENS=100, because most variables
// have nothing to do with a run.
func inVariable(name, value string) []string {
	if name == "PWD" || name == "OLDPWD" { // directories
		return nil
	}
	secrets := secretsAt(inArgument(name + "=" + value))
	return slices.DeleteFunc(secrets, func(secret string) bool { return len(secret) < short })
}

func secretsAt(places []place) []string {
	secrets := make([]string, len(places))
	for i, p := range places {
		secrets[i] = p.secret
	}
	return secrets
}

// variants returns a secret, and the texts that a program may make of it.
func variants(secret string) []string {
	_, password, _ := strings.Cut(secret, ":") // name:password
	unescaped, _ := url.PathUnescape(secret)   // "" if it is not from a URL
	others := append(strings.Split(secret, "\n"), password, unescaped, strings.Join(strings.Fields(secret), " "))
	others = slices.DeleteFunc(others, func(other string) bool { return len(other) < short })
	return append(others, secret)
}

// short is the length below which a secret may well be a part of other text.
const short = 6

// isCommon reports whether masking a text everywhere would do only harm. The default password is a part of most names and paths.
func isCommon(secret string) bool {
	return secret == "nacos" || (len(secret) < short && !strings.ContainsFunc(secret, isAlphanumeric))
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// Hide masks the secrets in the output of a program, also where they are escaped, and further ones that it recognizes there.
func (s Secrets) Hide(text string) string {
	places := s.occurrences(text, isWholeSecret)
	start := 0
	for line := range strings.Lines(text) {
		places = append(places, shift(inLine(line), start)...)
		start += len(line)
	}
	return mask(text, places)
}

// HideInMessage masks the secrets in a sentence of nacos-tck. Examples such as root:password@host stay, and so do the words of the
// sentence if a password is an ordinary word.
func (s Secrets) HideInMessage(message string) string {
	return mask(message, s.occurrences(message, isQuotedSecret))
}

// filter decides whether a text that equals a secret is that secret, from the texts before and after it.
type filter func(before, secret, after string) bool

// isWholeSecret accepts a short secret only as a whole word, or it would garble other words.
func isWholeSecret(before, secret, after string) bool {
	return len(secret) >= short || (!endsWithWord(before) && !startsWithWord(after))
}

// isQuotedSecret accepts a secret that looks like a word only where a message has values.
func isQuotedSecret(before, secret, after string) bool {
	looksLikeWord := len(secret) < short || strings.TrimFunc(secret, unicode.IsLower) == ""
	isValue := before != "" && strings.IndexByte(`:="`, before[len(before)-1]) >= 0 && !startsWithWord(after)
	return !looksLikeWord || isValue
}

var startsWithWord = regexp.MustCompile(`^\w`).MatchString

func endsWithWord(text string) bool { return text != "" && startsWithWord(text[len(text)-1:]) }

// occurrences finds the secrets as they are, and with one or two levels of escapes, such as a URL in JSON.
func (s Secrets) occurrences(text string, accept filter) []place {
	if len(s) == 0 {
		return nil
	}
	plain := func(text string) []place { return s.plainOccurrences(text, accept) }
	return alsoEscaped(alsoEscaped(plain))(text)
}

// alsoEscaped extends a search to one more level of escapes.
func alsoEscaped(find func(string) []place) func(string) []place {
	return func(text string) []place {
		places := find(text)
		for _, e := range escapings {
			if e.isIn(text) {
				places = append(places, e.search(text, find)...)
			}
		}
		return places
	}
}

func (s Secrets) plainOccurrences(text string, accept filter) (places []place) {
	for _, secret := range s {
		done := 0
		for secret != "" && strings.Contains(text[done:], secret) {
			from := done + strings.Index(text[done:], secret)
			done = from + len(secret)
			if accept(text[:from], secret, text[done:]) {
				places = append(places, place{from: from, to: done, secret: secret})
			}
		}
	}
	return places
}

// Copy copies the output of a program without the secrets. It passes each line on before it waits for the next one.
func (s Secrets) Copy(to io.Writer, from io.Reader) error {
	const longestLine = 1 << 20 // longer ones are copied in parts
	in := bufio.NewReaderSize(from, longestLine)
	for {
		line, readErr := in.ReadSlice('\n')
		if len(line) > 0 { // even an empty write waits for the reader of a pipe
			if _, err := io.WriteString(to, s.Hide(string(line))); err != nil {
				return err
			}
		}

		switch {
		case errors.Is(readErr, io.EOF):
			return nil
		case readErr != nil && !errors.Is(readErr, bufio.ErrBufferFull):
			return readErr
		}
	}
}
