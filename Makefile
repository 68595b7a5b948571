# All tasks of developers and CI. Needs Go and make; other tools are built from tools/go.mod into .bin.
SHELL := bash
.DEFAULT_GOAL := help
GO ?= go
BIN := $(CURDIR)/.bin
export PATH := $(BIN):$(PATH)

# These run many servers in virtual time: too heavy for the race detector, which sees the same code in other tests, such as REAL_TIME.
VIRTUAL := ./bench ./chaos ./clients/internal/selftest ./conformance/selftest ./conformance/specs ./conformance/suites/... \
	./internal/test/compat/... ./internal/test/matrix/... ./refserver/internal/replay
# These start no goroutines.
SEQUENTIAL := ./bench/compare ./bench/history ./bench/merge ./bench/report ./bench/result ./bench/scenario ./chaos/invariant \
	./chaos/scenario ./conformance/internal/components ./conformance/match ./conformance/requirements ./docs \
	./internal/test/architecture ./internal/launch/archive ./cmd/nacos-tck/internal/bench/benchdiff ./internal/mutants ./internal/spring ./internal/yamlfile \
	./internal/redact ./internal/upgrade/runbook ./refserver/behaviour/...
# The official Go client replaces its connection without a lock.
RACY := ./fixtures/nacossdk
PLAIN := $(VIRTUAL) $(SEQUENTIAL) $(RACY)
except = $(filter-out $(shell $(GO) list $(1)),$(shell $(GO) list ./...))

# These share no memory, and the race detector makes them up to 20 times slower. Add no package that uses sync.Map or atomic
# values: its copies of their generic code can replace the instrumented ones, which gives false reports everywhere.
PURE := golang.org/x/crypto/blowfish github.com/HdrHistogram/hdrhistogram-go compress/flate go.yaml.in/yaml/v3
# The race detector crashes when two threads fire timers of one virtual clock: https://go.dev/issue/78156. It finds races with one
# thread too, because it looks for accesses without synchronization, not for simultaneous ones.
RACE := -race $(PURE:%=-gcflags=%=-race=false)
ONE_THREAD = -cpu 1 -skip ^TestInRealTime|^($(call marked,Repetitive))$$
# These run the workloads of bench and chaos briefly without a virtual clock, so they can have several threads. They mostly wait.
REAL_TIME := -cpu 4 -parallel 16 -p 3 -run ^TestInRealTime ./bench ./chaos ./chaos/workload

.PHONY: help
help: ## Show what can be made
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{ printf "  make %-16s %s\n", $$1, $$2 }'

# Go records no commit if GOFLAGS has -buildvcs=false, so the linker sets it too. A copy inside another repository has none.
COMMIT = $(shell test -e .git && commit=$$(git rev-parse HEAD) && echo "$$commit$$(test -z "$$(git status --porcelain)" || echo ' (modified)')")
STAMP = -X 'github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli.linkedCommit=$(COMMIT)'

.PHONY: build
build: ## Build bin/nacos-tck, one static binary
	CGO_ENABLED=0 $(GO) build -trimpath -ldflags="$(STAMP)" -o bin/nacos-tck ./cmd/nacos-tck

# Linters and tests spend much of their time collecting garbage, unless they may use more memory.
test test-all check lint types cross: export GOGC ?= 400
test test-all check lint types cross: export GOMEMLIMIT ?= 3GiB
# The compiler is faster without debug information. Packages from github.com are also compiled without inlining (-l), except
# hdrhistogram, where tests spend much time. The linters have the flags too, to reuse what the tests have compiled.
COMPILER := -gcflags=all=-dwarf=false '-gcflags=github.com/...=-dwarf=false -l' -gcflags=github.com/HdrHistogram/...=-dwarf=false
# The compiler and the linker end soon, so they collect garbage only near a limit. Each needs one thread, because there is a
# process for each core.
TOOLCHAIN := '-toolexec=env GOGC=off GOMEMLIMIT=1GiB GOMAXPROCS=1'
test test-all check lint types cross: export GOFLAGS := $(shell $(GO) env GOFLAGS) $(COMPILER) $(TOOLCHAIN)
# By default, each test program and each process that it starts sleeps for a second at its end.
check: export GORACE ?= atexit_sleep_ms=0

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

