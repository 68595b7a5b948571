package seed

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/crypto/bcrypt"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// Check rejects duplicates and items that are invalid on all lines. The error has a line for each mistake. Server.Apply checks
// what depends on the line.
func (s Seed) Check() error {
	c := &checker{position: s.Position, seen: map[string]string{}}
	for i, n := range s.Namespaces {
		c.at("namespaces[%d]", i).named("id", n.ID).requireUnique("namespace", n.ID)
	}
	for i, sv := range s.Services {
		c.service(fmt.Sprintf("services[%d]", i), sv)
	}
	for i, cf := range s.Configs {
		c.at("configs[%d]", i).config(cf)
	}
	for i, u := range s.Users {
		c.at("users[%d]", i).named("name", u.Name).requireUnique("user", u.Name).password(u)
	}
	for i, r := range s.Roles {
		c.at("roles[%d]", i).named("role", r.Role).named("user", r.User).requireUnique("role", r.Role, r.User)
	}
	for i, p := range s.Permissions {
		c.at("permissions[%d]", i).named("role", p.Role).requireUnique("permission", p.Role, p.Resource, p.Action).permission(p)
	}
	for i, cp := range s.Capacities {
		c.at("capacities[%d]", i).requireUnique("capacity", cp.Namespace, cp.Group).capacity(cp)
	}
	for i, sw := range s.Switches {
		c.at("switches[%d]", i).named("entry", sw.Entry).requireUnique("switch", sw.Entry, sw.part())
	}
	return inputfile.Join(c.problems)
}

type checker struct {
	position func(path string) string
	seen     map[string]string
	path     string
	problems []error
}

func (c *checker) at(format string, args ...any) *checker {
	c.path = fmt.Sprintf(format, args...)
	return c
}

func (c *checker) addError(format string, args ...any) {
	if len(c.problems) > inputfile.MaxMistakes {
		return
	}
	c.problems = append(c.problems, fmt.Errorf("%s: %s", c.position(c.path), fmt.Sprintf(format, args...)))
}

// named rejects an empty name.
func (c *checker) named(key, value string) *checker {
	if strings.TrimSpace(value) == "" {
		c.addError("expected %s to have a value, found %q: set it", key, value)
	}
	return c
}

// requireUnique rejects an item if an earlier one has the same names.
func (c *checker) requireUnique(what string, names ...string) *checker {
	id := what
	for _, name := range names {
		id += " " + strconv.Quote(name)
	}
	if first, taken := c.seen[id]; taken {
		c.addError("expected %s once, found it again after %s: remove one", id, first)
		return c
	}
	c.seen[id] = c.position(c.path)
	return c
}

func (c *checker) oneOf(key, value string, all ...string) {
	if !slices.Contains(all, value) {
		c.addError("expected %s to be one of %s, found %q: correct it", key, strings.Join(all, ", "), value)
	}
}

func (c *checker) within(key string, value *float64, least, most float64) {
	if value != nil && (*value < least || *value > most) {
		c.addError("expected %s from %g to %g, found %g: correct it", key, least, most, *value)
	}
}

const (
	maxPort = 65535
	// maxWeight is the maximum weight. Lines handle higher ones differently.
	maxWeight = 10000

	defaultGroup   = "DEFAULT_GROUP"
	defaultCluster = "DEFAULT"
)

func (c *checker) service(path string, s Service) {
	c.at("%s", path).named("name", s.Name).requireUnique("service", s.Namespace, cmp.Or(s.Group, defaultGroup), s.Name)
	threshold := float64(s.ProtectThreshold)
	if c.within("protectThreshold", &threshold, 0, 1); math.IsNaN(threshold) {
		c.addError("expected protectThreshold from 0 to 1, found none: correct it")
	}
	if s.Selector != nil {
		c.oneOf("selector.type", s.Selector.Type, "none", "label")
	}
	for i, cl := range s.Clusters {
		c.at("%s.clusters[%d]", path, i).named("name", cl.Name).requireUnique("cluster", path, cl.Name)
		c.oneOf("checker.type", cl.Checker.Type, "TCP", "HTTP", "MYSQL", "NONE")
		if cl.CheckPort != nil {
			c.port("checkPort", *cl.CheckPort)
		}
	}
	for i, in := range s.Instances {
		c.at("%s.instances[%d]", path, i).named("ip", in.IP).requireUnique("instance", path, in.IP, strconv.Itoa(in.Port), cmp.Or(in.Cluster, defaultCluster))
		c.port("port", in.Port)
		c.within("weight", in.Weight, 0, maxWeight)
		for _, name := range in.Nulls {
			if _, taken := in.Metadata[name]; taken {
				c.addError("expected %q in metadata or in nulls, found it in both: remove one", name)
			}
		}
	}
	for i, m := range s.InstanceMetadata {
		c.at("%s.instanceMetadata[%d]", path, i).named("ip", m.IP).requireUnique("instance metadata", path, m.IP, strconv.Itoa(m.Port), cmp.Or(m.Cluster, defaultCluster))
		c.port("port", m.Port)
		c.within("weight", m.Weight, 0, maxWeight)
	}
}

