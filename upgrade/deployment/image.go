package deployment

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// The source of this file is the folder build of nacos-group/nacos-docker, at the tag of each release.

// Properties of Java that the start scripts set.
const (
	standaloneOption = "nacos.standalone"
	embeddedOption   = "embeddedStorage"
)

// HasImageProperties reports whether the server has the application.properties of its image, which changes with the release.
func (n *Node) HasImageProperties() bool {
	_, hasOwn := n.files[MainFile]
	return n.IsContainer && !hasOwn
}

// firstItem turns the name of a row for a list, such as db.user*, into the name of a property.
func firstItem(name string) string { return strings.Replace(name, "*", ".0", 1) }

// imageProperties has the lines of the image that take a variable, or differ from the defaults of the code.
func (s *Server) imageProperties() layer {
	l := layer{origin: FromImage, properties: spring.Properties{}}
	if !s.Node.HasImageProperties() {
		return l
	}

	for _, row := range upgradefacts.Settings() {
		reading, _ := row.InImage(s.Version)
		if variable := row.VariableIn(s.Version); variable != "" && !row.IsSetByScript && row.ReadFrom == upgradefacts.ReadBySpring {
			l.properties[firstItem(row.Name)] = "${" + variable + ":" + reading.Default + "}"
		} else if row.HasImageDefault(s.Version) {
			l.properties[row.Name] = reading.Default
		}
	}

	l.properties["db.url.0"] = "jdbc:mysql://${MYSQL_SERVICE_HOST}:${MYSQL_SERVICE_PORT:3306}/${MYSQL_SERVICE_DB_NAME}"
	return l
}

// scriptOptions has what docker-startup.sh appends to JAVA_OPT.
func (s *Server) scriptOptions() layer {
	l := layer{origin: FromScript, properties: spring.Properties{}}
	if !s.Node.IsContainer {
		return l
	}

	l.properties["nacos.member.list"] = ""
	for _, row := range upgradefacts.Settings() {
		if variable := row.VariableIn(s.Version); row.IsSetByScript && s.Node.Variables[variable].Text != "" {
			l.properties[strings.TrimSuffix(row.Name, "*")] = "${" + variable + "}"
		}
	}

	setIf := func(option, variable, word string) {
		text, source := splitUnknown(s.Node.Variables[variable].Text)
		switch {
		case source != "":
			l.properties[option] = unknown(source)
		case strings.Contains(text, "$"): // a manifest for envsubst
			l.properties[option] = unknown("the template in " + variable)
		case text == word:
			l.properties[option] = "true"
		}
	}
	setIf(standaloneOption, "MODE", Standalone)
	setIf(embeddedOption, "EMBEDDED_STORAGE", "embedded")
	return l
}

// demandedVariables returns the variables without which the script of Nacos 3 exits.
func (s *Server) demandedVariables() []string {
	if !s.Node.IsContainer || release.Compare(s.Version, "3.0.0") < 0 {
		return nil
	}
	return []string{"NACOS_AUTH_TOKEN", "NACOS_AUTH_IDENTITY_KEY", "NACOS_AUTH_IDENTITY_VALUE"}
}

// UnreadForScript returns the unread sources of the variables that can stop the start script or Java.
func (s *Server) UnreadForScript() (sources []string) {
	for _, name := range append(s.demandedVariables(), "JVM_XMS", "JVM_XMX") {
		if v := s.Variable(name); v.IsPartial {
			sources = append(sources, v.Doubt)
		}
	}
	return sources
}

// MissingVariables returns the demanded variables that have no value.
func (s *Server) MissingVariables() (missing []Value) {
	for _, name := range s.demandedVariables() {
		if s.Node.Variables[name].Text == "" {
			missing = append(missing, s.Variable(name))
		}
	}
	return missing
}
