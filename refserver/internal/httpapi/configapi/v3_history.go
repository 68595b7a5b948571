package configapi

import (
	"fmt"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// maxHistoryPage is the maximum size of a page of the history.
const maxHistoryPage = 500

// historyCreatedMillis is the creation time of all rows of the history in embedded storage: the default of the column.
const historyCreatedMillis = 1273017600000

// v3BasicHistory is a row of the history in v3 lists.
type v3BasicHistory struct {
	v3BasicConfig
	IP          string  `json:"srcIp"`
	User        *string `json:"srcUser"`
	Op          string  `json:"opType"`
	PublishType string  `json:"publishType"`
}

// opColumn pads an operation to the fixed width of its column.
func opColumn(op string) string { return fmt.Sprintf("%-10s", op) }

func (c call) v3ListedHistory(row config.History) v3BasicHistory {
	return v3BasicHistory{
		v3BasicConfig{
			ID: row.NID, Namespace: row.Namespace, Group: row.Group, DataID: row.DataID, App: row.App, Created: historyCreatedMillis,
			Modified: row.Modified, v3Description: c.listedDescription(nil, nil),
		}, row.IP, web.OrNull(row.User), opColumn(row.Op), row.PublishType,
	}
}

type v3HistoryDetail struct {
	v3BasicHistory
	Content          string `json:"content"`
	EncryptedDataKey string `json:"encryptedDataKey"`
	GrayName         string `json:"grayName"`
	ExtInfo          string `json:"extInfo"`
}

func v3HistoryList(c call) (any, error) {
	no, size, err := c.PageForm()
	if err != nil {
		return nil, err
	}
	key, err := c.v3ConfigKey()
	if err == nil {
		err = web.CheckedPage(no, size)
	}
	if err != nil {
		return nil, err
	}
	page, err := c.configs.HistoryOf(key, no, min(size, maxHistoryPage))
	if err != nil {
		return nil, err
	}
	return configPage(page, c.v3ListedHistory), nil
}

func v3History(c call) (any, error) { return c.v3HistoryRow("nid", c.configs.HistoryRow) }

func v3PreviousHistory(c call) (any, error) { return c.v3HistoryRow("id", c.configs.PreviousRow) }

// v3HistoryRow returns a row with its content. v3 fails if it does not exist.
func (c call) v3HistoryRow(number string, find func(int64) (config.History, bool)) (any, error) {
	n, err := spring.Long.Required(c.Params, number)
	if err != nil {
		return nil, err
	}
	key, err := c.v3ConfigKey()
	if err != nil {
		return nil, err
	}
	row, known := find(n)
	switch {
	case !known:
		return nil, failure.NewArgument("Source must not be null")
	case row.Key != key:
		return nil, wrongHistory()
	}
	view := v3HistoryDetail{c.v3ListedHistory(row), row.Content, row.EncryptedDataKey, row.GrayName, row.ExtInfo}
	view.MD5 = &row.MD5
	return view, nil
}

// wrongHistory is the error for a row of another configuration than the requested one.
func wrongHistory() error {
	return failure.NewChecked(http.StatusForbidden, web.CodeAccessDenied, "Please check dataId, group or namespaceId.")
}

func v3NamespaceConfigs(c call) (any, error) {
	if err := c.configs.CheckNamespace(c.Params["namespaceId"]); err != nil {
		return nil, err
	}
	return consoleNamespaceConfigs(c)
}

// consoleNamespaceConfigs returns all configurations of a namespace, without ids and contents.
func consoleNamespaceConfigs(c call) (any, error) {
	name, err := c.Params.Present("namespaceId")
	if err != nil {
		return nil, err
	}
	all := []v3BasicConfig{}
	for _, row := range c.configs.Configs(new(c.configs.Namespace(name))) {
		view := v3Listed(row)
		view.ID = 0
		view.MD5 = nil
		view.Modified = row.Modified
		view.v3Description = c.listedDescription(nil, nil)
		all = append(all, view)
	}
	return all, nil
}
