package conformance

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// basisOf returns the sentence for reports about the origin of the expectations for a line or a release.
func basisOf(name string) string {
	tested, _ := release.Find(name)
	subject := "Nacos " + tested.Version
	if name == tested.Line {
		subject = "line " + name
	}
	if tested.Recorded {
		return fmt.Sprintf("The expectations for %s were confirmed on a real server of Nacos %s.", subject, tested.Version)
	}
	return fmt.Sprintf("The expectations for %s come from the documents and the source code of Nacos, not from a real server of that release.", subject)
}
