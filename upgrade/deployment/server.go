package deployment

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// Origin is the kind of source that decides a value.
type Origin int

// The origins.
const (
	Unset        Origin = iota // the default of the code applies
	FromImage                  // the properties of the image, whose placeholders variables can fill
	FromFile                   // a file of the user
	FromVariable               // a variable with the name of the property
	FromScript                 // an option that the start script of the image makes of a variable
	FromOption                 // an option -D of Java
	FromArgument               // an argument of Spring, or SPRING_APPLICATION_JSON
)

// layer is a property source of Spring.
type layer struct {
	origin     Origin
	place      string
	properties spring.Properties
	// doubt names what could not be read, and can have further properties.
	doubt string
}

// Server is a node with one release.
type Server struct {
	Node    *Node
	Version string
	Facts   Facts

	// layers begins with the source that wins.
	layers []layer
}

// At returns the server that a release makes of the node.
func (n *Node) At(version string) *Server {
	s := &Server{Node: n, Version: version}
	overrides := slices.Concat(s.commandLine(), []layer{{origin: FromVariable}}, n.corrections)
	mainFiles := s.mainFiles()

	// The other sources choose the profiles, whose files then rank between them.
	s.layers = slices.Concat(overrides, mainFiles)
	s.layers = slices.Concat(overrides, s.imports(), s.profiles(), mainFiles)

	if n.ignoresUnread {
		for i := range s.layers {
			s.layers[i].doubt = ""
		}
	}

	s.Facts = s.findFacts()
	return s
}

// commandLine follows Java, for which the last option with a name decides. The words after -jar are for Spring.
func (s *Server) commandLine() []layer {
	words := func(name string) []string { return strings.Fields(s.Node.Variables[name].Text) }
	ofJava := func(name string) layer { return options(FromOption, name, words(name)) }

	const jsonVariable = "SPRING_APPLICATION_JSON"
	inline := layer{origin: FromArgument, place: jsonVariable}
	text, doubt := splitUnknown(s.Node.Variables[jsonVariable].Text)
	if err := inline.parse(text); err != nil || doubt != "" {
		inline.doubt = cmp.Or(doubt, jsonVariable)
	}
	delete(inline.properties, "") // the text is no object

	given := s.Node.Arguments
	jar := slices.Index(slices.Concat(given, []string{"-jar"}), "-jar")
	arguments := []layer{options(FromArgument, "the command line", given[jar:])}
	properties := []layer{s.scriptOptions(), options(FromOption, "the command line", given[:jar])}
	if !s.Node.HasAllArguments {
		arguments = append(arguments, options(FromArgument, "JAVA_OPT_EXT", words("JAVA_OPT_EXT")))
		properties = append(properties, ofJava("JAVA_OPT"))
	}

	return slices.Concat(arguments, []layer{inline, ofJava("_JAVA_OPTIONS")}, properties,
		[]layer{ofJava("JDK_JAVA_OPTIONS"), ofJava("JAVA_TOOL_OPTIONS")})
}

func options(origin Origin, place string, words []string) layer {
	l := layer{origin: origin, place: place, properties: spring.Properties{}}
	prefix := "-D"
	if origin == FromArgument {
		prefix = "--"
	}

	for _, word := range words {
		option, isOption := strings.CutPrefix(word, prefix)
		name, text, _ := strings.Cut(option, "=")
		if strings.HasPrefix(name, markerStart) {
			_, l.doubt = splitUnknown(name)
		} else if isOption {
			l.properties[name] = text
		}
	}
	return l
}

func (s *Server) filesNamed(base string) (layers []layer) {
	for _, ending := range []string{".properties", ".yml", ".yaml"} {
		if l, exists := s.Node.files["conf/"+base+ending]; exists {
			layers = append(layers, l)
		}
	}
	return layers
}

// mainFiles returns the main files of properties, beginning with the file that wins. The order is that of CUSTOM_SEARCH_LOCATIONS in
// the start script of the images.
func (s *Server) mainFiles() []layer {
	image := s.imageProperties()
	layers := append([]layer{image}, s.filesNamed("application")...)

	custom, exists := s.Node.files[upgradefacts.CustomProperties]
	switch {
	case !exists || !upgradefacts.ImagesWithCustomProperties.Contain(s.Version):
		return layers
	case release.Compare(s.Version, "1.4.0") < 0:
		return slices.Insert(layers, 0, custom)
	}

	// Spring takes a whole list, such as db.user, from one source. So if the image sets the first item of a list, no item in the
	// custom file counts.
	custom.properties = maps.Clone(custom.properties)
	maps.DeleteFunc(custom.properties, func(name, _ string) bool {
		row, _ := upgradefacts.FindProperty(name)
		return image.properties[firstItem(row.Name)] != ""
	})
	return append(layers, custom)
}

