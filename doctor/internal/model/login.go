package model

import (
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
)

var (
	// hostWithoutPort matches such an entry in a list of servers.
	hostWithoutPort = regexp.MustCompile(`(^|[,;])\s*[\w.-]+\s*($|[,;])`)
	// specialCharacter matches what the URLEncoder of Java changes.
	specialCharacter = regexp.MustCompile(`[^\w.*-]`)
)

// AddLoginDefects adds the defects of the client's version. servers is its address as the user has written it.
func (c *Client) AddLoginDefects(servers string, usesServices bool) {
	c.addDefects(libraries.LogsIn)
	if strings.ContainsAny(c.Address.Password, "&+%") {
		c.addDefects(libraries.PasswordWithURLSyntax)
	}
	if specialCharacter.MatchString(c.Address.Password) {
		c.addDefects(libraries.PasswordWithSpecials)
	}
	if usesServices {
		c.AddLoginAtPort80(servers)
	}
}

// AddLoginAtPort80 adds a defect of old clients for services.
func (c *Client) AddLoginAtPort80(servers string) {
	if hostWithoutPort.MatchString(servers) {
		c.addDefects(libraries.AddressWithoutPort)
	}
}

func (c *Client) addDefects(when libraries.Situation) {
	c.LoginDefects = append(c.LoginDefects, libraries.JavaClient.Defects(c.ClientVersion, when)...)
}
