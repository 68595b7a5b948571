package deployment

import (
	"regexp"
	"slices"
	"strings"
)

// This file has the options of Java that the plan knows. Any other option makes the start of a server unknown.

// The versions of Java in the official images. Nacos 3 needs the second.
const (
	Java8  = 8
	Java17 = 17
)

// OptionVariables are the variables whose words reach Java as options.
var OptionVariables = []string{"JAVA_OPT", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"}

// javaOption is a group of options with the same effect on a start.
type javaOption struct {
	pattern *regexp.Regexp
	// refusedBy is the version of Java that does not start with these options, or 0.
	refusedBy int
}

func optionsLike(refusedBy int, alternatives ...string) javaOption {
	return javaOption{regexp.MustCompile("^(?:" + strings.Join(alternatives, "|") + ")$"), refusedBy}
}

const (
	// largeSize matches the sizes from 100 MB.
	largeSize = `([1-9]\d{2,4}[mM]|[1-9]\d?[gG])`
	// largeLimit matches the sizes from 256 MB. No run has shown that Nacos starts with a smaller heap.
	largeLimit = `((25[6-9]|2[6-9]\d|[3-9]\d\d|[1-9]\d{3,4})[mM]|[1-9]\d?[gG])`
)

// javaOptions was measured on Java 8 and 17; the first group that matches decides. A size is known only if it is not too small for Nacos.
var javaOptions = []javaOption{
	optionsLike(Java17,
		`-XX:[+-](UseConcMarkSweepGC|UseParNewGC|UseParallelOldGC|UseFastAccessorMethods|AggressiveOpts|UseStringCache)`,
		`-XX:[+-](UseCMSCompactAtFullCollection|UseCMSInitiatingOccupancyOnly|CMSParallelRemarkEnabled|CMSClassUnloadingEnabled|CMSScavengeBeforeRemark)`,
		`-XX:[+-](PrintGC(Date|Time)Stamps|PrintGCApplication(Stopped|Concurrent)Time|PrintGCCause|PrintHeapAtGC|PrintReferenceGC)`,
		`-XX:[+-](PrintTenuringDistribution|PrintAdaptiveSizePolicy|UseGCLogFileRotation)`,
		`-XX:((Max)?PermSize|GCLogFileSize)=\d+[kKmMgG]?`, `-XX:(NumberOfGCLogFiles|CMSInitiatingOccupancyFraction)=\d\d?`,
		`-Djava\.(ext|endorsed)\.dirs=.+`, `-Xincgc`, `-d64`),
	optionsLike(Java8, `--add-(opens|exports)=java\.[\w.]+/[\w.]+=ALL-UNNAMED`, `--illegal-access=permit`, `-Xlog:gc\*?`, `-XX:\+UseZGC`),
	optionsLike(0,
		`-server`, `-ea`, `-verbose:gc`, `-Xshare:off`, `-Xverify:none`, `-noverify`,
		`-Xm[sn]`+largeSize, `-Xmx`+largeLimit, `-Xss((25[6-9]|2[6-9]\d|[3-9]\d\d|\d{4})[kK]|[1-8][mM])`,
		`-XX:MetaspaceSize=\d{1,3}[mM]`, `-XX:(MaxMetaspaceSize|MaxDirectMemorySize|ReservedCodeCacheSize)=([2-9]\d\d[mM]|1024[mM]|1[gG])`,
		`-XX:(Max|Min|Initial)RAMPercentage=[1-9]\d\.\d+`, `-XX:(HeapDumpPath|ErrorFile)=\S+`, `-XX:TieredStopAtLevel=[1-4]`,
		`-XX:(NewRatio|SurvivorRatio|ParallelGCThreads|ConcGCThreads|ActiveProcessorCount|InitiatingHeapOccupancyPercent)=[1-9]\d?`,
		`-XX:MaxGCPauseMillis=[1-9]\d{1,3}`, `-XX:SoftRefLRUPolicyMSPerMB=\d{1,4}`, `-XX:MaxTenuringThreshold=(\d|1[0-5])`,
		`-XX:\+Use(G1|Parallel|Serial)GC`, `-XX:-UseLargePages`, `-XX:\+(IgnoreUnrecognized|UnlockExperimental|UnlockDiagnostic)VMOptions`,
		`-XX:[+-](HeapDumpOnOutOfMemoryError|ExitOnOutOfMemoryError|OmitStackTraceInFastThrow|UseContainerSupport|UseCompressedOops)`,
		`-XX:[+-](DisableExplicitGC|ExplicitGCInvokesConcurrent|ParallelRefProcEnabled|UseStringDeduplication|UseBiasedLocking)`,
		`-XX:[+-](TieredCompilation|UseAdaptiveSizePolicy|PrintGC|PrintGCDetails|PrintCommandLineFlags)`,
		`-D(java\.security\.egd|java\.awt\.headless|java\.net\.preferIPv4Stack|sun\.jnu\.encoding)=\S+`),
}

var (
	// propertyOfJava matches the system properties that Java or the loader of the jar read. Nacos and Spring read the others as settings.
	propertyOfJava = regexp.MustCompile(`^-D(javax?|jdk|sun|com\.sun|loader)\.`)
	// argumentOfSpring matches a word that a start script puts behind the jar.
	argumentOfSpring = regexp.MustCompile(`^--\w+\.`)
	collector        = regexp.MustCompile(`^-XX:\+Use(ConcMarkSweep|G1|Parallel|ParallelOld|Serial|Z)GC$`)
	separateValue    = regexp.MustCompile(`(-add-(?:opens|exports))\s+`)
)

const ignoreUnrecognized = "-XX:+IgnoreUnrecognizedVMOptions"

// Java returns the version of Java that runs the server, or 0 if it is not known.
func (s *Server) Java() int {
	switch {
	case !s.Node.IsContainer:
		return s.Node.java
	case imagesWithJava17.Contain(s.Version):
		return Java17
	}
	return Java8
}

func (s *Server) optionsIn(variable string) []string {
	if variable == "JDK_JAVA_OPTIONS" && s.Java() == Java8 { // Java 8 does not read it
		return nil
	}
	return strings.Fields(separateValue.ReplaceAllString(s.Node.Variables[variable].Text, "$1="))
}

// judgeOption says what a word among some options does to the start. A server that needs Java 17 does not start on another version anyway.
func (s *Server) judgeOption(word string, all []string) (isKnown, isRefused bool) {
	java := s.Java()
	if java > Java8 || imagesWithJava17.Contain(s.Version) {
		java = max(java, Java17)
	}

	isSetting := strings.HasPrefix(word, "-D") && !propertyOfJava.MatchString(word)
	at := slices.IndexFunc(javaOptions, func(o javaOption) bool { return o.pattern.MatchString(word) })
	isOtherCollector := collector.MatchString(word) && !strings.Contains(word, "ConcMarkSweep")

	switch {
	case isSetting || isUnknown(word): // the layers of the server name the source of an unknown word
		return true, false
	case at < 0:
		return false, false
	case s.Node.IsContainer && imagesWithCMS.Contain(s.Version) && isOtherCollector:
		return true, true
	case java == 0 || javaOptions[at].refusedBy != java:
		return java <= Java17 && (java == s.Java() || s.Java() == 0), false
	case slices.Contains(all, ignoreUnrecognized) && !strings.HasPrefix(word, "-D"):
		return strings.HasPrefix(word, "-XX:"), false
	}
	return true, true
}

// nameOfOption leaves out the value, which can be a secret.
func nameOfOption(word string) string {
	name, _, _ := strings.Cut(word, "=")
	if !strings.HasPrefix(name, "-") {
		return "a word that is no option"
	}
	if !strings.HasPrefix(name, "-XX:") {
		name, _, _ = strings.Cut(name, ":")
	}
	return name
}

// RefusedOptions returns the options in a variable with which Java does not start, without their values.
func (s *Server) RefusedOptions(variable string) (refused []string) {
	words := s.optionsIn(variable)
	for _, word := range words {
		if _, isRefused := s.judgeOption(word, words); isRefused {
			refused = append(refused, nameOfOption(word))
		}
	}
	return refused
}

// unknownOptions names the options of which it is not known whether Java starts with them.
func (s *Server) unknownOptions() (parts []string) {
	var collectors []string
	add := func(place string, words []string, isJudged bool) {
		for _, word := range words {
			isKnown, isRefused := s.judgeOption(word, words)
			overridesScript := place == "_JAVA_OPTIONS" && strings.HasPrefix(word, "-Xm") // it can contradict the other sizes
			if !isKnown || overridesScript || (isRefused && !isJudged) {
				parts = append(parts, nameOfOption(word)+" in "+place)
			}
			if collector.MatchString(word) && !slices.Contains(collectors, word) {
				collectors = append(collectors, word)
			}
		}
	}

	for _, variable := range OptionVariables {
		add(variable, s.optionsIn(variable), true)
	}
	if !s.Node.HasAllArguments { // a new release has a new script, which the user may or may not edit in the same way
		add("the start script", slices.DeleteFunc(slices.Clone(s.Node.Arguments), argumentOfSpring.MatchString), false)
	}

	if len(collectors) > 1 {
		parts = append(parts, "several garbage collectors")
	}
	return parts
}
