// Package dist runs an official distribution of Nacos without its scripts. It only reads the distribution.
package dist

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/launch/archive"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Distribution is an unpacked release of Nacos.
type Distribution struct {
	// Version is that in the names of its libraries: "2.5.1".
	Version string

	dir string
}

const serverJar = "target/nacos-server.jar"

// Open opens a folder, or unpacks a .zip or .tar.gz into the empty directory temp.
func Open(ctx context.Context, path, temp string) (*Distribution, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, fmt.Errorf("expected the folder, .zip or .tar.gz of a Nacos release: %w", err)
	}
	dir := path
	if !info.IsDir() {
		if err := archive.Extract(ctx, path, temp); err != nil {
			return nil, err
		}
		dir = temp
	}
	var jars []string
	for _, pattern := range []string{serverJar, "*/" + serverJar, "*/nacos/" + serverJar} {
		if jars, _ = fs.Glob(os.DirFS(dir), pattern); len(jars) > 0 {
			break
		}
	}
	if len(jars) != 1 {
		return nil, fmt.Errorf("expected one %s in %s, found %d: name one release such as nacos-server-2.5.1.zip, not the source code",
			serverJar, path, len(jars))
	}
	d := &Distribution{}
	if d.dir, err = filepath.Abs(filepath.Join(dir, jars[0], "..", "..")); err == nil {
		err = d.readVersion()
	}
	if err != nil {
		return nil, fmt.Errorf("expected a Nacos server in %s of %s: %w", serverJar, path, err)
	}
	return d, nil
}

func (d *Distribution) jar() string { return filepath.Join(d.dir, serverJar) }

// library returns the path of a jar inside that of the server.
func (d *Distribution) library(name string) string {
	return "BOOT-INF/lib/" + name + "-" + d.Version + ".jar"
}

var configLibrary = regexp.MustCompile(`^BOOT-INF/lib/nacos-config-(\d+\.\d+.*)\.jar$`)

func (d *Distribution) readVersion() error {
	jar, err := zip.OpenReader(d.jar())
	if err != nil {
		return err
	}
	defer jar.Close()
	for _, file := range jar.File {
		if found := configLibrary.FindStringSubmatch(file.Name); found != nil {
			d.Version = found[1]
			return nil
		}
	}
	return errors.New("it has no library nacos-config")
}

// Since reports whether the version is the given one or later: Since(3, 3).
func (d *Distribution) Since(version ...int) bool {
	numbers := append(slices.Clone(version), 0, 0)
	return release.Compare(d.Version, fmt.Sprintf("%d.%d.%d", numbers[0], numbers[1], numbers[2])) >= 0
}

// ClusterNeedsDatabase reports whether the nodes of this release fail to start on empty embedded storage.
// Source: alibaba/nacos#10657; measured on 1.4.8 and 2.2.3.
func (d *Distribution) ClusterNeedsDatabase() bool {
	return d.Since(1, 4, 6) && !d.Since(2) || d.Since(2, 2, 3) && !d.Since(2, 3)
}

// LargestFile limits the files of a distribution that are read into memory.
const LargestFile = 16 << 20

// Schema returns the SQL that creates the tables in MySQL. Some images have it only in the jar.
func (d *Distribution) Schema() ([]byte, error) {
	for _, name := range []string{"mysql-schema.sql", "nacos-mysql.sql"} {
		if sql, err := inputfile.Read(filepath.Join(d.dir, "conf", name), LargestFile); !errors.Is(err, fs.ErrNotExist) {
			return sql, err
		}
	}
	sql, err := d.packedSchema()
	if err != nil {
		return nil, fmt.Errorf("expected conf/mysql-schema.sql in Nacos %s, or its copy in the jar (%w): name it with --mysql-schema", d.Version, err)
	}
	return sql, nil
}

func (d *Distribution) packedSchema() ([]byte, error) {
	jar, err := zip.OpenReader(d.jar())
	if err != nil {
		return nil, err
	}
	defer jar.Close()
	// Since 3.2, each database has a library of its own.
	packed, err := readEntry(&jar.Reader, d.library("nacos-datasource-plugin-mysql"))
	if errors.Is(err, fs.ErrNotExist) {
		packed, err = readEntry(&jar.Reader, d.library("nacos-config"))
	}
	if err != nil {
		return nil, err
	}
	library, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		return nil, err
	}
	return readEntry(library, "META-INF/mysql-schema.sql", "META-INF/nacos-db.sql")
}

// readEntry reads the entry that has one of the names.
func readEntry(jar *zip.Reader, names ...string) ([]byte, error) {
	for _, file := range jar.File {
		if slices.Contains(names, file.Name) && file.UncompressedSize64 <= LargestFile {
			return fs.ReadFile(jar, file.Name)
		}
	}
	return nil, fs.ErrNotExist
}
