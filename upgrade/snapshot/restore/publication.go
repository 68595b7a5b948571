package restore

import (
	"maps"
	"mime/multipart"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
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
	key := snapshot.KeyOf(c)
	step := p.update(key, p.wanted[key].Attributes, p.present[key].Attributes, api.Request{})
	switch {
	case step != nil && step.replaces:
	case step != nil:
		c = p.withContentOfServer(c)
	case p.missing[key]:
		step = p.add(key, api.Request{})
	default:
		p.lostDataKey(c)
		return
	}
	id := api.Config{Namespace: p.Tenant(key.Namespace), Group: c.Group, DataID: c.DataID}
	if c.TenantPublic && !snapshot.IsBefore(p.found.Version(), firstMappingPublic) {
		id.Namespace = p.Tenant(api.DefaultNamespace)
		p.moveToDefaultNamespace(step)
	}
	if p.isAlias(c.Namespace) {
		step.Obstacle = "this release takes the name of its namespace for the default namespace: move it to another one"
	}
	step.write = p.publication(c, id)
	p.clearRemovedFields(step)
	p.dataKey(step, c, id)
	p.fitSize(step, c, id)
	p.compareAndSet(step, c)
	p.fitBasicServer(step, c)
	if c.ContentHash != "" {
		step.Obstacle = "the snapshot has only the hash of its content: take it with --contents"
	}
	if c.Beta == "" {
		p.refused[key] = step.Obstacle != "" && step.Fields == nil
	} else if step.Obstacle == "" && p.refused[key.Owner()] { // no list of the server would show such a beta
		step.Obstacle = "its configuration cannot be created"
	}
}

// compareAndSet lets the server refuse a publication if somebody has published since the last read. Older releases ignore that request.
func (p *planner) compareAndSet(step *Step, c seed.Config) {
	checksum := noChecksum
	if step.Fields != nil {
		current := p.configs[step.Key]
		// With a checksum, embedded storage drops the update of a beta. The checksum of an encrypted content is not always known.
		if c.Beta != "" || snapshot.DataKeyOf(c)+snapshot.DataKeyOf(current) != "" {
			return
		}
		checksum = api.MD5(current.Content)
	}

	if payload, isGRPC := step.write.Payload.(wire.ConfigPublishRequest); isGRPC {
		payload.CASMD5 = new(wire.Text(checksum))
		step.write.Payload = payload
		return
	}

	header := map[string]string{"casMd5": checksum}
	maps.Copy(header, step.write.Header)
	step.write.Header = header
}

// withContentOfServer lets a snapshot without contents update a configuration: the server has the content that has the same hash.
func (p *planner) withContentOfServer(c seed.Config) seed.Config {
	current := p.configs[snapshot.KeyOf(c)]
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
	moved := step.InDefaultNamespace()
	step.guard.key = moved
	_, wantsTwin := p.wanted[moved]
	_, hasTwin := p.present[moved]
	switch {
	case step.Fields != nil:
		step.Obstacle = "this release takes public for the default namespace, so no request changes this row"
	case wantsTwin && p.wanted[moved].Attributes["content"] == p.wanted[step.Key].Attributes["content"]:
		step.Remark = "as the configuration of this name in the default namespace, which has the same content"
	case wantsTwin || hasTwin:
		step.Obstacle = "this release takes public for the default namespace, which has another configuration of this name: merge the two"
	default:
		step.Remark = "in the default namespace, which this release also calls public"
	}
}

func (p *planner) publication(c seed.Config, id api.Config) api.Request {
	write := p.API.Publish(id, api.Publication{Content: c.Content, BetaIPs: c.Beta})
	for name, value := range configSettings(c, p.tagsParameter()) {
		write.Form.Set(name, value)
	}
	return write
}

func (p *planner) tagsParameter() string {
	if p.IsV3() {
		return "configTags"
	}

	return "config_tags"
}

// configSettings returns the parameters of a publication that are not empty. tags is the name of the one for the tags.
func configSettings(c seed.Config, tags string) map[string]string {
	settings := map[string]string{
		"type": generic.Deref(c.Type, ""), "appName": c.AppName, tags: strings.Join(c.Tags, ","),
		"desc": generic.Deref(c.Desc, ""), "use": generic.Deref(c.Use, ""),
		"effect": generic.Deref(c.Effect, ""), "schema": generic.Deref(c.Schema, ""),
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
		payload.AdditionMap[snapshot.DataKeyAttribute] = wire.Text(c.EncryptedDataKey)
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

// firstMappingPublic is the first release known to store a publication for the tenant "public" in the default namespace.
const firstMappingPublic = "2.3.0"

// isAlias reports whether the server would store a publication for another namespace in the default one, where it could replace one.
func (p *planner) isAlias(namespace string) bool {
	isSpecial := strings.EqualFold(namespace, "null") || strings.EqualFold(namespace, api.DefaultNamespace)
	return isSpecial && namespace != api.DefaultNamespace && release.Between(p.found.Version(), firstMappingPublic, "3.0.0")
}
