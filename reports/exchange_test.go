package reports

import (
	"encoding/json"
	"testing"
)

func TestRequestsOfClientsReadAsMethodPathQuery(t *testing.T) {
	const want = "POST /nacos/v1/ns/instance?serviceName=orders&page=http://a/b"
	for release, data := range map[string]string{
		"0.4.0": `{"Type":"POST /nacos/v1/ns/instance","URL":"?serviceName=orders&page=http://a/b"}`,
		"0.5.0": `{"Method":"POST","URL":"/nacos/v1/ns/instance?serviceName=orders&page=http://a/b"}`,
	} {
		e := Evidence{Name: "request", Data: json.RawMessage(data)}
		if line := describe(e, "", 200, 1, 1)[0]; line != "+0.000s request "+want {
			t.Errorf("%s: expected %s on the console, found %s", release, want, line)
		}

		shown := exchangesOf(CheckResult{Evidence: []Evidence{e}})[0]
		if shown.Request != want || shown.Curl != "" {
			t.Errorf("%s: expected %s on the page, and no command of curl; found %+v", release, want, shown)
		}
	}
}

func TestARequestBeginsWithThePartThatMatters(t *testing.T) {
	const reason = "expected the weight 7"

	for want, x := range map[string]exchange{
		"PUT /instance?weight=7&port=1":                {Method: "PUT", URL: "http://a/instance?port=1&weight=7"},
		"PUT /instance weight=7&port=1":                {Method: "PUT", URL: "http://a/instance", RequestBody: "port=1&weight=7"},
		`T {"instance":{"metadata":null,"a":1},"b":1}`: {Type: "T", RequestBody: `{"b":1,"instance":{"a":1,"metadata":null}}`},
	} {
		if found := x.request(reason); found != want {
			t.Errorf("expected %s, found %s", want, found)
		}
	}
}