// profiles returns the files of the active profiles. The last profile wins, so it comes first. StandaloneProfileApplicationListener
// adds the profile of a single server.
func (s *Server) profiles() (layers []layer) {
	var names []string
	if s.findMode().Is(Standalone) {
		names = append(names, Standalone)
	}

	for _, property := range []string{"spring.profiles.include", "spring.profiles.active"} {
		v := s.Value(property)
		names = append(names, strings.Fields(strings.ReplaceAll(v.Text, ",", " "))...)
		if v.IsPartial {
			layers = append(layers, layer{origin: FromFile, doubt: v.Doubt})
		}
	}
	if len(names) == 0 {
		names = []string{"default"}
	}

	for _, name := range slices.Backward(names) {
		layers = append(layers, s.filesNamed("application-"+name)...)
	}
	return layers
}

// imports returns an unread source for each property with which Spring loads further files, such as spring.config.import. Those files
// are not read, so the values that they could set are in doubt.
func (s *Server) imports() (layers []layer) {
	for _, name := range []string{"spring.config.import", "spring.config.activate.on-profile"} {
		if s.Value(name).IsSet() {
			layers = append(layers, layer{origin: FromFile, doubt: "the effect of " + name})
		}
	}

	// Spring reads these properties before any file, so they have no effect in a file. The complete command line of a running server
	// always has them from the official start script, and that is no reason for doubt.
	for _, name := range []string{"spring.config.location", "spring.config.additional-location", "spring.config.name"} {
		v := s.Value(name)
		isOfScript := s.Node.HasAllArguments && v.Origin == FromArgument
		if v.Origin > FromFile && !isOfScript {
			layers = append(layers, layer{origin: FromFile, doubt: "the effect of " + name})
		}
	}
	return layers
}

// Names returns the properties that sources of some origins set, in order.
func (s *Server) Names(origins ...Origin) []string {
	var names []string
	for _, l := range s.layers {
		if slices.Contains(origins, l.origin) {
			names = slices.AppendSeq(names, maps.Keys(l.properties))
		}
	}

	if slices.Contains(origins, FromVariable) {
		for _, row := range upgradefacts.Settings() {
			if strings.Contains(row.Name, ".") && s.variableOf(row.Name) != "" {
				names = append(names, row.Name)
			}
		}
	}

	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return s.Node.removed[spring.Canonical(name)] })
}

// OwnNames returns the properties that the user has written by their names, in files and options.
func (s *Server) OwnNames() []string { return s.Names(FromFile, FromOption, FromArgument) }

// AllNames returns the properties of all sources.
func (s *Server) AllNames() []string {
	return s.Names(FromImage, FromFile, FromVariable, FromScript, FromOption, FromArgument)
}

// FileProperties returns the deciding lines of the user's files, with their placeholders.
func (s *Server) FileProperties() spring.Properties {
	all := spring.Properties{}
	for _, l := range slices.Backward(s.layers) {
		if l.origin == FromFile {
			maps.Copy(all, l.properties)
		}
	}
	return all
}

// CustomProperties returns the lines of init.d/custom.properties that decide a value, and whether other lines are overridden.
func (s *Server) CustomProperties() (deciding spring.Properties, hasOverridden bool) {
	if !upgradefacts.ImagesWithCustomProperties.Contain(s.Version) {
		return nil, false
	}

	all := s.Node.files[upgradefacts.CustomProperties].properties
	deciding = maps.Clone(all)
	maps.DeleteFunc(deciding, func(name, _ string) bool { return s.Value(name).Place != upgradefacts.CustomProperties })
	return deciding, len(deciding) < len(all)
}

// UnusedFiles returns the files that can have settings, and are not among the sources.
func (s *Server) UnusedFiles() []string {
	names := slices.AppendSeq(slices.Clone(s.Node.OtherFiles), maps.Keys(s.Node.files))
	slices.Sort(names)

	return slices.DeleteFunc(names, func(name string) bool {
		return slices.ContainsFunc(s.layers, func(l layer) bool { return l.place == name })
	})
}

// Unread returns the sources of the server that could not be read.
func (s *Server) Unread() []string {
	sources := slices.Clone(s.Node.moreVariables)
	for _, l := range s.layers {
		if l.doubt != "" && !slices.Contains(sources, l.doubt) {
			sources = append(sources, l.doubt)
		}
	}
	return sources
}

// Renamed returns the node with a property of the user under its new name. A value that the user has given that name stays.
func (s *Server) Renamed(oldName, newName string) *Node {
	old := s.find(oldName)
	if !slices.Contains([]Origin{FromFile, FromOption, FromArgument}, old.Origin) {
		return s.Node
	}

	n := s.Node.Without(oldName)
	if current := s.Value(newName); old.Text != "" && (current.Text == "" || !current.IsChosen()) {
		n = n.With(old.Place, spring.Properties{newName: old.Text})
	}
	return n
}
