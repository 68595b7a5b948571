package api

import (
	"cmp"
	"crypto/md5" //nolint:gosec // the checksum of the protocol
	"encoding/hex"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// MD5 returns the checksum by which clients and servers compare the contents of configurations. It is empty for no content.
func MD5(content string) string {
	if content == "" {
		return ""
	}
	sum := md5.Sum([]byte(content)) //nolint:gosec // as above
	return hex.EncodeToString(sum[:])
}

// ServedConfig is what the answer to GetConfig says. It is the zero value for other errors than "not found".
type ServedConfig struct {
	// Content is not empty if the configuration was found. MD5 and Type are empty if the server does not send them.
	Content, MD5, Type string
	// NotFound is true if the server says so in the way that clients understand.
	NotFound bool
	// IsAbsent is true if the server says so in any way.
	IsAbsent bool
}

// Is reports whether the configuration has the content. The empty content stands for one that does not exist.
func (c ServedConfig) Is(content string) bool {
	return c.Content == content && c.IsAbsent == (content == "")
}

// ServedConfig reads the answer to GetConfig. The HTTP headers have canonical names.
func (v *Version) ServedConfig(a Answer, header map[string]string) ServedConfig {
	const codeNotFound = 20004
	var body struct {
		Code, ResultCode, ErrorCode int
		Data                        json.RawMessage
	}
	var found struct{ Content, MD5, ContentType string }
	_ = json.Unmarshal([]byte(a.Body), &body) // properties of another type stay empty
	switch {
	case v == GRPC && body.ErrorCode == wire.CodeConfigNotFound, v.HasCodes && body.Code == codeNotFound:
		return ServedConfig{NotFound: true, IsAbsent: true}
	case v != V3 && a.Status == http.StatusNotFound:
		return ServedConfig{NotFound: true, IsAbsent: true}
	case v == GRPC && body.ResultCode == wire.CodeSuccess:
		_ = json.Unmarshal([]byte(a.Body), &found)
	case a.Status != http.StatusOK, v.HasCodes && body.Code != 0:
		return ServedConfig{IsAbsent: a.IsNotFound()}
	case v == V3:
		_ = json.Unmarshal(body.Data, &found)
	case v == V2:
		_ = json.Unmarshal(body.Data, &found.Content)
		found.MD5 = header["Content-Md5"]
		found.ContentType = header["Config-Type"]
	default:
		found.Content = a.Body
		found.MD5 = header["Content-Md5"]
		found.ContentType = header["Config-Type"]
	}
	return ServedConfig{Content: found.Content, MD5: found.MD5, Type: found.ContentType}
}

// ChangedConfigs returns the configurations in the answer to a long poll or to Listen, or in a notification.
func (a Answer) ChangedConfigs() (changed []Config) {
	type ref struct{ Tenant, Group, DataID string }
	var message struct {
		ref
		ChangedConfigs []ref
	}
	if json.Unmarshal([]byte(a.Body), &message) == nil {
		for _, r := range append(message.ChangedConfigs, message.ref) {
			if r.DataID != "" {
				changed = append(changed, Config{Namespace: r.Tenant, Group: r.Group, DataID: r.DataID})
			}
		}
		return changed
	}
	list, _ := url.QueryUnescape(strings.TrimSpace(a.Body)) // empty if it is malformed
	for entry := range strings.SplitSeq(list, "\x01") {
		if words := append(strings.Split(entry, "\x02"), ""); len(words) > 2 {
			changed = append(changed, Config{DataID: words[0], Group: words[1], Namespace: words[2]})
		}
	}
	return changed
}

// Items returns the objects on a page of configurations, of their history or of accounts.
func (a Answer) Items() (items []map[string]any) {
	list, _ := a.Content()["pageItems"].([]any)
	for _, item := range list {
		if object, isObject := item.(map[string]any); isObject {
			items = append(items, object)
		}
	}
	return items
}

// ConfigID returns the id in the details of a configuration, whether it is a text or a number of 19 digits.
func (a Answer) ConfigID() string {
	var details struct {
		ID   json.Number
		Data struct{ ID json.Number }
	}
	_ = json.Unmarshal([]byte(a.Body), &details) // without an id, the requests that need it fail
	return cmp.Or(details.ID, details.Data.ID).String()
}
