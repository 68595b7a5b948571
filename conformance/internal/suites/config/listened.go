package config

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const listenedStep = "listened"

// readListened reads what the only listener of a configuration listens to. The address comes from the list of listeners, because
// a proxy or a tunnel can change it.
func readListened(s *client.Session, config api.Config, listeners api.Answer) {
	if listeners.Status != http.StatusOK {
		return
	}
	r := s.API.ListListened(firstListener(listeners), config.Namespace)
	// A server answers with an empty list when many such reads arrive at once.
	s.AwaitVisible(func() bool {
		a := s.SendHiding(listenedStep, r, keepingOnly(config))
		return a.Status != http.StatusOK || strings.Contains(a.Body, config.DataID)
	})
}

// firstListener returns an address from a list of listeners, or that of this machine if the list is empty.
func firstListener(a api.Answer) string {
	for _, property := range []string{"listenersStatus", "lisentersGroupkeyStatus"} { // v1 misspells it
		if byAddress, _ := a.Content()[property].(map[string]any); len(byAddress) > 0 {
			return slices.Sorted(maps.Keys(byAddress))[0]
		}
	}
	return "127.0.0.1"
}

// groupKey matches the name of a configuration in a list of what an address listens to: "orders.yaml+DEFAULT_GROUP":.
var groupKey = regexp.MustCompile(`"[^"]+\+[^"]+"\s*:`)

// keepingOnly hides the configurations of other applications on this machine.
func keepingOnly(own api.Config) func(*wire.HTTPExchange) {
	return func(x *wire.HTTPExchange) {
		x.Body = groupKey.ReplaceAllStringFunc(x.Body, func(key string) string {
			if strings.Contains(key, own.DataID) {
				return key
			}
			return `"other":`
		})
	}
}

func verifyListened(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(published("publish", first))
	g.Expect(h).To(match.HaveLastResponse("listeners").WithStatus(http.StatusOK))
	suites.RequireRecorded(h, listenedStep)
	g.Expect(h).To(match.HaveLastResponse(listenedStep).Satisfying("the configuration of the listener", func(a match.Answer) bool {
		return a.Status == http.StatusOK && strings.Contains(a.Body, configOf(h).DataID)
	}))
}
