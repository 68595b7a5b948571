package description

import (
	"archive/zip"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// These names of entries fill an archive. Their content is the number of files, or of unpacked bytes, that the archive then has.
const (
	upToFiles = "<files>"
	upToBytes = "<bytes>"
)

// fillerName is the name of all files that fill an archive. Nacos counts each of them, and stores only the last. Hundreds of stored
// files would take so long that the answer could not be told from the answer of an overloaded server.
const fillerName = "filler.md"

// archive returns the ZIP file for "name|content|name|content". Any other text is no archive, and stays as it is.
func archive(text string) string {
	if strings.Count(text, "|")%2 == 0 {
		return text
	}

	var zipped strings.Builder // writes to it cannot fail
	w := archiveWriter{zip: zip.NewWriter(&zipped)}
	for entry := range slices.Chunk(strings.Split(text, "|"), 2) {
		limit, _ := strconv.Atoi(entry[1])
		switch entry[0] {
		case upToFiles:
			w.fillWithFiles(limit)
		case upToBytes:
			w.fillWithBytes(limit)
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

func (w *archiveWriter) fillWithFiles(total int) {
	for w.files < total {
		w.add(fillerName, "x")
	}
}

// fillWithBytes ends with a file of one byte, so that the server stores little.
func (w *archiveWriter) fillWithBytes(total int) {
	block := strings.Repeat("x", 256<<10)
	for w.bytes < total-1 {
		w.add(fillerName, block[:min(len(block), total-1-w.bytes)])
	}
	w.add(fillerName, "x")
}
