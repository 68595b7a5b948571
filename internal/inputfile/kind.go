package inputfile

import (
	"bytes"
	"fmt"
)

const (
	unpack     = "unpack it, and name the unpacked file"
	nameOthers = "name another file"

	// headSize is enough for all signatures.
	headSize = 512
)

// binaryKinds are the files that users name by mistake. No text of ours begins with such a signature.
var binaryKinds = []struct {
	offset                  int
	signature, name, advice string
}{
	{0, "PK\x03\x04", "a zip archive", unpack},
	{0, "PK\x05\x06", "an empty zip archive", nameOthers},
	{0, "\x1f\x8b\x08", "a gzip archive", unpack},
	{4, "1AY&SY", "a bzip2 archive", unpack},
	{0, "\xfd7zXZ\x00", "an xz archive", unpack},
	{0, "\x28\xb5\x2f\xfd", "a zstd archive", unpack},
	{0, "7z\xbc\xaf\x27\x1c", "a 7z archive", unpack},
	{0, "Rar!\x1a\x07", "a RAR archive", unpack},
	{257, "ustar\x00", "a tar archive", unpack},
	{257, "ustar  \x00", "a tar archive", unpack},
	{0, "\x7fELF", "a program", nameOthers},
	{0, "MZ\x90\x00", "a program", nameOthers},
	{0, "\xcf\xfa\xed\xfe", "a program", nameOthers},
	{0, "\xca\xfe\xba\xbe", "a Java class or a program", nameOthers},
	{0, "\xfe\xed\xfe\xed", "a Java keystore", nameOthers},
	{0, "\x89PNG", "a PNG image", nameOthers},
	{0, "\xff\xd8\xff", "a JPEG image", nameOthers},
	{0, "%PDF-", "a PDF document", nameOthers},
	{0, "SQLite format 3\x00", "an SQLite database", nameOthers},
}

// CheckText returns an error that names the kind of a file if its start is that of an archive or another common binary format.
func CheckText(head []byte) error {
	for _, kind := range binaryKinds {
		if len(head) > kind.offset && bytes.HasPrefix(head[kind.offset:], []byte(kind.signature)) {
			return fmt.Errorf("expected a text file, found %s: %s", kind.name, kind.advice)
		}
	}
	return nil
}
