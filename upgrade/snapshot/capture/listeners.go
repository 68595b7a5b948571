package capture

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// readListeners lets the node collect the listeners of all members. It silently leaves out a member that takes more than a second.
//
// Source: ConfigSubService of nacos 1.4.8 and 2.5.1.
func (r *clientReader) readListeners(ctx context.Context, configs []seed.Config, progress func(string)) {
	if progress != nil && len(configs) >= mostSampled/5 {
		progress(fmt.Sprintf("reading the listeners of %d configurations", len(configs)))
	}

	err := client.InParallel(ctx, len(configs), func(i int) error { return r.addListeners(ctx, configs[i], r.client.API.ListListeners) })
	r.note(thatListen, err)
}

// readOwnListeners asks the node only for its own listeners, so that a delay cannot hide them. If that route is closed, the node
// collects twice, and for one configuration at a time, because parallel requests cause such delays.
func (r *clientReader) readOwnListeners(ctx context.Context, configs []seed.Config) {
	err := client.InParallel(ctx, len(configs), func(i int) error { return r.addListeners(ctx, configs[i], r.listOwnListeners) })
	if a := client.AnswerIn(err); !a.LacksRoute() && !a.IsForbidden() {
		r.note(thatListen, err)
		return
	}

	for _, c := range slices.Repeat(configs, 2) {
		if err := r.addListeners(ctx, c, r.client.API.ListListeners); err != nil {
			r.note(thatListen, err)
			return
		}
	}
}

func (r *clientReader) listOwnListeners(id api.Config) api.Request {
	request := r.client.API.ListListeners(id)
	if r.client.IsV3() {
		return request.With("aggregation", "false")
	}

	return client.Request("/v1/cs/communication/configWatchers", request.Query)
}

// listenersJSON has the name in v1, with its spelling mistake, and the name in v3.
type listenersJSON struct{ LisentersGroupkeyStatus, ListenersStatus map[string]string }

func (l listenersJSON) check() error {
	return client.Require(l.LisentersGroupkeyStatus != nil || l.ListenersStatus != nil, "listeners")
}

func (r *clientReader) addListeners(ctx context.Context, c seed.Config, request func(api.Config) api.Request) (err error) {
	key := snapshot.KeyOf(c)
	id := api.Config{Namespace: r.client.Tenant(key.Namespace), Group: c.Group, DataID: c.DataID}

	// No client can listen to a name that the release refuses.
	refusesName := func(a api.Answer) bool { return a.Status == http.StatusBadRequest }
	found, _ := client.Read(ctx, r.client, request(id), listenersJSON.check).AbsentIf(refusesName).Get(client.Into(&err))

	r.shared.Lock()
	defer r.shared.Unlock()

	for _, addresses := range []map[string]string{found.LisentersGroupkeyStatus, found.ListenersStatus} {
		for ip := range addresses {
			r.seen.listeners = append(r.seen.listeners, listener{ip: ip, config: snapshot.InventoryName(key)})
		}
	}

	return err
}
