package doctor

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Source of this file: UrlUtils, NacosConnectionManager and NacosNamingServiceUtils of Dubbo 3.2.

// registryAddress matches the setting with the address of a registry, and has its prefix.
var registryAddress = regexp.MustCompile(`^(dubbo\.(?:registry|registries\.[^.]+)\.)address$`)

// dubboRegistries returns the prefixes of the registries that are, or may be, Nacos servers.
func (a *application) dubboRegistries() []string {
	var found []string
	for _, name := range appendNew(a.Main.Names(), "dubbo.registry.address") { // an environment variable can have that one
		parts := registryAddress.FindStringSubmatch(name)
		if parts == nil {
			continue
		}
		address := peek(a.Main, name)
		hasProtocol := address != "" && !strings.Contains(address, "://") && peek(a.Main, parts[1]+"protocol") == "nacos"
		if strings.HasPrefix(address, "nacos://") || hasProtocol {
			found = append(found, parts[1])
		}
	}
	return found
}

// asksDubbo reports whether the service that the user has named is one of Dubbo, and not of Spring Cloud.
func (a *application) asksDubbo() bool {
	_, isInterface := parseDubboService(a.options.Service.Name)
	return len(a.dubboRegistries()) > 0 && (isInterface || !a.usesDiscovery())
}

// dubboClients returns a client for each registry of Dubbo.
func (a *application) dubboClients() []client {
	var clients []client
	registries := a.dubboRegistries()
	for _, prefix := range registries {
		c, connects := a.dubboClient(prefix)
		if len(registries) > 1 {
			c.doubts = append(c.doubts, doubt{
				reason: "The application has several registries, and its code says which one has the service.",
				ids:    []string{"other-place", "no-instances"},
			})
		}
		if connects {
			clients = append(clients, c)
		}
	}
	return clients
}

func (a *application) dubboClient(prefix string) (client, bool) {
	servers, parameters := parseRegistry(peek(a.Main, prefix+"address"))
	setting := func(named, name string) string {
		return a.or(cmp.Or(named, parameters[name]), a.Main, prefix+name, prefix+"parameters."+name, prefix+"parameters["+name+"]")
	}
	c := client{address: a.options.Address, clientVersion: a.clientVersion, accountSettings: "username and password in " + prefix + "address"}
	if c.address.AccessKey == "" {
		c.address.User = setting(c.address.User, "username")
		c.address.Password = setting(c.address.Password, "password")
	}
	if c.address.User == "" || c.address.Password == "" {
		c.address.User = ""
		c.address.Password = ""
		c.address.AccessKey = setting(c.address.AccessKey, "accessKey")
		c.address.SecretKey = setting(c.address.SecretKey, "secretKey")
	}
	a.dropUnknownAccount(&c)
	c.addLoginDefects(cmp.Or(c.address.URL, servers), true)
	if c.address.URL == "" {
		c.address.ContextPath = cmp.Or(setting(c.address.ContextPath, "contextPath"), "/nacos")
		if !a.isResolved(servers, c.address.ContextPath) {
			a.lacksAddress = true
			return c, false
		}
		c.address.URL = a.withPorts(prefix+"address", servers)
	}
	wanted := a.options.Service
	wanted.Namespace = setting(wanted.Namespace, "namespace")
	wanted.Group = setting(cmp.Or(wanted.Group, parameters["nacos.group"]), "group")
	if a.isResolved(wanted.Namespace, wanted.Group) {
		c.namespace = wanted.Namespace
		a.addDubboService(&c, withDefaults(wanted))
	}
	return c, c.address.URL != ""
}

func (a *application) addDubboService(c *client, wanted api.Service) {
	a.state("has a registry of Dubbo (group %s, namespace %s) at %s", wanted.Group, wanted.Namespace, c.server())
	if wanted.Name == "" || !a.asksDubbo() {
		a.skipped("the Dubbo services that the code of the application provides and calls (--service)")
		return
	}
	if s, isInterface := parseDubboService(wanted.Name); isInterface {
		wanted.Name = s.registeredName()
		a.legacyName(s)
	}
	c.services = []wantedService{{Service: wanted}}
}

// legacyName names a defect of one release of Dubbo. Source: apache/dubbo#5885 and #6080.
func (a *application) legacyName(s dubboService) {
	version := a.versionOf("dubbo", "dubbo-bom", "dubbo-registry-nacos", "dubbo-spring-boot-starter")
	if version == "2.7.6" && (s.group == "" || s.version == "") {
		a.addUncertain("client-version", "Dubbo 2.7.6 can lose the providers of a service that has no version or no group.",
			"It also subscribes to the name without the empty parts, and takes that empty list for the list of providers.",
			"Upgrade Dubbo, or give the service both a version and a group.")
	}
}

// parseRegistry splits an address such as nacos://user:password@a:8848?namespace=dev&backup=b:8848. Dubbo does not decode its parts.
func parseRegistry(address string) (servers string, parameters map[string]string) {
	servers, query, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(address), "nacos://"), "?")
	parameters = map[string]string{}
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(pair, "=")
		parameters[name] = value
	}
	if at := strings.LastIndex(servers, "@"); at > 0 && !strings.Contains(servers, "${@") {
		user, password, _ := strings.Cut(servers[:at], ":")
		parameters["username"] = user
		parameters["password"] = password
		servers = servers[at+1:]
	}
	servers, _, _ = strings.Cut(servers, "/") // Dubbo ignores a path
	if servers != "" && !strings.ContainsAny(servers, ":,$") {
		servers += ":9090" // the default port of Dubbo, whatever the registry is
	}
	return joinNew(servers, parameters["backup"]), parameters
}
