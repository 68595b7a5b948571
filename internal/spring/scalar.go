package spring

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
)

var (
	wholeNumber  = regexp.MustCompile(`^[-+]?(0b[01_]+|0[0-7_]+|0x[0-9a-fA-F_]+|[1-9][0-9_]*)$`)
	fraction     = regexp.MustCompile(`^[-+]?(\d[\d_]*\.[\d_]*|\.\d[\d_]*)$`)
	withExponent = regexp.MustCompile(`^[-+]?\d[\d_]*(\.[\d_]*)?[eE][-+]?\d+$`)
	truthValues  = map[string]string{"yes": "true", "on": "true", "true": "true", "no": "false", "off": "false", "false": "false"}
)

// scalarText returns what an application gets for a scalar. Spring reads YAML 1.1, so that without quotes the namespace 007 is
// "7", and the password 1.10 is "1.1".
func scalarText(n *yaml.Node) string {
	isText := n.Style != 0 && n.Tag == "!!str" // in quotes, in a block, or with that tag
	if isText {
		return n.Value
	}
	if n.Tag == "!!null" {
		return ""
	}
	if truth, is := truthValues[strings.ToLower(n.Value)]; is {
		return truth
	}
	if number, err := strconv.ParseInt(n.Value, 0, 64); err == nil && wholeNumber.MatchString(n.Value) {
		return strconv.FormatInt(number, 10)
	}
	if fraction.MatchString(n.Value) || withExponent.MatchString(n.Value) {
		number, _ := strconv.ParseFloat(strings.ReplaceAll(n.Value, "_", ""), 64) // too large a number is infinite, as in Java
		return javaDouble(number)
	}
	return n.Value
}

// javaDouble is like Double.toString of Java.
func javaDouble(number float64) string {
	switch size := math.Abs(number); {
	case math.IsInf(number, 1):
		return "Infinity"
	case math.IsInf(number, -1):
		return "-Infinity"
	case size == 0 || 1e-3 <= size && size < 1e7:
		return withPoint(strconv.FormatFloat(number, 'f', -1, 64))
	}
	digits, padded, _ := strings.Cut(strconv.FormatFloat(number, 'E', -1, 64), "E")
	exponent, _ := strconv.Atoi(padded) // such as +07
	return withPoint(digits) + "E" + strconv.Itoa(exponent)
}

func withPoint(digits string) string {
	if strings.Contains(digits, ".") {
		return digits
	}
	return digits + ".0"
}
