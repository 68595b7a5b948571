// Package archive extracts distributions of Nacos. It limits what an archive can cost, and writes nothing outside the directory.
package archive

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/flate"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// A distribution has about 200 MB in fewer than 100 entries.
const (
	maxSize     = 2 * inputfile.GiB // of the archive, and of its extracted files together
	maxEntries  = 20_000
	maxDepth    = 32
	maxName     = 4 * inputfile.KiB
	maxZipIndex = 8 * inputfile.MiB
)

// Extract extracts a .zip, .tar.gz or .tar file, which it recognises by content. It creates dir if needed. After an error, dir
// may contain a part of the files.
func Extract(ctx context.Context, path, dir string) error {
	file, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("expected an archive: %w", err)
	}
	defer file.Close()
	if err := extractFile(ctx, file, dir); err != nil {
		return fmt.Errorf("extract %s: %w", path, err)
	}
	return nil
}

func extractFile(ctx context.Context, file *os.File, dir string) error {
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if info.Size() > maxSize {
		return errTooLarge
	}
	in := bufio.NewReader(file)
	if !hasMagic(in, 0, "PK\x03\x04") && !hasMagic(in, 0, "PK\x05\x06") {
		return ExtractTar(ctx, in, dir)
	}
	if !info.Mode().IsRegular() {
		return errors.New("expected a zip archive in a file, found a pipe: save it first")
	}
	return explain(extractZip(ctx, file, info.Size(), dir))
}

// ExtractTar is like [Extract] for a tar stream, with or without gzip.
func ExtractTar(ctx context.Context, r io.Reader, dir string) error {
	in := bufio.NewReader(&stream{ctx: ctx, from: r})
	if !hasMagic(in, 0, "\x1f\x8b") {
		return explain(extractTar(in, dir))
	}
	unzipped, err := gzip.NewReader(in)
	if err != nil {
		return explain(err)
	}
	in = bufio.NewReader(&stream{ctx: ctx, from: unzipped})
	if err := extractTar(in, dir); err != nil {
		return explain(err)
	}
	// The checksum comes after the end of the tar archive. Some tar programs add padding after that.
	if _, err := io.Copy(io.Discard, in); !errors.Is(err, gzip.ErrHeader) {
		return explain(err)
	}
	return nil
}

func hasMagic(in *bufio.Reader, offset int, magic string) bool {
	head, err := in.Peek(offset + len(magic))
	return err == nil && bytes.HasSuffix(head, []byte(magic))
}

func extractTar(in *bufio.Reader, dir string) error {
	const headerSize, magicOffset = 512, 257
	head, err := in.Peek(headerSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if start := string(head[:min(len(head), 16)]); !hasMagic(in, magicOffset, "ustar") {
		return fmt.Errorf("expected a .zip, .tar.gz or .tar archive, found data that starts with %q: check the download", start)
	}
	out, err := openDirectory(dir)
	if err != nil {
		return err
	}
	defer out.close()
	var total budget
	for entries := tar.NewReader(in); ; {
		h, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return out.createSymlinks()
		} else if err != nil {
			return err
		}
		if err := total.add(uint64(h.Size)); err != nil {
			return err
		}
		if h.Typeflag == tar.TypeXGlobalHeader {
			continue
		}
		e := entry{name: h.Name, mode: h.FileInfo().Mode(), target: h.Linkname, hardLink: h.Typeflag == tar.TypeLink, content: entries}
		if err := out.add(e); err != nil {
			return err
		}
	}
}

func extractZip(ctx context.Context, file io.ReaderAt, size int64, dir string) error {
	index := &indexReader{from: file}
	entries, err := zip.NewReader(index, size)
	if err != nil {
		return err
	}
	index.done = true
	var total budget
	for _, f := range entries.File {
		if err := total.add(f.UncompressedSize64); err != nil { // package zip fails if an entry is longer than it says
			return err
		}
	}
	out, err := openDirectory(dir)
	if err != nil {
		return err
	}
	defer out.close()
	for _, f := range entries.File {
		if err := addZipEntry(ctx, out, f); err != nil {
			return err
		}
	}
	return out.createSymlinks()
}

func addZipEntry(ctx context.Context, out *directory, f *zip.File) error {
	content, err := f.Open()
	if err != nil {
		return err
	}
	defer content.Close()
	e := entry{name: f.Name, mode: f.Mode(), content: &stream{ctx: ctx, from: content}}
	if e.mode&fs.ModeSymlink != 0 {
		target, err := io.ReadAll(io.LimitReader(e.content, maxName+1))
		if err != nil {
			return err
		}
		e.target = string(target)
	}
	return out.add(e)
}

// explain adds what to do to the errors of a damaged archive.
func explain(err error) error {
	_, damaged := errors.AsType[flate.CorruptInputError](err)
	for _, cause := range []error{io.ErrUnexpectedEOF, zip.ErrFormat, zip.ErrChecksum, gzip.ErrHeader, gzip.ErrChecksum, tar.ErrHeader} {
		damaged = damaged || errors.Is(err, cause)
	}
	if damaged {
		return fmt.Errorf("expected a complete archive, found a damaged one (%w): download it again", err)
	}
	return err
}
