# Thin on purpose: what takes more than a line is in scripts/.

.DEFAULT_GOAL := help
.PHONY: help demo package check test guards bench soak storm guides pictures fmt lint sqlx sqlx-check openapi openapi-check reference deps

# Queries are checked against the committed .sqlx; only `make sqlx` and `make sqlx-check` ask a database.
export SQLX_OFFLINE := true

ARGS ?=
CRATE ?= reeve-domain
REPEATS ?= 20
# `make test` names the program that it has built: tests turn on more features of dependencies, and all would be
# compiled twice.
REEVE = cargo run -q --bin reeve --
CLIPPY = clippy --profile test --all-targets --all-features -- -D warnings
GUIDES = PYTHONPATH=tests python3 -m guides --reeve $${CARGO_TARGET_DIR:-target}/debug/reeve
stage = @printf '\n==> %s\n' "$(1)"

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(firstword $(MAKEFILE_LIST))

demo: ## install what is missing, build, and run a cluster on this machine (ARGS='--exit')
	$(call stage,Servers (redis-server and PostgreSQL) and a quick build without optimisation)
	@CARGO_INCREMENTAL=0 cargo build --bin reeve & scripts/install-deps.sh && wait $$!
	$(call stage,Demo)
	./target/debug/reeve demo $(ARGS)

package: ## make a Debian package and a tar archive in target/package
	@scripts/package.sh $(ARGS)

# Without optimisation, which would take minutes after each change.
check: ## format, lints and tests of one crate: what you run while you work (CRATE=reeve-domain)
	cargo fmt --check -p $(CRATE)
	cargo clippy -p $(CRATE) --all-targets -- -D warnings
	PROPTEST_CASES=16 cargo test -q --profile dev -p $(CRATE) --lib -- $(ARGS)

test: ## run the lints and the quick tests
	$(call stage,1/6 Servers and test tools)
	@scripts/install-deps.sh --test
	$(call stage,2/6 Format and lints of scripts)
	cargo fmt --check
	@scripts/lint-scripts.sh
	$(call stage,3/6 Dependencies: licences and sources)
	@scripts/deny.sh
	$(call stage,4/6 Build; what must not compile)
	cargo test --no-run
	cargo test --doc
	$(call stage,5/6 The code agrees with openapi/reeve.json and docs/reference)
	@$(MAKE) --no-print-directory openapi-check REEVE=$${CARGO_TARGET_DIR:-target}/debug/reeve
	@scripts/reference.py $${CARGO_TARGET_DIR:-target}/debug/reeve --check
	$(call stage,6/6 Tests; clippy and the check of .sqlx run beside them)
	@CLIPPY='$(CLIPPY)' scripts/test-and-lint.sh $(ARGS)

guards: ## run the slower tests that protect data and secrets, as CI does after `make test`
	$(call stage,Servers and test tools)
	@scripts/install-deps.sh --test
	$(call stage,Guards)
	REEVE_TEST_REPEATS=1 scripts/test.sh --guards $(ARGS)

bench: ## compare with redis-cli on this machine
	$(call stage,Servers: redis-server and PostgreSQL)
	@scripts/install-deps.sh
	$(call stage,Build and measure)
	cargo build --release --bins --features bench
	./target/release/reeve-bench $(ARGS)

soak: ## run the tests of all tiers, at full depth (REPEATS=20)
	$(call stage,Servers and test tools)
	@scripts/install-deps.sh --test
	$(call stage,Tests with $(REPEATS) repeats)
	REEVE_TEST_REPEATS=$(REPEATS) scripts/test.sh --long $(ARGS)
	$(call stage,The guides of the manual)
	$(GUIDES)

guides: ## run the manual's guides and compare what they print, as root (ARGS=docs/guides/first-cluster.md)
	cargo build --bin reeve
	$(GUIDES) $(ARGS)

pictures: ## make the README's pictures anew, as root
	cargo build --bin reeve
	PYTHONPATH=tests python3 scripts/pictures/make.py $${CARGO_TARGET_DIR:-target}/debug/reeve

storm: ## run random operations and faults over many deployments, as root (ARGS='--minutes 360')
	$(call stage,Servers: redis-server and PostgreSQL)
	@scripts/install-deps.sh
	$(call stage,Build and storm)
	cargo build --release --bin reeve
	PYTHONPATH=tests python3 -m storm --reeve target/release/reeve $(ARGS)

fmt: ## format the code
	cargo fmt

lint: ## check format and lints
	cargo fmt --check
	scripts/lint-scripts.sh
	cargo $(CLIPPY)

sqlx: ## write .sqlx anew from the queries in the code
	@scripts/sqlx.sh prepare

sqlx-check: ## fail if .sqlx is not what the queries in the code give
	@scripts/sqlx.sh check

openapi: ## write openapi/reeve.json anew from the code
	@mkdir -p openapi target
	$(REEVE) openapi > target/openapi.json
	cp target/openapi.json openapi/reeve.json

openapi-check: ## fail if openapi/reeve.json is not what the code gives
	@mkdir -p target
	$(REEVE) openapi > target/openapi.json
	@diff -u openapi/reeve.json target/openapi.json || { echo 'openapi/reeve.json is out of date: run `make openapi`' >&2; exit 1; }

reference: openapi ## write docs/reference anew from the code
	scripts/reference.py $${CARGO_TARGET_DIR:-target}/debug/reeve

deps: ## install redis-server and PostgreSQL where they are missing
	@scripts/install-deps.sh
