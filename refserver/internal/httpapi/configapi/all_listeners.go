package configapi

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
)

// otherListeners returns the listeners of the other members of the cluster, unless the request is only about this member.
func (c call) otherListeners() []config.ClientListener {
	if c.remoteListeners == nil || strings.EqualFold(c.Params["aggregation"], "false") {
		return nil
	}
	return c.remoteListeners()
}

// listenersInCluster is Store.Listeners for all members.
func (c call) listenersInCluster(key config.Key) map[string]string {
	all := c.configs.Listeners(key)
	for _, l := range c.otherListeners() {
		if l.Key == key {
			all[l.IP] = l.MD5
		}
	}
	return all
}

// listenedInCluster is Store.ListenedBy for all members.
func (c call) listenedInCluster(ip string) map[config.Key]string {
	all := c.configs.ListenedBy(ip)
	for _, l := range c.otherListeners() {
		if l.IP == ip {
			all[l.Key] = l.MD5
		}
	}
	return all
}
