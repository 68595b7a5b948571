package yamlfile

import (
	"bytes"
	"fmt"
	"io/fs"

	"go.yaml.in/yaml/v4"
)

// ReadEmbedded decodes a file that is part of the program, and refuses unknown keys. The files of users need Decode.
func ReadEmbedded(from fs.FS, name string, into any) error {
	content, err := fs.ReadFile(from, name)
	if err != nil {
		return err
	}

	decoder := yaml.NewDecoder(bytes.NewReader(content))
	decoder.KnownFields(true)
	if err := decoder.Decode(into); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}
