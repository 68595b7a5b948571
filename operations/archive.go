package operations

import (
	"archive/zip"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// These names of entries fill an archive. Their content is the number of files, or of unpacked bytes, that the archive then has, and after a
// space the name of the added files, as in Parameter.Filler.
const (
	upToFiles = "<files>"
	upToBytes = "<bytes>"
)

// archive returns the ZIP file for "name|content|name|content". Any other text is no archive, and stays as it is.
func archive(text string) string {
	if strings.Count(text, "|")%2 == 0 {
		return text
	}

	var zipped strings.Builder // writes to it cannot fail
	w := archiveWriter{zip: zip.NewWriter(&zipped)}
	for entry := range slices.Chunk(strings.Split(text, "|"), 2) {
		digits, filler, _ := strings.Cut(entry[1], " ")
		limit, _ := strconv.Atoi(digits)

		switch entry[0] {
		case upToFiles:
			w.fillWithFiles(limit, filler)
		case upToBytes:
			w.fillWithBytes(limit, filler)
		default:
			w.add(entry[0], entry[1])
		}
	}

	_ = w.zip.Close()
	return zipped.String()
}

type archiveWriter struct {
	zip          *zip.Writer
	files, bytes int
}

func (w *archiveWriter) add(name, content string) {
	file, _ := w.zip.Create(name)
	fmt.Fprint(file, content)

	w.files++
	w.bytes += len(content)
}

func (w *archiveWriter) fillWithFiles(total int, name string) {
	for w.files < total {
		w.add(w.numbered(name), "x")
	}
}

// fillWithBytes ends with a file of one byte, so that the server stores little.
func (w *archiveWriter) fillWithBytes(total int, name string) {
	block := strings.Repeat("x", 256<<10)
	for w.bytes < total-1 {
		w.add(w.numbered(name), block[:min(len(block), total-1-w.bytes)])
	}
	w.add(w.numbered(name), "x")
}

func (w *archiveWriter) numbered(name string) string {
	return strings.ReplaceAll(name, "#", strconv.Itoa(w.files))
}
