package namingapi

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"regexp"
	"regexp/syntax"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// serviceParams reads the metadata and the selector of a service.
func (c call) serviceParams() (naming.ServiceMetadata, error) {
	var m naming.ServiceMetadata
	var err error
	if m.Selector, err = c.parseSelector(c.Params["selector"]); err != nil {
		return m, err
	}
	parsed, err := c.parseMetadata(c.Params["metadata"])
	if m.Metadata = parsed.values; parsed.absent {
		m.Metadata = nil
	}
	return m, err
}

// boundNamespace returns the namespace of a request whose parameters are bound by Spring. Unlike namespace, it does not trim it.
func (c call) boundNamespace() string {
	return c.Params.Or("namespaceId", c.B.Registration.DefaultNamespace)
}

// boundService returns the service in a v1 request whose parameters are bound by Spring.
func (c call) boundService() (naming.ServiceKey, error) {
	grouped, err := c.Params.Present("serviceName")
	return c.key(c.boundNamespace(), grouped), err
}

func v1CreateService(c call) (any, error) {
	return c.v1CreateService(!c.B.Services.V1CreatesPersistent)
}

// v1CreateService creates an ephemeral or persistent service, on lines with both kinds.
func (c call) v1CreateService(ephemeral bool) (any, error) {
	k, nameErr := c.boundService()
	threshold, thresholdErr := spring.Float.Read(c.Params, "protectThreshold", 0)
	if err := cmp.Or(nameErr, thresholdErr); err != nil {
		return nil, err
	}
	if c.B.V1.ClassicWrites {
		return c.classicCreate(k, threshold)
	}
	m, err := c.serviceParams()
	if err != nil {
		return nil, err
	}
	m.ProtectThreshold = float32(threshold)
	return c.OK(), c.registry.CreateService(k, ephemeral, m)
}

func v1DeleteService(c call) (any, error) {
	k, nameErr := c.boundService()
	if err := cmp.Or(nameErr, c.refuseUnnamed(k)); err != nil {
		return nil, err
	}
	return c.OK(), c.registry.DeleteService(k)
}

func v1UpdateService(c call) (any, error) {
	grouped, nameErr := c.Params.Required("serviceName")
	text, thresholdErr := c.Params.Required("protectThreshold")
	if err := cmp.Or(nameErr, thresholdErr); err != nil {
		return nil, err
	}
	threshold, _ := web.Decimal(text) // 0 if malformed
	if c.B.V1.ClassicWrites {
		return c.classicServiceUpdate(c.key(c.namespace(), grouped), float32(threshold))
	}
	_, metadataErr := c.parseMetadata(c.Params["metadata"])
	m, err := c.serviceParams() // checks the selector first
	if err := cmp.Or(metadataErr, err); err != nil {
		return nil, err
	}
	m.ProtectThreshold = float32(threshold)
	return c.OK(), c.registry.UpdateService(c.key(c.namespace(), grouped), m)
}

// clusterView is a cluster in a v1 service.
type clusterView struct {
	Name     string            `json:"name"`
	Checker  json.RawMessage   `json:"healthChecker"`
	Metadata map[string]string `json:"metadata"`
}

func v1Service(c call) (any, error) {
	k, err := c.boundService()
	if err != nil {
		return nil, err
	}
	d, ok := c.registry.Service(k)
	if !ok && c.B.Services.GetUnknownFails {
		return nil, c.serviceMissing(k)
	}
	clusters := []clusterView{}
	for _, name := range d.Clusters {
		settings := d.Cluster(name)
		clusters = append(clusters, clusterView{name, showChecker(settings.Checker), settings.Metadata})
	}
	return struct {
		Namespace string            `json:"namespaceId"`
		Group     string            `json:"groupName"`
		Name      string            `json:"name"`
		Threshold java.Float        `json:"protectThreshold"`
		Metadata  map[string]string `json:"metadata"`
		Selector  json.RawMessage   `json:"selector"`
		Clusters  []clusterView     `json:"clusters"`
	}{
		k.Namespace, k.Group, k.Name, java.Float(d.Metadata.ProtectThreshold), d.Metadata.Metadata,
		c.showSelector(d.Metadata.Selector), clusters,
	}, nil
}

