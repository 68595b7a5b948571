package refclient

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// Adapter makes clients and calls them as the commands of nacos-tck say.
type Adapter struct {
	// HTTP chooses heartbeats, pushes over UDP and long polls in place of gRPC.
	HTTP    bool
	Defects Defects
	Habits  Habits
	// Lacks has the operations that are answered with "unsupported", although Hello may declare them.
	Lacks []adapter.Capability
}

// errUnsupported is the error for an operation that a client does not have.
var errUnsupported = errors.New("unsupported")

// process is one run of an adapter.
type process struct {
	Adapter
	network *memnet.Network
	ctx     context.Context
	crash   func()
	started time.Time
	tasks   sync.WaitGroup
	// output takes the messages. It is a channel, because writing can wait.
	output chan adapter.Message
	// usedArguments has the values of Command.Arguments so far.
	usedArguments sync.Map
	// closing counts the closes that are running, for a defect.
	closing atomic.Int32

	mu      sync.Mutex
	clients map[string]*client
}

// client is a naming client or a configuration client.
type client struct {
	*core
	naming *naming
	config *config
}

// Serve speaks the protocol of adapters until in or ctx ends. It returns when all clients have stopped.
func (a Adapter) Serve(ctx context.Context, env adapter.Environment, in io.Reader, out io.Writer) error {
	ctx, cancel := context.WithCancel(ctx)
	p := &process{Adapter: a, network: env.Network, ctx: ctx, started: time.Now(), output: make(chan adapter.Message), clients: map[string]*client{}}
	p.crash = func() {
		cancel()
		if pipe, canClose := in.(io.Closer); canClose {
			pipe.Close()
		}
	}
	defer p.tasks.Wait()
	defer cancel()
	p.tasks.Go(func() { p.writeMessages(out) })
	p.write(adapter.Message{Type: adapter.TypeHello, Hello: a.Hello()})

	commands := json.NewDecoder(in)
	for {
		var command adapter.Command
		switch err := commands.Decode(&command); {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return fmt.Errorf("read a command: %w", err)
		case command.Op == adapter.OpExit:
			return p.exit(command)
		}
		p.tasks.Go(func() { p.answer(command) })
	}
}

// exit is the end of the program of an application. The tasks of clients do not hold it up.
func (p *process) exit(command adapter.Command) error {
	p.write(adapter.Message{Type: adapter.TypeAnswer, ID: command.ID})

	switch {
	case p.Defects.CrashesAtExit:
		return errors.New("exit status 134")
	case p.Defects.OutlivesClose, p.Defects.OutlivesProgram && command.ClientsOpen:
		<-p.ctx.Done()
	}
	return nil
}

// Hello describes the client.
func (a Adapter) Hello() adapter.Hello {
	capabilities := []adapter.Capability{
		adapter.Naming, adapter.Config, adapter.Persistent, adapter.Clusters, adapter.Selection, adapter.Picking, adapter.EmptyProtection,
		adapter.DiskCache, adapter.NamingFailover, adapter.CompareAndSwap, adapter.Snapshot, adapter.ConfigFailover, adapter.AddressServer,
		adapter.Login, adapter.ThrowingListener, adapter.ProcessorTime, adapter.KeptArguments, adapter.AddressForms, adapter.Exiting,
	}
	switch {
	case a.HTTP && a.Habits.PollsOnly:
		capabilities = append(capabilities, adapter.HTTP)
	case a.HTTP:
		capabilities = append(capabilities, adapter.HTTP, adapter.UDP)
	default:
		capabilities = append(capabilities, adapter.GRPC, adapter.Batch, adapter.FuzzyWatching)
	}
	return adapter.Hello{Protocol: adapter.Version, SDK: "refclient", Version: "1", Capabilities: capabilities}
}

func (p *process) write(m adapter.Message) {
	select {
	case p.output <- m:
	case <-p.ctx.Done():
	}
}

