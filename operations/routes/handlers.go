package routes

import (
	"cmp"
	"maps"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
)

const (
	spring         = "org/springframework/"
	springWeb      = spring + "web/bind/annotation/"
	requestMapping = springWeb + "RequestMapping"
	component      = spring + "stereotype/Component"
	bean           = spring + "context/annotation/Bean"

	securedClass   = "com/alibaba/nacos/auth/annotation/Secured"
	requestHandler = "com/alibaba/nacos/core/remote/RequestHandler"
	invokeSource   = "com/alibaba/nacos/core/remote/grpc/InvokeSource"
	methodsCache   = "com/alibaba/nacos/core/code/ControllerMethodsCache"
)

// list returns the routes of all candidates.
func (p *classPath) list() *List {
	l := &List{Defaults: Permission{}}
	if secured := p.find(securedClass); secured != nil {
		for _, element := range secured.methods {
			l.Defaults[element.name] = joined(element.defaultValue)
		}
	}

	madeByMethods := p.resultsOfBeanMethods()
	for _, name := range p.candidates {
		c := p.find(name)
		if c == nil || c.flags&flagAbstract != 0 {
			continue
		}

		hierarchy := p.reachable(c, func(c *class) []string { return append([]string{c.super}, c.interfaces...) })
		has := p.annotationsOf(hierarchy)
		if has[component] || has[spring+"stereotype/Service"] || madeByMethods[name] {
			l.Routes = append(l.Routes, grpcRoutes(hierarchy)...)
		}
		if isController(has) {
			l.Routes = append(l.Routes, httpRoutes(hierarchy)...)
		}
	}

	// A build without that class finds its permissions in an unknown way.
	hasKnownFilter := p.find(methodsCache) != nil
	for i := range l.Routes {
		l.Routes[i].EscapesFilter = l.Routes[i].EscapesFilter && hasKnownFilter
	}

	slices.SortStableFunc(l.Routes, func(a, b Route) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.String(), b.String()), cmp.Compare(a.Handler, b.Handler))
	})
	return l
}

// resultsOfBeanMethods returns the classes that are beans without an annotation of their own.
func (p *classPath) resultsOfBeanMethods() map[string]bool {
	results := map[string]bool{}
	for _, name := range p.candidates {
		c := p.find(name)
		if c == nil {
			continue
		}

		for _, method := range c.methods {
			if _, makesBean := method.annotations[bean]; makesBean {
				_, result, _ := strings.Cut(method.descriptor, ")L")
				results[strings.TrimSuffix(result, ";")] = true
			}
		}
	}
	return results
}

// joined returns one text for all orders of an array.
func joined(values []string) string { return strings.Join(slices.Sorted(slices.Values(values)), ",") }

// permissionOf returns nil for a method without the annotation. Nacos does not look for it in overridden methods.
func permissionOf(method declaration) Permission {
	secured := method.annotations[securedClass]
	if secured == nil {
		return nil
	}

	permission := Permission{}
	for name, values := range secured {
		permission[name] = joined(values)
	}
	return permission
}

// firstTypeArgument finds the class of the request in the signature of a handler.
var firstTypeArgument = regexp.MustCompile(`<L([^;<]+)`)

// grpcRoutes returns the route of a handler, or none. The hierarchy begins with the class itself.
// Source: nacos 3.2.2 core/remote/RequestHandlerRegistry.java, core/remote/AbstractRequestFilter.java
func grpcRoutes(hierarchy []*class) []Route {
	at := slices.IndexFunc(hierarchy, func(c *class) bool { return c.super == requestHandler })
	if at < 0 {
		return nil
	}
	request := firstTypeArgument.FindStringSubmatch(hierarchy[at].signature)
	if request == nil {
		return nil
	}

	for _, c := range hierarchy {
		for _, method := range c.methods {
			// Nacos reads the bridge method, to which the compiler copies the annotations.
			if method.name == "handle" && strings.HasPrefix(method.descriptor, "(Lcom/alibaba/nacos/api/remote/request/Request;") {
				permission := withSources(permissionOf(method), hierarchy[0])
				return []Route{{Path: simpleName(request[1]), Permission: permission, Handler: simpleName(hierarchy[0].name) + ".handle"}}
			}
		}
	}
	return nil
}

// withSources adds the kinds of connections to which a handler is limited, such as those of the cluster.
func withSources(permission Permission, handler *class) Permission {
	sources := handler.annotations[invokeSource]["source"]
	if len(sources) == 0 {
		return permission
	}
	return Permission{"source": joined(sources)}.with(permission)
}

