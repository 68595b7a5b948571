package upgrade

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// kind is a way to read a value. Values with the same meaning have the same effect.
type kind struct {
	expected string
	read     func(text string) (meaning string, isValid bool)
	// isOptional is true if an empty value stands for the default.
	isOptional bool
}

// kinds has the names of Java's types for what Spring converts. The primitive types refuse an empty value.
var kinds = map[string]kind{
	"":          {expected: "any text", read: matching(``)},
	"not empty": {expected: "a value that is not empty", read: matching(`\S`)},
	"word":      {read: matching(``), isOptional: true},
	"enum":      {read: func(text string) (string, bool) { return spring.Canonical(strings.TrimSpace(text)), true }, isOptional: true},

	"boolean":       {expected: "true or false", read: springBoolean},
	"Boolean":       {expected: "true or false", read: springBoolean, isOptional: true},
	"true or false": {expected: "exactly true or false", read: exactBoolean},
	"true or other": {expected: "only true as true", read: trueFor("true")},
	"yes or other":  {expected: "only true, on, yes, y and t as true", read: trueFor("true", "on", "yes", "y", "t")},

	"int":     {expected: "a whole number of 32 bits", read: springNumber(32)},
	"Integer": {expected: "a whole number of 32 bits", read: springNumber(32), isOptional: true},
	"long":    {expected: "a whole number", read: springNumber(64)},
	"Long":    {expected: "a whole number", read: springNumber(64), isOptional: true},
	"digits":  {expected: "a whole number without spaces", read: func(text string) (string, bool) { return number(text, 10, 64) }},
	"size":    {expected: "a size such as 10MB", read: matching(`^[-+]?\d+\s*([KMGT]?B)?\s*$`), isOptional: true},

	"context path":   {expected: "a path that begins with a slash", read: contextPath},
	"mysql or other": {expected: "only mysql as an external database", read: onlyMySQL},
	"database":       {expected: "the name of a database, such as mysql in small letters, without quotes and spaces", read: database},

	"Base64":                {expected: "at least 32 bytes in Base64", read: tokenKey(lenientBase64, false)},
	"Base64 or text":        {expected: "at least 32 bytes in Base64, or else as plain text", read: tokenKey(lenientBase64, true)},
	"strict Base64 or text": {expected: "at least 32 bytes in strict Base64, or else as plain text", read: tokenKey(strictBase64, true)},
}

// Read returns the meaning of a value, which is only for comparisons: it can be a secret.
func (r Reading) Read(text string) (meaning string, isValid bool) {
	k := kinds[r.Takes]
	if k.isOptional && strings.TrimSpace(text) == "" {
		text = r.Default
	}

	meaning, isValid = k.read(text)
	if r.Least != nil {
		n, _ := strconv.ParseInt(meaning, 10, 64) // the meaning of a valid number is decimal
		isValid = isValid && n >= *r.Least
	}
	if r.Values != nil {
		isValid = slices.ContainsFunc(r.Values, func(choice string) bool {
			ofChoice, _ := k.read(choice)
			return ofChoice == meaning
		})
	}

	return meaning, isValid
}

// Expected describes the valid values.
func (r Reading) Expected() string {
	if r.Least != nil {
		return fmt.Sprintf("%s, at least %d", kinds[r.Takes].expected, *r.Least)
	}

	return cmp.Or(strings.Join(r.Values, " or "), kinds[r.Takes].expected)
}

func matching(pattern string) func(string) (string, bool) {
	valid := regexp.MustCompile(pattern)
	return func(text string) (string, bool) { return text, valid.MatchString(text) }
}

// springBoolean follows StringToBooleanConverter.
func springBoolean(text string) (string, bool) {
	word := strings.ToLower(strings.TrimSpace(text))
	if slices.Contains([]string{"true", "on", "yes", "1"}, word) {
		return "true", true
	}

	return "false", slices.Contains([]string{"false", "off", "no", "0"}, word)
}

func exactBoolean(text string) (string, bool) {
	word := strings.ToLower(text)
	return word, word == "true" || word == "false"
}

func trueFor(words ...string) func(string) (string, bool) {
	return func(text string) (string, bool) {
		return strconv.FormatBool(slices.Contains(words, strings.ToLower(text))), true
	}
}

var hexadecimal = regexp.MustCompile(`^(-?)(?:0[xX]|#)([[:xdigit:]]+)$`)

// springNumber follows NumberUtils.parseNumber, which also ignores spaces between the digits.
func springNumber(bits int) func(string) (string, bool) {
	return func(text string) (string, bool) {
		text = strings.Join(strings.Fields(text), "")
		if parts := hexadecimal.FindStringSubmatch(text); parts != nil {
			return number(parts[1]+parts[2], 16, bits)
		}

		return number(text, 10, bits)
	}
}

func number(text string, base, bits int) (string, bool) {
	n, err := strconv.ParseInt(text, base, bits)
	return strconv.FormatInt(n, 10), err == nil
}

func contextPath(text string) (string, bool) {
	path := strings.TrimSuffix(strings.TrimSpace(text), "/")
	return path, path == "" || strings.HasPrefix(path, "/")
}

func onlyMySQL(text string) (string, bool) {
	if strings.EqualFold(text, "mysql") {
		return "mysql", true
	}

	return "derby", true
}

// database refuses what no plugin has as its name, such as the two quotes in the properties of old images.
func database(text string) (string, bool) {
	name := cmp.Or(strings.ToLower(text), "derby")
	isMisspelled := name == "mysql" && text != name

	return name, !isMisspelled && !strings.ContainsAny(text, "\"' \t")
}

// tokenKey returns the key that signs tokens. Some releases take a secret that they cannot decode as plain text.
func tokenKey(decode func(string) ([]byte, error), takesText bool) func(string) (string, bool) {
	const shortest = 32
	return func(text string) (string, bool) {
		key, err := decode(text)
		if err != nil {
			return text, takesText && len(text) >= shortest
		}

		return string(key), len(key) >= shortest
	}
}

// strictBase64 follows java.util.Base64: the padding is either right or missing.
func strictBase64(text string) ([]byte, error) {
	if strings.HasSuffix(text, "=") {
		return base64.StdEncoding.DecodeString(text)
	}

	return base64.RawStdEncoding.DecodeString(text)
}

var outsideBase64 = regexp.MustCompile(`^[^A-Za-z0-9+/=]+|[^A-Za-z0-9+/=]+$`)

// lenientBase64 gives the results of JJWT and of Nacos' Base64Decode. They skip other characters at both ends, take "=" for zero bits,
// ignore a last character that fills no byte, and drop a byte for each of up to two "=" at the end.
func lenientBase64(text string) ([]byte, error) {
	text = outsideBase64.ReplaceAllString(text, "")
	padding := min(2, len(text)-len(strings.TrimRight(text, "=")))
	if len(text)%4 == 1 {
		text = text[:len(text)-1]
	}

	key, err := base64.RawStdEncoding.DecodeString(strings.ReplaceAll(text, "=", "A"))

	return key[:max(0, len(key)-padding)], err
}
