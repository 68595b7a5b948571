package shell

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/redact"
)

const goStack = "goroutine 7 [running]:\nruntime.throw({0x1})\n\t/usr/local/go/src/runtime/panic.go:1096 +0x48\n" +
	"example.org/server.(*Manager).Remove(0xc000123)\n\t/src/server/conn.go:215 +0x1c\ncreated by main.main\n\t/src/main.go:9 +0x2\n\n"

func TestEndingBeginsWithTheCrash(t *testing.T) {
	const started = "INFO started without a panic\n"

	for name, test := range map[string]struct{ output, expected string }{
		"a panic in Go": {
			"panic: runtime error: nil pointer dereference\n[signal SIGSEGV: segmentation violation code=0x1]\n\n" + goStack,
			"panic: runtime error: nil pointer dereference ⏎ /src/server/conn.go:215",
		},
		"a fatal error in Go, after a panic that it has survived": {
			"http: panic serving 127.0.0.1:1: harmless\n" + goStack + "fatal error: concurrent map writes\n\n" + goStack + goStack,
			"fatal error: concurrent map writes ⏎ /src/server/conn.go:215",
		},
		"a panic in Rust": {
			"thread 'main' panicked at src/raft.rs:7:3:\r\nindex out of bounds\r\nstack backtrace:\r\n   0: core::panicking\r\n" +
				"             at ./library/core/src/panicking.rs:75:14\r\nnote: run with `RUST_BACKTRACE=full` for more\r\n",
			"thread 'main' panicked at src/raft.rs:7:3: ⏎ index out of bounds",
		},
		"an exception in Java": {
			"Exception in thread \"main\" java.lang.IllegalStateException: closed\n\tat a.B.run(B.java:3)\n\tat a.B.main(B.java:1)\n" +
				"Caused by: java.io.IOException: disk full\n\tat a.OutOfMemoryErrors.write(C.java:9)\n\t... 2 more\n",
			`Exception in thread "main" java.lang.IllegalStateException: closed ⏎ at a.B.run(B.java:3) ⏎ Caused by: java.io.IOException: disk full`,
		},
		"Java without memory": {
			"Terminating due to java.lang.OutOfMemoryError: Java heap space\n",
			"Terminating due to java.lang.OutOfMemoryError: Java heap space",
		},
		"an end long after a panic": {
			"thread 'worker' panicked at 'boom', src/a.rs:1:1\n1\n2\n3\n4\nKilled\n",
			"thread 'worker' panicked at 'boom', src/a.rs:1:1 ⏎ … ⏎ 3 ⏎ 4 ⏎ Killed",
		},
		"no crash": {"1\n2\n3\n4\n5\n", "1 ⏎ 2 ⏎ 3 ⏎ 4 ⏎ 5"},
	} {
		if found := Ending(started + test.output); found != test.expected {
			t.Errorf("%s: expected %q, found %q", name, test.expected, found)
		}
	}
}

func TestTailFindsThePanicOfTheLastStartWithoutItsSecrets(t *testing.T) {
	const firstStart = "panic: wrong password s3cret-word\n"
	output := firstStart + strings.Repeat(goStack, 2000)

	f, err := os.Create(filepath.Join(t.TempDir(), "output"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	f.WriteString(output + "stopped\n")

	for from, expected := range map[int]string{0: "panic: wrong password *** ⏎ /src/server/conn.go:215", len(output): "stopped"} {
		if found := Tail(f, int64(from), redact.In("", "s3cret-word")); found != expected {
			t.Errorf("from byte %d: expected %q, found %q", from, expected, found)
		}
	}
}
