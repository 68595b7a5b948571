package doctor

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// missingConfigs explains why the client does not find configurations. One that the application can do without is a problem only if
// the application gets none at all, and the server has one that may be meant.
func (x *examination) missingConfigs(ctx context.Context, missing []model.WantedConfig) {
	const (
		title = "The configuration does not exist."
		next  = "Publish it, or correct the data id, the group and the id of the namespace."
	)
	hasOthers := len(x.served) > 0 || x.Library.IsAuxiliary
	evidence := func(c model.ConfigName) string {
		return "Clients look for " + c.String() + "." + x.existingConfigs(ctx, c)
	}
	hasCause := false
	var dispensable []model.ConfigName
	for _, wanted := range missing {
		x.Incomplete = x.Incomplete || wanted.IsAsked && wanted.Need != model.Required && len(x.served) == 0
		level := Problem
		if wanted.Need != model.Required && hasOthers {
			level = Note
		}
		switch {
		case x.explainMissing(ctx, level, wanted):
			hasCause = true
		case wanted.Need == model.Required:
			hasCause = true
			x.add(Problem, "no-config", title, evidence(model.ConfigName(wanted.Config)), next)
		case wanted.Need == model.Optional && hasOthers:
			x.add(Note, "no-config", title, evidence(model.ConfigName(wanted.Config)), next)
		case !hasOthers:
			dispensable = append(dispensable, model.ConfigName(wanted.Config))
		}
	}
	for _, wanted := range missing {
		x.checkNamespace(wanted.Namespace, hasOthers || !hasCause)
	}
	if len(dispensable) > 0 && !hasCause && len(missing) == len(x.Configs) {
		x.addUncertain("no-config", "The application gets no configuration, because none of those that it asks for exists.",
			"Clients look for "+lists.Enumerate(dispensable)+". Spring starts without them, but the code of the application may need them."+
				x.existingConfigs(ctx, dispensable[0]),
			"If the application needs one: publish it, or correct the data id, the group and the id of the namespace.")
	}
}

// explainMissing looks for what the user may have meant, and reports whether it has found something.
func (x *examination) explainMissing(ctx context.Context, level Level, wanted model.WantedConfig) bool {
	own := model.ConfigName(wanted.Config)
	own.Namespace = cmp.Or(own.Namespace, api.DefaultNamespace)
	evidence := "Clients look for " + own.String() + "."
	others := x.otherConfigs(ctx, own)
	if slices.Contains(others, own) {
		x.add(Problem, "config-not-served", "The configuration is in the database, but the server does not serve it.",
			evidence+" Administrators see it there.",
			"Publish it again in the console. Servers do not notice rows that were written to the database directly until they restart. "+
				"In a cluster with embedded storage, a node that has restarted can lack recently published "+
				"configurations (measured with 2.5.1): restart that node again. "+
				"If it stays so, look at config-dump.log and at the free space of the disk.")
		return true
	}
	others = lists.Filter(others, func(c model.ConfigName) bool { return !x.isWanted(c) && !c.IsOfTests() })
	elsewhere := lists.Filter(others, func(c model.ConfigName) bool { return c.DataID == own.DataID })
	similar := lists.Filter(others, func(c model.ConfigName) bool { return isSimilarID(c.DataID, own.DataID) && c.DataID != own.DataID })
	if wanted.Need == model.Implicit && len(x.served) > 0 { // other namespaces have the same configurations for other stages
		isNear := func(c model.ConfigName) bool { return c.Namespace == own.Namespace }
		elsewhere = lists.Filter(elsewhere, isNear)
		similar = lists.Filter(similar, isNear)
	}
	if wanted.Need != model.Required && x.hasProfileOf(own) { // the configurations of other profiles are not meant
		similar = lists.Filter(similar, func(c model.ConfigName) bool { return !isProfileOf(c.DataID, own.DataID) })
	}
	switch {
	case len(elsewhere) > 0:
		next := x.placeAdvice(own, wanted.GroupAdvice, elsewhere)
		x.add(level, "other-place", "The configuration is in another group or namespace.", evidence+" It exists as "+lists.Enumerate(elsewhere)+".", next)
	case len(similar) > 0 && (wanted.Need != model.Implicit || path.Ext(own.DataID) != ""):
		x.add(level, "similar-config", "The configuration does not exist, but one with a similar data id does.",
			evidence+" Similar: "+lists.Enumerate(similar)+".",
			"Use exactly the same data id: its extension, its profile, upper and lower case and spaces count.")
	default:
		return false
	}
	return true
}

// hasProfileOf reports whether the client has got a configuration such as orders-dev.yaml for orders.yaml.
func (x *examination) hasProfileOf(base model.ConfigName) bool {
	return slices.ContainsFunc(x.served, func(c api.KnownConfig) bool { return isProfileOf(c.DataID, base.DataID) })
}

func isProfileOf(dataID, base string) bool { return strings.HasPrefix(stem(dataID), stem(base)+"-") }

