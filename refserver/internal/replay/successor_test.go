package replay

import (
	"net/url"
	"slices"
	"strings"
	"testing"
)

// withV1 are the versions of Nacos that serve v1.
var withV1 = []string{"1", "2", "3.0", "3.1"}

// successor is the route of v3 that does what a route of v1 did.
type successor struct {
	// route is the method and the path, which may have a query.
	route string
	// renamed are the names of parameters in v3, by their names in v1.
	renamed map[string]string
	// queryOnly moves the parameters of a form into the query: 3.2.2 reads no form on this route.
	queryOnly bool
}

var configurationParameters = map[string]string{"group": "groupName", "tenant": "namespaceId", "config_tags": "configTags"}

// successors are by the method and the path in v1.
var successors = map[string]successor{
	"POST /nacos/v1/ns/instance":     {route: "POST /nacos/v3/client/ns/instance", queryOnly: true},
	"DELETE /nacos/v1/ns/instance":   {route: "DELETE /nacos/v3/client/ns/instance", queryOnly: true},
	"PUT /nacos/v1/ns/instance/beat": {route: "POST /nacos/v3/client/ns/instance?heartBeat=true", queryOnly: true},
	"GET /nacos/v1/ns/instance/list": {route: "GET /nacos/v3/client/ns/instance/list"},
	"GET /nacos/v1/ns/service/list":  {route: "GET /nacos/v3/admin/ns/service/list", renamed: map[string]string{"groupName": "groupNameParam"}},
	"GET /nacos/v1/cs/configs":       {route: "GET /nacos/v3/client/cs/config", renamed: configurationParameters},
	"POST /nacos/v1/cs/configs":      {route: "POST /nacos/v3/admin/cs/config", renamed: configurationParameters},
	"DELETE /nacos/v1/cs/configs":    {route: "DELETE /nacos/v3/admin/cs/config", renamed: configurationParameters},
	"POST /nacos/v1/auth/login":      {route: "POST /nacos/v3/auth/user/login"},
}

// overV3 returns a request of v1 as its successor in v3 expects it, and any other request as it is.
func overV3(q Request, v *variables) Request {
	route, query, _ := strings.Cut(v.text(q.HTTP), "?")
	next, known := successors[route]
	if !known {
		return q
	}
	q.HTTP = next.route
	q.Query = next.rename(append(decodeForm(query), q.Query...))
	if q.Form == nil {
		return q
	}
	form := next.rename(*q.Form)
	q.Form = &form
	if next.queryOnly {
		q.Query = append(q.Query, form...)
		q.Form = nil
	}
	return q
}

func (s successor) rename(parameters object) object {
	renamed := slices.Clone(parameters)
	for i, m := range renamed {
		if name, differs := s.renamed[m.key]; differs {
			renamed[i].key = name
		}
	}
	return renamed
}

// decodeForm is the reverse of encodeForm. A value that is not encoded properly stays as it is.
func decodeForm(form string) object {
	var parameters object
	for pair := range strings.FieldsFuncSeq(form, func(r rune) bool { return r == '&' }) {
		name, value, _ := strings.Cut(pair, "=")
		if decoded, err := url.QueryUnescape(value); err == nil {
			value = decoded
		}
		parameters = append(parameters, member{name, value})
	}
	return parameters
}

func TestRequestsOverV3(t *testing.T) {
	form := &object{{"group", "a b"}}
	for _, c := range []struct {
		sent               Request
		route, query, form string
	}{
		{Request{HTTP: "POST /nacos/v1/cs/configs?tenant=x%2By", Form: form}, "POST /nacos/v3/admin/cs/config", "namespaceId=x%2By", "groupName=a+b"},
		{Request{HTTP: "POST /nacos/v1/ns/instance", Form: form}, "POST /nacos/v3/client/ns/instance", "group=a+b", ""},
		{Request{HTTP: "GET /nacos/v1/none?tenant=x", Form: form}, "GET /nacos/v1/none?tenant=x", "", "group=a+b"},
	} {
		q := overV3(c.sent, newVariables())
		body := ""
		if q.Form != nil {
			body = encodeForm(*q.Form)
		}
		if q.HTTP != c.route || encodeForm(q.Query) != c.query || body != c.form {
			t.Errorf("%s: expected %s, query %q and form %q, found %s, %q and %q", c.sent.HTTP, c.route, c.query, c.form, q.HTTP, encodeForm(q.Query), body)
		}
	}
}
