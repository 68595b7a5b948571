package docker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/client"
	"github.com/testcontainers/testcontainers-go"

	"github.com/nacos-tck/nacos-tck/internal/launch/archive"
	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// Status returns how a container has ended, or "" while it runs.
func Status(ctx context.Context, c testcontainers.Container) string {
	if state, err := c.State(ctx); err == nil && !state.Running {
		return fmt.Sprint("exit status ", state.ExitCode)
	}
	return ""
}

// CopyOutput writes the output of a container without the secrets.
func CopyOutput(ctx context.Context, w io.Writer, c testcontainers.Container, secrets redact.Secrets) error {
	output, err := c.Logs(ctx)
	if err != nil {
		return err
	}
	defer output.Close()
	return secrets.Copy(w, output)
}

// Tail returns the end of the output of a container as one line.
func Tail(ctx context.Context, c testcontainers.Container, secrets redact.Secrets) string {
	var output strings.Builder
	if err := CopyOutput(ctx, &output, c, secrets); err != nil {
		return err.Error()
	}
	return shell.Ending(output.String())
}

// CopyDistribution copies the folders conf and target of an official image into dir. It does not start the image.
func CopyDistribution(ctx context.Context, image, dir string) (err error) {
	e, err := Open(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, e.Close()) }()
	if err := e.Pull(ctx, image); err != nil {
		return err
	}
	creating, cancel := Uninterrupted(ctx)
	defer cancel()
	made, err := e.ContainerCreate(creating, client.ContainerCreateOptions{Config: &container.Config{Image: image, Labels: e.Labels()}})
	if err != nil {
		return err
	}
	for _, folder := range []string{"/conf", "/target"} {
		copied, err := e.CopyFromContainer(ctx, made.ID, client.CopyFromContainerOptions{SourcePath: HomeDir + folder})
		if err == nil {
			err = errors.Join(archive.ExtractTar(ctx, copied.Content, dir), copied.Content.Close())
		}
		if err != nil {
			return fmt.Errorf("read %s of the image %s: %w", HomeDir+folder, image, err)
		}
	}
	return nil
}
