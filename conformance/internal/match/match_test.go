package match_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
)

const instance = "127.0.0.9:8080"

// recording is a hand-written history of one instance.
type recording []reports.Event

func newRecording() *recording {
	s := recording{}
	return s.add(reports.KindFact, "instance", 0, instance)
}

func (s *recording) add(kind reports.Kind, name string, at float64, data any) *recording {
	b, _ := json.Marshal(data)
	moment := time.Duration(at * float64(time.Second))
	*s = append(*s, reports.Event{
		Timeline: "t", Seq: len(*s), Kind: kind, Name: name, Sent: moment, Received: moment + 10*time.Millisecond, Data: b,
	})
	return s
}

func (s *recording) step(name string, at float64, status int, body string) *recording {
	return s.add(reports.KindRequest, name, at, map[string]any{"status": status, "body": body, "requestBody": ""})
}

// slow adds a step whose answer comes long after it.
func (s *recording) slow(name string, from, to float64) *recording {
	s.step(name, from, 200, "ok")
	(*s)[len(*s)-1].Received = time.Duration(to * float64(time.Second))
	return s
}

func (s *recording) sample(at float64, body string) *recording {
	return s.add(reports.KindSample, "list", at, map[string]any{"status": 200, "body": body, "requestBody": ""})
}

// samples adds a read every half second that shows the instance as said.
func (s *recording) samples(from, to float64, state string) *recording {
	for at := from; at < to; at += 0.5 {
		s.sample(at, view(state))
	}
	return s
}

func view(state string) string {
	switch state {
	case "absent":
		return `{"hosts":[]}`
	case "unknown":
		return `ok`
	}
	return fmt.Sprintf(`{"hosts":[{"ip":"127.0.0.9","port":8080,"healthy":%t,"weight":1.0,"metadata":{}}]}`, state == "healthy")
}

func (s *recording) history() engine.History { return engine.NewHistory(engine.Window{}, *s...) }

func code(t *testing.T, m types.GomegaMatcher, h engine.History) string {
	t.Helper()
	matched, err := m.Match(h)
	if err != nil {
		t.Fatal(err)
	}
	if matched {
		return ""
	}
	message := m.FailureMessage(h)
	for i, r := range message {
		if r == ':' {
			return message[:i]
		}
	}
	t.Fatalf("expected a reason code and a colon, found %q", message)
	return ""
}

