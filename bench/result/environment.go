package result

import (
	"os"
	"runtime"
	"strings"
)

// SidecarsVariable is the environment variable with Environment.Sidecars, because a process cannot see the containers of its pod.
const SidecarsVariable = "NACOS_TCK_SIDECARS"

// ThisEnvironment describes the machine of the running process.
func ThisEnvironment() Environment {
	return Environment{
		OS: runtime.GOOS, Arch: runtime.GOARCH, CPUs: runtime.NumCPU(), Go: runtime.Version(),
		Kernel: firstLine("/proc/sys/kernel/osrelease"), CPU: cpuModel(), Sidecars: os.Getenv(SidecarsVariable),
	}
}

// firstLine returns the first line of a file, "" if there is none.
func firstLine(path string) string {
	b, _ := os.ReadFile(path) // only Linux has these files
	line, _, _ := strings.Cut(string(b), "\n")
	return line
}

func cpuModel() string {
	b, _ := os.ReadFile("/proc/cpuinfo")
	for line := range strings.Lines(string(b)) {
		if name, value, _ := strings.Cut(line, ":"); strings.TrimSpace(name) == "model name" {
			return strings.TrimSpace(value)
		}
	}
	return ""
}
