package app

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// entry is a configuration that the files tell a client to read. Its values may have placeholders.
type entry struct {
	model.WantedConfig
	// library is empty for the client of Spring Cloud.
	library model.Library
}

// question is what the user has named with --data-id, --service, --group and --namespace.
type question struct {
	config  api.Config
	service api.Service
	// entries are the entries of the files that read the configuration.
	entries []entry
	// otherIDs are the data ids of the remaining entries.
	otherIDs []string
}

// assignFlags finds the clients that the user asks about. In a.options, it leaves only what counts for the application's own clients.
func (a *application) assignFlags() {
	o := &a.options
	a.asked = question{config: o.Config, service: o.Service}
	hasConfig := o.Config.DataID != ""
	hasService := o.Service.Name != ""
	if hasConfig {
		a.findEntries()
	}
	if hasConfig && !a.asksSpringConfig() {
		o.Config = api.Config{}
	}
	if a.asksSeataServer() {
		o.Service = api.Service{}
	}

	switch {
	case hasConfig && !hasService:
		o.Service.Group = ""
		if o.Config.DataID == "" && !a.asksBootConfig() {
			o.Service.Namespace = ""
		}
	case hasService && !hasConfig:
		o.Config.Group = ""
		if o.Service.Name == "" {
			o.Config.Namespace = ""
		}
	}
}

// findEntries looks for the data id in the files. If several entries have it, --group and --namespace choose among them.
func (a *application) findEntries() {
	named := a.asked.config
	var found []entry
	for _, e := range a.entries() {
		isKnown := slices.ContainsFunc(found, func(other entry) bool { return other.Config == e.Config && other.library == e.library })
		if e.DataID != named.DataID {
			a.asked.otherIDs = lists.AppendNew(a.asked.otherIDs, e.DataID)
		} else if !isKnown {
			found = append(found, e)
		}
	}

	found = prefer(found, func(e entry) bool { return e.Group == named.Group })
	found = prefer(found, func(e entry) bool { return cmp.Or(e.Namespace, api.DefaultNamespace) == named.Namespace })
	for _, e := range found {
		a.flagDiffers("group", named.Group, e.Group, e.DataID)
		a.flagDiffers("namespace", named.Namespace, cmp.Or(e.Namespace, api.DefaultNamespace), e.DataID)
	}

	a.asked.entries = found
}

// prefer returns the entries that match, or all if none does.
func prefer(all []entry, matches func(entry) bool) []entry {
	if slices.ContainsFunc(all, matches) {
		return lists.Filter(all, matches)
	}
	return all
}

// quiet returns a copy whose findings and placeholders are not reported.
func (a *application) quiet() *application {
	quiet := *a
	quiet.Result = &Result{}
	quiet.placeholders = nil
	return &quiet
}

// entries returns the entries of all clients. It reports nothing: each client does that for what it needs.
func (a *application) entries() []entry {
	quiet := a.quiet()
	var all []entry
	if a.hasSpringConfigs() && !quiet.isSwitchedOff() {
		e := a.configEnvironment()
		for _, c := range quiet.configsOfFiles(e, quiet.configPlace(e, api.Config{})) {
			all = append(all, entry{WantedConfig: c})
		}
	}
	return slices.Concat(all, quiet.sentinelEntries(), quiet.seataEntries(), a.bootEntries(), a.bootExtensions())
}

// asks reports whether the user has named an entry of a client.
func (a *application) asks(l model.Library) bool {
	return slices.ContainsFunc(a.asked.entries, func(e entry) bool { return e.library == l })
}

// lacksEntry reports whether the user has named a data id that the files do not have.
func (a *application) lacksEntry() bool {
	return a.asked.config.DataID != "" && len(a.asked.entries) == 0
}

// asksSpringConfig reports whether the data id is looked up with the client of Spring Cloud.
func (a *application) asksSpringConfig() bool {
	if !a.lacksEntry() {
		return a.asks(model.Library{})
	}
	hasOthers := a.hasOnlyBootStarters() || len(a.dubboRegistries()) > 0
	return !a.asksBootConfig() && !a.asksSeataConfig() && (a.hasSpringConfigs() || a.mentionsSpringCloud() || !hasOthers)
}

