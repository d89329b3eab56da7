# Two commands matter: `make run` starts everything, and `make test` tests it. They share one build.
# CI runs `make test-all`, and then as many shards of `make test-long` as it has time for. `make soak` takes a night; see docs/reference/testing.md.
# `make check` and `make test-NAME` are the quick loop; CONTRIBUTING.md explains it.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

CARGO ?= cargo
PORT ?= 8000
# Rounds of six faults each, of about forty seconds.
CHAOS_ROUNDS ?= 45
# Duration of the test that no authority is suspected on a fully loaded machine.
CALM_SECONDS ?= 600
# Duration of the test that random clicks of administrators delay no ballot beyond a second.
CLICK_SECONDS ?= 600
# Transitions that the model checker explores per setup. This takes minutes and gigabytes.
MODEL_STEPS ?= 15000000
# Where the campaigns' seeds begin. The same seeds find the same faults, so choose a new number before a release.
FIRST_SEED ?= 0
# With `dev`, the campaigns reuse the tests' build, but play fewer seeds in the same time.
CAMPAIGN_PROFILE ?= release
# Runs of the simulator. They take a night.
SOAK_SEEDS ?= 200000
# Simulated runs of whole nodes.
NODE_SEEDS ?= 500
# Runs of ledger and store on a disk whose power is cut.
POWER_SEEDS ?= 5000
# Simulated runs of servers that share a copy, for each kind of provider.
COPY_SEEDS ?= 20000
# Simulated elections and meetings through two gateways.
GATEWAY_SEEDS ?= 1000
# The random organisations that `make stories` plays: seeds, or ranges such as 200..400, with commas between them.
STORY_SEEDS ?= $(call seeds,5000)
# Damaged variants of each file in the fuzz corpus.
FUZZ_VARIANTS ?= 5000
# Tests at a time: more than there are processors, as those that kill and restart processes mostly wait.
TEST_THREADS ?= $(shell echo $$((2 * $$(nproc))))
# The election that `make bench` replays, exports and verifies. Ten million take a quarter of an hour and 8 GB of memory to generate.
BENCH_BALLOTS ?= 500000
# For each fuzz target.
FUZZ_SECONDS ?= 60
# Limits `make test-NAME` to the tests or test files whose names contain this.
ONLY ?=

MAKEFLAGS += --no-print-directory

# The range of $(1) seeds that begins at FIRST_SEED.
seeds = $(FIRST_SEED)..$(shell echo $$(($(FIRST_SEED) + $(1))))

WEB := voting-gateway/web
# The WebAssembly programs that count ballot files, mix ballots and recount elections in the browser.
BUILT_counter := $(WEB)/src/pages/count/program
BUILT_mixer := $(WEB)/src/pages/trustee/program
BUILT_recounter := $(WEB)/src/pages/verify/program
# The stories write their results here, and the web application makes a spreadsheet of each. It is removed first, so that an old one cannot pass.
STORY_RESULTS := target/tmp/story-results.jsonl

.PHONY: help
help: ## Show this list
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F':.*## ' '{printf "  make %-21s %s\n", $$1, $$2}'

.PHONY: run
run: program ## Start four authorities, the gateway and a demo election at http://localhost:8000
	$(call install,$(FONT_PACKAGES)) || echo "The demo runs without these fonts; its minutes need them only for scripts such as Chinese and Arabic."
	target/debug/voting dev --port $(PORT)

# With an example among its targets, cargo chooses the dependencies' features as it does for tests, so those reuse this build.
.PHONY: program
program: tools ## Build target/debug/voting, for the demo and the tests
	$(CARGO) build $(WHOLE) --bin voting --example count_file

.PHONY: release
release: tools ## Build target/release/voting, fully optimised, for real elections
	$(CARGO) build --release --locked --bin voting
	packaging/test-pages $${CARGO_TARGET_DIR:-target}/release/voting

# `make test` runs only a sample of the stories and of the fuzz corpus's variants. `make test-faults` runs these tests again, in full.
SAMPLES := VOTING_STORY_SEEDS=0..20 VOTING_FUZZ_VARIANTS=5
SAMPLED := test(/^fuzz::|^random_organisations_/)

# Suites run in turn: beside the browsers, the Rust tests get too little processor time to meet the timeouts for Redis.
.PHONY: test
test: quick-tools test-programs ## The quick tier: unit, property and in-process tests, two real faults, and whole journeys in Chromium
	rm -f $(STORY_RESULTS)
	$(SAMPLES) $(NEXTEST) $(WHOLE) --profile quick
	$(STORY_SHEETS)
	$(VITEST) --project=application --project=sdk
	$(VITEST) --project=components --shard=1/2
	$(PLAYWRIGHT) --project=journeys

.PHONY: test-all
test-all: ## What every run of CI includes: test, then test-rest
	$(MAKE) test
	$(MAKE) test-rest

.PHONY: test-rest
test-rest: ## What test-all adds, cheapest first: lints, documentation, the API, packages, and the other Rust and web tests
	$(MAKE) --jobs=2 --output-sync one-build format structure lint-scripts lint-workflows test-ci web-checks test-docs
	$(MAKE) --jobs=2 background-lints installations
	$(MAKE) --jobs=1 test-web-rest test-faults

