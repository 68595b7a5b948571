//go:build sdk1

package golang

// This file compiles only in the copy that clients/adapters/install makes, where these imports name the SDK 1.x.
import (
	"errors"

	"github.com/nacos-group/nacos-sdk-go/v2/model"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

var capabilitiesOfVersion = []adapter.Capability{adapter.HTTP, adapter.UDP}

type notifiedInstance = model.SubscribeService

// event reads the list that the SDK has just stored. The instances of the callback do not say whether they are ephemeral, and in 1.0.9
// not whether they are healthy.
func (n *namingClient) event(c adapter.Command, _ []notifiedInstance) adapter.Message {
	stored, _ := n.instances(c) // it fails only if the SDK has no list
	return stored
}

func (*namingClient) doSinceV2(adapter.Command) (adapter.Message, error) {
	return adapter.Message{}, errors.ErrUnsupported
}

func (f *configClient) publish(c adapter.Command) (adapter.Message, error) {
	if c.CasMD5 != "" {
		return adapter.Message{}, errors.ErrUnsupported
	}
	return written(f.sdk.PublishConfig(vo.ConfigParam{DataId: c.DataID, Group: c.Group, Content: c.Content, Type: vo.ConfigType(c.Type)}))
}

func (*configClient) doSinceV2(adapter.Command) (adapter.Message, error) {
	return adapter.Message{}, errors.ErrUnsupported
}
