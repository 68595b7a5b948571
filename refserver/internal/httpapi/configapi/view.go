package configapi

import (
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/table"
)

// JSON views of configurations, variants and history in v1 and v2. Some lines omit properties.

// optionalText is a property that only some lines have: text or null there, omitted on others.
type optionalText struct {
	has  bool
	text *string
}

// IsZero reports whether the property is omitted.
func (s optionalText) IsZero() bool { return !s.has }

// MarshalJSON implements json.Marshaler.
func (s optionalText) MarshalJSON() ([]byte, error) { return json.Marshal(s.text) }

// configInfo is a configuration in the results of searches.
type configInfo struct {
	ID               string       `json:"id"`
	DataID           string       `json:"dataId"`
	Group            string       `json:"group"`
	Content          *string      `json:"content"`
	MD5              *string      `json:"md5"`
	EncryptedDataKey optionalText `json:"encryptedDataKey,omitzero"`
	Tenant           string       `json:"tenant"`
	App              string       `json:"appName"`
	Type             *string      `json:"type"`
}

// configAllInfo is a configuration with all fields.
type configAllInfo struct {
	configInfo
	configAuthor
	Desc   *string `json:"desc"`
	Use    *string `json:"use"`
	Effect *string `json:"effect"`
	Schema *string `json:"schema"`
	Tags   *string `json:"configTags"`
}

// configAuthor is the time and the author of the last write. Real servers with embedded storage return them as those of the
// creation too. Times are in milliseconds since 1970.
type configAuthor struct {
	Created  int64   `json:"createTime"`
	Modified int64   `json:"modifyTime"`
	User     *string `json:"createUser"`
	IP       string  `json:"createIp"`
}

// configAdvanceInfo has the descriptive fields of a configuration.
type configAdvanceInfo struct {
	configAuthor
	Desc   *string `json:"desc"`
	Use    *string `json:"use"`
	Effect *string `json:"effect"`
	Type   *string `json:"type"`
	Schema *string `json:"schema"`
	Tags   *string `json:"configTags"`
}

// configBeta is a beta with its client addresses.
type configBeta struct {
	configInfo
	BetaIPs string `json:"betaIps"`
}

// configWrapper is a configuration in the list of a namespace.
type configWrapper struct {
	configInfo
	Modified int64 `json:"lastModified"`
}

// configHistory is a row of the history.
type configHistory struct {
	ID               string       `json:"id"`
	LastID           int          `json:"lastId"`
	DataID           string       `json:"dataId"`
	Group            string       `json:"group"`
	Tenant           string       `json:"tenant"`
	App              string       `json:"appName"`
	MD5              *string      `json:"md5"`
	Content          *string      `json:"content"`
	IP               string       `json:"srcIp"`
	User             *string      `json:"srcUser"`
	Op               string       `json:"opType"`
	PublishType      optionalText `json:"publishType,omitzero"`
	GrayName         optionalText `json:"grayName,omitzero"`
	ExtInfo          optionalText `json:"extInfo,omitzero"`
	Created          string       `json:"createdTime"`
	Modified         string       `json:"lastModifiedTime"`
	EncryptedDataKey optionalText `json:"encryptedDataKey,omitzero"`
}

// listed returns a configuration for a page of a search.
func (c call) listed(row config.Config) configInfo {
	return configInfo{
		ID: strconv.FormatInt(row.ID, 10), DataID: row.DataID, Group: row.Group, Content: &row.Content,
		EncryptedDataKey: c.encryption(nil), Tenant: row.Namespace, App: row.App, Type: web.OrNull(row.Type),
	}
}

// detailed is listed with the md5 and the encryption key.
func (c call) detailed(row config.Config) configInfo {
	view := c.listed(row)
	view.MD5 = &row.MD5
	view.EncryptedDataKey = c.encryption(&row.EncryptedDataKey)
	return view
}

// complete returns a configuration with all fields.
func (c call) complete(row config.Config) configAllInfo {
	return configAllInfo{c.detailed(row), author(row), row.Desc, row.Use, row.Effect, row.Schema, tagList(row)}
}

// advanced returns the descriptive fields of a configuration.
func advanced(row config.Config) configAdvanceInfo {
	return configAdvanceInfo{author(row), row.Desc, row.Use, row.Effect, web.OrNull(row.Type), row.Schema, tagList(row)}
}

func author(row config.Config) configAuthor {
	return configAuthor{row.Modified, row.Modified, web.OrNull(row.User), row.IP}
}

func tagList(row config.Config) *string { return web.OrNull(strings.Join(row.Tags, ",")) }

// encryption returns the encryption key of a content, omitted on some lines.
func (c call) encryption(key *string) optionalText {
	return optionalText{c.B.ConfigHTTP.TellsEncryption, key}
}

// historyRow returns a row of the history for lists, without its content.
func (c call) historyRow(row config.History) configHistory {
	shown := c.B.ConfigHTTP.TellsPublishType
	return configHistory{
		ID: strconv.FormatInt(row.NID, 10), LastID: -1, DataID: row.DataID, Group: row.Group, Tenant: row.Namespace, App: row.App,
		IP: row.IP, User: web.OrNull(row.User), Op: opColumn(row.Op),
		PublishType: optionalText{shown, &row.PublishType}, GrayName: optionalText{shown, &row.GrayName}, ExtInfo: optionalText{shown, &row.ExtInfo},
		Created: historyTime(historyCreatedMillis), Modified: historyTime(row.Modified),
		EncryptedDataKey: c.encryption(nil),
	}
}

func historyTime(millis int64) string {
	return time.UnixMilli(millis).UTC().Format("2006-01-02T15:04:05.000+00:00")
}

// historyDetail returns a row of the history with its content.
func (c call) historyDetail(row config.History) configHistory {
	view := c.historyRow(row)
	view.MD5 = &row.MD5
	view.Content = &row.Content
	view.EncryptedDataKey = c.encryption(&row.EncryptedDataKey)
	return view
}

// configPage renders a page and each of its items.
func configPage[From, To any](page table.Page[From], view func(From) To) web.PageView[To] {
	items := make([]To, len(page.Items))
	for i, item := range page.Items {
		items[i] = view(item)
	}
	return web.PageView[To]{Total: page.Total, Number: page.Number, Available: page.Available, Items: items}
}
