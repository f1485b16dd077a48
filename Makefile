# Juno. `make` alone lists the targets. `make build`, `make demo` and `make test` need only Go and
# make. The other targets install the system packages that they need and that are missing, and do
# not touch the network when nothing is missing.

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

# Go is often unpacked in /usr/local and forgotten in PATH.
export PATH := $(PATH):/usr/local/go/bin
# The version comes from VERSION below; stamping by the go command fails in a borrowed checkout.
# The timeout is there to end tests that hang: on a busy machine a package may take ten minutes.
# Tests are built as the released program is, with -trimpath and without cgo, so that one
# compilation serves all targets.
export GOFLAGS := $(strip -timeout=30m $(GOFLAGS) -buildvcs=false -trimpath)
export CGO_ENABLED := 0
# A test fails if a program that it needs is missing (go doc juno/internal/testenv).
export TEST_MODE := strict

VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo unknown)

# Which ZeroMQ implementation `make build` and `make install` use: builtin, in a static program, or
# libzmq (docs/OPERATIONS.md).
ZMQ ?= builtin
BUILD = go build -ldflags "-X main.version=$(VERSION)"
BUILD_builtin = $(BUILD)
BUILD_libzmq = CGO_ENABLED=1 $(BUILD) -tags libzmq
ifndef BUILD_$(ZMQ)
$(error ZMQ is "$(ZMQ)"; expected builtin or libzmq)
endif

# Where `make install` puts Juno. DESTDIR, if set, is put before it.
PREFIX ?= /usr/local

# How long each fuzz target runs; CI has less patience than a night has.
FUZZTIME ?= $(if $(CI),5s,10s)
# How many statements `make sql-differential` compares.
QUERIES ?= 200000
# How many seeds `make sim` runs.
SEEDS ?= 1000
# How long a node is away in `make heal`.
AWAY ?= 25s
# The commit that `make upgrade` begins with.
FROM ?= HEAD~1
# How the nodes of `make chaos` reach each other: zmq or tls; empty: as by default.
TRANSPORT ?=
# How long `make worst-case` lasts.
LASTS ?= 10m
# How many rounds `make chaos` and `make exactly-once` run.
ROUNDS ?= 20

# How many voters `make bench-engines` gives a ledger, one size after the other, in at most 25 minutes.
VOTERS ?= 4,8,16,20,32
# How many faults the validators of `make test-engines` have to survive.
FAULTS ?= 4

# The rooms with goroutines in them; the pure rooms may have none (internal/tidy), and the
# simulator is one goroutine by design. `make test-libzmq` covers cluster/zmq.
RACE = $(wildcard cluster cluster/stream cluster/tls cluster/wire cluster/rpc client internal/submit \
	server wal db db/internal/columns db/internal/history db/sql snapshot shell gateway feed postgres)
# Not instrumented: SQLite's engine, whose memory is outside Go's heap, where the race detector
# sees nothing, and field arithmetic on local variables.
UNRACED = modernc.org/sqlite/lib github.com/oasisprotocol/curve25519-voi/internal/field
RACEFLAGS = -race $(foreach package,$(UNRACED),-gcflags=$(package)=-race=false)

# The packages that have files with the build tag libzmq.
LIBZMQ = ./cluster/zmq ./internal/libzmq

# How many forgeries `make forge` shows to the verifier.
FORGERIES ?= 1000000
# The go command for programs that remember the signatures that they made and checked: half of the
# time of a forgery.
REMEMBER = go run ./internal/mutate -edits verify/forge/testdata/remember.edits
# How many transfers the ledger of `make bench-datasets` has.
TRANSFERS ?= 10000000
# What `make bench-scale` compares with: a commit of Juno, and the path of a TigerBeetle binary.
# Either may be empty. SCALEFLAGS are further flags of bench/scale, such as `-only queries`.
BASELINE ?= ddd072e
TIGERBEETLE ?=
SCALEFLAGS ?=

# How many receipts `make test-clients` shows to the verifiers in other languages.
RECEIPTS ?= 2000

