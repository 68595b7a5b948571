package baseline

import (
	"archive/zip"
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// example has three values for the $ in a body. A mask hides the change from old to hidden, and still shows the change to shown.
type example struct {
	body, old, hidden, shown string

	reader Reader
	rules  Rules
	status int
	// respond makes a response that is more than its body.
	respond func(value string) (body string, header map[string]string)
	// isAlwaysOn is true if the table cannot turn the mask off.
	isAlwaysOn bool
}

func (e example) agreesWith(value string) bool {
	f := New()
	f.Rules = cmp.Or(e.rules, f.Rules)
	f.Unordered["hashed data"] = true

	read := func(value string) Attempt {
		var header map[string]string
		body := strings.ReplaceAll(cmp.Or(e.body, "$"), "$", value)
		if e.respond != nil {
			body, header = e.respond(body)
		}

		e.reader.For = f
		e.reader.Names = strings.NewReplacer("0badcafe", "{id}", "0ddba11", "{id}")
		answer, _ := e.reader.Read(api.Answer{Status: cmp.Or(e.status, http.StatusOK), Body: body}, header)
		return Attempt{Answer: answer}
	}
	return f.Agree(read(e.old), read(value))
}

func withHeader(name string) (string, map[string]string) { return "", map[string]string{name: "1"} }

// asArchive takes "name=content".
func asArchive(file string) (string, map[string]string) {
	name, content, _ := strings.Cut(file, "=")
	var body strings.Builder
	archive := zip.NewWriter(&body)
	w, _ := archive.Create(name)
	w.Write([]byte(content))
	archive.Close()
	return body.String(), nil
}

// withClock takes the hours by which the clock of the server and a stored time are ahead.
func withClock(hours string) (string, map[string]string) {
	var server, stored time.Duration
	fmt.Sscan(hours, &server, &stored)
	body := fmt.Sprintf(`{"dataId":"{id}","createTime":%d}`, time.Now().Add(stored*time.Hour).UnixMilli())
	return body, dated(server * time.Hour)
}

func dated(lead time.Duration) map[string]string {
	return map[string]string{"Date": time.Now().Add(lead).UTC().Format(http.TimeFormat)}
}

func examplesOfMasks() map[string]example {
	now := time.Now()
	at := func(milliseconds int64) string { return fmt.Sprint(now.UnixMilli() + milliseconds) }
	server, shared := Reader{IsAboutServer: true}, Reader{ShowsOthers: true}
	page := Reader{Route: "list-users.v1", IsPage: true}

	// A masked figure still shows its type, a masked part the rest of its text, and a masked order the entries.
	figure := func(name string, r Reader) example {
		return example{body: `{"` + name + `":$}`, old: "1", hidden: "2", shown: `"1"`, reader: r}
	}
	part := func(old, hidden string) example {
		return example{old: "a " + old, hidden: "a " + hidden, shown: "b " + old}
	}
	order := func(r Reader, rules Rules) example {
		return example{old: `["a","b"]`, hidden: `["b","a"]`, shown: `["a","c"]`, reader: r, rules: rules}
	}

	return map[string]example{
		"random-names":  {old: "tck-0badcafe", hidden: "tck-0ddba11", shown: "tck-other", isAlwaysOn: true},
		otherHeaders:    {old: "Via", hidden: "Server", shown: "Config-Type", respond: withHeader},
		"number-format": {body: `{"rule":"{\"a\":$}"}`, old: "1.0", hidden: "1", shown: "1.5"},

		entriesOfOthers:         {body: `[{"dataId":"$"}]`, old: "a", hidden: "b", shown: "{id}", reader: shared},
		filesOfOthers:           {old: "a=1", hidden: "b=2", shown: "{id}=1", reader: shared, respond: asArchive},
		"connections-of-others": {old: `{}`, hidden: `{"1767141234567_10.0.0.1_5000":1}`, shown: `{"a1":1}`, reader: server},
		"namespaces-of-others":  {body: `{"services":{$}}`, hidden: `"a":["b"]`, shown: `"a":["{id}"]`, reader: shared},
		"usages": {
			body: `{"shared":{"usage":$,"group":"{id}"}`, old: `1},"usage":1`, hidden: `2},"usage":1`, shown: `1},"usage":2`,
		},
		"totals": figure("totalCount", shared),

		"version-and-database":      figure("version", server),
		"server-ports":              figure("server_port", server),
		"connection-properties":     figure("remotePort", Reader{}),
		"subscriber-port":           {body: `{"ip":"10.0.0.1","port":$}`, old: "1", hidden: "2", shown: "null"},
		"metrics":                   figure("serviceCount", Reader{Route: "get-metrics.v1"}),
		"load":                      figure("avg", Reader{Route: "get-load.v2"}),
		missingFigures:              {body: `{"cpu":$}`, old: "0.5", hidden: `"NaN"`, shown: `"0.5"`, reader: Reader{Route: "get-metrics.v1"}},
		"checksums-and-request-ids": figure("checksum", Reader{}),

		"server-times":         {body: `{"a":` + at(0) + `,"b":$}`, old: at(-9000), hidden: at(9000), shown: "0", reader: server},
		"times":                {body: `{"a":` + at(0) + `,"b":$}`, old: at(2000), hidden: at(9000), shown: at(-2000)},
		otherTimeUnits:         {body: `{"lastRefTime":$}`, old: at(0) + "000001", hidden: at(9000) + "000002", shown: at(0)},
		closeTimes:             {body: `{"a":` + at(0) + `,"b":$}`, old: at(0), hidden: at(499), shown: at(500)},
		serverClock:            {old: "0 0", hidden: "8 8", shown: "0 8", respond: withClock, isAlwaysOn: true},
		"zone-of-default-time": {body: `{"a":"2010-05-$:00.000+00:00"}`, old: "05T00:00", hidden: "04T16:00", shown: "06T00:00"},
		"times-of-nodes": {
			body: `{"a":` + at(0) + `,"b":$}`, old: at(-9000), hidden: at(9000), shown: "0", reader: Reader{IsAcrossNodes: true},
		},
		"ids-of-nodes":   figure("tokenTtl", Reader{IsAcrossNodes: true}),
		answersOfOneNode: {old: "1", hidden: "1", shown: "2", isAlwaysOn: true}, // see TestOnlySomeReadsAreOfOneNode
		"row-ids":        figure("id", Reader{}),

		"token-lifetime": {body: `{"tokenTtl":$}`, old: "7200", hidden: "7181", shown: "18000", reader: Reader{HasOtherSettings: true}},
		"secrets":        {body: `{"accessToken":"$"}`, old: "a", hidden: "b", shown: ""},
		"own-user":       {body: `{"createUser":"$"}`, old: "{user}", hidden: "admin", shown: "guest", reader: Reader{User: "admin"}},

		"secrets-in-errors":    {body: "no jdbc:mysql://db/$", old: "n?password=a", hidden: "n?password=b", shown: "m?password=a", status: 500},
		"figures-in-sentences": {old: "services: 1", hidden: "services: 2", shown: "clients: 1", reader: server},
		"tokens-in-texts":      part("eyJ1.a.b", "eyJ2.c.d"),
		"connections-in-texts": part("1767141234567_10.0.0.1_5000", "1767141234568_10.0.0.1_61"),
		"uuids":                part("0a1b2c3d-1111-2222-3333-0a1b2c3d4e5f", "1a1b2c3d-1111-2222-3333-0a1b2c3d4e5f"),
		"dates-in-texts":       part("Fri Jan 01 10:00:00 UTC 2027", "Sat Jan 02 18:00:01 CST 2027"),
		"long-numbers":         part("1767141234567", "1767141234568"),
		"parameter-conditions": part("Parameter conditions v1 OR v2 not met", "Parameter conditions v2 OR v1 not met"),
		"object-identities":    part("Service@1a2b3c4d (conn=1)", "Service@2b3c4d (conn=2)"),
		"hosts":                {old: "10.0.0.1:8848", hidden: "127.0.0.1:80", shown: "127.1.0.1:8848"},
		"class-loader":         part("loader org.springframework.boot.loader.LaunchedURLClassLoader @1a2b3c4d", "loader 'app'"),
		"time-of-answer":       {body: `{"timestamp":$}`, old: `"{time, unchanged}"`, hidden: `"{time, later than before}"`, shown: `"{time, earlier than before}"`},
		"restored-status":      {body: `{"overriddenServerStatus":$}`, old: "null", hidden: `""`, shown: `"UP"`},

		"parameter-conditions-without-digits": {
			body: "Parameter conditions $", old: "a OR b not met for c", hidden: "b OR a not met for c", shown: "a OR b not met for d", status: 400,
		},

		"order-about-server":                    order(server, Rules{}),
		"order-with-other-settings":             order(Reader{HasOtherSettings: true}, Rules{}),
		"order-in-life-cycles":                  order(Reader{IgnoresOrder: true}, Rules{}),
		"order-of-accounts-and-namespaces":      order(Reader{Route: "list-roles.v3"}, Rules{}),
		"order-of-found-services":               order(Reader{Route: "search-services.v1"}, CurrentRules("2.2", true)),
		"order-of-all-configs":                  order(Reader{Route: "list-configs.v3"}, CurrentRules("3.2", true)),
		"order-of-searches":                     order(Reader{Route: "search-configs.v3"}, CurrentRules("3.2.0", true)),
		"order-of-searches-by-tags":             order(Reader{Route: "search-configs.v3", HasTagFilter: true}, CurrentRules("3.2", true)),
		"order-of-searches-in-external-storage": order(Reader{Route: "search-contents.v3"}, CurrentRules("3.2", false)),
		learnedOrder:                            order(Reader{Route: "hashed"}, Rules{}),

		timesOfOneItem: {body: `{"a":` + at(0) + `,"b":$}`, old: at(0), hidden: at(900), shown: "0", reader: Reader{IsUnrecorded: true}},
		"own-user-as-author": {
			body: `{"owner":"$","text":"srcUser: \"$\""}`, old: "{user}", hidden: "admin", shown: "guest", reader: Reader{User: "admin", IsUnrecorded: true},
		},
		"digests-of-prompts":  {old: strings.Repeat("a1", 16), hidden: strings.Repeat("b2", 16), shown: "a1", reader: Reader{Route: "query-prompt.grpc"}},
		"order-of-registries": order(Reader{Route: "list-agents.v3"}, Rules{}),

		exportIndex:           {body: ".meta.yml=$", old: "a{id} b{id}", hidden: "b{id} a{id}", shown: "a{id}", respond: asArchive},
		"order-of-long-polls": {old: "a%01b%01", hidden: "b%01a%01", shown: "a%01", isAlwaysOn: true},
		"order-of-same-keys":  {old: `[{"w":1},{"w":2}]`, hidden: `[{"w":2},{"w":1}]`, shown: `[{"w":1},{"w":1}]`, isAlwaysOn: true},
		partialPages:          {body: `{"totalCount":3,"pageItems":[$]}`, old: "1", hidden: "2", shown: "1,2", reader: page},
		allPages:              {body: `{"totalCount":1,"pageItems":[$]}`, old: "1", hidden: "2", shown: "", reader: page, rules: Rules{Edition: edition1}},
	}
}

// TestWhatEachMaskHidesAndStillShows changes the table, so it must not run in parallel.
func TestWhatEachMaskHidesAndStillShows(t *testing.T) {
	table := masks
	examples := examplesOfMasks()
	NewWithT(t).Expect(examples).To(HaveLen(len(table)))

	for i, row := range table {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(row.reason).To(HaveSuffix("."))
			g.Expect(row.releases).NotTo(BeEmpty())

			e := examples[row.name]
			g.Expect(e.agreesWith(e.hidden)).To(BeTrue(), "hidden")
			g.Expect(e.agreesWith(e.shown)).To(BeFalse(), "shown")

			masks = slices.Concat(table[:i], table[i+1:])
			defer func() { masks = table }()
			g.Expect(e.agreesWith(e.hidden)).To(Equal(e.isAlwaysOn), "hidden without the row")
		})
	}
}

