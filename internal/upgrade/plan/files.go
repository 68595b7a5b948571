package plan

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

const mainProperties = "conf/application.properties"

var (
	// settingsFile matches the usual endings, all files in the folders for settings, and the rules that limit connections and requests.
	settingsFile = regexp.MustCompile(`(?i)\.(properties|ya?ml|env|conf|cfg|ini|xml|json|toml|service)$|(^|/)dockerfile$|` +
		`^(conf|config|init\.d|env|bin|data/(loader|tps|connection))/`)
	// definitionFile matches the files that can give a container more variables.
	definitionFile = regexp.MustCompile(`(?i)(\.ya?ml|dockerfile)$`)
	// noSettingsFile matches what a distribution has in those folders besides settings.
	noSettingsFile = regexp.MustCompile(`\.(sql|example|log|out|jar)$|^bin/(startup|shutdown)\.|^conf/(announcement|console-guide)`)
	// noSettingsFolder matches what a server writes, and hidden folders, such as those of Git and of a mounted ConfigMap.
	noSettingsFolder = regexp.MustCompile(`(^|/)(\.[^/]+|logs|work)$|^data/`)
	limitsFolder     = regexp.MustCompile(`^data/(loader|tps|connection)$`)
)

// findSettingsFiles returns the files below a folder that can have settings, and the folders that it cannot read. It follows links.
func findSettingsFiles(home fs.FS, folder string) (names []string) {
	const deepest = 3
	entries, err := fs.ReadDir(home, folder)
	if err != nil {
		return []string{folder}
	}

	for _, entry := range entries {
		name := strings.TrimPrefix(folder+"/"+entry.Name(), "./")
		info, err := fs.Stat(home, name)
		isFolder := err == nil && info.IsDir()
		switch {
		case !isFolder && settingsFile.MatchString(name) && !noSettingsFile.MatchString(name):
			names = append(names, name)
		case isFolder && strings.Count(name, "/") < deepest && (!noSettingsFolder.MatchString(name) || limitsFolder.MatchString(name)):
			names = append(names, findSettingsFiles(home, name)...)
		}
	}

	return names
}

// readOtherFiles reads the files of settings besides mainProperties, and keeps the names of the files that it leaves.
func (h *Home) readOtherFiles(dir string) error {
	names := findSettingsFiles(os.DirFS(dir), ".")
	isRead := map[string]bool{mainProperties: true, "conf/cluster.conf": true}

	profiles, _ := h.lookup("spring.profiles.active")
	for profile := range strings.SplitSeq(profiles, ",") {
		name := "conf/application-" + strings.TrimSpace(profile) + ".properties"
		if !slices.Contains(names, name) {
			continue
		}

		ofProfile := spring.Properties{}
		if err := ofProfile.Load(filepath.Join(dir, name)); err != nil {
			return err
		}

		h.add(name, ofProfile)
		isRead[name] = true
	}

	// The server may not use the other files, so a file that cannot be read is only listed.
	for _, name := range names {
		if filepath.Ext(name) == ".env" {
			variables := readVariables(dir, name)
			h.environment = append(h.environment, variables...)
			isRead[name] = len(variables) > 0
		}
	}

	h.certain = certainVariables(h.environment)
	h.hasImageProperties = len(h.Properties) == 0 && len(h.environment) > 0
	h.moreProperties = h.hasImageProperties && (len(h.certain) == 0 || slices.ContainsFunc(names, definitionFile.MatchString))

	custom := spring.Properties{}
	if err := custom.Load(filepath.Join(dir, upgrade.CustomProperties)); err == nil {
		h.custom = custom
	}

	h.otherFiles = slices.DeleteFunc(names, func(name string) bool { return isRead[name] })

	return nil
}

func (h *Home) add(file string, properties spring.Properties) {
	for name, text := range properties {
		h.Properties[name] = text
		h.files[name] = file
	}
}

func (h *Home) clone() *Home {
	home := *h
	home.Properties = maps.Clone(h.Properties)
	home.files = maps.Clone(h.files)
	home.otherFiles = slices.Clone(h.otherFiles)

	return &home
}

func readsCustomProperties(r Release) bool {
	return upgrade.ImagesWithCustomProperties.Contain(r.inTable())
}

// dropsFileOf reports whether the new image no longer reads the file that has a property.
func (u transition) dropsFileOf(property string) bool {
	return u.Home.files[property] == upgrade.CustomProperties && !readsCustomProperties(u.to)
}

// readBy returns the home with the custom properties, if the image of a release reads them. The home can be nil.
func (h *Home) readBy(r Release) *Home {
	if h == nil || h.custom == nil || !readsCustomProperties(r) {
		return h
	}

	// The folder conf wins.
	custom := maps.Clone(h.custom)
	maps.DeleteFunc(custom, func(name, _ string) bool {
		_, isInConf := h.Properties[name]
		return isInConf
	})

	home := h.clone()
	home.add(upgrade.CustomProperties, custom)
	home.otherFiles = slices.DeleteFunc(home.otherFiles, func(name string) bool { return name == upgrade.CustomProperties })
	if len(custom) < len(h.custom) {
		home.otherFiles = append(home.otherFiles, "the lines of "+upgrade.CustomProperties+" that conf overrides")
	}

	return home
}
