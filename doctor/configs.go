package doctor

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func (x *examination) readConfig(ctx context.Context, c api.Config) (response, api.ServedConfig) {
	r := x.send(ctx, x.api.GetConfig(c))
	served := x.api.ServedConfig(r.Answer, r.header)
	if r.lacksModule() { // the status 404 has both meanings
		served.NotFound = false
	}
	return r, served
}

func (x *examination) hasConfig(ctx context.Context, c api.Config) bool {
	_, served := x.readConfig(ctx, c)
	return served.Content != ""
}

// validName matches the data ids and groups that the Java client sends.
var validName = regexp.MustCompile(`^[\pL\pN_.:-]+$`)

// configurations reads the configurations as the client does.
func (x *examination) configurations(ctx context.Context) {
	var missing []model.WantedConfig
	for _, wanted := range x.Configs {
		if x.isKeyOfSeata(ctx, wanted.DataID) {
			x.examined("key " + wanted.DataID + " in " + x.Configs[0].DataID)
			continue
		}
		x.examined("configuration " + wanted.DataID + " over " + x.protocol())
		wanted.Config = x.asSent(wanted.Config)
		if !validName.MatchString(wanted.DataID + wanted.Group) {
			x.add(Problem, "invalid-name", "Clients refuse the data id or the group.", fmt.Sprintf("%q, group %q.", wanted.DataID, wanted.Group),
				"Use only letters, digits and - _ . : in both.")
			continue
		}
		x.failoverFile(wanted.Config)
		switch r, served := x.readConfig(ctx, wanted.Config); {
		case served.Content != "":
			x.foundConfig(ctx, wanted, r, served)
		case x.isOtherServerOnGRPC(ctx, r) || served.NotFound && x.isOnlyOnMainPort(ctx, wanted.Config):
		case !served.NotFound:
			x.refusal(Problem, configurations, cmp.Or(wanted.Namespace, api.DefaultNamespace), r)
		case !x.onlyWithEmptyNamespace(ctx, Problem, wanted):
			missing = append(missing, wanted)
		}
	}
	x.missingConfigs(ctx, missing)
	x.listen(ctx)
}

// asSent returns a configuration with the namespace that the client sends for it.
func (x *examination) asSent(c api.Config) api.Config {
	if c.Namespace == "" && libraries.Major(x.ClientVersion) > 2 {
		c.Namespace = api.DefaultNamespace
	}
	return c
}

// isOnlyOnMainPort reports whether a configuration that is missing over gRPC exists over HTTP, and adds that. The namespace public
// has different meanings on the two ports of one server.
func (x *examination) isOnlyOnMainPort(ctx context.Context, c api.Config) bool {
	if x.api != api.GRPC || c.Namespace == api.DefaultNamespace {
		return false
	}
	r := x.send(ctx, api.V1.GetConfig(c))
	if api.V1.ServedConfig(r.Answer, r.header).Content == "" || x.hasConfig(ctx, c) { // it may have been published in between
		return false
	}
	x.otherServerOnGRPC(model.ConfigName(c).String() + " exists over HTTP, and not over gRPC.")
	return true
}

func (x *examination) foundConfig(ctx context.Context, wanted model.WantedConfig, r response, served api.ServedConfig) {
	x.served = append(x.served, api.KnownConfig{Config: wanted.Config, MD5: api.MD5(served.Content)})
	x.checkNamespace(wanted.Namespace, true)
	x.settings[model.ConfigName(wanted.Config)] = namesOfSettings(served.Content)
	if r.header["Isbeta"] == "true" || r.Type != "" && r.JSON()["beta"] == true {
		x.add(Note, "config-beta", "This machine gets a beta release of the configuration.", model.ConfigName(wanted.Config).String()+" has one.",
			"Stop the beta release in the console: until then, later changes do not reach its machines.")
	}
	x.checkContent(wanted, served.Content)
	public := api.Config{Namespace: api.DefaultNamespace, Group: wanted.Group, DataID: wanted.DataID}
	mayBeNewer := x.ClientVersion == "" && x.api == api.GRPC
	if wanted.Namespace == "" && mayBeNewer && !x.hasConfig(ctx, public) {
		x.add(Note, "public-namespace", "Clients of 3.x do not find configurations of the default namespace on this server.",
			"They ask for the namespace public, and the server has "+wanted.DataID+" only under the empty id.", publicAdvice)
	}
}

const publicAdvice = "Leave the namespace empty in clients before 3.0. Clients of 3.x always ask for public: upgrade the server, " +
	"or move the configurations to another namespace."

// onlyWithEmptyNamespace reports whether the client misses a configuration because it calls the default namespace "public".
func (x *examination) onlyWithEmptyNamespace(ctx context.Context, level Level, wanted model.WantedConfig) bool {
	if wanted.Namespace != api.DefaultNamespace || !x.hasConfig(ctx, api.Config{Group: wanted.Group, DataID: wanted.DataID}) {
		return false
	}
	x.add(level, "public-namespace", "The client asks for the namespace public, which this server keeps apart from the default namespace.",
		wanted.DataID+" is found with an empty namespace, and not with public.", publicAdvice)
	return true
}

// listen finds out whether the server agrees that the client has the current configurations.
func (x *examination) listen(ctx context.Context) {
	if x.api != api.GRPC || len(x.served) == 0 {
		return
	}
	x.examined("listening")
	r := x.send(ctx, api.Listen(true, x.served...))
	if !r.Acknowledged() {
		x.refusal(Problem, "changes of configurations", cmp.Or(x.served[0].Namespace, api.DefaultNamespace), r)
		return
	}
	unchanged := lists.Filter(r.ChangedConfigs(), func(c api.Config) bool { // somebody may have published in between
		_, now := x.readConfig(ctx, c)
		return slices.ContainsFunc(x.served, func(k api.KnownConfig) bool { return k.DataID == c.DataID && k.MD5 == api.MD5(now.Content) })
	})
	if len(unchanged) > 0 {
		x.listenerLoop(unchanged)
	}
}

func (x *examination) listenerLoop(changed []api.Config) {
	next := "Start the server and the clients with -Dfile.encoding=UTF-8, and publish the configuration again."
	if changed[0].Namespace == api.DefaultNamespace {
		next = publicAdvice
	}
	x.add(Note, "config-listener", "The server reports a change that has not happened, so a listening client reads again and again.",
		"It does so for "+model.ConfigName(changed[0]).String()+", with the checksum of the content that it has just sent.", next)
}
