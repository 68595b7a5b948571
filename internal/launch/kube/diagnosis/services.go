package diagnosis

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire"
)

func isHeadless(s kubectl.Service) bool { return s.Spec.ClusterIP == "None" }

// portsTo returns the ports of a Service that lead to a port of the container.
func (f Facts) portsTo(s kubectl.Service, target int) []kubectl.ServicePort {
	return slices.DeleteFunc(slices.Clone(s.Spec.Ports), func(p kubectl.ServicePort) bool {
		for _, declared := range f.Container.Ports {
			if p.TargetPort == declared.Name {
				return declared.ContainerPort != target
			}
		}
		return p.TargetPort != float64(target)
	})
}

// hasPair reports whether a Service has gRPC 1000 above a main port, in the numbers that of returns.
func (f Facts) hasPair(s kubectl.Service, of func(kubectl.ServicePort) int) bool {
	for _, main := range f.portsTo(s, f.Port) {
		for _, grpc := range f.portsTo(s, f.Port+wire.GRPCOffset) {
			if of(grpc) == of(main)+wire.GRPCOffset {
				return true
			}
		}
	}
	return false
}

func port(p kubectl.ServicePort) int     { return p.Port }
func nodePort(p kubectl.ServicePort) int { return p.NodePort }

// grpcPorts finds Services through which a client reaches the main port, but not the gRPC port where it looks for that. It is only a
// note if clients have another way, because such a Service may be meant for the console.
func (f Facts) grpcPorts() (all []finding.Finding) {
	// The name of a headless Service leads to all ports of the pods.
	forClients := slices.DeleteFunc(slices.Clone(f.Services), func(s kubectl.Service) bool {
		return !f.HasGRPC || isHeadless(s) || len(f.portsTo(s, f.Port)) == 0
	})
	level := finding.Problem
	if slices.ContainsFunc(forClients, func(s kubectl.Service) bool { return f.hasPair(s, port) }) {
		level = finding.Note
	}
	for _, s := range forClients {
		name := s.Metadata.Name
		main := f.portsTo(s, f.Port)[0]
		switch {
		case !f.hasPair(s, port):
			all = append(all, finding.Finding{
				ID: "kube-service-port", Level: level, Title: "Clients since 2.0 cannot connect through the Service " + name + ".",
				Evidence: f.describePorts(s, "port", port),
				Next:     fmt.Sprintf("Give it the port %d with the targetPort %d.", main.Port+wire.GRPCOffset, f.Port+wire.GRPCOffset),
			})
		case s.Spec.Type == "NodePort" && !f.hasPair(s, nodePort):
			all = append(all, finding.Finding{
				ID: "kube-node-port", Level: finding.Note,
				Title:    "Clients since 2.0 outside of Kubernetes cannot connect through the node ports of the Service " + name + ".",
				Evidence: f.describePorts(s, "node port", nodePort),
				Next:     "If there are such clients, set two node ports that are 1000 apart, such as 30848 and 31848.",
			})
		}
	}
	return all
}

func (f Facts) describePorts(s kubectl.Service, noun string, of func(kubectl.ServicePort) int) string {
	main := of(f.portsTo(s, f.Port)[0])
	found := "the Service has no port for it"
	if grpc := f.portsTo(s, f.Port+wire.GRPCOffset); len(grpc) > 0 {
		found = fmt.Sprintf("it is at %d", of(grpc[0]))
	}
	return fmt.Sprintf("The main port is at the %s %d, so clients look for gRPC at %d, but %s.", noun, main, main+wire.GRPCOffset, found)
}

// memberNames examines the Service that gives the pods their names.
func (f Facts) memberNames() []finding.Finding {
	if !f.KnowsServices || len(f.Pods) == 1 {
		return nil
	}
	name := f.Set.Spec.ServiceName
	note := finding.Finding{
		ID: "kube-headless-service", Level: finding.Note,
		Next: "Give the StatefulSet a Service with clusterIP: None and publishNotReadyAddresses: true.",
	}
	at := slices.IndexFunc(f.Services, func(s kubectl.Service) bool { return s.Metadata.Name == name && isHeadless(s) })
	hasProbe := f.Container.ReadinessProbe != nil || f.Container.StartupProbe != nil
	switch {
	case at < 0:
		note.Title = "The pods have no names in DNS, with which nodes could find each other."
		note.Evidence = strings.TrimSpace("No headless Service that selects the pods has the serviceName of the StatefulSet: " + name)
	case hasProbe && !f.Services[at].Spec.PublishNotReadyAddresses:
		note.Title = "After a restart of all pods, the nodes may wait for each other forever."
		note.Evidence = "The Service " + name + " has no publishNotReadyAddresses, so a pod has no name in DNS until it is ready."
	default:
		return nil
	}
	return []finding.Finding{note}
}
