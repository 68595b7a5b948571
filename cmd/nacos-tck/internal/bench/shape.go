package bench

import (
	"errors"
	"fmt"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// ShapeOf returns the shape of the fleet in a snapshot, and sentences about what it shows and what is assumed.
// The shape has only numbers.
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

	notes = append(notes, fmt.Sprintf("seen: instances %d at %d addresses, the sizes of services and metadata, and the number of configurations",
		instances, len(addresses)))
	notes = append(notes, addClients(&shape, s, len(addresses))...)
	applications := float64(shape.Deployment)
	shape.Instances = float64(instances) / applications
	notes = append(notes, addConfigs(&shape, s)...)

	if !recognizesMost(s, shape.Deployment) {
		shape.Deployment = 0
		notes = append(notes, "the snapshot does not show the clients of most applications, so the result is no multiple of your deployment: "+
			"take a new snapshot as an administrator, and if some clients are of 1.x, add --old-clients")
	}

	return shape, notes, shape.Check()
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
		notes = append(notes, "assumed: the configurations have the typical size: for their own sizes, use nacos-tck snapshot --contents")
	}
	return notes
}
