//go:build !unix

package process

import (
	"context"
	"errors"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
)

func start(context.Context, Options) (cluster.Cluster, error) {
	return nil, errors.New("--process: faults of processes need Linux or macOS; use --image, or WSL")
}
