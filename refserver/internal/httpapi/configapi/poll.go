package configapi

import (
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Separators in a long poll: each entry ends with pollLine, pollWord separates its fields.
const (
	pollWord = "\x02"
	pollLine = "\x01"
)

// maxPollKeys is the maximum number of keys in a long poll.
const maxPollKeys = 10000

// errPoll rejects a long poll that cannot be parsed.
var errPoll = errors.New("invalid probeModify")

// parsePoll reads dataId, group, md5 and optional namespace of each entry. It skips an unterminated last entry. If a key occurs
// twice, the last entry counts. namespace returns the stored id of a namespace.
// Source: nacos 1.4.8 config/src/main/java/com/alibaba/nacos/config/server/utils/MD5Util.java:118-162.
func parsePoll(text string, namespace func(string) string) ([]config.ListenContext, error) {
	keys := make([]config.ListenContext, 0, strings.Count(text, pollLine))
	places := map[config.Key]int{}
	for {
		entry, rest, whole := strings.Cut(text, pollLine)
		words := strings.Split(entry, pollWord)
		if len(words) > 4 {
			return nil, errPoll
		}
		if !whole {
			return keys, nil
		}
		if len(words) < 3 || web.Blank(words[0]) || web.Blank(words[1]) {
			return nil, errPoll
		}
		l := config.ListenContext{Key: config.Key{DataID: words[0], Group: words[1]}, MD5: words[2], Unnamed: len(words) == 3 || web.Blank(words[3])}
		if !l.Unnamed {
			l.Namespace = words[3]
		}
		l.Namespace = namespace(l.Namespace)
		if place, known := places[l.Key]; known {
			keys[place] = l
		} else {
			places[l.Key] = len(keys)
			keys = append(keys, l)
		}
		if len(keys) > maxPollKeys {
			return nil, errPoll
		}
		text = rest
	}
}

// v1Poll returns the keys whose md5 differs from that of the client: at once if one differs or the client does not want to
// wait, otherwise after a change or the timeout.
// Source: nacos 1.4.8 and 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/service/LongPollingService.java.
func v1Poll(c call) (any, error) {
	poll, err := c.poll()
	if err != nil {
		return nil, failure.NewArgument("%s", err)
	}
	asked, long := c.Header["Long-Pulling-Timeout"]
	if !long {
		c.pollOnce(c.configs.Changed(poll))
		return web.AlreadyWritten{}, nil
	}
	hold, legal := java.Integer(asked[0], 64)
	if !legal && c.B.ConfigHTTP.PollChecksTimeoutFirst {
		return nil, failure.NewArgument("%s", java.NotANumber(asked[0]))
	}
	atOnce := strings.EqualFold(c.Header.Get("Long-Pulling-Timeout-No-Hangup"), "true")
	if atOnce && !c.configs.UsesFixedPolling() || !legal {
		changed := c.configs.Changed(poll)
		if !legal && !atOnce && len(changed) == 0 {
			return nil, failure.NewArgument("%s", java.NotANumber(asked[0]))
		}
		c.pollAnswer(changed)
		return web.AlreadyWritten{}, nil
	}
	held := c.configs.StartLongPoll(poll, time.Duration(min(max(hold, 0), 1<<40))*time.Millisecond)
	c.Params = nil // frees memory: the request may be big and wait for long
	select {
	case changed := <-held.Done():
		c.pollAnswer(changed)
	case <-c.Context().Done():
		held.Cancel()
	}
	return web.AlreadyWritten{}, nil
}

// poll reads the long poll in a request.
func (c call) poll() (config.Poll, error) {
	text := c.Params["Listening-Configs"]
	if web.Blank(text) {
		return config.Poll{}, errPoll
	}
	text, err := decodePoll(text)
	if err != nil {
		return config.Poll{}, err
	}
	keys, err := parsePoll(text, c.others)
	return config.Poll{Keys: keys, IP: c.clientIP(), Tag: c.Header.Get("Vipserver-Tag")}, err
}

// Polled returns the configurations in a long poll.
func (a *API) Polled(c *web.Call) ([]config.Key, error) {
	poll, err := call{c, a}.poll()
	keys := make([]config.Key, len(poll.Keys))
	for i, l := range poll.Keys {
		keys[i] = l.Key
	}
	return keys, err
}

// pollAnswer responds with the changed configurations.
func (c call) pollAnswer(changed []config.ListenContext) {
	if len(changed) == 0 {
		c.StatusOnly(http.StatusOK)
		return
	}
	c.ForbidCaching()
	c.Send(http.StatusOK, "application/json", []byte(encodeChanged(changed)+"\n"))
}

func encodeChanged(changed []config.ListenContext) string {
	var b strings.Builder
	for _, l := range changed {
		b.WriteString(l.DataID + pollWord + l.Group)
		if !l.Unnamed {
			b.WriteString(pollWord + l.Namespace)
		}
		b.WriteString(pollLine)
	}
	return encodeURL(b.String())
}

// bodyVersion is the first client version that does not get the changes in headers.
const bodyVersion = 204

// pollOnce responds to a request that does not wait: in headers, to newer clients with an empty response.
// Source: nacos 1.4.8 config/src/main/java/com/alibaba/nacos/config/server/controller/ConfigServletInner.java:88-115; measured.
func (c call) pollOnce(changed []config.ListenContext) {
	if versionNumber(c.Header.Get("Client-Version")) < bodyVersion {
		var old strings.Builder
		for _, l := range changed {
			old.WriteString(l.DataID + ":" + l.Group + ";")
		}
		c.setRawHeader("Probe-Modify-Response", old.String())
		c.setRawHeader("Probe-Modify-Response-New", encodeChanged(changed))
	}
	c.ForbidCaching()
	c.StatusOnly(http.StatusOK)
}

// versionNumber joins the numeric parts of a version: 2.0.4 becomes 204. A missing version counts as 2.0.0.
func versionNumber(version string) int {
	if version == "" {
		return 200
	}
	sum := 0
	for part := range strings.SplitSeq(version, ".") {
		if n, err := strconv.ParseInt(part, 10, 32); err == nil {
			sum = sum*10 + int(n)
		}
	}
	return sum
}
