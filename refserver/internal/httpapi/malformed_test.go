package httpapi_test

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/internal/apitest"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// known has the parameters that routes read, with values that most routes accept.
var known = map[string]string{
	"serviceName": "g@@s", "groupName": "g", "namespaceId": "public", "ip": "10.0.0.1", "port": "80", "clusterName": "c", "clusters": "c",
	"weight": "1", "healthy": "true", "enabled": "true", "ephemeral": "true", "metadata": "a=b", "beat": `{"ip":"10.0.0.1","port":80,"serviceName":"g@@s"}`,
	"instances": `[{"ip":"10.0.0.1","port":80}]`, "protectThreshold": "0.5", "selector": `{"type":"none"}`, "pageNo": "1", "pageSize": "10",
	"entry": "checkTimes", "value": "3", "healthChecker": `{"type":"TCP"}`, "checkPort": "80", "useInstancePort4Check": "true",
	"clientId": "10.0.0.1:80#true", "key": "g@@s##10.0.0.1", "udpPort": "0", "clientIP": "10.0.0.1", "healthyOnly": "true",
	"hasIpCount": "true", "withInstances": "true", "logName": "naming-main", "logLevel": "INFO", "customNamespaceId": "ns", "namespaceName": "n",
	"namespaceDesc": "d", "heartBeat": "false", "expr": "a", "dom": "s", "count": "1", "redirectAddress": "10.0.0.2", "loaderFactor": "0.1",
}

// wrongValues replace the value of a parameter. They are already encoded.
var wrongValues = map[string]string{
	"empty": "", "blank": "%20", "long": strings.Repeat("x", 10_000), "escape": "%zz", "cut escape": "%", "no UTF-8": "%ff%fe", "NUL": "a%00b",
	"control": "%0d%0aX:%20y%1b", "separators": "%40%40%23%23%40%40", "number": "-99999999999999999999", "fraction": "1e999", "null": "null",
	"list": "%5B%5D", "object": "%7B%7D", "cut JSON": "%7B%22a%22:%5B", "deep JSON": strings.Repeat("%5B", 2000), "regexp": "(%5B*%2B", "direction": "%E2%80%AE",
}

// request is a malformed request without its path.
type request struct {
	name        string
	query, kind string
	body        func() io.Reader
	method      string
}

// query returns a query with all known parameters. change replaces the pair of one of them.
func query(name string, change func(pair string) string) string {
	var pairs []string
	for n, value := range known {
		pair := n + "=" + url.QueryEscape(value)
		if n == name {
			pair = change(pair)
		}
		pairs = append(pairs, pair)
	}
	return strings.Join(pairs, "&")
}

// malformed returns the requests for the nth route. The parameters that most routes read get a fifth of the wrong values, and an
// eighth of the others does.
func malformed(method string, n int) (all []request) {
	for i, name := range slices.Sorted(maps.Keys(known)) {
		if !slices.Contains([]string{"serviceName", "ip", "port", "namespaceId", "metadata"}, name) && (i+n)%8 != 0 {
			continue
		}
		add := func(what string, change func(string) string) {
			all = append(all, request{name: name + " " + what, query: query(name, change), method: method})
		}
		add("missing", func(string) string { return "x=y" })
		add("twice", func(pair string) string { return pair + "&" + name + "=other" })
		for h, what := range slices.Sorted(maps.Keys(wrongValues)) {
			if (h+i+n)%5 == 0 {
				add(what, func(string) string { return name + "=" + wrongValues[what] })
			}
		}
	}
	return append(all, bodies(method, n%16 == 0)...)
}

// bodies returns requests with wrong bodies and content types.
func bodies(method string, withBig bool) (all []request) {
	const form = "application/x-www-form-urlencoded"
	whole := query("", nil)
	text := func(s string) func() io.Reader { return func() io.Reader { return strings.NewReader(s) } }
	add := func(name, query, kind string, body func() io.Reader) {
		all = append(all, request{name: name, query: query, kind: kind, body: body, method: method})
	}
	add("nothing", "", "", nil)
	add("form", "", form, text(whole))
	add("form of an unknown charset", "", form+";charset=nope", text(whole))
	add("form of another charset", "", form+";charset=ISO-8859-1", text("serviceName=%E9\xe9&"+whole))
	add("form as JSON", "", "application/json", text(whole))
	add("JSON", "", "application/json", text(`{"serviceName":"s"}`))
	add("JSON as form", "", form, text(`{"serviceName":"s"}`))
	add("form that is no text", "", form, text("\x00\xff=\xfe&=&&%&serviceName=\xff"))
	add("type that cannot be read", whole, ";;;", text("a=b"))
	add("parts without boundary", whole, "multipart/form-data", text("--"))
	add("parts cut off", whole, "multipart/form-data; boundary=B", text("--B\r\nContent-Disposition: form-data; name=\"ip\"\r\n\r\n1"))
	if !withBig {
		return all
	}
	add("11 MiB beside a query", whole, form, text(big))
	add("11 MiB", "", form, text(big))
	add("11 MiB of JSON", "", "application/json", text(big))
	add("11 MiB of parts", "", "multipart/form-data; boundary=B", text(big))
	add("huge query", strings.Repeat("a=1&", 100_000)+whole, "", nil)
	add("name of a million characters", "serviceName="+strings.Repeat("x", 1_000_000)+"&"+whole, "", nil)
	return all
}

// big is a form of 11 MiB.
var big = strings.Repeat("x=yyyyyy&", 11<<20/9)

