# The flags of tests and linters, and the tests of each step.

VERIFYING := test test-all check-tests check-source lint types cross

# Linters and tests spend much of their time collecting garbage, unless they may use more memory.
$(VERIFYING): export GOGC ?= 400
$(VERIFYING): export GOMEMLIMIT ?= 3GiB

# The compiler is faster without debug information. Packages from github.com are also compiled without inlining (-l), except
# hdrhistogram, where tests spend much time. With -trimpath, all clones share the build cache.
FAST_COMPILER := -trimpath -gcflags=all=-dwarf=false '-gcflags=github.com/...=-dwarf=false -l' -gcflags=github.com/HdrHistogram/...=-dwarf=false
# Any flag of the compiler means a second build beside that of "go run" and "go test". So only .ci/run, which has no such build, sets FAST.
COMPILER := $(if $(FAST),$(FAST_COMPILER))
# The compiler and the linker end soon, so they collect garbage only near a limit. Each needs one thread, because there is a
# process for each core. Neither setting changes what they write.
TOOLCHAIN := '-toolexec=env GOGC=off GOMEMLIMIT=1GiB GOMAXPROCS=1'
$(VERIFYING): export GOFLAGS := $(shell $(GO) env GOFLAGS) $(COMPILER) $(TOOLCHAIN)

# Each commit gets other samples of the large tables, and always the same ones.
test check-tests: export NACOS_TCK_SAMPLE ?= $(or $(shell git rev-parse --short=8 HEAD 2> /dev/null),1)
# By default, each test program and each process that it starts sleeps for a second at its end.
check-tests: export GORACE ?= atexit_sleep_ms=0

# The linters of "make check" include vet, which would otherwise analyse every dependency once more. Without debug information,
# about a hundred test programs link in half the time.
TEST = test -json -vet=off -ldflags=-s -timeout 20m
# Many tests mostly wait, so more of them run at once than there are cores. Ginkgo refuses that flag.
PARALLEL := -parallel 4
# The same holds for packages.
PACKAGES := -p $(shell echo $$(($$(getconf _NPROCESSORS_ONLN) + 2)))
GINKGO := ./conformance/specs
# marked gives the names of the tests that call a function of testenv, as in TestA|TestB.
marked = $(shell grep -rhoE --include='*_test.go' '^func [A-Za-z0-9_]*|testenv\.$(1)\b' . | \
	awk '/^func/ { name = $$2; next } { print name }' | sort -u | paste -sd '|' -)
LONG = ($(call marked,Long))
LONG_PACKAGES = $(sort $(dir $(shell grep -rlwE --include='*_test.go' '^func $(LONG)' .)))
# The driver of the browser has 60 packages. The build tag keeps them out of "make test" and of the race detector's build.
BROWSER := -tags browser -run InBrowser$$ ./reports ./refserver

# These run many servers in virtual time: too heavy for the race detector, which sees the same code in other tests, such as REAL_TIME.
VIRTUAL := ./bench ./chaos ./clients/internal/selftest ./conformance/selftest ./conformance/specs ./conformance/internal/suites/... \
	./conformance/internal/sweep ./operations/readback ./internal/test/matrix/... ./refserver/internal/replay ./upgrade/watch
# These start no goroutines.
SEQUENTIAL := ./bench/audit ./bench/compare ./bench/history ./bench/internal/threshold ./bench/merge ./bench/plan ./bench/report \
	./bench/result ./bench/scenario ./chaos/history ./chaos/invariant ./chaos/scenario ./chaos/internal/... ./clients/adapters/results \
	./cmd/nacos-tck/internal/bench/benchdiff ./conformance/internal/explore/view ./conformance/internal/match ./conformance/requirements ./docs \
	./conformance/internal/sweep/judge ./operations/testcase ./operations/baseline ./operations/compare ./operations/routes/... \
	./reports/changes ./decision/... ./internal/lists \
	./doctor/internal/app/... ./doctor/internal/libraries ./doctor/internal/model ./reports/checkid ./internal/javahash \
	./fixtures/launch/archive ./refserver/mutants ./internal/redact ./internal/release ./internal/spring ./internal/plaintext/suggest \
	./internal/test/architecture ./upgrade/plan ./upgrade/runbook ./internal/yamlfile ./refserver/behaviour/... \
	./refserver/internal/httpapi/jackson ./refserver/internal/java ./refserver/internal/paramcheck ./refserver/internal/table ./wire/api
# The official Go client replaces its connection without a lock.
RACY := ./fixtures/nacossdk ./clients/adapters/measure
PLAIN := $(VIRTUAL) $(SEQUENTIAL) $(RACY)
except = $(filter-out $(shell $(GO) list $(1)),$(shell $(GO) list ./...))

# These share no memory, and the race detector makes them up to 20 times slower. Add no package that uses sync.Map or atomic
# values: its copies of their generic code can replace the instrumented ones, which gives false reports everywhere.
PURE := golang.org/x/crypto/blowfish github.com/HdrHistogram/hdrhistogram-go compress/flate go.yaml.in/yaml/v4
# The race detector crashes when two threads fire timers of one virtual clock: https://go.dev/issue/78156. It finds races with one
# thread too, because it looks for accesses without synchronization, not for simultaneous ones.
RACE := -race $(PURE:%=-gcflags=%=-race=false)
ONE_THREAD = -cpu 1 -skip ^TestInRealTime|^($(call marked,Repetitive)|$(OUTSIDE_SAMPLE))$$
# The tests of these folders run whole commands, and so meet the same goroutines again and again. Under the race detector they would take
# most of its time, so each commit gets a third of them there. "make test" runs them all.
WHOLE_COMMANDS := cmd/nacos-tck clients
OUTSIDE_SAMPLE = $(shell grep -hoE '^func Test[A-Za-z0-9_]+' $(WHOLE_COMMANDS:%=%/*_test.go) | \
	awk -v seed=$(firstword $(shell echo '$(NACOS_TCK_SAMPLE)' | cksum)) 'NR % 3 != seed % 3 { print $$2 }' | paste -sd '|' -)
# These run the workloads of bench, chaos and conformance briefly without a virtual clock, so they can have several threads. They mostly wait.
REAL_TIME := -cpu 4 -parallel 16 -p 3 -run ^TestInRealTime ./bench ./chaos ./chaos/workload ./conformance
