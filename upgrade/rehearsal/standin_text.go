package rehearsal

import (
	cryptorand "crypto/rand"
	"math/rand/v2"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// standIns makes random texts that servers get in place of the texts of the user.
//
// A stand-in keeps what an upgrade can trip over: the number of characters of each size in UTF-8, all line ends and other invisible
// characters, and the blanks at both ends. Apart from those ends, it has them in a random order, because the lengths of lines and
// the places of signs would help to guess a password. Nothing else of the original goes into it, not even a hash.
//
// Equal texts get the same stand-in and different texts never do, because Nacos 3 merges two configurations only if they are equal.
type standIns struct {
	random *rand.Rand
	known  map[request]string
	taken  map[string]bool
}

type request struct {
	original  string
	withSigns bool
}

func newStandIns() *standIns {
	var key [32]byte
	_, _ = cryptorand.Read(key[:]) // it never fails

	return &standIns{random: rand.New(rand.NewChaCha8(key)), known: map[request]string{}, taken: map[string]bool{}}
}

const (
	letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	// signs begins with the characters that forms, JSON, SQL and HTML escape, so that short stand-ins have those.
	signs = `%+&\"'<=;,$#{}>?/:@!*()[]^_|~.-` + "`"
)

// text is for a value that no server reads. If the original has any sign, the stand-in has all signs for which there is room.
func (s *standIns) text(original string) string {
	return s.of(request{original: original, withSigns: strings.ContainsAny(original, signs)})
}

// word has no signs, for a value in which a sign could have a meaning.
func (s *standIns) word(original string) string { return s.of(request{original: original}) }

func (s *standIns) of(r request) string {
	const triesForEachLength = 100

	if standIn, isKnown := s.known[r]; isKnown {
		return standIn
	}

	rest := strings.TrimLeftFunc(r.original, isBlank)
	inner := strings.TrimRightFunc(rest, isBlank)
	if inner == "" {
		return r.original
	}
	start := r.original[:len(r.original)-len(rest)]
	end := rest[len(inner):]

	// There can be more values of one or two characters than stand-ins of that length. The last of them get longer stand-ins.
	for try := 0; ; try++ {
		standIn := start + s.scramble(inner+strings.Repeat("x", try/triesForEachLength), r.withSigns) + end
		if !s.taken[standIn] {
			s.taken[standIn] = true
			s.known[r] = standIn
			return standIn
		}
	}
}

// isBlank is true for what Java trims, and for characters without a glyph, such as a byte order mark.
func isBlank(c rune) bool {
	return c == ' ' || (!unicode.IsPrint(c) && !unicode.Is(unicode.Co, c) && c <= 0xffff)
}

// These values stand for more or less than one character while a text is shuffled.
const (
	windowsLineEnd rune = -1 - iota
	invalidByte
)

// scramble takes a text that begins and ends with a visible character, and returns another such text.
func (s *standIns) scramble(text string, withSigns bool) string {
	visible, blanks := s.replaceCharacters(text)
	if withSigns {
		addSigns(visible)
	}

	s.shuffle(visible)
	all := slices.Insert(visible, 1, blanks...)
	if len(all) > 2 {
		s.shuffle(all[1 : len(all)-1])
	}

	var scrambled strings.Builder
	for _, c := range all {
		switch c {
		case windowsLineEnd:
			scrambled.WriteString("\r\n")
		case invalidByte:
			scrambled.WriteByte(0xff)
		default:
			scrambled.WriteRune(c)
		}
	}
	return scrambled.String()
}

// replaceCharacters returns a random character for each visible character of a text, and the blanks as they are.
func (s *standIns) replaceCharacters(text string) (visible, blanks []rune) {
	for text != "" {
		c, size := utf8.DecodeRuneInString(text)
		switch {
		case strings.HasPrefix(text, "\r\n"):
			blanks = append(blanks, windowsLineEnd)
			size = len("\r\n")
		case c == utf8.RuneError && size == 1:
			visible = append(visible, invalidByte)
		case isBlank(c):
			blanks = append(blanks, c)
		default:
			visible = append(visible, s.characterLike(c))
		}
		text = text[size:]
	}
	return visible, blanks
}

// characterLike returns a character with as many bytes, which is in ISO 8859-1 only if c is.
func (s *standIns) characterLike(c rune) rune {
	between := func(first, last rune) rune { return first + s.random.Int32N(last-first+1) }

	switch {
	case c <= unicode.MaxASCII:
		return rune(letters[s.random.IntN(len(letters))])
	case c <= unicode.MaxLatin1:
		return between('À', 'ÿ')
	case utf8.RuneLen(c) == 2:
		return between('А', 'я')
	case utf8.RuneLen(c) == 3:
		return between('一', '龥')
	}
	return between('😀', '🙏')
}

// addSigns turns every second letter into a sign, until it has used each sign.
func addSigns(characters []rune) {
	count := 0
	for i, c := range characters {
		if !strings.ContainsRune(letters, c) {
			continue
		}

		if count%2 == 1 {
			characters[i] = rune(signs[count/2])
		}
		count++
		if count == 2*len(signs) {
			return
		}
	}
}

func (s *standIns) shuffle(characters []rune) {
	s.random.Shuffle(len(characters), func(i, j int) { characters[i], characters[j] = characters[j], characters[i] })
}
