package harm

import (
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Write is a kind of write that harms some deployments.
type Write string

const (
	GrayRelease      Write = "gray-release"      // of a configuration: a beta, or one for a tag
	PersistentNaming Write = "persistent-naming" // persistent instances, services, metadata and switches, which a cluster keeps with Raft
	EphemeralNaming  Write = "ephemeral-naming"  // ephemeral instances, which also create their services
	SlashInName      Write = "slash-in-name"     // persistent naming data whose namespace, group or service has a slash in its name
)

// ManyServices is no single request: it stands for hundreds of new services within seconds.
const ManyServices Write = "many-services"

// ManyConfigs stands for hundreds of requests for which ChangesConfig is true. Ask RiskOfManyConfigs about it.
const ManyConfigs Write = "many-configs"

// FewConfigs is the largest number of configurations whose changes do not count as ManyConfigs.
const FewConfigs = 20

// ChangesConfig reports whether a request publishes, imports or deletes configurations or their gray releases.
func ChangesConfig(r api.Request) bool {
	if r.Payload != nil {
		return slices.Contains([]string{"ConfigPublishRequest", "ConfigRemoveRequest"}, wire.TypeOf(r.Payload))
	}
	return r.Method != http.MethodGet && strings.Contains(r.Path, "/cs/config") && !strings.HasSuffix(r.Path, "/listener")
}

// Writes returns all kinds of WriteOf.
func Writes() []Write { return []Write{GrayRelease, PersistentNaming, EphemeralNaming, SlashInName} }

// WriteOf returns the kind of a request, "" if it harms no deployment. It goes by what is sent, because tests also build requests by hand.
func WriteOf(r api.Request) Write {
	if r.Payload != nil {
		return writeOfPayload(r.Payload)
	}
	switch {
	case r.Method == http.MethodGet:
		return ""
	case strings.Contains(r.Path, "/ns/") && api.IsEphemeral(r):
		return EphemeralNaming
	case strings.Contains(r.Path, "/ns/") && hasSlashInName(r):
		return SlashInName
	case strings.Contains(r.Path, "/ns/"):
		return PersistentNaming
	case strings.Contains(r.Path, "/cs/") && r.Method == http.MethodPost:
		isGray := namesGrayRelease(func(name string) bool { return r.Header[name]+r.Query.Get(name)+r.Form.Get(name) != "" })
		if isGray {
			return GrayRelease
		}
	}
	return ""
}

func hasSlashInName(r api.Request) bool {
	return slices.ContainsFunc([]string{"namespaceId", "groupName", "serviceName"}, func(parameter string) bool {
		return strings.Contains(r.Query.Get(parameter)+r.Form.Get(parameter), "/")
	})
}

func writeOfPayload(payload any) Write {
	if publication, is := payload.(wire.ConfigPublishRequest); is {
		if namesGrayRelease(func(name string) bool { return publication.AdditionMap[name] != "" }) {
			return GrayRelease
		}
	}
	switch wire.TypeOf(payload) {
	case "PersistentInstanceRequest":
		return PersistentNaming
	case "InstanceRequest", "BatchInstanceRequest":
		return EphemeralNaming
	}
	return ""
}

// namesGrayRelease reports whether a publication has one of the settings that make it a gray release.
func namesGrayRelease(has func(setting string) bool) bool {
	return has("betaIps") || has("tag") || has("grayName")
}
