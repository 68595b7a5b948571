package refclient

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// pollHold is how long the server is asked to hold a long poll. The client waits half as long again.
const pollHold = javaclient.LongPoll

// httpConfig listens with long polls.
type httpConfig struct{ *config }

func (h httpConfig) version() *api.Version { return api.V1 }

func (h httpConfig) send(r api.Request) (api.Answer, error) {
	return h.sendHTTP(h.ctx, r, requestTimeout)
}

func (h httpConfig) awaitChanges(known []api.KnownConfig) ([]api.Config, error) {
	if len(known) == 0 {
		h.changed.wait(h.ctx, pollHold)
		return nil, nil
	}
	if h.habits.PollsConfigurations {
		return h.awaitNextRead(), nil
	}

	limit := pollHold + pollHold/2
	if h.defects.AbortsLongPoll {
		limit = pollHold / 2
	}

	request := api.LongPoll(pollHold, known...)
	if !h.defects.PollsWithoutTenant {
		request = request.With("tenant", h.settings.Namespace) // servers check the permission by it
	}

	// Other listeners need another poll.
	ctx, cancel := context.WithCancel(h.ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer cancel()
		h.changed.wait(ctx, never)
	}()
	answer, err := h.sendHTTP(ctx, request, limit)
	interrupted := ctx.Err() != nil
	cancel()
	<-ended

	// The server also names a configuration that the client has not read yet, which is no notification.
	hasChanged := func(k api.KnownConfig) bool {
		return k.MD5 != "" && slices.ContainsFunc(answer.ChangedConfigs(), func(c api.Config) bool { return c.DataID == k.DataID })
	}

	switch {
	case interrupted:
		return nil, nil
	case err != nil:
		return nil, err
	case h.defects.IgnoresNotification && slices.ContainsFunc(known, hasChanged):
		<-h.ctx.Done()
	}
	return answer.ChangedConfigs(), nil
}

// awaitNextRead takes all configurations as changed after a pause.
func (h httpConfig) awaitNextRead() (all []api.Config) {
	poll.Sleep(h.ctx, 3*time.Second)
	for _, known := range h.known() {
		all = append(all, known.Config)
	}
	return all
}

// forget begins a poll without the configuration.
func (h httpConfig) forget(api.Config) { h.changed.raise() }