func (a *application) asksBootConfig() bool {
	return a.asks(model.BootConfigs) || (a.lacksEntry() && a.usesBootStarter(model.BootConfigs) && !a.hasSpringConfigs() && !a.asksSeataConfig())
}

func (a *application) asksSeataConfig() bool {
	return a.asks(model.SeataConfigs) || (a.lacksEntry() && strings.HasPrefix(a.asked.config.DataID, model.MappingInNacos) && a.seataUsesNacos("config"))
}

// askedConfigs returns the entries of a client that the user has named, in the namespace of that client.
func (a *application) askedConfigs(l model.Library, namespace string) []model.WantedConfig {
	var all []model.WantedConfig
	for _, e := range lists.Filter(a.asked.entries, func(e entry) bool { return e.library == l }) {
		e.Namespace = namespace
		e.IsAsked = true
		if group := a.asked.config.Group; group != "" && group != e.Group {
			e.Group = group
			e.GroupAdvice = ""
		}
		if len(a.asked.entries) == 1 { // of several, one may be enough
			e.Need = model.Required
		}
		all = append(all, e.WantedConfig)
	}
	return all
}

// flagDiffers warns that a flag hides a value of the files, which may be the very mistake.
func (a *application) flagDiffers(flag, named, ofFiles, name string) {
	if named != "" && named != ofFiles && len(springboot.Placeholders(ofFiles)) == 0 {
		a.addUncertain("app-settings", "The files have another "+flag+" than the examined one.",
			"By its files, the application looks for "+name+" in the "+flag+" "+ofFiles+", and --"+flag+" is "+named+".",
			"Unless the application gets that value when it starts, correct the files or run doctor without --"+flag+".")
	}
}

// serviceFlagsDiffer is flagDiffers for the client that looks for the named service.
func (a *application) serviceFlagsDiffer(namespace, group string) {
	named := a.asked.service
	a.flagDiffers("group", named.Group, cmp.Or(group, api.DefaultGroup), named.Name)
	a.flagDiffers("namespace", named.Namespace, cmp.Or(namespace, api.DefaultNamespace), named.Name)
}

// missingEntry says that the application may not read the named configuration, even if it exists. That is a note: code can read any.
func (a *application) missingEntry() {
	id := a.asked.config.DataID
	evidence := "The files name no data id."
	switch {
	case !a.lacksEntry():
		return
	case len(a.asked.otherIDs) > 0:
		evidence = "According to its files, the application reads " + lists.Enumerate(a.asked.otherIDs) + "."
	case a.has("app-import") && (a.Incomplete || a.hasProblem()): // that finding says why it reads none
		return
	case a.asksBootConfig(): // annotations are the usual way with this starter
		a.skipped("whether the code of the application names " + id + " with this group")
		return
	}

	a.addUncertain("app-import", "The files do not tell the application to read "+id+".", evidence,
		"Unless its code or a library reads it, add it to the files, or correct the name, the extension or the active profile.")
}

// borrowedClient looks for the named configuration with the connection of the first client, if no client is known to read it.
func (a *application) borrowedClient(clients []model.Client) []model.Client {
	if !a.lacksEntry() || a.asksSpringConfig() || a.asksBootConfig() || a.asksSeataConfig() || len(clients) == 0 {
		return nil
	}
	c := clients[0]
	c.Services = nil
	c.Configs = nil
	c.Namespace = cmp.Or(a.asked.config.Namespace, c.Namespace)
	c.Doubts = slices.Concat(c.Doubts, []model.Doubt{{Reason: "The files do not say which client reads it.", IDs: model.LookupFindings}})
	a.addWithoutEntry(&c, api.DefaultGroup)
	return []model.Client{c}
}

// addWithoutEntry adds the named configuration to a client whose settings do not have it.
func (a *application) addWithoutEntry(c *model.Client, group string) {
	named := a.asked.config
	named.Namespace = c.Namespace
	named.Group = cmp.Or(named.Group, group)
	if a.isResolved(named.Group) {
		a.addFact("would read %s at %s", model.ConfigName(named), c.Server())
		c.Configs = append(c.Configs, model.WantedConfig{Config: named, Format: model.FormatOf(named.DataID)})
	}
}
