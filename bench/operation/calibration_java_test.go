//go:build realservers && !race

package operation

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire"
)

// javaApplication is a JVM with the adapter of the Java client, which does what an application of a fleet does.
// It reaches the nodes through separate listeners, at which the tap counts.
type javaApplication struct {
	model    *application
	process  *exec.Cmd
	commands io.WriteCloser
	answers  *bufio.Scanner

	listeners [][]net.Listener // of each node
	isStarted atomic.Bool
}

// javaDeployment needs Linux, which has all of 127.0.0.0/8.
type javaDeployment struct {
	t *testing.T
	// fleet has no applications. It gives the layout, and publishes the configurations.
	fleet *Fleet
	tap   *tap
	kill  func(context.Context) error
	// adapters has the command for applications of 1.x (true) and of 2.x (false).
	adapters     map[bool]string
	applications []*javaApplication
}

const proxyPort = 28848

func (d *javaDeployment) start(ctx context.Context, number int) error {
	a := &javaApplication{model: d.fleet.newApplication(number)}
	d.applications[number] = a

	servers, err := d.listen(a)
	if err != nil {
		return err
	}

	home := d.t.TempDir()
	a.process = exec.CommandContext(ctx, d.adapters[a.model.is1x])
	a.process.Env = append(os.Environ(), "NACOS_TCK_HOME="+home, "JAVA_TOOL_OPTIONS=-Dcom.alibaba.nacos.client.naming.local.ip=127.0.0.1"+
		" -Dorg.slf4j.simpleLogger.log.com.alibaba.nacos.client.naming=info")
	a.process.Stderr = pushLog{d.tap}
	a.commands, _ = a.process.StdinPipe()
	output, _ := a.process.StdoutPipe()
	if err := a.process.Start(); err != nil {
		return err
	}
	d.t.Cleanup(a.stop)

	a.readAnswers(output)
	defer a.isStarted.Store(true)
	return a.send(a.script(servers, home)...)
}

// pushLog counts the datagrams that a client of 1.x logs. They do not pass the tap.
type pushLog struct{ tap *tap }

func (l pushLog) Write(text []byte) (int, error) {
	l.tap.add(datagrams, float64(bytes.Count(text, []byte("received push data"))))
	return len(text), nil
}

// readAnswers leaves out the events, which must be read all the time.
func (a *javaApplication) readAnswers(output io.Reader) {
	reader, writer := io.Pipe()
	a.answers = bufio.NewScanner(reader)
	go func() {
		defer writer.Close()
		lines := bufio.NewScanner(output)
		for lines.Scan() {
			if strings.Contains(lines.Text(), `"type":"answer"`) {
				fmt.Fprintln(writer, lines.Text())
			}
		}
	}()
}

type command map[string]any

// script has the calls at the start, in the order of Spring Cloud: configurations first.
func (a *javaApplication) script(servers []string, home string) (all []command) {
	target := a.model.fleet.session.target
	create := func(kind string) command {
		return command{
			"op": "create", "client": kind, "kind": kind, "servers": servers, "cacheDir": home, "username": target.User, "password": target.Password,
		}
	}

	all = append(all, create("config"))
	for _, op := range []string{"get", "listen"} {
		for _, c := range a.model.listens {
			all = append(all, command{"op": op, "client": "config", "dataId": c.DataID, "group": defaultGroup, "listener": c.DataID})
		}
	}

	all = append(all, create("naming"))
	for _, s := range a.model.subscribes {
		all = append(all, command{"op": "subscribe", "client": "naming", "service": s.Name, "group": defaultGroup, "listener": s.Name})
	}
	return append(all, a.forInstances("register")...)
}

const defaultGroup = "DEFAULT_GROUP"

func (a *javaApplication) forInstances(op string) (all []command) {
	for _, s := range a.model.provides {
		instance := command{
			"ip": a.model.ip, "port": a.model.fleet.port, "cluster": "DEFAULT", "weight": 1, "healthy": true, "enabled": true, "ephemeral": true,
			"metadata": s.metadata,
		}
		all = append(all, command{"op": op, "client": "naming", "service": s.Name, "group": defaultGroup, "instance": instance})
	}
	return all
}

