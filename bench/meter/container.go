package meter

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"time"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/client"
)

var containerName = regexp.MustCompile(`^[a-zA-Z0-9][a-zA-Z0-9_.-]*$`)

// Container measures a container, given by its name or id, of the Docker engine that the environment names.
func Container(name string) (*Meter, error) {
	if !containerName.MatchString(name) {
		return nil, fmt.Errorf("expected the name or id of a container, found %q", name)
	}
	engine, err := client.New(client.FromEnv)
	if err != nil {
		return nil, err
	}
	local := runtime.GOOS == "linux" && strings.HasPrefix(engine.DaemonHost(), "unix:")
	return &Meter{Source: "container", Remote: !local, Read: func(ctx context.Context) (Usage, error) {
		defer engine.Close() // only its idle connection
		answer, err := engine.ContainerStats(ctx, name, client.ContainerStatsOptions{})
		if err != nil {
			return Usage{}, err
		}
		defer answer.Body.Close()
		var stats container.StatsResponse
		if err := json.NewDecoder(answer.Body).Decode(&stats); err != nil {
			return Usage{}, fmt.Errorf("read the statistics of the container %s: %w", name, err)
		}
		memory := stats.MemoryStats
		if memory.Usage == 0 {
			return Usage{}, fmt.Errorf("expected a running container, found that %s uses no memory", name)
		}
		cache := cmp.Or(memory.Stats["total_inactive_file"], memory.Stats["inactive_file"]) // cgroup v1 and v2, as in docker stats
		return Usage{CPU: time.Duration(stats.CPUStats.CPUUsage.TotalUsage), Memory: int64(memory.Usage - min(cache, memory.Usage))}, nil
	}}, nil
}
