package configapi

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// v3BasicConfig is a configuration in v3 lists.
type v3BasicConfig struct {
	ID        int64   `json:"id,string"`
	Namespace string  `json:"namespaceId"`
	Group     string  `json:"groupName"`
	DataID    string  `json:"dataId"`
	MD5       *string `json:"md5"`
	Type      *string `json:"type"`
	App       string  `json:"appName"`
	Created   int64   `json:"createTime"`
	Modified  int64   `json:"modifyTime"`
	*v3Description
}

// v3Description is the part of a listed configuration that only some lines have.
type v3Description struct {
	Desc *string `json:"desc"`
	Tags *string `json:"configTags"`
}

// listedDescription returns a description and tags for a list, nil on lines whose lists lack both.
func (c call) listedDescription(desc *string, tags []string) *v3Description {
	if !c.B.V3.ListsDescriptions {
		return nil
	}
	return &v3Description{desc, web.OrNull(strings.Join(tags, ","))}
}

// v3Listed returns a configuration for lists, without its times.
func v3Listed(row config.Config) v3BasicConfig {
	return v3BasicConfig{
		ID: row.ID, Namespace: row.Namespace, Group: row.Group, DataID: row.DataID, MD5: &row.MD5, Type: web.OrNull(row.Type), App: row.App,
	}
}

// v3ConfigDetail is a configuration with all fields.
type v3ConfigDetail struct {
	v3BasicConfig
	Content          string  `json:"content"`
	Desc             *string `json:"desc"`
	EncryptedDataKey *string `json:"encryptedDataKey"`
	User             *string `json:"createUser"`
	IP               *string `json:"createIp"`
	Tags             *string `json:"configTags"`
}

func (c call) v3Detailed(row config.Config) v3ConfigDetail {
	basic := v3Listed(row)
	basic.Created = row.Modified
	basic.Modified = row.Modified
	if c.B.V3.KeepsCreationTime {
		basic.Created = cmp.Or(row.Created, row.Modified)
	}

	return v3ConfigDetail{
		basic, row.Content, row.Desc, &row.EncryptedDataKey, web.OrNull(row.User), web.OrNull(row.IP), web.OrNull(strings.Join(row.Tags, ",")),
	}
}

func v3Config(c call) (any, error) {
	found, err := consoleConfig(c)
	if err == nil && found == nil {
		err = failure.NewChecked(http.StatusNotFound, failure.CodeResourceNotFound, "Config not exist, please publish Config first.")
	}
	return found, err
}

// consoleConfig returns null for an unknown configuration.
func consoleConfig(c call) (any, error) {
	key, err := c.v3ConfigKey()
	if err != nil {
		return nil, err
	}
	row, known := c.configs.Detail(key)
	if !known {
		return nil, nil
	}
	return c.v3Detailed(row), nil
}

func v3PublishConfig(c call) (any, error) {
	key, err := c.v3ConfigKey()
	if err != nil {
		return nil, err
	}
	content, err := c.Params.Field("content")
	if err != nil {
		return nil, err
	}
	return c.publish(key, content)
}

// publish checks and stores a publication over v2 and v3.
func (c call) publish(key config.Key, content string) (any, error) {
	all := c.configs
	if err := cmp.Or(all.CheckNames(&key.DataID, &key.Group), all.CheckContent(&content), all.CheckTagV2(c.Params["tag"])); err != nil {
		return nil, err
	}
	return true, all.Publish(c.publication(key, "srcUser", "configTags"))
}

// v3UpdateMetadata changes the description and the tags of a configuration.
func v3UpdateMetadata(c call) (any, error) {
	key, err := c.v3ConfigKey()
	if err != nil {
		return nil, err
	}
	return true, c.configs.UpdateMetadata(key, c.Params.OptionalText("configTags"), c.Params.OptionalText("desc"))
}

func v3RemoveConfig(c call) (any, error) {
	key, err := c.v3ConfigKey()
	if err == nil {
		err = c.configs.CheckTagV2(c.Params["tag"])
	}
	if err != nil {
		return nil, err
	}
	return true, c.configs.Remove(key, c.Params["tag"], c.configAuthor(""))
}

// v3RemoveConfigs fails at the first empty id.
func v3RemoveConfigs(c call) (any, error) {
	whole, err := c.removeConfigs()
	if err == nil && !whole {
		return unsuccessful(failure.CodeServerError, web.CodeText(failure.CodeServerError), nil), nil
	}
	return true, err
}

func consoleRemoveConfigs(c call) (any, error) {
	whole, err := c.removeConfigs()
	if err == nil && !whole {
		err = web.Unexpected(`Cannot invoke "java.lang.Long.longValue()" because "id" is null`)
	}
	return true, err
}

// removeConfigs deletes the configurations with the listed ids, up to the first empty one. whole is false if there is an empty
// one.
func (c call) removeConfigs() (whole bool, err error) {
	list, err := c.requiredIDs()
	if err != nil {
		return false, err
	}
	ids := make([]int64, 0, len(list))
	for _, id := range list {
		if id == nil {
			break
		}
		ids = append(ids, *id)
	}
	var within *string
	if c.B.V3.KeepsNamespaces {
		within = new(c.configs.Namespace(c.Params["namespaceId"]))
	}
	_, err = c.configs.RemoveAll(ids, within, c.configAuthor(""))
	return len(ids) == len(list), err
}

// unsuccessful returns a failure that is sent with status 200.
func unsuccessful(code int, message string, data any) web.NoEnvelope {
	return web.NoEnvelope{Value: web.Envelope{Code: code, Message: &message, Data: data}}
}

func v3SearchConfigs(c call) (any, error) {
	return c.searchConfigs(c.Params.Or("search", "blur") == "blur", c.Params["configDetail"])
}

// consoleConfigs does not search contents, and all names are patterns.
func consoleConfigs(c call) (any, error) { return c.searchConfigs(true, "") }

// searchConfigs returns a page of configurations. Searches for exact names ignore types.
func (c call) searchConfigs(blur bool, content string) (any, error) {
	no, size, err := c.PageForm()
	if err == nil {
		err = web.CheckedPage(no, size)
	}
	if err != nil {
		return nil, err
	}
	p := c.Params
	search := config.Search{
		Blur: blur, Namespace: c.configs.Namespace(p["namespaceId"]), DataID: p["dataId"], Group: p["groupName"], App: p["appName"],
		Content: content, Tags: commaList(p["configTags"]), PageNo: no, PageSize: size,
	}
	if blur {
		search.Types = commaList(p["type"])
	}
	found, err := c.configs.Search(search)
	if err != nil {
		return nil, err
	}
	return configPage(found, func(row config.Config) v3BasicConfig {
		view := v3Listed(row)
		read := c.found(row, search)
		view.MD5 = read.MD5
		view.Type = read.Type
		view.v3Description = c.listedDescription(row.Desc, row.Tags)
		return view
	}), nil
}

// commaList splits a comma-separated list; nil if it is blank.
func commaList(text string) []string {
	if java.IsBlank(text) {
		return nil
	}
	return java.Split(text, ",")
}
