package serve

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

const (
	// tagVariable has the tag of our image. Only the Dockerfile sets it.
	tagVariable  = "NACOS_TCK_IMAGE_TAG"
	lineVariable = "NACOS_TCK_LINE"
)

// authVariables names the variables of the settings that a line can require.
var authVariables = map[string]string{
	"secret":   "NACOS_AUTH_TOKEN",
	"identity": "NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE",
}

// image makes the server behave like the image nacos/nacos-server. Source: nacos-group/nacos-docker, folder build.
type image struct {
	*Options
	env *variables
	// isGiven reports whether the user has given a flag, which wins over the variables.
	isGiven func(flag string) bool
	release release.Release
}

// readImageVariables changes the options only inside our image. environment has entries of the form NAME=value.
func (o *Options) readImageVariables(environment []string, isGiven func(flag string) bool) error {
	i := image{Options: o, env: newVariables(environment), isGiven: isGiven}
	if i.env.text(tagVariable) == "" {
		return nil
	}
	o.imageStart = time.Now()

	if err := i.chooseLine(); err != nil {
		return err
	}
	i.readAddresses()
	i.readAuthentication()
	i.readHome()

	logsAccess := i.env.boolean(false, "TOMCAT_ACCESSLOG_ENABLED")
	if logsAccess && !isGiven("access-log") {
		o.Logs.Access = "-"
	}

	for _, sentence := range i.env.ignored() {
		fmt.Fprintln(o.Stderr, sentence)
	}
	return i.env.err
}

func (i *image) chooseLine() (err error) {
	name := i.env.text(lineVariable)
	ofTag, tagIsVersion := release.Find(i.env.text(tagVariable))

	switch {
	case i.isGiven("line") || (name == "" && !tagIsVersion):
		i.release, _ = release.Find(i.Line) // Options.check reports a wrong flag
		return nil
	case name == "":
		i.release = ofTag
	default:
		i.release, err = release.Select(name)
		if err != nil {
			return exit.Usage("%s: %w", lineVariable, err)
		}
	}

	i.Line = i.release.Line
	return nil
}

func (i *image) readAddresses() {
	// Other commands start their servers with --port, and these stay on the loopback address.
	if !i.isGiven("host") && !i.isGiven("port") {
		i.Host = "0.0.0.0"
	}

	port := i.env.number("NACOS_SERVER_MAIN_PORT", "SERVER_PORT", "NACOS_APPLICATION_PORT")
	if port != 0 && !i.isGiven("port") {
		i.Port = port
	}

	console := i.env.number("NACOS_CONSOLE_PORT")
	if console != 0 && !i.isGiven("console-port") && embedded.HasConsole(i.Line) {
		i.Console = console
		i.ConsoleGiven = true
	}

	members := strings.Fields(strings.ReplaceAll(i.env.text("NACOS_SERVERS", "MEMBER_LIST"), ",", " "))
	mode := i.env.text("MODE")
	if mode == "standalone" || i.isGiven("members") || i.isGiven("nodes") {
		return
	}
	i.Members = members
	if mode != "" && len(members) == 0 {
		fmt.Fprintln(i.Stderr, "MODE is ignored: without NACOS_SERVERS, this server runs alone.")
	}
}

// readAuthentication also knows the names under which Spring finds the properties. These win, as in the official image.
func (i *image) readAuthentication() {
	i.Auth.withoutVariables = new(i.Auth)

	secret := i.env.text("NACOS_CORE_AUTH_PLUGIN_NACOS_TOKEN_SECRET_KEY", "NACOS_AUTH_TOKEN")
	key := i.env.text("NACOS_CORE_AUTH_SERVER_IDENTITY_KEY", "NACOS_AUTH_IDENTITY_KEY")
	value := i.env.text("NACOS_CORE_AUTH_SERVER_IDENTITY_VALUE", "NACOS_AUTH_IDENTITY_VALUE")
	// The official image has no cache by default, but --auth has the same defaults everywhere.
	caches := i.env.boolean(i.isGiven("auth"), "NACOS_CORE_AUTH_CACHING_ENABLED", "NACOS_AUTH_CACHE_ENABLE")
	seconds := i.env.number("NACOS_CORE_AUTH_PLUGIN_NACOS_TOKEN_EXPIRE_SECONDS", "NACOS_AUTH_TOKEN_EXPIRE_SECONDS")
	i.Auth.tokenLife = time.Duration(seconds) * time.Second

	i.readSwitches(secret != "")
	// Line 2.5 has no user at first, but its earliest releases have one.
	if i.Auth.Admin == "" && release.Between(i.release.Version, "2.3.0", "2.4.0") {
		i.Auth.Admin = launch.Administrator + ":" + launch.InitialPassword
	}

	// Clients with a password log in even if authentication is off, so these settings always apply.
	i.Auth.isOfImage = true
	i.Auth.Secret = cmp.Or(i.Auth.Secret, secret)
	if i.Auth.Identity == "" && key+value != "" {
		i.Auth.Identity = key + ":" + value
	}
	if !i.isGiven("auth-cache") {
		i.Auth.Cache = caches
	}

	// The first release of line 2.2 still has the keys that line 2.0 ships.
	if i.release.Is("2.2.0") {
		earlier, _ := behaviour.ForLine(behaviour.Line20) // the line exists
		i.Auth.Secret = cmp.Or(i.Auth.Secret, earlier.Auth.ShippedSecret)
		i.Auth.Identity = cmp.Or(i.Auth.Identity, earlier.Auth.ShippedIdentity)
	}
}

