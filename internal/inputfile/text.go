package inputfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrEncoding is in the error of [Text] for bytes that are not UTF-8.
var ErrEncoding = errors.New("expected UTF-8, found other bytes, such as those of GBK")

// newDecoder removes a byte order mark, and converts UTF-16 with such a mark, which > writes in Windows PowerShell, to UTF-8. All
// other bytes stay as they are: a decoder of UTF-8 would replace invalid ones.
func newDecoder() transform.Transformer { return unicode.BOMOverride(transform.Nop) }

// ToUTF8 removes a byte order mark, and converts UTF-16 with such a mark. All other bytes stay as they are.
func ToUTF8(b []byte) []byte {
	decoded, _, _ := transform.Bytes(newDecoder(), b) // it replaces damaged UTF-16, and has no other errors
	return decoded
}

// NewTextReader is [ToUTF8] for a stream.
func NewTextReader(from io.Reader) *bufio.Reader {
	const size = 64 * KiB
	return bufio.NewReaderSize(transform.NewReader(bufio.NewReaderSize(from, size), newDecoder()), size)
}

// ReadText is [Read] and [ToUTF8], without a second copy of the file in memory.
func ReadText(path string, limit int64) ([]byte, error) {
	file, err := Open(path, min(limit, maxInMemory))
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readAll(NewTextReader(file), file.size)
}

// Text is like [ToUTF8], and refuses all that is not text. name is the file name in errors, which have the line but not its text.
func Text(name string, b []byte) (string, error) {
	var decoded strings.Builder
	decoded.Grow(len(b))
	_, _ = io.Copy(&decoded, transform.NewReader(bytes.NewReader(b), newDecoder())) // see ToUTF8
	text := decoded.String()

	if before, _, found := strings.Cut(text, "\x00"); found {
		return "", fmt.Errorf("%s:%d: expected text, found a zero byte, as in archives and in UTF-16 without a byte order mark: name a file in UTF-8",
			name, 1+strings.Count(before, "\n"))
	}
	if utf8.Valid(b) {
		return text, nil
	}

	number := 0
	for line := range strings.Lines(text) {
		if number++; !utf8.ValidString(line) {
			return "", fmt.Errorf("%s:%d: %w: save the file as UTF-8", name, number, ErrEncoding)
		}
	}
	if strings.ContainsRune(text, utf8.RuneError) {
		return "", fmt.Errorf("%s:1: expected UTF-8, found damaged UTF-16: save the file as UTF-8", name)
	}
	return text, nil
}
