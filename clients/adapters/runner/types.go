//go:build unix

package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// checkTypes checks the adapters for Node and Python with the type checkers of their languages.
func checkTypes(ctx context.Context, o options, out io.Writer) error {
	adapters := filepath.Join(o.root, "clients", "adapters")
	fmt.Fprintln(out, "checking the types of the adapter for Node")
	if err := checkNodeTypes(ctx, filepath.Join(adapters, "node"), filepath.Join(o.work, "node-types")); err != nil {
		return err
	}
	fmt.Fprintln(out, "checking the types of the adapter for Python")
	return checkPythonTypes(ctx, filepath.Join(adapters, "python"), filepath.Join(o.work, "python-types"))
}

// checkNodeTypes checks a copy, so that no modules are installed among the sources.
func checkNodeTypes(ctx context.Context, sources, work string) error {
	if err := os.RemoveAll(work); err != nil {
		return err
	}
	if err := os.CopyFS(work, os.DirFS(sources)); err != nil {
		return err
	}
	if err := command(ctx, work, "npm", "ci", "--loglevel", "error", "--no-audit", "--no-fund"); err != nil {
		return err
	}
	return command(ctx, work, filepath.Join(work, "node_modules", ".bin", "tsc"), "--project", ".")
}

// checkPythonTypes installs the SDK without its dependencies, which take minutes to build, but with pydantic for its models.
func checkPythonTypes(ctx context.Context, sources, work string) error {
	if err := command(ctx, sources, "python3", "-m", "venv", work); err != nil {
		return err
	}
	for _, args := range [][]string{
		{"-m", "pip", "install", "--quiet", "--disable-pip-version-check", "-r", "requirements-dev.txt"},
		{"-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-deps", "nacos-sdk-python==" + pythonVersion},
		{"-m", "mypy", "--cache-dir", filepath.Join(work, "mypy"), "."},
	} {
		if err := command(ctx, sources, filepath.Join(work, "bin", "python"), args...); err != nil {
			return err
		}
	}
	return nil
}
