package metadata

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// override returns the instance with the values of an operator.
func override(i api.Instance) api.Instance {
	return i.With("weight", "2").With("metadata", `{"a":"2"}`)
}

// overridden matches a response in which the instance has the values of override.
func overridden(h engine.History, step string) *match.ResponseMatcher {
	return match.HaveResponse(step).ShowingWeight(h, "instance", 2).ShowingMetadata(h, "instance", "a=2")
}
