package baseline

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// What stands for a masked value.
const (
	varies     = "{varies}"
	anyNumber  = "{a number}"
	anyList    = "{a list}"
	anyObject  = "{an object}"
	connection = "{connection}"
	anyHost    = "{host}"
)

// keepType leaves only the type of a value, on which clients depend.
func keepType(m *masker, p property) (any, bool) {
	if p.value == "NaN" && m.masks.has(missingFigures) {
		return anyNumber, true
	}

	switch p.value.(type) {
	case json.Number:
		return anyNumber, true
	case []any:
		return anyList, true
	case map[string]any:
		return anyObject, true
	case nil:
		return nil, true
	}
	return varies, true
}

func maskNumber(_ *masker, p property) (any, bool) {
	_, isNumber := p.value.(json.Number)
	return anyNumber, isNumber
}

func omitConnection(m *masker, p property) (any, bool) {
	key := m.parts(p.name)
	return omitted{}, key != p.name && strings.Contains(key, connection)
}

func omitNamespaceOfOthers(_ *masker, p property) (any, bool) {
	_, isList := p.value.([]any)
	return omitted{}, isList && strings.HasSuffix(p.parent.path, "services") && !mentionsAttempt(string(encode(p.value)))
}

func maskSharedUsage(m *masker, p property) (any, bool) {
	if isScopeOfAttempt(p.parent.values) || m.reader.hasOnlyOwnData() {
		return nil, false
	}
	return keepType(m, p)
}

// isScopeOfAttempt reports whether an object describes a namespace or a group that only the attempt uses.
func isScopeOfAttempt(object map[string]any) bool {
	return mentionsAttempt(fmt.Sprint(object["namespace"], object["namespaceId"], object["tenant"], object["group"], object["groupName"]))
}

// canonical writes 1.0 as 1.
func canonical(number json.Number) json.Number {
	value, err := number.Float64()
	if err != nil || !strings.ContainsAny(string(number), ".eE") {
		return number
	}
	return json.Number(strconv.FormatFloat(value, 'f', -1, 64))
}

func maskPortOfClient(m *masker, p property) (any, bool) {
	if p.parent.masked["ip"] != anyHost {
		return nil, false
	}
	return keepType(m, p)
}

// roundLifetime rounds seconds up to half an hour.
func roundLifetime(_ *masker, p property) (any, bool) {
	const unit = 1800
	number, isNumber := p.value.(json.Number)
	seconds, _ := number.Float64() // a number that is too large becomes infinite
	return min(math.Ceil(seconds/unit)*unit, math.MaxInt64), isNumber
}

// maskSecret leaves the content and its key. They belong to the attempt, because entries of others are gone.
func maskSecret(_ *masker, p property) (any, bool) {
	text, _ := p.value.(string)
	return redact.Mask, text != "" && redact.IsSecretName(p.name) && p.name != "content" && p.name != "encryptedDataKey"
}

func maskUser(m *masker, p property) (any, bool) {
	namesUser := strings.HasSuffix(p.name, "User") || (p.name == "username" && m.reader.Entries == BuiltInEntries)
	return "{user}", namesUser && m.reader.User != "" && p.value == m.reader.User
}

func maskAuthor(m *masker, p property) (any, bool) {
	return "{user}", m.reader.User != "" && p.value == m.reader.User
}

// maskAuthorInText is for the front matter of a downloaded prompt.
func maskAuthorInText(m *masker, text string) string {
	return strings.Replace(text, `srcUser: "`+m.reader.User+`"`, `srcUser: "{user}"`, 1)
}

func replacing(pattern, replacement string) func(string) string {
	compiled := regexp.MustCompile(pattern)
	return func(text string) string { return compiled.ReplaceAllLiteralString(text, replacement) }
}

// host matches an IP address with its port. The addresses that cases choose begin with 127.1.
var host = regexp.MustCompile(`\b\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}\b(:\d+)?`)

func maskHosts(text string) string {
	return host.ReplaceAllStringFunc(text, func(address string) string {
		if strings.HasPrefix(address, "127.1.") {
			return address
		}
		return anyHost
	})
}

// figure matches a number that is no part of a word.
var figure = regexp.MustCompile(`\b\d+(\.\d+)*\b`)

func maskFigures(m *masker, text string) string {
	text = m.parts(text)                           // an address is no figure
	if m.isError || !strings.Contains(text, " ") { // a single word is a value, such as a setting in quotes
		return text
	}
	return figure.ReplaceAllLiteralString(text, "{number}")
}

var classLoader = regexp.MustCompile(`loader org\.springframework\.boot\.loader\.[\w.]+ \{object\}`)

func withPlainClassLoader(text string) any {
	return classLoader.ReplaceAllLiteralString(text, "loader 'app'")
}

func emptyAsNull(text string) any {
	if text == "" {
		return nil
	}
	return text
}

func byContent(a, b any) int { return strings.Compare(string(encode(a)), string(encode(b))) }

// byName keeps a value that varies from changing the order of the names.
func byName(a, b any) int {
	return cmp.Or(strings.Compare(compare.Identify(a), compare.Identify(b)), byContent(a, b))
}
