package official

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

var (
	testService = api.Service{Group: "g", Name: "s"}
	testConfig  = api.Config{Group: "g", DataID: "d"}
)

const testAddress = "127.0.0.1:80"

// reader reads a message as its cell does.
type reader struct {
	payloadType string
	// around are the messages that have the other properties of the payload.
	around []tolerated.Message
	read   func(c Client, a api.Answer) *match.Fault
}

func accepting(payloadType string) reader {
	return reader{payloadType: payloadType, read: func(c Client, a api.Answer) *match.Fault { return c.Accept(a, payloadType) }}
}

func faultOf[T any](read func(Client, api.Answer) (T, *match.Fault)) func(Client, api.Answer) *match.Fault {
	return func(c Client, a api.Answer) *match.Fault {
		_, fault := read(c, a)
		return fault
	}
}

func knows(addresses ...string) func(Client, api.Answer) *match.Fault {
	return func(c Client, a api.Answer) *match.Fault {
		known, fault := c.Known(testService, []api.Answer{a})
		if fault == nil && !slices.Equal(known, addresses) {
			return unusable("other instances")
		}
		return fault
	}
}

func learnsOfChange(c Client, a api.Answer) *match.Fault {
	isNamed, fault := c.Changed(a, testConfig)
	if fault == nil && !isNamed {
		return unusable("no change")
	}
	return fault
}

var readers = map[tolerated.Message]reader{
	tolerated.ServerCheck:  accepting(ServerChecked),
	tolerated.Registration: accepting(InstanceChanged),
	tolerated.KeepAlive:    accepting(HealthChecked),
	tolerated.Publication:  accepting(Published),
	tolerated.SetupAck:     {setupAck, nil, func(c Client, a api.Answer) *match.Fault { return c.sdk.judge(a, tolerated.SetupAck) }},
	tolerated.Discovery:    {Subscribed, nil, func(c Client, a api.Answer) *match.Fault { return c.Discovers(a, testService, testAddress) }},
	tolerated.Query:        {Queried, nil, func(c Client, a api.Answer) *match.Fault { return c.FindsByQuery(a, testService, testAddress) }},

	tolerated.Subscription:      {Subscribed, []tolerated.Message{tolerated.SubscribedList}, Client.AcceptSubscription},
	tolerated.EmptySubscription: {Subscribed, nil, Client.AcceptSubscription},
	tolerated.Push:              {push, []tolerated.Message{tolerated.SubscribedList}, knows(testAddress)},
	tolerated.SubscribedList:    {push, []tolerated.Message{tolerated.Push}, knows(testAddress)},
	tolerated.LastList:          {push, []tolerated.Message{tolerated.Push, tolerated.SubscribedList}, knows()},

	tolerated.Config:          {ConfigRead, nil, faultOf(Client.Content)},
	tolerated.ListenedConfig:  {ConfigRead, nil, faultOf(Client.ChangedContent)},
	tolerated.MissingConfig:   {ConfigRead, nil, Client.AcceptMissing},
	tolerated.ListenUnchanged: {Listening, nil, Client.ListenFault},
	tolerated.ListenChanged:   {Listening, nil, learnsOfChange},
	tolerated.Notification:    {"ConfigChangeNotifyRequest", nil, learnsOfChange},
	tolerated.Login:           {"", nil, faultOf(Client.Token)},
}

// unchanged builds a message from the forms in which Nacos has sent its properties.
func unchanged(c Client, result tolerated.SDK, m tolerated.Message) api.Answer {
	values := map[string]any{
		"name": "s", "groupName": "g", "clusters": "", "ip": "127.0.0.1", "port": 80, "weight": json.Number("1.0"),
		"metadata": map[string]any{"a": "b c"}, "dataId": "d", "group": "g", "tenant": c.Tenant,
	}
	if c.API != api.GRPC {
		values["name"] = "g@@s"
	}
	if m == tolerated.SubscribedList {
		values["clusters"] = c.subscribedClusters
	}

	properties := maps.Clone(result.Messages[m])
	for _, other := range readers[m].around {
		maps.Copy(properties, result.Messages[other])
	}
	isEmpty := slices.Contains([]tolerated.Message{tolerated.EmptySubscription, tolerated.LastList, tolerated.ListenUnchanged}, m)

	object := map[string]any{}
	for _, path := range slices.Sorted(maps.Keys(properties)) {
		p := properties[path]
		for _, place := range tolerated.Places(object, path) {
			value, isKnown := values[place.Name]
			switch {
			case p.Sent == tolerated.Absent, path == tolerated.Status:
				continue
			case p.Value != "":
				value = json.RawMessage(p.Value)
			case p.Sent == tolerated.Array && isEmpty:
				value = []any{}
			case !isKnown:
				value = map[tolerated.Form]any{
					tolerated.Text: "x", tolerated.Integer: 5, tolerated.Boolean: true,
					tolerated.Object: map[string]any{}, tolerated.Array: []any{map[string]any{}},
				}[p.Sent]
			}
			place.Object[place.Name] = value
		}
	}

	body, _ := json.Marshal(object)
	if c.API != api.GRPC || m == tolerated.Login {
		return api.Answer{Status: http.StatusOK, Body: string(body)}
	}
	return api.Answer{Type: readers[m].payloadType, Body: string(body)}
}

// row is one trial of the measurements, for one version.
type row struct {
	client  Client
	result  tolerated.SDK
	message tolerated.Message
	path    string
	form    tolerated.Form
}

