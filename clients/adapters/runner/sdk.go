//go:build unix

package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// sdk is the process of an adapter, with a naming client and a configuration client. Each account has its own process, because
// some SDKs share connections and snapshots among their clients.
type sdk struct {
	setting
	conn *adapter.Conn
	log  string // the file with its standard error

	mu     sync.Mutex
	latest map[adapter.Capability]adapter.Message // of each client's listener
}

// startSDK starts an adapter, and creates its clients. They are named as their kinds, and so are their listeners.
func (s setting) startSDK(ctx context.Context, role string, login account, namespace string) (*sdk, error) {
	home := filepath.Join(s.folder, role)
	if err := os.MkdirAll(home, 0o755); err != nil {
		return nil, err
	}
	free, err := process.FreeAddress()
	if err != nil {
		return nil, err
	}
	k := &sdk{setting: s, log: filepath.Join(home, "client.log"), latest: map[adapter.Capability]adapter.Message{}}
	start := adapter.Shell(s.command + " 2> " + plaintext.ShellWord(k.log))
	k.conn, err = adapter.Open(ctx, start, adapter.Environment{Home: home, Port: int(free.Port())}, k.notified)
	if err != nil {
		return nil, err
	}
	create := adapter.Command{
		Op: adapter.OpCreate, Servers: []string{s.server.http.Address}, Namespace: namespace, CacheDir: filepath.Join(home, "cache"),
		EmptyProtection: new(false), LoadCacheAtStart: new(false),
	}
	if s.server.authenticates {
		create.Username = login.name
		create.Password = login.password
	}
	for _, kind := range []adapter.Capability{adapter.Naming, adapter.Config} {
		create.Kind = kind
		if _, err := k.do(ctx, kind, create); err != nil {
			k.conn.Close()
			return nil, err
		}
	}
	return k, nil
}

func (k *sdk) notified(m adapter.Message) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.latest[adapter.Capability(m.Listener)] = m
}

// call gives a command the names of the scenario, and sends it to the client of a kind. The answer can have an error.
func (k *sdk) call(ctx context.Context, kind adapter.Capability, c adapter.Command) (adapter.Message, error) {
	c.Client = string(kind)
	c.Listener = string(kind)
	c.Group = group
	c.Service = k.service
	c.DataID = k.config
	ctx, cancel := context.WithTimeoutCause(ctx, k.deadline, fmt.Errorf("expected an answer to %s within %v", c.Op, k.deadline))
	defer cancel()
	return k.conn.Call(ctx, c)
}

// do repeats a command until it succeeds: a request may fail when the machine is busy, or while the client reconnects.
func (k *sdk) do(ctx context.Context, kind adapter.Capability, c adapter.Command) (adapter.Message, error) {
	var answer adapter.Message
	err := k.await(ctx, "the error of "+string(c.Op), "", func(ctx context.Context) (_ string, err error) {
		answer, err = k.call(ctx, kind, c)
		if answer.Unsupported {
			return "", fmt.Errorf("the adapter does not support %s", c.Op)
		}
		return answer.Error, err
	})
	return answer, err
}

// expectNotification waits until the latest notification of a client, as show writes it, is the expected one.
func (k *sdk) expectNotification(ctx context.Context, kind adapter.Capability, expected string, show func(adapter.Message) string) error {
	return k.await(ctx, "the latest notification", expected, func(context.Context) (string, error) {
		k.mu.Lock()
		defer k.mu.Unlock()
		latest, ok := k.latest[kind]
		if !ok {
			return "(none yet)", k.conn.Err()
		}
		return show(latest), k.conn.Err()
	})
}

// deniedReason is the text with which a server refuses an account that lacks a permission.
const deniedReason = "authorization failed!"

// expectRefusal fails unless the server denies a command. Some SDKs write the reason only to their log.
func (k *sdk) expectRefusal(ctx context.Context, kind adapter.Capability, c adapter.Command) error {
	before, errBefore := os.ReadFile(k.log)
	answer, errCall := k.call(ctx, kind, c)
	after, errAfter := os.ReadFile(k.log)
	if err := errors.Join(errBefore, errCall, errAfter); err != nil {
		return err
	}
	said := answer.Error + string(after[len(before):])
	hasOtherCode := answer.Code != 0 && answer.Code != http.StatusForbidden
	if answer.Error == "" || hasOtherCode || !strings.Contains(said, deniedReason) {
		return fmt.Errorf("expected %s to be refused with 403 and %q, found the code %d and the error %q",
			c.Op, deniedReason, answer.Code, answer.Error)
	}
	return nil
}
