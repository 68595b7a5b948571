# Benchmarks, fuzzing, and the picture of the README.

.PHONY: bench
bench: ## Run all benchmarks
	$(GO) test -run '^$$' -bench . -benchmem ./...

.PHONY: bench-refserver
bench-refserver: ## Measure the reference server under wrk, next to r-nacos when RNACOS names its program
	set -o pipefail; $(GO) test -run '^$$' -bench Server -benchtime 7x ./bench/cost | $(GO) run -C tools ./benchtable

.PHONY: bench-client
bench-client: ## Measure what the load generator costs: for a request next to wrk, and for a fleet
	set -o pipefail; { \
		$(GO) test -run '^$$' -bench Generator/query -benchtime 7x ./bench/cost && \
		$(GO) test -run '^$$' -bench Generator/fleet -benchtime 1x ./bench/cost; \
	} | $(GO) run -C tools ./benchtable

.PHONY: bench-growth
bench-growth: ## Measure how the cost of the reference server and of snapshots grows with ten times the data
	set -o pipefail; { \
		$(GO) test -run '^$$' -bench Growth -benchtime 5x -timeout 30m ./bench/cost && \
		$(GO) test -run '^$$' -bench 'Snapshot|Diff|Restore|Inventory' -benchtime 1x ./upgrade/snapshot; \
	} | $(GO) run -C tools ./benchtable

.PHONY: calibrate
calibrate: ## Compare a fleet with 30 Java applications on three nodes of the release in DIST, and renew their figures; needs Linux, Java and Maven
	@test -n '$(DIST)' || { echo 'expected an official release, as in: make calibrate DIST=nacos-server-2.5.1.zip'; exit 64; }
	@set -e; old=$$(clients/adapters/install java 1.4.8); new=$$(clients/adapters/install java 2.5.1); \
		$(GO) test -v -count=1 -timeout 60m -tags realservers ./bench/operation -run TestCalibration \
			-dist '$(abspath $(DIST))' -java-1x "$$old" -java-2x "$$new"

FUZZTIME ?= 30s
.PHONY: fuzz
fuzz: ## Run every fuzz target for FUZZTIME (30s) each
	@set -e; for package in $$($(GO) list ./...); do \
		for target in $$($(GO) test -list '^Fuzz' $$package | grep '^Fuzz' || true); do \
			$(GO) test -run '^$$' -fuzz "^$$target$$" -fuzztime $(FUZZTIME) $$package; \
		done; \
	done

.PHONY: readme-picture
readme-picture: ## Renew only the README's picture, from its stored report; RUN, the --out of a run with --baseline, replaces that report
	NACOS_TCK_CHANGES='$(abspath $(RUN))' $(GO) test -count=1 -tags screenshots -run TestScreenshots/changes ./cmd/nacos-tck
