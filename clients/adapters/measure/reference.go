package main

import (
	"context"
	"errors"
	"net"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/freeport"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// The account of the task that logs in.
const (
	user     = "nacos"
	password = "measure"
)

// reference is the reference server of one trial. It also plays the others.
type reference struct {
	server      *refserver.Server
	application *application
	trial       *trial
	record      refserver.Record

	hasChanged, hasSubscriber, hasListener atomic.Bool
}

func startReference(a *application, t *trial) (*reference, error) {
	main, grpc, err := listenOnFreePorts()
	if err != nil {
		return nil, err
	}

	// The Java client 3.x is not notified by earlier lines, and later lines lack parts of the API v1.
	line := behaviour.Line30
	if a.process.conn.Hello.Has(adapter.HTTP) {
		line = behaviour.Line25
	}

	r := &reference{application: a, trial: t}
	options := []refserver.Option{refserver.WithLine(line), refserver.WithListeners(main, grpc), refserver.WithRequestFilter(r.onRequest)}
	if t.isControl() {
		options = append(options, refserver.WithRecord(&r.record))
	}
	if t.task == loggingIn {
		options = append(options, refserver.WithAuthentication(refserver.PasswordAuthentication(password)))
	}

	r.server, err = refserver.New(options...)
	if err != nil {
		return nil, errors.Join(err, main.Close(), grpc.Close())
	}
	if err := r.server.Start(a.ctx); err != nil {
		return nil, err
	}

	r.injectChange()
	return r, nil
}

// listenOnFreePorts chooses the ports itself, because clients derive the gRPC port from the main port.
func listenOnFreePorts() (main, grpc net.Listener, err error) {
	listen := func(port int) (net.Listener, error) {
		return net.Listen("tcp", net.JoinHostPort(loopback, strconv.Itoa(port)))
	}

	reservation, err := freeport.Reserve(func(port int) (err error) {
		if main, err = listen(port); err != nil {
			return err
		}
		if grpc, err = listen(port + wire.GRPCOffset); err != nil {
			main.Close()
		}
		return err
	})
	reservation.Release() // the listeners now hold the ports
	return main, grpc, err
}

func (r *reference) injectChange() {
	t := r.trial
	if t.task == listeningLate {
		r.server.DropPushes(refserver.Always, nil)
	}
	if t.isControl() || t.message.name == tolerated.Unasked || t.path == tolerated.Status {
		return
	}

	change := func(body string) string {
		if !t.message.hasBody(body) {
			return body
		}

		changed, isChanged := tolerated.Change(body, t.path, t.form)
		if isChanged {
			r.hasChanged.Store(true)
		}
		return changed
	}
	changePush := func(m refserver.Message) refserver.Message {
		m.Body = change(m.Body)
		return m
	}

	r.server.ChangeNext(refserver.Always, func(q refserver.Request) bool { return t.message.hasOperation(q.Operation) }, change)
	r.server.ChangePushes(refserver.Always, func(m refserver.Message) bool { return t.message.hasOperation(m.Operation) }, changePush)
}

// onRequest runs before the server reads a request.
func (r *reference) onRequest(q refserver.IncomingRequest) *refserver.Failure {
	t := r.trial

	switch {
	case q.Operation == subscribeRequest, strings.HasSuffix(q.Operation, listPath):
		r.hasSubscriber.Store(true)
	case q.Operation == listenRequest, strings.HasSuffix(q.Operation, "/listener"):
		isFirst := !r.hasListener.Swap(true)
		if isFirst && t.task == listeningLate {
			_ = r.publish(secondContent) // the control would fail too
		}
	case t.path == tolerated.Status && t.message.hasOperation(q.Operation) && len(r.server.Configs()) == 0:
		r.hasChanged.Store(true)
		value, _ := t.form.Value()
		status, _ := strconv.Atoi(value)
		return &refserver.Failure{Status: status, Message: "config data not exist"}
	}
	return nil
}

func (r *reference) register(port int) error {
	return r.server.Register(r.application.name, loopback, port, refserver.WithMetadata(instanceAt(port).Metadata))
}

func (r *reference) deregister(port int) error {
	return r.server.Deregister(r.application.name, loopback, port)
}

// disconnect looks like a deregistration to subscribers.
func (r *reference) disconnect(port int) error { return r.deregister(port) }

func (r *reference) publish(content string) error {
	return r.server.PutConfig(config.Publication{Key: r.server.ConfigKey(r.application.name), Content: content})
}

func (r *reference) provider() (id string, isListed bool) {
	for _, c := range r.server.Connections() {
		id += c.ID
	}

	instances := r.server.Instances(r.server.Key(r.application.name))
	return id, len(instances) > 0 && instances[0].Healthy
}

// answerTime lets the server answer the request that it has just got.
const answerTime = 100 * time.Millisecond

func (r *reference) awaitRequest(hasCome *atomic.Bool) error {
	// Some SDKs look for new listeners only every five seconds.
	if !r.application.await(r.application.patience+5*time.Second, hasCome.Load) {
		return errors.New("the SDK has not sent its request")
	}

	time.Sleep(answerTime)
	return nil
}

func (r *reference) listened() error { return r.awaitRequest(&r.hasListener) }

func (r *reference) subscribed() error {
	if err := r.awaitRequest(&r.hasSubscriber); err != nil {
		return err
	}
	if !r.trial.isControl() && r.trial.message.name == tolerated.Unasked {
		r.sendUnasked()
	}
	return nil
}

// sendUnasked does not need an answer, because the task shows whether the SDK goes on.
func (r *reference) sendUnasked() {
	ctx, cancel := context.WithTimeout(r.application.ctx, time.Second)
	defer cancel()

	unasked := refserver.Message{Operation: r.trial.path, Body: `{"headers":{},"abilityTable":{},"module":"internal"}`}
	var sending sync.WaitGroup
	for _, c := range r.server.Connections() {
		r.hasChanged.Store(true)
		sending.Go(func() { _, _ = r.server.Push(ctx, c.ID, unasked) })
	}
	sending.Wait()
}