// annotationsOf also follows annotations on annotations.
func (p *classPath) annotationsOf(hierarchy []*class) map[string]bool {
	has := map[string]bool{}
	for _, c := range hierarchy {
		for _, annotated := range p.reachable(c, func(c *class) []string { return slices.Collect(maps.Keys(c.annotations)) }) {
			for name := range annotated.annotations {
				has[name] = true
			}
		}
	}
	return has
}

// isController gets the annotations of a class. Up to Spring 5, any component with a mapping is a controller.
func isController(has map[string]bool) bool {
	return has[springWeb+"RestController"] || has[spring+"stereotype/Controller"] || (has[component] && has[requestMapping])
}

// httpRoutes returns the routes of a controller, with the mappings that it inherits.
func httpRoutes(hierarchy []*class) (all []Route) {
	var ofClass annotation
	for _, c := range hierarchy {
		if ofClass == nil {
			ofClass = c.annotations[requestMapping]
		}
	}

	called := map[string]declaration{}
	isMapped := map[string]bool{}
	for _, c := range hierarchy {
		for _, method := range c.methods {
			id := method.name + method.descriptor
			if _, isOverridden := called[id]; !isOverridden {
				called[id] = method
			}

			mapping := mappingOf(method)
			if mapping == nil || isMapped[id] {
				continue
			}
			isMapped[id] = true

			route := Route{Permission: permissionOf(called[id]), Handler: simpleName(hierarchy[0].name) + "." + method.name}
			filtered := filteredRoutes(hierarchy[0].annotations[requestMapping], mappingOf(called[id]))
			for _, r := range combine(route, ofClass, mapping) {
				r.EscapesFilter = r.Permission != nil && !slices.Contains(filtered, r.Name())

				isRepeated := slices.ContainsFunc(all, func(other Route) bool { return other.String() == r.String() })
				if !isRepeated || method.flags&flagBridge == 0 {
					all = append(all, r)
				}
			}
		}
	}
	return all
}

// filteredRoutes returns the names of the routes at which the filter of Nacos finds a handler. Unlike Spring, the filter reads only the
// element "value", needs a mapping on the class, adds no slash, and takes GET for a mapping without a method.
// Source: nacos 3.2.2 core/code/ControllerMethodsCache.java
func filteredRoutes(ofClass, ofMethod annotation) (names []string) {
	if ofMethod == nil {
		return nil
	}

	for _, method := range distinctOr(http.MethodGet, ofMethod["method"]) {
		for _, prefix := range ofClass["value"] {
			for _, rest := range distinctOr("", ofMethod["value"]) {
				names = append(names, method+" "+prefix+rest, method+" "+prefix+rest+"/")
			}
		}
	}
	return names
}

// mappingOf returns the mapping of a method in the form of a RequestMapping, or nil.
func mappingOf(method declaration) annotation {
	for _, verb := range []string{"Get", "Post", "Put", "Delete", "Patch"} {
		if mapping := maps.Clone(method.annotations[springWeb+verb+"Mapping"]); mapping != nil {
			mapping["method"] = []string{strings.ToUpper(verb)}
			return mapping
		}
	}
	return method.annotations[requestMapping]
}

// combine returns a copy of a route for each method and path of two mappings.
func combine(route Route, ofClass, ofMethod annotation) (all []Route) {
	route.Conditions = joined(slices.Concat(ofClass["params"], ofMethod["params"], ofClass["headers"], ofMethod["headers"]))

	for _, method := range distinctOr(anyMethod, ofClass["method"], ofMethod["method"]) {
		for _, prefix := range distinctOr("", ofClass["value"], ofClass["path"]) {
			for _, rest := range distinctOr("", ofMethod["value"], ofMethod["path"]) {
				route.Method = method
				route.Path = path.Join("/", prefix, rest)
				if strings.HasSuffix(prefix+rest, "/") && route.Path != "/" { // since Spring 6, that is another path
					route.Path += "/"
				}

				all = append(all, route)
			}
		}
	}
	return all
}

// distinctOr returns the distinct values of some lists, or else the fallback.
func distinctOr(fallback string, lists ...[]string) []string {
	values := slices.Concat(lists...)
	if len(values) == 0 {
		return []string{fallback}
	}

	slices.Sort(values)
	return slices.Compact(values)
}
