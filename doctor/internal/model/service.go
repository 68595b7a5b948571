package model

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// WantedService has the defaults of clients.
type WantedService struct {
	api.Service
	// Own is true for the service that the application registers. It has no instances while the application does not run.
	Own, Persistent bool
	// IsOptional is true for a service that the files name, and that the user has not asked for. It need not run.
	IsOptional bool
	// IsHost is true for the host of a route that does not ask Nacos. It may be meant as a service.
	IsHost bool
	// IsAsked is true if the user has named the service that the application registers.
	IsAsked bool
	// NameAdvice says where the name comes from. It is empty, or ends with a space.
	NameAdvice string
	// MayLack names what the application needs to register, and its build does not show. It may be empty.
	MayLack string
}

// Level returns the level of a finding about the instances of the service.
func (s WantedService) Level() finding.Level {
	if (s.Own && !s.IsAsked) || s.IsOptional {
		return finding.Note
	}
	return finding.Problem
}

// WithDefaults completes a service, whose name may be group@@name.
func WithDefaults(s api.Service) api.Service {
	if group, name, grouped := strings.Cut(s.Name, "@@"); grouped {
		s.Group = cmp.Or(s.Group, group)
		s.Name = name
	}
	s.Group = cmp.Or(s.Group, api.DefaultGroup)
	s.Namespace = cmp.Or(s.Namespace, api.DefaultNamespace)
	return s
}

func (s WantedService) String() string { return DescribeService(s.Service) }

// DescribeService names a service with its group and its namespace.
func DescribeService(s api.Service) string {
	return fmt.Sprintf("%s (group %s, namespace %s)", s.Name, s.Group, s.Namespace)
}

// DubboService identifies the service that a Dubbo consumer calls.
type DubboService struct{ Group, JavaInterface, Version string }

var (
	// keyOfDubbo matches a service as the errors of Dubbo name it: group/example.Greeter:1.0.0.
	keyOfDubbo = regexp.MustCompile(`^(?:([^/:]+)/)?((?:[\w$]+\.)+[A-Z][\w$]*)(?::([^:]*))?$`)
	// nameOfProviders matches the name under which Dubbo registers it: providers:example.Greeter:1.0.0:group.
	nameOfProviders = regexp.MustCompile(`^providers:([^:]+)(?::([^:]*))?(?::(.*))?$`)
)

// ParseDubboService reads a name in either form. It returns false for other names.
func ParseDubboService(name string) (DubboService, bool) {
	if parts := nameOfProviders.FindStringSubmatch(name); parts != nil {
		return DubboService{JavaInterface: parts[1], Version: parts[2], Group: parts[3]}, true
	}
	if parts := keyOfDubbo.FindStringSubmatch(name); parts != nil {
		return DubboService{Group: parts[1], JavaInterface: parts[2], Version: parts[3]}, true
	}
	return DubboService{}, false
}

// RegisteredName returns the name under which the providers register in Nacos.
func (s DubboService) RegisteredName() string {
	return "providers:" + s.JavaInterface + ":" + s.Version + ":" + s.Group
}
