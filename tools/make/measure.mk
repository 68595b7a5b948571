# Benchmarks and fuzzing.

.PHONY: bench
bench: ## Run all benchmarks
	$(GO) test -run '^$$' -bench . -benchmem ./...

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