# The rooms whose tests break the rules of the protocol, and of what is proven, one at a time
# (internal/mutate).
MUTATED = ./cluster/consensus ./cluster/sim ./verify/forge ./db/hopper/soundness \
	./witness ./archive ./dataset

# The packages with generated assembly, and for one of them its generator and its file.
ASSEMBLY = db/state/internal/lanes internal/cpuid internal/sha
ASMGEN = go -C internal/asmgen run ./$${package\#\#*/}
ASMFILE = $$package/$${package\#\#*/}_amd64.s

.PHONY: generate help build install build-engines build-libzmq demo test test-clients test-services test-engines compat check fmt fmt-check vet lint race \
	fuzz peers sim rules prices forge chaos exactly-once worst-case heal upgrade packages static bench bench-cluster bench-gateway \
	bench-scale bench-comet bench-postgres bench-writes bench-datasets bench-import bench-engines clean picture test-devices setup setup-cc setup-clients \
	test-long test-mutants test-libzmq lint-scripts setup-check check-rest sql-differential

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "make %-13s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

build: $(if $(filter libzmq,$(ZMQ)),setup-cc,setup) ## build bin/juno; with ZMQ=libzmq it links libzmq
	@mkdir -p bin
	$(BUILD_$(ZMQ)) -o bin/juno ./cmd/juno

build-libzmq: setup-cc
	$(BUILD_libzmq) -o bin/juno-libzmq ./cmd/juno

install: build ## install juno, its man page, completions and manual (make install PREFIX=$HOME/.local)
	deploy/install "$(DESTDIR)$(PREFIX)"

build-engines: build ## build bin/juno-comet, for ledgers whose nodes agree by CometBFT
	go -C engines/cometbft build -mod=mod -ldflags "-X main.version=$(VERSION)" \
		-o ../../bin/juno-comet ./juno-comet

demo: build ## run a cluster of four: load, kill, restart, audit, verify; ends in the shell
	bin/juno demo

# Many tests wait for timers, so twice as many packages run at once as there are cores.
test: setup ## run the quick tests of every package; needs only Go and make
	TEST_MODE=quick go test -p $$((2 * $$(getconf _NPROCESSORS_ONLN))) ./...

test-long: setup-clients ## run the tests that make test skips or shortens: processes, mounts, PostgreSQL, campaigns
	.ci/long

test-mutants: setup ## break each rule of the protocol and of verification, and require a test to fail
	go run ./internal/mutate test -run 'Test(Mutants|Rules)$$' $(MUTATED)

# These tests mostly wait for timeouts, so they run in four processes at once.
test-libzmq: build-libzmq ## test both ZeroMQ implementations under the race detector, and a cluster of both
	CGO_ENABLED=1 go vet -tags libzmq $(LIBZMQ)
	CGO_ENABLED=1 go test -tags libzmq $(RACEFLAGS) -c -o bin/zmq.test ./cluster/zmq
	trap wait EXIT; \
	go test -count=1 -run TestLibzmqMixedCluster ./internal/compat -libzmq $(CURDIR)/bin/juno-libzmq & \
	cd cluster/zmq; printf -- '-test.%s\n' run=TestConformance run=LibzmqConformance skip=Conformance | \
		xargs -n 1 -P 3 ../../bin/zmq.test -test.timeout=30m -test.parallel=8; \
	wait $$!

test-clients: setup-clients clients/typescript/node_modules clients/postgres/node_modules clients/dataset/node_modules ## test clients, with RECEIPTS receipts, deploy, and pages in Chromium
	npm --prefix clients/typescript test
	go test -count=1 -run 'Test(Alerts|Dashboard)$$' ./cmd/juno -promtool
	go test -count=1 -run 'TestBrowser' ./gateway/explorer -browser
	go test -count=1 -run 'TestClients' ./gateway -clients
	go test -count=1 -run 'TestClients' ./clients/postgres -clients $(if $(WRITE),-write)
	go test -count=1 -run 'TestClients' ./dataset -clients
	go test -count=1 -run 'TestRandomBooks' ./internal/exporter -clients -seeds 20
	go test -count=1 -run 'TestDemoShell' ./cmd/juno -clients
	go test -count=1 -timeout 0 -v -run 'TestOpinions' ./verify/forge -opinions $(RECEIPTS)
	go test -count=1 -run 'TestScriptsLong/successor' ./cmd/juno -clients

test-devices: setup-clients ## test failed syncs and a frozen volume on loop devices; skipped without root
	go test -count=1 -v -run 'TestDevice' ./embedded -loop

clients/%/node_modules: clients/%/package-lock.json | setup-clients
	cd $(@D) && npm ci --no-audit --no-fund
	@touch $@

# Where .ci/setup installs the programs that Debian does not have.
test-services lint-scripts: export SERVICES_DIR ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/juno/services
test-services: ## test against MinIO on loopback, and render the Helm chart
	@.ci/setup services
	PATH="$$PATH:$$SERVICES_DIR/bin" go test -count=1 ./objects -services
	PATH="$$PATH:$$SERVICES_DIR/bin" go test -count=1 -run 'TestHelm' ./cmd/juno -helm

# With -mod=mod a module that Juno gets new need not be written down there, too.
test-engines: setup ## test ledgers on CometBFT: the same states, crashes, and validators through FAULTS faults
	go -C engines/cometbft vet -mod=mod ./...
	go -C engines/cometbft test -mod=mod -count=1 .
	go -C engines/cometbft test -mod=mod -count=1 -timeout 0 -v ./juno-comet -rounds $(FAULTS)

# Builds the releases from the Git history; 5d3b088 links libzmq.
compat: build-libzmq ## test against the releases: data, Go API, and their programs with today's
	@.ci/setup python
	CGO_ENABLED=1 go test -count=1 ./internal/compat -releases -libzmq $(CURDIR)/bin/juno-libzmq \
		-skip TestLibzmqMixedCluster

# Everything is installed first, and the targets that write into the tree run alone. The others run
# two at a time, so that one computes while another waits, and the longest first. Without
# --assume-old, make would postpone each target whose setup it checks again, and end with one job.
# test-long starts late enough not to compete with race, which would starve its clusters.
check: setup-check ## everything CI runs, about 20 minutes on two cores
	$(MAKE) --no-print-directory fmt-check test packages
	$(MAKE) --no-print-directory --jobs=2 --output-sync=target \
		$(addprefix --assume-old=,setup setup-cc setup-clients) check-rest

check-rest: race test-clients test-engines test-long compat test-mutants fuzz vet lint lint-scripts \
	test-libzmq test-services test-devices peers

setup-check: setup-cc setup-clients clients/typescript/node_modules clients/postgres/node_modules \
	clients/dataset/node_modules
	@.ci/setup services
	@.ci/setup ruff

picture: setup-clients ## make the README's picture of the pages anew
	go test -count=1 -run 'TestBrowserPicture' ./gateway/explorer -browser -picture $(CURDIR)/docs/explorer.png

fmt: setup ## format the code
	go tool gofumpt -l -w .

generate: setup ## write the assembly that internal/asmgen describes
	for package in $(ASSEMBLY); do $(ASMGEN) > $(ASMFILE); done

fmt-check: setup
	@unformatted=$$(go tool gofumpt -l .); \
	if [ -n "$$unformatted" ]; then \
		printf 'not formatted, run "make fmt":\n%s\n' "$$unformatted"; exit 1; \
	fi

vet: setup
	go vet ./...
	go run ./internal/mutate vet $(MUTATED)
	go test -tags purego $(addprefix ./,$(ASSEMBLY))
	for package in $(ASSEMBLY); do $(ASMGEN) | diff - $(ASMFILE); done

lint: setup-cc
	go tool staticcheck ./...
	go tool staticcheck -tags mutant $(MUTATED)
	CGO_ENABLED=1 go tool staticcheck -tags libzmq $(LIBZMQ)
	go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 .github/workflows/*.yml

lint-scripts: setup-clients clients/typescript/node_modules
	@.ci/setup ruff
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/lint-scripts

race: setup-cc ## run the tests of the concurrent rooms under the race detector
	CGO_ENABLED=1 go test $(RACEFLAGS) $(addprefix ./,$(RACE))

fuzz: setup ## fuzz every decoder for FUZZTIME each (make fuzz FUZZTIME=10m)
	.ci/fuzz $(FUZZTIME)

peers: setup
	go -C bench vet ./...
	go -C bench test ./...
	go -C bench/scale vet -mod=mod .
	go -C bench/scale test -mod=mod .
	go -C bench/languages vet -mod=mod .
	go -C bench/languages test -mod=mod .

sim: setup ## run SEEDS seeds of the simulator (make sim SEEDS=10000)
	go run ./internal/mutate test -count=1 -timeout 0 -v -run 'TestCampaign$$' ./cluster/sim \
		-seeds $(SEEDS)

rules: setup ## remove every rule of what is proven, and of contracts, and want it noticed
	go run ./internal/mutate test -count=1 -v -run 'TestRules$$' ./verify/forge ./db/hopper/soundness \
	./witness ./archive ./dataset

prices: build ## measure what contracts take, write docs/BENCHMARKS.contracts.md
	go -C bench/languages run -mod=mod . -juno ../../bin/juno > bin/languages.md
	go test -count=1 -timeout 0 -v -run 'TestPrices$$' ./db/hopper/soundness \
		-prices $(CURDIR)/docs/BENCHMARKS.contracts.md -beside $(CURDIR)/bin/languages.md

forge: setup ## show FORGERIES forged ledgers and receipts to the verifier (make forge FORGERIES=20000)
	$(REMEMBER) test -count=1 -run 'RFC8032|TestEdgeCases|BatchAnswers|BatchFindsBad|KeyCheck' .
	GOGC=400 $(REMEMBER) test -count=1 -timeout 0 -v -run 'TestForger$$' ./verify/forge \
		-mutations $(FORGERIES)

upgrade: setup-cc ## upgrade a cluster under load, node by node, from commit FROM (make upgrade FROM=HEAD~5)
	old=$$(mktemp -d); trap 'rm -rf "$$old"' EXIT; \
	git archive $(FROM) | tar -x -C "$$old"; \
	CGO_ENABLED=1 go -C "$$old" build -o before ./cmd/juno; \
	go test -count=1 -v -run 'TestRollingUpgrade$$' ./internal/chaos -before "$$old/before"

heal: setup ## measure what it costs clients that a node was away for AWAY (make heal AWAY=5m)
	go test -count=1 -timeout 0 -v -run 'TestHeal$$' ./internal/chaos -how kill -away $(AWAY)

sql-differential: setup-clients ## compare QUERIES generated statements with PostgreSQL (make sql-differential QUERIES=200000)
	go test -count=1 -timeout 0 -v -run 'TestGenerated$$' ./internal/sql/oracle -queries $(QUERIES)

worst-case: setup ## send worst-case queries and contracts to four nodes of 1 GB for LASTS (make worst-case LASTS=1m)
	go test -count=1 -timeout 0 -v -run 'TestWorstCase$$' ./internal/chaos -worst $(LASTS)

chaos: setup ## break clusters of processes for ROUNDS rounds (make chaos ROUNDS=100)
	go test -count=1 -timeout 0 -v -run 'TestChaos$$' ./internal/chaos -rounds $(ROUNDS) -transport "$(TRANSPORT)"

exactly-once: setup ## pay through gateways and nodes that are killed, for ROUNDS rounds (make exactly-once ROUNDS=20)
	go test -count=1 -timeout 0 -v -run 'TestExactlyOnce$$' ./internal/chaos -rounds $(ROUNDS) -transport "$(TRANSPORT)"

packages: build setup-clients ## make a deb, an rpm, a list of their modules and checksums in dist/, and look into them
	$(if $(filter libzmq,$(ZMQ)),$(error packages contain the static program: omit ZMQ=libzmq))
	deploy/package "$(VERSION)" packages
	go test -count=1 -v -run 'Test(Package.*|BillOfMaterials|Install|GoModule)$$' ./cmd/juno -package $(CURDIR)/dist

static: setup ## make programs for Linux, macOS and Windows in dist/
	$(if $(filter libzmq,$(ZMQ)),$(error a static program cannot link libzmq: omit ZMQ=libzmq))
	deploy/package "$(VERSION)" static
	go test -count=1 -v -run 'TestStatic$$' ./cmd/juno -package $(CURDIR)/dist

bench: build ## measure Juno and its peers in one run, write docs/BENCHMARKS.md
	go -C bench run ./report -juno ../bin/juno -out ../docs/BENCHMARKS.md

bench-cluster: build ## measure clusters of Juno and its peers, write docs/BENCHMARKS.cluster.md
	go -C bench run ./report -cluster -juno ../bin/juno -out ../docs/BENCHMARKS.cluster.md

bench-scale: setup-clients clients/dataset/node_modules ## measure 1M accounts, 20M transfers and queries, write docs/BENCHMARKS.scale.md
	go -C bench/scale run -mod=mod . -out ../../docs/BENCHMARKS.scale.md -baseline '$(BASELINE)' \
		-tigerbeetle '$(abspath $(TIGERBEETLE))' $(SCALEFLAGS)

bench-comet: build ## measure only four nodes in turns with CometBFT, for docs/BENCHMARKS.cluster.md
	go -C bench run ./report -cluster -paired -juno ../bin/juno -out ../docs/BENCHMARKS.cluster.md

bench-gateway: build ## measure callers over HTTP, write docs/BENCHMARKS.gateway.md
	go -C bench run ./report -gateway -juno ../bin/juno -out ../docs/BENCHMARKS.gateway.md

bench-postgres: build setup-clients ## measure Juno beside PostgreSQL, write docs/BENCHMARKS.postgres.md
	go test -count=1 -timeout 0 -v -run 'TestSpeed$$' ./clients/postgres \
		-speed $(CURDIR)/docs/BENCHMARKS.postgres.md
	$(BENCH_PAYMENTS)

BENCH_PAYMENTS = go test -count=1 -timeout 0 -v -run 'TestSpeedPayments$$' ./clients/postgres \
	-speed $(CURDIR)/docs/BENCHMARKS.postgres.md

bench-writes: build setup-clients ## measure only the writes of bench-gateway and bench-postgres
	go -C bench run ./report -gateway -writes -juno ../bin/juno -out ../docs/BENCHMARKS.gateway.md
	$(BENCH_PAYMENTS)

bench-datasets: setup-clients clients/dataset/node_modules ## measure datasets of TRANSFERS transfers, write docs/BENCHMARKS.datasets.md
	go test -count=1 -timeout 0 -v -run 'TestSpeed$$' ./dataset -transfers $(TRANSFERS) \
		-speed $(CURDIR)/docs/BENCHMARKS.datasets.md

bench-import: build setup-clients ## measure juno import beside hledger, write docs/BENCHMARKS.import.md
	go test -count=1 -timeout 0 -v -run 'TestSpeed$$' ./internal/importer -juno $(CURDIR)/bin/juno \
		-speed $(CURDIR)/docs/BENCHMARKS.import.md

bench-engines: setup ## measure Juno's consensus and CometBFT in turns, write docs/BENCHMARKS.engines.md
	go -C engines/cometbft test -mod=mod -count=1 -timeout 0 -v -run 'TestSpeed$$' ./juno-comet \
		-speed $(CURDIR)/docs/BENCHMARKS.engines.md -sizes $(VOTERS)

clean: ## remove what was built
	rm -rf bin dist

setup:
	@.ci/setup

setup-cc:
	@.ci/setup cc

setup-clients:
	@.ci/setup clients
