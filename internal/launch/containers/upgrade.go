package containers

import (
	"context"
	"errors"
	"fmt"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/client"

	"github.com/nacos-tck/nacos-tck/internal/launch/docker"
)

// upgrade prepares a node without a container for its next image.
func (n *node) upgrade(ctx context.Context) error {
	step := int(n.upgrades.Add(1)) - 1
	unreadable := n.cluster.options.Unreadable
	if step >= len(unreadable) || unreadable[step] == "" {
		return nil
	}

	if err := n.removeFiles(ctx, unreadable[step]); err != nil {
		return fmt.Errorf("remove %s from its volume: %w", unreadable[step], err)
	}
	return nil
}

// removeFiles runs the shell of the image on the volume, because the engine has no request that removes files.
func (n *node) removeFiles(ctx context.Context, pattern string) (err error) {
	e := n.cluster.engine
	volume := mount.Mount{Type: mount.TypeVolume, Source: n.name(), Target: docker.DataDir}
	made, err := e.ContainerCreate(ctx, client.ContainerCreateOptions{
		Config: &container.Config{
			Image: n.image(), Entrypoint: []string{"sh", "-c", "rm -rf " + docker.DataDir + "/" + pattern}, Labels: e.Labels(),
		},
		HostConfig: &container.HostConfig{NetworkMode: "none", Mounts: []mount.Mount{volume}},
	})
	if err != nil {
		return err
	}
	defer func() {
		_, removal := e.ContainerRemove(ctx, made.ID, client.ContainerRemoveOptions{Force: true, RemoveVolumes: true})
		err = errors.Join(err, removal)
	}()

	if _, err := e.ContainerStart(ctx, made.ID, client.ContainerStartOptions{}); err != nil {
		return err
	}

	end := e.ContainerWait(ctx, made.ID, client.ContainerWaitOptions{Condition: container.WaitConditionNotRunning})
	select {
	case err := <-end.Error:
		return err
	case result := <-end.Result:
		if result.StatusCode != 0 {
			return fmt.Errorf("rm exited with %d", result.StatusCode)
		}
		return nil
	}
}