.PHONY: test
test: $(BIN)/verify ## Run all tests but the longest; needs only Go. The last line counts them
	@verify \
		'tests=$(GO) $(TEST) -short -skip ^$(LONG)$$ $(PACKAGES) $(PARALLEL) $(call except,$(GINKGO))' \
		'Ginkgo specs=$(GO) $(TEST) $(GINKGO)' \
		'development tools=$(GO) -C tools $(TEST) ./...'

.PHONY: test-all
test-all: $(BIN)/verify ## Run all tests with all their cases, of which "test" and "check" take samples; do this before a release
	@verify 'tests=$(GO) $(TEST) -timeout 60m ./...'

.PHONY: check
check: $(BIN)/verify $(BIN)/.built ## Run the race detector, the longest tests and the linters, and check generated files and the Go API; needs a C compiler
	@verify \
		'race detector=$(GO) $(TEST) -short $(PACKAGES) $(PARALLEL) $(RACE) $(ONE_THREAD) $(call except,$(PLAIN))' \
		'race detector in real time=$(GO) $(TEST) $(RACE) $(REAL_TIME)' \
		'longest tests=$(GO) $(TEST) -short $(PACKAGES) $(PARALLEL) -run ^$(LONG)$$ $(LONG_PACKAGES)' \
		'vet, lint and format=make --no-print-directory lint' \
		'generated files=make --no-print-directory check-generated' \
		'compatibility of the Go API=make --no-print-directory check-api'

.PHONY: lint
lint: $(BIN)/.built ## Run the linters and the format check
	golangci-lint run ./...
	cd bench/cost && golangci-lint run ./...

.PHONY: format
format: $(BIN)/.built ## Format all Go files
	golangci-lint fmt ./...

.PHONY: bench
bench: ## Run all benchmarks
	$(GO) test -run '^$$' -bench . -benchmem ./...

# Scenarios and recordings are in refserver/internal/replay/testdata; the package comment of refserver/internal/replay explains them.
LINES ?=
AREAS ?=
ONLY ?=
SERVER ?=
CONSOLE ?=
PROFILE ?= plain
REPLAY = $(GO) -C refserver/internal/replay test -count=1 -timeout 60m -run '^TestRecordings$$' -args -areas '$(AREAS)' -only '$(ONLY)' \
	-server '$(SERVER)' -console '$(CONSOLE)' -profile '$(PROFILE)'
.PHONY: golden
golden: ## Compare the reference server, or your own SERVER, with recordings of real ones: LINES, AREAS, ONLY, DESTRUCTIVE (1 minute)
	$(REPLAY) $(if $(LINES),-lines '$(LINES)') $(if $(DESTRUCTIVE),-destructive)

.PHONY: record
record: ## Record SERVER, which nothing else uses, as VERSION of Nacos: AREAS, ONLY, PROFILE, CONSOLE (5 minutes)
	@test -n '$(SERVER)' -a -n '$(VERSION)' || { echo 'expected a server and its version, as in: make record SERVER=http://127.0.0.1:8848 VERSION=2.5.1'; exit 64; }
	$(REPLAY) -record '$(VERSION)' -destructive

CLIENTS ?=
AUTH ?=
.PHONY: clients
clients: ## Run a scenario with real clients and applications: CLIENTS, LINES, AUTH, or your own SERVER (10 minutes)
	@$(GO) run ./clients/adapters/runner -clients '$(CLIENTS)' $(if $(LINES),-lines '$(LINES)') -auth '$(AUTH)' -server '$(SERVER)'

