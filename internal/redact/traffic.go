package redact

import (
	"regexp"
	"slices"
	"strings"
)

// JSON masks the values with secret names, and the secrets inside other strings, such as URLs or further JSON. The text may be cut.
// The public values stay, as they do in Form and Header.
func JSON(text string, public ...string) string {
	return mask(text, without(public, inJSON(text)))
}

// Form masks the secrets in a form or a query. All other text stays as the client has encoded it.
func Form(form string, public ...string) string {
	var places []place
	start := 0
	for parameter := range strings.SplitSeq(form, "&") {
		name, value, _ := strings.Cut(parameter, "=")
		found := inQuery.search(value, finderFor(name))
		places = append(places, shift(found, start+len(name)+1)...)
		start += len(parameter) + 1
	}
	return mask(form, without(public, places))
}

// Header returns the value of a header without secrets.
func Header(name, value string, public ...string) string {
	return mask(value, without(public, finderFor(name)(value)))
}

func without(public []string, places []place) []place {
	return slices.DeleteFunc(places, func(p place) bool { return slices.Contains(public, strings.TrimPrefix(p.secret, "Bearer ")) })
}

// finderFor returns the function that finds the secrets in the value with a name.
func finderFor(name string) func(string) []place {
	if IsSecretName(name) {
		return wholeValue
	}
	return inValue
}

// wholeValue has no exceptions, unlike placeAt: what a client sends is no placeholder.
func wholeValue(value string) []place {
	if value == "" {
		return nil
	}
	return []place{{to: len(value), secret: value}}
}

var (
	isJSON = regexp.MustCompile(`^\s*(\[\s*)*[{\[]\s*"`).MatchString
	// jsonToken matches a string, with the colon if it is a name, or a number, a bracket or a comma. The groups are the content of
	// the string, and the colon.
	jsonToken = regexp.MustCompile(`"((?:[^"\\]|\\.)*)"?(\s*:)?|-?\d[\d.eE+-]*|[{}\[\],]`)
)

// inJSON finds the secrets in JSON. All values below a secret name are secret.
func inJSON(text string) (places []place) {
	const outside = -1
	depth := 0
	secretDepth := outside // the depth of the member with a secret name that the token belongs to

	for _, at := range jsonToken.FindAllStringSubmatchIndex(text, -1) {
		token := text[at[0]:at[1]]
		isString := at[2] >= 0
		isName := at[4] >= 0
		isSecret := secretDepth != outside

		switch {
		case isName:
			if !isSecret && IsSecretName(text[at[2]:at[3]]) {
				secretDepth = depth
			}
		case isString:
			find := inValue
			if isSecret {
				find = wholeValue
			}
			places = append(places, shift(withBackslash.search(text[at[2]:at[3]], find), at[2])...)
		case token == "{" || token == "[":
			depth++
		case token == "}" || token == "]" || token == ",":
			if depth == secretDepth {
				secretDepth = outside
			}
			if token != "," {
				depth = max(depth-1, 0)
			}
		case isSecret:
			places = append(places, place{from: at[0], to: at[1], secret: token, isNumber: true})
		}
	}
	return places
}
