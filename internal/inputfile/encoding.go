package inputfile

import (
	"bufio"
	"bytes"
	"io"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

// UTF16 returns a decoder if a file starts with the byte-order mark of UTF-16 or an ASCII character in UTF-16, and otherwise nil.
func UTF16(b []byte) *encoding.Decoder {
	switch {
	case len(b) < 2:
	case b[0] == 0xFE && b[1] == 0xFF, b[0] == 0 && b[1] != 0:
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder()
	case b[0] == 0xFF && b[1] == 0xFE, b[0] != 0 && b[1] == 0:
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder()
	}
	return nil
}

// NewTextReader converts UTF-16, which > writes in Windows PowerShell, to UTF-8. Other input stays as it is.
func NewTextReader(from io.Reader) *bufio.Reader {
	in := bufio.NewReaderSize(from, 64*KiB)
	head, _ := in.Peek(4) // the next read fails again
	if bytes.HasSuffix(head, []byte{0, 0}) {
		return in // binary, such as the header of a frame in a raw log of Docker
	}
	if decoder := UTF16(head); decoder != nil {
		return bufio.NewReaderSize(decoder.Reader(in), 64*KiB)
	}
	return in
}