func TestTheOwnDataOfAnUnrecordedRouteCountsWhateverItsNames(t *testing.T) {
	for _, body := range []string{`{"members":[{"username":"alice","role":$}]}`, `{"usage":$}`} {
		own := example{body: body, old: "1", reader: Reader{IsUnrecorded: true}}
		NewWithT(t).Expect(own.agreesWith("2")).To(BeFalse(), body)

		shared := example{body: body, old: "1", reader: Reader{IsUnrecorded: true, ShowsOthers: true}}
		NewWithT(t).Expect(shared.agreesWith("2")).To(BeTrue(), body)
	}
}

func TestTheResponseTimesOfHealthChecksDifferOnlyAcrossNodes(t *testing.T) {
	for _, isAcrossNodes := range []bool{true, false} {
		e := example{body: `{"checkRTNormalized":$}`, old: "2417", reader: Reader{IsAcrossNodes: isAcrossNodes}}
		NewWithT(t).Expect(e.agreesWith("3980")).To(Equal(isAcrossNodes))
	}
}

func TestOnlySomeReadsAreOfOneNode(t *testing.T) {
	g := NewWithT(t)
	g.Expect(IsOfOneNode("get-client.v2")).To(BeTrue())
	g.Expect(IsOfOneNode("list-subscribers.v1")).To(BeFalse())
}
