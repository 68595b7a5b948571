package libraries

import (
	"cmp"
	"strings"
)

// Library is the name of a client library or a framework.
type Library string

// The libraries with known defects.
const (
	JavaClient  Library = "nacos-client"
	Alibaba     Library = "Spring Cloud Alibaba"
	BootStarter Library = "nacos-config-spring-boot-starter"
	Dubbo       Library = "Dubbo"
)

// Situation says when a defect matters, so that the other users of a release get no finding.
type Situation string

// The situations in which a login fails.
const (
	LogsIn                 Situation = "the client logs in"
	PasswordWithURLSyntax  Situation = "the password has one of & + %"
	PasswordWithSpecials   Situation = "the password has special characters"
	AddressWithoutPort     Situation = "the address for services has no port"
	AccountNotInParameters Situation = "the account is not in the parameters of the address"
)

// The other situations.
const (
	UsesServices          Situation = "the client uses services"
	OtherContextPath      Situation = "the context path is not /nacos"
	ServerByName          Situation = "the address for services is a host name"
	ServerByIPv6          Situation = "the address is an IPv6 address"
	NoUsableInstance      Situation = "the service has no usable instance"
	LoadsCacheAtStart     Situation = "naming-load-cache-at-start is true"
	OtherGroup            Situation = "the group of services is not the default"
	OnlyCommonAddress     Situation = "only spring.cloud.nacos.server-addr is set"
	HasBootstrapFile      Situation = "the settings are in a bootstrap file"
	HasRibbon             Situation = "the build has Ribbon"
	ShortName             Situation = "the service has no version or no group"
	ShortNameAndOldClient Situation = "the service has no version or no group, and nacos-client is older than 1.4"
)

// Defect is a row of the table: what some versions of a library do wrong in a situation.
type Defect struct {
	Library Library
	// Versions are separated by spaces. Each is a version or a range such as 1.2..1.3.0, which includes both ends and may lack one.
	// 1.2 stands for all versions that begin with 1.2.
	Versions string
	When     Situation
	// ID is the id of the finding; by default client-version.
	ID string
	// IsCertain is true if the effect does not depend on anything that doctor cannot see.
	IsCertain bool
	// Title, Evidence and Next are the texts of the finding. Defects of the login have no title of their own. {version} is the
	// version of the library, and {value} is the setting that the situation is about.
	Title, Evidence, Next string
	Source                string
}

// Defects returns the defects that a version of the library has in a situation. An unknown version has none.
func (l Library) Defects(version string, when Situation) []Defect {
	return l.DefectsWith(version, when, "")
}

// DefectsWith is Defects for a situation whose texts have {value}.
func (l Library) DefectsWith(version string, when Situation, value string) []Defect {
	fill := strings.NewReplacer("{version}", version, "{value}", value).Replace

	var found []Defect
	for _, d := range table {
		if d.Library != l || d.When != when || !IsAmong(version, d.Versions) {
			continue
		}

		d.ID = cmp.Or(d.ID, "client-version")
		d.Title = fill(d.Title)
		d.Evidence = fill(d.Evidence)
		d.Next = fill(d.Next)
		found = append(found, d)
	}
	return found
}
