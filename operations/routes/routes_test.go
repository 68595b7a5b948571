package routes

import (
	"archive/zip"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	. "github.com/nacos-tck/nacos-tck/operations/routes/routestest"
)

func linesOf(t *testing.T, jars ...string) (lines []string) {
	list, err := Read(jars)
	NewWithT(t).Expect(err).To(Succeed())

	for _, r := range list.Routes {
		lines = append(lines, r.String()+" "+r.Permission.with(list.Defaults).text(nil, nil))
	}
	return lines
}

func handlerWith(annotations Annotations) Class {
	const handle = "(Lcom/alibaba/nacos/api/remote/request/Request;LMeta;)LResponse;"
	return Class{
		Name: "a/Handler", Super: requestHandler, Signature: "L" + requestHandler + "<La/OrderRequest;La/OrderResponse;>;", Annotations: annotations,
		Methods: []Method{
			{Name: "handle", Descriptor: "(I)V"},
			{Name: "handle", Descriptor: handle, Annotations: Annotations{Secured: {"action": {"WRITE"}}}},
		},
	}
}

func TestMappingsAndHandlers(t *testing.T) {
	jar := Jar(t,
		Class{Name: Secured, Flags: flagAbstract, Methods: []Method{{Name: "action", Default: []string{"READ"}}}},
		Class{Name: "a/Base", Flags: flagAbstract, Annotations: Annotations{"a/Api": nil}, Methods: []Method{
			{Name: "inherited", Annotations: Annotations{Web + "GetMapping": nil, Secured: nil}},
			{Name: "overridden", Annotations: Annotations{Web + "DeleteMapping": nil, Secured: nil}},
		}},
		Class{Name: "a/Api", Flags: flagAbstract, Annotations: Annotations{Web + "RestController": nil, "a/Api": nil}},
		Class{Name: "a/Orders", Super: "a/Base", Annotations: Annotations{requestMapping: {"path": {"v1"}}}, Methods: []Method{
			{Name: "overridden"},
			{Name: "put", Annotations: Annotations{Web + "PutMapping": {"value": {"", "one/{id}"}, "params": {"a=b"}}}},
			{Name: "any", Annotations: Annotations{requestMapping: {"value": {"/any"}}, Secured: {"tags": {"b", "a"}}}},
			{Name: "two", Annotations: Annotations{requestMapping: {"method": {"POST", "HEAD"}}}},
		}},
		Class{Name: "a/NoBean", Super: "a/NoBean", Methods: []Method{{Name: "get", Annotations: Annotations{Web + "GetMapping": nil}}}},
		handlerWith(Annotations{component: nil}))

	NewWithT(t).Expect(linesOf(t, jar)).To(ConsistOf("GET /v1 action=READ", "DELETE /v1 none", "PUT /v1?a=b none", "PUT /v1/one/{id}?a=b none",
		"ANY /v1/any action=READ tags=a,b", "POST /v1 none", "HEAD /v1 none", "OrderRequest action=WRITE"))
}

func TestPackedLibrariesAndPlugins(t *testing.T) {
	serving := func(name, path string) Class { return Controller(name, map[string]string{path: ""}) }
	fork := Files(serving("acme/Orders", "/fork"))
	fork["META-INF/maven/acme/orders/pom.xml"] = []byte("<groupId>com.alibaba.nacos</groupId>")

	files := map[string][]byte{
		"BOOT-INF/classes/a/Own.class":   serving("a/Own", "/own").Bytes(),
		"BOOT-INF/classes/a/._Own.class": []byte("of macOS"),
		"BOOT-INF/lib/core.jar":          Zip(Files(serving("nacos/Core", "/core"), serving("nacos/Auth", "/hidden")), zip.Deflate),
		"BOOT-INF/lib/fork.jar":          Zip(fork, zip.Store),
		"BOOT-INF/lib/other.jar":         Zip(Files(serving("b/BController", "/named"), serving(spring+"ErrorController", "/error")), zip.Store),
	}

	for _, method := range []uint16{zip.Store, zip.Deflate} {
		lines := linesOf(t, Jar(t, serving("nacos/Auth", "/plugin")), Save(t, Zip(files, method)))
		NewWithT(t).Expect(lines).To(ConsistOf("GET /own none", "GET /core none", "GET /fork none", "GET /named none", "GET /plugin none"))
	}
}

func TestDamagedFilesGiveNoList(t *testing.T) {
	for message, content := range map[string][]byte{
		"expected a jar in":         []byte("text"),
		"BOOT-INF/lib/a.jar":        Zip(map[string][]byte{"BOOT-INF/lib/a.jar": nil}, zip.Store),
		"cannot read the class a/B": Zip(map[string][]byte{"a/B.class": []byte(classMagic)}, zip.Store),
	} {
		NewWithT(t).Expect(Read([]string{Save(t, content)})).Error().To(MatchError(ContainSubstring(message)))
	}
}

func TestRandomClassesAreReadAndDamageDoesNotPanic(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 2))

	for range 100 {
		actions := map[string]string{}
		for range random.IntN(6) {
			actions[fmt.Sprint("/中", random.Int())] = []string{"", "READ", "WRITE"}[random.IntN(3)]
		}
		content := Controller("a/B", actions).Bytes()

		c, err := parseClass(content)
		g.Expect(err).To(Succeed())
		found := map[string]string{}
		for _, r := range httpRoutes([]*class{c}) {
			found[r.Path] = r.Permission["action"]
		}
		g.Expect(found).To(Equal(actions))

		for range 30 {
			_, err = parseClass(content[:random.IntN(len(content))])
			g.Expect(err).To(HaveOccurred())

			damaged := slices.Clone(content)
			damaged[random.IntN(len(damaged))] = byte(random.Int())
			parseClass(damaged)
		}
	}
}

