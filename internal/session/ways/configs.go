package ways

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ConfigGroup is the group and the namespace of configurations in all runs, because Nacos keeps a row with the capacity of each.
const ConfigGroup = "tck-config"

const content = "a=1"

// findConfigs returns the ways to publish and to read.
func (f *finder) findConfigs(ctx context.Context) []api.Way {
	if !f.Configs {
		return nil
	}

	needs := func(v *api.Version) string { return v.PublishConfig(api.Config{}, content).Feature }
	served := f.versions(needs)
	tried := sideBySide(served, func(v *api.Version) []api.Way { return f.tryConfig(ctx, v) })
	return slices.Concat(f.unserved(served, api.Publish), slices.Concat(tried...))
}

// tryConfig publishes, reads and deletes a configuration.
func (f *finder) tryConfig(ctx context.Context, v *api.Version) []api.Way {
	s := f.newSender(ctx, v, f.form, wire.ModuleConfig)
	if s == nil {
		return nil
	}
	defer s.close()

	config := api.Config{Namespace: ConfigGroup, Group: ConfigGroup, DataID: fmt.Sprintf("tck-ways-%s-%s", v.Name, f.id)}
	entry := s.prepareDeletion(config)

	publication := v.PublishConfig(config, content)
	answer := s.write(ctx, publication)
	if s.isRefusal(answer) {
		noteRefusal(entry, answer)
		return []api.Way{{Task: api.Publish, Name: v.Name, Problem: refusal(publication, answer)}}
	}

	defer s.deleteOverGRPC(ctx, config)
	if answer.IsMissing() {
		return nil
	}

	get := v.GetConfig(config)
	answer, isShown := s.await(ctx, get, func(a api.Answer) bool { return v.ServedConfig(a, nil).Is(content) })
	publish := api.Way{Task: api.Publish, Name: v.Name}
	read := api.Way{Task: api.ReadConfig, Name: v.Name}

	switch {
	case isShown:
	case s.isRefusal(answer) && !v.ServedConfig(answer, nil).IsAbsent:
		read.Problem = refusal(get, answer)
	default: // a server that has just started can take much longer to fill its cache
		return []api.Way{publish}
	}
	return []api.Way{publish, read}
}

// prepareDeletion returns nil for a server without HTTP, because a journal has only requests of HTTP.
func (s *sender) prepareDeletion(config api.Config) *undo.Entry {
	f := s.finder
	if f.target.HTTP == "" {
		return nil
	}

	version := s.version
	if version == api.GRPC {
		version = f.usual()
	}
	return f.undoAtEnd("delete a configuration of a test", s.form, version, func(v *api.Version) api.Request { return v.DeleteConfig(config) })
}

// deleteOverGRPC uses the connection that has published: Nacos 3 by default lets anonymous clients publish over gRPC, but not delete over HTTP.
func (s *sender) deleteOverGRPC(ctx context.Context, config api.Config) {
	if s.conn == nil {
		return
	}

	journal := s.finder.target.Undo
	journal.Leaves(undo.ConfigHistory)
	journal.LeavesQuotaRow(config)

	answer := s.send(context.WithoutCancel(ctx), api.GRPC.DeleteConfig(config))
	if answer.Acknowledged() {
		journal.Leaves(undo.ConfigHistory)
	}
}

// noteRefusal forgets the deletion of data that the server has certainly not stored. The entry may be nil.
func noteRefusal(entry *undo.Entry, answer api.Answer) {
	switch {
	case entry == nil:
	case answer.LacksRoute() || answer.IsForbidden():
		entry.Forget()
	default:
		entry.Refused()
	}
}