func TestTransitions(t *testing.T) {
	window := engine.Window{After: 15 * time.Second, Until: 20 * time.Second}
	base := func() *recording { return newRecording().step("beat", 1, 200, "ok") }
	for name, test := range map[string]struct {
		history *recording
		matcher types.GomegaMatcher
		want    string
	}{
		"in its window":        {base().samples(1.5, 17, "healthy").samples(17, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window), ""},
		"too early":            {base().samples(1.5, 10, "healthy").samples(10, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window), match.TooEarly},
		"just too early":       {base().samples(1.5, 15.5, "healthy").samples(15.5, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window), match.TooEarly},
		"at the lower bound":   {base().samples(1.5, 16, "healthy").samples(16, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window), ""},
		"within the grace":     {base().samples(1.5, 22, "healthy").samples(22, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window), ""},
		"too late":             {base().samples(1.5, 23, "healthy").samples(23, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window), match.TooLate},
		"never":                {base().samples(1.5, 40, "healthy"), match.TurnUnhealthy().Since("beat").Within(window), match.Never},
		"not observed":         {base().samples(1.5, 10, "healthy"), match.TurnUnhealthy().Since("beat").Within(window), match.Unobserved},
		"removed, not flipped": {base().samples(1.5, 17, "healthy").samples(17, 40, "absent"), match.TurnUnhealthy().Since("beat").Within(window), match.Never},
		"no step":              {newRecording().samples(1.5, 40, "healthy"), match.TurnUnhealthy().Since("beat").Within(window), match.Missing},
		"nothing readable":     {base().samples(1.5, 40, "unknown"), match.TurnUnhealthy().Since("beat").Within(window), match.NoAnswer},
		"unreadable reads do not count": {base().samples(1.5, 15, "healthy").samples(15, 16.5, "unknown").samples(16.5, 40, "unhealthy"),
			match.TurnUnhealthy().Since("beat").Within(window), ""},
		"disappears":              {base().samples(1.5, 18, "unhealthy").samples(18, 40, "absent"), match.Disappear().Since("beat").Within(window), ""},
		"never there, never gone": {base().samples(1.5, 40, "absent"), match.Disappear().Since("beat").Within(window), match.Missing},
		"gone at once, there before": {newRecording().samples(0.1, 0.9, "healthy").step("beat", 1, 200, "ok").samples(1.5, 40, "absent"),
			match.Disappear().Since("beat").Within(engine.Window{Until: time.Second}), ""},
		"gone before, gone after": {newRecording().samples(0.1, 0.9, "absent").step("beat", 1, 200, "ok").samples(1.5, 40, "absent"),
			match.Disappear().Since("beat").Within(engine.Window{Until: time.Second}), match.Missing},
		"a window that opens at once": {newRecording().step("beat", 1, 200, "ok").samples(1.01, 3, "healthy"),
			match.Appear().Since("beat").Within(engine.Window{Until: time.Second}), ""},
		"appears":       {base().samples(1.5, 17, "absent").samples(17, 40, "healthy"), match.Appear().Since("beat").Within(window), ""},
		"turns healthy": {base().samples(1.5, 17, "unhealthy").samples(17, 40, "healthy"), match.TurnHealthy().Since("beat").Within(window), ""},
		"after enough messages": {base().add(reports.KindPush, "a.push", 2, nil).samples(2.5, 17, "unhealthy").samples(17, 40, "healthy"),
			match.TurnHealthy().Since("beat").Within(window).Following("a.push", 1, 1), ""},
		"after too few messages": {base().samples(1.5, 17, "unhealthy").samples(17, 40, "healthy"),
			match.TurnHealthy().Since("beat").Within(window).Following("a.push", 1, 1), match.TooEarly},
		"after too many messages": {base().add(reports.KindPush, "a.push", 2, nil).add(reports.KindPush, "a.push", 3, nil).samples(3.5, 17, "unhealthy").samples(17, 40, "healthy"),
			match.TurnHealthy().Since("beat").Within(window).Following("a.push", 1, 1), match.TooLate},
		"another series is not read": {base().samples(1.5, 17, "healthy").samples(17, 40, "unhealthy"), match.TurnUnhealthy().In("other").Since("beat").Within(window), match.NoAnswer},
		"the last step of the name counts": {base().samples(1.5, 12, "healthy").step("beat", 12, 200, "ok").samples(12.5, 20, "healthy").samples(20, 50, "unhealthy"),
			match.TurnUnhealthy().Since("beat").Within(window), match.TooEarly},
	} {
		t.Run(name, func(t *testing.T) {
			if got := code(t, test.matcher, test.history.history()); got != test.want {
				t.Errorf("expected %q, found %q: %s", test.want, got, test.matcher.FailureMessage(nil))
			}
		})
	}
}

func TestMessageShowsAllStates(t *testing.T) {
	history := newRecording().step("beat", 1, 200, "ok").samples(1.5, 13, "healthy").samples(13, 40, "absent").history()
	matcher := match.TurnUnhealthy().Since("beat").Within(engine.Window{Until: 20 * time.Second})
	const want = `was healthy until 11.49 s, then absent until 38.49 s after "beat", expected that it turns unhealthy within 21.00 s`
	if matched, _ := matcher.Match(history); matched || !strings.Contains(matcher.FailureMessage(history), want) {
		t.Errorf("expected a message with %s, found %s", want, matcher.FailureMessage(history))
	}
}

