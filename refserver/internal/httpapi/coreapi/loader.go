package coreapi

import (
	"net/netip"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Loader lists the gRPC connections and asks clients to reconnect.
type Loader interface {
	// Connections returns all connections, including those of other servers.
	Connections() []Connection
	// OtherLoads returns the loads of the other members of the cluster that answer.
	OtherLoads() []cluster.Load
	// Reload asks an SDK client to reconnect, to redirect (host:port) if given, and waits for the response or a timeout. It
	// ignores unknown connection ids.
	Reload(id, redirect string)
	// Shed asks SDK clients to reconnect until count connections are left. It does not wait for responses.
	Shed(count int, redirect string)
	// LimitRule returns the limits for connections as JSON, or "" if the line does not show them.
	LimitRule() string
}

// Connection is a connection in the loader routes.
type Connection struct {
	ID string
	// ClientIP, Version, App and Tenant are sent by the client.
	ClientIP, Version, App, Tenant string
	Labels                         map[string]string
	// Abilities is nil for clients that send none.
	Abilities map[string]bool
	// SDK is true for applications, false for other servers.
	SDK bool
	// Secured is true for TLS.
	Secured         bool
	Local, Remote   netip.AddrPort
	Created, Active time.Time
}

type noConnections struct{}

func (noConnections) Connections() []Connection  { return nil }
func (noConnections) Reload(string, string)      {}
func (noConnections) Shed(int, string)           {}
func (noConnections) LimitRule() string          { return "" }
func (noConnections) OtherLoads() []cluster.Load { return nil }

func loaderReloadClient(c call) (any, error) {
	id, err := c.Params.Present("connectionId")
	if err != nil {
		return nil, err
	}
	c.Loader.Reload(id, c.Params["redirectAddress"])
	return web.TextBody("success"), nil
}

func loaderReloadCurrent(c call) (any, error) {
	count, err := spring.Integer.Required(c.Params, "count")
	if err != nil {
		return nil, err
	}
	c.Loader.Shed(count, c.Params["redirectAddress"])
	return web.TextBody("success"), nil
}

// loaderSmartReload distributes clients evenly among servers, which changes nothing on a standalone server.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/controller/ServerLoaderController.java:121-220.
func loaderSmartReload(c call) (any, error) {
	_, err := web.Decimal(c.Params.OrBlank("loaderFactor", "0"))
	return web.TextBody("Ok"), err
}

// load is the load of the cluster.
type load struct {
	Total       int          `json:"total"`
	Min         int          `json:"min"`
	Avg         int          `json:"avg"`
	Max         int          `json:"max"`
	MemberCount int          `json:"memberCount"`
	Metrics     int          `json:"metricsCount"`
	Completed   bool         `json:"completed"`
	Threshold   wire.Double  `json:"threshold"`
	Detail      []serverLoad `json:"detail"`
}

type serverLoad struct {
	Address string `json:"address"`
	// Metric has numbers as text.
	Metric map[string]string `json:"metric"`
}

// loaderCluster counts SDK clients. The load of the machine is not measured.
func loaderCluster(c call) (any, error) {
	sum, members := c.load()
	for _, m := range members {
		metric := map[string]string{"conCount": strconv.Itoa(m.All), "sdkConCount": strconv.Itoa(m.SDK), "load": "0.0", "cpu": "0.0"}
		if rule := c.Loader.LimitRule(); rule != "" { // the members share it
			metric["limitRule"] = rule
		}
		sum.Detail = append(sum.Detail, serverLoad{m.Address, metric})
	}
	return sum, nil
}

// load returns the load of the cluster without details, and that of each member that answers.
func (c call) load() (load, []cluster.Load) {
	members := []cluster.Load{LoadOf(c.self(), c.Loader.Connections())}
	if c.Cluster != nil {
		members = append(members, c.Loader.OtherLoads()...)
	}
	sum := load{Min: members[0].SDK, MemberCount: len(c.allMembers()), Metrics: len(members)}
	for _, m := range members {
		sum.Total += m.SDK
		sum.Min = min(sum.Min, m.SDK)
		sum.Max = max(sum.Max, m.SDK)
	}
	sum.Avg = sum.Total / len(members)
	sum.Completed = sum.Metrics == sum.MemberCount
	sum.Threshold = wire.Double(float64(sum.Avg) * 1.1)
	return sum, members
}

// LoadOf returns the load of a member with these connections.
func LoadOf(address string, all []Connection) cluster.Load {
	return cluster.Load{Address: address, All: len(all), SDK: sdkClients(all)}
}

// sdkClients counts the connections of applications.
func sdkClients(all []Connection) (n int) {
	for _, x := range all {
		if x.SDK {
			n++
		}
	}
	return n
}

// connectedView is a connection in JSON.
type connectedView struct {
	Traced    bool               `json:"traced"`
	Abilities map[string]bool    `json:"abilityTable"`
	Meta      connectionMeta     `json:"metaInfo"`
	Labels    map[string]string  `json:"labels"`
	AppLabels map[string]*string `json:"appLabels"`
	Connected bool               `json:"connected"`
}

type connectionMeta struct {
	ConnectType  string  `json:"connectType"`
	ClientIP     string  `json:"clientIp"`
	RemoteIP     string  `json:"remoteIp"`
	RemotePort   int     `json:"remotePort"`
	LocalPort    int     `json:"localPort"`
	Version      *string `json:"version"`
	ConnectionID string  `json:"connectionId"`
	// Created is ISO 8601, Active in ms since 1970.
	Created string `json:"createTime"`
	Active  int64  `json:"lastActiveTime"`
	App     string `json:"appName"`
	// Tenant and Namespace are the namespace, which can be null. Each line has one of the two names.
	Tenant       **string           `json:"tenant,omitempty"`
	Namespace    **string           `json:"namespaceId,omitempty"`
	Labels       map[string]string  `json:"labels"`
	TLSProtected bool               `json:"tlsProtected"`
	Tag          *string            `json:"tag"`
	AppLabels    map[string]*string `json:"appLabels"`
	SDKSource    bool               `json:"sdkSource"`
	Cluster      bool               `json:"clusterSource"`
}

func loaderCurrent(c call) (any, error) {
	views := map[string]connectedView{}
	for _, x := range c.Loader.Connections() {
		labels := appLabels(x)
		meta := connectionMeta{
			ConnectType: "GRPC", ClientIP: x.ClientIP, RemoteIP: x.Remote.Addr().String(), RemotePort: int(x.Remote.Port()),
			LocalPort: int(x.Local.Port()), Version: web.OrNull(x.Version), ConnectionID: x.ID,
			Created: x.Created.UTC().Format("2006-01-02T15:04:05.000-07:00"), Active: x.Active.UnixMilli(),
			App: x.App, TLSProtected: x.Secured, Labels: x.Labels, Tag: label(x, "Vipserver-Tag"), AppLabels: labels,
			SDKSource: x.SDK, Cluster: strings.EqualFold(x.Labels["source"], "cluster"),
		}
		if namespace := web.OrNull(x.Tenant); c.B.API.ConnectionsHaveNamespaceID {
			meta.Namespace = &namespace
		} else {
			meta.Tenant = &namespace
		}
		views[x.ID] = connectedView{Abilities: x.Abilities, Meta: meta, Labels: x.Labels, AppLabels: labels, Connected: true}
	}
	return views, nil
}

// appLabels returns the labels that the application has set.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/remote/ConnectionMeta.java:161-173.
func appLabels(x Connection) map[string]*string {
	labels := map[string]*string{"AppName": label(x, "AppName"), "ClientVersion": web.OrNull(x.Version)}
	for name, value := range x.Labels {
		own, ok := strings.CutPrefix(name, "app_")
		if _, taken := labels[own]; ok && !taken && own != "" && !web.Blank(value) {
			labels[own] = &value
		}
	}
	return labels
}

func label(x Connection, name string) *string {
	if value, ok := x.Labels[name]; ok {
		return &value
	}
	return nil
}
