package operation

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// layout says what each application of a fleet does. It only grows, so a size always stands for the same fleet.
type layout struct {
	programs []*program // of each application
	services []*fleetService
	configs  []*fleetConfig

	distinctPrograms, instances int
	// provided counts the services with a provider. A small fleet subscribes to further services, which a larger fleet provides.
	provided int
}

// program is what several successive applications are replicas of.
type program struct {
	provides, subscribes []*fleetService
	listens              []*fleetConfig
	// configsSoFar is the number of configurations in a fleet that ends with this program.
	configsSoFar int
}

type fleetService struct {
	api.Service
	audience
	metadata map[string]string
	// providers has the live applications with an instance, and the time of its registration.
	providers members
}

type fleetConfig struct {
	api.Config
	audience
	length   int
	version  atomic.Int64
	changing atomic.Bool
}

func (c *fleetConfig) nextContent() string {
	version := strconv.FormatInt(c.version.Add(1), 10)
	return strings.Repeat("0", max(0, c.length-len(version))) + version
}

// extendLayout adds programs until they have a number of applications.
func (f *Fleet) extendLayout(size int) {
	for len(f.programs) < size {
		replicas := f.shape.ServiceSizes.Draw(f.distinctPrograms)
		f.distinctPrograms++
		f.programs = append(f.programs, slices.Repeat([]*program{f.newProgram(replicas)}, replicas)...)
	}
}

// newProgram adds as many services and configurations as keep the fleet closest to its shape.
func (f *Fleet) newProgram(replicas int) *program {
	size := float64(len(f.programs) + replicas)
	first := f.provided

	// The first applications have an instance in any shape, so that every fleet has some to restart and some to crash.
	if len(f.programs) < 2*fewestChanges {
		f.provided++
		f.instances += replicas
	}
	for float64(f.instances)+float64(replicas)/2 <= size*f.shape.Instances {
		f.provided++
		f.instances += replicas
	}

	for len(f.configs) < max(f.shape.Listeners, int(math.Round(size*f.shape.Configs))) {
		number := len(f.configs)
		f.configs = append(f.configs, &fleetConfig{Config: f.session.config(fleetKind, number), length: f.shape.ConfigLengths.Draw(number)})
	}

	// A program subscribes to its own first service and to the services before. The first programs have too few of those.
	end := max(min(first+1, f.provided), f.shape.Subscriptions)
	for len(f.services) < max(f.provided, end) {
		f.addService()
	}

	return &program{
		provides:     f.services[first:f.provided],
		subscribes:   f.services[end-f.shape.Subscriptions : end],
		listens:      f.configs[len(f.configs)-f.shape.Listeners:],
		configsSoFar: len(f.configs),
	}
}

func (f *Fleet) addService() {
	const key = "data"
	number := len(f.services)
	service := &fleetService{Service: f.session.service(fleetKind, number)}
	if length := f.shape.MetadataLengths.Draw(number); length > len(key) {
		service.metadata = map[string]string{key: strings.Repeat("0", length-len(key))}
	}
	f.services = append(f.services, service)
}

// is1x reports whether an application has a client of Nacos 1.x. Such applications are spread evenly.
func (f *Fleet) is1x(number int) bool {
	return math.Ceil(float64(number+1)*f.shape.Share1x) > math.Ceil(float64(number)*f.shape.Share1x)
}

// members is a set of applications, with the time at which each was first added.
type members struct {
	mu    sync.Mutex
	since map[*application]time.Time
}

func (m *members) add(a *application) {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.since == nil {
		m.since = map[*application]time.Time{}
	}
	if m.since[a].IsZero() {
		m.since[a] = time.Now()
	}
}

func (m *members) remove(a *application) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.since, a)
}

func (m *members) count() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.since)
}

func (m *members) all() map[*application]time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	return maps.Clone(m.since)
}