.PHONY: test-web-rest
test-web-rest: node-modules program
	$(VITEST) --project=proofs
	$(VITEST) --project=components --shard=2/2

# The long tier, in parts of a few minutes each. The runners divide their own tests, so a new test needs no entry here.
RUST_SHARDS := $(addprefix rust-shard-,1 2 3)
BROWSER_SHARDS := $(addprefix browser-shard-,1 2 3 4 5 6)
SHARDS := $(RUST_SHARDS) $(BROWSER_SHARDS) packages-test machines last-upgrade lint-lean

.PHONY: test-long
test-long: ## What CI runs in turns: the remaining tests of faults and pages, containers, ten machines, an upgrade, and the gateway without features
	$(MAKE) --jobs=1 --keep-going $(SHARDS)

.PHONY: shards $(RUST_SHARDS) $(BROWSER_SHARDS) last-upgrade
shards: ## List the parts of test-long; each is a target
	@echo $(SHARDS)
$(RUST_SHARDS): rust-shard-%: test-tools test-programs
	$(NEXTEST) $(WHOLE) --filterset '$(SLOW_FAULTS)' --partition hash:$*/$(words $(RUST_SHARDS))
$(BROWSER_SHARDS): browser-shard-%: test-tools web-tools webkit crowd
	$(PLAYWRIGHT) --project=details --shard=$*/$(words $(BROWSER_SHARDS))
last-upgrade:
	$(MAKE) upgrade-test FROM=$(lastword $(RELEASES))

# The tests of installations leave a processor idle. The lints hold cargo's lock, so those tests must not ask cargo for the program again.
.PHONY: background-lints installations
background-lints:
	MAKEFLAGS=--no-print-directory nice $(MAKE) lint api
installations:
	MAKEFLAGS=--no-print-directory $(MAKE) --assume-old=program test-sdk test-python deb-test book-test

.PHONY: test-programs
test-programs: tools
	$(CARGO) build $(WHOLE) --bin voting --tests $(RUN_EXAMPLES)

.PHONY: one-build
one-build: test-programs
	@shown=$$(CARGO_TERM_COLOR=never $(MAKE) program 2>&1); ! grep Compiling <<<"$$shown" || { echo "the demo no longer shares the tests' build" >&2; exit 1; }

# These run networks of several processes, the simulator or the verifier in Python for a minute or more.
SLOW_COMMANDS := backup|bench|board|chains|change|cluster|lost_ballots|lost_server|meetings|methods|moving|one_owner|partner|sealed|standstill
SLOW_FAULTS := (binary_id(voting-cli::it) & test(/^($(SLOW_COMMANDS))::|^cli::the_simulator/)) | (binary_id(voting-core-tests::it) & test(/^peer_(sealed|statutes)::/))

.PHONY: test-faults
test-faults: test-tools node-modules test-programs ## The Rust tests that the quick tier leaves out, except for the slowest, and the alerts
	rm -f $(STORY_RESULTS)
	$(NEXTEST) $(WHOLE) --profile quick --ignore-default-filter --filterset '((not default()) | $(SAMPLED)) - ($(SLOW_FAULTS))'
	$(STORY_SHEETS)
	VOTING_BIN=target/debug/voting packaging/monitoring/check

.PHONY: test-slow-faults
test-slow-faults: $(RUST_SHARDS) ## The slowest Rust tests, which test-long runs

.PHONY: test-docs
test-docs: tools ## Run the examples in the API documentation
	$(CARGO) test $(WHOLE) --doc

.PHONY: test-deploy
test-deploy: packages-test machines book-test ## Test packages, containers, machines and the book; needs root or user namespaces, Helm, Compose and mdBook

.PHONY: check
check: lint lint-scripts lint-workflows structure ## Check formatting, lints, types, imports and links, without tests
	cd $(WEB) && npm run --silent check

CRATE_TESTS := test-count test-ballot-files test-core test-consensus test-cluster test-api test-client test-gateway test-gateway-settings test-wording test-minutes test-bench test-doctor test-import test-cli test-examples

# Small fonts for the minutes: Arabic and currency signs; Chinese, Japanese and Korean; Hindi; and Malayalam, in PostScript outlines.
FONT_PACKAGES := $(addprefix /usr/share/fonts/,truetype/dejavu/DejaVuSans.ttf:fonts-dejavu-core truetype/wqy:fonts-wqy-microhei \
  truetype/lohit-devanagari:fonts-lohit-deva opentype/malayalam/Gayathri-Regular.otf:fonts-smc-gayathri)

# The other programs that each crate's tests run.
NEEDS_core := python3
NEEDS_cluster := redis-server systemd-analyze:systemd
NEEDS_gateway := /usr/lib/dovecot/imap:dovecot-imapd promtool:prometheus pdftotext:poppler-utils
NEEDS_minutes := pdftotext:poppler-utils python3 $(FONT_PACKAGES)
NEEDS_bench := etcd:etcd-server
NEEDS_cli := caddy curl haproxy jq nginx:nginx-light openssl pdftotext:poppler-utils pebble python3 redis-server
NEEDS_examples := redis-server

