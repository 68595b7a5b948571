package benchrun

import (
	"errors"
	"fmt"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
)

// ShapeOf returns the shape of the fleet in a snapshot, and sentences about what the snapshot does not show. The shape has only numbers.
func ShapeOf(s snapshot.Snapshot) (shape result.Shape, notes []string, err error) {
	shape = result.TypicalShape()
	shape.ServiceSizes = result.Distribution{}
	shape.MetadataLengths = result.Distribution{}

	addresses := map[string]bool{}
	var instances, persistent int
	for _, service := range s.Services {
		ephemeral := service.Instances
		if !service.Ephemeral {
			ephemeral = service.EphemeralBeside
			persistent += len(service.Instances)
		}
		if len(ephemeral) == 0 {
			continue
		}

		length := 0
		for _, i := range ephemeral {
			addresses[fmt.Sprint(i.IP, " ", i.Port)] = true
			for key, value := range i.Metadata {
				length += len(key) + len(value)
			}
		}
		instances += len(ephemeral)
		shape.ServiceSizes[len(ephemeral)]++
		shape.MetadataLengths[length/len(ephemeral)]++
	}
	if instances == 0 {
		return shape, nil, errors.New("expected a snapshot with ephemeral instances, found none: take it while your applications run")
	}
	if persistent > 0 {
		notes = append(notes, fmt.Sprintf("the fleet has no persistent instances, of which the snapshot has %d", persistent))
	}

	// Applications that only subscribe or listen have no address in a service.
	of1x, of2x := countClients(s)
	shape.Deployment = max(len(addresses), of1x+of2x)
	shape.Instances = float64(instances) / float64(shape.Deployment)
	switch {
	case snapshot.IsBefore(s.Version(), "2.0.0"):
		shape.Share1x = 1
	case of1x+of2x > 0:
		shape.Share1x = float64(of1x) / float64(of1x+of2x)
	default:
		notes = append(notes, "the snapshot shows no clients: if some are of 1.x, add --old-clients")
	}

	notes = append(notes, addConfigs(&shape, s)...)
	return shape, notes, shape.Check()
}

// countClients returns the applications of each generation. An application of 2.x has two connections.
func countClients(s snapshot.Snapshot) (of1x, of2x int) {
	byProtocol := map[string]int{}
	for _, c := range s.About().Clients {
		byProtocol[c.Protocol] += c.Count
	}
	return byProtocol["udp"], (byProtocol["grpc"] + 1) / 2
}

func addConfigs(shape *result.Shape, s snapshot.Snapshot) (notes []string) {
	configs := 0
	lengths := result.Distribution{}
	for _, c := range s.Configs {
		if c.Beta != "" || c.Tag != "" {
			continue
		}
		configs++
		if c.ContentHash == "" {
			lengths[len(c.Content)]++
		}
	}

	shape.Configs = float64(configs) / float64(shape.Deployment)
	if len(lengths) > 0 {
		shape.ConfigLengths = lengths
	} else if configs > 0 {
		notes = append(notes, "the configurations have the typical size: for their own sizes, use nacos-tck snapshot --contents")
	}
	return notes
}
