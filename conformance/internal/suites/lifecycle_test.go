package suites_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/suitestest"
	"github.com/nacos-tck/nacos-tck/reports"
)

func view(addresses ...string) string {
	hosts := []string{}
	for _, a := range addresses {
		ip, port, _ := strings.Cut(a, ":")
		hosts = append(hosts, fmt.Sprintf(`{"ip":%q,"port":%s,"healthy":true,"weight":1.0,"metadata":{}}`, ip, port))
	}
	return `{"hosts":[` + strings.Join(hosts, ",") + `]}`
}

const (
	one   = "127.0.0.1:8080"
	other = "127.0.0.2:8080"
)

func TestLifecycleChecks(t *testing.T) {
	left := func() suitestest.Recording {
		return suitestest.Recording{}.Value("instance", one).Value("other", other).
			Reads("list", 0.25, 0, 1, view(one, other)).Response("before", 1, 200, view(one, other)).Response("deregister", 1.5, 200, "ok")
	}
	for name, test := range map[string]struct {
		check   string
		history suitestest.Recording
		want    string
	}{
		"visible after the lag":      {"deregistration-visible.v1", left().Reads("list", 0.25, 1.6, 2, view(one, other)).Reads("list", 0.25, 2, 11, view(other)), ""},
		"visible at once":            {"deregistration-visible.v1", left().Reads("list", 0.25, 1.6, 11, view(other)), ""},
		"visible too late":           {"deregistration-visible.v1", left().Reads("list", 0.25, 1.6, 5, view(one, other)).Reads("list", 0.25, 5, 11, view(other)), "too-late"},
		"never":                      {"deregistration-visible.v1", left().Reads("list", 0.25, 1.6, 11, view(one, other)), "never"},
		"final":                      {"deregistration-final.v1", left().Reads("list", 0.25, 1.6, 2, view(one, other)).Reads("list", 0.25, 2, 12, view(other)), ""},
		"comes back":                 {"deregistration-final.v1", left().Reads("list", 0.25, 1.6, 8, view(other)).Reads("list", 0.25, 8, 12, view(one, other)), "gone"},
		"takes the other along":      {"deregistration-final.v1", left().Reads("list", 0.25, 1.6, 12, view()), "gone"},
		"spares the other":           {"deregistration-spares-others.v1", left().Reads("list", 0.25, 1.6, 12, view(other)), ""},
		"takes it along for a while": {"deregistration-spares-others.v1", left().Reads("list", 0.25, 1.6, 4, view(other)).Reads("list", 0.25, 4, 5, view()).Reads("list", 0.25, 5, 12, view(other)), "gone"},
		"answered":                   {"deregistration-answer.v1", left(), ""},
		"answered for nothing":       {"deregistration-answer.v1", suitestest.Recording{}.Value("instance", one).Value("other", other).Response("before", 1, 200, "ok").Response("deregister", 1.5, 200, "ok"), "wrong-body"},
		"refused":                    {"deregistration-answer.v1", append(left()[:len(left())-1], suitestest.Recording{}.Response("deregister", 1.5, 404, "no")...), "wrong-status"},
		"silent client removed":      {"silent-client-removed.grpc", expired(27), ""},
		"removed before it was due":  {"silent-client-removed.grpc", expired(12), "too-early"},
		"removed much later":         {"silent-client-removed.grpc", expired(37), "too-late"},
		"empty service cleaned":      {"empty-service-cleaned.never-used", cleaned(61), ""},
		"at the last moment":         {"empty-service-cleaned.never-used", cleaned(120), ""},
		"cleaned while young":        {"empty-service-cleaned.never-used", cleaned(59), "too-early"},
		"not cleaned":                {"empty-service-cleaned.never-used", cleaned(999), "never"},
		"two hosts of one address":   {"publishers-stand-apart.grpc", suitestest.Recording{}.Value("instance", one).Response("new.both", 1, 200, view(one, one)), ""},
		"merged into one":            {"publishers-stand-apart.grpc", suitestest.Recording{}.Value("instance", one).Response("new.both", 1, 200, view(one)), "missing"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := suitestest.Evaluate(t, "naming.lifecycle."+test.check, test.history); got != test.want {
				t.Errorf("expected %q, found %q", test.want, got)
			}
		})
	}
}

// expired is the recording of a client that falls silent and is removed so many seconds later.
func expired(gone float64) suitestest.Recording {
	return suitestest.Recording{}.Value("instance", one).Reads("list", 0.25, 0, 1, view(one)).
		Add(reports.KindMark, "a.silent", 1, nil).Reads("list", 0.25, 1.1, 1+gone, view(one)).Reads("list", 0.25, 1+gone, 1+gone+1, view())
}

// cleaned is the recording of a service that is created and so many seconds later is not listed any more.
func cleaned(gone float64) suitestest.Recording {
	h := suitestest.Recording{}.Value("service", "s").Response("create", 0, 200, "ok")
	for at := 2.0; at <= 122.5; at++ {
		names := `{"count":1,"doms":["s"]}`
		if at >= gone {
			names = `{"count":0,"doms":[]}`
		}
		h = h.Sample("services", at, names)
	}
	return h
}