func rowsOf(c Client, result tolerated.SDK) (rows []row) {
	for _, m := range slices.Sorted(maps.Keys(result.Messages)) {
		for _, path := range slices.Sorted(maps.Keys(result.Messages[m])) {
			p := result.Messages[m][path]

			forms := p.Changes()
			switch {
			case m == tolerated.MissingConfig && !c.NeedsNotFound:
				continue
			case m == tolerated.Unasked:
				forms = []tolerated.Form{tolerated.Present}
			case path == tolerated.Status:
				forms = slices.DeleteFunc(p.OtherValues(), func(f tolerated.Form) bool { return f == "=200" }) // the body is a content then
			}

			for _, form := range forms {
				rows = append(rows, row{c, result, m, path, form})
			}
		}
	}
	return rows
}

func (r row) fault() *match.Fault {
	if r.message == tolerated.Unasked {
		return r.client.sdk.judgeUnasked(r.path)
	}

	a := unchanged(r.client, r.result, r.message)
	a.Body, _ = tolerated.Change(a.Body, r.path, r.form)
	if r.path == tolerated.Status {
		a.Status, _ = strconv.Atoi(strings.TrimPrefix(string(r.form), "="))
	}
	return readers[r.message].read(r.client, a)
}

// TestCellsFollowTheMeasurements also shows that no rule about values contradicts what the SDKs have done.
func TestCellsFollowTheMeasurements(t *testing.T) {
	var rows []row
	for _, c := range append([]Client{Java3}, Clients...) {
		for _, result := range tolerated.Measured() {
			for _, version := range c.sdk.versionsIn(result, false) {
				one := c
				one.sdk = sdk{language: result.Language, major: version}
				rows = append(rows, rowsOf(one, result)...)
			}
		}
	}

	for _, r := range testenv.Some(t, rows, 300) {
		fault := r.fault()
		if isTolerated := r.result.Messages[r.message][r.path].Tolerates(r.form); isTolerated != (fault == nil) {
			t.Errorf("%s %s, %s, %s %s: tolerated is %t, found the fault %+v", r.client.ID, r.client.sdk.major, r.message, r.path, r.form, isTolerated, fault)
		}
	}
}

func TestEachClientHasItsMeasurements(t *testing.T) {
	for _, c := range append([]Client{Java3}, Clients...) {
		if isMeasured := len(c.sdk.versionsFor("listen")) > 0; isMeasured == (c.ID == "csharp") {
			t.Errorf("%s: expected measurements of all clients but C#, found %v", c.ID, c.sdk.versionsFor("listen"))
		}

		for _, result := range tolerated.Measured() {
			has := func(m tolerated.Message) bool { return result.Messages[m] != nil }
			isRight := has(tolerated.LastList) == c.SeesEmptyLists && has(tolerated.Query) == (c.Query != "") && has(tolerated.Login) == (c.Logins != nil)
			if versions := c.sdk.versionsIn(result, false); len(versions) > 0 && !isRight {
				t.Errorf("%s: expected that %v do what table.go says, found %v", c.ID, versions, slices.Sorted(maps.Keys(result.Messages)))
			}
		}
	}
}

func TestFaultNamesVersionsAndValue(t *testing.T) {
	for _, c := range []struct {
		body, found string
		versions    []string
	}{
		{`{"resultCode":200,"serviceInfo":{"cacheMillis":1.0e4}}`, `"cacheMillis":1.0e4`, []string{"2.3.5", "2.3.6"}},
		{`{"resultCode":200,"success":false}`, `"success":false`, []string{"2.3.6"}},
	} {
		fault := golang.AcceptSubscription(api.Answer{Type: Subscribed, Body: c.body})
		if fault == nil || fault.Found != c.found || !slices.Equal(fault.Versions, c.versions) {
			t.Errorf("%s: expected %s for %v, found %+v", c.body, c.found, c.versions, fault)
		}
	}
}

// The trials change one property at a time, and to one value of each form.
func TestFaultsBetweenTheTrials(t *testing.T) {
	discovers := func(inList, inInstance string) *match.Fault {
		body := `{"resultCode":200,"serviceInfo":{` + inList + `"name":"s","hosts":[{` + inInstance + `"ip":"127.0.0.1","port":80,"metadata":{"a":"b c"}}]}}`
		return java2.Discovers(api.Answer{Type: Subscribed, Body: body}, testService, testAddress)
	}
	refusedCheck := api.Answer{Type: HealthChecked, Body: `{"resultCode":500,"errorCode":500}`}

	for name, c := range map[string]struct {
		fault  *match.Fault
		breaks bool
	}{
		"an empty text for a number":    {discovers(`"lastRefTime":"",`, ""), false},
		"a date for a number":           {discovers(`"lastRefTime":"2024-01-01 12:00:00",`, ""), true},
		"a word for a boolean":          {discovers("", `"ephemeral":"yes",`), true},
		"a boolean with a capital":      {discovers("", `"ephemeral":"True",`), false},
		"a word that is never read":     {discovers(`"valid":"yes",`, ""), false},
		"healthy as a number":           {discovers("", `"healthy":1,`), false},
		"unhealthy as a number":         {discovers("", `"healthy":0,`), true},
		"disabled as a text":            {discovers("", `"enabled":"false",`), true},
		"a weight as a text":            {discovers("", `"weight":"1.0",`), false},
		"no weight as a text":           {discovers("", `"weight":"0.0",`), true},
		"a publication with a capital":  {go1.Accept(api.Answer{Status: http.StatusOK, Body: "True"}, Published), false},
		"a publication with a word":     {go1.Accept(api.Answer{Status: http.StatusOK, Body: "ok"}, Published), true},
		"a refused health check in Go":  {golang.Accept(refusedCheck, HealthChecked), true},
		"that refusal, unread, in Rust": {rust.Accept(refusedCheck, HealthChecked), false},
	} {
		if (c.fault != nil) != c.breaks {
			t.Errorf("%s: expected a fault: %t, found %+v", name, c.breaks, c.fault)
		}
	}
}
