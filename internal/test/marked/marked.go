// Package marked makes secrets of which every part can be found in output, however it was cut or escaped.
package marked

import (
	"math/rand/v2"
	"regexp"
	"strings"
)

// Mark is in each part of a secret. No escaping changes it, and no other output has it.
const Mark = "Zq9x"

// Special are the characters that have broken masking, or could.
const Special = ";?#@/&=,:|'\" \\%+<>$(){}*é密😀"

// Secret returns a text with some of the characters, which have a mark on both sides.
func Secret(random *rand.Rand, characters string) string {
	all := []rune(characters)
	secret := Mark + Mark
	for range 1 + random.IntN(4) {
		secret += string(all[random.IntN(len(all))]) + Mark
	}
	return secret
}

// Without returns Special without the characters that end a value in some syntax.
func Without(characters string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(characters, r) {
			return -1
		}
		return r
	}, Special)
}

var markInContext = regexp.MustCompile(`(?i).{0,100}` + Mark + `.{0,60}`)

// Find returns the first part of a secret in an output, with the text around it, or "".
func Find(output string) string {
	if !strings.Contains(strings.ToLower(output), strings.ToLower(Mark)) {
		return ""
	}
	return markInContext.FindString(output)
}
