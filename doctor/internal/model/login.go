package model

import (
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
)

// knownLoginDefects are those of old Java clients, which the login of the doctor does not have. Sources: SecurityProxy of these releases,
// and alibaba/nacos#2462, #2831, #3992 and #7067.
var knownLoginDefects = []struct {
	clients *regexp.Regexp
	// password matches those that the defect concerns.
	password *regexp.Regexp
	effect   string
}{
	{
		clients: regexp.MustCompile(`^1\.[01]\.`), password: regexp.MustCompile(``),
		effect: "Clients before 1.2.0 cannot log in.",
	},
	{
		clients: regexp.MustCompile(`^1\.2\.0$`), password: regexp.MustCompile(``),
		effect: "With Spring Cloud Alibaba, client 1.2.0 sends its login without the context path, unless context-path is set.",
	},
	{
		clients: regexp.MustCompile(`^1\.(2\.\d|3\.0)$`), password: regexp.MustCompile(`[&+%]`),
		effect: "Clients up to 1.3.0 do not encode the password, and this one has one of & + %.",
	},
	{
		clients: regexp.MustCompile(`^1\.3\.[1-3]$`), password: regexp.MustCompile(`[^\w.*-]`),
		effect: "Clients 1.3.1 to 1.3.3 encode the password twice, and this one has special characters.",
	},
}

// LoginDefect is a reason why a client does not log in, and its remedy.
type LoginDefect struct {
	Effect, Next string
	// IsUncertain makes it a note, and only for a server that needs a login.
	IsUncertain bool
}

// hostWithoutPort matches such an entry in a list of servers.
var hostWithoutPort = regexp.MustCompile(`(^|[,;])\s*[\w.-]+\s*($|[,;])`)

// AddLoginDefects adds those of the client's version. servers is its address as the user has written it.
func (c *Client) AddLoginDefects(servers string, usesServices bool) {
	for _, d := range knownLoginDefects {
		if d.clients.MatchString(c.ClientVersion) && d.password.MatchString(c.Address.Password) {
			c.LoginDefects = append(c.LoginDefects, LoginDefect{Effect: d.effect, Next: "Use client 1.4.1 or later."})
		}
	}
	if usesServices {
		c.AddLoginAtPort80(servers)
	}
}

// AddLoginAtPort80 adds a defect of old clients for services.
func (c *Client) AddLoginAtPort80(servers string) {
	isJava := strings.Contains(c.ClientVersion, ".")
	if isJava && !libraries.IsAtLeast(c.ClientVersion, 2, 2, 1) && hostWithoutPort.MatchString(servers) {
		c.LoginDefects = append(c.LoginDefects, LoginDefect{ // Source: SecurityProxy and HttpLoginProcessor
			Effect: "For services, clients before 2.2.1 send their login to port 80 if the address has no port.",
			Next:   "Write the port in the address, as in nacos:8848.",
		})
	}
}
