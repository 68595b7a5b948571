package raftlog_test

import (
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/internal/raftlog"
)

func TestUnusableDirectories(t *testing.T) {
	t.Parallel()
	log := slog.New(slog.DiscardHandler)
	used, damaged := t.TempDir(), t.TempDir()
	disk, err := raftlog.OpenDirectory(used, "2.x", log)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(damaged, raftlog.File), []byte(strings.Repeat("no database", 1000)), 0o600); err != nil {
		t.Fatal(err)
	}
	expect := func(dir, model, says string) {
		t.Helper()
		if _, err := raftlog.OpenDirectory(dir, model, log); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("expected an error with %q, found %v", says, err)
		}
	}
	expect(used, "2.x", "is in use by another process")
	expect(damaged, "2.x", "is damaged: invalid database; remove the directory of this member")
	expect(filepath.Join(damaged, raftlog.File), "2.x", "expected a directory to keep the state in")
	if err := disk.Close(); err != nil {
		t.Fatal(err)
	}
	expect(used, "1.x", `has the model "2.x", expected "1.x"`)
	if !raftlog.IsMember(used) || raftlog.IsMember(t.TempDir()) || raftlog.IsMember("") {
		t.Error("expected only the first directory to belong to a member")
	}
}

func TestOnlyTheOwnerReadsTheFilesOfAMember(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "snapshots"), 0o755); err != nil { // as an earlier release has left it
		t.Fatal(err)
	}

	disk, err := raftlog.OpenDirectory(dir, "2.x", slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer disk.Close()

	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if info, err := entry.Info(); err != nil || (info.Mode()&0o077 != 0 && runtime.GOOS != "windows") {
			t.Errorf("expected only the owner to have access to %s, found %v, %v", entry.Name(), info, err)
		}
	}
}
