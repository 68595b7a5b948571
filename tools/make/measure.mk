# Benchmarks and fuzzing.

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

FUZZTIME ?= 30s
.PHONY: fuzz
fuzz: ## Run every fuzz target for FUZZTIME (30s) each
	@set -e; for package in $$($(GO) list ./...); do \
		for target in $$($(GO) test -list '^Fuzz' $$package | grep '^Fuzz' || true); do \
			$(GO) test -run '^$$' -fuzz "^$$target$$" -fuzztime $(FUZZTIME) $$package; \
		done; \
	done
