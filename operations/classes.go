package operations

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// Class is a type of parameter that has generated values.
type Class string

// The classes.
const (
	NameClass Class = "name"
	TextClass Class = "text"
	// ArchiveClass needs an ordinary value whose first file is the main file, such as SKILL.md.
	ArchiveClass Class = "archive"
)

// Generated is a value of a class.
type Generated struct {
	// Description fits into "with … in dataId". Baselines have it in the ids of cases.
	Description string
	Template    string
	// IsAtLimit is true for a value that is as large as a server allows, or just larger.
	IsAtLimit bool
}

// separators are what Nacos puts between names when it makes one key of them.
var separators = []string{
	"@@",  // a group and its service
	"##",  // a namespace and its service; the ids of clients and instances have a single #
	"+",   // the key of a configuration
	"%2B", // the escape of + in that key
	">>",  // the pattern of a fuzzy watch
	"::",  // a name and its version in the AI registry; the resource of a permission has a single colon
	"__",  // the groups in which the AI registry stores files
	"/",   // the cache on disk, and exports
}

// keySeparators has the separators of the keys of each area. The keys of a user's routes are not known.
var keySeparators = map[string][]string{
	NamingArea: {"@@", "##"}, ConfigArea: {"+", "/"}, NamespaceArea: {"##", "+"}, AuthArea: {":"}, "ai": {"::", "__"}, CustomArea: {"@@", "::"},
}

// NamesWithSeparators returns the ordinary value of a name with each separator of the area at its start and at its end, and with
// inTheMiddle also there. It returns nothing for other parameters.
func (a *Area) NamesWithSeparators(key string, inTheMiddle bool) (all []Generated) {
	p := a.Parameters[key]
	if p.Class != NameClass {
		return nil
	}

	for _, separator := range keySeparators[a.Name] {
		description := "the separator " + separator
		all = append(all,
			Generated{Description: description + " first", Template: separator + p.OrdinaryValue()},
			Generated{Description: description + " last", Template: "$" + separator},
		)
		if inTheMiddle {
			all = append(all, Generated{Description: description, Template: "$" + separator + "x"})
		}
	}
	return all
}

// GeneratedValues returns the values of the class of the parameter.
func (p *Parameter) GeneratedValues() []Generated {
	switch p.Class {
	case NameClass:
		return generatedNames()
	case TextClass:
		return []Generated{
			{Description: "bytes that are no text", Template: "$\xff\xfe\x80\xc3x"},
			{Description: "control characters", Template: "$\x00\x01\x02\x1b\r\x7fx"},
			{Description: "a byte order mark and characters of four bytes", Template: "\ufeffa\U0001F600\U00020000e\u0301"},
		}
	case ArchiveClass:
		return slices.Concat(p.generatedFiles(), p.atLimit(upToFiles, p.MostFiles, "files"), p.atLimit(upToBytes, p.MostBytes, "unpacked bytes"))
	}
	return nil
}

func generatedNames() (all []Generated) {
	for _, separator := range separators {
		all = append(all, Generated{Description: "the separator " + separator, Template: "$" + separator + "x"})
	}
	return all
}

// generatedFiles adds files to the ordinary archive, in the folder of its main file.
func (p *Parameter) generatedFiles() []Generated {
	first, _, _ := strings.Cut(p.OrdinaryValue(), "|")
	folder, mainFile := path.Split(first)

	with := func(content string, names ...string) string {
		entries := []string{"$"}
		for _, name := range names {
			entries = append(entries, folder+name, strings.ReplaceAll(content, "{path}", name))
		}
		return strings.Join(entries, "|")
	}

	return []Generated{
		// Servers choose the encoding by the extension: one that all know, one that few know, and none.
		{Description: "files that are no text", Template: with(allBytes(), "assets/a.png", "assets/a.wav", "assets/a")},
		{Description: "a tree of folders", Template: with("{path}", "a.md", "sub/a.md", "sub/b/c/a.md", "sub/中 文.md")},
		{Description: "the name of the main file in a folder", Template: with("{path}", "sub/"+mainFile)},
		{Description: "an empty file and an empty folder", Template: with("", "sub/empty.md", "empty/")},
	}
}

// allBytes lacks only the byte that ends the content of a file in a template.
func allBytes() string {
	var all []byte
	for b := range 256 {
		if b != '|' {
			all = append(all, byte(b))
		}
	}
	return string(all)
}

func (p *Parameter) atLimit(entry string, limit int, unit string) (all []Generated) {
	if limit == 0 {
		return nil
	}

	for _, size := range []int{limit, limit + 1} {
		all = append(all, Generated{Description: fmt.Sprint(size, " ", unit), Template: fmt.Sprint("$|", entry, "|", size, " ", p.Filler), IsAtLimit: true})
	}
	return all
}

// Inputs returns the keys of the parameters of the route, and of the parameters that their ordinary values contain.
func (r *Route) Inputs() []string {
	keys := slices.DeleteFunc(slices.Clone(r.Parameters), func(key string) bool { return r.NameOf(key) == "" })

	for i := 0; i < len(keys); i++ {
		for _, found := range reference.FindAllString(r.Area.Parameters[keys[i]].OrdinaryValue(), -1) {
			key := strings.Trim(found, "{}")
			if r.Area.Parameters[key] != nil && !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
	}
	return keys
}
