package client

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// limitsConfig is the configuration from which Nacos 2.0 and 2.1 take their limits for connections. They keep the last limits when it
// is deleted, also after a restart.
var limitsConfig = api.Config{Group: "nacos", DataID: "nacos.internal.connection.limit.rule"}

// SetConnectionLimits publishes a rule in JSON that limits the gRPC connections of all clients. Only scenarios of the class Exclusive
// may do that. When the scenario has ended, the server gets its former limits back. The scenario does not apply to a server that does
// not show them, or whose operator has published some.
func (s *Session) SetConnectionLimits(step, rule string) {
	s.mu.Lock()
	isFirst := !s.cleaned[limitsConfig.DataID]
	s.cleaned[limitsConfig.DataID] = true
	s.mu.Unlock()
	if isFirst {
		s.restoreLimitsAtEnd()
	}
	s.Send(step, s.API.PublishConfig(limitsConfig, rule))
}

func (s *Session) restoreLimitsAtEnd() {
	if s.rehearsal != nil {
		s.rehearsal.require(s.API.Admin)
		return
	}
	load := s.Send("limits", s.API.CountConnections())
	s.Require(load.Status == http.StatusOK, "the load of the server is needed: it answered %d %q %s", load.Status, load.Body, load.Err)
	rules := slices.Compact(load.LimitRules())
	s.Assume(len(rules) == 1 && rules[0] != "", "the server does not show one rule with its limits for connections")
	isUnused := s.Configs("limits", s.API).Sample("published", s.API.GetConfig(limitsConfig)).NotFound
	s.Assume(isUnused, "the check would replace the configuration %s in the group %s", limitsConfig.DataID, limitsConfig.Group)

	s.Cleanup(func(ctx context.Context) { s.deleteLimitsConfig(ctx, rules[0]) })
	err := s.UndoAtEnd("restore the limits for connections", s.API.PublishConfig(limitsConfig, rules[0]))
	s.Require(err == nil, "a change that can be undone is needed: %v", err)
}

// deleteLimitsConfig deletes the configuration when all nodes have taken the former rule from it. An earlier deletion would leave the
// limits of the test in force, so the log for killed runs does not have this step.
func (s *Session) deleteLimitsConfig(ctx context.Context, former string) {
	send := func(r api.Request) api.Answer { return api.HTTPAnswer(s.cleanupSender(ctx)(r.HTTPRequest)) }
	for ; ctx.Err() == nil; time.Sleep(PollInterval) {
		published := send(s.API.GetConfig(limitsConfig))
		if published.IsForbidden() {
			return
		}
		if published.Body == former && slices.Equal(slices.Compact(send(s.API.CountConnections()).LimitRules()), []string{former}) {
			r := s.API.DeleteConfig(limitsConfig)
			s.target.Undo.Wrote(r.HTTPRequest, send(r))
			return
		}
	}
}
