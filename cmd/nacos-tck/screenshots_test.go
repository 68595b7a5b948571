//go:build screenshots

package main

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	imageFolder   = "../../docs/images"
	maxImagesSize = 700_000

	// storedChanges is the report behind the picture of the README. The run in the directory of changesVariable replaces it.
	storedChanges   = "testdata/pull-request.json.gz"
	changesVariable = "NACOS_TCK_CHANGES"
)

// windowSizes has the pictures that need another size than an ordinary screen.
var windowSizes = map[string]string{
	"changes": "1000,450", // the README also needs room for its commands
	"bench":   "1200,990", // down to the end of the first row of charts
	"chaos":   "1200,900", // down to the time axis
}

// TestScreenshots renews the pictures of the guides from runs on reference servers, and from a stored report. Each is a subtest, for -run.
func TestScreenshots(t *testing.T) {
	NewWithT(t).Expect(os.MkdirAll(imageFolder, 0o755)).To(Succeed())
	t.Run("conformance", func(t *testing.T) {
		var merged []string
		var running sync.WaitGroup
		runs := t.TempDir()
		for _, line := range []behaviour.Line{behaviour.Line25, behaviour.Line20, behaviour.Line14} {
			server, out := refserver.RunT(t, refserver.WithLine(line)), filepath.Join(runs, string(line))
			merged = append(merged, "line "+string(line)+" as 2.5="+out)
			running.Go(func() { run(t, "conformance", "--target", server.Addr(), "--line=2.5", "--tier=core", "--out", out) })
		}
		running.Wait()
		photographReport(t, filepath.Join(runs, string(behaviour.Line20)), "conformance")
		photographRun(t, "merged", append([]string{"report", "merge"}, merged...)...)
	})
	t.Run("changes", photographChanges)
	t.Run("chaos", func(t *testing.T) { photographRun(t, "chaos", "chaos", "run", "kill") })
	t.Run("bench", func(t *testing.T) { photographRun(t, "bench", "bench", "--rate=300", "--duration=20s") })
	t.Run("status", func(t *testing.T) {
		configs := seed.Seed{Configs: []seed.Config{{DataID: "orders.yaml", Content: "limit: 20"}}}
		server := refserver.RunT(t, refserver.WithSeed(configs), refserver.WithStatusPage())
		for port, service := range map[int]string{8080: "orders", 8081: "orders", 8082: "payments"} {
			NewWithT(t).Expect(server.Register(service, "10.0.0.1", port)).To(Succeed())
		}
		photograph(t, "http://"+server.Addr()+"/", "status")
	})

	size := int64(0)
	images, err := os.ReadDir(imageFolder)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for _, entry := range images {
		info, err := entry.Info()
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		size += info.Size()
	}
	NewWithT(t).Expect(size).To(BeNumerically("<", maxImagesSize), "everybody who imports the module downloads the pictures")
}

// photographChanges renders the stored report with today's page, because its run needs real servers.
func photographChanges(t *testing.T) {
	g := NewWithT(t)
	if folder := os.Getenv(changesVariable); folder != "" {
		storeChanges(g, folder)
	}

	packed, err := os.ReadFile(storedChanges)
	g.Expect(err).NotTo(HaveOccurred())
	text, err := gzip.NewReader(bytes.NewReader(packed))
	g.Expect(err).NotTo(HaveOccurred())

	var stored reports.Run
	g.Expect(json.NewDecoder(text).Decode(&stored)).To(Succeed())

	out := t.TempDir()
	g.Expect(reports.Save(out, &stored)).To(Succeed())
	photographReport(t, out, "changes")
}

// storeChanges keeps a report without its largest parts, which the first screen does not show.
func storeChanges(g Gomega, folder string) {
	report, err := reports.ReadRun(folder, decision.Assemble)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(report.Baseline).NotTo(BeNil(), "expected the --out of a conformance run with --baseline")

	report.Command = "nacos-tck conformance --dist pull-request.zip --baseline main" // without local paths
	for i, c := range report.Checks {
		if c.Expectation.Status == reports.Expected {
			report.Checks[i].Evidence = nil
		}
	}

	var packed bytes.Buffer
	text := gzip.NewWriter(&packed)
	g.Expect(json.NewEncoder(text).Encode(report)).To(Succeed())
	g.Expect(text.Close()).To(Succeed())
	g.Expect(os.WriteFile(storedChanges, packed.Bytes(), 0o644)).To(Succeed())
}

func photographRun(t *testing.T, name string, command ...string) {
	t.Helper()
	out := t.TempDir()
	t.Log(run(t, append(command, "--out", out)...).stderr)
	photographReport(t, out, name)
}

func photographReport(t *testing.T, folder, name string) {
	t.Helper()
	page := filepath.Join(folder, reports.HTMLFile)
	NewWithT(t).Expect(page).To(BeARegularFile())
	photograph(t, "file://"+page, name)
}

// photograph saves the top of a page.
func photograph(t *testing.T, address, name string) {
	t.Helper()
	g := NewWithT(t)
	file, err := filepath.Abs(filepath.Join(imageFolder, name+".png"))
	g.Expect(err).NotTo(HaveOccurred())

	size := cmp.Or(windowSizes[name], "1200,760")
	args := []string{"--headless", "--hide-scrollbars", "--window-size=" + size, "--user-data-dir=" + t.TempDir(), "--screenshot=" + file}
	if os.Geteuid() == 0 { // Chromium refuses to run its sandbox as root
		args = append(args, "--no-sandbox")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	browser := testenv.Program(t, "chromium", "chromium-browser", "google-chrome", "chrome")
	output, err := exec.CommandContext(ctx, browser, append(args, address)...).CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)

	reduceColours(g, file)
}

// reduceColours saves a picture with only its 256 most frequent colours. A page has few others, and the file becomes much smaller.
func reduceColours(g Gomega, file string) {
	content, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	full, err := png.Decode(bytes.NewReader(content))
	g.Expect(err).NotTo(HaveOccurred())

	pixels := map[color.Color]int{}
	for y := range full.Bounds().Dy() {
		for x := range full.Bounds().Dx() {
			pixels[full.At(x, y)]++
		}
	}
	colours := slices.SortedFunc(maps.Keys(pixels), func(a, b color.Color) int { return pixels[b] - pixels[a] })

	reduced := image.NewPaletted(full.Bounds(), colours[:min(256, len(colours))])
	draw.Draw(reduced, reduced.Bounds(), full, image.Point{}, draw.Src)

	var encoded bytes.Buffer
	g.Expect(png.Encode(&encoded, reduced)).To(Succeed())
	g.Expect(os.WriteFile(file, encoded.Bytes(), 0o644)).To(Succeed())
}