func TestChanges(t *testing.T) {
	defaults := Permission{"action": "READ", "signType": "naming"}
	get := func(path string, p Permission) Route { return Route{Method: "GET", Path: path, Permission: p} }
	same := get("/a/{id}", Permission{})
	withAPIType := Permission{"apiType": "OPEN"}.with(defaults)

	for name, test := range map[string]struct {
		now    List
		causes []string
	}{
		"a renamed variable":      {List{[]Route{get("/a/{name}", Permission{})}, defaults}, nil},
		"a stated default":        {List{[]Route{get(same.Path, defaults)}, defaults}, nil},
		"a new element":           {List{[]Route{same}, withAPIType}, nil},
		"a value of that element": {List{[]Route{get(same.Path, Permission{"apiType": "ADMIN"})}, withAPIType}, []string{otherPermission}},
		"another default":         {List{[]Route{same}, Permission{"signType": "config"}.with(defaults)}, []string{otherPermission}},
		"another action":          {List{[]Route{get(same.Path, Permission{"action": "WRITE"})}, defaults}, []string{otherPermission}},
		"no permission":           {List{[]Route{get(same.Path, nil)}, defaults}, []string{permissionGone}},
		"a second, open handler":  {List{[]Route{get(same.Path, nil), same}, defaults}, []string{permissionGone}},
		"another path":            {List{[]Route{get("/b", Permission{})}, defaults}, []string{routeGone, newRoute}},
		"all methods":             {List{[]Route{{Method: anyMethod, Path: same.Path, Permission: defaults}}, defaults}, []string{newRoute}},
	} {
		differences, unprotected := test.now.Changes(&List{[]Route{same}, defaults})

		var causes []string
		for _, d := range differences {
			causes = append(causes, d.Cause)
		}
		NewWithT(t).Expect(causes).To(Equal(test.causes), name)
		NewWithT(t).Expect(unprotected).To(BeEmpty(), name)
	}
}

func TestEditsOfAnnotations(t *testing.T) {
	controller := func(ofClass Elements, mapping string, ofMethod Elements) Class {
		return Class{
			Name: "a/Orders", Annotations: Annotations{Web + "RestController": nil, requestMapping: ofClass},
			Methods: []Method{{Name: "add", Annotations: Annotations{Web + mapping: ofMethod, Secured: nil}}},
		}
	}
	at := func(path string) Elements { return Elements{"value": {path}} }
	listOf := func(classes ...Class) *List {
		list, err := Read([]string{Jar(t, append(classes, Class{Name: methodsCache})...)})
		NewWithT(t).Expect(err).To(Succeed())
		return list
	}

	orders := controller(at("/a"), "PostMapping", at("/x"))
	ofCluster := Elements{"source": {"cluster"}}
	handler := handlerWith(Annotations{component: nil, invokeSource: ofCluster})
	noComponent := handlerWith(Annotations{invokeSource: ofCluster})
	factory := Class{Name: "a/Beans", Methods: []Method{{Name: "handler", Descriptor: "()La/Handler;", Annotations: Annotations{bean: nil}}}}

	for name, test := range map[string]struct {
		now    *List
		causes []string
	}{
		"another split of the path":  {listOf(handler, controller(at("/a/x"), "PostMapping", nil)), nil},
		"path in place of value":     {listOf(handler, controller(Elements{"path": {"/a"}}, "PostMapping", at("/x"))), []string{permissionGone}},
		"no slash between the parts": {listOf(handler, controller(at("/a"), "PostMapping", at("x"))), []string{permissionGone}},
		"no path on the class":       {listOf(handler, controller(nil, "PostMapping", at("/a/x"))), []string{permissionGone}},
		"no method":                  {listOf(handler, controller(at("/a"), "RequestMapping", at("/x"))), []string{permissionGone, newRoute}},
		"a slash at the end":         {listOf(handler, controller(at("/a"), "PostMapping", at("/x/"))), []string{routeGone, newRoute}},
		"a handler for all sources":  {listOf(orders, handlerWith(Annotations{component: nil})), []string{otherPermission}},
		"a handler that is no bean":  {listOf(orders, noComponent), []string{routeGone}},
		"a bean from a method":       {listOf(orders, noComponent, factory), nil},
	} {
		differences, _ := test.now.Changes(listOf(orders, handler))

		var causes []string
		for _, d := range differences {
			causes = append(causes, d.Cause)
		}
		NewWithT(t).Expect(causes).To(Equal(test.causes), name)
	}
}

func TestFindPrefersTheMostLiteralPath(t *testing.T) {
	list := List{Routes: []Route{
		{Method: anyMethod, Path: "/a/list"}, {Method: "GET", Path: "/a/list"}, {Method: "GET", Path: "/a/{id}"}, {Method: "GET", Path: "/a/{id}/**"},
	}}

	for request, expected := range map[[2]string]string{
		{"GET", "/a/list"}: "GET /a/list", {"PUT", "/a/list"}: "ANY /a/list", {"GET", "/a/1"}: "GET /a/{id}", {"GET", "/a/1/b/c"}: "GET /a/{id}/**",
		{"PUT", "/a/1"}: "",
	} {
		found, _ := list.Find(request[0], request[1])
		NewWithT(t).Expect(found.Name()).To(Equal(expected))
	}
}
