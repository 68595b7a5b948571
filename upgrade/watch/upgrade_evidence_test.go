package watch_test

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/jsonpart"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// badUpgrade differs from a good upgrade in one way.
type badUpgrade struct {
	// servers describes the old servers. Its script is the good upgrade, by default to 2.5.
	servers upgradeCase
	// script replaces the good upgrade, and shows changes the answers after it. Either may be nil.
	script func(*site)
	shows  func(*http.Request, *reply)
	// namesOneNode gives the run only the first node.
	namesOneNode bool
}

func badUpgrades() map[string]badUpgrade {
	single := upgradeCase{from: "2.2"}
	withLogin := upgradeCase{from: "2.2", login: true}
	ofGroup := regexp.MustCompile(`("naming_service_metadata":\{[^{}]*"leader":)"[^"]*"`)

	return map[string]badUpgrade{
		"a Raft group has no leader": {
			servers: single, shows: func(_ *http.Request, a *reply) { a.body = ofGroup.ReplaceAllString(a.body, `$1""`) },
		},
		"a Raft group has no leader at one node": {
			servers: upgradeCase{from: "2.2", nodes: 3}, shows: func(_ *http.Request, a *reply) {
				if found := ofGroup.FindAllStringSubmatchIndex(a.body, -1); len(found) == 3 {
					a.body = a.body[:found[2][3]] + `""` + a.body[found[2][1]:]
				}
			},
		},
		"the login is lost": {
			servers: withLogin, script: func(s *site) { s.upgrade("2.5", refserver.WithAuthentication(refserver.Authentication{})) },
		},
		"anybody reads configurations": {
			servers: withLogin, shows: func(r *http.Request, a *reply) {
				if r.URL.Query().Get("dataId") == "nacos-tck-anonymous" && a.status == http.StatusForbidden {
					*a = reply{status: http.StatusNotFound, body: "config data not exist"}
				}
			},
		},
		"a node has another secret": {
			servers: upgradeCase{from: "2.2", login: true, nodes: 3}, script: lastNodeOf25Has(withTokens(otherSecret)),
		},
		"the server is not upgraded": {servers: single, script: func(s *site) { s.upgrade("2.2") }},
		"a node that was not named is not upgraded": {
			servers: upgradeCase{from: "2.2", nodes: 3}, namesOneNode: true, script: func(s *site) {
				s.replace(0, time.Second, refserver.WithLine("2.5"))
				s.replace(1, time.Second, refserver.WithLine("2.5"))
			},
		},
		"a node stays in 1.x mode": {
			servers: upgradeCase{from: "1.4", nodes: 3, script: func(s *site) { s.upgrade("2.0") }},
			shows: func(r *http.Request, a *reply) {
				if strings.HasPrefix(r.Host, "127.0.0.3") {
					a.body = strings.Replace(a.body, `"upgraded":true`, `"upgraded":false`, 1)
				}
			},
		},
		"the readiness probe fails": {
			servers: single, shows: func(r *http.Request, a *reply) {
				if strings.HasSuffix(r.URL.Path, "/readiness") && a.status == http.StatusOK {
					*a = reply{status: http.StatusInternalServerError, body: "naming is not ready"}
				}
			},
		},
		"a configuration is lost": {servers: single, script: upgradeAnd("DELETE /v1/cs/configs?dataId=db.yaml&group=DEFAULT_GROUP&tenant=prod")},
		"a beta is lost":          {servers: single, script: upgradeAnd("DELETE " + appConfig + "&beta=true")},
		"an instance is lost":     {servers: single, script: upgradeAnd("DELETE " + ordersInstance + "127.9.0.2")},
		"an instance is enabled":  {servers: single, script: upgradeAnd("PUT " + ordersInstance + "127.9.0.2&enabled=true")},
		"a permission is lost":    {servers: single, script: upgradeAnd("DELETE /v1/auth/permissions?role=dev&resource=prod:*:*&action=r")},
		"a switch is reset":       {servers: single, script: upgradeAnd("PUT /v1/ns/operator/switches?entry=pushCacheMillis&value=10000")},
		"a configuration is back": {servers: single, script: upgradeAnd(publishNew), shows: olderBy(72 * time.Hour)},
	}
}

// TestMissingEvidenceNeverPassesABadUpgrade finds the reads whose answers tell a bad upgrade from a good one. It then repeats the bad
// upgrade once for each way in which such an answer, a part of it, or one of its properties can be missing.
func TestMissingEvidenceNeverPassesABadUpgrade(t *testing.T) {
	testenv.Long(t)
	for name, bad := range testenv.SomeNamed(t, badUpgrades(), 3) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			good := bad
			good.script = nil
			good.shows = nil

			goodRun, goodAnswers := good.run(t, omission{})
			badRun, badAnswers := bad.run(t, omission{})
			if goodRun.Exit != reports.ExitExpected || badRun.Exit != reports.ExitFailed {
				t.Fatalf("expected the exit codes 0 and 1 without omissions, found:\n%s\n%s", console(goodRun), console(badRun))
			}

			omissions := omissionsIn(badAnswers, goodAnswers)
			t.Logf("%d omissions", len(omissions))
			for _, o := range testenv.Some(t, omissions, 3) {
				if run, _ := bad.run(t, o); run.Exit == reports.ExitExpected {
					t.Errorf("expected another exit code than 0 with %s in the answers to %s", o.name, o.reads)
				}
			}
		})
	}
}

