package golang

import (
	"fmt"
	"sync"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/clients/naming_client"
	"github.com/nacos-group/nacos-sdk-go/v2/model"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

type namingClient struct {
	session *session
	sdk     naming_client.INamingClient
	// subscriptions has the *vo.SubscribeParam of each listener: the SDK knows a listener by the address of its callback.
	subscriptions sync.Map
	// arguments has the parameters of the commands that name their arguments.
	arguments sync.Map
}

func newNamingClient(s *session, param vo.NacosClientParam) (client, error) {
	sdk, err := clients.NewNamingClient(param)
	return &namingClient{session: s, sdk: sdk}, err
}

func (n *namingClient) do(c adapter.Command) (adapter.Message, error) {
	switch c.Op {
	case adapter.OpRegister:
		return written(n.sdk.RegisterInstance(kept(n, c, registration(c, *c.Instance))))
	case adapter.OpDeregister:
		i := c.Instance
		return written(n.sdk.DeregisterInstance(vo.DeregisterInstanceParam{
			ServiceName: c.Service, GroupName: c.Group, Ip: i.IP, Port: uint64(i.Port), Cluster: i.Cluster, Ephemeral: i.Ephemeral,
		}))
	case adapter.OpSubscribe:
		return adapter.Message{}, n.subscribe(c)
	case adapter.OpUnsubscribe:
		return adapter.Message{}, n.unsubscribe(c)
	case adapter.OpInstances:
		return n.instances(c)
	case adapter.OpSelect:
		param := vo.SelectInstancesParam{ServiceName: c.Service, GroupName: c.Group, Clusters: c.Clusters, HealthyOnly: true}
		selected, err := n.sdk.SelectInstances(param)
		return list(selected), err
	case adapter.OpPick:
		return n.pick(c)
	}
	return n.doSinceV2(c)
}

// kept returns the parameter of an earlier command with the same name for its arguments, or else the new parameter.
func kept[T any](n *namingClient, c adapter.Command, param T) T {
	if c.Arguments == "" {
		return param
	}

	first, _ := n.arguments.LoadOrStore(c.Arguments, param)
	return first.(T)
}

func (n *namingClient) subscribe(c adapter.Command) error {
	param := &vo.SubscribeParam{ServiceName: c.Service, GroupName: c.Group, Clusters: c.Clusters}
	param.SubscribeCallback = func(instances []notifiedInstance, err error) {
		if err != nil { // an application does not use the list then
			return
		}
		n.session.notify(c, n.event(c, instances))
	}

	param = kept(n, c, param)
	n.subscriptions.Store(c.Listener, param)
	return n.sdk.Subscribe(param)
}

func (n *namingClient) unsubscribe(c adapter.Command) error {
	param, ok := n.subscriptions.Load(c.Listener)
	if !ok {
		return fmt.Errorf("there is no listener %q", c.Listener)
	}
	return n.sdk.Unsubscribe(param.(*vo.SubscribeParam))
}

// instances always subscribes: the SDK has no other way to read.
func (n *namingClient) instances(c adapter.Command) (adapter.Message, error) {
	all, err := n.sdk.SelectAllInstances(vo.SelectAllInstancesParam{ServiceName: c.Service, GroupName: c.Group, Clusters: c.Clusters})
	return list(all), err
}

func (n *namingClient) pick(c adapter.Command) (adapter.Message, error) {
	param := vo.SelectOneHealthInstanceParam{ServiceName: c.Service, GroupName: c.Group, Clusters: c.Clusters}
	counts := map[string]int{}
	for range c.Count {
		picked, err := n.sdk.SelectOneHealthyInstance(param)
		if err != nil {
			return adapter.Message{}, err
		}
		counts[instance(*picked).Address()]++
	}
	return adapter.Message{Counts: counts}, nil
}

func registration(c adapter.Command, i adapter.Instance) vo.RegisterInstanceParam {
	return vo.RegisterInstanceParam{
		ServiceName: c.Service, GroupName: c.Group, Ip: i.IP, Port: uint64(i.Port), ClusterName: i.Cluster,
		Weight: i.Weight, Healthy: i.Healthy, Enable: i.Enabled, Ephemeral: i.Ephemeral, Metadata: i.Metadata,
	}
}

func instance(i model.Instance) adapter.Instance {
	return adapter.Instance{
		IP: i.Ip, Port: int(i.Port), Cluster: i.ClusterName,
		Weight: i.Weight, Healthy: i.Healthy, Enabled: i.Enable, Ephemeral: i.Ephemeral, Metadata: i.Metadata,
	}
}

func list(instances []model.Instance) adapter.Message {
	var m adapter.Message
	for _, i := range instances {
		m.Instances = append(m.Instances, instance(i))
	}
	return m
}