func TestLasting(t *testing.T) {
	base := func() *recording { return newRecording().step("register", 1, 200, "ok") }
	for name, test := range map[string]struct {
		history *recording
		matcher types.GomegaMatcher
		want    string
	}{
		"to the end of the recording":  {base().samples(1.5, 40, "healthy"), match.StayHealthy().Since("register"), ""},
		"until a moment":               {base().samples(1.5, 16, "healthy").samples(16, 40, "unhealthy"), match.StayHealthy().Since("register").Until(15 * time.Second), ""},
		"ends before that moment":      {base().samples(1.5, 14, "healthy").samples(14, 40, "unhealthy"), match.StayHealthy().Since("register").Until(15 * time.Second), match.Gone},
		"unhealthy is listed":          {base().samples(1.5, 40, "unhealthy"), match.StayListed().Since("register"), ""},
		"absent is not listed":         {base().samples(1.5, 40, "absent"), match.StayListed().Since("register"), match.Gone},
		"absent":                       {base().samples(1.5, 40, "absent"), match.StayAbsent().Since("register"), ""},
		"comes back":                   {base().samples(1.5, 10, "absent").samples(10, 40, "healthy"), match.StayAbsent().Since("register"), match.Gone},
		"a late view is passed over":   {base().samples(1.5, 2, "absent").samples(2, 40, "healthy"), match.StayListed().Since("register").From(time.Second), ""},
		"no read is no proof":          {base(), match.StayAbsent().Since("register"), match.NoAnswer},
		"an unreadable view, no proof": {base().samples(1.5, 40, "unknown"), match.StayAbsent().Since("register"), match.NoAnswer},
		"a slow step, all reads agree": {newRecording().slow("register", 1, 3).samples(3.1, 8, "healthy"),
			match.StayHealthy().Since("register").From(time.Second).Until(2 * time.Second), ""},
		"a slow step, a change": {newRecording().slow("register", 1, 3).samples(3.1, 4.6, "unhealthy").samples(4.6, 8, "healthy"),
			match.StayHealthy().Since("register").From(time.Second).Until(2 * time.Second), match.NoAnswer},
		"a recording that ends earlier": {base().samples(1.5, 8, "healthy"), match.StayHealthy().Since("register").Until(15 * time.Second), match.Unobserved},
	} {
		t.Run(name, func(t *testing.T) {
			if got := code(t, test.matcher, test.history.history()); got != test.want {
				t.Errorf("expected %q, found %q: %s", test.want, got, test.matcher.FailureMessage(nil))
			}
		})
	}
}

func TestAnswering(t *testing.T) {
	h := newRecording().
		step("beat", 1, 200, `{"clientBeatInterval":5000,"code":10200,"lightBeatEnabled":true}`).
		step("refused", 2, 400, "Param 'ip' is required.").
		step("list", 3, 200, view("healthy")).
		step("enveloped", 4, 200, `{"code":0,"message":"success","data":`+view("unhealthy")+`}`).
		add(reports.KindFact, "service", 0, "s1").
		step("names", 3, 200, `{"count":2,"doms":["s1","s2"]}`).
		step("others", 3, 200, `{"code":0,"data":{"count":1,"services":["s2"]}}`).
		add(reports.KindRequest, "dead", 5, map[string]any{"status": 0, "body": "", "err": "connection refused", "requestBody": ""}).
		add(reports.KindRequest, "grpc", 6, map[string]any{"type": "X", "responseType": "ErrorResponse", "body": `{"errorCode":301}`, "requestBody": ""}).
		history()
	for name, test := range map[string]struct {
		matcher types.GomegaMatcher
		want    string
	}{
		"code":                {match.HaveResponse("beat").WithProperty("code", 10200), ""},
		"wrong code":          {match.HaveResponse("beat").WithProperty("code", 20404), match.WrongCode},
		"status and text":     {match.HaveResponse("refused").WithStatus(400).WithText("Param 'ip' is required.\r\n"), ""},
		"wrong status":        {match.HaveResponse("refused").WithStatus(500), match.WrongStatus},
		"wrong text":          {match.HaveResponse("refused").WithText("no"), match.WrongBody},
		"part of the text":    {match.HaveResponse("refused").Containing("'ip'"), ""},
		"another part":        {match.HaveResponse("refused").Containing("'port'"), match.WrongBody},
		"no answer":           {match.HaveResponse("dead"), match.NoAnswer},
		"no such step":        {match.HaveResponse("nothing"), match.Missing},
		"grpc":                {match.HaveResponse("grpc").WithType("ErrorResponse").WithProperty("errorCode", 301), ""},
		"wrong type":          {match.HaveResponse("grpc").WithType("InstanceResponse"), match.WrongType},
		"absent property":     {match.HaveResponse("grpc").WithProperty("message", nil), ""},
		"present property":    {match.HaveResponse("beat").WithProperty("code", nil), match.WrongCode},
		"only the instance":   {match.HaveResponse("list").ShowingOnly(h, "instance"), ""},
		"through an envelope": {match.HaveResponse("enveloped").ShowingOnly(h, "instance"), ""},
		"none":                {match.HaveResponse("list").ShowingOnly(h), match.Unexpected},
		"twice":               {match.HaveResponse("list").ShowingOnly(h, "instance", "instance"), match.Missing},
		"no view":             {match.HaveResponse("beat").ShowingOnly(h), match.WrongBody},
		"a property of it":    {match.HaveResponse("list").Showing(h, "instance", "weight 1", func(x match.Host) bool { return x.Weight == 1 }), ""},
		"another value":       {match.HaveResponse("list").Showing(h, "instance", "weight 2", func(x match.Host) bool { return x.Weight == 2 }), match.WrongBody},
		"a name":              {match.HaveResponse("names").Naming(h, "service"), ""},
		"no such name":        {match.HaveResponse("others").Naming(h, "service"), match.Missing},
		"not the name":        {match.HaveResponse("others").NotNaming(h, "service"), ""},
		"a name too many":     {match.HaveResponse("names").NotNaming(h, "service"), match.Unexpected},
		"no names at all":     {match.HaveResponse("beat").NotNaming(h, "service"), match.WrongBody},
		"any test":            {match.HaveResponse("beat").Satisfying("three keys", func(a match.Answer) bool { return len(a.JSON()) == 3 }), ""},
	} {
		t.Run(name, func(t *testing.T) {
			if got := code(t, test.matcher, h); got != test.want {
				t.Errorf("expected %q, found %q: %s", test.want, got, test.matcher.FailureMessage(nil))
			}
		})
	}
}