// answers has the different answers to each kind of read.
type answers map[string]map[string]reply

// run returns the answers that the run has got after the step, before the omission.
func (b badUpgrade) run(t *testing.T, o omission) (*reports.Run, answers) {
	var isAfterStep atomic.Bool
	var mu sync.Mutex
	seen := answers{}

	change := func(r *http.Request, a *reply) {
		if !isAfterStep.Load() {
			return
		}
		if b.shows != nil {
			b.shows(r, a)
		}

		read := kindOfRead(r)
		mu.Lock()
		if seen[read] == nil {
			seen[read] = map[string]reply{}
		}
		seen[read][fmt.Sprint(a.status, " ", volatile.ReplaceAllString(a.body, ""))] = *a
		mu.Unlock()

		if slices.Contains(o.reads, read) {
			o.apply(a)
		}
	}

	c := b.servers
	script := c.script
	if script == nil {
		script = upgradeAnd()
	}
	if b.script != nil {
		script = b.script
	}

	c.before = func(s *site) {
		s.behindGateway(change)
		if b.namesOneNode {
			s.named = s.nodes[:1]
		}
	}
	c.script = func(s *site) {
		script(s)
		isAfterStep.Store(true)
	}
	return c.run(t), seen
}

// volatile matches what differs between any two runs: times, tokens, ids and terms.
var volatile = regexp.MustCompile(`\d{10,}|\d{4}-\d\d-\d\dT[\d:.]+|"(accessToken|checksum|term|id|failAccessCnt)":"?[^,}]*`)

// kindOfRead tells requests apart by their route, by the names of their parameters, and by whether they are anonymous.
func kindOfRead(r *http.Request) string {
	query := r.URL.Query()
	for _, name := range []string{"pageNo", "pageSize", "tenant", "namespaceId"} {
		query.Del(name)
	}

	read := r.Method + " " + r.URL.Path + "?" + strings.Join(slices.Sorted(maps.Keys(query)), "&")
	if strings.Contains(r.URL.RawQuery, "nacos-tck-anonymous") {
		read += " (anonymous)"
	}
	return read
}

// omission takes something out of all answers to some kinds of reads.
type omission struct {
	name  string
	reads []string
	apply func(*reply)
}

// omissionsIn returns the omissions for each read with other answers than after the good upgrade, and for all these reads at once.
func omissionsIn(bad, good answers) (all []omission) {
	var telling []string
	for _, read := range slices.Sorted(maps.Keys(bad)) {
		if slices.Equal(slices.Sorted(maps.Keys(bad[read])), slices.Sorted(maps.Keys(good[read]))) {
			continue
		}
		telling = append(telling, read)
		all = append(all, omissionsOfAnswer(good, read)...)

		paths := map[string]bool{}
		for _, a := range bad[read] {
			for _, path := range jsonpart.All(a.body) {
				paths[path] = true
			}
		}
		for _, path := range slices.Sorted(maps.Keys(paths)) {
			all = append(all, omission{name: "no " + path, reads: []string{read}, apply: func(a *reply) { a.body = jsonpart.Without(a.body, path) }})
		}
	}

	if len(telling) > 1 {
		all = append(all, omissionsOfAnswer(good, telling...)...)
	}
	return all
}

// omissionsOfAnswer leaves out a status that the good upgrade answers too, because that would be other evidence and not less.
func omissionsOfAnswer(good answers, reads ...string) (all []omission) {
	for _, status := range []int{0, http.StatusNotFound, http.StatusForbidden, http.StatusInternalServerError} {
		hasStatus := func(a reply) bool { return a.status == status }
		if slices.ContainsFunc(reads, func(read string) bool { return slices.ContainsFunc(slices.Collect(maps.Values(good[read])), hasStatus) }) {
			continue
		}
		all = append(all, omission{name: fmt.Sprint("only the status ", status), reads: reads, apply: func(a *reply) { *a = reply{status: status} }})
	}
	return append(all, omission{name: "an empty object", reads: reads, apply: func(a *reply) { a.body = "{}" }})
}

func TestRaftGroupsThatAreNoLongerShownDoNotPass(t *testing.T) {
	testenv.Repetitive(t)
	for name, c := range map[string]struct {
		nodes int
		group string
	}{
		"the group of the instances": {1, "naming_persistent_service_v2"},
		"a group for metadata":       {3, "naming_service_metadata"},
		"the group of the storage":   {3, "nacos_config"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			lost := badUpgrade{servers: upgradeCase{from: "2.2", nodes: c.nodes}, shows: func(_ *http.Request, a *reply) {
				a.body = strings.ReplaceAll(a.body, `"`+c.group+`"`, `"other"`)
			}}
			run, _ := lost.run(t, omission{})
			expectVerdict(t, run, "raft-groups", reports.Inconclusive, "unread")
		})
	}
}

func TestASingleServerMayLoseTheReportOfOneGroupInAnUpgrade(t *testing.T) {
	testenv.Repetitive(t)
	busy := badUpgrade{servers: upgradeCase{from: "2.2"}, shows: func(_ *http.Request, a *reply) {
		a.body = strings.ReplaceAll(a.body, `"naming_service_metadata"`, `"other"`)
	}}

	if run, _ := busy.run(t, omission{}); run.Exit != reports.ExitExpected {
		t.Errorf("expected a pass, found:\n%s", console(run))
	}
}