func (p *process) writeMessages(out io.Writer) {
	for {
		select {
		case m := <-p.output:
			line, _ := json.Marshal(m) // texts and numbers always encode
			fmt.Fprintf(out, "%s%s\n", adapter.Marker, line)
		case <-p.ctx.Done():
			return
		}
	}
}

func (p *process) answer(command adapter.Command) {
	m, err := p.execute(command)
	m.Type = adapter.TypeAnswer
	m.ID = command.ID
	switch {
	case errors.Is(err, errUnsupported):
		m.Unsupported = true
	case err != nil:
		m.Error = err.Error()
		m.Code = codeOf(err)
	}
	p.write(m)
}

func (p *process) execute(command adapter.Command) (adapter.Message, error) {
	p.mu.Lock()
	c := p.clients[command.Client]
	p.mu.Unlock()

	kind := command.Kind
	if c != nil {
		kind = c.settings.Kind
	}

	switch {
	case slices.Contains(p.Lacks, command.Needs(kind)):
		return adapter.Message{}, errUnsupported
	case command.Op == adapter.OpCreate:
		return adapter.Message{}, p.create(command)
	case command.Op == adapter.OpCPUTime:
		return adapter.Message{Millis: p.processorTime()}, nil
	case c == nil:
		return adapter.Message{}, errUnsupported
	case command.Op == adapter.OpClose:
		p.crashIfClosesOverlap()
		return adapter.Message{}, c.close()
	case c.naming != nil:
		return p.executeNaming(c.naming, command)
	}
	return p.executeConfig(c.config, command)
}

// processorTime returns milliseconds. In virtual time, work takes none, and a busy loop all that has passed.
func (p *process) processorTime() float64 {
	p.mu.Lock()
	defer p.mu.Unlock()

	spins := p.Defects.SpinsWhenIdle
	for _, c := range p.clients {
		spins = spins || (p.Defects.SpinsAfterError && c.wasRefused.Load())
	}
	if spins {
		return float64(time.Since(p.started).Milliseconds())
	}
	return 0
}

func (p *process) create(command adapter.Command) (err error) {
	c := &client{core: &core{settings: command, network: p.network, defects: p.Defects, habits: p.Habits, tasks: &p.tasks, crash: p.crash}}
	c.start(p.ctx)
	if p.Defects.NeedsAllNames && c.hasUnknownName() {
		return errors.New("a server has no address")
	}

	if command.Kind == adapter.Config {
		c.config = newConfig(c.core, p.HTTP)
	} else if c.naming, err = newNaming(c.core, p.HTTP); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, other := range p.clients {
		if p.Defects.SharesClient && other.settings.Kind == command.Kind {
			c = other
		}
	}
	p.clients[command.Client] = c
	return nil
}

func (p *process) crashIfClosesOverlap() {
	if !p.Defects.CrashesAtConcurrentCloses {
		return
	}

	running := p.closing.Add(1)
	defer p.closing.Add(-1)
	if running > 1 {
		p.crash()
	}
	poll.Sleep(p.ctx, busyPause) // in virtual time, calls overlap only while they wait
}

// close ends the tasks of the client, which close their connections.
func (c *client) close() error {
	switch {
	case c.defects.IgnoresClose:
		return nil
	case c.defects.FailsSecondClose && c.ctx.Err() != nil:
		return errors.New("the client is closed already")
	case c.defects.DeletesFilesOnClose:
		_ = os.RemoveAll(c.settings.CacheDir)
	}
	c.cancel()
	return nil
}

