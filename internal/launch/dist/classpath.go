package dist

import (
	"archive/zip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const (
	manifestFile    = "META-INF/MANIFEST.MF"
	packedClasses   = "BOOT-INF/classes/"
	packedLibraries = "BOOT-INF/lib/"
)

var (
	knownLauncher = regexp.MustCompile(`(?m)^Main-Class: org\.springframework\.boot\.loader\.(launch\.)?PropertiesLauncher$`)
	startClass    = regexp.MustCompile(`(?m)^Start-Class: (\w[\w.]*)$`)
	// needsLauncher matches the attributes that would lose their effect in an unpacked server.
	needsLauncher = regexp.MustCompile(`(?mi)^(Class-Path|Add-Opens|Add-Exports|Enable-Native-Access|Launcher-Agent-Class|Loader-[\w-]+):`)
	namesMoreJars = regexp.MustCompile(`(?mi)^Class-Path:(.*)$`)
	// jarInSameFolder matches the URLs that need no decoding, and name no other folder.
	jarInSameFolder = regexp.MustCompile(`^[\w.+-]+\.jar$`)
)

// classPath has the sources of the classes that "java -jar" loads.
type classPath struct {
	server    string
	plugins   []string
	mainClass string
}

// classPath returns an error if a list of jars might not give the server the same classes and resources as its launcher does.
func (d *Distribution) classPath() (classPath, error) {
	manifest, err := readManifest(d.jar())
	if err != nil {
		return classPath{}, err
	}

	mainClass := startClass.FindStringSubmatch(manifest)
	if mainClass == nil || !knownLauncher.MatchString(manifest) || needsLauncher.MatchString(manifest) {
		return classPath{}, errors.New("the manifest of the server has its own settings for the launcher")
	}

	plugins, err := findPlugins(filepath.Join(d.dir, "plugins"))
	return classPath{server: d.jar(), plugins: plugins, mainClass: mainClass[1]}, err
}

// readManifest returns a line for each attribute of a jar.
func readManifest(file string) (string, error) {
	jar, err := zip.OpenReader(file)
	if err != nil {
		return "", fmt.Errorf("%s: %w", file, err)
	}
	defer jar.Close()

	text, err := readEntry(&jar.Reader, manifestFile)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return strings.NewReplacer("\r\n ", "", "\n ", "", "\r\n", "\n").Replace(string(text)), err
}

// findPlugins returns the jars of a folder and its subfolders, sorted as by the launcher. Its versions disagree about deeper folders.
func findPlugins(dir string) (jars []string, err error) {
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case name == "." && errors.Is(err, fs.ErrNotExist):
			return nil
		case err != nil || entry.IsDir():
			return err
		case path.Ext(name) != ".jar" || strings.Count(name, "/") > 1:
			return fmt.Errorf("plugins/%s is no jar in that folder or one level below it", name)
		}

		jar := filepath.Join(dir, name)
		jars = append(jars, jar)

		// Java looks for the files of a Class-Path beside the target of a link.
		jar, err = filepath.EvalSymlinks(jar)
		if err != nil {
			return err
		}

		manifest, err := readManifest(jar)
		if added := addedByManifest(manifest, filepath.Dir(jar)); added != "" {
			return fmt.Errorf("the manifest of plugins/%s has a Class-Path with %.80q", name, added)
		}
		return err
	})
	return jars, err
}

// addedByManifest returns an entry of a Class-Path that may add classes or change their order, or "". Java ignores missing files, such as
// the translations that the Derby plugin names.
func addedByManifest(manifest, dir string) string {
	for _, attribute := range namesMoreJars.FindAllStringSubmatch(manifest, -1) {
		for entry := range strings.FieldsSeq(attribute[1]) {
			_, err := os.Stat(filepath.Join(dir, entry))
			if !jarInSameFolder.MatchString(entry) || !errors.Is(err, fs.ErrNotExist) {
				return entry
			}
		}
	}
	return ""
}

// key identifies the content and the order of the jars, and the build of Java.
func (c classPath) key(j java) (string, error) {
	sum := sha256.New()
	fmt.Fprintln(sum, cacheFormat, j.build)

	err := hashFiles(sum, append([]string{c.server}, c.plugins...))
	return fmt.Sprintf("%.12x", sum.Sum(nil)), err
}

func hashFiles(sum io.Writer, files []string) error {
	for _, file := range files {
		size, err := copyFile(sum, file)
		if err != nil {
			return err
		}
		fmt.Fprintln(sum, filepath.Base(file), size)
	}
	return nil
}

func copyFile(to io.Writer, file string) (int64, error) {
	from, err := os.Open(file)
	if err != nil {
		return 0, err
	}
	defer from.Close()

	return io.Copy(to, from)
}

// unpack adds plain jars in the order in which "java -jar" searches: the top of the server's jar, the plugins, and then the packed
// classes and libraries in the order of their entries. The launcher ignores classpath.idx in a packed jar.
func (c classPath) unpack(to *jarWriter) error {
	server, err := zip.OpenReader(c.server)
	if err != nil {
		return err
	}
	defer server.Close()

	if slices.ContainsFunc(server.File, func(f *zip.File) bool { return path.Base(f.Name) == "loader.properties" }) {
		return errors.New("the server has a file loader.properties")
	}

	to.add(path.Base(serverJar), func(w io.Writer) error { return repack(w, server.File, "") })
	for _, plugin := range c.plugins {
		to.add(filepath.Base(plugin), func(w io.Writer) error {
			_, err := copyFile(w, plugin)
			return err
		})
	}

	for _, f := range server.File {
		switch {
		case f.Name == packedClasses:
			to.add("classes.jar", func(w io.Writer) error { return repack(w, server.File, packedClasses) })
		case strings.HasPrefix(f.Name, packedLibraries) && !f.Mode().IsDir():
			to.add(filepath.Base(f.Name), func(w io.Writer) error { return copyEntry(w, f) })
		}
	}
	return to.err
}

// repack writes a jar with the entries of a folder, without BOOT-INF. It gets the server's manifest, which has the version of the classes.
func repack(to io.Writer, files []*zip.File, folder string) error {
	jar := zip.NewWriter(to)
	for _, f := range files {
		name, isInFolder := strings.CutPrefix(f.Name, folder)
		isContent := isInFolder && name != "" && name != manifestFile && !strings.HasPrefix(name, "BOOT-INF/")
		if !isContent && f.Name != manifestFile {
			continue
		}

		w, err := jar.CreateHeader(&zip.FileHeader{Name: name, Modified: f.Modified})
		if err != nil {
			return err
		}
		if err := copyEntry(w, f); err != nil {
			return err
		}
	}
	return jar.Close()
}

func copyEntry(to io.Writer, f *zip.File) error {
	from, err := f.Open()
	if err != nil {
		return err
	}
	defer from.Close()

	_, err = io.Copy(to, from)
	return err
}
