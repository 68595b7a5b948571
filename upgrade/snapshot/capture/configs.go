package capture

import (
	"cmp"
	"context"
	"crypto/md5"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// configRow is an entry in a list of configurations. Each pair has the names in v1 and v3.
type configRow struct {
	DataID              string
	Group, GroupName    string
	Tenant, NamespaceID string
}

func (r *reader) readConfigs(ctx context.Context, namespace string) {
	counters := []*counter{&r.configCounts, &r.configSearch}
	if namespace == snapshot.TenantPublic { // some releases list the default namespace in its place
		counters = nil
	}

	list := func() client.Result[[]configRow] {
		return client.List(ctx, r.Client, r.Search("accurate", namespace), client.Itself[configRow])
	}
	listEntries := func() (entries []entry, err error) {
		rows, err := listCounted(ctx, r.Tenant(namespace), list, counters...)
		for _, row := range rows {
			if namespace == snapshot.TenantPublic && row.Tenant != api.DefaultNamespace { // the server has answered for the default namespace
				continue
			}
			entries = append(entries, entry{group: cmp.Or(row.Group, row.GroupName), name: row.DataID})
		}
		return entries, err
	}
	configs := readEach(ctx, r, snapshot.Key{Kind: snapshot.Config, Namespace: namespace}, listEntries, func(e entry) ([]seed.Config, error) {
		return r.readConfig(ctx, api.Config{Namespace: r.Tenant(namespace), Group: e.group, DataID: e.name})
	})
	r.state.Configs = append(r.state.Configs, configs...)
}

// readConfig returns a configuration, and its beta if it has one.
func (r *reader) readConfig(ctx context.Context, id api.Config) ([]seed.Config, error) {
	c, isBasic, err := r.readRelease(ctx, id)
	if err != nil {
		return nil, err
	}
	if isBasic {
		return []seed.Config{c}, nil
	}

	betas, err := r.readBeta(ctx, id)
	r.unread(seed.Unread{Part: snapshot.PartBetas, Namespace: snapshot.KeyOf(c).Namespace}, err)

	return append([]seed.Config{c}, betas...), nil
}

// readRelease returns a configuration. isBasic is as in client.ConfigJSON.
func (r *reader) readRelease(ctx context.Context, id api.Config) (c seed.Config, isBasic bool, err error) {
	found, isFound := r.ReadConfig(ctx, id).Get(client.Into(&err))
	if !isFound {
		return c, false, err
	}
	if found.IsBasic {
		found.Type = r.completeBasicConfig(ctx, id, found.Type)
	}

	c = r.config(id, found)
	c.Type = unlessEmpty(snapshot.OmitDefault(found.Type, "text"))
	c.Desc = unlessEmpty(found.Desc)
	c.Use = unlessEmpty(found.Use)
	c.Effect = unlessEmpty(found.Effect)
	c.Schema = unlessEmpty(found.Schema)
	c.Tags = tagsIn(found.ConfigTags)
	r.shared.Lock()
	r.state.Modified[snapshot.KeyOf(c)] = found.ModifyTime
	r.state.LargestContent = max(r.state.LargestContent, len(*found.Content))
	r.shared.Unlock()

	return c, found.IsBasic, nil
}

// readBeta returns the one beta of a configuration, or none.
func (r *reader) readBeta(ctx context.Context, id api.Config) ([]seed.Config, error) {
	check := func(gray *client.ConfigJSON) error {
		return client.Require(gray == nil || gray.Content != nil, "a content")
	}
	saysAbsent := func(a api.Answer) bool { return a.Status == http.StatusNotFound && a.IsNotFound() }

	var err error
	gray, _ := client.ReadData(ctx, r.Client, r.API.GetBeta(id), check).AbsentIf(saysAbsent).Get(client.Into(&err))
	if gray == nil {
		return nil, err
	}

	var rule struct{ Expr string }
	_ = json.Unmarshal([]byte(gray.GrayRule), &rule) // only v3 has it
	beta := r.config(id, *gray)
	beta.Beta = cmp.Or(gray.BetaIPs, rule.Expr, gray.GrayRule)
	return []seed.Config{beta}, nil
}

// tagsIn keeps an empty tag, which "a,,b" makes, at the beginning: a server drops one at the end.
func tagsIn(list string) []string {
	tags := strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
	if len(tags) > 0 && slices.Contains(strings.Split(list, ","), "") {
		return slices.Insert(tags, 0, "")
	}
	return tags
}

// UnreadableBetas replaces the answer in seed.Unread for a deployment on which each read of a beta fails.
const UnreadableBetas = "a cluster of this release cannot read betas from embedded storage (the known defect gray-release-stops-nodes)"

// explainUnreadBetas names the cause if it is that defect, because the server only says that a query has failed.
func (r *reader) explainUnreadBetas(ctx context.Context) {
	hasFailed := func(u seed.Unread) bool { return u.Part == snapshot.PartBetas && u.Cause == snapshot.Failed }
	if !slices.ContainsFunc(r.about.Unread, hasFailed) {
		return
	}
	risk := harm.Examine(ctx, []wire.HTTPOptions{r.node.HTTPOptions()}).RiskOf(harm.GrayRelease)
	for i, u := range r.about.Unread {
		if risk.IsCertain() && hasFailed(u) {
			r.about.Unread[i].Answer = UnreadableBetas
		}
	}
}

// config returns what a configuration and its beta have in common.
func (r *reader) config(id api.Config, found client.ConfigJSON) seed.Config {
	c := seed.Config{
		Namespace: snapshot.OmitDefault(id.Namespace, api.DefaultNamespace),
		Group:     snapshot.OmitDefault(id.Group, api.DefaultGroup), DataID: id.DataID,
		TenantPublic: id.Namespace == api.DefaultNamespace && !r.IsV3(), AppName: found.AppName,
	}
	if r.options.Contents {
		c.Content = *found.Content
	} else {
		c.ContentHash = snapshot.Hash(*found.Content)
	}
	r.keepDataKey(&c, found)
	return c
}

func unlessEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

// keepDataKey adds the data key that a server shows to a configuration or beta.
func (r *reader) keepDataKey(c *seed.Config, found client.ConfigJSON) {
	switch {
	case found.EncryptedDataKey == "":
	case found.MD5 != "" && found.MD5 != fmt.Sprintf("%x", md5.Sum([]byte(*found.Content))):
		// The checksum is that of the stored cipher text. The key does not belong to the plain text, so it is not kept.
		c.Decrypted = true
	case r.options.Contents:
		c.EncryptedDataKey = found.EncryptedDataKey
	default:
		c.EncryptedDataKeyHash = snapshot.Hash(found.EncryptedDataKey)
	}
}
