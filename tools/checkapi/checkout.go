package main

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

var errNoHistory = errors.New("expected the commit in the git history; use a full clone, or run git fetch --unshallow")

// checkout returns a directory with the files of a commit. It stays in the user's cache: Go reuses builds only at the same path.
func checkout(ctx context.Context, commit string) (string, error) {
	hash, err := git(ctx, "rev-parse", "--verify", "--end-of-options", commit+"^{commit}")
	if ctx.Err() != nil {
		return "", ctx.Err()
	}
	if err != nil {
		return "", fmt.Errorf("%w (%w)", errNoHistory, err)
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find a directory for the files of the commit: %w", err)
	}
	dir := filepath.Join(cache, "nacos-tck-checkapi", string(bytes.TrimSpace(hash)))
	if exists(dir) {
		return dir, nil
	}
	archive, err := git(ctx, "archive", "--format=zip", "-0", commit)
	if err != nil {
		return "", err
	}
	if err := extract(archive, dir); err != nil && !exists(dir) { // another run may have been faster
		return "", fmt.Errorf("write the files of the commit to %s: %w", dir, err)
	}
	return dir, nil
}

// extract creates a directory with all files of a zip archive, or no directory.
func extract(archive []byte, dir string) error {
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(filepath.Dir(dir), "partial-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)
	if err := os.CopyFS(partial, files); err != nil {
		return err
	}
	return os.Rename(partial, dir)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func git(ctx context.Context, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}
