package requirements

import (
	"fmt"
	"strings"
)

// clientFolder has the files of the requirements for clients.
const clientFolder = "client"

// ClientPrefix begins the ids of the requirements for clients. The area follows: "client.redo.instances".
const ClientPrefix = "client."

func (r Requirement) isForClients() bool { return strings.HasPrefix(r.ID, ClientPrefix) }

// ForClient returns the value of a requirement for clients, which is the same for all releases.
func (r Requirement) ForClient() Value { return r.Releases[releases[0].Version] }

// file returns the name of the YAML file of the area.
func (a Area) file() string {
	if a.ofClients {
		return clientFolder + "/" + a.Name + ".yaml"
	}
	return a.Name + ".yaml"
}

// page returns the name of the file for Markdown.
func (a Area) page() string {
	if a.ofClients {
		return clientFolder + "-" + a.Name + ".md"
	}
	return a.Name + ".md"
}

func (a Area) clientMarkdown() string {
	var b strings.Builder
	fmt.Fprintf(&b, "# Requirements for clients: %s\n\n%s\n\n", a.Name, a.About)
	fmt.Fprintf(&b, "There are %d requirements. The id of a check consists of the id of its requirement and a variant, for example\n`%s`.\n",
		len(a.Requirements), a.exampleCheck())
	for _, r := range a.Requirements {
		if r.Section != "" {
			fmt.Fprintf(&b, "\n## %s\n", r.Section)
		}
		fmt.Fprintf(&b, "\n### %s\n\n**%s.** %s\n\nExpected: %s\n", r.ID, r.Level, r.Description, r.ForClient().Expected)
		r.checksAndSources(&b)
	}
	return b.String()
}
