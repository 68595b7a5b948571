package restore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ErrUnreadServices is the cause of an error of RewriteServices before its first write.
var ErrUnreadServices = errors.New("no service was written")

// RewriteServices writes each service of a node of Nacos 1.x that has settings, with the values that the node shows. Such a write also
// has the settings of the clusters of that service. It returns the number of the services that it has written.
//
// Each service is written twice. A starting node of 2.0 loads its stored services while it replays the Raft log. If the log is faster,
// the first write creates the service there, and only an update converts settings.
// Source: nacos 2.0.4 ServiceManager.onChange; seen on all nodes of one upgrade from 1.4.8.
func RewriteServices(ctx context.Context, node *fixtures.Target, o Options) (written int, err error) {
	found, err := capture.Take(ctx, []*fixtures.Target{node}, capture.Options{Rate: o.Rate, OnlyServices: true, Progress: o.Progress})
	if err != nil {
		return 0, err
	}
	for _, u := range found.Unread() {
		if snapshot.Hides(u) {
			return 0, fmt.Errorf("expected %s to show all services, but could not read %s; %w",
				node.HTTP, snapshot.DescribeUnread(u), ErrUnreadServices)
		}
	}

	hasSettings := map[snapshot.Key]bool{}
	for key := range found.Items() {
		if isSetting(key) {
			hasSettings[key.Owner()] = true
		}
	}

	lacksSettings := func(s seed.Service) bool { return !hasSettings[snapshot.ServiceKey(snapshot.Service, s, "")] }
	services := slices.DeleteFunc(found.Services, lacksSettings)

	c := client.New(node, o.Rate)
	defer c.Close()
	for _, s := range slices.Repeat(services, 2) {
		settings := settingsOf(s)
		if selector, isSet := settings["selector"]; isSet { // 1.x decodes this parameter twice
			settings["selector"] = strings.NewReplacer("%", "%25", "+", "%2B").Replace(selector)
		}

		answer := c.Send(ctx, api.V1.UpdateService(snapshot.IDOfService(s), settings))
		if !answer.Acknowledged() {
			key := snapshot.ServiceKey(snapshot.Service, s, "")
			return 0, fmt.Errorf("expected %s to accept the settings of %s: %w", node.HTTP, key, client.AnswerError{Answer: answer})
		}
	}
	return len(services), nil
}