func (c *checker) port(key string, port int) {
	if port < 0 || port > maxPort {
		c.addError("expected %s from 0 to %d, found %d: correct it", key, maxPort, port)
	}
}

func (c *checker) config(cf Config) {
	namespace := cf.Namespace
	if cf.TenantPublic {
		namespace = "public"
	}
	if cf.TenantPublic && cf.Namespace != "" {
		c.addError("expected namespace or tenantPublic, found both: remove one")
	}
	c.named("dataId", cf.DataID).requireUnique("configuration", namespace, cmp.Or(cf.Group, defaultGroup), cf.DataID, cf.Beta, cf.Tag)
	if cf.EncryptedDataKeyHash != "" && cf.ContentHash == "" {
		c.addError("expected encryptedDataKey beside a content, found encryptedDataKeyHash: write the key")
	}
	if cf.Beta != "" && cf.Tag != "" {
		c.addError("expected beta or tag, found both: split the entry")
	}
	if strings.TrimSpace(cf.Beta+cf.Tag) == "" && cf.Beta+cf.Tag != "" {
		c.addError("expected beta and tag to have values, found blanks: set them or remove them")
	}
	if cf.Beta+cf.Tag == "" {
		for _, tag := range cf.Tags {
			if tag == "" && cf.Tags[len(cf.Tags)-1] == "" || strings.Contains(tag, ",") {
				c.addError("expected tags without commas, none of them empty at the end, found %q: correct it", tag)
			}
		}
		return
	}
	for _, f := range []struct {
		key   string
		given bool
	}{
		{"type", cf.Type != nil}, {"tags", len(cf.Tags) > 0}, {"desc", cf.Desc != nil}, {"use", cf.Use != nil},
		{"effect", cf.Effect != nil}, {"schema", cf.Schema != nil},
	} {
		if f.given {
			c.addError("expected only content, encryptedDataKey and appName in a beta or tag variant, found %s: remove it", f.key)
		}
	}
}

func (c *checker) password(u User) {
	switch _, err := bcrypt.Cost([]byte(u.PasswordHash)); {
	case (u.Password == "") == (u.PasswordHash == ""):
		c.addError("expected either password or passwordHash: set one of them")
	case u.PasswordHash != "" && err != nil:
		c.addError("expected passwordHash to be a bcrypt hash such as $2a$10$…, found something else (%v): correct it, or write the password", err)
	}
}

func (c *checker) permission(p Permission) {
	c.oneOf("action", p.Action, "r", "w", "rw")
	if _, err := regexp.Compile(strings.ReplaceAll(p.Resource, "*", ".*")); err != nil || p.Resource == "" {
		c.addError("expected resource to be a pattern such as dev:*:*, found %q: correct it", p.Resource)
	}
}

func (c *checker) capacity(cp Capacity) {
	if cp.Namespace != "" && cp.Group != "" {
		c.addError("expected namespace or group, found both: split the entry")
	}
	for key, limit := range map[string]int{"quota": cp.Quota, "maxSize": cp.MaxSize, "maxAggrCount": cp.MaxAggrCount, "maxAggrSize": cp.MaxAggrSize} {
		if limit < 0 {
			c.addError("expected %s of at least 0, found %d: correct it", key, limit)
		}
	}
}

// part returns the client type in a value of pushVersion, which has one value for each type.
func (s Switch) part() string {
	kind, _, several := strings.Cut(s.Value, ":")
	if s.Entry != "pushVersion" || !several {
		return ""
	}
	return kind
}
