package rehearsal

import (
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// withStandIns returns a copy of the data in which each value that can hold a secret is a stand-in. Names stay, because upgrades trip
// over names.
//
// Nacos opens Raft, and before 3.0 gRPC, on all addresses, and its first administrator has a published password. Namespaces can keep
// other machines away, but not on every system, and not from containers or from the commands of a user. So every rehearsal gets
// stand-ins. That also keeps the secrets out of its databases, logs, packet captures and reports.
func withStandIns(data snapshot.Snapshot) snapshot.Snapshot {
	s := newStandIns()

	data.Namespaces = changeEach(data.Namespaces, s.inNamespace)
	data.Services = changeEach(data.Services, s.inService)
	data.Configs = changeEach(data.Configs, s.inConfig)
	data.Users = changeEach(data.Users, s.inUser)
	data.Switches = changeEach(data.Switches, s.inSwitch)
	return data
}

// changeEach returns a new slice.
func changeEach[T any](all []T, change func(T) T) (changed []T) {
	for _, each := range all {
		changed = append(changed, change(each))
	}
	return changed
}

// changeOptional returns a new pointer, or nil for nil.
func changeOptional[T any](value *T, change func(T) T) *T {
	if value == nil {
		return nil
	}
	return new(change(*value))
}

func (s *standIns) inNamespace(n seed.Namespace) seed.Namespace {
	n.Description = changeOptional(n.Description, s.text)
	return n
}

func (s *standIns) inConfig(c seed.Config) seed.Config {
	c.Content = s.text(c.Content)
	c.EncryptedDataKey = s.word(c.EncryptedDataKey)
	c.Tags = changeEach(c.Tags, s.word)
	c.Desc = changeOptional(c.Desc, s.text)
	c.Use = changeOptional(c.Use, s.text)
	c.Effect = changeOptional(c.Effect, s.text)
	c.Schema = changeOptional(c.Schema, s.text)
	return c
}

// inUser leaves out the hash, which no API sets.
func (s *standIns) inUser(u seed.User) seed.User {
	return seed.User{Name: u.Name, Password: s.word(u.Password)}
}

func (s *standIns) inService(service seed.Service) seed.Service {
	service.Metadata = s.inMetadata(service.Metadata)
	service.Selector = changeOptional(service.Selector, s.inSelector)
	service.Clusters = changeEach(service.Clusters, s.inCluster)
	service.Instances = changeEach(service.Instances, s.inInstance)
	service.EphemeralBeside = changeEach(service.EphemeralBeside, s.inInstance)
	service.InstanceMetadata = changeEach(service.InstanceMetadata, func(m seed.InstanceMetadata) seed.InstanceMetadata {
		m.Metadata = s.inMetadata(m.Metadata)
		return m
	})
	return service
}

func (s *standIns) inInstance(i seed.Instance) seed.Instance {
	i.Metadata = s.inMetadata(i.Metadata)
	return i
}

var (
	// settingName matches the metadata that servers read, and settingValue the values that they understand.
	// Source: PreservedMetadataKeys, UtilsAndCommons and the Constants of naming in Nacos.
	settingName  = regexp.MustCompile(`^(preserved\.(heart\.beat|ip\.delete|instance\.id)\.\w+|enableClientBeat|publishInstance(Weight|Enable))$`)
	settingValue = regexp.MustCompile(`(?i)^(-?[\d.]+|true|false|simple|snowflake)$`)
)

func (s *standIns) inMetadata(metadata map[string]string) map[string]string {
	changed := map[string]string{}
	for name, value := range metadata {
		if !settingName.MatchString(name) || !settingValue.MatchString(value) {
			value = s.text(value)
		}
		changed[name] = value
	}
	return changed
}

// selectorTerm matches one side of "CONSUMER.label.zone = PROVIDER.label.zone". Servers demand the same label on both sides.
var selectorTerm = regexp.MustCompile(`((?:CONSUMER|PROVIDER)\.label\.)?([^\s=&]+)`)

func (s *standIns) inSelector(selector seed.Selector) seed.Selector {
	selector.Expression = selectorTerm.ReplaceAllStringFunc(selector.Expression, func(term string) string {
		parts := selectorTerm.FindStringSubmatch(term)
		return parts[1] + s.word(parts[2])
	})
	return selector
}

// headerPart matches a name or a value in "name:value|name:value".
var headerPart = regexp.MustCompile(`[^:|]+`)

func (s *standIns) inCluster(c seed.Cluster) seed.Cluster {
	c.Metadata = s.inMetadata(c.Metadata)
	c.Checker.Path = s.inPath(c.Checker.Path)
	c.Checker.Headers = headerPart.ReplaceAllStringFunc(c.Checker.Headers, s.word)
	c.Checker.User = changeOptional(c.Checker.User, s.word)
	c.Checker.Password = changeOptional(c.Checker.Password, s.word)
	c.Checker.Command = changeOptional(c.Checker.Command, s.word)
	return c
}

// inPath keeps only the first slash. With two, a health check would take what follows for a host.
func (s *standIns) inPath(path string) string {
	if rest, isAbsolute := strings.CutPrefix(path, "/"); isAbsolute {
		return "/" + s.word(rest)
	}
	return s.word(path)
}

// listEntry matches an address with its port in the switch masters, and a URL with its status in limitedUrlMap.
var listEntry = regexp.MustCompile(`(?s)^(.*?)(:\d+)?$`)

// inSwitch keeps the switches that have a default: their values are numbers, versions, true or false.
func (s *standIns) inSwitch(w seed.Switch) seed.Switch {
	if snapshot.DefaultOfSwitch(snapshot.SwitchKey(w)) != "" {
		return w
	}

	entries := changeEach(strings.Split(w.Value, ","), func(entry string) string {
		parts := listEntry.FindStringSubmatch(entry)
		return s.word(parts[1]) + parts[2]
	})
	w.Value = strings.Join(entries, ",")
	return w
}
