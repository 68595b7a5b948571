package result

import (
	"fmt"
	"maps"
	"math"
	"slices"
)

// Shape describes the applications of a fleet, whatever their number.
type Shape struct {
	// Deployment is the number of applications in the snapshot that the shape was taken from, 0 without a snapshot.
	Deployment int `json:"deployment,omitempty"`
	// Share1x is the fraction of the applications with a client of Nacos 1.x. The others have a client of 2.x.
	Share1x float64 `json:"share1x"`
	// Instances and Configs are the numbers of instances and configurations, divided by the number of applications.
	Instances float64 `json:"instances"`
	Configs   float64 `json:"configs"`
	// Subscriptions and Listeners are the numbers of services and configurations that each application follows.
	Subscriptions int `json:"subscriptions"`
	Listeners     int `json:"listeners"`
	// ServiceSizes are in instances, and the lengths in bytes.
	ServiceSizes    Distribution `json:"serviceSizes"`
	MetadataLengths Distribution `json:"metadataLengths"`
	ConfigLengths   Distribution `json:"configLengths"`
}

// TypicalShape returns the shape of a fleet without a snapshot.
func TypicalShape() Shape {
	return Shape{
		Instances: 3, Configs: 0.1, Subscriptions: 3, Listeners: 3,
		ServiceSizes: Distribution{10: 1}, MetadataLengths: Distribution{100: 1}, ConfigLengths: Distribution{2000: 1},
	}
}

// Check returns an error for a shape that no fleet can have.
func (s Shape) Check() error {
	const mostItems, mostMetadata, mostContent = 100_000, 30_000, 30 << 20
	for _, field := range []struct {
		name    string
		isValid bool
	}{
		{"share1x", s.Share1x >= 0 && s.Share1x <= 1},
		{"instances", s.Instances > 0 && s.Instances <= mostItems},
		{"configs", s.Configs >= 0 && s.Configs <= mostItems},
		{"subscriptions", s.Subscriptions > 0 && s.Subscriptions <= mostItems},
		{"listeners", s.Listeners > 0 && s.Listeners <= mostItems},
		{"serviceSizes", s.ServiceSizes.isWithin(1, mostItems)},
		{"metadataLengths", s.MetadataLengths.isWithin(0, mostMetadata)},
		{"configLengths", s.ConfigLengths.isWithin(0, mostContent)},
	} {
		if !field.isValid {
			return fmt.Errorf("expected the shape of a fleet, found that its %q is missing or out of range", field.name)
		}
	}
	return nil
}

func (s Shape) String() string {
	clients := fmt.Sprintf("%.3g %% clients of 1.x", 100*s.Share1x)
	switch s.Share1x {
	case 0:
		clients = "clients of 2.x"
	case 1:
		clients = "clients of 1.x"
	}
	return fmt.Sprintf("%s; per application: instances %.3g, subscriptions %d, listeners %d",
		clients, s.Instances, s.Subscriptions, s.Listeners)
}

// Distribution says how often each value occurs.
type Distribution map[int]int

// Draw returns the value with an index in an endless sequence. Each part of that sequence has about the whole distribution.
func (d Distribution) Draw(index int) int {
	total := 0
	for _, count := range d {
		total += count
	}

	// Multiples of the golden ratio fill the range more evenly than random numbers do. The sequence begins with the median.
	_, quantile := math.Modf(0.5 + float64(index)*math.Phi)
	rank := int(quantile * float64(total))
	for _, value := range slices.Sorted(maps.Keys(d)) {
		rank -= d[value]
		if rank < 0 {
			return value
		}
	}
	return 0
}

func (d Distribution) isWithin(least, most int) bool {
	for value, count := range d {
		if value < least || value > most || count < 1 || count > math.MaxInt32 {
			return false
		}
	}
	return len(d) > 0
}