func (c call) serviceMissing(k naming.ServiceKey) error {
	return failure.NewChecked(http.StatusBadRequest, naming.CodeServiceNotFound, c.B.Texts.GetUnknown, k.Namespace, k.Grouped())
}

// pageOfNames returns the requested page of the names in a group, and the number of all names.
func (c call) pageOfNames() (count int, page []string, err error) {
	no, noErr := c.Params.Required("pageNo")
	size, sizeErr := c.Params.Required("pageSize")
	names, namesErr := c.serviceNames(c.namespace(), c.Params.Optional("groupName", c.B.Registration.DefaultGroup))
	count, page, pageErr := naming.ServicePage(c.B.Services, names, web.LenientNumber(no), web.LenientNumber(size))
	return count, page, cmp.Or(noErr, sizeErr, namesErr, pageErr)
}

func v1ServiceList(c call) (any, error) {
	count, page, err := c.pageOfNames()
	if err != nil {
		return nil, err
	}
	return map[string]any{"count": count, "doms": page}, nil
}

// services returns the services of a namespace, but may omit those whose group and name do not contain the text. On some lines
// it fails if any service of the namespace has no group or no name.
func (c call) services(namespace, text string) ([]naming.ServiceKey, error) {
	keys := c.registry.FindServices(namespace, func(k naming.ServiceKey) bool {
		return strings.Contains(k.Group, text) || strings.Contains(k.Name, text) || k.IsUnnamed() || c.B.Services.ListsAllGroups
	})
	for _, k := range keys {
		if c.B.Services.ListsGroupless {
			break
		}
		if err := refuseBlank(k); err != nil {
			return nil, err
		}
	}
	return keys, nil
}

// serviceNames returns the names, without the group, of the services in a group.
func (c call) serviceNames(namespace, group string) ([]string, error) {
	if c.B.V1.ClassicServiceLists {
		return c.classicServiceNames(namespace, group)
	}
	keys, err := c.services(namespace, group)
	names := []string{}
	for _, k := range keys {
		if k.Group == group || c.B.Services.ListsAllGroups {
			names = append(names, k.Name)
		}
	}
	return names, err
}

func v1ServiceNames(c call) (any, error) {
	namespaces := []string{c.Params["namespaceId"]}
	if web.Blank(namespaces[0]) {
		namespaces = c.registry.Namespaces()
	}
	expr, exprErr := compile(".*" + c.Params["expr"] + ".*")
	found, count := map[string][]string{}, 0
	for _, namespace := range namespaces {
		if c.B.V1.UnknownNamespaceFails && !c.registry.KnowsNamespace(namespace) {
			return nil, web.Unexpected(`Cannot invoke "java.util.Map.entrySet()" because the return value of "com.alibaba.nacos.naming.core.ServiceManager.chooseServiceMap(String)" is null`)
		}
		found[namespace] = []string{}
		keys, err := c.services(namespace, "")
		if err == nil && len(keys) > 0 {
			err = exprErr // which does not matter without services
		}
		if err != nil {
			return nil, err
		}
		for _, k := range keys {
			if name, matches := c.matchName(expr, k); matches && !slices.Contains(found[namespace], name) {
				found[namespace] = append(found[namespace], name)
				count++
			}
		}
	}
	if !c.B.V1.NamesAreGrouped {
		count = len(namespaces)
	}
	return map[string]any{c.B.V1.NamesMember: found, "count": count}, nil
}

// matchName returns the name of a service in lists of names, and whether it matches. On lines that list names without groups,
// the expression is matched against the grouped name and an empty list of owners.
func (c call) matchName(expr *regexp.Regexp, k naming.ServiceKey) (name string, matches bool) {
	if c.B.V1.NamesAreGrouped {
		return k.Grouped(), expr.MatchString(k.Grouped())
	}
	return k.Name, expr.MatchString(k.Grouped() + ":[]")
}

