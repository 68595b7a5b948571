package java

import (
	"strconv"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Float is a Java float.
type Float float32

// MarshalJSON writes the fewest digits that identify the number, with at least one decimal.
func (f Float) MarshalJSON() ([]byte, error) {
	shortest, err := strconv.ParseFloat(strconv.FormatFloat(float64(f), 'g', -1, 32), 64)
	if err != nil {
		return nil, err
	}
	return wire.Double(shortest).MarshalJSON()
}

// UnmarshalJSON reads what wire.Double reads.
func (f *Float) UnmarshalJSON(b []byte) error {
	var d wire.Double
	err := d.UnmarshalJSON(b)
	*f = Float(d)
	return err
}

// Integer parses an integer that fits bits. It can have a sign, and decimal digits of any script.
// Source: java.lang.Integer.parseInt, java.lang.Long.parseLong.
func Integer(text string, bits int) (n int64, ok bool) {
	n, err := strconv.ParseInt(strings.Map(asciiDigit, text), 10, bits)
	return n, err == nil
}

// Parameter parses an integer that fits bits, as Spring does for parameters: it ignores all white space, and numbers with 0x or #
// after the sign are hexadecimal.
// Source: org.springframework.util.NumberUtils.parseNumber; measured 2.5.1.
func Parameter(text string, bits int) (n int64, ok bool) {
	text = WithoutSpace(text)
	sign, digits := "", text
	if strings.HasPrefix(text, "-") {
		sign = "-"
		digits = text[1:]
	}
	for _, prefix := range []string{"0x", "0X", "#"} {
		if hex, found := strings.CutPrefix(digits, prefix); found {
			n, err := strconv.ParseInt(sign+hex, 16, bits)
			return n, err == nil && !strings.HasPrefix(hex, "-") && !strings.HasPrefix(hex, "+")
		}
	}
	return Integer(text, bits)
}

// WithoutSpace removes all white space.
func WithoutSpace(text string) string {
	return strings.Map(func(r rune) rune {
		if isWhitespace(r) {
			return -1
		}
		return r
	}, text)
}

// NotANumber returns the message of Java's NumberFormatException.
func NotANumber(text string) string { return `For input string: "` + text + `"` }

// asciiDigit converts decimal digits of any script to ASCII. It makes _ invalid, which Go accepts and Java does not.
func asciiDigit(r rune) rune {
	switch {
	case r == '_':
		return 'x'
	case r < 0x80:
		return r
	}
	for _, digits := range unicode.Nd.R16 {
		if r >= rune(digits.Lo) && r <= rune(digits.Hi) {
			return '0' + (r-rune(digits.Lo))%10
		}
	}
	return r
}
