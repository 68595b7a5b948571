package requirements

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// packages are short names of folders in the source code of Nacos.
var packages = map[string]string{
	"api":    "api/src/main/java/com/alibaba/nacos/api",
	"client": "client/src/main/java/com/alibaba/nacos/client",
	"common": "common/src/main/java/com/alibaba/nacos/common",
	"core":   "core/src/main/java/com/alibaba/nacos/core",
	"naming": "naming/src/main/java/com/alibaba/nacos/naming",
}

var sourceLine = regexp.MustCompile(`^(nacos \d+\.\d+\.\d+) (\w+)/(.+)$`)

func expandSources(sources []string, p *problems) []string {
	var all []string
	for _, source := range sources {
		all = append(all, expandSource(source, p))
	}
	return all
}

// expandSource writes the whole path of a source in the code of Nacos. Other sources stay as they are.
func expandSource(source string, p *problems) string {
	parts := sourceLine.FindStringSubmatch(source)
	if parts == nil {
		return source
	}
	folder, known := packages[parts[2]]
	if !known || strings.HasPrefix(parts[3], "src/") {
		p.add("sources: expected a path in one of %s, such as naming/misc/SwitchDomain.java, found %q",
			strings.Join(slices.Sorted(maps.Keys(packages)), ", "), source)
	}
	return parts[1] + " " + folder + "/" + parts[3]
}

var sourcePath = regexp.MustCompile(`^nacos ([\da-f.]+) ([^: ]+)(?::(\d+)| §(\S+))?$`)

// Link returns a source for readers. For a file of Nacos, the text begins with its name, and the URL is that of the file on GitHub.
func Link(source string) (text, url string) {
	parts := sourcePath.FindStringSubmatch(source)
	if parts == nil {
		return source, ""
	}
	version := parts[1]
	file := parts[2]
	line := parts[3]
	section := parts[4]
	name := path.Base(file)
	url = blob(version, file)
	switch {
	case section != "":
		return fmt.Sprintf("%s §%s", name, section), url
	case line != "":
		name = name + ":" + line
		url = url + "#L" + line
	}
	return fmt.Sprintf("%s in %s", name, version), url
}

// blob returns the address of a file of Nacos at a tag or commit.
func blob(version, file string) string {
	return "https://github.com/alibaba/nacos/blob/" + version + "/" + file
}
