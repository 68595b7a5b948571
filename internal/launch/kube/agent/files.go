package agent

import (
	"archive/tar"
	"bufio"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// Chunk is a piece of the .tar.gz of a directory.
type Chunk []byte

// chunkSize keeps a line below 16 KiB, at which container runtimes divide the lines of a log.
const chunkSize = 9000

// SendFiles passes files on in chunks.
func SendFiles(files fs.FS, send func(Chunk)) error {
	chunks := bufio.NewWriterSize(chunkWriter(send), chunkSize)
	compressed := gzip.NewWriter(chunks)
	archive := tar.NewWriter(compressed)
	if err := archive.AddFS(files); err != nil {
		return err
	}
	return errors.Join(archive.Close(), compressed.Close(), chunks.Flush())
}

type chunkWriter func(Chunk)

func (send chunkWriter) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		size := min(len(rest), chunkSize)
		send(append(Chunk(nil), rest[:size]...))
		rest = rest[size:]
	}
	return len(p), nil
}

// ReceiveFiles writes the files in the joined chunks below a directory, and returns their names. It follows no
// name or link out of the directory.
func ReceiveFiles(chunks io.Reader, dir string) (names []string, err error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	compressed, err := gzip.NewReader(chunks)
	if err != nil {
		return nil, fmt.Errorf("the files are not complete: %w", err)
	}
	for archive := tar.NewReader(compressed); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return names, fmt.Errorf("the files are not complete: %w", err)
		}
		if header.Typeflag != tar.TypeReg {
			continue
		}
		if err := receiveFile(root, header, archive); err != nil {
			return names, fmt.Errorf("receive %s: %w", header.Name, err)
		}
		names = append(names, header.Name)
	}
	if _, err := io.Copy(io.Discard, compressed); err != nil { // the checksum comes last
		return names, fmt.Errorf("the files are not complete: %w", err)
	}
	return names, nil
}

func receiveFile(root *os.Root, header *tar.Header, content io.Reader) error {
	name := filepath.FromSlash(header.Name)
	if err := root.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	// A file that only its owner could read stays so.
	file, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, fs.FileMode(header.Mode)&0o644|0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Close())
}