func TestArrivals(t *testing.T) {
	window := engine.Window{After: 0, Until: 600 * time.Millisecond}
	push := func(s *recording, at float64, state string) *recording {
		return s.add(reports.KindPush, "a.push", at, map[string]any{"type": "NotifySubscriberRequest", "body": `{"serviceInfo":` + view(state) + `}`})
	}
	shows := func(a match.Answer) bool { _, found := a.Host(instance); return found }
	for name, test := range map[string]struct {
		history *recording
		matcher types.GomegaMatcher
		want    string
	}{
		"in time":              {push(newRecording().step("register", 1, 200, "ok"), 1.55, "healthy"), match.ReceiveMessage("a.push").Since("register").Within(window), ""},
		"too late":             {push(newRecording().step("register", 1, 200, "ok"), 3, "healthy"), match.ReceiveMessage("a.push").Since("register").Within(window), match.TooLate},
		"never":                {newRecording().step("register", 1, 200, "ok"), match.ReceiveMessage("a.push").Since("register").Within(window), match.Never},
		"not this one":         {push(newRecording().step("register", 1, 200, "ok"), 1.5, "absent"), match.ReceiveMessage("a.push").Where("with the instance", shows).Since("register").Within(window), match.Never},
		"earlier ones":         {push(newRecording(), 0.5, "healthy").step("register", 1, 200, "ok"), match.ReceiveMessage("a.push").Since("register").Within(window), match.Never},
		"silence":              {newRecording().step("bye", 1, 200, "ok").sample(5, view("absent")), match.ReceiveNoMessage("a.push", "bye"), ""},
		"broken silence":       {push(newRecording().step("bye", 1, 200, "ok"), 3, "healthy").sample(5, view("absent")), match.ReceiveNoMessage("a.push", "bye"), match.Unexpected},
		"silence until a step": {push(newRecording().step("bye", 1, 200, "ok").step("hello", 2, 200, "ok"), 3, "healthy"), match.ReceiveNoMessage("a.push", "bye", "hello"), ""},
		"no silence until it":  {push(newRecording().step("bye", 1, 200, "ok"), 1.5, "healthy").step("hello", 2, 200, "ok"), match.ReceiveNoMessage("a.push", "bye", "hello"), match.Unexpected},
		"the recording ends":   {newRecording().step("bye", 1, 200, "ok"), match.ReceiveNoMessage("a.push", "bye"), match.Unobserved},
	} {
		t.Run(name, func(t *testing.T) {
			if got := code(t, test.matcher, test.history.history()); got != test.want {
				t.Errorf("expected %q, found %q: %s", test.want, got, test.matcher.FailureMessage(nil))
			}
		})
	}
}
