package seed_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

func TestLargeSeeds(t *testing.T) { startWithSeed(t, 1000) }

// BenchmarkLargeSeeds: the time to apply a seed must grow with its length, not with the square of it.
func BenchmarkLargeSeeds(b *testing.B) {
	for _, items := range []int{2000, 20_000} {
		b.Run(fmt.Sprint(items), func(b *testing.B) {
			for b.Loop() {
				startWithSeed(b, items)
			}
		})
	}
}

func startWithSeed(tb testing.TB, items int) {
	const hash = "$2a$10$EuWPZHzz32dJN7jexM34MOeYirDdFAZm2kuWj7VEOJhhZkDrxfvUu"
	var s refserver.Seed
	for i := range items {
		name := fmt.Sprintf("n%d", i)
		s.Namespaces = append(s.Namespaces, seed.Namespace{ID: name, Name: name})
		s.Users = append(s.Users, seed.User{Name: name, PasswordHash: hash})
		s.Roles = append(s.Roles, seed.Role{Role: name, User: name})
		s.Permissions = append(s.Permissions, seed.Permission{Role: name, Resource: name + ":*:*", Action: "rw"})
		s.Configs = append(s.Configs, seed.Config{DataID: name, Content: name})
		s.Services = append(s.Services, seed.Service{Name: name, Ephemeral: true, Instances: []seed.Instance{{IP: "10.0.0.1", Port: i}}})
	}
	now := time.Now() // the clock stands still, so that no instance expires on a slow machine
	server := refserver.RunT(tb, refserver.WithSeed(s), refserver.WithClock(func() time.Time { return now }))
	if n := len(server.Permissions()); n != items {
		tb.Errorf("expected %d permissions, found %d", items, n)
	}
}
