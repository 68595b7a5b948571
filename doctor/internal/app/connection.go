package app

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

const defaultServer = "127.0.0.1:8848"

// connection returns a client with the address and the account in the settings, or false if it cannot be examined.
func (a *application) connection(e *springboot.Environment, p prefixes) (model.Client, bool) {
	c := model.Client{
		Address: a.options.Address, ClientVersion: a.clientVersion,
		AccountSettings: p.common + "username and password, or those below " + strings.TrimSuffix(p.own, "."),
	}
	a.readAccount(&c, e, p)
	written := a.namedOrGet(c.Address.URL, e, p.names("server-addr")...)
	c.WrittenAddress = written
	c.LoginDefects = a.release.defects(libraries.LogsIn)
	if len(c.LoginDefects) == 0 { // otherwise the account does not reach the Java client
		c.AddLoginDefects(written, p == discoveryPrefixes)
	}

	servers := a.servers(&c, e, p)
	a.slashAfterContextPath(p.own+"context-path", peek(e, p.own+"context-path"))
	if c.Address.URL != "" {
		return c, true
	}
	if peek(e, p.own+"endpoint") != "" {
		a.err = cmp.Or(a.err, fmt.Errorf("%sendpoint: expected server-addr, found an address server: add the URL of a Nacos server", p.own))
	}

	c.Address.URL = servers
	if libraries.Major(a.clientVersion) > 1 && urlWithoutPort.MatchString(written) { // Source: HttpLoginProcessor of 2.2.0 to 3.0.3
		c.LoginDefects = append(c.LoginDefects, libraries.Defect{
			Evidence: "The address is a URL without a port, so the client sends its login to port 80 or 443. doctor has used 8848.",
			Next:     "Unless a proxy forwards that port, write the port in the address, as in nacos:8848.",
		})
	}

	c.Address.ContextPath = cmp.Or(a.namedOrGet(c.Address.ContextPath, e, p.own+"context-path"), "/nacos")
	if !a.isResolved(written, c.Address.ContextPath) {
		a.lacksAddress = true
		return c, false
	}
	return c, servers != ""
}

// readAccount completes the account that the user has named.
func (a *application) readAccount(c *model.Client, e *springboot.Environment, p prefixes) {
	account := &c.Address
	if account.AccessKey == "" {
		account.User = a.namedOrGet(account.User, e, p.names("username")...)
		account.Password = a.namedOrGet(account.Password, e, p.names("password")...)
	}

	if account.User != "" && account.Password == "" {
		a.add(finding.Note, "app-settings", "The application has a user without a password.", p.own+"password is empty.", "Set it, or remove the user.")
	}
	if account.User == "" || account.Password == "" {
		account.User = ""
		account.Password = ""
		account.AccessKey = a.namedOrGet(account.AccessKey, e, p.own+"access-key")
		account.SecretKey = a.namedOrGet(account.SecretKey, e, p.own+"secret-key")
	}

	a.dropUnknownAccount(c)
}

// encrypted matches the values that Jasypt or Spring Cloud decrypt when the application starts.
var encrypted = regexp.MustCompile(`^(ENC\(.*\)$|\{cipher\})`)

// dropUnknownAccount lets a client go on without an account whose values are not known.
func (a *application) dropUnknownAccount(c *model.Client) {
	account := &c.Address
	values := []string{account.User, account.Password, account.AccessKey, account.SecretKey}
	isEncrypted := len(lists.Filter(values, encrypted.MatchString)) > 0
	if isEncrypted {
		a.addUncertain("app-unresolved", "The account of the application is encrypted, so its login was not examined.",
			"A value has the form ENC(…) or {cipher}….", "Name the account with --user and --password.")
	}

	if a.isResolved(values...) && !isEncrypted {
		return
	}

	account.User = ""
	account.Password = ""
	account.AccessKey = ""
	account.SecretKey = ""
	c.Doubts = append(c.Doubts, model.Doubt{Reason: "The application has an account that doctor could not read.", IDs: model.AccountFindings})
}

