# The everyday tasks of developers and CI. Needs Go and make; other tools are built from tools/go.mod into .bin.
SHELL := bash
.DEFAULT_GOAL := help
GO ?= go
BIN := $(CURDIR)/.bin
export PATH := $(BIN):$(PATH)

include tools/make/flags.mk tools/make/real.mk tools/make/measure.mk

.PHONY: help
help: ## Show what can be made
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{ printf "  make %-16s %s\n", $$1, $$2 }'

# Go records no commit if GOFLAGS has -buildvcs=false, so the linker sets it too. A copy inside another repository has none.
COMMIT = $(shell test -e .git && commit=$$(git rev-parse HEAD) && echo "$$commit$$(test -z "$$(git status --porcelain)" || echo ' (modified)')")
STAMP = -X 'github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli.linkedCommit=$(COMMIT)'

.PHONY: build
build: ## Build bin/nacos-tck, one static binary
	CGO_ENABLED=0 $(GO) build -trimpath -ldflags="$(STAMP)" -o bin/nacos-tck ./cmd/nacos-tck

QUICK = $(GO) $(TEST) -short -skip ^$(LONG)$$ $(PACKAGES)
.PHONY: test
test: $(BIN)/verify ## Run all tests but the longest, or those of PKG and its dependants; needs only Go. The last line counts them
	@echo "samples: NACOS_TCK_SAMPLE=$$NACOS_TCK_SAMPLE"
ifdef PKG
	@$(GO) build -C tools -buildvcs=false -o $(BIN)/ ./affected
	@verify 'tests of $(PKG)=$(QUICK) $(PKG)'
	@affected=$$(affected $(PKG)) && verify 'with their dependants=$(QUICK) '"$$affected"
else
	@verify \
		'tests=$(QUICK) $(PARALLEL) $(call except,$(GINKGO))' \
		'Ginkgo specs=$(GO) $(TEST) $(GINKGO)'
endif

.PHONY: test-all
test-all: $(BIN)/verify ## Run all tests, or those of PKG, with all their cases; "test" and "check" take samples. Do this before a release
	@verify 'tests=$(GO) $(TEST) $(PACKAGES) -tags browser -timeout 3h $(or $(PKG),./...)'

.PHONY: check
check: check-tests check-source ## Do both of the following

.PHONY: check-tests
check-tests: $(BIN)/verify ## Run the race detector, the longest tests and those in a browser; needs a C compiler
	@echo "samples: NACOS_TCK_SAMPLE=$$NACOS_TCK_SAMPLE"
	@verify \
		'race detector=$(GO) $(TEST) -short $(PACKAGES) $(PARALLEL) $(RACE) $(ONE_THREAD) $(call except,$(PLAIN))' \
		'race detector in real time=$(GO) $(TEST) $(RACE) $(REAL_TIME)' \
		'longest tests=$(GO) $(TEST) -short $(PACKAGES) $(PARALLEL) -run ^$(LONG)$$ $(LONG_PACKAGES)' \
		'pages in a browser=$(GO) $(TEST) $(BROWSER)'

.PHONY: check-source
check-source: $(BIN)/verify $(BIN)/.built ## Run the linters and the tests of the development tools, and check generated files
	@verify \
		'development tools=$(GO) -C tools $(TEST) ./...' \
		'vet, lint and format=make --no-print-directory lint' \
		'generated files=make --no-print-directory check-generated'

.PHONY: lint
lint: $(BIN)/.built ## Run the linters and the format check
	golangci-lint run ./...

.PHONY: format
format: $(BIN)/.built ## Format all Go files
	golangci-lint fmt ./...

.PHONY: types
types: ## Check the types of the adapters for Python and Node; needs python3, node and npm (2 minutes once)
	@$(GO) run ./clients/adapters/runner -types

# Packages whose tests compare generated files, and write them when NACOS_TCK_UPDATE is set.
PAGES = $(sort $(dir $(shell grep -rl --include='*_test.go' 'nacos-tck/internal/test/golden"' .)))

protogen = cd wire && protogen protoc-gen-go nacos_tck.proto $(1) && protogen protoc-gen-go-grpc services.proto $(1)

.PHONY: generate
generate: $(BIN)/.built ## Generate code from wire/*.proto and the pages under docs
	$(call protogen,grpcpb)
	NACOS_TCK_UPDATE=1 $(GO) test -count=1 -run ReleasesOfDefects ./conformance/requirements
	NACOS_TCK_UPDATE=1 $(GO) test -count=1 -run SweepKnows ./refserver/internal/httpapi ./refserver/internal/grpcapi
	NACOS_TCK_UPDATE=1 $(GO) test -count=1 -timeout 30m -skip GeneratedMutants $(filter-out ./clients/,$(PAGES))
	NACOS_TCK_UPDATE=1 $(GO) test -count=1 ./clients # appends to the same list of checks as ./conformance

.PHONY: check-generated
check-generated: $(BIN)/.built ## Show that the generated code is current
	@fresh=$$(mktemp -d) && trap 'rm -rf "$$fresh"' EXIT && \
		($(call protogen,"$$fresh")) && \
		diff -r wire/grpcpb "$$fresh" || { echo "wire/grpcpb is not what wire/*.proto gives: run make generate"; exit 1; }

.PHONY: cross
cross: ## Check the types of all packages for Windows and macOS
	@$(GO) build -C tools -buildvcs=false -o $(BIN)/ ./cross
	@$(BIN)/cross windows/amd64 darwin/arm64

.PHONY: release
release: ## Build archives for Linux, macOS and Windows into dist, with checksums and software bills of materials (10 minutes)
	@$(GO) run -C tools ./release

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
