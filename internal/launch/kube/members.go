package kube

import (
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// CompareMembers returns how the member list of a node differs from the pods, as the end of a sentence about the node, or "".
func (d *Deployment) CompareMembers(listed []api.Member) string {
	if len(listed) == 1 && len(d.Pods) == 1 { // a single server may give itself any address
		return ""
	}
	var strangers, unlisted, differences []string
	for _, m := range listed {
		if !slices.ContainsFunc(d.Pods, func(pod kubectl.Pod) bool { return isAt(pod, m.Address) }) {
			strangers = append(strangers, m.Address)
		}
	}
	for _, pod := range d.Pods {
		if !slices.ContainsFunc(listed, func(m api.Member) bool { return isAt(pod, m.Address) }) {
			unlisted = append(unlisted, pod.Metadata.Name)
		}
	}
	if len(unlisted) > 0 {
		differences = append(differences, "does not list "+strings.Join(unlisted, ", "))
	}
	if len(strangers) > 0 {
		differences = append(differences, fmt.Sprintf("lists %s, for which there is no pod", strings.Join(strangers, ", ")))
	}
	return strings.Join(differences, ", and ")
}

// isAt reports whether a member has an address of the pod, or a host name that begins with its name.
func isAt(pod kubectl.Pod, member string) bool {
	host, _, _ := net.SplitHostPort(member)
	name, _, _ := strings.Cut(host, ".")
	return name == pod.Metadata.Name || slices.Contains(addressesOf(pod), host)
}

func addressesOf(pod kubectl.Pod) (addresses []string) {
	for _, address := range pod.Status.PodIPs {
		addresses = append(addresses, address.IP)
	}
	return addresses
}
