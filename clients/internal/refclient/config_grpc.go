package refclient

import (
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// resyncInterval is the time after which the client compares all checksums again, in case a notification was lost.
const resyncInterval = 3 * time.Minute

// grpcConfig listens on a gRPC connection. It compares its checksums with the server after each notification, and on each new
// connection.
type grpcConfig struct {
	*config
	link  *link
	fuzzy *fuzzyWatches
}

func newGRPCConfig(c *config) *grpcConfig {
	g := &grpcConfig{config: c}
	g.link = &link{core: c.core, module: wire.ModuleConfig, onPush: g.onPush, doubt: newSignal()}
	redo := newRedo(g.link)
	g.fuzzy = &fuzzyWatches{redo: redo, dispatcher: c.dispatcher}
	g.link.onConnect = func() {
		redo.connected.raise()
		if !c.defects.DoesNotListenAgain {
			c.changed.raise()
		}
	}
	c.tasks.Go(g.link.run)
	c.tasks.Go(redo.run)
	return g
}

func (g *grpcConfig) onPush(m wire.StreamMessage) bool {
	if m.Type != "ConfigChangeNotifyRequest" {
		return g.fuzzy.onPush(m)
	}
	if !g.defects.IgnoresNotification {
		g.changed.raise()
	}
	return true
}

func (g *grpcConfig) version() *api.Version { return api.GRPC }

func (g *grpcConfig) send(r api.Request) (api.Answer, error) { return g.link.send(r) }

func (g *grpcConfig) awaitChanges(known []api.KnownConfig) ([]api.Config, error) {
	if len(known) > 0 {
		answer, err := g.send(api.Listen(true, known...))
		if changed := answer.ChangedConfigs(); err != nil || len(changed) > 0 {
			return changed, err
		}
		if g.defects.LosesNotificationDuringListen {
			g.changed.clear()
		}
	}
	interval := resyncInterval
	switch {
	case g.defects.NeverResyncs:
		interval = never
	case g.habits.ComparesOften:
		interval = 5 * time.Second
	}
	g.changed.wait(g.ctx, interval)
	return nil, nil
}

func (g *grpcConfig) forget(c api.Config) {
	_, _ = g.send(api.Listen(false, api.KnownConfig{Config: c})) // if it fails, the server only sends notifications in vain
}
