package kube

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube/agent"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// chunkPrefix marks the lines of a log that have the files.
const chunkPrefix = "nacos-tck-files "

func newPack() *cobra.Command {
	return &cobra.Command{
		Use:   "pack DIRECTORY -- COMMAND...",
		Short: "Run a command, and print the files that it has written",
		Long: `Run a command of nacos-tck, and then print the files in a directory as lines of text. This is for a Job of your own: kubectl cp
cannot read a pod that has ended. "nacos-tck kube unpack" gets the files out of the log. The exit code is that of the command.

Others can read a log, so files that only their owner can read, such as snapshots, are left out.`,
		Example: "  nacos-tck kube pack results -- conformance --target nacos-0.nacos-hs --out results",
		Args: func(c *cobra.Command, args []string) error {
			if c.ArgsLenAtDash() != 1 || len(args) < 2 {
				return exit.Usage("expected a directory, -- and a command of nacos-tck, such as: results -- conformance --out results")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if err := os.MkdirAll(args[0], 0o755); err != nil {
				return exit.Usage("expected a directory that can be written, such as one on an emptyDir: %w", err)
			}
			code, err := runAgain(c, args[1:])
			if err != nil {
				return exit.Defect(err)
			}
			if err := pack(c, args[0]); err != nil {
				return err
			}
			return exit.With(code, nil)
		},
	}
}

// runAgain runs this program with other arguments, and returns its exit code.
func runAgain(c *cobra.Command, args []string) (code int, err error) {
	program, err := os.Executable()
	if err != nil {
		return 0, err
	}
	command := exec.CommandContext(c.Context(), program, args...)
	command.Stdout = c.OutOrStdout()
	command.Stderr = c.ErrOrStderr()
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	if err := command.Run(); command.ProcessState == nil || !command.ProcessState.Exited() {
		return 0, err
	}
	return command.ProcessState.ExitCode(), nil
}

// pack fails if all files are private, so that a Job does not succeed although its only result ends with the pod.
func pack(c *cobra.Command, dir string) error {
	files := &publicFiles{FS: os.DirFS(dir)}
	err := agent.SendFiles(files, func(chunk agent.Chunk) {
		fmt.Fprintln(c.OutOrStdout(), chunkPrefix+base64.StdEncoding.EncodeToString(chunk))
	})
	if err != nil || len(files.private) == 0 {
		return exit.Defect(err)
	}

	names := plaintext.Line(strings.Join(files.private, ", "))
	if files.count == 0 {
		return exit.Usage("expected files that others may read, as they can read a log; found only private files: %s. "+
			"Write them to a volume, or run the command on your machine with --kube", names)
	}
	fmt.Fprintf(c.ErrOrStderr(), "Left out, because only their owner may read them: %s\n", names)
	return nil
}

// publicFiles lists only the folders and regular files that others than their owner can read.
type publicFiles struct {
	fs.FS
	// count is the number of files that were listed, and private has the paths that were hidden.
	count   int
	private []string
}

// ReadDir implements fs.ReadDirFS.
func (p *publicFiles) ReadDir(dir string) (public []fs.DirEntry, err error) {
	const readByOthers = 0o044

	entries, err := fs.ReadDir(p.FS, dir)
	if err != nil {
		return nil, err
	}

	for _, entry := range entries {
		info, err := entry.Info()
		switch {
		case err != nil:
			return nil, err
		case info.Mode()&readByOthers == 0:
			p.private = append(p.private, path.Join(dir, entry.Name()))
		case info.Mode().IsRegular():
			p.count++
			public = append(public, entry)
		case info.IsDir():
			public = append(public, entry)
		}
	}
	return public, nil
}

func newUnpack() *cobra.Command {
	var out string
	c := &cobra.Command{
		Use:     "unpack [LOG]",
		Short:   "Write the files in the log of kube pack",
		Long:    `Write the files that "nacos-tck kube pack" has printed. Without a file, the log is read from the input.`,
		Example: "  nacos-tck kube unpack pod.log --out results",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if earlier, _ := os.ReadDir(out); out == "" || len(earlier) > 0 {
				return exit.Usage("--out: expected a directory that is empty or does not exist")
			}
			log := c.InOrStdin()
			if len(args) == 1 {
				file, err := os.Open(args[0])
				if err != nil {
					return exit.Usage("%w", err)
				}
				defer file.Close()
				log = file
			}
			names, err := unpack(log, out)
			if err != nil {
				return exit.With(reports.ExitUsage, err)
			}
			_, err = fmt.Fprintln(c.OutOrStdout(), plaintext.Line(fmt.Sprintf("Written to %s: %s", out, strings.Join(names, ", "))))
			return exit.Defect(err)
		},
	}
	c.Flags().StringVar(&out, "out", "", "`directory` for the files")
	return c
}

func unpack(log io.Reader, dir string) (names []string, err error) {
	const longestLine = 64 << 20
	var chunks bytes.Buffer
	lines := bufio.NewScanner(log)
	lines.Buffer(nil, longestLine)
	for lines.Scan() {
		if _, text, hasChunk := strings.Cut(lines.Text(), chunkPrefix); hasChunk { // kubectl can put the time and the pod before it
			chunk, _ := base64.StdEncoding.DecodeString(strings.TrimSpace(text)) // the checksum shows a damaged one
			chunks.Write(chunk)
		}
	}
	if err := lines.Err(); err != nil {
		return nil, err
	}
	if chunks.Len() == 0 {
		return nil, errors.New("expected the log of a nacos-tck kube pack that has ended, found no files in it")
	}
	if names, err = agent.ReceiveFiles(&chunks, dir); err != nil {
		return nil, fmt.Errorf("%w; Kubernetes keeps only the last 10 MB of a log by default", err)
	}
	return names, nil
}
