package api_test

import (
	"net/url"
	"testing"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWithAndWithoutLeaveTheOriginalAlone(t *testing.T) {
	original := api.Request{HTTPRequest: wire.HTTPRequest{Query: url.Values{"a": {"1"}, "b": {"2"}}}}
	for _, c := range []struct {
		request api.Request
		want    string
	}{
		{original.With("a", "3"), "a=3&b=2"},
		{original.With("c", "3", "4"), "a=1&b=2&c=3&c=4"},
		{original.With("a", ""), "a=&b=2"},
		{original.Without("a", "b", "unknown"), ""},
		{api.Request{}.With("a", "1"), "a=1"},
		{original, "a=1&b=2"},
	} {
		if found := c.request.Query.Encode(); found != c.want {
			t.Errorf("expected the query %q, found %q", c.want, found)
		}
	}
}