// placeAdvice says how the client gets to a configuration that exists in other groups or namespaces.
func (x *examination) placeAdvice(own model.ConfigName, groupAdvice string, elsewhere []model.ConfigName) string {
	const inSpring = " In Spring, config and discovery each have their own."
	isIn := func(id string) bool {
		return slices.ContainsFunc(elsewhere, func(c model.ConfigName) bool { return c.Namespace == id })
	}
	if isIn(own.Namespace) {
		return cmp.Or(groupAdvice, "Give the client that group."+inSpring)
	}
	next := "Give the client the id of that namespace." + inSpring
	switch {
	case !isIn(api.DefaultNamespace) || libraries.Major(x.Version) > 2:
	case libraries.Major(x.ClientVersion) > 2:
		next = publicAdvice
	case len(elsewhere) == 1:
		next = "Leave the namespace of the client empty: before 3.0, public is only the name of the default namespace." + inSpring
	default:
		next = "Give the client the id of that namespace. For public, leave the namespace empty." + inSpring
	}
	if x.api == api.V1 {
		next += " In an HTTP request, the namespace is the parameter tenant."
	}
	if slices.ContainsFunc(elsewhere, func(c model.ConfigName) bool { return c.Group != own.Group }) {
		next += " " + cmp.Or(groupAdvice, "Give the client that group, too.")
	}
	return next
}

// isWanted reports whether the client also asks for this configuration.
func (x *examination) isWanted(c model.ConfigName) bool {
	return slices.ContainsFunc(x.Configs, func(w model.WantedConfig) bool {
		return w.DataID == c.DataID && w.Group == c.Group && cmp.Or(w.Namespace, api.DefaultNamespace) == c.Namespace
	})
}

// usualExtensions are the extensions that data ids usually have.
var usualExtensions = []string{"", ".yaml", ".yml", ".properties", ".json"}

// stem returns a data id without its extension.
func stem(dataID string) string {
	dataID = strings.TrimSpace(dataID)
	if extension := path.Ext(dataID); slices.Contains(usualExtensions, strings.ToLower(extension)) {
		return strings.TrimSuffix(dataID, extension)
	}
	return dataID
}

// isSimilarID is true for another spelling or extension, and for the same name with or without a profile.
func isSimilarID(a, b string) bool {
	return isSimilar(stem(a), stem(b)) || isProfileOf(a, b) || isProfileOf(b, a)
}

// otherConfigs returns the configurations of the namespace, and those of other namespaces that begin like the wanted one. Where the
// account may not list them, it guesses.
func (x *examination) otherConfigs(ctx context.Context, wanted model.ConfigName) []model.ConfigName {
	others, searched := x.searchConfigs(ctx, wanted.Namespace, "")
	for _, namespace := range x.namespaceIDs(wanted.Namespace) {
		found, readable := x.searchConfigs(ctx, namespace, "*"+stem(wanted.DataID)+"*")
		if len(found) == 0 { // not all servers have wildcards
			found = x.guessConfigs(ctx, wanted, namespace)
		}
		others = lists.AppendNew(others, found...)
		searched = searched && readable
	}
	if !searched || len(x.namespaces) == 0 {
		x.skipped("configurations in other namespaces and groups, which only an administrator may list")
	}
	return others
}

// searchConfigs returns the first 500 configurations whose data ids match a pattern, or false if the account may not list them.
// The empty pattern matches all.
func (x *examination) searchConfigs(ctx context.Context, namespace, pattern string) ([]model.ConfigName, bool) {
	r, succeeded := x.administer(ctx, func(v *api.Version) api.Request {
		request := v.SearchConfigs(api.Config{Namespace: storedNamespace(namespace), DataID: pattern}, "")
		if v == api.V3 {
			return request.With("groupName", "")
		}
		return request.With("group", "")
	})
	var found []model.ConfigName
	for _, item := range r.Items() {
		text := func(name string) string { value, _ := item[name].(string); return value }
		found = append(found, model.ConfigName{Namespace: namespace, Group: cmp.Or(text("group"), text("groupName")), DataID: text("dataId")})
	}
	return found, succeeded
}

// storedNamespace returns the id under which all releases find the configurations of a namespace.
func storedNamespace(id string) string {
	if id == api.DefaultNamespace {
		return ""
	}
	return id
}

// guessConfigs reads as a client with the usual extensions, and in the default group.
func (x *examination) guessConfigs(ctx context.Context, wanted model.ConfigName, namespace string) []model.ConfigName {
	guesses := []model.ConfigName{
		{Namespace: namespace, Group: wanted.Group, DataID: wanted.DataID},
		{Namespace: namespace, Group: api.DefaultGroup, DataID: wanted.DataID},
	}
	if namespace == wanted.Namespace {
		for _, extension := range usualExtensions {
			guesses = append(guesses, model.ConfigName{Namespace: namespace, Group: wanted.Group, DataID: stem(wanted.DataID) + extension})
		}
	}
	return lists.Filter(lists.AppendNew(nil, guesses...), func(c model.ConfigName) bool {
		return c != wanted && x.hasConfig(ctx, api.Config{Namespace: storedNamespace(namespace), Group: c.Group, DataID: c.DataID})
	})
}
