package kube

import (
	"cmp"
	"context"
	"debug/elf"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// program is the nacos-tck that containers get. It is the zero value if their image has one.
type program struct {
	path string
	// processor is named as in Kubernetes, or empty if it is not one of processors.
	processor string
	// isDynamic is true if the program needs the C library of the image. glibc is then the oldest version that will do, if known.
	isDynamic bool
	glibc     string
}

// processors has the names that ELF, uname and Kubernetes give to the processors of the official images.
var processors = []struct {
	machine     elf.Machine
	uname, name string
}{
	{elf.EM_X86_64, "x86_64", "amd64"},
	{elf.EM_AARCH64, "aarch64", "arm64"},
}

const otherProgram = "name the release for Linux with --kube-binary, or an image of nacos-tck with --kube-image"

func (o Options) programToSend() (program, error) {
	switch {
	case o.Image != "":
		return program{}, nil
	case o.Binary != "":
		return readProgram(o.Binary)
	case runtime.GOOS != "linux":
		return program{}, errors.New("pods need nacos-tck for Linux: " + otherProgram)
	}

	path, err := os.Executable()
	if err != nil {
		return program{}, err
	}
	return readProgram(path)
}

func readProgram(path string) (program, error) {
	file, err := elf.Open(path)
	if err != nil {
		return program{}, fmt.Errorf("--kube-binary: expected the unpacked nacos-tck for Linux in %s: %w", path, err)
	}
	defer file.Close()

	p := program{path: path}
	p.isDynamic = slices.ContainsFunc(file.Progs, func(segment *elf.Prog) bool { return segment.Type == elf.PT_INTERP })
	for _, known := range processors {
		if known.machine == file.Machine {
			p.processor = known.name
		}
	}

	symbols, _ := file.ImportedSymbols() // a static program has no such table
	for _, symbol := range symbols {
		version, isOfGlibc := strings.CutPrefix(symbol.Version, "GLIBC_")
		if isOfGlibc && isOlder(p.glibc, version) {
			p.glibc = version
		}
	}
	return p, nil
}

func isOlder(a, b string) bool { return slices.Compare(release.Numbers(a), release.Numbers(b)) < 0 }

// describeImage only reads. It prints lines such as "processor x86_64", "glibc 2.17" and "lacks head".
const describeImage = `echo "processor $(uname -m)"; getconf GNU_LIBC_VERSION; ` +
	`for tool in sleep head chmod mv; do command -v $tool >/dev/null || echo "lacks $tool"; done`

// checkProgram returns why the program cannot run in the image and on the processor of one of these pods of Nacos, or nil.
func (d *Deployment) checkProgram(ctx context.Context, pods ...kubectl.Pod) error {
	p, err := d.options.programToSend()
	if err != nil || p.path == "" {
		return err
	}

	for _, pod := range pods {
		description, err := d.client.Run(ctx, nil, "exec", pod.Metadata.Name, "--container="+d.Container.Name, "--", "sh", "-c", describeImage)
		// Another error leaves the image unknown: a policy may forbid exec only in the pods of Nacos.
		if err != nil && strings.Contains(err.Error(), "executable file") {
			description = []byte("lacks sh")
		}
		if err := p.fits(string(description)); err != nil {
			return fmt.Errorf("expected nacos-tck to run in the image %s of the pod %s, but %w", d.Container.Image, pod.Metadata.Name, err)
		}
	}
	return nil
}

// fits compares the program with the output of describeImage.
func (p program) fits(description string) error {
	image := map[string]string{}
	for line := range strings.Lines(description) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		image[name] = value
	}

	if image["lacks"] != "" {
		return fmt.Errorf("the image has no %s to receive it: name an image of nacos-tck with --kube-image", image["lacks"])
	}
	for _, known := range processors {
		if known.uname == image["processor"] && known.name != p.processor {
			return fmt.Errorf("the pod runs on %s and the program is for %s: %s", known.name, cmp.Or(p.processor, "another processor"), otherProgram)
		}
	}

	const remedy = "build it with CGO_ENABLED=0, or " + otherProgram
	switch {
	case !p.isDynamic:
		return nil
	case p.glibc == "" || image["glibc"] == "":
		return errors.New("the program is linked dynamically, and its C library was not found in the image: " + remedy)
	case isOlder(image["glibc"], p.glibc):
		return fmt.Errorf("the program needs glibc %s and the image has %s: %s", p.glibc, image["glibc"], remedy)
	}
	return nil
}
