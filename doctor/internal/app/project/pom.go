package project

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html/charset"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

const pomFile = "pom.xml"

// pom has the parts of a pom.xml that decide about dependencies and resources.
type pom struct {
	Artifact
	section
	Title     string `xml:"name"`
	Packaging string `xml:"packaging"`
	Parent    struct {
		Artifact
		RelativePath string `xml:"relativePath"`
	} `xml:"parent"`
	Profiles []profile `xml:"profiles>profile"`

	dir string
	// usesDefaultDelimiters is true if the file turns ${name} in resources on again, which the parent of Spring Boot turns off.
	usesDefaultDelimiters bool
}

// section is what both a project and a profile can have.
type section struct {
	Properties struct {
		All []struct {
			XMLName xml.Name
			Value   string `xml:",chardata"`
		} `xml:",any"`
	} `xml:"properties"`
	Modules      []string     `xml:"modules>module"`
	Dependencies []dependency `xml:"dependencies>dependency"`
	Managed      []dependency `xml:"dependencyManagement>dependencies>dependency"`
	FilterFiles  []string     `xml:"build>filters>filter"`
	Resources    []struct {
		Directory string `xml:"directory"`
		Filtering string `xml:"filtering"`
	} `xml:"build>resources>resource"`
}

type dependency struct {
	Artifact
	Scope      string     `xml:"scope"`
	Optional   string     `xml:"optional"`
	Exclusions []Artifact `xml:"exclusions>exclusion"`
}

type profile struct {
	section
	ID              string `xml:"id"`
	ActiveByDefault string `xml:"activation>activeByDefault"`
}

// otherEncoding matches the declaration of an encoding whose name does not begin with U, as UTF-8 does.
var otherEncoding = regexp.MustCompile(`^\s*<\?xml[^>]*encoding\s*=\s*["'][^Uu]`)

func readPOM(dir string) (*pom, error) {
	path := filepath.Join(dir, pomFile)
	content, err := inputfile.ReadText(path, inputfile.MiB)
	if err != nil {
		return nil, err
	}
	p := &pom{dir: dir, usesDefaultDelimiters: bytes.Contains(content, []byte("<useDefaultDelimiters>true"))}

	// Maven builds a file with a description in GBK that declares UTF-8, or no encoding. So such bytes must not hide its dependencies.
	if !otherEncoding.Match(content) {
		content = bytes.ToValidUTF8(content, []byte("\ufffd"))
	}

	decoder := xml.NewDecoder(bytes.NewReader(content))
	decoder.CharsetReader = charset.NewReaderLabel
	decoder.Entity = xml.HTMLEntity
	if err := decoder.Decode(p); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return p, nil
}

// activeProfiles returns the profiles with one of the ids. As in Maven, the default profiles of a file count only if it has none of them.
func (p *pom) activeProfiles(ids []string) []profile {
	var named, defaults []profile
	for _, candidate := range p.Profiles {
		if slices.Contains(ids, candidate.ID) {
			named = append(named, candidate)
		}
		if strings.TrimSpace(candidate.ActiveByDefault) == "true" {
			defaults = append(defaults, candidate)
		}
	}
	if len(named) > 0 {
		return named
	}
	return defaults
}

// properties are those of Maven, by name.
type properties map[string]string

var (
	atPlaceholder     = regexp.MustCompile(`@([\w.-]+)@`)
	dollarPlaceholder = regexp.MustCompile(`\$\{([\w.-]+)\}`)
)

// replace puts the values of properties in place of their placeholders.
func (p properties) replace(placeholder *regexp.Regexp, text string) string {
	return placeholder.ReplaceAllStringFunc(text, func(whole string) string {
		value, isDefined := p[strings.Trim(whole, "@${}")]
		if !isDefined {
			return whole
		}
		return p.expand(value)
	})
}

// expand resolves a value of a pom.xml, in which properties can refer to each other.
func (p properties) expand(value string) string {
	const (
		deepest = 8 // ends circular references
		longest = 4 * inputfile.KiB
	)
	for depth := 0; depth < deepest && len(value) < longest; depth++ {
		value = dollarPlaceholder.ReplaceAllStringFunc(value, func(whole string) string {
			if inner, isDefined := p[strings.Trim(whole, "${}")]; isDefined && len(inner) < longest {
				return inner
			}
			return whole
		})
	}
	return strings.TrimSpace(value)
}

func (p properties) expandArtifact(a Artifact) Artifact {
	return Artifact{Group: p.expand(a.Group), Name: p.expand(a.Name), Version: p.expand(a.Version)}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
