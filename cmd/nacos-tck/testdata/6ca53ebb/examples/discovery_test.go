package orders_test

import (
	"testing"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"

	"github.com/nacos-tck/nacos-tck/refserver"
)

func TestDiscovery(t *testing.T) {
	server := refserver.RunT(t)
	if err := server.Register("orders", "10.0.0.1", 8080); err != nil {
		t.Fatal(err)
	}

	client, err := clients.NewNamingClient(vo.NacosClientParam{
		ClientConfig:  constant.NewClientConfig(constant.WithNotLoadCacheAtStart(true), constant.WithLogDir(t.TempDir()), constant.WithCacheDir(t.TempDir())),
		ServerConfigs: []constant.ServerConfig{*constant.NewServerConfig(server.Host(), uint64(server.Port()))},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer client.CloseClient()

	instance, err := client.SelectOneHealthyInstance(vo.SelectOneHealthInstanceParam{ServiceName: "orders"})
	if err != nil || instance.Ip != "10.0.0.1" {
		t.Fatalf("expected the instance 10.0.0.1, found %v, %v", instance, err)
	}
}
