package refclient

import (
	"cmp"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// retryPause is the pause after listening or reading has failed.
const retryPause = javaclient.Penalty

// configTransport is what differs between gRPC and HTTP in a configuration client.
type configTransport interface {
	version() *api.Version
	send(r api.Request) (api.Answer, error)
	// awaitChanges tells the server which contents the client has, and returns the configurations whose content is another one. It
	// returns none when it is time to tell the server again, or when config.changed is raised.
	awaitChanges(known []api.KnownConfig) ([]api.Config, error)
	// forget tells the server that the client no longer listens to a configuration.
	forget(c api.Config)
}

// config is a configuration client.
type config struct {
	*core
	transport  configTransport
	dispatcher *dispatcher
	// changed is raised when the server must be told again what the client listens to.
	changed signal

	mu      sync.Mutex
	entries map[api.Config]*entry
	// lastRemoval is for a defect.
	lastRemoval time.Time
}

// entry is a configuration with listeners.
type entry struct {
	// content is that of the server, "" if the configuration does not exist. failover replaces it if it is not empty.
	content, failover string
	listeners         map[string]*configListener
	// hadFailover is for a defect.
	hadFailover bool
}

type configListener struct {
	callback func(content string)
	// told is the content that the application knows.
	told string
}

func newConfig(c *core, overHTTP bool) *config {
	client := &config{core: c, dispatcher: c.startDispatcher(), changed: newSignal(), entries: map[api.Config]*entry{}}
	if overHTTP {
		client.transport = httpConfig{client}
	} else {
		client.transport = newGRPCConfig(client)
	}
	c.every(failoverInterval, client.readFailoverFiles)
	c.tasks.Go(client.watch)
	return client
}

// key returns the configuration with a name in the namespace of the client.
func (c *config) key(group, dataID string) api.Config {
	return api.Config{Namespace: c.settings.Namespace, Group: cmp.Or(group, api.DefaultGroup), DataID: dataID}
}

func (c *config) snapshot(key api.Config) file { return c.file(snapshotFile, key.Group, key.DataID) }

func (c *config) failover(key api.Config) file {
	return c.file(configFailoverFile, key.Group, key.DataID)
}

// get reads a configuration: from its failover file, or else from the server, or else from its snapshot.
func (c *config) get(key api.Config) (string, error) {
	if content := c.failover(key).read(); content != "" && !c.defects.IgnoresFailoverFile {
		return content, nil
	}
	if content := c.snapshot(key).read(); content != "" && c.defects.PrefersSnapshot {
		return content, nil
	}
	content, err := c.fetch(key)
	if err == nil && content == "" && c.habits.ReportsMissingAsError {
		return "", errors.New("the configuration does not exist")
	}
	if c.defects.TakesZeroAsEmpty && content == "0" {
		content = ""
	}
	if c.defects.TrimsContent {
		content = strings.TrimSpace(content)
	}
	if err == nil || codeOf(err) == http.StatusForbidden && !c.defects.HidesRefusal {
		return content, err
	}
	if content := c.snapshot(key).read(); content != "" && !c.defects.IgnoresSnapshot {
		return content, nil
	}
	return "", err
}

// fetch reads a configuration from the server, and renews its snapshot.
func (c *config) fetch(key api.Config) (string, error) {
	version := c.transport.version()
	answer, err := c.transport.send(version.GetConfig(key))
	served := version.ServedConfig(answer, nil)
	if err != nil && !served.NotFound {
		if c.defects.DropsSnapshotAfterError && codeOf(err) >= http.StatusInternalServerError {
			c.snapshot(key).write("")
		}
		return "", err
	}
	if !served.NotFound || !c.defects.KeepsSnapshotOfDeleted {
		c.snapshot(key).write(served.Content)
	}
	return served.Content, nil
}

func (c *config) publish(key api.Config, p api.Publication) error {
	return c.write(c.transport.version().Publish(key, p))
}

func (c *config) remove(key api.Config) error {
	return c.write(c.transport.version().DeleteConfig(key))
}

func (c *config) write(r api.Request) error {
	answer, err := c.transport.send(r)
	switch {
	case c.defects.HidesFailedWrite:
		return nil
	case err == nil && !answer.Acknowledged():
		return errors.New("the server has answered " + answer.Body)
	}
	return err
}

// listen adds a listener. It is called when the content differs from the one that the client has last read.
func (c *config) listen(key api.Config, name string, callback func(string)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.defects.losesListener(c.lastRemoval) {
		return
	}

	e := c.entries[key]
	if e == nil {
		e = &entry{content: c.snapshot(key).read(), listeners: map[string]*configListener{}}
		c.entries[key] = e
		c.changed.raise()
	} else if c.defects.KeepsOneListener {
		return
	}
	e.listeners[name] = &configListener{callback: callback, told: cmp.Or(e.failover, e.content)}
}

func (c *config) unlisten(key api.Config, name string) {
	c.mu.Lock()
	e := c.entries[key]
	if e != nil && !c.defects.CallsRemovedListener {
		delete(e.listeners, name)
	}
	last := e != nil && (len(e.listeners) == 0 || c.defects.UnsubscribesWithFirstListener) && !c.defects.NeverUnsubscribes
	if last {
		delete(c.entries, key)
		c.lastRemoval = time.Now()
	}
	c.mu.Unlock()
	if last {
		c.transport.forget(key)
	}
}

// watch reads the configurations that change, until the client is closed.
func (c *config) watch() {
	for c.ctx.Err() == nil {
		changed, err := c.transport.awaitChanges(c.known())
		for _, other := range changed {
			// Servers have several names for the default namespace, so the key is made again.
			err = errors.Join(err, c.refresh(c.key(other.Group, other.DataID)))
		}
		switch {
		case err != nil && len(changed) > 0 && c.defects.GivesUpFailedRead:
			<-c.ctx.Done()
		case err != nil && c.defects.FloodsAfterError:
			poll.Sleep(c.ctx, busyPause/2)
		case err != nil && c.defects.RetriesWithoutPause:
			poll.Sleep(c.ctx, busyPause)
		case len(changed) > 0 && c.defects.NormalizesLineEnds: // the server reports a change each time
			poll.Sleep(c.ctx, 5*busyPause)
		case err != nil:
			poll.Sleep(c.ctx, retryPause)
		}
	}
}

// known returns the configurations that have listeners, with the checksums of their contents.
func (c *config) known() (known []api.KnownConfig) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.changed.clear() // the result covers it
	for key, e := range c.entries {
		content := e.content
		if c.defects.NormalizesLineEnds {
			content = strings.ReplaceAll(content, "\r\n", "\n")
		}
		known = append(known, api.KnownConfig{Config: key, MD5: api.MD5(content)})
	}
	return known
}

// refresh reads a configuration that has changed, and tells its listeners.
func (c *config) refresh(key api.Config) error {
	if c.defects.SavesOnlyReads {
		defer c.snapshot(key).write(c.snapshot(key).read())
	}

	content, err := c.fetch(key)
	if err != nil && !c.defects.TakesErrorAsDeletion {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if e := c.entries[key]; e != nil {
		e.content = content
		c.notify(e)
	}
	return err
}

// notify calls the listeners that know another content. The caller holds c.mu.
func (c *config) notify(e *entry) {
	content := cmp.Or(e.failover, e.content)
	if content == "" && c.defects.HidesDeletion {
		return
	}
	for _, l := range e.listeners {
		if l.told != content {
			l.told = content
			c.dispatcher.add(func() { l.callback(content) })
		}
	}
}

func (c *config) readFailoverFiles() {
	if c.defects.HidesFailoverFileFromListeners {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for key, e := range c.entries {
		e.failover = c.failover(key).read()
		if e.hadFailover && c.defects.TellsFailoverFileOnce {
			e.failover = ""
		}
		e.hadFailover = e.hadFailover || e.failover != ""

		c.notify(e)
	}
}
