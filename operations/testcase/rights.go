package testcase

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The checks for users with narrow rights. Only a baseline judges them.
const (
	EnoughRightsCheck = "auth." + Area + ".rights.enough"
	MissingRightCheck = "auth." + Area + ".rights.missing"
	// ServerRightsCheck has both kinds of users, for the routes that change the whole server.
	ServerRightsCheck = "auth." + Area + ".rights.whole-server"
)

// Right is a permission of Nacos.
type Right struct{ Resource, Action string }

// Grantee is the caller with the rights that a case names. All cases with the same rights share one user, because a server needs long
// to hash a password. So a right has an asterisk in place of the random part of a name.
var Grantee = Caller{Name: "grantee", HasAccount: true}

const (
	ownNamespace = "tck-sweep_{space}"
	everything   = "*"
)

// resourceKind says how Nacos finds the resource of a request. Source: nacos 3.2.2 auth/parser/http, auth/parser/grpc
type resourceKind struct {
	name   string
	routes *regexp.Regexp
	// itemFields can have the name of the item, which begins with itemPrefix.
	itemFields []string
	itemPrefix string
}

var resourceKinds = []resourceKind{
	{"config", regexp.MustCompile(`/cs/|^Config`), []string{"dataId"}, "tck-c_"},
	{"naming", regexp.MustCompile(`/ns/|^\w*(Instance|Service|Naming)`), []string{"serviceName"}, "tck-s_"},
	{"ai", regexp.MustCompile(`/ai/|^\w*(Mcp|Agent|Prompt)`), []string{"mcpName", "agentName", "skillName", "promptKey"}, "tck"},
}

// ignoresNamespace matches the routes that name a namespace, and for which no right on it is enough. Measured on Nacos 3.2.2.
var ignoresNamespace = regexp.MustCompile(`FuzzyWatchRequest$|/console/cs/config/listener/ip$`)

// resourcesOf returns the narrowest resource for the ordinary request of a route, and the resources that differ from it in one part.
func resourcesOf(r *operations.Route) (own string, near []string) {
	if r.Access == "admin" || ignoresNamespace.MatchString(r.String()) {
		return everything, nil
	}

	fields := r.Request(FixedNames).FieldsIn("")
	if !strings.Contains(fmt.Sprint(fields), r.Area.Expand(ownNamespace, FixedNames)) {
		return everything, nil
	}

	near = []string{ownNamespace + "x:*:*", ownNamespace + ":other:*", ownNamespace + ":*:*/other"}
	at := slices.IndexFunc(resourceKinds, func(k resourceKind) bool { return k.routes.MatchString(r.String()) })
	if at < 0 {
		return ownNamespace + ":*:*", near
	}

	kind := resourceKinds[at]
	for _, other := range resourceKinds {
		if other.name != kind.name {
			near = append(near, ownNamespace+":*:"+other.name+"/*")
		}
	}

	group := patternFor(fields, "tck-g_", "group", "groupName", "serviceName")
	item := patternFor(fields, kind.itemPrefix, kind.itemFields...)
	return ownNamespace + ":" + group + ":" + kind.name + "/" + item, near
}

// patternFor returns the pattern for a name that one of some fields has. A request without that name needs the right to all names.
func patternFor(fields map[string]string, prefix string, names ...string) string {
	for _, name := range names {
		if strings.HasPrefix(fields[name], prefix) || strings.Contains(fields[name], "@@"+prefix) {
			return prefix + "*"
		}
	}
	return everything
}

// actionsOf returns the action that a route should need, and the other action.
func actionsOf(r *operations.Route) (own, other string) {
	if r.Access == "read" || (r.Access != "write" && r.Method() == http.MethodGet) {
		return "r", "w"
	}
	return "w", "r"
}

// RightsCases returns each ordinary case among some cases for users with narrow rights.
func RightsCases(described []*Case) (all []*Case) {
	for _, base := range described {
		if base.Name == Ordinary && base.Route.Access != Anybody {
			all = append(all, rightsCasesOf(base)...)
		}
	}
	return all
}

func rightsCasesOf(base *Case) []*Case {
	r := base.Route
	resource, near := resourcesOf(r)
	action, otherAction := actionsOf(r)

	enough := base.withRights(EnoughRightsCheck, "with only the right "+action+" on "+resource, action, resource)
	enough.Caller.Permitted = []string{r.Access}
	if r.IsWrite() && r.Access != "admin" { // a handler can check further rights when it has found the data
		enough.takeDataOf(base)
	}

	all := []*Case{enough, base.withRights(MissingRightCheck, "with only the right "+otherAction+" on "+resource, otherAction, resource)}
	if len(near) > 0 {
		all = append(all, base.withRights(MissingRightCheck, "with rights on similar resources", "rw", near...))
	}

	// The items of the AI registry have no group, and the right on all groups does not show which group Nacos assumes for them.
	if inGroup := strings.Replace(resource, ":*:ai/", ":"+api.DefaultGroup+":ai/", 1); inGroup != resource {
		all = append(all, base.withRights(EnoughRightsCheck, "with only the right "+action+" on "+inGroup, action, inGroup))
	}

	// A request that names its namespace twice does not show which of the two fields decides.
	if fields := r.FixedFieldsWith("{namespace}"); len(fields) > 1 {
		for _, field := range fields {
			c := *enough
			c.Route = r.WithField(field, operations.Absent)
			c.Name = "without " + field + ", " + enough.Name
			all = append(all, &c)
		}
	}
	return all
}

func (c *Case) withRights(check, title, action string, resources ...string) *Case {
	who := Grantee
	for _, resource := range resources {
		who.Rights = append(who.Rights, Right{resource, action})
	}

	if c.Route.ChangesServer {
		check = ServerRightsCheck
	}
	sent := c.sentBy(&who, check, "from a user "+title)
	sent.Setup = fmt.Sprint(who.Rights)
	return sent
}

// sentBy returns the request of a case from another caller. Only a change of the server keeps its data, which the undo needs.
func (c *Case) sentBy(who *Caller, check, name string) *Case {
	sent := &Case{Route: c.Route, Name: name, Class: ByCaller, Caller: who, OwnCheck: check, Origin: Extra, Risk: c.Risk, Schedule: c.Schedule}
	if c.Route.ChangesServer && c.Route.IsWrite() {
		sent.takeDataOf(c)
	}
	return sent
}

func (c *Case) takeDataOf(other *Case) {
	c.State = other.State
	c.Given = other.Given
	c.Reads = other.Reads
}

// StepsToGrant returns the steps that create the Grantee with some rights, and the namespace of those rights.
func (l *Line) StepsToGrant(rights []Right) []Step {
	account := "tck-" + Grantee.Name + "-{id}"
	steps := []string{"create-user username=" + account, "create-role holder=" + account + " role=" + account}
	for _, right := range rights {
		steps = append(steps, "create-permission heldRole="+account+" resource="+right.Resource+" action="+right.Action)
	}
	return l.Parse(append(steps, "create-namespace namespace="+ownNamespace, Reload))
}
