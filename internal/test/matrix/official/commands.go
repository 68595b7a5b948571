//go:build linux

package official

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// commandTime is the time after which a command counts as hanging.
const commandTime = 30 * time.Minute

// Execute implements matrix.Deployment. A folder with the name of the command keeps its --out, and what it has printed.
func (d *deployment) Execute(ctx context.Context, command matrix.Command) matrix.Output {
	dir := filepath.Join(d.Out, string(command))
	args, err := d.prepare(command, dir)
	if err != nil {
		return matrix.Output{Err: err}
	}
	ctx, cancel := context.WithTimeout(ctx, commandTime)
	defer cancel()
	var stdout, stderr bytes.Buffer
	program := exec.CommandContext(ctx, d.Program, args...)
	program.Stdout = &stdout
	program.Stderr = &stderr
	program.Env = d.environment()
	if err := d.clients.do(program.Start); err != nil {
		return matrix.Output{Err: err}
	}
	_ = program.Wait() // the exit code says how it has ended
	exit := program.ProcessState.ExitCode()

	output, err := readOutput(command, dir, stdout.Bytes())
	if err != nil {
		output = matrix.Output{Err: fmt.Errorf("exit code %d without a report: %s", exit, shell.LastLines(stderr.String()))}
	}
	printed := fmt.Sprintf("$ %s\n%s%sexit code %d\n", program, &stderr, &stdout, exit)
	output.Err = errors.Join(output.Err, os.WriteFile(filepath.Join(dir, "output.txt"), []byte(printed), 0o644))
	output.Exit = &exit
	return output
}

// prepare makes the directory of a command, and returns its arguments.
func (d *deployment) prepare(command matrix.Command, dir string) ([]string, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	address := d.gateway.Address
	target := []string{"--target", address.URL}
	if address.TLS.CACert != "" {
		target = append(target, "--ca-cert", address.TLS.CACert)
	}
	switch command {
	case matrix.Conformance:
		return slices.Concat([]string{"conformance", "--out", dir, fmt.Sprint("--destructive=", d.Destructive)}, target), nil
	case matrix.Bench:
		scenario := filepath.Join(dir, "scenario.yaml")
		args := []string{"bench", "run", scenario, "--rate", fmt.Sprint(matrix.BenchRate), "--out", dir}
		return slices.Concat(args, target), os.WriteFile(scenario, matrix.BenchScenario(d.Cell), 0o644)
	case matrix.Doctor:
		return slices.Concat([]string{"doctor", "--json"}, target), nil
	case matrix.Snapshot:
		return slices.Concat([]string{"snapshot", "--contents", "--out", filepath.Join(dir, snapshotFile)}, target), nil
	case matrix.Upgrade:
		return slices.Concat([]string{"upgrade", "--read-only", "--to", d.Cell.Release, "--out", dir}, target, []string{"--", "true"}), nil
	case matrix.Restore:
		file := filepath.Join(dir, snapshotFile)
		return slices.Concat([]string{"snapshot", "restore", file, "--apply"}, target), os.WriteFile(file, matrix.RestoredFile, 0o644)
	case matrix.Explore:
		return slices.Concat([]string{"conformance", "explore", "--budget", matrix.ExploreBudget.String(), "--out", dir}, target), nil
	case matrix.Chaos:
		scenario := filepath.Join(dir, "scenario.yaml")
		return slices.Concat([]string{"chaos", "run", scenario, "--out", dir}, target), os.WriteFile(scenario, matrix.ChaosScenario(d.Cell), 0o644)
	case matrix.WritingUpgrade:
		args := []string{"upgrade", "--to", d.Cell.Release, fmt.Sprint("--no-conformance=", !matrix.UpgradeRunsChecks(d.Cell)), "--out", dir}
		return slices.Concat(args, target, []string{"--", "true"}), nil
	}
	return nil, fmt.Errorf("unknown command %q", command)
}

const snapshotFile = "snapshot.yaml"

// environment has the login, and keeps the journals of one cell away from the others, whose servers have the same addresses.
func (d *deployment) environment() []string {
	variables := []string{"PATH=" + os.Getenv("PATH"), "HOME=" + d.Work, "TMPDIR=" + d.Work}
	if d.clientsLogIn {
		variables = append(variables, "NACOS_TCK_USER="+launch.Administrator, "NACOS_TCK_PASSWORD="+launch.InitialPassword)
	}
	return variables
}

func readOutput(command matrix.Command, dir string, stdout []byte) (o matrix.Output, err error) {
	switch command {
	case matrix.Conformance, matrix.Upgrade, matrix.Explore, matrix.Chaos, matrix.WritingUpgrade:
		err = readJSON(filepath.Join(dir, reports.JSONFile), &o.Report)
	case matrix.Bench:
		err = readJSON(filepath.Join(dir, bench.ResultFile), &o.Load)
	case matrix.Restore:
		o.Printed = string(stdout)
	case matrix.Doctor:
		err = json.Unmarshal(stdout, &o.Doctor)
	case matrix.Snapshot:
		o.Snapshot = &snapshot.Snapshot{}
		*o.Snapshot, err = snapshot.Read(filepath.Join(dir, snapshotFile))
	}
	return o, err
}

func readJSON(file string, value any) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return json.Unmarshal(content, value)
}
