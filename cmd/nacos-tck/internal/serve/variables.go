package serve

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

// variables is the environment of the image. It remembers which variables were read, and the first wrong value.
type variables struct {
	values  map[string]string
	wasRead map[string]bool
	err     error
}

// serviceLink matches the variables that Kubernetes adds for each Service. A Service named nacos-console gives NACOS_CONSOLE_PORT.
var serviceLink = regexp.MustCompile(`^\w+_PORT(=(tcp|udp)://|_\d+_(TCP|UDP))|^NACOS_(\w+_)?SERVICE_(HOST|PORT)`)

// newVariables spells the names as Spring does, for which nacos.core.auth.enabled is NACOS_CORE_AUTH_ENABLED.
func newVariables(environment []string) *variables {
	v := &variables{values: map[string]string{}, wasRead: map[string]bool{}}
	for _, entry := range environment {
		name, value, _ := strings.Cut(entry, "=")
		if strings.Contains(name, ".") {
			name = strings.ToUpper(strings.ReplaceAll(name, ".", "_"))
		}
		if value != "" && !serviceLink.MatchString(entry) {
			v.values[name] = strings.TrimSpace(value)
		}
	}
	return v
}

// first returns the first of the variables that is set, or empty texts.
func (v *variables) first(names []string) (name, value string) {
	for _, candidate := range names {
		v.wasRead[candidate] = true
		if value == "" && v.values[candidate] != "" {
			name = candidate
			value = v.values[candidate]
		}
	}
	return name, value
}

func (v *variables) text(names ...string) string {
	_, value := v.first(names)
	return value
}

// number returns 0 if none of the variables is set.
func (v *variables) number(names ...string) int {
	name, value := v.first(names)
	if value == "" {
		return 0
	}

	number, err := strconv.ParseUint(value, 10, 31)
	if err != nil || number == 0 {
		v.err = cmp.Or(v.err, exit.Usage("%s: expected a number above 0, found %q", name, value))
	}
	return int(number)
}

// boolean accepts the words that Spring does.
func (v *variables) boolean(byDefault bool, names ...string) bool {
	name, value := v.first(names)
	switch strings.ToLower(value) {
	case "":
		return byDefault
	case "true", "on", "yes", "1":
		return true
	case "false", "off", "no", "0":
		return false
	}

	v.err = cmp.Or(v.err, exit.Usage("%s: expected true or false, found %q", name, value))
	return byDefault
}

// asItIs has the settings that describe what this server does anyway.
var asItIs = []string{
	"EMBEDDED_STORAGE=embedded", "FUNCTION_MODE=all", "NACOS_AUTH_SYSTEM_TYPE=nacos", "NACOS_AUTH_USER_AGENT_AUTH_WHITE_ENABLE=false",
	"NACOS_DEBUG=n", "PREFER_HOST_MODE=ip", "SERVER_SERVLET_CONTEXTPATH=/nacos", "SPRING_DATASOURCE_PLATFORM=derby",
}

// unsupported has the other variables of the official image. The first row that matches a name applies.
var unsupported = []struct {
	names  *regexp.Regexp
	reason string
}{
	{regexp.MustCompile(`^(MYSQL_|DB_|SPRING_(DATASOURCE|SQL)_)`), "this server reads no database; serve --snapshot loads data"},
	{regexp.MustCompile(`^(JVM_|JAVA_OPT|NACOS_DEBUG)`), "this server has no Java virtual machine"},
	{
		regexp.MustCompile(`^(NACOS_|SERVER_|(FUNCTION|PREFER_HOST)_MODE|PREFERRED_NETWORKS|(IGNORED|USE_ONLY_SITE)_INTERFACES)`),
		"this server has no such setting",
	},
}

// ignored returns a sentence for each variable of the official image that was not read. It shows no value, which may be secret.
func (v *variables) ignored() (sentences []string) {
	for _, name := range slices.Sorted(maps.Keys(v.values)) {
		if v.wasRead[name] || strings.HasPrefix(name, "NACOS_TCK_") || slices.Contains(asItIs, name+"="+v.values[name]) {
			continue
		}
		for _, row := range unsupported {
			if row.names.MatchString(name) {
				sentences = append(sentences, name+" is ignored: "+row.reason+".")
				break
			}
		}
	}
	return sentences
}