// servers returns the servers that the files give a client, with their ports. It returns "" if they are unknown or wrong.
func (a *application) servers(c *model.Client, e *springboot.Environment, p prefixes) string {
	written := peek(e, p.names("server-addr")...)
	switch {
	case len(springboot.Placeholders(written)) > 0 || peek(e, p.own+"endpoint") != "":
		return ""
	case p == configPrefixes && a.release.needsOwnAddress() && peek(e, p.own+"server-addr") == "":
		a.addLack("app-address", "The application does not start, because its client for configurations has no address.",
			"Spring Cloud Alibaba "+string(a.release)+" has no default address, and does not read "+p.common+"server-addr.",
			"Set "+p.own+"server-addr in bootstrap.yml.")
		return ""
	case strings.TrimSpace(written) == "":
		return a.serverByDefault(c, e, p)
	case p == discoveryPrefixes: // NacosDiscoveryProperties removes the slash
		written = strings.TrimSuffix(strings.TrimSpace(written), "/")
	case len(a.imports()) > 0 && strings.ContainsAny(written, " \t"):
		a.wrongAddress("The application does not start, because the address of the server has a space.",
			fmt.Sprintf("%sserver-addr is %q. An import makes one URI of it, and fails with \"illegal URI\".", p.own, redact.Command(written)),
			"Remove all spaces, also after commas and at the end of the line.")
		return ""
	case len(a.imports()) > 0 && addressWithPath.MatchString(written):
		a.wrongAddress("The application does not start, because the address of the server has a path.",
			fmt.Sprintf("%sserver-addr is %q. An import appends its data id, and fails with \"illegal dataId\".", p.own, redact.Command(written)),
			"Write only the host and the port, without /nacos or a slash at the end.")
		return ""
	}

	a.listSeparators(p, written)
	return a.withPorts(p.own+"server-addr", written)
}

// wrongAddress adds a mistake in an address. It is only a note if the user has named the server, which replaces that address.
func (a *application) wrongAddress(title, evidence, next string) {
	if a.options.Address.URL != "" {
		a.addUncertain("app-address", model.UncertainTitle+title, evidence+" The URL on the command line was examined in its place.", next)
		return
	}
	a.add(finding.Problem, "app-address", title, evidence, next)
}

// serverByDefault handles a client without an address. If the other client has one, that was meant, and the result is "".
func (a *application) serverByDefault(c *model.Client, e *springboot.Environment, p prefixes) string {
	isNamed := a.options.Address.URL != ""
	other := a.addressOfSpringCloud()
	if other == "" && len(a.unseen) > 0 { // whatever has the address may have the other settings, too
		d := model.Doubt{Reason: "The files of the application name no server. " + a.unseenReason()}
		if isNamed {
			d.IDs = model.LookupFindings
		}
		c.Doubts = append(c.Doubts, d)
		a.addUncertain("app-unresolved", "The settings of the application may be somewhere else.", d.Reason, model.LogAdvice)
	}

	if other == "" || isDefaultServer.MatchString(other) {
		if a.hasProblem() { // such as a misspelled name of the setting
			return ""
		}
		return defaultServer
	}

	next := "Set " + p.own + "server-addr too, or only " + p.common + "server-addr for both clients."
	if e == a.Bootstrap {
		next = "Set " + p.own + "server-addr or " + p.common + "server-addr in bootstrap.yml."
	}
	if peek(a.Main, p.names("server-addr")...) != "" {
		next = a.tooLateAdvice(e)
	}
	if p == a.config && !a.usesConfigs() {
		next += " If the application has no configurations in Nacos, remove the dependency spring-cloud-" + configStarter + "."
	}

	title := "The client for " + p.purpose + " connects to " + defaultServer + ", not to " + redact.Command(other) + "."
	evidence := "It does not see " + p.own + "server-addr."
	if len(a.unseen) > 0 {
		a.addLack("app-address", title, evidence, next)
	} else {
		a.wrongAddress(title, evidence, next)
	}
	return ""
}
