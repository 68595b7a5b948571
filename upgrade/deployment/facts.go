package deployment

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Values of facts. A storage can also be the name of another database.
const (
	Standalone = "standalone"
	Cluster    = "cluster"

	Embedded = "embedded"
	MySQL    = "mysql"
	// External is a database of any kind, in Node.Storage.
	External = "external"
	// Unnamed is an external database without a platform, with which the server does not start.
	Unnamed = "no platform"
	On      = "on"
	Off     = "off"
)

// Fact is something that follows from the settings. It has no secret.
type Fact struct {
	// Value is only the likely value, or empty, if the fact depends on a source that could not be read.
	Value     string `json:"value"`
	DependsOn string `json:"dependsOn,omitempty"`
}

// Is reports whether the fact certainly has a value.
func (f Fact) Is(value string) bool { return f.Value == value && f.DependsOn == "" }

// Facts describe a server.
type Facts struct {
	Mode    Fact `json:"mode"`
	Storage Fact `json:"storage"`
	// Authentication is whether clients must log in.
	Authentication Fact `json:"authentication"`
	// Port is the main port, from which the other ports follow.
	Port Fact `json:"port"`
	// Members has the addresses, or says who supplies them.
	Members Fact `json:"members"`
}

// NamedFact is a fact with its name for readers.
type NamedFact struct {
	Name string
	Fact
}

// All returns the five facts in a fixed order.
func (f Facts) All() []NamedFact {
	return []NamedFact{{"mode", f.Mode}, {"storage", f.Storage}, {"authentication", f.Authentication}, {"port", f.Port}, {"members", f.Members}}
}

func (s *Server) findFacts() Facts {
	f := Facts{Mode: s.findMode(), Authentication: s.meaningOf("nacos.core.auth.enabled")}
	f.Authentication.Value = map[string]string{"true": On, "false": Off}[f.Authentication.Value]
	f.Storage = s.findStorage(f.Mode)
	if s.Node.HasOwnStart && s.Node.Storage == "" { // such a start need not use the properties and the script of the official image
		f.Storage.DependsOn = cmp.Or(f.Storage.DependsOn, s.Node.variablesDoubt())
	}
	f.Port = s.meaningOf("server.port", "nacos.server.main.port") // in Nacos 3, the second is the default of the first
	f.Members = s.findMembers(f)
	return f
}

// readNames returns the properties that the release reads.
func (s *Server) readNames(names ...string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		row, _ := upgradefacts.FindProperty(name)
		_, isRead := row.In(s.Version)
		return !isRead
	})
}

// meaningOf reads a number or a switch, with the default of the code.
func (s *Server) meaningOf(names ...string) Fact {
	v := s.Value(s.readNames(names...)...)
	row, _ := upgradefacts.FindProperty(v.Name)
	reading, _ := row.In(s.Version)
	if !v.IsSet() {
		v.Text = reading.Default
	}

	meaning, isValid := reading.Read(v.Text)
	if !isValid || v.IsPartial {
		return Fact{DependsOn: cmp.Or(v.Doubt, "a valid value of "+v.Name)}
	}
	return Fact{meaning, v.Doubt}
}

const startOptions = "the options of startup.sh"

func (n *Node) knowsCommandLine() bool { return n.IsContainer || n.HasAllArguments }

// isTrue follows Boolean.getBoolean of Java.
func isTrue(v Value) bool { return strings.EqualFold(v.Text, "true") }

// findMode follows EnvUtil.getStandaloneMode, which reads no file.
func (s *Server) findMode() Fact {
	n := s.Node
	option := s.Value(standaloneOption)

	switch {
	case isTrue(option):
		return Fact{Value: Standalone}
	case n.IsContainer && n.Variables["MODE"].Text != "" && !option.IsPartial:
		return Fact{Value: Cluster}
	case n.Mode != "":
		return Fact{Value: n.Mode}
	case option.IsPartial:
		return Fact{DependsOn: option.Doubt}
	case n.knowsCommandLine():
		return Fact{Cluster, option.Doubt}
	}
	return Fact{DependsOn: startOptions}
}

