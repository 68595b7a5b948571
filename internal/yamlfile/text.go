package yamlfile

import (
	"bytes"
	"errors"
	"fmt"
	"unicode/utf8"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// ErrGBK is in the error for a file in the encoding GBK.
var ErrGBK = errors.New("expected UTF-8, found GBK")

// Text decodes a file in UTF-8 or UTF-16, with or without byte-order mark. For other encodings it returns an error with the
// line and, for GBK, its text. name is the file name in errors.
func Text(name string, b []byte) (string, error) {
	if err := inputfile.CheckText(b); err != nil {
		return "", fmt.Errorf("%s:1: %w", name, err)
	}

	if decoder := inputfile.UTF16(b); decoder != nil {
		decoded, err := decoder.Bytes(b)
		if err != nil || bytes.ContainsRune(decoded, utf8.RuneError) {
			return "", fmt.Errorf("%s:1: expected UTF-8, found damaged UTF-16: save the file as UTF-8", name)
		}
		b = decoded
	}
	b = bytes.TrimPrefix(b, []byte("\ufeff"))
	number := 0
	for line := range bytes.Lines(b) {
		number++
		if utf8.Valid(line) {
			continue
		}
		if text, ok := fromGBK(line); ok {
			return "", fmt.Errorf("%s:%d: %w (%s): save the file as UTF-8", name, number, ErrGBK, shorten(text))
		}
		if bytes.IndexByte(b, 0) >= 0 {
			return "", fmt.Errorf("%s:%d: expected UTF-8, found binary data: name a text file", name, number)
		}
		return "", fmt.Errorf("%s:%d: expected UTF-8, found other bytes: save the file as UTF-8, with binary values as base64 after !!binary", name, number)
	}
	return string(b), nil
}

// prefixText is like Text for a prefix, which may end inside a character.
func prefixText(name string, b []byte) (text string, err error) {
	for cut := range min(utf8.UTFMax, len(b)) {
		if text, err = Text(name, b[:len(b)-cut]); err == nil {
			break
		}
	}
	return text, err
}

// fromGBK decodes a line if its non-ASCII bytes come in pairs, as for common Chinese characters in GBK. In Western encodings,
// accented letters are single bytes between ASCII letters.
func fromGBK(line []byte) (string, bool) {
	for i := 0; i < len(line); i++ {
		if line[i] < utf8.RuneSelf {
			continue
		}
		if line[i] < 0xA1 || line[i] > 0xF7 || i+1 == len(line) || line[i+1] < 0xA1 {
			return "", false
		}
		i++
	}
	text, err := simplifiedchinese.GBK.NewDecoder().Bytes(bytes.TrimSpace(line))
	return string(text), err == nil
}
