package doctor

import (
	"encoding/json"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// checkContent finds out whether the application can parse a configuration. Spring Cloud Alibaba compares only the end of the
// extension, in any case. Source: NacosDataParserHandler.
func (x *examination) checkContent(wanted model.WantedConfig, content string) {
	is := func(format string) bool { return strings.HasSuffix(strings.ToLower(wanted.Format), format) }
	switch {
	case is("yaml") || is("yml"):
		x.checkYAML(wanted, content)
	case is("properties"):
		x.checkProperties(wanted, content)
	case is("json"):
		x.checkJSON(wanted, content)
	case wanted.IsPropertySource && !is("xml"):
		x.addUncertain("config-content", "Spring has no parser for the extension of the configuration, and ignores it without an error.",
			model.ConfigName(wanted.Config).String()+" is read with the extension "+wanted.Format+".",
			"Use the extension properties, yaml, yml, json or xml, unless the application has its own PropertySourceLoader.")
	}
}

// stringOrComment matches a string of JSON, which is its group, or a comment outside of strings.
var stringOrComment = regexp.MustCompile(`("(?:[^"\\]|\\.)*")|//.*|(?s:/\*.*?\*/)`)

// checkJSON accepts comments, as newer releases of Spring Cloud Alibaba do.
func (x *examination) checkJSON(wanted model.WantedConfig, content string) {
	content = stringOrComment.ReplaceAllString(string(inputfile.ToUTF8([]byte(content))), "$1")
	var value json.RawMessage
	if err := json.Unmarshal([]byte(content), &value); err != nil {
		x.addUncertain("config-content", "The configuration is not valid JSON.", wanted.DataID+": "+err.Error(), "Correct it in the console.")
	}
}

// checkYAML reports no problem, because the parser is not that of the application. If that parser fails too, the application does not
// start, so the result is incomplete.
func (x *examination) checkYAML(wanted model.WantedConfig, content string) {
	documents, err := spring.ParseYAML(wanted.DataID, string(inputfile.ToUTF8([]byte(content))))
	isOnlyText := func(p spring.Properties) bool { return p[""] != "" }
	switch {
	case errors.Is(err, inputfile.ErrLimit):
	case err != nil:
		x.addUncertain("config-content", "The configuration is not valid YAML.", err.Error(), "Correct it in the console.")
	case slices.ContainsFunc(documents, isOnlyText):
		x.addUncertain("config-content", "The configuration is read as YAML, but has no keys.", model.ConfigName(wanted.Config).String()+" is one text.",
			"Write a colon and a space after each key, or use the extension properties.")
	}
	if strings.ContainsFunc(content, func(r rune) bool { return r > unicode.MaxASCII }) {
		x.add(Note, "config-content", "Spring reads this YAML only if the default charset of Java is UTF-8.",
			model.ConfigName(wanted.Config).String()+" has characters outside of ASCII. Comments count, too.",
			"With Java before 18, above all on Windows, start the application with -Dfile.encoding=UTF-8.")
	}
	if parts := octalValue.FindStringSubmatch(content); parts != nil {
		x.add(Note, "config-content", "YAML reads digits after a zero as an octal number, so the application gets 269 for 000415.",
			model.ConfigName(wanted.Config).String()+" has such a value for "+parts[1]+".", "Put the value in quotes if it is a text, such as a password.")
	}
	for _, document := range documents {
		var odd []string
		for _, key := range slices.Sorted(maps.Keys(document)) {
			if name, _, hasSign := strings.Cut(key, "="); hasSign { // the rest may be a secret
				odd = append(odd, name+"=")
			}
		}
		if len(odd) > 0 {
			x.addUncertain("config-content", "Keys of the configuration have an equals sign, so the application does not find their values.",
				model.ConfigName(wanted.Config).String()+" has "+lists.Enumerate(odd)+".", "Remove the sign: YAML has a colon after each key.")
		}
	}
}

// octalValue matches a line of YAML with a number that begins with a zero, and has its key.
var octalValue = regexp.MustCompile(`(?m)^[ \t]*([\w.-]+):[ \t]+0[0-7]+[ \t]*(?:#.*)?\r?$`)

// nestedKey matches a key of YAML that has further keys below it.
var nestedKey = regexp.MustCompile(`(?m)^[\w.-]+:[ \t]*\r?\n +[\w.-]+:`)

func (x *examination) checkProperties(wanted model.WantedConfig, content string) {
	if nestedKey.MatchString(content) {
		x.addUncertain("config-content", "The configuration is YAML, but is read as properties, so the application does not find its values.",
			model.ConfigName(wanted.Config).String()+" has nested keys.",
			"End the data id with .yaml, or in Spring set "+app.ConfigPrefix+"file-extension: the format in the console does not count.")
	}
}
