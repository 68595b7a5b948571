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
	imagesWithUsualHeap upgradefacts.Releases = "1.4.3..1.4.8 2.0.3.."
	usualHeap                                 = "1g"
)

var (
	// removedOption matches the usual options of Java 8 with which Java 17 does not start.
	removedOption = regexp.MustCompile(`^-XX:[+-]?(UseConcMarkSweepGC|UseParNewGC|(Use)?CMS\w+|(Max)?PermSize|PrintGC(Date|Time)Stamps|` +
		`UseGCLogFileRotation|NumberOfGCLogFiles|GCLogFileSize|PrintHeapAtGC|PrintTenuringDistribution|UseCGroupMemoryLimitForHeap)\b`)
	otherCollector = regexp.MustCompile(`^-XX:\+Use(G1|Parallel|ParallelOld|Serial)GC$`)
	heapSize       = regexp.MustCompile(`^(\d{1,12})([kmg]?)$`)
	// wrongSize matches a fraction, a unit of Kubernetes or Compose, and quotes that have become a part of the value.
	wrongSize = regexp.MustCompile(`(?i)^(\d+\.\d+[kmg]?|[\d.]+[kmg](i|b|ib)|["']\d+[kmg]["'])$`)
)

// RefusedOptions returns the options in a variable with which the Java of the image does not start, without their values.
func (s *Server) RefusedOptions(variable string) (refused []string) {
	words := strings.Fields(s.Node.Variables[variable].Text)

	var pattern *regexp.Regexp
	switch {
	case imagesWithJava17.Contain(s.Version) && !slices.Contains(words, "-XX:+IgnoreUnrecognizedVMOptions"):
		pattern = removedOption
	case imagesWithCMS.Contain(s.Version):
		pattern = otherCollector
	default:
		return nil
	}

	for _, word := range words {
		if option := pattern.FindString(word); option != "" {
			refused = append(refused, option)
		}
	}
	return refused
}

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
