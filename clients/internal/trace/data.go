package trace

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Delivery is an answer or a push with the list of a service or the content of a configuration.
type Delivery struct {
	Event *Event
	// At is the time at which the server has sent it.
	At time.Duration
	// Item has no namespace, because pushes name none, and no clusters.
	Item Item
	// Data has the instances or the content. It is nil for an error, and for a body of an unknown form.
	Data *adapter.Message
}

// Delivery returns what the server has sent of a service or a configuration with the event, or nil.
func (e *Event) Delivery() *Delivery {
	if e.IsPush("NotifySubscriberRequest", "dom") {
		return e.pushedList()
	}
	if !e.Answered || len(e.Actions) == 0 {
		return nil
	}

	action := e.Actions[0]
	d := &Delivery{Event: e, At: e.At + e.Took, Item: Item{Kind: action.Item.Kind, Group: action.Item.Group, Name: action.Item.Name}}
	switch {
	case e.ReadsConfiguration():
		d.Data = e.servedContent()
	case action.Item.Kind == Subscription && action.Verb != Withdraw:
		d.Data = listIn(e.Body).data()
	default:
		return nil
	}
	return d
}

func (e *Event) pushedList() *Delivery {
	list := listIn(e.RequestBody)
	item := Item{Kind: Subscription, Group: list.GroupName, Name: list.Name}
	if group, name, isGrouped := strings.Cut(list.Name, "@@"); isGrouped {
		item.Group = group
		item.Name = name
	}
	return &Delivery{Event: e, At: e.At, Item: item, Data: list.data()}
}

func (e *Event) servedContent() *adapter.Message {
	switch {
	case e.Effect() == refserver.EffectNotFound:
		return &adapter.Message{}
	case !e.IsServed():
		return nil
	case e.Protocol == refserver.HTTP && strings.Contains(e.Operation, "/v1/"):
		return &adapter.Message{Content: e.Body}
	}

	var answer struct {
		Content string
		Data    json.RawMessage
	}
	_ = json.Unmarshal([]byte(e.Body), &answer)      // gRPC
	_ = json.Unmarshal(answer.Data, &answer.Content) // v2
	_ = json.Unmarshal(answer.Data, &answer)         // v3
	if answer.Content == "" {
		return nil
	}
	return &adapter.Message{Content: answer.Content}
}

// serviceList is a list as servers write it.
type serviceList struct {
	Name, GroupName string
	Hosts           []struct {
		adapter.Instance
		ClusterName string
	}
}

// listIn finds the list in a message of gRPC, in an answer over HTTP, or in a datagram.
func listIn(body string) serviceList {
	var message struct {
		serviceList
		ServiceInfo *serviceList
		Data        json.RawMessage
	}
	_ = json.Unmarshal([]byte(body), &message) // the result for another body has no hosts

	var text string
	switch {
	case message.ServiceInfo != nil:
		return *message.ServiceInfo
	case json.Unmarshal(message.Data, &text) == nil:
		return listIn(text)
	case len(message.Data) > 0:
		return listIn(string(message.Data))
	}
	return message.serviceList
}

func (l serviceList) data() *adapter.Message {
	if l.Hosts == nil {
		return nil
	}

	var data adapter.Message
	for _, host := range l.Hosts {
		host.Cluster = host.ClusterName
		data.Instances = append(data.Instances, host.Instance)
	}
	return &data
}
