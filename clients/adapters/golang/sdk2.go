//go:build !sdk1

package golang

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/nacos-group/nacos-sdk-go/v2/model"
	"github.com/nacos-group/nacos-sdk-go/v2/util"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

var capabilitiesOfVersion = []adapter.Capability{adapter.GRPC, adapter.Batch, adapter.CompareAndSwap, adapter.ConfigFailover}

// notifiedInstance is an instance as the callback of a subscriber gets it.
type notifiedInstance = model.Instance

func (*namingClient) event(_ adapter.Command, instances []notifiedInstance) adapter.Message {
	return list(instances)
}

// doSinceV2 has the operations that the SDK 1.x lacks.
func (n *namingClient) doSinceV2(c adapter.Command) (adapter.Message, error) {
	switch c.Op {
	case adapter.OpBatchRegister:
		batch := vo.BatchRegisterInstanceParam{ServiceName: c.Service, GroupName: c.Group}
		for _, i := range c.Instances {
			batch.Instances = append(batch.Instances, registration(c, i))
		}
		return written(n.sdk.BatchRegisterInstance(kept(n, c, batch)))
	case adapter.OpClose:
		n.sdk.CloseClient()
		return adapter.Message{}, nil
	}
	return adapter.Message{}, errors.ErrUnsupported
}

func (f *configClient) publish(c adapter.Command) (adapter.Message, error) {
	return written(f.sdk.PublishConfig(vo.ConfigParam{DataId: c.DataID, Group: c.Group, Content: c.Content, Type: c.Type, CasMd5: c.CasMD5}))
}

// doSinceV2 has the operations that the SDK 1.x lacks.
func (f *configClient) doSinceV2(c adapter.Command) (adapter.Message, error) {
	switch c.Op {
	case adapter.OpConfigFailover:
		return adapter.Message{}, f.writeFailoverFile(c)
	case adapter.OpClose:
		f.sdk.CloseClient()
		return adapter.Message{}, nil
	}
	return adapter.Message{}, errors.ErrUnsupported
}

func (f *configClient) writeFailoverFile(c adapter.Command) error {
	folder := filepath.Join(f.settings.CacheDir, "config")
	file := filepath.Join(folder, util.GetConfigCacheKey(c.DataID, c.Group, f.settings.NamespaceId)+"_failover")
	if c.Content == "" {
		return os.Remove(file)
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	return os.WriteFile(file, []byte(c.Content), 0o644)
}
