package operation

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
	"time"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/clients/naming_client"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"

	"github.com/nacos-tck/nacos-tck/bench/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
)

var errRefusedSDK = errors.New("the client reports that the server refused an instance")

// prepareSDK starts the official Go clients, one for each instance of a service.
func (s *Session) prepareSDK(ctx context.Context) (err error) {
	if s.target.GRPC == "" {
		return errNoGRPC
	}
	if s.files, err = os.MkdirTemp("", "nacos-tck-sdk-"); err != nil {
		return fmt.Errorf("make a directory for the files of the clients: %w", err)
	}
	if err := s.deleteServicesLater("sdk"); err != nil {
		return err
	}
	nacossdk.Prepare()
	s.sdk = make([]naming_client.INamingClient, s.population.Instances)
	return s.each(ctx, len(s.sdk), func(_, number int) (err error) {
		if s.sdk[number], err = s.startSDK(number); err != nil {
			return err
		}
		// A client whose first attempt to connect was too slow connects in the background.
		return retry(ctx, time.Now().Add(s.timeout), func() error { return s.registerWithSDK(number * s.population.Services) })
	})
}

func (s *Session) startSDK(number int) (naming_client.INamingClient, error) {
	host, port, err := splitAddress(s.node(number).HTTP)
	if err != nil {
		return nil, err
	}
	_, grpcPort, err := splitAddress(s.node(number).GRPC)
	if err != nil {
		return nil, err
	}
	return clients.NewNamingClient(vo.NacosClientParam{
		ServerConfigs: []constant.ServerConfig{{IpAddr: host, Port: port, GrpcPort: grpcPort, ContextPath: s.target.ContextPath}},
		ClientConfig: &constant.ClientConfig{
			TimeoutMs: uint64(s.timeout.Milliseconds()), NotLoadCacheAtStart: true, LogDir: s.files, CacheDir: s.files, LogLevel: "error",
			Username: s.target.User, Password: s.target.Password, AccessKey: s.target.AccessKey, SecretKey: s.target.SecretKey,
		},
	})
}

func splitAddress(address string) (host string, port uint64, err error) {
	host, text, err := net.SplitHostPort(address)
	if err == nil {
		port, err = strconv.ParseUint(text, 10, 16)
	}
	return host, port, err
}

func (s *Session) registerSDK(context.Context) (Operation, error) {
	return Operation{Send: func(_ context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		return load.Traffic{}, s.registerWithSDK(inTurn(a, s.size()))
	}}, nil
}

func (s *Session) registerWithSDK(number int) error {
	i := s.instance("sdk", number)
	ok, err := s.sdk[number/s.population.Services].RegisterInstance(vo.RegisterInstanceParam{
		ServiceName: i.Service.Name, Ip: i.IP, Port: uint64(i.Port), Weight: 1, Enable: true, Healthy: true, Ephemeral: true,
	})
	if err == nil && !ok {
		err = errRefusedSDK
	}
	return err
}

func (s *Session) closeSDK() {
	for _, c := range s.sdk {
		if c != nil {
			c.CloseClient()
		}
	}
	if s.files != "" {
		_ = os.RemoveAll(s.files) // temporary files
	}
}
