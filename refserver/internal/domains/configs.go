package domains

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// defaultGroup is the default group of configurations on all lines.
const defaultGroup = "DEFAULT_GROUP"

// publicTenant is the default namespace since 3.0, and a namespace of its own before.
const publicTenant = "public"

// localhost is the client address for the items of a seed.
const localhost = "127.0.0.1"

func (d Domains) config(path string, c seed.Config) applyStep {
	p := d.publication(c)
	put := func() error {
		if err := d.Configs.CheckPublication(p); err != nil {
			return err
		}
		if !d.Configs.TakesBlank(p.Content) {
			if err := d.Configs.CheckContent(&p.Content); err != nil {
				return err
			}
		}
		return d.Configs.Publish(p)
	}
	if c.Beta+c.Tag == "" {
		return applyStep{path, func() bool { row, known := d.Configs.Detail(p.Key); return known && isStored(c, row) }, put}
	}
	name := config.Beta
	if c.Beta == "" {
		name = config.TagPrefix + c.Tag
	}
	return applyStep{path, func() bool {
		g, known := d.Configs.Gray(p.Key, name)
		return known && g.Content == c.Content && g.Rule.Expr == c.Beta+c.Tag && g.App == c.AppName
	}, put}
}

// publication returns the request with which a client would publish c.
func (d Domains) publication(c seed.Config) config.Publication {
	b := d.Configs.Behaviour()
	p := config.Publication{
		Key:     config.Key{Namespace: c.Namespace, Group: cmp.Or(c.Group, defaultGroup), DataID: c.DataID},
		Content: c.Content, Type: or(c.Type, "text"), AnyType: c.Type != nil, App: &c.AppName, Tags: new(strings.Join(c.Tags, ",")),
		Desc: c.Desc, Use: c.Use, Effect: c.Effect, Schema: c.Schema, EncryptedDataKey: c.EncryptedDataKey,
		Author: config.Author{IP: localhost}, BetaIPs: c.Beta, Tag: c.Tag,
	}
	if c.Namespace == "" || b.NormalizesV1Publish {
		p.Namespace = d.Configs.Namespace(c.Namespace)
	}
	if c.TenantPublic {
		p.Namespace = publicTenant
	}
	return p
}

// isStored reports whether a stored configuration equals c.
func isStored(c seed.Config, row config.Config) bool {
	return row.Content == c.Content && row.Type == or(c.Type, "text") && row.App == c.AppName && slices.Equal(row.Tags, c.Tags) &&
		sameText(row.Desc, c.Desc) && sameText(row.Use, c.Use) && sameText(row.Effect, c.Effect) && sameText(row.Schema, c.Schema) &&
		row.EncryptedDataKey == c.EncryptedDataKey
}

func (d Domains) collectConfigs(s *seed.Seed) {
	named := func(key config.Key) seed.Config {
		c := seed.Config{Namespace: key.Namespace, Group: key.Group, DataID: key.DataID}
		if c.Namespace == d.Configs.Behaviour().DefaultNamespace {
			c.Namespace = ""
		}
		if c.Namespace == publicTenant {
			c.Namespace = ""
			c.TenantPublic = true
		}
		if c.Group == defaultGroup {
			c.Group = ""
		}
		return c
	}
	for _, row := range d.Configs.Configs(nil) {
		c := named(row.Key)
		c.Tags = row.Tags
		c.AppName = row.App
		c.Desc = row.Desc
		c.Use = row.Use
		c.Effect = row.Effect
		c.Schema = row.Schema
		c.EncryptedDataKey = row.EncryptedDataKey
		c.Content = row.Content
		if row.Type != "text" {
			c.Type = &row.Type
		}
		s.Configs = append(s.Configs, c)
	}
	for _, g := range d.Configs.Grays() {
		c := named(g.Key)
		c.AppName = g.App
		c.Content = g.Content
		if g.Rule.Type == config.RuleBeta {
			c.Beta = g.Rule.Expr
		} else {
			c.Tag = g.Rule.Expr
		}
		s.Configs = append(s.Configs, c)
	}
}
