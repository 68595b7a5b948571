package app

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Source of this file: UrlUtils, NacosConnectionManager and NacosNamingServiceUtils of Dubbo 3.2.

const dubboConfigCenter = "dubbo.config-center."

// registryAddress matches the setting with the address of a registry, and has its prefix.
var registryAddress = regexp.MustCompile(`^(dubbo\.(?:registry|registries\.[^.]+)\.)address$`)

// dubboRegistries returns the prefixes of the registries that are, or may be, Nacos servers.
func (a *application) dubboRegistries() []string {
	var found []string
	for _, name := range lists.AppendNew(a.Main.Names(), "dubbo.registry.address") { // an environment variable can have that one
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
	_, isInterface := model.ParseDubboService(a.options.Service.Name)
	return len(a.dubboRegistries()) > 0 && (isInterface || !a.usesDiscovery())
}

// dubboClients returns a client for each registry of Dubbo.
func (a *application) dubboClients() []model.Client {
	var clients []model.Client
	registries := a.dubboRegistries()
	for _, prefix := range registries {
		c, connects := a.dubboClient(prefix)
		if len(registries) > 1 {
			c.Doubts = append(c.Doubts, model.Doubt{
				Reason: "The application has several registries, and its code says which one has the service.",
				IDs:    model.MissingServiceFindings,
			})
		}
		if connects {
			clients = append(clients, c)
		}
	}
	return clients
}

func (a *application) dubboClient(prefix string) (model.Client, bool) {
	c, connects := a.dubboConnection(prefix)
	c.LoginDefects = append(c.LoginDefects, a.droppedAccount(prefix)...)
	a.dubboPassword(prefix)
	if nextRegistry.MatchString(peek(a.Main, prefix+"address")) {
		reason := "Dubbo splits " + prefix + "address into several registries at each ; and |."
		a.addUncertain("app-unresolved", "Only the first registry of an address was examined.", reason, "To examine another, add its URL.")
		c.Doubts = append(c.Doubts, model.Doubt{Reason: reason, IDs: model.MissingServiceFindings})
	}

	_, parameters := a.dubboAddress(prefix)
	wanted := a.options.Service
	if wanted.Name != "" && !a.asksDubbo() {
		wanted.Group = ""
	} else if wanted.Name != "" && len(a.dubboRegistries()) == 1 {
		quiet := a.quiet()
		a.serviceFlagsDiffer(quiet.dubboSetting(prefix, "", "namespace"), quiet.dubboSetting(prefix, parameters["nacos.group"], "group"))
	}

	wanted.Namespace = a.dubboSetting(prefix, wanted.Namespace, "namespace")
	wanted.Group = a.dubboSetting(prefix, cmp.Or(wanted.Group, parameters["nacos.group"]), "group")
	if a.isResolved(wanted.Namespace, wanted.Group) {
		c.Namespace = wanted.Namespace
		a.addDubboService(&c, model.WithDefaults(wanted))
	}
	return c, connects
}

// dubboStores returns the clients for the metadata and the configurations of Dubbo, if these have addresses of their own.
func (a *application) dubboStores() []model.Client {
	var clients []model.Client
	for _, prefix := range []string{"dubbo.metadata-report.", dubboConfigCenter} {
		if !strings.HasPrefix(peek(a.Main, prefix+"address"), "nacos://") {
			continue
		}
		c, connects := a.dubboConnection(prefix)
		c.Library = model.Library{Name: "Dubbo", Prefix: prefix, IsAuxiliary: true}
		c.Namespace = a.dubboSetting(prefix, "", "namespace")
		if connects && a.isResolved(c.Namespace) {
			a.addFact("has %saddress at %s", prefix, c.Server())
			// The data ids follow from the code, so any read shows whether the client gets through.
			c.Configs = []model.WantedConfig{{Config: api.Config{Namespace: c.Namespace, Group: api.DefaultGroup, DataID: model.Probe}, Need: model.Implicit}}
			clients = append(clients, c)
		}
	}
	return clients
}

// dubboSetting returns what the user has named, or else a parameter of the address, or else a setting below the prefix.
func (a *application) dubboSetting(prefix, named, name string) string {
	_, parameters := a.dubboAddress(prefix)
	var settings []string
	if isDubboProperty(prefix, name) {
		settings = append(settings, prefix+name)
	}
	settings = append(settings, prefix+"parameters."+name, prefix+"parameters["+name+"]")
	return a.namedOrGet(cmp.Or(named, parameters[name]), a.Main, settings...)
}

// dubboConnection returns a client with the address and the account below a prefix, or false if it cannot be examined.
func (a *application) dubboConnection(prefix string) (model.Client, bool) {
	a.ignoredDubboSettings(prefix)
	written := peek(a.Main, prefix+"address")
	servers, _ := a.dubboAddress(prefix)
	c := model.Client{Address: a.options.Address, ClientVersion: a.clientVersion, AccountSettings: "username and password in " + prefix + "address"}
	if c.Address.AccessKey == "" {
		c.Address.User = a.dubboSetting(prefix, c.Address.User, "username")
		c.Address.Password = a.dubboSetting(prefix, c.Address.Password, "password")
	}

	if c.Address.User == "" || c.Address.Password == "" {
		c.Address.User = ""
		c.Address.Password = ""
		c.Address.AccessKey = a.dubboSetting(prefix, c.Address.AccessKey, "accessKey")
		c.Address.SecretKey = a.dubboSetting(prefix, c.Address.SecretKey, "secretKey")
	}

	a.dropUnknownAccount(&c)
	c.WrittenAddress = cmp.Or(c.Address.URL, written)
	c.AddLoginDefects(cmp.Or(c.Address.URL, servers), true)
	if c.Address.URL == "" {
		c.Address.ContextPath = cmp.Or(a.dubboSetting(prefix, c.Address.ContextPath, "contextPath"), "/nacos")
		if !a.isResolved(servers, c.Address.ContextPath) {
			a.lacksAddress = true
			return c, false
		}
		c.Address.URL = a.withPorts(prefix+"address", servers)
	}
	return c, c.Address.URL != ""
}

func (a *application) addDubboService(c *model.Client, wanted api.Service) {
	a.addFact("has a registry of Dubbo (group %s, namespace %s) at %s", wanted.Group, wanted.Namespace, c.Server())
	if a.asked.service.Name == "" {
		a.skipped("the Dubbo services that the code of the application provides and calls (--service)")
	}
	if wanted.Name == "" || !a.asksDubbo() {
		return
	}
	if s, isInterface := model.ParseDubboService(wanted.Name); isInterface {
		wanted.Name = s.RegisteredName()
		a.legacyName(s)
		a.consumerSettings(c, s)
	}

	c.Services = []model.WantedService{{Service: wanted}}
}

func (a *application) dubboVersion() string {
	return a.versionOf("dubbo", "dubbo-bom", "dubbo-registry-nacos", "dubbo-spring-boot-starter")
}

// lostProviders names the registries whose consumers are known to miss a provider that has restarted. Source: apache/dubbo#11238,
// and alibaba/spring-cloud-alibaba#1697, #1936 and #3263.
func (a *application) lostProviders() {
	const title = "After a provider has restarted, consumers can fail with \"No provider available\" although it is registered."
	if strings.HasPrefix(peek(a.Main, "dubbo.registry.address"), "spring-cloud://") {
		a.addUncertain("client-version", title, "The registry of Dubbo is spring-cloud://, for which users report that.",
			"Write nacos://HOST:PORT in dubbo.registry.address of the providers and the consumers.")
	}
	if a.dubboVersion() == "2.7.19" && len(a.dubboRegistries()) > 0 {
		a.addUncertain("client-version", title, "Dubbo 2.7.19 has that defect with Nacos 1.x.", "Upgrade Dubbo to 2.7.20 or later.")
	}
}

// legacyName names defects of Dubbo since 2.7.6, which subscribes to two names. Source: apache/dubbo#5885, #6080, #9661, #10393
// and #11053.
func (a *application) legacyName(s model.DubboService) {
	if s.Group != "" && s.Version != "" {
		return
	}

	version := a.dubboVersion()
	title := "Dubbo " + version + " can lose the providers of a service that has no version or no group."
	hasOldClient := libraries.Major(a.clientVersion) == 1 && strings.Contains(a.clientVersion, ".") && !libraries.IsAtLeast(a.clientVersion, 1, 4)
	switch {
	case version == "2.7.6":
		a.addUncertain("client-version", title,
			"It also subscribes to the name without the empty parts, and takes that empty list for the list of providers.",
			"Upgrade Dubbo, or give the service both a version and a group.")
	case libraries.Major(version) == 2 && libraries.IsAtLeast(version, 2, 7, 7) && hasOldClient:
		a.addUncertain("client-version", title,
			"It also subscribes to the name without the empty parts. Users report the loss with the Java client 1.3.3, and not with 2.0.4.",
			"Upgrade the Java client, or give the service both a version and a group.")
	case libraries.IsBetween(version, "2.7.15", "2.7.18"):
		a.addUncertain("client-version", title,
			"Users of 2.7.15 to 2.7.18 report \"No provider available\" after a consumer has restarted.", "Upgrade Dubbo to 2.7.20 or later.")
	}
}

// dubboAddress returns the parts of the address below a prefix. Of several registries in one address, it takes the first.
func (a *application) dubboAddress(prefix string) (servers string, parameters map[string]string) {
	const defaultPort = "9090" // Dubbo's default for every kind of registry
	return parseRegistry(a.firstRegistry(prefix), cmp.Or(peek(a.Main, prefix+"port"), defaultPort))
}

func (a *application) firstRegistry(prefix string) string {
	return nextRegistry.Split(peek(a.Main, prefix+"address"), 2)[0]
}

// nextRegistry matches the start of another registry in an address. It needs the scheme: after a cut inside a password, the first
// part of the password would be reported as a port.
var nextRegistry = regexp.MustCompile(`[;|]+\s*[\w-]+://`)

var startsWithParameter = regexp.MustCompile(`^[\w.-]+=`).MatchString

// cutAccount splits the address of a registry at the @ after user:password. It reads the address as the user has meant it, even if
// the password has a ?, so that no part of a password becomes a server or a parameter.
func cutAccount(address string) (account, rest string) {
	address = strings.TrimPrefix(strings.TrimSpace(address), "nacos://")
	servers, query, _ := strings.Cut(address, "?")
	isComplete := strings.Contains(servers, "@") && startsWithParameter(query)
	if !isComplete && redact.HasPassword(address) {
		servers = address
	}

	at := strings.LastIndex(servers, "@")
	if at <= 0 || strings.Contains(servers, "${@") {
		return "", address
	}
	return address[:at], address[at+1:]
}

// parseRegistry splits an address such as nacos://user:password@a:8848?namespace=dev&backup=b:8848. Dubbo does not decode its parts.
func parseRegistry(address, defaultPort string) (servers string, parameters map[string]string) {
	account, rest := cutAccount(address)
	servers, query, _ := strings.Cut(rest, "?")
	parameters = map[string]string{}
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(pair, "=")
		parameters[name] = value
	}

	if account != "" {
		user, password, _ := strings.Cut(account, ":")
		parameters["username"] = user
		parameters["password"] = password
	}

	servers, _, _ = strings.Cut(servers, "/") // Dubbo ignores a path
	if servers != "" && !strings.ContainsAny(servers, ":,$") {
		servers += ":" + defaultPort
	}
	return lists.JoinNew(servers, parameters["backup"]), parameters
}
