package app

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// seataConf is the file from which Seata takes its registry if the application has no starter for it.
const seataConf = "registry.conf"

// readSeataConf adds the settings of registry.conf under the names that they have in Spring. The report names a file that is not read.
func (a *application) readSeataConf() {
	path := a.FindFile(seataConf)
	hasStarter := a.hasLibrary(model.SeataRegistry) || a.isSet("seata.registry.type") || a.isSet("seata.config.type")
	lacksSeata := a.build.Exists && len(a.build.Unseen) == 0 && !a.build.DependsOn("seata-all")
	if path == "" || hasStarter || lacksSeata {
		return
	}

	text, err := spring.ReadText(path)
	if err != nil {
		return
	}

	settings := parseSeataConf(text)
	if len(settings) == 0 {
		return
	}

	a.Main.AddDefaults(settings)
	a.usesSeataConf = true
	a.addFact("takes seata.registry.* and seata.config.* from %s", seataConf)
}

// The lines of the registry.conf that Seata ships. Each line may end with a comment.
const endOfLine = `\s*(?:(?:#|//).*)?$`

var (
	emptyLine  = regexp.MustCompile(`^` + endOfLine)
	blockStart = regexp.MustCompile(`^\s*([\w.-]+)\s*\{` + endOfLine)
	blockEnd   = regexp.MustCompile(`^\s*\}` + endOfLine)
	assignment = regexp.MustCompile(`^\s*([\w.-]+)\s*[=:]\s*(?:"([^"\\]*)"|([\w.-]+))` + endOfLine)
)

// parseSeataConf reads blocks and assignments. It returns nil for a file with any other syntax of HOCON, such as a substitution.
func parseSeataConf(text string) spring.Properties {
	settings := spring.Properties{}
	blocks := []string{"seata"}

	for line := range strings.SplitSeq(text, "\n") {
		block := blockStart.FindStringSubmatch(line)
		setting := assignment.FindStringSubmatch(line)

		switch {
		case block != nil:
			blocks = append(blocks, block[1])
		case setting != nil:
			name := strings.Join(blocks, ".") + "." + setting[1]
			quoted, plain := setting[2], setting[3]
			settings[name] = cmp.Or(quoted, plain)
		case blockEnd.MatchString(line) && len(blocks) > 1:
			blocks = blocks[:len(blocks)-1]
		case !emptyLine.MatchString(line):
			return nil
		}

		const deepest = 8 // the names of settings grow with each block
		if len(blocks) > deepest {
			return nil
		}
	}

	if len(blocks) > 1 {
		return nil
	}
	return settings
}
