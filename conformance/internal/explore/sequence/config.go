package sequence

import (
	"cmp"
	"time"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

var aConfig = []string{namespace, group, dataID}

// ClientIP is the address that requests for configurations name as that of their client, so that a beta selects the same clients
// wherever the server is. Connections over gRPC name it too.
const ClientIP = "127.0.0.1"

var configWrites = []*Operation{
	write("publish", 24, func(v *api.Version, c Call) api.Request {
		return v.Publish(c.Config(), c.publication())
	}).creating().of(aConfig).with(content, format, labels, cas, Connection),
	write("delete-config", 7, func(v *api.Version, c Call) api.Request {
		return v.DeleteConfig(c.Config())
	}).of(aConfig).with(Connection),
	write("delete-config-by-id", 2, func(v *api.Version, c Call) api.Request {
		return v.DeleteConfigByID(c.NamespaceID(), c.ConfigID)
	}).byID().of(aConfig),
	write("publish-beta", 4, func(v *api.Version, c Call) api.Request {
		ip := map[string]string{"": ClientIP, "other": "127.0.0.2"}[c.With[betaIP]]
		return v.Publish(c.Config(), api.Publication{Content: "beta " + c.content(), BetaIPs: ip})
	}).creating().of(aConfig).with(content, betaIP, Connection),
	write("delete-beta", 2, func(v *api.Version, c Call) api.Request {
		return v.DeleteBeta(c.Config())
	}).of(aConfig),
	write("import-config", 4, func(v *api.Version, c Call) api.Request {
		return v.ImportConfigs(c.NamespaceID(), c.archive(), cmp.Or(c.With[policy], "ABORT"))
	}).creating().of(aConfig).with(content, policy),
	write("clone-config", 2, func(v *api.Version, c Call) api.Request {
		return v.CloneConfig(c.ConfigID, c.Written())
	}).byID().of(aConfig),
	write("listen", 6, func(_ *api.Version, c Call) api.Request {
		return c.listen(true)
	}).creating().of(aConfig).with(known, Connection),
	write("stop-listening", 1, func(_ *api.Version, c Call) api.Request {
		return c.listen(false)
	}).of(aConfig).with(known, Connection),
	write(Poll, 5, func(_ *api.Version, c Call) api.Request {
		return fromClientIP(api.LongPoll(time.Minute, c.knownConfig()))
	}).creating().of(aConfig).with(known),
}

var configReads = []*Operation{
	read("get-config", func(v *api.Version, c Call) api.Request {
		return fromClientIP(v.GetConfig(c.Config()))
	}).often(4).of(aConfig),
	read("get-config-details", func(v *api.Version, c Call) api.Request {
		return v.GetConfigDetails(c.Config())
	}).of(aConfig),
	read("search-configs", func(v *api.Version, c Call) api.Request {
		pattern := c.Config()
		pattern.DataID = c.name("config") + "*"
		return v.SearchConfigs(pattern, "").With("pageNo", cmp.Or(c.With[page], "1"))
	}).with(namespace, group, page),
	read("list-history", func(v *api.Version, c Call) api.Request {
		return v.ListHistory(c.Config())
	}).of(aConfig),
	read("get-beta", func(v *api.Version, c Call) api.Request {
		return v.GetBeta(c.Config())
	}).of(aConfig).onlyAfter("publish-beta"),
	// Without an id, an export would read the configurations of other users.
	read("export-config", func(v *api.Version, c Call) api.Request {
		return v.ExportConfigs(c.NamespaceID()).With("ids", c.ConfigID)
	}).byID().of(aConfig).onlyAfter("import-config", "clone-config"),
	read(Notifications, nil).undescribed(api.V1, api.GRPC).often(0).onlyAfter("listen", Poll),
}

// listen can leave out the checksum: some clients send none for a configuration that does not exist.
func (c Call) listen(starts bool) api.Request {
	r := api.Listen(starts, c.knownConfig())
	if c.With[known] == "absent" {
		return r.WithoutChecksums()
	}
	return r
}

func fromClientIP(r api.Request) api.Request {
	if r.Header == nil {
		r.Header = map[string]string{}
	}
	r.Header["X-Forwarded-For"] = ClientIP
	return r
}
