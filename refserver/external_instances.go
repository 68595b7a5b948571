package refserver

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// externalClient registers instances on an external server, over its HTTP API.
type externalClient struct {
	t   T
	url string

	mu    sync.Mutex
	beats map[string]func() // by instance: ends its beats and waits for the last one
}

// withoutKeepAlive leaves no connections behind.
var withoutKeepAlive = &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}

// The routes of instances, from the oldest API to the newest.
const (
	instancesV1 = "/v1/ns/instance"
	instancesV3 = "/v3/client/ns/instance"
)

// externalBeatInterval is how often clients send beats by default.
const externalBeatInterval = 5 * time.Second

// instanceForm returns the parameters of an instance.
func instanceForm(service, ip string, port int, opts []InstanceOption) url.Values {
	s := seed.Service{Name: service}
	in := seed.Instance{IP: ip, Port: port}
	for _, opt := range opts {
		opt(&s, &in)
	}
	form := url.Values{"serviceName": {service}, "ip": {ip}, "port": {strconv.Itoa(port)}, "ephemeral": {"true"}}
	for name, value := range map[string]string{"namespaceId": s.Namespace, "groupName": s.Group, "clusterName": in.Cluster} {
		if value != "" {
			form.Set(name, value)
		}
	}
	if in.Weight != nil {
		form.Set("weight", strconv.FormatFloat(*in.Weight, 'g', -1, 64))
	}
	if len(in.Metadata) > 0 {
		metadata, _ := json.Marshal(in.Metadata) // a map of strings can always be encoded
		form.Set("metadata", string(metadata))
	}
	return form
}

// send sends a request for an instance over v1 or, if the server does not serve that, v3.
func (e *externalClient) send(ctx context.Context, method string, form url.Values, beat bool) error {
	v1Method, v1Path := method, instancesV1
	if beat {
		v1Method = http.MethodPut
		v1Path = instancesV1 + "/beat"
	}
	status, err := e.request(ctx, v1Method, v1Path, form)
	if status != http.StatusNotFound && status != http.StatusGone && status != http.StatusNotImplemented {
		return err
	}
	if beat {
		form.Set("heartBeat", "true")
		defer form.Del("heartBeat")
	}
	_, err = e.request(ctx, method, instancesV3, form)
	return err
}

func (e *externalClient) request(ctx context.Context, method, path string, form url.Values) (status int, err error) {
	address := e.url + path + "?" + form.Encode()
	r, err := http.NewRequestWithContext(ctx, method, address, nil)
	if err != nil {
		return 0, err
	}
	response, err := withoutKeepAlive.Do(r)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxBody))
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s %s: answered %d %q", method, path, response.StatusCode, body)
	}
	return response.StatusCode, err
}

func (e *externalClient) register(service, ip string, port int, opts []InstanceOption) error {
	form := instanceForm(service, ip, port, opts)
	_ = e.stopBeats(service, ip, port, opts)   // from an earlier registration
	for _, beat := range []bool{false, true} { // the first beat shows whether the server takes them
		if err := e.send(e.t.Context(), http.MethodPost, form, beat); err != nil {
			return fmt.Errorf("refserver: register %s %s:%d: %w", service, ip, port, err)
		}
	}
	ctx, cancel := context.WithCancel(e.t.Context())
	var sender sync.WaitGroup
	sender.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(externalBeatInterval):
				_ = e.send(ctx, http.MethodPost, form, true) // the next one may succeed
			}
		}
	})
	e.mu.Lock()
	e.beats[instanceName(form)] = func() { cancel(); sender.Wait() }
	e.mu.Unlock()
	e.t.Cleanup(func() {
		if err := e.deregister(service, ip, port, opts); err != nil {
			e.t.Errorf("clean up: %v", err)
		}
	})
	return nil
}

// instanceName identifies an instance to its client.
func instanceName(form url.Values) string {
	return url.Values{"s": form["serviceName"], "i": form["ip"], "p": form["port"], "n": form["namespaceId"], "g": form["groupName"], "c": form["clusterName"]}.Encode()
}

func (e *externalClient) stopBeats(service, ip string, port int, opts []InstanceOption) error {
	form := instanceForm(service, ip, port, opts)
	name := instanceName(form)
	e.mu.Lock()
	stop := e.beats[name]
	delete(e.beats, name)
	e.mu.Unlock()
	if stop == nil {
		return fmt.Errorf("refserver: stop the beats of %s %s:%d: %w", service, ip, port, errNotRegistered)
	}
	stop()
	return nil
}

// deregister also runs at the end of the test, when its context has ended.
func (e *externalClient) deregister(service, ip string, port int, opts []InstanceOption) error {
	form := instanceForm(service, ip, port, opts)
	_ = e.stopBeats(service, ip, port, opts) // they may have ended before
	ctx, cancel := context.WithTimeout(context.WithoutCancel(e.t.Context()), dialTimeout)
	defer cancel()
	if err := e.send(ctx, http.MethodDelete, form, false); err != nil {
		return fmt.Errorf("refserver: deregister %s %s:%d: %w", service, ip, port, err)
	}
	return nil
}