func (a *javaApplication) send(commands ...command) error {
	for id, c := range commands {
		c["id"] = id + 1
		if err := json.NewEncoder(a.commands).Encode(c); err != nil {
			return err
		}

		hasAnswer := a.answers.Scan()
		if !hasAnswer || strings.Contains(a.answers.Text(), `"error"`) {
			return fmt.Errorf("application %d: expected that %s succeeds, found %q", a.model.number, c["op"], a.answers.Text())
		}
	}
	return nil
}

// stop ends the JVM, which closes its connections.
func (a *javaApplication) stop() {
	a.commands.Close()
	a.process.Wait()
	for node := range a.listeners {
		a.closeListeners(node)
	}
}

func (a *javaApplication) closeListeners(node int) {
	for _, l := range a.listeners[node] {
		l.Close()
	}
}

// listen returns the addresses under which an application knows the nodes.
func (d *javaDeployment) listen(a *javaApplication) (servers []string, err error) {
	nodes := d.fleet.session.nodes
	a.listeners = make([][]net.Listener, len(nodes))
	serial := net.ParseIP(a.model.ip).To4()[3]

	for node, target := range nodes {
		host := fmt.Sprintf("127.77.%d.%d", serial, node+1)
		servers = append(servers, fmt.Sprint(host, ":", proxyPort))

		// Java draws the node of a connection. With so few applications, chance would decide how many of them lose their node.
		overGRPC := func() string {
			if a.isStarted.Load() {
				return target.GRPC
			}
			return nodes[a.model.number%len(nodes)].GRPC
		}

		for port, upstream := range map[int]func() string{proxyPort: func() string { return target.HTTP }, proxyPort + 1000: overGRPC} {
			l, err := net.Listen("tcp", fmt.Sprint(host, ":", port))
			if err != nil {
				return nil, err
			}
			a.listeners[node] = append(a.listeners[node], l)
			go d.forward(l, upstream, port != proxyPort)
		}
	}
	return servers, nil
}

func (d *javaDeployment) forward(l net.Listener, upstream func() string, isGRPC bool) {
	for {
		near, err := l.Accept()
		if err != nil {
			return
		}

		address := upstream()
		grpcAddress := ""
		if isGRPC {
			grpcAddress = address
		}
		far, err := d.tap.dialer(wire.TCP, grpcAddress)(d.t.Context(), address)
		if err != nil {
			near.Close()
			continue
		}

		for _, way := range [][2]net.Conn{{near, far}, {far, near}} {
			go func() {
				defer near.Close()
				defer far.Close()
				io.Copy(way[0], way[1])
			}()
		}
	}
}

func (d *javaDeployment) startAll(applications int) {
	g := NewWithT(d.t)
	ctx := d.t.Context()
	d.applications = make([]*javaApplication, applications)
	d.fleet.extendLayout(applications)
	g.Expect(d.fleet.createData(ctx, applications)).To(Succeed())

	const atOnce = 4
	g.Expect(inParallel(ctx, applications, atOnce, func(_ context.Context, number int) error { return d.start(ctx, number) })).To(Succeed())
}

func (d *javaDeployment) replace(ctx context.Context, number int) error {
	old := d.applications[number]
	if old.model.is1x { // the instances of 2.x end with their connection
		if err := old.send(old.forInstances("deregister")...); err != nil {
			return err
		}
	}

	old.stop()
	return d.start(ctx, number)
}

func (d *javaDeployment) loseNode(ctx context.Context) error {
	for _, a := range d.applications {
		a.closeListeners(len(a.listeners) - 1) // so that connections are refused, as by the machine of the node
	}
	return d.kill(ctx)
}

func (d *javaDeployment) take(context.Context) counts { return d.tap.take() }