.PHONY: $(CRATE_TESTS)
test-core: ## Test voting-core; ONLY=TEXT selects tests, from here to test-browser
test-count: ## Test voting-count
test-ballot-files: ## Test voting-ballot-files
test-consensus: ## Test voting-consensus
test-cluster: ## Test voting-cluster
test-api: ## Test voting-api
test-client: ## Test voting-client
test-gateway: ## Test voting-gateway and its internal crates
test-gateway-settings: ## Test voting-gateway-settings
test-wording: ## Test voting-wording
test-minutes: ## Test voting-minutes
test-bench: ## Test voting-bench
test-doctor: ## Test voting-doctor
test-import: ## Test voting-import
test-cli: ## Test the program
test-examples: ## Run the examples in Rust
PACKAGES_core := voting-core*
PACKAGES_gateway := voting-gateway*
packages = $(or $(PACKAGES_$*),voting-$*)
# These need the gateway, so they use the whole workspace's build. The other crates compile sooner on their own.
WITH_GATEWAY := bench cli client doctor examples gateway
$(WITH_GATEWAY:%=test-%): test-programs
$(CRATE_TESTS): test-%: nextest
	$(call install,$(NEEDS_$*))
	$(NEXTEST) $(if $(filter $*,$(WITH_GATEWAY)),$(WHOLE),--package '$(packages)' --all-features --locked) --filterset 'package($(packages))' $(ONLY)

.PHONY: test-web
test-web: node-modules ## Run the unit tests of the web application and the TypeScript package
	$(VITEST) --project=application --project=sdk --project=proofs $(ONLY)

.PHONY: test-components
test-components: node-modules program ## Test forms and wording without a browser
	$(VITEST) --project=components $(ONLY)

.PHONY: test-sdk
test-sdk: node-modules program ## Pack the TypeScript package, install it elsewhere, and vote with it
	cd $(WEB) && VOTING_BIN=$(CURDIR)/target/debug/voting npm run test:sdk

.PHONY: test-python
test-python: python-generator program ## Generate a Python client from openapi.json, and hold an election with it
	VOTING_BIN=$(CURDIR)/target/debug/voting $(PYTHON_OWN)/bin/python .ci/python/check

.PHONY: test-browser
test-browser: web-tools webkit crowd ## Test the built web application in Chromium, Firefox and WebKit
	$(PLAYWRIGHT) $(ONLY)

.PHONY: crowd
crowd: program
	$(CARGO) build $(WHOLE) --example crowd

.PHONY: structure
structure:
	$(call install,git python3)
	.ci/rings
	.ci/layers
	.ci/lists
	.ci/links
	.ci/claims

.PHONY: format
format: lint-tools
	$(CARGO) fmt --all --check

.PHONY: lint
lint: format ## Formatting and lints of Rust
	$(CARGO) clippy --workspace --all-targets --all-features --locked -- -D warnings

.PHONY: lint-scripts
lint-scripts: script-tools ## Formatting, lints and types of TypeScript, JavaScript and Python
	.ci/lint