SDKS ?= java-3.2.1 java-1.4.8 golang-2.3.5 python-3.2.0 node-2.6.3 rust-0.8.3
# The exit codes 1 and 2 are results, which the page shows.
.PHONY: client-results
client-results: build ## Test the official SDKs, and write docs/results/clients.md: SDKS (15 minutes)
	@set -e; for sdk in $(SDKS); do \
		adapter=$$(clients/adapters/install $${sdk%%-*} $${sdk#*-}); \
		rm -rf results/clients/$$sdk; \
		bin/nacos-tck client --adapter "$$adapter" --out results/clients/$$sdk || test $$? -le 2; \
	done
	$(GO) run ./clients/adapters/results docs/results/clients.md clients/adapters/expectations $(SDKS:%=results/clients/%)

DISTS ?=
CELLS ?=
JOBS ?= 1
REPEAT ?=
OUT ?= results/matrix
.PHONY: matrix
matrix: build ## Run the matrix of deployments on the distributions in the folder DISTS: CELLS, JOBS, REPEAT, OUT; needs Linux (two hours)
	@$(GO) build -o bin/matrix ./internal/test/matrix/runner
	@bin/matrix -dists '$(DISTS)' -cells '$(value CELLS)' -jobs '$(JOBS)' -out '$(OUT)' -page docs/results/matrix.md \
		-commit "$$(git describe --always --exclude '*')$$(git diff --quiet HEAD -- . ':!docs' || echo -dirty)" \
		$(if $(REPEAT),-repeat) $(if $(DESTRUCTIVE),-destructive)

VERSIONS ?= 1.4.8 2.0.4 2.5.1
DATABASES ?= mariadbd mysqld
BACK ?= all
.PHONY: runbook
runbook: build ## Follow a runbook on the distributions in the folder DISTS: VERSIONS, DATABASES, BACK, JAVA17_HOME; needs Linux (an hour)
	@$(GO) build -o bin/runbook ./internal/test/operator/runner
	@bin/runbook -dists '$(DISTS)' -versions '$(VERSIONS)' -databases '$(DATABASES)' -back '$(BACK)' -java17 '$(JAVA17_HOME)'

.PHONY: types
types: ## Check the types of the adapters for Python and Node; needs python3, node and npm (2 minutes once)
	@$(GO) run ./clients/adapters/runner -types

.PHONY: bench-refserver
bench-refserver: ## Measure the reference server next to bare servers, also under wrk, and to r-nacos when RNACOS names its program
	set -o pipefail; { \
		$(GO) test -run '^$$' -bench . -skip Wrk -benchtime 5s -timeout 30m ./refserver && \
		$(GO) test -run '^$$' -bench Wrk -benchtime 7x ./refserver; \
	} | $(GO) run -C tools ./benchtable

.PHONY: bench-client
bench-client: ## Measure what the load generator costs next to wrk, fortio, vegeta and a bare gRPC client
	set -o pipefail; $(GO) test -C bench/cost -run '^$$' -bench . -benchtime 7x | $(GO) run -C tools ./benchtable

FUZZTIME ?= 30s
.PHONY: fuzz
fuzz: ## Run every fuzz target for FUZZTIME (30s) each
	@set -e; for package in $$($(GO) list ./...); do \
		for target in $$($(GO) test -list '^Fuzz' $$package | grep '^Fuzz' || true); do \
			$(GO) test -run '^$$' -fuzz "^$$target$$" -fuzztime $(FUZZTIME) $$package; \
		done; \
	done

# Packages whose tests compare generated files, and write them when NACOS_TCK_UPDATE is set.
PAGES = $(sort $(dir $(shell grep -rl --include='*_test.go' 'nacos-tck/internal/test/golden"' .)))

protogen = cd wire && protogen protoc-gen-go nacos_tck.proto $(1) && protogen protoc-gen-go-grpc services.proto $(1)

.PHONY: generate
generate: $(BIN)/.built ## Generate code from wire/*.proto and the pages under docs
	$(call protogen,grpcpb)
	NACOS_TCK_UPDATE=1 $(GO) test -count=1 $(PAGES)

.PHONY: check-generated
check-generated: $(BIN)/.built ## Show that the generated code is current
	@fresh=$$(mktemp -d) && trap 'rm -rf "$$fresh"' EXIT && \
		($(call protogen,"$$fresh")) && \
		diff -r wire/grpcpb "$$fresh" || { echo "wire/grpcpb is not what wire/*.proto gives: run make generate"; exit 1; }

# Programs that were written for these commits must still compile. A file lists the accepted differences from its commit.
RELEASES := 0a2cd529=tools/checkapi/accepted-0a2cd529.txt 658cf973 360dfed ba97177=tools/checkapi/accepted-ba97177.txt
.PHONY: check-api
check-api: ## Show that importable packages are compatible with earlier releases; needs the git history
	@$(GO) build -C tools -buildvcs=false -o $(BIN)/ ./checkapi
	@$(BIN)/checkapi $(RELEASES)

.PHONY: cross
cross: ## Check the types of all packages for Windows and macOS
	@$(GO) build -C tools -buildvcs=false -o $(BIN)/ ./cross
	@$(BIN)/cross windows/amd64 darwin/arm64

.PHONY: release
release: ## Build archives for Linux, macOS and Windows into dist, with checksums and software bills of materials (10 minutes)
	@$(GO) run -C tools ./release

IMAGE ?= nacos-tck
.PHONY: image
image: ## Build the container image IMAGE (nacos-tck) and start it in a test; needs a Docker engine
	@context=$$(mktemp -d) && trap 'rm -rf "$$context"' EXIT && set -e; \
		CGO_ENABLED=0 GOOS=linux $(GO) build -trimpath -ldflags="-s $(STAMP)" -o "$$context/nacos-tck" ./cmd/nacos-tck; \
		cp Dockerfile "$$context"; \
		docker build --tag $(IMAGE) "$$context"
	NACOS_TCK_IMAGE=$(IMAGE) $(GO) test -count=1 -tags docker ./fixtures/container ./internal/launch/containers

CONTEXT ?=
.PHONY: kube
kube: build ## Run all commands in a new namespace of the Kubernetes of CONTEXT, whose nodes have IMAGE (10 minutes)
	@test -n '$(CONTEXT)' || { echo 'expected a context of kubectl, as in: make kube CONTEXT=kind-kind'; exit 64; }
	tools/kube/run.sh bin/nacos-tck '$(CONTEXT)' '$(IMAGE)' results/kube

.PHONY: screenshots
screenshots: ## Renew the pictures in docs/images; needs Chromium and a quiet machine (4 minutes)
	$(GO) test -count=1 -tags screenshots -run TestScreenshots -timeout 15m ./cmd/nacos-tck

.PHONY: clean
clean: ## Remove what make built
	rm -rf $(BIN) bin dist

$(BIN)/verify: $(wildcard tools/verify/*.go tools/host/*.go)
	@$(GO) build -C tools -buildvcs=false -o $@ ./verify

# Linters and code generators, at the versions of tools/go.mod. Takes a few minutes at first, and after changes.
$(BIN)/.built: tools/go.mod tools/go.sum $(wildcard tools/protogen/*.go)
	@echo "building development tools into .bin (a few minutes at first)"
	@mkdir -p $(BIN)
	@$(GO) build -C tools -buildvcs=false -gcflags=github.com/...=-dwarf=false -ldflags=-s -o $(BIN)/ ./protogen \
		github.com/golangci/golangci-lint/v2/cmd/golangci-lint google.golang.org/protobuf/cmd/protoc-gen-go google.golang.org/grpc/cmd/protoc-gen-go-grpc
	@touch $@