// readSwitches decides which APIs need a login. An official image that protects an API by default does not start without a secret;
// our image then protects none.
func (i *image) readSwitches(hasSecret bool) {
	line, _ := behaviour.ForLine(behaviour.Line(i.Line)) // Options.check reports a wrong flag

	// The official script makes system properties of these three variables, so they win over the names of Spring.
	on := switches{
		clients: i.env.boolean(hasSecret && line.Server.GuardsClients, "NACOS_AUTH_ENABLE", "NACOS_CORE_AUTH_ENABLED"),
		admin:   i.env.boolean(hasSecret, "NACOS_AUTH_ADMIN_ENABLE", "NACOS_CORE_AUTH_ADMIN_ENABLED"),
		console: i.env.boolean(hasSecret, "NACOS_AUTH_CONSOLE_ENABLE", "NACOS_CORE_AUTH_CONSOLE_ENABLED"),
	}
	if !line.Auth.SeparateSwitches {
		on.admin = on.clients
		on.console = on.clients
	}
	if i.isGiven("auth") {
		return
	}

	i.Auth.switches = &on
	if on.clients {
		i.Auth.Mode = "on"
	} else if on.admin || on.console {
		i.Auth.Mode = "shipped"
	}
}

// readHome looks at the folders in which users of the official image mount volumes and settings.
func (i *image) readHome() {
	home := cmp.Or(i.env.text("BASE_DIR"), "/home/nacos")
	for _, name := range []string{"conf/application.properties", "conf/cluster.conf", "init.d/custom.properties"} {
		path := filepath.Join(home, name)
		if _, err := os.Stat(path); err == nil {
			fmt.Fprintf(i.Stderr, "%s is ignored: use variables, or flags of serve.\n", path)
		}
	}

	// The official image needs one of these variables. A container without them was not written for it, and expects no stored state.
	if i.isGiven("data") || i.env.text("MODE", "NACOS_SERVERS") == "" {
		return
	}

	// The volume may have the data of a real server, which stays as it is.
	data := filepath.Join(home, "data", "nacos-tck")
	err := os.MkdirAll(data, 0o755)
	if err == nil {
		err = atomicfile.Check(filepath.Join(data, "trial"))
	}
	if err != nil {
		fmt.Fprintf(i.Stderr, "The state will end with this process: %v.\n", err)
		return
	}
	i.Data = data
}

// startedLines returns the lines of a real server for which tests wait, or nothing outside the image.
func (o *Options) startedLines(t *fixtures.Target) string {
	if o.imageStart.IsZero() {
		return ""
	}

	mode := "stand alone"
	if len(o.Members) > 0 || o.Nodes > 1 {
		mode = "cluster"
	}
	prefix := time.Now().Format("2006-01-02 15:04:05,000") + " INFO Nacos"
	if !embedded.HasConsole(o.Line) {
		return fmt.Sprintf("%s started successfully in %s mode. use embedded storage\n", prefix, mode)
	}

	took := time.Since(o.imageStart).Milliseconds()
	lines := fmt.Sprintf("%s started successfully in %s mode with embedded storage in %d ms\n", prefix, mode, took)
	lines += fmt.Sprintf("%s Server API started successfully in %d ms\n", prefix, took)
	if t.Console != "" {
		lines += fmt.Sprintf("%s Console started successfully in %d ms\n", prefix, took)
	}
	return lines
}
