package yamlfile

import (
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// Comments returns the comments of a file that Decode has accepted, each on a separate line.
func Comments(name string, b []byte) (string, error) {
	text, err := inputfile.Text(name, b)
	if err != nil {
		return "", err
	}

	documents, err := newDecoder(name, text).documents(mostDocuments)
	var all strings.Builder
	for _, document := range documents {
		writeComments(&all, document)
	}
	return all.String(), err
}

func writeComments(all *strings.Builder, node *yaml.Node) {
	write := func(comment string) {
		if comment != "" {
			all.WriteString(strings.TrimSpace(comment) + "\n")
		}
	}

	write(node.HeadComment)
	write(node.LineComment)
	for _, child := range node.Content {
		writeComments(all, child)
	}
	write(node.FootComment)
}
