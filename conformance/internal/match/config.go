package match

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Config returns what the response to a read of a configuration says.
func (a Answer) Config() api.ServedConfig { return a.API.ServedConfig(a.Answer, a.Header) }

// acknowledgement is what Acknowledge expects.
const acknowledgement = "success"

// Acknowledge matches if the server says that it has applied the write.
func Acknowledge(step string) *ResponseMatcher {
	return HaveResponse(step).wanting(success).Satisfying(acknowledgement, func(a Answer) bool { return a.Acknowledged() })
}

// NotAcknowledge matches if the server responds to the write with anything but success.
func NotAcknowledge(step string) *ResponseMatcher {
	return HaveResponse(step).Satisfying("an error", func(a Answer) bool { return !a.Acknowledged() })
}

// ServeConfig matches if the last read of the series has the content. The empty content stands for "not found".
func ServeConfig(series, content string) *ResponseMatcher {
	return HaveLastResponse(series).Satisfying(describeContent(content), func(a Answer) bool { return a.Config().Is(content) })
}

// ReportNoConfig is ServeConfig for "not found" in the way that clients understand.
func ReportNoConfig(series string) *ResponseMatcher {
	return ServeConfig(series, "").Satisfying(`the code of Nacos for "not found"`, func(a Answer) bool { return a.Config().NotFound })
}

func describeContent(content string) string {
	if content == "" {
		return `"not found"`
	}
	return fmt.Sprintf("the content %q", shorten(content))
}

// ListNamespace matches if the last read of the series is a list of namespaces that has the id once, or does not have it.
func ListNamespace(series, id string, listed bool) *ResponseMatcher {
	text, want := "a list without "+id, 0
	if listed {
		text = "a list that has " + id + " once"
		want = 1
	}
	return HaveLastResponse(series).Satisfying(text, func(a Answer) bool {
		all := a.Namespaces()
		return len(all) > 0 && len(slices.DeleteFunc(all, func(n api.Namespace) bool { return n.ID != id })) == want
	})
}