// Platforms are the properties that name the kind of database. The first with a value decides.
var Platforms = []string{"nacos.plugin.datasource-dialect.type", "spring.sql.init.platform", "spring.datasource.platform"}

// Platform follows DatasourcePlatformUtil.
func (s *Server) Platform() (v Value) {
	doubt := ""
	for _, name := range s.readNames(Platforms...) {
		v = s.Value(name)
		if strings.TrimSpace(v.Text) != "" || v.IsPartial {
			return v
		}
		doubt = cmp.Or(doubt, v.Doubt)
	}

	v.Doubt = doubt
	return v
}

func (s *Server) databaseURL() Value { return s.Value("db.url.0", "db.url[0]", "db.url") }

// NamesDatabase reports whether the user has set the address of a database.
func (s *Server) NamesDatabase() bool {
	url := s.databaseURL()
	isUnfilled := url.IsPartial && len(url.Variables) == 0 && s.Node.knowsCommandLine()
	return url.IsChosen() && !isUnfilled
}

var (
	platformName = regexp.MustCompile(`^[a-z][\w-]{0,19}$`)
	driverName   = regexp.MustCompile(`^jdbc:(\w+):`)
)

// findStorage follows PropertyUtil.loadSetting, and since 2.3 DatasourceConfiguration. The cases are in the order of that code.
func (s *Server) findStorage(mode Fact) Fact {
	platform := s.Platform()
	name := strings.ToLower(platform.Text)
	hasPlugins := release.Compare(s.Version, "2.2.0") >= 0
	embedded := s.Value(embeddedOption)

	// Before the plugins, only a changed build can use another database.
	driver := driverName.FindStringSubmatch(s.databaseURL().Text)
	isOther := strings.TrimSpace(name) != "" && name != "derby" && (hasPlugins || (driver != nil && driver[1] != MySQL))

	external := MySQL
	if hasPlugins {
		external = Unnamed
	}

	switch {
	case platform.IsPartial:
		return Fact{DependsOn: platform.Doubt}
	case isOther && !platformName.MatchString(name):
		return Fact{DependsOn: cmp.Or(platform.Doubt, "a valid value of "+platform.Name)}
	case name == MySQL || isOther:
		return Fact{name, platform.Doubt}
	case s.Node.Storage == Embedded:
		return Fact{Value: Embedded}
	case s.Node.Storage != "" && !s.NamesDatabase():
		return Fact{DependsOn: "the settings of the database"}
	case mode.Is(Standalone) || isTrue(embedded):
		return Fact{Embedded, platform.Doubt}
	case !s.NamesDatabase(): // such a cluster could not run, so something is missing in the files
		return Fact{DependsOn: cmp.Or(mode.DependsOn, platform.Doubt, embedded.Doubt, "the settings of the database")}
	}
	return Fact{external, cmp.Or(mode.DependsOn, platform.Doubt, embedded.Doubt)}
}

// MainPort returns the default port if the port is not known.
func (f Facts) MainPort() int {
	port, _ := strconv.Atoi(f.Port.Value) // 0 for no number
	return cmp.Or(port, 8848)
}

// ContextPath returns the path below which the server has its API.
func (s *Server) ContextPath() string {
	return cmp.Or(strings.TrimSpace(s.Value("server.servlet.context-path", "nacos.server.contextPath").Text), "/nacos")
}

// MetadataLimit returns the length of metadata that the user allows, or 0 for the default. The variable wins; see DefaultParamChecker.
func (s *Server) MetadataLimit() int {
	for _, name := range s.readNames("nacos.naming.service.metadata.length") {
		if limit, err := strconv.Atoi(cmp.Or(s.Variable(s.variableOf(name)).Text, s.Value(name).Text)); err == nil {
			return max(limit, 1)
		}
	}
	return 0
}
