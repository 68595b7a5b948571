package deployment

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// checkLimits applies the limits for size and nesting to some Compose files, and to the files that they include or extend.
//
// The Compose library has no such limits, and its time grows with the cube of the depth. It reads further files by itself, and has no
// hook that gets their paths, so they are looked up here first.
func (p *project) checkLimits(files []types.ConfigFile) error {
	c := limitCheck{variables: p.variables, isChecked: map[string]bool{}}
	for _, file := range files {
		if err := c.checkText(file.Filename, string(file.Content), p.dir); err != nil {
			return err
		}
	}
	return nil
}

type limitCheck struct {
	variables map[string]string
	isChecked map[string]bool
}

// checkText checks a file whose relative paths begin at dir.
func (c limitCheck) checkText(path, text, dir string) error {
	if nestsTooDeeply(text) {
		return fmt.Errorf("%s: %w", path, inputfile.Exceeded("at most %d levels of variables in variables", maxVariableDepth))
	}

	documents, err := yamlfile.Documents(path, text)
	if err != nil {
		return err
	}

	for _, document := range documents {
		var content struct {
			Include  []any
			Services map[string]struct{ Extends struct{ File string } }
		}
		_ = document.Decode(&content) // the library explains values of a wrong type

		for _, include := range content.Include {
			err = errors.Join(err, c.checkFiles(dir, includeOf(include)))
		}
		for _, s := range content.Services {
			err = errors.Join(err, c.checkFiles(dir, types.IncludeConfig{Path: []string{s.Extends.File}}))
		}
	}
	return err
}

// includeOf reads the short or the long form of an item of "include".
func includeOf(item any) (include types.IncludeConfig) {
	if path, isShort := item.(string); isShort {
		item = map[string]any{"path": path}
	}
	_ = loader.Transform(item, &include) // as in checkText
	return include
}

// checkFiles checks the files that another file names. Their own paths begin at the folder of the first, unless they name a folder.
func (c limitCheck) checkFiles(dir string, named types.IncludeConfig) error {
	for _, name := range named.Path {
		path := c.resolve(dir, name)
		if c.isChecked[path] {
			continue
		}
		c.isChecked[path] = true

		text, err := readText(path, maxDefinition)
		if errors.Is(err, inputfile.ErrLimit) { // the library explains a file that is missing
			return err
		}

		ownDir := filepath.Dir(c.resolve(dir, named.Path[0]))
		if named.ProjectDirectory != "" {
			ownDir = c.resolve(dir, named.ProjectDirectory)
		}
		if err := c.checkText(path, text, ownDir); err != nil {
			return err
		}
	}
	return nil
}

func (c limitCheck) resolve(dir, name string) string {
	path := substitute(name, lookupIn(c.variables))
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(dir, path)
}
