package deployment

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

// The facts of this file are from the Dockerfiles and the start scripts of nacos-group/nacos-docker.
const (
	imagesWithJava17    upgradefacts.Releases = "3.0.0.."
	imagesWithCMS       upgradefacts.Releases = "1.4.6..1.4.8 2.2.3..2.5"
	imagesOnUbuntu      upgradefacts.Releases = "3.2.0.."
	imagesWithUsualHeap upgradefacts.Releases = "1.4.3..1.4.8 2.0.3.."
	usualHeap                                 = "1g"
)

var (
	heapSize = regexp.MustCompile(`^(\d{1,12})([kmg]?)$`)
	// startSize matches a size with which Java can begin, and limitSize a limit that leaves room for Nacos.
	startSize = regexp.MustCompile(`^([1-9]\d[mM]|` + largeSize + `)$`)
	limitSize = regexp.MustCompile(`^` + largeLimit + `$`)
	// wrongSize matches a fraction, a unit of Kubernetes or Compose, and quotes that have become a part of the value.
	wrongSize = regexp.MustCompile(`(?i)^(\d+\.\d+[kmg]?|[\d.]+[kmg](i|b|ib)|["']\d+[kmg]["'])$`)
)

// RefusedSizes returns the variables with a size that Java does not take. The script passes the sizes of the metaspace only in a cluster.
func (s *Server) RefusedSizes() (refused []string) {
	if !imagesWithUsualHeap.Contain(s.Version) {
		return nil
	}

	names := []string{"JVM_XMS", "JVM_XMX", "JVM_XMN"}
	if s.Facts.Mode.Is(Cluster) {
		names = append(names, "JVM_MS", "JVM_MMS")
	}

	for _, name := range names {
		size := s.heapBytes(name)
		lacksUnit := (name == "JVM_XMS" || name == "JVM_XMX") && size > 0 && size < 1<<20
		if lacksUnit || wrongSize.MatchString(s.Node.Variables[name].Text) {
			refused = append(refused, name)
		}
	}
	return refused
}

// unknownSizes names the variables of the image with a size that is neither refused nor known to be enough.
func (s *Server) unknownSizes() (parts []string) {
	for _, name := range []string{"JVM_XMS", "JVM_XMX", "JVM_XMN", "JVM_MS", "JVM_MMS"} {
		enough := startSize
		if name == "JVM_XMX" || name == "JVM_MMS" {
			enough = limitSize
		}

		v, isSet := s.Node.Variables[name]
		isRead := s.Node.IsContainer && (strings.HasPrefix(name, "JVM_X") || !s.Facts.Mode.Is(Standalone))
		if isSet && isRead && v.Text != "" && !enough.MatchString(v.Text) && !slices.Contains(s.RefusedSizes(), name) {
			parts = append(parts, "the size in "+name)
		}
	}
	return parts
}

// HasTooLargeInitialHeap reports whether JVM_XMS is above JVM_XMX. That happens if the user lowers only the maximum.
func (s *Server) HasTooLargeInitialHeap() bool {
	most := s.heapBytes("JVM_XMX")
	return imagesWithUsualHeap.Contain(s.Version) && most >= 1<<20 && s.heapBytes("JVM_XMS") > most
}

// heapBytes returns 0 for a size that is not known.
func (s *Server) heapBytes(variable string) float64 {
	size := usualHeap
	if v, isSet := s.Node.Variables[variable]; isSet {
		size = strings.ToLower(v.Text)
	}

	if !heapSize.MatchString(size) {
		return 0
	}
	return bytesOf(size)
}
