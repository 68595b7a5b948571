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

// dubboTarget is a registry or a store of Dubbo: one address, and the prefix of the settings that belong to it.
type dubboTarget struct {
	prefix, address string
	// isInList is true if the same setting has further addresses.
	isInList bool
}

// dubboTargets returns a target for each address in the setting below a prefix. There is at least one, whose address may be empty.
func (a *application) dubboTargets(prefix string) []dubboTarget {
	addresses := splitRegistries(peek(a.Main, prefix+"address"))

	var targets []dubboTarget
	for _, address := range addresses {
		targets = append(targets, dubboTarget{prefix: prefix, address: address, isInList: len(addresses) > 1})
	}
	return targets
}

// dubboRegistries returns the registries that are, or may be, Nacos servers.
func (a *application) dubboRegistries() []dubboTarget {
	var found []dubboTarget
	for _, name := range lists.AppendNew(a.Main.Names(), "dubbo.registry.address") { // an environment variable can have that one
		parts := registryAddress.FindStringSubmatch(name)
		if parts == nil {
			continue
		}

		for _, r := range a.dubboTargets(parts[1]) {
			hasProtocol := r.address != "" && !strings.Contains(r.address, "://") && peek(a.Main, r.prefix+"protocol") == "nacos"
			if strings.HasPrefix(r.address, "nacos://") || hasProtocol {
				found = append(found, r)
			}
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
	for _, r := range registries {
		c, connects := a.dubboClient(r)
		if len(registries) > 1 || r.isInList {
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

func (a *application) dubboClient(r dubboTarget) (model.Client, bool) {
	c, connects := a.dubboConnection(r)
	c.LoginDefects = append(c.LoginDefects, a.droppedAccount(r)...)
	a.dubboPassword(r)

	_, parameters := a.dubboAddress(r)
	wanted := a.options.Service
	if wanted.Name != "" && !a.asksDubbo() {
		wanted.Group = ""
	} else if wanted.Name != "" && len(a.dubboRegistries()) == 1 {
		quiet := a.quiet()
		a.serviceFlagsDiffer(quiet.dubboSetting(r, "", "namespace"), quiet.dubboSetting(r, parameters["nacos.group"], "group"))
	}

	wanted.Namespace = a.dubboSetting(r, wanted.Namespace, "namespace")
	wanted.Group = a.dubboSetting(r, cmp.Or(wanted.Group, parameters["nacos.group"]), "group")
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
		store := a.dubboTargets(prefix)[0]
		if !strings.HasPrefix(store.address, "nacos://") {
			continue
		}
		c, connects := a.dubboConnection(store)
		c.Library = model.Library{Name: "Dubbo", Prefix: prefix, IsAuxiliary: true}
		c.Namespace = a.dubboSetting(store, "", "namespace")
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
func (a *application) dubboSetting(r dubboTarget, named, name string) string {
	_, parameters := a.dubboAddress(r)
	var settings []string
	if isDubboProperty(r.prefix, name) {
		settings = append(settings, r.prefix+name)
	}
	settings = append(settings, r.prefix+"parameters."+name, r.prefix+"parameters["+name+"]")
	return a.namedOrGet(cmp.Or(named, parameters[name]), a.Main, settings...)
}

// dubboConnection returns a client with the address and the account below a prefix, or false if it cannot be examined.
func (a *application) dubboConnection(r dubboTarget) (model.Client, bool) {
	a.ignoredDubboSettings(r)
	servers, _ := a.dubboAddress(r)
	c := model.Client{Address: a.options.Address, ClientVersion: a.clientVersion, AccountSettings: "username and password in " + r.prefix + "address"}
	if c.Address.AccessKey == "" {
		c.Address.User = a.dubboSetting(r, c.Address.User, "username")
		c.Address.Password = a.dubboSetting(r, c.Address.Password, "password")
	}

	if c.Address.User == "" || c.Address.Password == "" {
		c.Address.User = ""
		c.Address.Password = ""
		c.Address.AccessKey = a.dubboSetting(r, c.Address.AccessKey, "accessKey")
		c.Address.SecretKey = a.dubboSetting(r, c.Address.SecretKey, "secretKey")
	}

	a.dropUnknownAccount(&c)
	c.WrittenAddress = cmp.Or(c.Address.URL, r.address)
	c.AddLoginDefects(cmp.Or(c.Address.URL, servers), true)
	if c.Address.URL == "" {
		c.Address.ContextPath = cmp.Or(a.dubboSetting(r, c.Address.ContextPath, "contextPath"), "/nacos")
		if !a.isResolved(servers, c.Address.ContextPath) {
			a.lacksAddress = true
			return c, false
		}
		c.Address.URL = a.withPorts(r.prefix+"address", servers)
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

// lostProviders names the registries whose consumers are known to miss a provider that has restarted.
// Source: alibaba/spring-cloud-alibaba#1697, #1936 and #3263.
func (a *application) lostProviders() {
	const title = "After a provider has restarted, consumers can fail with \"No provider available\" although it is registered."
	if strings.HasPrefix(peek(a.Main, "dubbo.registry.address"), "spring-cloud://") {
		a.addUncertain("client-version", title, "The registry of Dubbo is spring-cloud://, for which users report that.",
			"Write nacos://HOST:PORT in dubbo.registry.address of the providers and the consumers.")
	}
	if len(a.dubboRegistries()) > 0 {
		a.addDefects(libraries.Dubbo.Defects(a.dubboVersion(), libraries.UsesServices))
	}
}

// legacyName names defects of Dubbo since 2.7.6, which subscribes to two names.
func (a *application) legacyName(s model.DubboService) {
	if s.Group != "" && s.Version != "" {
		return
	}

	defects := libraries.Dubbo.Defects(a.dubboVersion(), libraries.ShortNameAndOldClient)
	if len(defects) == 0 || !libraries.IsAmong(a.clientVersion, "1.0..1.3") {
		defects = libraries.Dubbo.Defects(a.dubboVersion(), libraries.ShortName)
	}
	a.addDefects(defects)
}

// dubboAddress returns the parts of a target's address.
func (a *application) dubboAddress(r dubboTarget) (servers string, parameters map[string]string) {
	const defaultPort = "9090" // Dubbo's default for every kind of registry
	return parseRegistry(r.address, cmp.Or(peek(a.Main, r.prefix+"port"), defaultPort))
}

// nextRegistry matches the start of another registry in an address. It needs the scheme: after a cut inside a password, the first
// part of the password would be reported as a port.
var nextRegistry = regexp.MustCompile(`([;|]+\s*)[\w-]+://`)

// splitRegistries splits an address at each ; and |, as Dubbo does.
func splitRegistries(text string) []string {
	var addresses []string
	start := 0
	for _, match := range nextRegistry.FindAllStringSubmatchIndex(text, -1) {
		separatorStart, separatorEnd := match[2], match[3]
		addresses = append(addresses, text[start:separatorStart])
		start = separatorEnd
	}
	return append(addresses, text[start:])
}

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
