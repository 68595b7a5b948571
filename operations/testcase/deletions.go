package testcase

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Deletions returns the changes that undo a request with the variables. inForm gives a request the form of the run.
// instancesMayStay leaves an ephemeral instance to its expiry if its deletion has no effect.
func (l *Line) Deletions(
	r *operations.Route, v operations.Variables, inForm func(operations.Request) operations.Request, instancesMayStay bool,
) (changes []undo.Change) {
	for _, s := range l.In(r.Area).Parse(r.Undo) {
		deletion := api.Request{HTTPRequest: inForm(s.Route.Request(v.And(s.With))).HTTP(), Item: s.Route.Item}
		isEphemeral := deletion.Item == api.InstanceItem && api.IsEphemeral(deletion)
		if r.API == operations.GRPC && isEphemeral { // the instance ends with its connection
			continue
		}

		change := undo.NewChange(fmt.Sprintf("undo a write of a test (%s)", s.Route.Name), deletion)
		change.Expires = deletion.Item == api.ServiceItem || (isEphemeral && instancesMayStay)
		if deletion.Item == api.NamespaceItem {
			change.Names = []string{r.Area.Expand("{name}", v)}
		}
		changes = append(changes, change)
	}
	return changes
}

// DeletionsByGrayName repeats the deletions of releases for a tag. Since 2.5, Nacos takes the tag of a deletion for the name of the gray
// release, which has a prefix. It refuses that name if the prefix makes it too long.
// Source: nacos 2.5.1 config/server/service/ConfigOperationService.java, deleteConfig; ParamUtils.TAG_MAX_LEN
func DeletionsByGrayName(changes []undo.Change) (repeated []undo.Change) {
	const longestTag = 16
	for _, change := range changes {
		tag := change.Undo.Query.Get("tag")
		if strings.TrimSpace(tag) == "" {
			continue
		}

		name := "tag_" + tag
		change.Undo = api.Request{HTTPRequest: change.Undo}.With("tag", name).HTTPRequest
		change.MayBeInvalid = change.MayBeInvalid || len(name) > longestTag
		repeated = append(repeated, change)
	}
	return repeated
}

// CountRemains tells the journal about the data of a write that no request removes.
func CountRemains(log *undo.Log, r *operations.Route, v operations.Variables, answer api.Answer) {
	switch {
	case log == nil || !r.IsWrite():
	case r.WritesConfig():
		config := api.Config{Namespace: r.Area.Expand("{namespace}", v), Group: r.Area.Expand("{group}", v)}
		log.Wrote(api.V1.PublishConfig(config, "").HTTPRequest, answer)
	case r.API != operations.GRPC:
		log.Wrote(r.Request(v).HTTP(), answer)
	case r.Area.Name == operations.NamingArea && answer.Acknowledged() && strings.TrimSpace(r.Area.Expand("{namespace}", v)) == "":
		log.Leaves(undo.EmptyServices) // no request of HTTP can name a blank namespace
	}
}