func (p *process) executeNaming(n *naming, command adapter.Command) (m adapter.Message, err error) {
	_, isReused := p.usedArguments.LoadOrStore(command.Arguments, true)
	if p.Defects.ChangesArguments && command.Arguments != "" && isReused {
		command.Service = command.Group + "_" + command.Service
	}

	s := n.service(command.Group, command.Service)
	grpc, overGRPC := n.transport.(*grpcNaming)
	switch op := command.Op; {
	case op == adapter.OpRegister:
		err = n.transport.register(s, *command.Instance)
	case op == adapter.OpBatchRegister && overGRPC:
		err = grpc.registerBatch(s, command.Instances)
	case op == adapter.OpDeregister:
		err = n.transport.deregister(s, *command.Instance)
	case op == adapter.OpSubscribe:
		err = n.subscribe(s, command.Clusters, command.Listener, func(instances []adapter.Instance) {
			p.callback(command, adapter.Message{Instances: instances})
		})
	case op == adapter.OpUnsubscribe:
		err = n.unsubscribe(s, command.Listener)
	case op == adapter.OpInstances && command.Subscribe != nil && !*command.Subscribe:
		m.Instances, err = n.query(s, command.Clusters)
	case op == adapter.OpInstances:
		m.Instances, err = n.instances(s, command.Clusters)
	case op == adapter.OpSelect:
		m.Instances, err = n.usable(s, command.Clusters)
	case op == adapter.OpPick:
		m.Counts, err = countPicks(n, s, command)
	case op == adapter.OpNamingFailover:
		n.writeList(listFailoverFile, s, command.Instances)
	case op == adapter.OpFuzzyWatch && overGRPC:
		err = p.fuzzyWatch(grpc.fuzzy, command)
	default:
		err = errUnsupported
	}
	return m, err
}

func countPicks(n *naming, s api.Service, command adapter.Command) (map[string]int, error) {
	instances, err := n.usable(s, command.Clusters)
	if err != nil || len(instances) == 0 {
		return nil, cmp.Or(err, errors.New("no instance can take requests"))
	}

	counts := map[string]int{}
	for range command.Count {
		counts[n.pick(instances).Address()]++
	}
	return counts, nil
}

func (p *process) executeConfig(c *config, command adapter.Command) (m adapter.Message, err error) {
	key := c.key(command.Group, command.DataID)
	grpc, overGRPC := c.transport.(*grpcConfig)
	switch op := command.Op; {
	case op == adapter.OpGet:
		m.Content, err = c.get(key)
	case op == adapter.OpPublish:
		err = c.publish(key, api.Publication{Content: command.Content, Type: command.Type, CASMD5: command.CasMD5})
	case op == adapter.OpRemove:
		err = c.remove(key)
	case op == adapter.OpListen:
		c.listen(key, command.Listener, func(content string) { p.callback(command, adapter.Message{Content: content}) })
	case op == adapter.OpUnlisten:
		c.unlisten(key, command.Listener)
	case op == adapter.OpConfigFailover:
		c.failover(key).write(command.Content)
	case op == adapter.OpFuzzyWatch && overGRPC:
		err = p.fuzzyWatch(grpc.fuzzy, command)
	default:
		err = errUnsupported
	}
	return m, err
}

func (p *process) fuzzyWatch(watches *fuzzyWatches, command adapter.Command) error {
	return watches.add(command.Group, command.Pattern, func(name string, deleted bool) {
		p.write(adapter.Message{Type: adapter.TypeEvent, Listener: command.Listener, Name: name, Deleted: deleted})
	})
}

// callback is the listener that a command has added.
func (p *process) callback(command adapter.Command, event adapter.Message) {
	event.Type = adapter.TypeEvent
	event.Listener = command.Listener
	p.write(event)
	switch command.Behaviour {
	case adapter.Throws:
		panic("the listener fails on purpose")
	case adapter.Calls:
		addsListener := command.Call.Listener != ""
		if p.Defects.DeadlocksInListener || p.Defects.LocksListenersInListener && addsListener {
			<-p.ctx.Done()
		}
		returned := adapter.Message{Type: adapter.TypeReturned, Listener: command.Listener}
		if p.Defects.DropsListenerOfListener && addsListener {
			p.write(returned)
			return
		}
		if _, err := p.execute(*command.Call); err != nil {
			returned.Error = err.Error()
		}
		p.write(returned)
	}
}
