package capture

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Other implementations may have little more than the APIs for clients. r-nacos lists configurations and services, but has no details
// of configurations, no betas, and no catalog of a service. This file reads what such a server does show, and names the rest.
//
// Source: r-nacos 0.8.5 src/openapi/config/api.rs, src/openapi/naming/mod.rs, and get_instance_list in src/naming/core.rs.

// lacks records that the server has no API for a part.
func (r *reader) lacks(u seed.Unread) {
	u.Cause = snapshot.Unsupported
	u.Answer = client.AnswerError{Answer: api.Answer{Status: http.StatusNotImplemented}}.Error()
	r.addUnread(u)
}

// completeBasicConfig names what a bare content lacks, and returns the type. shown is the type in the header of the answer, or empty.
func (r *reader) completeBasicConfig(ctx context.Context, id api.Config, shown string) string {
	r.lacks(seed.Unread{Part: snapshot.PartConfigDetails})
	r.lacks(seed.Unread{Part: snapshot.PartBetas})
	if shown != "" {
		return shown
	}

	configType, err := r.types.read(ctx, r.Client, id)
	r.unread(seed.Unread{Part: snapshot.PartConfigTypes}, err)

	return configType
}

// typeReader reads the types of configurations over one gRPC connection, which it opens for the first of them.
type typeReader struct {
	connecting sync.Once
	conn       *session.Conn
	err        error
}

func (t *typeReader) read(ctx context.Context, c *client.Client, id api.Config) (string, error) {
	t.connecting.Do(func() {
		t.conn, t.err = session.Open(ctx, c.GRPC, session.Setup("nacos-tck", wire.ModuleConfig), client.AnswerTime)
	})
	if t.err != nil {
		return "", t.err
	}

	c.AwaitTurn(ctx)
	ctx, cancel := context.WithTimeout(ctx, client.AnswerTime)
	defer cancel()

	a := api.GRPCAnswer(t.conn.Request(ctx, api.GRPC.GetConfig(id).Payload))
	served := api.GRPC.ServedConfig(a, nil)
	if !a.Acknowledged() && !served.NotFound { // a client may have deleted it just now
		return "", client.AnswerError{Answer: a}
	}

	return served.Type, nil
}

func (t *typeReader) close() {
	if t.conn != nil {
		t.conn.Close()
	}
}

// readBasicService reads a service as its clients do. count is the number of its instances in the list of services, which includes the
// disabled ones.
func (r *reader) readBasicService(ctx context.Context, id api.Service, count int) ([]seed.Service, error) {
	var err error
	settings, isFound := client.Read(ctx, r.Client, api.V1.GetService(withGroupInName(id)), settingsJSON.check).Get(client.Into(&err))
	if !isFound {
		return nil, err
	}

	check := func(listed struct{ Hosts []instanceJSON }) error { return requireList(listed.Hosts) }
	listed, isFound := client.Read(ctx, r.Client, api.V1.ListInstances(withGroupInName(id)), check).Get(client.Into(&err))
	if !isFound {
		return nil, err
	}

	instances := listed.Hosts
	if len(instances) < count {
		instances = append(instances, r.readUnlisted(ctx, id, instances)...)
	}
	slices.SortFunc(instances, func(a, b instanceJSON) int {
		return cmp.Or(strings.Compare(a.ClusterName, b.ClusterName), strings.Compare(a.IP, b.IP), cmp.Compare(a.Port, b.Port))
	})

	r.lacks(seed.Unread{Part: snapshot.PartClusters})
	if len(instances) < count {
		r.lacks(seed.Unread{Part: snapshot.PartDisabled, Namespace: id.Namespace, Name: id.Grouped()})
	}

	return []seed.Service{withInstances(settings.service(id), instances, true)}, nil
}

// readUnlisted asks for each expected instance of a service that its list lacks, and returns the ones that the server has.
func (r *reader) readUnlisted(ctx context.Context, id api.Service, listed []instanceJSON) (found []instanceJSON) {
	at := slices.IndexFunc(r.options.Expected, func(s seed.Service) bool { return snapshot.IDOfService(s) == id })
	if at < 0 {
		return nil
	}

	for _, expected := range r.options.Expected[at].Instances {
		hasItsAddress := func(i instanceJSON) bool { return i.IP == expected.IP && i.Port == expected.Port }
		if slices.ContainsFunc(listed, hasItsAddress) || slices.ContainsFunc(found, hasItsAddress) {
			continue
		}

		query := withGroupInName(id).Query()
		query.Set("ip", expected.IP)
		query.Set("port", strconv.Itoa(expected.Port))
		a := r.Send(ctx, client.Request("/v1/ns/instance", query))

		// For an instance that it does not have, r-nacos answers with status 500.
		var i instanceJSON
		err := client.Unmarshal([]byte(a.Body), &i)
		if err == nil && hasItsAddress(i) {
			found = append(found, i)
		}
	}

	return found
}
