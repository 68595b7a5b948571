# Runs with real servers, clients and platforms.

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

DIST ?=
STEPS ?= replay sweep sweep-mysql differences reference checks
.PHONY: new-release
new-release: ## Record DIST, the distribution of a new Nacos release, and print what is left to do: STEPS; needs Java and MariaDB
	@test -n '$(DIST)' || { echo 'expected a distribution, as in: make new-release DIST=nacos-server-3.4.0.zip'; exit 64; }
	@GO='$(GO)' tools/new-release.sh '$(DIST)' results/new-release $(STEPS)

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

# The newest SDKs, and those that Dubbo (Java 2.5.1, Go 2.3.5), Spring Cloud Alibaba (Java 3.1.1) and Kratos (Go 1.0.9, 1.1.6 and 2.3.5) pin.
MEASURED_SDKS ?= java-1.4.8 java-2.5.1 java-3.1.1 java-3.2.1 golang-1.0.9 golang-1.1.6 golang-2.3.5 golang-2.3.6 python-3.2.0 node-2.6.3 rust-0.8.3
ADAPTER_FOLDERS = $$(for sdk in $(MEASURED_SDKS); do dirname "$$(clients/adapters/install $${sdk%%-*} $${sdk\#*-})"; done)
.PHONY: client-tolerance
client-tolerance: ## Measure which changes of messages break the official SDKs, for the table of clients: MEASURED_SDKS (25 minutes)
	$(GO) run ./clients/adapters/measure wire/tolerated/measured.yaml $(ADAPTER_FOLDERS)

.PHONY: client-agreement
client-agreement: ## Compare the table of clients in REPORT with the official SDKs, on the test server at ADDRESS: MEASURED_SDKS
	$(GO) run ./clients/adapters/measure -server '$(ADDRESS)' '$(REPORT)' $(ADAPTER_FOLDERS)

# The commit that a table of results names.
MEASURED = "$$(git describe --always --exclude '*')$$(git diff --quiet HEAD -- . ':!docs' || echo -dirty)"

DISTS ?=
RUNS ?= 1
FLAGS ?=
.PHONY: gate
gate: build ## Compare each distribution in the folder DISTS with itself, and write results/gate/table.md: RUNS, FLAGS (20 minutes each)
	@$(GO) build -C tools -buildvcs=false -o $(BIN)/ ./gate
	@$(BIN)/gate -dists '$(DISTS)' -runs '$(RUNS)' -commit $(MEASURED) -- $(FLAGS)

CELLS ?=
JOBS ?= 1
REPEAT ?=
OUT ?= results/matrix
.PHONY: matrix
matrix: build ## Run the matrix of deployments on the distributions in the folder DISTS: CELLS, JOBS, REPEAT, OUT; needs Linux (two hours)
	@$(GO) build -o bin/matrix ./internal/test/matrix/runner
	@bin/matrix -dists '$(DISTS)' -cells '$(value CELLS)' -jobs '$(JOBS)' -out '$(OUT)' -page docs/results/matrix.md \
		-commit $(MEASURED) \
		$(if $(REPEAT),-repeat) $(if $(DESTRUCTIVE),-destructive)

COVERED ?= 1.4.8 2.5.1 3.2.2
.PHONY: coverage
coverage: build ## List what no run reaches in the handlers of the releases COVERED, unpacked in DISTS; needs Java and Maven
	@test -n '$(DISTS)' || { echo 'expected a folder with nacos-server-2.5.1 and the like, as in: make coverage DISTS=folder'; exit 64; }
	@$(GO) build -C tools -buildvcs=false -o $(BIN)/ ./coverage
	@set -e; for version in $(COVERED); do \
		$(BIN)/coverage -tck bin/nacos-tck -work $(BIN)/jacoco '$(DISTS)'/nacos-server-$$version --all --tier core,complete,strict; \
		$(GO) test -count=1 -tags realservers ./conformance/internal/sweep -run RealRoutes -routes $(BIN)/jacoco/nacos-server-$$version.routes; \
	done

VERSIONS ?= 1.4.8 2.0.4 2.5.1
DATABASES ?= mariadbd mysqld
BACK ?= all
.PHONY: runbook
runbook: build ## Follow a runbook on the distributions in the folder DISTS: VERSIONS, DATABASES, BACK, JAVA17_HOME; needs Linux (an hour)
	@$(GO) build -o bin/runbook ./internal/test/operator/runner
	@bin/runbook -dists '$(DISTS)' -versions '$(VERSIONS)' -databases '$(DATABASES)' -back '$(BACK)' -java17 '$(JAVA17_HOME)'

IMAGE ?= nacos-tck
BASE ?=
.PHONY: image
image: ## Build the container image IMAGE (nacos-tck), whose tag chooses the line, and start it in a test; needs a Docker engine
	@context=$$(mktemp -d) && trap 'rm -rf "$$context"' EXIT && set -e; \
		CGO_ENABLED=0 GOOS=linux $(GO) build -trimpath -ldflags="-s $(STAMP)" -o "$$context/nacos-tck" ./cmd/nacos-tck; \
		cp Dockerfile "$$context"; \
		docker build --tag $(IMAGE) --build-arg TAG=$(lastword $(subst :, ,$(notdir $(IMAGE)))) $(if $(BASE),--build-arg BASE=$(BASE)) "$$context"
	$(if $(findstring :,$(notdir $(IMAGE))),@echo 'not tested: the tests need the default line and so an IMAGE without a tag', \
		NACOS_TCK_IMAGE=$(IMAGE) $(GO) test -count=1 -tags docker ./fixtures/container ./fixtures/internal/containers)

CONTEXT ?=
ENVIRONMENTS ?=
.PHONY: kube
kube: build ## Run five commands in the ENVIRONMENTS (all) of tools/kube, on the test cluster of CONTEXT, whose nodes have IMAGE
	@test -n '$(CONTEXT)' || { echo 'expected a context of kubectl, as in: make kube CONTEXT=kind-kind'; exit 64; }
	CGO_ENABLED=1 $(GO) build -trimpath -o bin/nacos-tck-dynamic ./cmd/nacos-tck
	$(GO) build -C tools -o ../bin/ ./kube/company
	tools/kube/run.sh bin '$(CONTEXT)' '$(IMAGE)' results/kube $(ENVIRONMENTS)

.PHONY: wine
wine: ## Run the main commands and the tests of the code for Windows under Wine
	GO='$(GO)' tools/platforms/wine.sh

.PHONY: screenshots
screenshots: ## Renew the pictures in docs/images; needs Chromium and a quiet machine (4 minutes)
	$(GO) test -count=1 -tags screenshots -run TestScreenshots -timeout 15m ./cmd/nacos-tck
