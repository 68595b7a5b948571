package docker

import (
	"maps"
	"net"
	"net/netip"
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/distribution/reference"
	"github.com/moby/moby/api/types/network"

	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/wire"
)

// The ports of Nacos in a container. Only 3.x has a console port.
var (
	MainPort    = network.MustParsePort("8848/tcp")
	GRPCPort    = network.MustParsePort("9848/tcp")
	ConsolePort = network.MustParsePort("8080/tcp")
)

// HomeDir has the distribution in official images, DataDir its data.
const (
	HomeDir = "/home/nacos"
	DataDir = HomeDir + "/data"
)

// IsReference reports whether the image is named nacos-tck, in any registry.
func IsReference(image string) bool {
	name, err := reference.ParseNormalizedNamed(image)
	return err == nil && path.Base(name.Name()) == "nacos-tck"
}

// BundlesData reports whether the image is an official one, in any registry. Since v3.2.0, these have archives of skills in DataDir,
// which the server imports after its start. Turning the AI module off is no way around that: 3.1.1 then fails to start
// (alibaba/nacos#13964).
func BundlesData(image string) bool {
	name, err := reference.ParseNormalizedNamed(image)
	return err == nil && strings.HasSuffix(name.Name(), "/nacos/nacos-server")
}

// Nacos describes a server in a container of an official image, or of that of nacos-tck.
type Nacos struct {
	Image string
	// Members are host:port of all nodes. Without them, a reference server keeps its data in memory.
	Members []string
	// Line is that of a reference server, empty for its default.
	Line string
	// Password is that of the administrator. It is empty for a server without authentication.
	Password string
	// Keys are the same on all nodes. Nacos 3.x needs them even without authentication.
	Keys     launch.Keys
	Database process.Database
	// Env adds to the environment variables, or overrides them.
	Env map[string]string
}

// Args returns the arguments of the container, none for those of the image.
func (n Nacos) Args() []string {
	if !IsReference(n.Image) {
		return nil
	}
	args := []string{"serve", "--host", "0.0.0.0"}
	if len(n.Members) > 0 {
		args = append(args, "--data", DataDir, "--members", strings.Join(n.Members, ","))
	}
	if n.Line != "" {
		args = append(args, "--line", n.Line)
	}
	return append(args, n.Keys.ServeArgs(n.Password)...)
}

// Variables returns the environment of the container.
func (n Nacos) Variables() map[string]string {
	if IsReference(n.Image) {
		return n.Env
	}
	env := map[string]string{
		"MODE": "standalone", "JVM_XMS": "256m", "JVM_XMX": "512m", "JVM_XMN": "128m",
		"NACOS_AUTH_TOKEN": n.Keys.Secret, "NACOS_AUTH_IDENTITY_KEY": launch.IdentityKey, "NACOS_AUTH_IDENTITY_VALUE": n.Keys.Identity,
		// The image of 3.0.0 does not pass these two on. Spring reads the properties from variables with their names.
		"NACOS_CORE_AUTH_ADMIN_ENABLED": "${NACOS_AUTH_ADMIN_ENABLE}", "NACOS_CORE_AUTH_CONSOLE_ENABLED": "${NACOS_AUTH_CONSOLE_ENABLE}",
	}
	maps.Copy(env, Authentication(n.Password != ""))
	if db := n.Database; db.Name != "" {
		env["SPRING_DATASOURCE_PLATFORM"] = "mysql"
		env["MYSQL_DATABASE_NUM"] = "1"
		env["MYSQL_SERVICE_HOST"], env["MYSQL_SERVICE_PORT"], _ = net.SplitHostPort(db.Address)
		env["MYSQL_SERVICE_DB_NAME"] = db.Name
		env["MYSQL_SERVICE_DB_PARAM"] = db.Parameters
		env["MYSQL_SERVICE_USER"] = db.User
		env["MYSQL_SERVICE_PASSWORD"] = db.Password
	}
	if len(n.Members) > 1 {
		env["MODE"] = "cluster"
		env["PREFER_HOST_MODE"] = "hostname"
		env["NACOS_SERVERS"] = strings.Join(n.Members, " ")
		if n.Database.Name == "" && n.Env["SPRING_DATASOURCE_PLATFORM"] == "" {
			env["EMBEDDED_STORAGE"] = "embedded"
			env["NACOS_NAMESPACE_MIGRATE_RETRY_TIMES"] = "60" // by default, Nacos 3 ends if the first election takes more than 4 s
		}
	}
	maps.Copy(env, n.Env)
	return env
}

// Authentication returns the variables of official images that turn it on or off. Its default is on since 3.3.
func Authentication(on bool) map[string]string {
	value := strconv.FormatBool(on)
	env := map[string]string{"NACOS_AUTH_ENABLE": value, "NACOS_AUTH_ADMIN_ENABLE": value, "NACOS_AUTH_CONSOLE_ENABLE": value}
	if on {
		env["NACOS_AUTH_CACHE_ENABLE"] = "false" // so that a new password is valid at once
	}
	return env
}

// Publish returns the bindings for a main port on the host, and for gRPC where clients expect it.
func (e *Engine) Publish(port int) network.PortMap {
	return network.PortMap{MainPort: e.Binding(port), GRPCPort: e.Binding(port + wire.GRPCOffset)}
}

// Binding publishes a port, 0 for any, on the loopback address. Only an engine on another machine must use all its addresses.
func (e *Engine) Binding(port int) []network.PortBinding {
	host, _ := netip.ParseAddr(e.Host)
	if !host.IsLoopback() {
		host = netip.Addr{}
	}
	return []network.PortBinding{{HostIP: host, HostPort: strconv.Itoa(port)}}
}

// OnFreePorts calls start with main ports until it finds one that is free. Only the engine, which may be on another machine, knows.
func OnFreePorts(start func(port int) error) error {
	const attempts = 10
	for attempt := 1; ; attempt++ {
		port, err := process.FreePorts()
		if err == nil {
			err = start(port)
		}
		if err == nil || attempt == attempts || !portInUse.MatchString(err.Error()) {
			return err
		}
	}
}

var portInUse = regexp.MustCompile(`already allocated|address already in use`)
