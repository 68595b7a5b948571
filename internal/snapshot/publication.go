package snapshot

import (
	"maps"
	"mime/multipart"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// allConfigs plans those of a snapshot. A beta needs its configuration, and a row with the tenant "public" must not take the place of one in
// the default namespace, so these come later.
func (p *planner) allConfigs(configs []seed.Config) {
	for _, isBeta := range []bool{false, true} {
		for _, isTenantPublic := range []bool{false, true} {
			for _, c := range configs {
				if c.Tag == "" && (c.Beta != "") == isBeta && c.TenantPublic == isTenantPublic {
					p.config(c)
				}
			}
		}
	}
}

// config plans a configuration or a beta.
func (p *planner) config(c seed.Config) {
	key := configKey(c)
	step := p.update(key, p.wanted[key].attributes, p.present[key].attributes, api.Request{})
	switch {
	case step != nil:
		c = p.withContentOfServer(c)
		step.content = new(c.Content)
	case p.missing[key]:
		step = p.add(key, api.Request{})
	default:
		p.lostDataKey(c)
		return
	}
	id := api.Config{Namespace: p.tenant(key.Namespace), Group: c.Group, DataID: c.DataID}
	if c.TenantPublic && !isBefore(p.found.version(), firstMappingPublic) {
		id.Namespace = p.tenant(api.DefaultNamespace)
		p.moveToDefaultNamespace(step)
	}
	if p.isAlias(c.Namespace) {
		step.Obstacle = "this release takes the name of its namespace for the default namespace: move it to another one"
	}
	step.write = p.publication(c, id)
	step.check = p.details(id)
	if c.Beta != "" {
		step.check = p.version.GetBeta(id)
	}
	p.dataKey(step, c, id)
	p.fitSize(step, c, id)
	if c.ContentHash != "" {
		step.Obstacle = "the snapshot has only the hash of its content: take it with --contents"
	}
	if c.Beta == "" {
		p.refused[key] = step.Obstacle != "" && step.Fields == nil
	} else if step.Obstacle == "" && p.refused[key.owner()] { // no list of the server would show such a beta
		step.Obstacle = "its configuration cannot be created"
	}
}

// withContentOfServer lets a snapshot without contents update a configuration: the server has the content that has the same hash.
func (p *planner) withContentOfServer(c seed.Config) seed.Config {
	current := p.configs[configKey(c)]
	c.Content = current.Content
	c.ContentHash = ""
	if current.EncryptedDataKey != "" {
		c.EncryptedDataKey = current.EncryptedDataKey
		c.EncryptedDataKeyHash = ""
	}
	return c
}

// moveToDefaultNamespace is for a row with the tenant "public" on a release that no longer makes such rows.
func (p *planner) moveToDefaultNamespace(step *Step) {
	moved := step.inDefaultNamespace()
	_, wantsTwin := p.wanted[moved]
	_, hasTwin := p.present[moved]
	switch {
	case step.Fields != nil:
		step.Obstacle = "this release takes public for the default namespace, so no request changes this row"
	case wantsTwin && p.wanted[moved].attributes["content"] == p.wanted[step.Key].attributes["content"]:
		step.Remark = "as the configuration of this name in the default namespace, which has the same content"
	case wantsTwin || hasTwin:
		step.Obstacle = "this release takes public for the default namespace, which has another configuration of this name: merge the two"
	default:
		step.Remark = "in the default namespace, which this release also calls public"
	}
}

func (p *planner) publication(c seed.Config, id api.Config) api.Request {
	write := p.version.Publish(id, api.Publication{Content: c.Content, BetaIPs: c.Beta})
	tags := "config_tags"
	if p.isV3() {
		tags = "configTags"
	}
	for name, value := range configSettings(c, tags) {
		write.Form.Set(name, value)
	}
	return write
}

// configSettings returns the parameters of a publication that are not empty. tags is the name of the one for the tags.
func configSettings(c seed.Config, tags string) map[string]string {
	settings := map[string]string{
		"type": or(c.Type, ""), "appName": c.AppName, tags: strings.Join(c.Tags, ","),
		"desc": or(c.Desc, ""), "use": or(c.Use, ""), "effect": or(c.Effect, ""), "schema": or(c.Schema, ""),
	}
	maps.DeleteFunc(settings, func(_, value string) bool { return value == "" })
	return settings
}

func publicationOverGRPC(c seed.Config, id api.Config) api.Request {
	request := api.GRPC.Publish(id, api.Publication{Content: c.Content, BetaIPs: c.Beta})
	payload, _ := request.Payload.(wire.ConfigPublishRequest)
	for name, value := range configSettings(c, "config_tags") {
		payload.AdditionMap[name] = wire.Text(value)
	}
	if c.EncryptedDataKey != "" {
		payload.AdditionMap[dataKey] = wire.Text(c.EncryptedDataKey)
	}
	return request
}

// maxForm is the size of the parameters that Tomcat takes by default. It drops those of a larger request without an error of its own.
const maxForm = 2 << 20

// fitSize finds another way for a content that is too large for a form, whose encoding triples Chinese text.
func (p *planner) fitSize(step *Step, c seed.Config, id api.Config) {
	if step.write.Form == nil || len(step.write.Form.Encode()) < maxForm {
		return
	}
	step.write = inParts(step.write)
	if len(step.write.Body) >= maxForm && !p.is1x {
		step.write = publicationOverGRPC(c, id)
		step.Remark = "over gRPC, because it is too large for HTTP"
	}
}

// inParts returns a request with its form as multipart/form-data, which does not encode the values.
func inParts(r api.Request) api.Request {
	var body strings.Builder // writes to it cannot fail
	parts := multipart.NewWriter(&body)
	for _, name := range slices.Sorted(maps.Keys(r.Form)) {
		_ = parts.WriteField(name, r.Form.Get(name))
	}
	_ = parts.Close()
	header := map[string]string{"Content-Type": parts.FormDataContentType()}
	maps.Copy(header, r.Header)
	r.Form = nil
	r.Body = body.String()
	r.Header = header
	return r
}
