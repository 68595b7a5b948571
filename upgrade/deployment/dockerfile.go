package deployment

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mattn/go-shellwords"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// build is the section of a service that builds its image.
type build struct {
	Context, Dockerfile string
	Inline              string `json:"dockerfile_inline"`
	Args                any
}

var (
	instruction = regexp.MustCompile(`(?m)^\s*([A-Za-z]+)[\t ]+(.*)`)
	// editsSettings matches a command that may change the files of the server.
	editsSettings = regexp.MustCompile(`application[\w-]*\.properties|(sed|>).*startup\.sh`)
	jsonList      = strings.NewReplacer(`["`, `"`, `[ "`, `"`, `",`, `" `, `"]`, `"`, `" ]`, `"`)
)

// readDockerfile follows the last stage of an image that adds files and variables to an official image.
func (p *project) readDockerfile(n *Node, b build) {
	text := b.Inline
	for _, name := range []string{cmp.Or(b.Dockerfile, "Dockerfile"), "dockerfile"} {
		content, _ := readText(filepath.Join(b.Context, name), spring.MaxFile) // without the file, the image is not known
		text = cmp.Or(text, content)
	}

	stage := newContainer(n.Name, "")
	arguments := p.valuesOf(b.Args)
	folder := imageHome

	for _, found := range instruction.FindAllStringSubmatch(strings.ReplaceAll(text, "\\\n", " "), -1) {
		line := jsonList.Replace(substitute(found[2], lookupIn(arguments)))
		words, _ := shellwords.Parse(line) // it runs and expands nothing
		words = slices.DeleteFunc(words, func(word string) bool { return strings.HasPrefix(word, "--") })
		if len(words) == 0 {
			continue
		}

		name := strings.ToUpper(found[1])
		stage.doubtIf(!slices.Contains(instructions, name), name+" in the Dockerfile")

		switch name {
		case "FROM":
			stage = newContainer(n.Name, words[0])
			folder = imageHome
			arguments["BASE_DIR"] = imageHome
		case "ARG":
			addMissing(arguments, assignmentsIn(words))
		case "ENV":
			stage.addVariables("Dockerfile", assignmentsIn(words))
			addMissing(arguments, assignmentsIn(words))
		case "WORKDIR":
			folder = absolute(folder, words[0])
		case "COPY", "ADD":
			for _, source := range words[:len(words)-1] {
				stage.copyFiles(p.copied(filepath.Join(b.Context, source), absolute(folder, words[len(words)-1])))
			}
		case "ENTRYPOINT":
			stage.runCommand(strings.Join(words, " "))
		case "RUN":
			if editsSettings.MatchString(line) {
				stage.moreVariables = []string{"the commands in the Dockerfile of " + n.Name}
			}
		}
	}

	if officialImage.MatchString(stage.Image) {
		stage.doubtFolder(folder)
		*n = *stage
		n.IsBuilt = true
		return
	}
	n.HasOwnStart = true
	n.moreVariables = append(n.moreVariables, "the image of "+n.Name)
	n.addUnknownFile(MainFile, "the image of "+n.Name)
	n.addStartOptions(strings.ReplaceAll(jsonList.Replace(text), `"`, ""))
}

func absolute(folder, name string) string {
	if path.IsAbs(name) {
		return name
	}
	return path.Join(folder, name)
}

// assignmentsIn reads "A=1 B=2", or the old form "A 1".
func assignmentsIn(words []string) map[string]string {
	if !strings.Contains(words[0], "=") {
		return map[string]string{words[0]: strings.Join(words[1:], " ")}
	}

	values := map[string]string{}
	for _, word := range words {
		name, text, _ := strings.Cut(word, "=")
		values[name] = text
	}
	return values
}

// copied returns a COPY of a Dockerfile as a volume. A target without a file extension counts as a folder. A source with a wildcard
// counts as its whole folder, unless it names jars.
func (p *project) copied(source, target string) volume {
	if strings.Contains(filepath.Base(source), "*") && filepath.Ext(source) != ".jar" {
		source = filepath.Dir(source)
	}

	info, err := os.Stat(source)
	isFolder := err == nil && info.IsDir()
	if !isFolder && (path.Ext(target) == "" || path.Base(target) == "init.d") {
		target = path.Join(target, filepath.Base(source))
	}
	return volume{source: "the copy of " + p.relative(source), target: target, hostPath: source, shortPath: p.relative(source), isCopy: true}
}
