package redact

import (
	"regexp"
	"slices"
	"strings"
)

// The characters at which a secret ends. In a single value, such as a URL, spaces and quotes can be a part of the secret.
const (
	endsInLine  = " \t\r\n\"'"
	endsInValue = ""
)

var (
	firstMember = regexp.MustCompile(`"[^"\\]*"\s*:`)
	headerLine  = regexp.MustCompile(`^[ \t>]*([\w.-]+)(?::| +=) *(\S[^\r\n]*)`)
	// The patterns below have the secret as their group.
	authorization = regexp.MustCompile(`B(?:earer|asic) +([a-z]*[A-Z\d][\w.=+/-]{6,})`)
	jsonWebToken  = regexp.MustCompile(`(eyJ[\w-]+\.eyJ[\w-]+\.[\w-]*)`)
	nativeDSN     = regexp.MustCompile(`:([^\s/]\S*)@(?:tcp|unix)\(`)
)

// inLine finds the secrets in a line that a program has printed.
func inLine(line string) []place {
	places := slices.Concat(inText(line, endsInLine), inHeader(line))
	if member := firstMember.FindStringIndex(line); member != nil {
		places = append(places, shift(inJSON(line[member[0]:]), member[0])...)
	}
	return places
}

// inValue finds the secrets in the value of a parameter, a property or a header whose own name is harmless.
func inValue(value string) []place {
	if isJSON(value) {
		return inJSON(value)
	}
	return inText(value, endsInValue)
}

func inText(text, ends string) []place {
	places := slices.Concat(inAssignments(text, ends), inGroups(text, authorization), inGroups(text, jsonWebToken))
	if !strings.Contains(text, "@") { // saves time in long logs
		return places
	}
	return slices.Concat(places, inURLs(text, ends), inGroups(text, nativeDSN))
}

func inGroups(text string, pattern *regexp.Regexp) (places []place) {
	for _, at := range pattern.FindAllStringSubmatchIndex(text, -1) {
		places = append(places, placeAt(text, at[2], at[3])...)
	}
	return places
}

// inHeader finds the secret of "Name: value" or "name = value": a header, or a line of YAML or of properties.
func inHeader(text string) []place {
	at := headerLine.FindStringSubmatchIndex(text)
	if at == nil || !IsSecretName(text[at[2]:at[3]]) {
		return nil
	}
	return placeAt(text, at[4], at[5])
}

// endOf returns the position of the first of some characters from a position on, or the length of the text.
func endOf(text string, from int, characters string) int {
	if length := strings.IndexAny(text[from:], characters); length >= 0 {
		return from + length
	}
	return len(text)
}

// inAssignments finds the secrets in name=value, also in a query or a list.
func inAssignments(text, ends string) (places []place) {
	done := 0
	for {
		sign := endOf(text, done, "=")
		if sign == len(text) {
			return places
		}

		beforeName := strings.TrimRightFunc(text[:sign], isOfName)
		done = sign + 1
		if IsSecretName(text[len(beforeName):sign]) {
			from, to := assignedValue(text, sign+1, separatorsAfter(beforeName), ends)
			places = append(places, placeAt(text, from, to)...)
			done = to
		}
	}
}

func isOfName(r rune) bool { return isAlphanumeric(r) || strings.ContainsRune("_.-", r) }

// separatorsAfter returns the characters that can separate the assignments of a list, from the text before one of them.
func separatorsAfter(text string) string {
	if strings.HasSuffix(text, "?") || strings.HasSuffix(text, "&") {
		return "&"
	}
	return "&;,"
}

var (
	nextAssignment = regexp.MustCompile(`^. ?[\w.-]+=`)
	nextURL        = regexp.MustCompile(`^[,;|] ?(https?|nacos)://`)
)

// assignedValue returns the bounds of the value at a position. A separator ends the value only before another assignment or URL,
// because users do not escape their passwords.
func assignedValue(text string, start int, separators, ends string) (from, to int) {
	isQuoted := strings.HasPrefix(text[start:], `"`) || strings.HasPrefix(text[start:], "'")
	if isQuoted && ends == endsInLine {
		return start + 1, endOf(text, start+1, text[start:start+1]+"\r\n")
	}

	end := endOf(text, start, ends)
	for i := start; i < end; i++ {
		isSeparator := strings.IndexByte(separators, text[i]) >= 0
		if (isSeparator && nextAssignment.MatchString(text[i:])) || nextURL.MatchString(text[i:]) {
			return start, i
		}
	}
	return start, end
}

// userInURL matches the start of a URL up to a colon, which a password or a port follows.
var userInURL = regexp.MustCompile(`://(?:\$?\{[^}]*\}|[^\s:/?#\[{])*:`)

// inURLs finds the passwords in scheme://user:password@host.
func inURLs(text, ends string) (places []place) {
	for _, user := range userInURL.FindAllStringIndex(text, -1) {
		places = append(places, passwordAt(text[:endOf(text, user[1], ends)], user[1])...)
	}
	return places
}

var (
	portAndMore = regexp.MustCompile(`^(\d{1,5}|\$?\{[^}]*\}|\$\w+)[/?#,;\s]`)
	plainServer = regexp.MustCompile(`^([\w.-]+:\d+|\d+\.\d+\.\d+\.\d+)`)
)

// passwordAt returns the password that begins at a position. It reaches to the last @ of its URL, whatever characters it has: a
// parser of URLs would stop at the first ?, # or /, and take the start of the password for a port.
func passwordAt(text string, from int) []place {
	firstAt := endOf(text, from, "@")
	hosts, _, _ := strings.Cut(text[firstAt:], "://")
	if hosts == "" {
		return nil
	}
	to := firstAt + strings.LastIndex(hosts, "@")

	// After a port, an @ belongs to the path, the query or a later URL, unless a server follows it.
	password := text[from:to]
	isLater := strings.ContainsAny(password, "= \t") || strings.Contains(password, "://")
	if portAndMore.MatchString(password) && (isLater || !plainServer.MatchString(text[to+1:])) {
		return nil
	}
	return placeAt(text, from, to)
}

// userFirst matches the start of an address without a scheme, up to the first character of a password or a port.
var userFirst = regexp.MustCompile(`^([^\s:/?#\[{@=]+(?:@[\w.-]+)?:)[^\s\\]`)

// inAddress finds the secrets in a URL or a DSN, which need not have a scheme.
func inAddress(address string) []place {
	places := inText(address, endsInValue)

	user := userFirst.FindStringSubmatch(address)
	hasScheme := strings.Contains(address[:endOf(address, 0, "@")], "://")
	isImage := strings.Contains(address, "@sha256:")
	if user == nil || hasScheme || isImage {
		return places
	}
	return append(places, passwordAt(address, len(user[1]))...)
}