.PHONY: lint-workflows
lint-workflows: ## Check the workflows for GitHub
	@if command -v actionlint >/dev/null; then exit 0; fi; \
	$(call from-conda,actionlint=1.7.12,actionlint (https://github.com/rhysd/actionlint))
	.ci/workflows

.PHONY: test-ci
test-ci: ## Test CI's own script
	$(call install,git python3 rsync)
	python3 -m unittest discover --start-directory .ci

# What `cargo clippy` sets. With it, and with an example among the targets, `cargo doc` reuses the crates that `make lint` has checked.
AS_LINTED = RUSTC_WORKSPACE_WRAPPER="$$(rustc --print sysroot)/bin/clippy-driver" CLIPPY_ARGS=-D__CLIPPY_HACKERY__warnings__CLIPPY_HACKERY__

# rustdoc runs once, for its warnings and for the description of the API.
.PHONY: api
api: lint-tools ## Check the API documentation, and that programs written against a release still compile
	$(call install,python3)
	python3 -m unittest discover --start-directory .ci/api
	RUSTDOC=$(CURDIR)/.ci/api/rustdoc $(AS_LINTED) $(CARGO) doc $(WHOLE) --no-deps --lib --bins --example count_file
	.ci/api/check.py target/doc tests/released/*/api.txt

# Features are independent of each other, so the two ends are enough: none here, and all in the tests.
# But the tests read the pages from disk, so the code that embeds them is linted here too.
.PHONY: lint-lean
lint-lean: lint-tools ## Lint a gateway without any feature
	$(CARGO) clippy --locked --package voting-lean --package voting-gateway --no-default-features -- -D warnings
	$(CARGO) clippy --locked --package voting-lean --package voting-gateway --no-default-features --features voting-gateway/web -- -D warnings

# This compiles the whole server a second time, so it is part of `make soak`.
.PHONY: features
features: lint-lean ## Run a gateway without any feature, and lint an authority without any
	$(CARGO) run --locked --package voting-lean
	$(CARGO) clippy --locked --package voting-cluster --no-default-features -- -D warnings

GATEWAY_FEATURES := https minutes openid passkeys photos redis s3 smtp web

.PHONY: each-feature
each-feature: features ## Also lint the gateway with each feature alone
	for feature in "" $(GATEWAY_FEATURES); do $(CARGO) clippy --locked --package voting-gateway --no-default-features --features "$$feature" -- -D warnings; done

.PHONY: web
web: web-checks test-web test-components test-sdk test-browser ## All checks of the web application: types, unit tests, a fresh build, browser tests

.PHONY: web-checks
web-checks: node-modules
	cd $(WEB) && npm run check
	rm -rf target/web-dist && cd $(WEB) && npx vite build --outDir $(CURDIR)/target/web-dist --logLevel warn
	diff -r --exclude=source.sha256 $(WEB)/dist target/web-dist || { echo "web/dist is stale; run: make web-dist" >&2; exit 1; }

.PHONY: sdk
sdk: node-modules ## Pack the TypeScript package into target/packages
	mkdir -p target/packages
	npm pack --loglevel warn --pack-destination target/packages ./$(WEB)/sdk

.PHONY: generate
generate: tools english ## Rewrite the files that are generated from Rust: openapi.json, the web client, the built web application, the manual's reference
	REGENERATE_OPENAPI=1 $(TESTED) --test it -- openapi::generated::
	$(MAKE) web-dist reference

.PHONY: reference
reference: tools ## Rewrite the manual's reference of commands, settings and error codes
	REGENERATE_DOCS=1 $(TESTED) --test it -- reference::

.PHONY: english
english: node-modules ## Compile the English messages that the counting crates use into them, and list the languages
	node $(WEB)/scripts/catalogues.mjs

.PHONY: web-dist
web-dist: node-modules english counter mixer recounter ## Build the web application that the gateway carries, and the client of its API
	cd $(WEB) && npm run generate && npm run build

# The built programs are committed, so most work needs no WebAssembly tools. A digest shows whether their code has changed.
# Browser tests compare the counter's output with that of `voting count`, and have real authorities check the mixer's.
WASM_SOURCES = node $(WEB)/scripts/wasm-hash.mjs
WASM_BINDGEN = $(shell sed -n 's/^wasm-bindgen = "=\(.*\)".*/\1/p' $(WEB)/$*/Cargo.toml)
# Panic messages would otherwise contain paths of the build machine.
WITHOUT_PATHS = $$(printf -- '--remap-path-prefix=%s=crates ' $${CARGO_HOME:-$$HOME/.cargo}/registry/src/*)--remap-path-prefix=$(CURDIR)/=

.PHONY: counter mixer recounter
counter: ## Build the browser's counter, if its sources have changed
mixer: ## Build the mixer of the trustees' pages, if its sources have changed
recounter: ## Build the count of the browser's verifier, if its sources have changed
counter mixer recounter:
	$(call install,node:nodejs)
	@[ "$$($(WASM_SOURCES) $@)" = "$$(cat $(BUILT_$@)/source.sha256)" ] || $(MAKE) $@-anew

# The counter is the largest download. Sorted by name, similar functions compress better; the skipped passes would undo some of that.
# Rebuilding the control flow between rounds of -Oz finds a little more. The lowest kilobyte of memory is the far end of the stack, so
# no data lies there.
SHRINK_counter := -Oz --flatten --rereloop -Oz -Oz --low-memory-unused \
  $(addprefix --skip-pass=,inlining-optimizing merge-similar-functions local-cse code-folding) --reorder-functions-by-name --strip-debug

.PHONY: counter-anew mixer-anew recounter-anew
counter-anew mixer-anew recounter-anew: %-anew: tools
	@test -d "$$(rustc --print target-libdir --target wasm32-unknown-unknown)" \
	  || { echo "the compiler for WebAssembly is missing; install it with: rustup target add wasm32-unknown-unknown" >&2; exit 1; }
	@wasm-bindgen --version 2>/dev/null | grep -qF '$(WASM_BINDGEN)' \
	  || { echo "wasm-bindgen $(WASM_BINDGEN) is missing; install it with: cargo install wasm-bindgen-cli --version $(WASM_BINDGEN)" >&2; exit 1; }
	@[ -z "$(SHRINK_$*)" ] || wasm-opt --help 2>/dev/null | grep -F -- --reorder-functions-by-name >/dev/null \
	  || { echo "a recent wasm-opt is missing; install it with: micromamba install --channel conda-forge binaryen" >&2; exit 1; }
	$(CARGO) fetch --locked --manifest-path $(WEB)/$*/Cargo.toml
	RUSTFLAGS="$(WITHOUT_PATHS)" $(CARGO) build --release --locked --manifest-path $(WEB)/$*/Cargo.toml --target wasm32-unknown-unknown --target-dir target/$*
	wasm-bindgen --target web --omit-default-module-path $(if $(SHRINK_$*),,--remove-name-section) --remove-producers-section --out-dir $(BUILT_$*) --out-name $* \
	  target/$*/wasm32-unknown-unknown/release/voting_$*.wasm
	$(if $(SHRINK_$*),wasm-opt $(SHRINK_$*) $(BUILT_$*)/$*_bg.wasm --output $(BUILT_$*)/$*_bg.wasm)
	rm $(BUILT_$*)/$*_bg.wasm.d.ts
	$(WASM_SOURCES) $* > $(BUILT_$*)/source.sha256

.PHONY: screenshots
screenshots: web-tools program ## Every page at desktop and phone size, in voting-gateway/web/screenshots
	cd $(WEB) && $(BROWSER_ENV) npm run screenshots

.PHONY: pictures
pictures: web-tools program ## Take the manual's pictures again
	cd $(WEB) && $(BROWSER_ENV) npm run gallery

# `mdbook-mermaid install` unpacks the script that draws diagrams, beside a book.toml that it would otherwise edit.
.PHONY: book
book: book-tools ## The manual as a book with search, in target/book
	mkdir -p target/mermaid && touch target/mermaid/book.toml && RUST_LOG=warn mdbook-mermaid install target/mermaid
	MDBOOK_OUTPUT__HTML__REDIRECT="$$(cat docs/moved.json)" mdbook build

.PHONY: book-test
book-test: book web-tools ## The book's links, search and diagrams, in a browser
	cd $(WEB) && $(BROWSER_ENV) node --test tests/book/book.test.mjs

.PHONY: docs
docs: tools ## API documentation without warnings
	RUSTDOCFLAGS="-D warnings" $(CARGO) doc --workspace --all-features --no-deps --locked

BENCHES := target/release/examples
BENCH_BUILD = $(CARGO) build --release --locked --workspace --exclude voting-examples --features voting-cluster/testing,voting-gateway/testing --bins
# Each member of a meeting has a connection.
MEETING_SPEED = ulimit -n "$$(ulimit -Hn)" && $(BENCHES)/meeting_speed
WAY_TO_A_VOTE = cd $(WEB) && VOTING_BIN=$(CURDIR)/target/release/voting CHROMIUM="$$(command -v chromium-headless-shell)" npm run --silent way-to-a-vote

.PHONY: bench
bench: test-tools web-tools bench-voters bench-election bench-backups bench-meeting bench-disk bench-small bench-members bench-mix bench-count ## Whole voters, votes per second, time to finality, counts, sealed ballots, lists, mails and the way to a vote, beside the machine's own limits
	$(BENCH_BUILD) --examples
	target/release/voting bench --runs 3 --etcd
	target/release/voting bench --runs 3 --etcd --deployed
	for chains in 1 2; do for cores in 0 0,1; do taskset -c $$cores target/release/voting bench --runs 3 --deployed --chains $$chains --votes 8000; done; done
	target/release/voting bench --live 2000 --pace 500
	$(BENCHES)/count_speed
	$(BENCHES)/rules_speed
	$(BENCHES)/reading_speed
	$(BENCHES)/signature_speed
	$(BENCHES)/consensus_speed
	$(BENCHES)/sealed_speed
	$(BENCHES)/sealed_election
	$(BENCHES)/verify_speed open $(BENCH_BALLOTS)
	$(BENCHES)/verify_speed sealed 10000
	$(BENCHES)/replay_speed $(BENCH_BALLOTS)
	$(BENCHES)/ledger_cost $(BENCH_BALLOTS)
	$(BENCHES)/office_speed
	$(WAY_TO_A_VOTE)

.PHONY: bench-waiting
bench-waiting: tools web-tools ## The parts of bench where people wait: a slow phone, a full hall, the disk, a voter's cost, HTTP, memory and the smallest server
	$(call install,etcd:etcd-server)
	$(BENCH_BUILD) --example meeting_speed
	$(WAY_TO_A_VOTE)
	$(MEETING_SPEED) 3000
	$(MEETING_SPEED) disk
	target/release/voting bench --runs 3 --voters 1000 --rows steady,burst,large-burst
	target/release/voting bench --runs 3 --http --etcd
	$(MEETING_SPEED) small

.PHONY: bench-voters
bench-voters: tools ## The part of bench that measures whole voters, from the link to the verified receipt
	$(call install,redis-server)
	$(BENCH_BUILD)
	target/release/voting bench --runs 3 --voters 1000
	target/release/voting bench --runs 3 --voters 400 --deployed

.PHONY: bench-election
bench-election: tools ## The part of bench that holds a whole election on a network, with 10,000 and with 100,000 voters
	$(call install,redis-server)
	$(BENCH_BUILD)
	ulimit -n "$$(ulimit -Hn)" && target/release/voting bench --election 10000,100000

.PHONY: bench-backups
bench-backups: tools ## The part of bench that measures the continuous copy, backups and restores
	$(BENCH_BUILD) --example backup_speed
	target/release/voting bench --runs 3 --copy --votes 1000
	$(BENCHES)/backup_speed $(BENCH_BALLOTS)

.PHONY: bench-meeting
bench-meeting: tools ## The part of bench that measures a meeting of 300 and of 3,000 connected members, and what a partner adds (PART=partner: only that)
	$(BENCH_BUILD) --example meeting_speed
	$(MEETING_SPEED) $(PART)

.PHONY: bench-disk bench-small
bench-disk: ## The part of bench that measures what 60 secret ballots write to disk
bench-small: ## The part of bench that holds a meeting of 3,000 on one core, in 512 MB
bench-disk bench-small: bench-%: tools
	$(BENCH_BUILD) --example meeting_speed
	$(MEETING_SPEED) $*

.PHONY: bench-members
bench-members: tools ## The part of bench that measures importing 50,000 and 500,000 members, and everyday requests
	$(BENCH_BUILD) --example members_speed --example everyday_speed
	$(BENCHES)/members_speed
	$(BENCHES)/everyday_speed

.PHONY: bench-mix
bench-mix: tools ## The part of bench that measures secret rankings, beside belenios-tool
	$(call install,belenios-tool)
	$(CARGO) run --release --locked --package voting-core --features testing --example mix_speed 500 100000

.PHONY: model
model: tools ## The consensus engine's states by exhaustive search, further than the ordinary tests go
	VOTING_MODEL_STEPS=$(MODEL_STEPS) $(CARGO) test --locked -p voting-consensus --all-features --test it -- --ignored --nocapture model::

.PHONY: laws
laws: tools ## The laws of the count on many more elections than the ordinary tests try; KINDS=Meek,Borda chooses methods
	$(CARGO) test --release --locked -p voting-count --test it -- --ignored --nocapture laws::

.PHONY: bench-count
bench-count: tools ## The costliest counts that a ledger permits
	$(CARGO) run --release --locked --package voting-count --example worst_cases

.PHONY: stories
stories: tools node-modules ## Random organisations against a plain model, and the spreadsheets of their results; STORY_SEEDS=7 tells one story
	$(call install,pdftotext:poppler-utils)
	rm -f $(STORY_RESULTS)
	VOTING_STORY_SEEDS=$(STORY_SEEDS) $(TESTED) --test stories -- --nocapture
	$(STORY_SHEETS)

CAMPAIGN = $(TESTED) --profile $(CAMPAIGN_PROFILE)

.PHONY: campaigns
campaigns: test-tools ## The part of soak that simulates and injects faults; FIRST_SEED=1000000 tries new seeds
	$(CAMPAIGN) --test it --no-run
	target/$(CAMPAIGN_PROFILE:dev=debug)/voting simulate --seed $(FIRST_SEED) --seeds $(SOAK_SEEDS)
	VOTING_NODE_SEEDS=$(call seeds,$(NODE_SEEDS)) VOTING_GATEWAY_SEEDS=$(call seeds,$(GATEWAY_SEEDS)) $(CAMPAIGN) --test it -- simulation::
	VOTING_POWER_SEEDS=$(call seeds,$(POWER_SEEDS)) $(CAMPAIGN) --test it -- power::
	VOTING_COPY_SEEDS=$(call seeds,$(COPY_SEEDS)) $(CAMPAIGN) --lib -- copy::simulation
	VOTING_CALM_SECONDS=$(CALM_SECONDS) $(CAMPAIGN) --test it -- --nocapture a_machine_at_full_load
	VOTING_CLICK_SECONDS=$(CLICK_SECONDS) $(CAMPAIGN) --test it -- --nocapture clicks::
	VOTING_CHAOS_ROUNDS=$(CHAOS_ROUNDS) $(TESTED) --test it -- --nocapture an_election_survives
	$(CAMPAIGN) --test it -- --nocapture kill:: mail::killed_ lost_server::
	VOTING_FUZZ_VARIANTS=$(FUZZ_VARIANTS) $(TESTED) --test it -- fuzz::

.PHONY: soak
soak: test-slow-faults features test-deploy upgrade-test model stories campaigns sweeps ## All that test-long runs, and slow campaigns: the model; 5,000 stories; many simulator seeds; power cuts; ten minutes at full load, and of clicks; every page in every theme; a meeting of 300; half an hour of killing processes; a club's ballot at full turnout

.PHONY: sweeps
sweeps: test-tools web-tools program ## The part of soak that runs the tests of the pages at their full size
	VOTING_SWEEP=full $(MAKE) test-web test-browser ONLY=
	VOTING_MEETING_MEMBERS=300 $(MAKE) test-browser ONLY=meeting-evening
	TURNOUT=488 $(MAKE) test-browser ONLY=statutes

PACKAGE_TOOLS := dh:debhelper dpkg-buildpackage:dpkg-dev jq mmdebstrap newuidmap:uidmap umoci

# Packs the program $(1) into the folder $(2). A release and the tests take the same steps.
define pack
	packaging/package $(1) $(2)
	packaging/image $(2)/voting_*.deb $(2)/voting-image.tar
	packaging/assets $(2)/voting_*.deb $(2)/voting-image.tar $(2)/assets
	packaging/test-assets $(2)/assets
endef

.PHONY: packages
packages: release ## A Debian package, an OCI image, a plain archive and their checksums, in target/packages/assets
	$(call install,$(PACKAGE_TOOLS))
	$(call pack,target/release/voting,target/packages)

# Uses the tests' debug build, uncompressed: optimising and compressing would take too long. That program carries no pages.
.PHONY: packages-test
packages-test deb-test: export DPKG_DEB_COMPRESSOR_TYPE = none
packages-test: export GZIP_LEVEL = 1
packages-test: deploy-tools container-tools program ## Elections held with the Debian package, the image, the Compose file and the Helm chart
	$(call pack,target/debug/voting,target/packages-test)
	packaging/test-package target/packages-test/voting_*.deb
	packaging/test-image target/packages-test/voting-image.tar
	packaging/compose/check target/packages-test/voting-image.tar
	packaging/helm/check target/packages-test/voting-image.tar
	rm -r target/packages-test

# Compressing the program would take longer than the test.
.PHONY: deb-test
deb-test: deploy-tools program ## The part of packages-test that holds an election with the Debian package
	$(call install,$(PACKAGE_TOOLS))
	DPKG_DEB_COMPRESSOR_TYPE=none packaging/package target/debug/voting target/deb-test
	packaging/test-package target/deb-test/voting_*.deb
	rm -r target/deb-test

.PHONY: machines
machines: deploy-tools program ## A network on ten machines, of which some fail while ballots are cast
	VOTING_BIN=target/debug/voting packaging/machines/check

.PHONY: install-test
install-test: tools ## The last commit installed by cargo from git, from its packages, and as a dependency; compiles everything anew
	$(call install,curl git ip:iproute2 jq)
	packaging/test-install

.PHONY: crates
crates: tools ## The crates as packages, each compiled from what its package holds
	$(CARGO) package --workspace --exclude voting-examples --exclude voting-lean --exclude voting-core-tests --locked

FUZZ_TARGETS = $(patsubst fuzz/fuzz_targets/%.rs,%,$(wildcard fuzz/fuzz_targets/*.rs))

# Failing inputs land in fuzz/artifacts/TARGET/. Commit them with the fix, as fuzz/corpus/TARGET/regression-WHAT.
# `make test` replays the corpus and deterministic variants of each file; VOTING_FUZZ_VARIANTS=20000 tries more.
# A new target needs a function, a line in its crate's `MORE_TARGETS` (the length of `TARGETS` is released), a file in fuzz/fuzz_targets/, an entry in fuzz/Cargo.toml, and a
# seed. The crate's tests/fuzz.rs says how to regenerate seeds.
.PHONY: fuzz
fuzz: tools ## Every fuzz target for FUZZ_SECONDS each; needs nightly and cargo-fuzz
	@$(CARGO) +nightly --version >/dev/null 2>&1 || { echo "a nightly compiler is missing; install it with: rustup toolchain install nightly" >&2; exit 1; }
	@command -v cargo-fuzz >/dev/null || { echo "cargo-fuzz is missing; install it with: cargo install --locked cargo-fuzz" >&2; exit 1; }
	for target in $(FUZZ_TARGETS); do mkdir -p target/fuzz/$$target; \
	  $(CARGO) +nightly fuzz run --target-dir target/fuzz/build $$target target/fuzz/$$target fuzz/corpus/$$target -- -max_total_time=$(FUZZ_SECONDS) -timeout=25 -print_final_stats=1; done

.PHONY: deny
deny: ## Licences, bans and sources of the dependencies
	@if command -v cargo-deny >/dev/null; then exit 0; fi; \
	$(call from-conda,cargo-deny,cargo-deny (cargo install --locked cargo-deny))
	$(CARGO) deny check bans licenses sources

.PHONY: fix
fix: tools script-tools ## Format, and apply the linters' fixes
	$(CARGO) fmt --all
	$(CARGO) clippy --workspace --all-targets --all-features --fix --allow-dirty --allow-staged
	.ci/lint --fix

# Selecting fewer packages or features would change those of the dependencies, and compile everything again.
WHOLE := --workspace --all-features --locked
# The examples that tests run. The others are benchmarks, which `make lint` checks.
RUN_EXAMPLES := $(patsubst examples/examples/%.rs,--example %,$(wildcard examples/examples/*.rs)) --example crowd
NEXTEST = $(CARGO) nextest run --tests --test-threads $(TEST_THREADS)
# For campaigns and for tests that write files, which have no time limit.
TESTED = $(CARGO) test $(WHOLE)
STORY_SHEETS = cd $(WEB) && VOTING_STORY_RESULTS=$(CURDIR)/$(STORY_RESULTS) npm run test:stories
VITEST = cd $(WEB) && $(BROWSER_ENV) npm test --
PLAYWRIGHT = cd $(WEB) && $(BROWSER_ENV) npm run test:browser --
BROWSER_ENV = VOTING_BIN=$(CURDIR)/target/debug/voting CHROMIUM="$$(command -v chromium-headless-shell)" WHOLE_CHROMIUM="$$(command -v chromium)" FIREFOX="$$(command -v firefox-esr)"

.PHONY: tools
tools:
	@command -v $(CARGO) >/dev/null || { echo "cargo is missing; install Rust 1.100 or newer: https://rustup.rs" >&2; exit 1; }
	@command -v cc >/dev/null || { echo "a C linker is missing; install it with: apt-get install -y build-essential" >&2; exit 1; }

.PHONY: lint-tools
lint-tools: tools
	@$(CARGO) clippy --version >/dev/null 2>&1 && $(CARGO) fmt --version >/dev/null 2>&1 \
	  || { echo "clippy or rustfmt is missing; install them with: rustup component add clippy rustfmt" >&2; exit 1; }

# Other programs that the tests run. They are installed if the user may do so.
MONITORING_PACKAGES := curl jq promtool:prometheus prometheus-blackbox-exporter prometheus-node-exporter
TEST_PACKAGES := $(sort $(foreach crate,$(CRATE_TESTS:test-%=%),$(NEEDS_$(crate))) $(MONITORING_PACKAGES))
QUICK_PACKAGES := chromium-headless-shell /usr/share/fonts/truetype/liberation:fonts-liberation $(FONT_PACKAGES) pdftotext:poppler-utils python3 redis-server
WEB_PACKAGES := $(QUICK_PACKAGES) chromium firefox-esr

# Installs the packages of the commands that are missing; COMMAND:PACKAGE where the names differ.
install = @packaging/install-tools $(1)

.PHONY: quick-tools
quick-tools: nextest
	$(call install,$(QUICK_PACKAGES) node:nodejs npm)
	@$(MAKE) node-modules

.PHONY: nextest
nextest: tools
	@if $(CARGO) nextest --version &>/dev/null; then exit 0; fi; \
	$(call from-conda,cargo-nextest,nextest (cargo install --locked cargo-nextest))

.PHONY: test-tools
test-tools: nextest
	$(call install,$(TEST_PACKAGES))

.PHONY: deploy-tools
deploy-tools: test-tools
	$(call install,ip:iproute2)

# Debian 12 has no nextest, no Helm, no mdBook and no Compose of today; those of conda-forge are then kept below target/.
CONDA_OWN := $(CURDIR)/target/conda

# Installs the packages $(1) from conda-forge, or says that $(2) is missing.
from-conda = verb=$$([ -d "$(CONDA_OWN)/conda-meta" ] && echo install || echo create); \
	get=($$verb --yes --quiet --prefix "$(CONDA_OWN)" --override-channels --channel conda-forge $(1)); \
	conda=$$(command -v micromamba || command -v mamba || command -v conda) \
	  || { echo "$(2) is missing; install it yourself, or micromamba (https://mamba.readthedocs.io) and then: micromamba $${get[*]}" >&2; exit 1; }; \
	"$$conda" "$${get[@]}"

.PHONY: container-tools
container-tools:
	$(call install,$(PACKAGE_TOOLS) runc skopeo /usr/lib/python3/dist-packages/yaml:python3-yaml)
	@if command -v helm >/dev/null && { docker compose version || docker-compose version --short | grep -v '^1\.'; } &>/dev/null; then exit 0; fi; \
	$(call from-conda,kubernetes-helm docker-compose,Helm (https://helm.sh) or Docker Compose (https://docs.docker.com/compose))

.PHONY: book-tools
book-tools:
	$(call install,python3)
	@if command -v mdbook-mermaid >/dev/null && mdbook --version 2>/dev/null | grep -q ' v0\.5\.'; then exit 0; fi; \
	$(call from-conda,mdbook=0.5 mdbook-mermaid=0.17,mdBook 0.5 or mdbook-mermaid (cargo install mdbook mdbook-mermaid))

# Debian's Node may be older than the build needs; a newer one is then kept below target/.
NODE_OWN := $(CURDIR)/target/node/node_modules/node/bin
# Servers are in /usr/sbin, which is only on root's PATH.
export PATH := $(NODE_OWN):$(CONDA_OWN)/bin:$(PATH):/usr/sbin

.PHONY: web-tools
web-tools: tools node-modules
	$(call install,$(WEB_PACKAGES))

# WebKit plays a camera's pictures through GStreamer.
.PHONY: webkit
webkit:
	$(call install,WebKitWebDriver:webkit2gtk-driver Xvfb:xvfb /usr/share/doc/gstreamer1.0-plugins-bad:gstreamer1.0-plugins-bad)

.PHONY: node-modules
node-modules:
	$(call install,node:nodejs npm)
	@node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' \
	  || npm install --no-audit --no-fund --prefix target/node node@26
	@cd $(WEB) && { [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund; }

PYTHON_OWN := target/python

.PHONY: script-tools
script-tools: node-modules $(PYTHON_OWN)/installed
	$(call install,git)

$(PYTHON_OWN)/installed: .ci/linters/requirements.txt
	$(call install,python3)
	@python3 -c 'import ensurepip' 2>/dev/null || packaging/install-tools python3-venv
	python3 -m venv --clear $(PYTHON_OWN)
	$(PYTHON_OWN)/bin/pip install --quiet --disable-pip-version-check --requirement $<
	touch $@

.PHONY: python-generator
python-generator: $(PYTHON_OWN)/generator-installed

$(PYTHON_OWN)/generator-installed: .ci/python/requirements.txt $(PYTHON_OWN)/installed
	$(PYTHON_OWN)/bin/pip install --quiet --disable-pip-version-check --no-compile --no-deps --requirement $<
	touch $@

RELEASES := 21d319d ef10e48b 2bb13a85 ffadef18
FROM ?= $(RELEASES)

.PHONY: upgrade-test
upgrade-test: test-tools ## A network that runs the program of each release, or of the commit FROM, is upgraded, one process after the other, while ballots are cast; needs the git history
	$(TESTED) --test it --no-run
	for commit in $(FROM); do older=$$(.ci/older $$commit); \
	  VOTING_OLDER=$$older $(TESTED) --test it -- --ignored --nocapture --test-threads=1 upgrade::; done