// compile compiles a regular expression that must match the whole text. It returns the errors of Java.
func compile(pattern string) (*regexp.Regexp, error) {
	expr, err := regexp.Compile("^(?:" + pattern + ")$")
	if err == nil {
		return expr, nil
	}
	bad := &syntax.Error{}
	errors.As(err, &bad)
	switch last := len(pattern) - 1; bad.Code {
	case syntax.ErrInvalidRepeatOp:
		at := strings.Index(pattern, bad.Expr) + len(bad.Expr) - 1
		return nil, naming.InvalidArgument("Dangling meta character '%c' near index %d\n%s\n%s^", pattern[at], at, pattern, strings.Repeat(" ", at))
	case syntax.ErrMissingBracket:
		return nil, naming.InvalidArgument("Unclosed character class near index %d\n%s\n%s^", last, pattern, strings.Repeat(" ", last))
	default:
		return nil, naming.InvalidArgument("Unclosed group near index %d\n%s", len(pattern), pattern)
	}
}

// subscriberView is a subscriber in the response of v1.
type subscriberView struct {
	Address   string `json:"addrStr"`
	Agent     string `json:"agent"`
	App       string `json:"app"`
	IP        string `json:"ip"`
	Port      int    `json:"port"`
	Namespace string `json:"namespaceId"`
	Service   string `json:"serviceName"`
	Cluster   string `json:"cluster"`
}

// isSameClient ignores the clusters of clients over gRPC. Source: nacos 2.5.1 naming/pojo/Subscriber.java, whose toString makes
// subscribers distinct
func (s subscriberView) isSameClient(other subscriberView) bool {
	if s.Port == 0 { // for UDP, the behaviour has decided which subscriptions are one
		other.Cluster = s.Cluster
	}
	return s == other
}

// subscribersInCluster is Registry.Subscribers for all members, unless the request is only about this member.
func (c call) subscribersInCluster(matches func(naming.ServiceKey) bool) []naming.Subscription {
	all := c.registry.Subscribers(matches)
	if c.remoteSubscriptions == nil || strings.EqualFold(c.Params["aggregation"], "false") {
		return all
	}

	for _, s := range c.remoteSubscriptions() {
		if matches(s.Service) {
			all = append(all, s)
		}
	}
	return all
}

func v1Subscribers(c call) (any, error) {
	no := web.LenientNumber(c.Params.Optional("pageNo", "1"))
	size := web.LenientNumber(c.Params.Optional("pageSize", "1000"))
	grouped, err := c.Params.Required("serviceName")
	if err != nil {
		return nil, err
	}
	wanted := c.key(c.namespace(), grouped)
	all := []subscriberView{}
	for _, s := range c.subscribersInCluster(func(k naming.ServiceKey) bool {
		inNamespace := k.Namespace == wanted.Namespace || c.B.V1.SubscribersOfPrefix && strings.HasPrefix(k.Namespace, wanted.Namespace)
		return inNamespace && strings.Contains(k.Name, wanted.Name) && strings.Contains(k.Group, wanted.Group)
	}) {
		view := subscriberView{
			s.Subscriber.IP + ":" + strconv.Itoa(s.Subscriber.Port), s.Subscriber.Agent, s.Subscriber.App, s.Subscriber.IP,
			s.Subscriber.Port, wanted.Namespace, s.Service.Grouped(), s.Subscriber.Clusters,
		}
		if !slices.ContainsFunc(all, view.isSameClient) {
			all = append(all, view)
		}
	}
	if !c.B.V1.SubscriberPlaces {
		return classicSubscribers(all, no, size), nil
	}
	page, err := naming.Page(all, no, size)
	if err != nil {
		page = []subscriberView{}
	}
	return struct {
		Subscribers []subscriberView `json:"subscribers"`
		Count       int              `json:"count"`
	}{page, len(all)}, nil
}

func v1SelectorTypes(c call) (any, error) {
	return c.Rest([]string{"label", "none"}), nil
}
