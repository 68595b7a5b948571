package watch_test

import (
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const publishNew = "POST /v1/cs/configs?dataId=new&group=G&content=x"

var (
	timeOfItem     = regexp.MustCompile(`("(?:modifyTime|createTime)":)(\d+)`)
	timeOfRevision = regexp.MustCompile(`("lastModifiedTime":")([^"]+)`)
)

func isHistory(r *http.Request) bool { return strings.Contains(r.URL.Path, "/history") }

// olderBy moves the times of the configuration "new" and of its history back.
func olderBy(age time.Duration) func(*http.Request, *reply) {
	return func(r *http.Request, a *reply) {
		if r.URL.Query().Get("dataId") == "new" {
			moveTimes(a, -age)
		}
	}
}

func moveTimes(a *reply, by time.Duration) {
	a.body = timeOfItem.ReplaceAllStringFunc(a.body, func(property string) string {
		parts := timeOfItem.FindStringSubmatch(property)
		millis, _ := strconv.ParseInt(parts[2], 10, 64) // the pattern has only digits
		return parts[1] + strconv.FormatInt(millis+by.Milliseconds(), 10)
	})
	a.body = timeOfRevision.ReplaceAllStringFunc(a.body, func(property string) string {
		parts := timeOfRevision.FindStringSubmatch(property)
		for _, layout := range []string{"2006-01-02T15:04:05.000-07:00", "2006-01-02T15:04:05.000-0700"} {
			if at, err := time.Parse(layout, parts[2]); err == nil {
				return parts[1] + at.Add(by).In(time.FixedZone("", 8*60*60)).Format(layout)
			}
		}
		return property
	})
}

func TestANewConfigurationMustNotBeOlderThanTheRun(t *testing.T) {
	testenv.Repetitive(t)
	type change = func(*http.Request, *reply)
	withoutHistory := func(r *http.Request, a *reply) {
		if isHistory(r) {
			*a = reply{status: http.StatusForbidden}
		}
	}
	expiredHistory := func(r *http.Request, a *reply) {
		if isHistory(r) {
			a.body = `{"totalCount":0,"pageItems":[]}`
		}
	}
	withoutTimes := func(_ *http.Request, a *reply) { a.body = timeOfItem.ReplaceAllString(a.body, `${1}0`) }
	databaseBehind := func(r *http.Request, a *reply) {
		if !isHistory(r) {
			olderBy(8*time.Hour)(r, a)
		}
	}
	withoutClock := func(_ *http.Request, a *reply) {
		a.header.Set("Date", "")
		a.body = strings.ReplaceAll(a.body, "lastRefTime", "other")
	}
	skewed := func(by time.Duration) []refserver.Option {
		return []refserver.Option{refserver.WithClock(func() time.Time { return time.Now().Add(by) })}
	}
	publishBeta := func(s *site) {
		s.upgrade("2.5")
		s.send(0, api.V1.Publish(api.Config{DataID: "new"}, api.Publication{Content: "beta", BetaIPs: "127.9.9.9"}).HTTPRequest)
	}
	const withRelease = "configs: [{dataId: new, content: x}]"

	cases := map[string]struct {
		upgradeCase
		changes []change
		verdict reports.Verdict
	}{
		"published meanwhile":            {verdict: reports.Pass},
		"the servers are hours behind":   {upgradeCase: upgradeCase{servers: skewed(-5 * time.Hour)}, verdict: reports.Pass},
		"the database has another zone":  {changes: []change{databaseBehind}, verdict: reports.Pass},
		"only its time shows it":         {changes: []change{withoutHistory}, verdict: reports.Pass},
		"a beta is published meanwhile":  {upgradeCase: upgradeCase{data: withRelease, script: publishBeta}, verdict: reports.Pass},
		"a minute older":                 {changes: []change{olderBy(2 * time.Minute)}, verdict: reports.Fail},
		"older, at servers hours ahead":  {upgradeCase{servers: skewed(5 * time.Hour)}, []change{olderBy(6 * time.Hour)}, reports.Fail},
		"only its history shows its age": {changes: []change{olderBy(time.Hour), withoutTimes}, verdict: reports.Fail},
		"its history has expired":        {changes: []change{olderBy(time.Hour), expiredHistory}, verdict: reports.Fail},
		"days older, without a history":  {changes: []change{olderBy(72 * time.Hour), withoutHistory}, verdict: reports.Fail},
		"an old beta":                    {upgradeCase{data: withRelease, script: publishBeta}, []change{olderBy(time.Hour)}, reports.Fail},
		"old, or in another zone":        {changes: []change{databaseBehind, withoutHistory}, verdict: reports.Inconclusive},
		"neither times nor history":      {changes: []change{withoutTimes, withoutHistory}, verdict: reports.Inconclusive},
		"no clock":                       {changes: []change{withoutClock}, verdict: reports.Inconclusive},
		"a beta without a history":       {upgradeCase{data: withRelease, script: publishBeta}, []change{withoutHistory}, reports.Inconclusive},
		"published on Nacos 3":           {upgradeCase: upgradeCase{from: "2.5", login: true, script: upgradeTo3AndPublish}, verdict: reports.Pass},
		"older on Nacos 3":               {upgradeCase{from: "2.5", login: true, script: upgradeTo3AndPublish}, []change{olderBy(time.Hour)}, reports.Fail},
	}

	codes := map[reports.Verdict]string{reports.Fail: "changed", reports.Inconclusive: "unread"}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if c.script == nil {
				c.script = upgradeAnd(publishNew)
			}
			c.before = func(s *site) {
				s.behindGateway(func(r *http.Request, a *reply) {
					for _, change := range c.changes {
						change(r, a)
					}
				})
			}

			run := c.run(t)
			expectVerdict(t, run, "own-data", c.verdict, codes[c.verdict])
			if c.verdict == reports.Fail && !strings.Contains(inOneLine(run), "it is new, but older than this run") {
				t.Error(console(run))
			}
		})
	}
}

func upgradeTo3AndPublish(s *site) {
	s.upgrade("3.0")
	time.Sleep(20 * time.Second) // until the server knows its users
	if a := s.send(0, api.V3.PublishConfig(api.Config{DataID: "new"}, "x").HTTPRequest); !a.Acknowledged() {
		s.t.Errorf("the publication fails: %+v", a)
	}
}
