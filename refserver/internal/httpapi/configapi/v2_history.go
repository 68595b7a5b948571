package configapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// historyDiff is a row of the history with the state before and after the write.
type historyDiff struct {
	ID          int64   `json:"id"`
	LastID      int     `json:"lastId"`
	DataID      string  `json:"dataId"`
	Group       string  `json:"group"`
	Tenant      string  `json:"tenant"`
	Op          string  `json:"opType"`
	PublishType string  `json:"publishType"`
	GrayName    string  `json:"grayName"`
	App         string  `json:"appName"`
	IP          string  `json:"srcIp"`
	User        *string `json:"srcUser"`
	originalSide
	updatedSide
	Created  string `json:"createdTime"`
	Modified string `json:"lastModifiedTime"`
}

type originalSide struct {
	MD5     *string `json:"originalMd5"`
	Content *string `json:"originalContent"`
	Key     *string `json:"originalEncryptedDataKey"`
	ExtInfo *string `json:"originalExtInfo"`
}

type updatedSide struct {
	MD5     *string `json:"updatedMd5"`
	Content *string `json:"updatedContent"`
	Key     *string `json:"updatedEncryptedDataKey"`
	ExtInfo *string `json:"updateExtInfo"`
}

func v2HistoryList(c call) (any, error) {
	key, err := c.configKey()
	if err != nil {
		return nil, err
	}
	key.Namespace = c.configs.Namespace(c.Params["namespaceId"])
	return c.historyPage(key)
}

func v2History(c call) (any, error) { return c.v2HistoryRow("nid", c.configs.HistoryRow) }

func v2PreviousHistory(c call) (any, error) { return c.v2HistoryRow("id", c.configs.PreviousRow) }

// v2HistoryRow returns a row with its content, null if it does not exist.
func (c call) v2HistoryRow(number string, find func(int64) (config.History, bool)) (any, error) {
	row, err := c.findHistory(c.configs.Namespace(c.Params["namespaceId"]), number, find)
	if err != nil || row == nil {
		return nil, err
	}
	return c.historyDetail(*row), nil
}

// findHistory returns the row for the number in a parameter, nil if it does not exist. It fails for a row of another
// configuration.
func (c call) findHistory(namespace, number string, find func(int64) (config.History, bool)) (*config.History, error) {
	key, err := c.configKey()
	if err != nil {
		return nil, err
	}
	n, err := spring.Long.Required(c.Params, number)
	if err != nil {
		return nil, err
	}
	key.Namespace = namespace
	row, known := find(n)
	switch {
	case !known:
		return nil, nil
	case row.Key != key:
		return nil, wrongHistory()
	}
	return &row, nil
}

// v2HistoryPair returns a row with the state before and after the write. It does not normalize the namespace.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/service/HistoryService.java:138-217; measured 3.0.3.
func v2HistoryPair(c call) (any, error) {
	found, err := c.findHistory(c.Params["namespaceId"], "nid", c.configs.HistoryRow)
	if err != nil || found == nil {
		return nil, err
	}
	row := *found
	listed := c.historyRow(*found)
	pair := historyDiff{
		ID: row.NID, LastID: listed.LastID, DataID: row.DataID, Group: row.Group, Tenant: row.Namespace, Op: row.Op,
		PublishType: row.PublishType, GrayName: row.GrayName, App: row.App, IP: row.IP, User: listed.User,
		Created: listed.Created, Modified: listed.Modified,
	}
	pair.originalSide = originalSide{&row.MD5, &row.Content, &row.EncryptedDataKey, &row.ExtInfo}
	switch row.Op {
	case config.OpInsert:
		pair.updatedSide = updatedSide(pair.originalSide)
		pair.originalSide = originalSide{new(""), new(""), new(""), new("")}
	case config.OpUpdate:
		pair.updatedSide, err = c.successor(row)
	}
	return pair, err
}

// successor returns the state after an update: the old state in the next row, or else the current state.
func (c call) successor(row config.History) (updatedSide, error) {
	if next, known := c.configs.Next(row); known {
		return updatedSide{&next.MD5, &next.Content, &next.EncryptedDataKey, &next.ExtInfo}, nil
	}
	if row.GrayName == "" {
		if now, known := c.configs.Detail(row.Key); known {
			return updatedSide{MD5: &now.MD5, Content: &now.Content, Key: &now.EncryptedDataKey}, nil
		}
	} else if now, known := c.configs.Gray(row.Key, row.GrayName); known {
		return updatedSide{MD5: &now.MD5, Content: &now.Content, Key: new("")}, nil
	}
	return updatedSide{}, web.Unexpected(`Cannot invoke "com.alibaba.nacos.config.server.model.ConfigInfo.getContent()" because "currentConfigInfo" is null`)
}

// v2NamespaceConfigs returns all configurations of a namespace, without ids and contents.
func v2NamespaceConfigs(c call) (any, error) {
	name, err := c.Params.Present("namespaceId")
	if err == nil {
		err = c.configs.CheckNamespace(name)
	}
	if err != nil {
		return nil, err
	}
	return c.namespaceConfigs(c.configs.Namespace(name)), nil
}