// TestMalformedRequests sends missing, repeated and wrong parameters and bodies to every route of every line. The server must not
// panic or show its internals, errors must have the format of the line, and rejected requests must change nothing.
func TestMalformedRequests(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	for _, line := range testenv.Some(t, behaviour.Lines(), 1) {
		t.Run(string(line), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b, err := behaviour.ForLine(line)
				if err != nil {
					t.Fatal(err)
				}
				h := apitest.New(t, apitest.On(line))
				server := &checkedServer{t: t, h: h, keepsRefused: !b.V1.ClassicWrites}
				for _, face := range httpapi.Faces(h.Handler) {
					server.test(face, handlerOf(h, face))
				}
			})
		})
	}
}

// checkedServer gets malformed requests and is checked after each.
type checkedServer struct {
	t *testing.T
	h *apitest.Handler
	// keepsRefused means that rejected requests change nothing.
	keepsRefused bool
}

func (s *checkedServer) test(on *web.Port, h http.Handler) {
	for n, r := range on.Routes.All() {
		if n%everyRoute != 0 {
			continue
		}
		method := r.Method
		if method == "" {
			method = http.MethodGet
		}
		for _, a := range malformed(method, n) {
			s.send(h, on.ContextPath+strings.Replace(r.Path, "*", "c", 1), a)
		}
		for _, wrong := range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodHead, http.MethodOptions, http.MethodTrace, "BREW", "get"} {
			s.send(h, on.ContextPath+strings.Replace(r.Path, "*", "c", 1), request{name: "method " + wrong, method: wrong})
		}
		if strings.HasSuffix(r.Path, "*") {
			for what, value := range wrongValues {
				s.send(h, on.ContextPath+strings.Replace(r.Path, "*", strings.ReplaceAll(value, "%zz", "zz"), 1), request{name: "path " + what, method: method})
			}
		}
	}
	for _, path := range []string{"/..", "/../..", "/a/../..", "/%2e%2e/a", "//", "/;a=b", "/v1;a=b/ns", "/%2f", "/v1/ns%2finstance", "/%5c", "/%00", "/%0d%0aX:y", "/" + strings.Repeat("x", 10_000), strings.Repeat("/a", 10_000), "/%25%32%66", "/%ff", "*"} {
		for _, method := range []string{http.MethodGet, http.MethodPost, http.MethodDelete, http.MethodOptions, http.MethodConnect} {
			s.send(h, on.ContextPath+path, request{name: "path", method: method})
		}
	}
}

// send sends a request and checks the response.
func (s *checkedServer) send(h http.Handler, path string, a request) {
	s.t.Helper()
	var body io.Reader = http.NoBody
	if a.body != nil {
		body = a.body()
	}
	r := httptest.NewRequest(http.MethodPost, "/", body)
	r.Method, r.RequestURI = a.method, path+"?"+a.query
	r.URL = &url.URL{Path: web.Unescape(path), RawPath: path, RawQuery: a.query}
	if a.kind != "" {
		r.Header.Set("Content-Type", a.kind)
	}
	before := s.state()
	w := httptest.NewRecorder()
	func() {
		defer func() {
			if p := recover(); p != nil {
				s.t.Fatalf("%s %.100s, %s: panic: %v", a.method, path, a.name, p)
			}
		}()
		h.ServeHTTP(w, r)
	}()
	if problem := misshapen(a.method, path, w); problem != "" {
		s.t.Errorf("%s %.100s, %s: %d %q %.300s: %s", a.method, path, a.name, w.Code, w.Header().Get("Content-Type"), w.Body, problem)
	}
	if w.Code >= http.StatusBadRequest && s.keepsRefused && s.state() != before {
		s.t.Errorf("%s %.100s, %s: answered %d %.300s, and still changed\n%s\nto\n%s", a.method, path, a.name, w.Code, w.Body, before, s.state())
	}
	s.restore()
}

// misshapen returns what is wrong with a response, empty if nothing is. Real servers label all responses of the oldest routes for
// configurations as JSON.
func misshapen(method, path string, w *httptest.ResponseRecorder) string {
	kind, body := w.Header().Get("Content-Type"), w.Body.String()
	for _, inside := range []string{"goroutine", "runtime error", ".go:", "invalid memory"} {
		if strings.Contains(body, inside) {
			return "expected no internals of the server, found " + inside
		}
	}
	switch {
	case w.Code < 101 || w.Code > 599:
		return "expected a status"
	case w.Code >= http.StatusInternalServerError && body == "" && kind == "" && method != http.MethodHead:
		return "expected a body, if only an empty text, which is how errors without a message look"
	case strings.HasPrefix(kind, "application/json") && !strings.Contains(path, "/v1/cs/") && !json.Valid([]byte(body)) && body != "ok":
		return "expected JSON"
	case strings.HasPrefix(kind, "text/html") && !strings.Contains(body, "</html>"):
		return "expected a page"
	}
	return ""
}

// state returns the services and the number of clients as text.
func (s *checkedServer) state() string {
	var b strings.Builder
	for _, service := range s.h.Registry.ServiceStates() {
		fmt.Fprintf(&b, "%.100v\n", service)
	}
	return b.String() + strconv.Itoa(len(s.h.Registry.Clients()))
}

// restore accepts all requests again if a switch has limited them.
func (s *checkedServer) restore() {
	if len(s.h.Registry.Switches().LimitedURLMap) > 0 {
		_ = s.h.Registry.SetSwitch("limitedUrlMap", "", false)
	}
}
