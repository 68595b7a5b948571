package official

import (
	"encoding/json"
	"net/url"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestRequestsAreWellFormed(t *testing.T) {
	instance := api.Instance{Service: api.Service{Group: "g", Name: "s"}, IP: "127.0.0.1", Port: 80}
	values := append(ForInstance(instance), ForConfig(api.Config{DataID: "d"}, "c")...)

	for _, c := range append([]Client{Java3}, Clients...) {
		requests := []string{c.Register, c.Deregister, c.Discover, c.Subscribe, c.Publish, c.Read, c.Listen}
		if c.API == api.GRPC {
			requests = append(requests, c.ServerCheck, c.HealthCheck, "SetUp "+c.Naming.SetUp, "SetUp "+c.Config.SetUp)
		} else {
			requests = append(requests, c.Beat)
		}

		if c.Query != "" {
			requests = append(requests, c.Query)
		}

		for _, request := range requests {
			if filled := values.Fill(request); !isWellFormed(c, filled) {
				t.Errorf("%s: expected a complete request, found %q", c.ID, filled)
			}
		}
	}
}

var placeholder = regexp.MustCompile(`\{\w+\}`)

func isWellFormed(c Client, request string) bool {
	if c.API == api.GRPC {
		_, body, _ := strings.Cut(request, " ")
		return json.Valid([]byte(body))
	}

	r := OverHTTP(request, nil)
	_, query, _ := strings.Cut(r.Path, "?")
	_, err := url.ParseQuery(query + "&" + r.Body)
	return err == nil && strings.HasPrefix(r.Path, "/v1/") && !placeholder.MatchString(request)
}

// TestWhichClientsCanRead changes one thing at a time in the answers of Nacos. The reference server cannot send most of these answers.
func TestWhichClientsCanRead(t *testing.T) {
	const (
		list = `"serviceInfo":{"name":"s","groupName":"g","clusters":"","cacheMillis":10000,"lastRefTime":5,"checksum":"",` +
			`"reachProtectionThreshold":false,"hosts":[{"ip":"127.0.0.1","port":80,"weight":1.0,"healthy":true,"enabled":true,` +
			`"ephemeral":true,"clusterName":"DEFAULT","metadata":{"a":"b c"}}]}}`
		success = `{"resultCode":200,"errorCode":0,"success":true,`
	)
	bodies := map[string]string{
		Subscribed:      success + list,
		push:            `{"headers":{},"requestId":"1",` + list,
		ConfigRead:      success + `"content":"a","contentType":"text","md5":"0","lastModified":1,"beta":false}`,
		InstanceChanged: success + `"type":"registerInstance"}`,
	}

	service := api.Service{Group: "g", Name: "s"}
	read := func(c Client, a api.Answer) (fault *match.Fault) {
		switch a.Type {
		case Subscribed:
			fault = c.Discovers(a, service, "127.0.0.1:80")
		case push:
			_, fault = c.Known(service, []api.Answer{a})
		case ConfigRead:
			_, fault = c.Content(a)
		default:
			fault = c.Accept(a, a.Type)
		}
		return fault
	}

	for _, row := range []struct {
		payloadType, old, replacement string
		broken                        []string
	}{
		{Subscribed, `"success":true`, `"success":false`, []string{"go"}}, // as Polaris answers
		{InstanceChanged, `"success":true`, `"success":false`, []string{"go"}},
		{InstanceChanged, `"errorCode":0,`, ``, []string{"rust"}},
		{InstanceChanged, `"resultCode":200`, `"resultCode":500`, []string{"java2", "python", "rust", "csharp"}},
		{InstanceChanged, `"errorCode":0`, `"errorCode":0,"message":null`, []string{"python"}},
		{Subscribed, `"enabled":true,`, ``, []string{"go", "rust"}},
		{Subscribed, `"checksum":"",`, ``, []string{"rust"}},
		{Subscribed, `"lastRefTime":5`, `"lastRefTime":"5"`, []string{"go", "rust", "csharp"}},
		{Subscribed, `"cacheMillis":10000`, `"cacheMillis":null`, []string{"python", "rust", "csharp"}},
		{Subscribed, `"cacheMillis":10000`, `"cacheMillis":1.0e4`, []string{"go", "rust", "csharp"}},
		{push, `"port":80`, `"port":80.0`, []string{"go", "rust", "csharp"}},
		{Subscribed, `"checksum":""`, `"checksum":"","more":[1]`, nil},
		{push, `"headers":{},`, ``, []string{"rust"}}, // as eden pushes
		{push, `"requestId":"1",`, ``, []string{"go"}},
		{push, `"clusters":""`, `"clusters":"DEFAULT"`, []string{"go", "python", "csharp"}},
		{push, `"name":"s"`, `"name":"g@@s"`, []string{"java2", "go", "python", "csharp"}},
		{ConfigRead, `"beta":false`, `"beta":false,"tag":"false"`, []string{"go"}},           // as r-nacos answers the client for Python
		{ConfigRead, `"beta":false`, `"beta":false,"tag":false`, []string{"rust", "csharp"}}, // as Polaris answers
		{ConfigRead, `"md5":"0",`, ``, []string{"rust"}},
	} {
		body := strings.Replace(bodies[row.payloadType], row.old, row.replacement, 1)
		if body == bodies[row.payloadType] {
			t.Fatalf("expected %s in the %s", row.old, row.payloadType)
		}

		var broken []string
		for _, c := range Clients {
			if c.API == api.GRPC && read(c, api.Answer{Type: row.payloadType, Body: body}) != nil {
				broken = append(broken, c.ID)
			}
		}
		if !reflect.DeepEqual(broken, row.broken) {
			t.Errorf("%s with %s in place of %s: expected that %v cannot read it, found %v", row.payloadType, row.replacement, row.old, row.broken, broken)
		}
	}
}
