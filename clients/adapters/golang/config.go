package golang

import (
	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/clients/config_client"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

type configClient struct {
	session  *session
	sdk      config_client.IConfigClient
	settings constant.ClientConfig
}

func newConfigClient(s *session, param vo.NacosClientParam) (client, error) {
	sdk, err := clients.NewConfigClient(param)
	return &configClient{session: s, sdk: sdk, settings: *param.ClientConfig}, err
}

func (f *configClient) do(c adapter.Command) (adapter.Message, error) {
	param := vo.ConfigParam{DataId: c.DataID, Group: c.Group}
	switch c.Op {
	case adapter.OpGet:
		return f.get(c)
	case adapter.OpPublish:
		return f.publish(c)
	case adapter.OpRemove:
		return written(f.sdk.DeleteConfig(param))
	case adapter.OpListen:
		param.OnChange = func(_, _, _, content string) { f.session.notify(c, adapter.Message{Content: content}) }
		return adapter.Message{}, f.sdk.ListenConfig(param)
	case adapter.OpUnlisten:
		return adapter.Message{}, f.sdk.CancelListenConfig(param)
	}
	return f.doSinceV2(c)
}

func (f *configClient) get(c adapter.Command) (adapter.Message, error) {
	content, err := f.sdk.GetConfig(vo.ConfigParam{DataId: c.DataID, Group: c.Group})
	return adapter.Message{Content: content}, err
}
