# Juno. `make` lists the everyday targets. `make build`, `make demo` and `make test` need only Go and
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
# Tests and programs are built alike, so that one compilation serves all targets: with -trimpath,
# without cgo, and without DWARF, which only debuggers read (for them: GOFLAGS=-gcflags=all=).
# go test need not vet, since `make vet` does.
export GOFLAGS := $(strip -timeout=30m -vet=off -gcflags=all=-dwarf=false $(GOFLAGS) -buildvcs=false -trimpath)
# Tests that link the NATS server or Chromium's driver have a build tag, so that `make test` alone
# compiles neither. The tag changes the compilation of no other package.
CHECKS = check check-changed check-job check-release check-all
$(CHECKS) build-race race race-all vet lint test-other-clients test-browser picture: GOFLAGS += -tags=integration
export CGO_ENABLED := 0
# A test fails if a program that it needs is missing (go doc juno/internal/test/testenv).
export TEST_MODE := strict
# The first seed of property tests and campaigns. Only `make check-all` draws one at random.
SEED ?= 1
export RAPID_SEED := $(SEED)

# What `juno version` prints: the number in internal/cli/release/VERSION, and the commit.
VERSION ?= $(shell deploy/version)

# Which ZeroMQ implementation `make build` and `make install` use: builtin, in a static program, or
# libzmq (docs/operate/OPERATIONS.md).
ZMQ ?= builtin
BUILD = go build -ldflags "-X main.version=$(VERSION)"
BUILD_builtin = $(BUILD)
BUILD_libzmq = CGO_ENABLED=1 $(BUILD) -tags libzmq
ifndef BUILD_$(ZMQ)
$(error ZMQ is "$(ZMQ)"; expected builtin or libzmq)
endif

# Where `make install` puts Juno. DESTDIR, if set, is put before it.
PREFIX ?= /usr/local

# The commit that `make check` and `check-changed` compare with: the branch's upstream, or else main.
BASE ?= $(shell git rev-parse --quiet --verify --abbrev-ref '@{upstream}' 2>/dev/null || echo main)
# The commit of the last release.
LAST_RELEASE = $(firstword $(shell tail -n 1 internal/test/compat/testdata/releases.txt))
# The packages of `make test-slow`, `test-long`, `race-all`, `fuzz` and `vet-darwin`, such as ./wal;
# empty: all.
PACKAGES ?=

# How long each fuzz target runs.
FUZZTIME ?= 10s
# How many statements `make sql-differential` compares.
QUERIES ?= 200000
COLLISIONS ?= 50000
# How many seeds `make sim`, `make metamorphic` and `make operator` run.
SEEDS ?= 1000
# How long a node is away in `make heal`.
AWAY ?= 25s
# The commit that `make upgrade` begins with.
FROM ?= $(LAST_RELEASE)
# How the nodes of `make chaos` reach each other: zmq or tls; empty: as by default.
TRANSPORT ?=
# How long `make worst-case` lasts.
LASTS ?= 10m
# How many rounds `make chaos` and `make exactly-once` run.
ROUNDS ?= 20
# How many rows each SQL transaction of `make chaos` has.
ROWS ?= 100000

# How many faults the validators of `make test-engines` have to survive.
FAULTS ?= 4
# A regular expression for the faults of `make planted-faults`; empty: all.
PLANTED ?=

# The packages with goroutines in them; the pure packages may have none (internal/test/tidy), and
# the simulator is one goroutine by design. `make test-libzmq` covers cluster/zmq.
RACE = cluster cluster/stream cluster/wire cluster/rpc internal/write/submit internal/node/server \
	db/internal/columns shell internal/serve/feed internal/serve/postgres $(RACE_$(RACE_MODE))
# The tests of these mostly compute, ten times slower under the race detector. The mode slow runs
# only those that use them from several goroutines.
RACE_strict = $(RACE_SOME) cluster/tls snapshot db/sql wal
RACE_SOME = client internal/serve/gateway db db/internal/history db/internal/store
RACE_TESTS = Beside|UnderWrites|CheckpointWaits|Compaction|DropPrefix|SharedKey|NumbersOf|ReadEndsWith|AtOnce|ManyFollow
# Not instrumented: SQLite's engine, whose memory is outside Go's heap, where the race detector
# sees nothing, and field arithmetic on local variables.
UNRACED = modernc.org/sqlite/lib github.com/oasisprotocol/curve25519-voi/internal/field
RACEFLAGS = -race $(foreach package,$(UNRACED),'-gcflags=$(package)=-race=false -dwarf=false')
# Whether `make race` runs the quick and slow tests, or with strict all of them at their full size.
RACE_MODE ?= slow

# The packages that have files with the build tag libzmq.
LIBZMQ = ./cluster/zmq ./internal/sys/libzmq

# How many forgeries `make forge` shows to the verifier.
FORGERIES ?= 1000000
# The go command for programs that remember the signatures that they made and checked: half of the
# time of a forgery.
REMEMBER = go run ./internal/test/mutate -edits verify/forge/testdata/remember.edits
# The path of the TigerBeetle binary that `make bench` compares with, if any. PARTS chooses what it
# measures (docs/reference/BENCHMARKS.md), and BENCHFLAGS are further flags of bench/report.
TIGERBEETLE ?=
PARTS ?=
BENCHFLAGS ?=

# How many receipts `make test-clients` shows to the verifiers in other languages.
RECEIPTS ?= 500

# The packages whose tests break the rules of the protocol, and of what is proven, one at a time
# (internal/test/mutate).
MUTATED = ./cluster/consensus ./cluster/sim ./verify/forge ./db/hopper/soundness \
	./internal/node/witness ./internal/archive ./internal/books/dataset

# The packages with generated assembly, and for one of them its generator and its file.
ASSEMBLY = db/internal/lanes internal/sys/cpuid internal/sys/sha internal/sys/shabatch
ASMGEN = go -C internal/sys/asmgen run ./$${package\#\#*/}
ASMFILE = $$package/$${package\#\#*/}_amd64.s

# No target with such a name is a file.
.PHONY: $(shell sed -nE 's/^([a-z][a-z -]*):.*/\1/p' Makefile)

help:
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "make %-13s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
	@echo "docs/internals/TESTING.md describes the targets of the other suites and campaigns."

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

test test-slow check check-changed check-job check-release metamorphic operator planted-faults: export TMPDIR := $(shell .ci/tmpdir)
test: setup ## run the quick tests of every product package; needs only Go and make
	.ci/test quick

test-slow: setup ## run the slower tests that also need only Go and make
	.ci/test slow $(PACKAGES)

test-long: setup-clients ## run the long tests, and the others at their full size: processes, mounts, PostgreSQL
	.ci/test long $(PACKAGES)

# The parts of test-long, which .ci/test defines. Every `make check` runs the main one.
test-long-main: setup-clients
	TEST_PART=main .ci/test long $(PACKAGES)

test-long-cli test-long-storage test-long-chaos test-long-growth: setup-clients
	TEST_PART=$(@:test-long-%=%) .ci/test long

test-campaigns: FORGERIES = 20000
test-campaigns: sim forge soundness

# Run random and mutated contracts.
soundness: setup
	JUNO_SEED=$(SEED) .ci/test one ./db/hopper/soundness -test.run 'Test(Random|Mutated)Programs$$'

# Run a tenth of SEEDS seeds of quorum reads under partitions, and of takeovers, in virtual time.
histories: setup
	.ci/test one ./internal/test/testcluster/servers -test.timeout 0 -seeds $$((($(SEEDS) + 9) / 10))

build-tests: setup
	.ci/test build

# Break each rule of the protocol and of verification, and require a test to fail.
test-mutants: setup
	go run ./internal/test/mutate test -run 'Test(Mutants|Rules)$$' $(MUTATED)

build-libzmq-tests: build-libzmq build-last-release
	CGO_ENABLED=1 go vet -tags libzmq $(LIBZMQ)
	CGO_ENABLED=1 go test -tags libzmq $(RACEFLAGS) -c -o bin/zmq.test ./cluster/zmq

# These tests mostly wait for timeouts, so they run in four processes at once.
# Test both ZeroMQ implementations under the race detector, and a cluster of both.
test-libzmq: build-libzmq-tests
	trap wait EXIT; \
	$(COMPAT) -test.run TestLibzmq -libzmq $(CURDIR)/bin/juno-libzmq & \
	cd cluster/zmq; printf -- '-test.%s\n' run=TestConformance run=LibzmqConformance skip=Conformance | \
		xargs -n 1 -P 3 ../../bin/zmq.test -test.timeout=30m -test.parallel=8; \
	wait $$!

# Test clients, with RECEIPTS receipts, deploy, and pages in Chromium.
test-clients: test-sql-clients test-other-clients

test-sql-clients: setup-clients clients/postgres/node_modules
	.ci/test one ./clients/postgres -test.run 'TestClients' -clients $(if $(WRITE),-write)

test-other-clients: setup-clients clients/typescript/node_modules clients/dataset/node_modules
	npm --prefix clients/typescript test
	.ci/test one ./cmd/juno -test.run 'Test(Alerts$$|Dashboard)' -promtool
	.ci/test one ./internal/serve/explorer -test.run 'Test(Browser|Nginx)' -browser
	.ci/test one ./internal/serve/gateway -test.run 'TestClients' -clients
	.ci/test one ./internal/books/dataset -test.run 'TestClients' -clients
	.ci/test one ./internal/books/handover -test.run 'TestClients' -clients
	.ci/test one ./internal/books/exporter -test.run 'Test(RandomBooks|ConvertedReports|AYearOfStatements)' -clients -seeds 20
	.ci/test one ./cmd/juno -test.run 'Test(DemoShell|StandbyTakesOverByItself|Clients(Wallet|Scratch|CardIssuer|Deal|WarnOfStaleNode))' -clients
	.ci/test one ./verify/forge -test.v -test.run 'TestOpinions' -opinions $(RECEIPTS)
	.ci/test one ./cmd/juno -test.run 'TestScriptsLong/^(successor|restore|sandbox)$$' -clients

test-browser: setup-clients clients/typescript/node_modules
	.ci/test one ./internal/serve/explorer -test.run 'TestBrowserPages$$' -browser

# Test failed syncs and a frozen volume on loop devices; skipped without root.
test-devices: setup-clients
	.ci/test one ./internal/node -test.v -test.run 'TestDevice' -loop

clients/%/node_modules: clients/%/package-lock.json | setup-clients
	cd $(@D) && npm ci --no-audit --no-fund
	@touch $@

# Where .ci/setup installs the programs that Debian does not have.
test-services failovers test-kubernetes test-psql lint-scripts: export SERVICES_DIR ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/juno/services
# Test against MinIO and SeaweedFS on loopback, and run the Helm chart's pods as processes.
test-services:
	@.ci/setup services
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/test one ./internal/archive/objects -services
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/test one ./internal/archive -test.run Cold -services
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/test one ./internal/node -test.run Tier -services
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/test one ./cmd/juno -test.run 'Failovers(On|While)|BucketWithVersions' -services
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/test one ./internal/test/chart -helm

# Run the describing commands of the newest psql, or of the program that PSQL names.
test-psql: $(if $(PSQL),setup,setup-psql)
	.ci/test one ./clients/postgres -test.run TestDescribingCommands -psql "$(or $(PSQL),$$SERVICES_DIR-psql/bin/psql)"

# Install and upgrade the Helm chart on a Kubernetes API server on loopback.
test-kubernetes:
	@.ci/setup kubernetes
	PATH="$$SERVICES_DIR/bin:$$PATH" .ci/test one ./internal/test/chart -test.run TestAPIServer -kubernetes

# With -mod=mod a module that Juno gets new need not be written down there, too.
build-engines-tests: setup
	go -C engines/cometbft vet -mod=mod ./...
	go -C engines/cometbft test -mod=mod -c -ldflags '-s -w' -o $(CURDIR)/bin/engines/ . ./juno-comet

# Test ledgers on CometBFT: the same states, crashes, and validators through FAULTS faults.
test-engines: build-engines-tests
	cd engines/cometbft && $(CURDIR)/bin/engines/cometbft.test -test.timeout=30m -seed $(SEED)
	cd engines/cometbft/juno-comet && $(CURDIR)/bin/engines/juno-comet.test -test.timeout=30m -test.v \
		-seed $(SEED) -rounds $(FAULTS)

# Upgrade a chain of the last release one node at a time, under load.
compat-engines: build-engines-tests
	old=$$(mktemp -d) && trap 'rm -rf "$$old"' EXIT && git archive $(LAST_RELEASE) | tar -x -C "$$old" && \
		go -C "$$old" build -o bin/ ./cmd/juno && \
		go -C "$$old/engines/cometbft" build -mod=mod -o "$$old/bin/" ./juno-comet && \
		cd engines/cometbft/juno-comet && $(CURDIR)/bin/engines/juno-comet.test -test.v \
		-test.run TestRollingUpgrade -released "$$old/bin"

COMPAT = .ci/test one ./internal/test/compat -test.timeout=60m -releases

# TestExecution is left to compat-earlier, because it compiles.
compat: build-last-release ## test the stored data of all releases, and the programs of the last with today's
	@.ci/setup python
	$(COMPAT) -test.skip '^TestExecution$$'

# Build the last release from the Git history.
build-last-release: setup
	$(COMPAT) -test.run '^TestReleasedProgram$$'

# Compare random logs with the releases from 0.4.0 on, and continue what their programs store.
compat-earlier: setup
	$(COMPAT) -earlier -test.run '^Test(Execution|ImportJobsOfReleases|CosigningFileOfAnEarlierRelease)$$'

# The compiler, the linker and the linters need a quarter less time if they collect garbage rarely.
build vet vet-darwin lint peers test-mutants build-race build-libzmq build-engines-tests: export GOGC = 400

# .ci/suites lists the suites. JOB names some of them, or a job of the workflow check.
CHECK = MAKE='$(MAKE)' BASE='$(BASE)' JOB='$(JOB)' .ci/check

check: ## what CI runs on a push: the main suites, and others whose files differ from BASE
	@$(CHECK) push

check-job: check

check-changed: ## make test, and only the suites whose files differ from BASE (BASE=HEAD~3)
	@$(CHECK) changed

check-release: ## all suites but the nightly ones
	@$(CHECK) release

# The sizes are in the environment, so that the command line overrides them.
check-all: ## all suites of .ci/suites, on a disk, with a random SEED; CI runs it every night
	@seed=$(if $(filter file,$(origin SEED)),$$((RANDOM * 32768 + RANDOM + 1)),$(SEED)); \
	echo "to repeat this run: make check-all $(filter-out SEED=%,$(MAKEOVERRIDES)) SEED=$$seed"; \
	TMPDIR=$${TMPDIR:-/tmp} SEED=$$seed RAPID_SEED=$$seed TEST_PRIVILEGED=required \
	RACE_MODE=strict RECEIPTS=2000 FORGERIES=100000 QUERIES=20000 ROUNDS=4 $(CHECK) all

setup-check: setup-cc setup-clients clients/typescript/node_modules clients/postgres/node_modules \
	clients/dataset/node_modules
	@.ci/setup services
	@.ci/setup ruff

# Make the README's picture of the pages anew.
picture: setup-clients
	go test -count=1 -run 'TestBrowserPicture' ./internal/serve/explorer -browser -picture $(CURDIR)/docs/books/explorer.png

fmt: setup ## format the code
	go tool gofumpt -l -w .

# Write the assembly that internal/sys/asmgen describes.
generate: setup
	for package in $(ASSEMBLY); do $(ASMGEN) > $(ASMFILE); done

# One package at a time, because two of them write the same page.
references: setup ## write the manual's tables of functions, columns, metrics, routes, shell commands, settings and limits
	go test -p 1 ./internal/sql/resolve ./internal/serve/gateway ./shell ./datadir ./internal/test/tidy \
		-run '^Test((Functions|NewerColumns|Metrics|Routes|Settings)Table|CommandTables|Limits)$$' -rewrite

fmt-check: setup
	@unformatted=$$(go tool gofumpt -l .); \
	if [ -n "$$unformatted" ]; then \
		printf 'not formatted, run "make fmt":\n%s\n' "$$unformatted"; exit 1; \
	fi

vet: setup
	go vet ./...
	go run ./internal/test/mutate vet $(MUTATED)
	go test -tags purego $(addprefix ./,$(ASSEMBLY))
	for package in $(ASSEMBLY); do $(ASMGEN) | diff - $(ASMFILE); done

# Compile and vet the code and the tests that macOS selects.
vet-darwin: setup
	GOOS=darwin GOARCH=arm64 go vet $(or $(PACKAGES),./...)

lint: setup-cc
	go tool staticcheck ./...
	go tool staticcheck -tags mutant $(MUTATED)
	CGO_ENABLED=1 go tool staticcheck -tags libzmq $(LIBZMQ)
	.ci/lint-engine
	go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 .github/workflows/*.yml

# Not a part of `make check`: its result changes with the database, which it reads over the network.
GOVULNCHECK = golang.org/x/vuln/cmd/govulncheck@v1.11.0
vulncheck: setup
	go run $(GOVULNCHECK) ./...
	GOFLAGS="$$GOFLAGS -mod=mod" go -C engines/cometbft run $(GOVULNCHECK) ./...

lint-scripts: setup-clients clients/typescript/node_modules
	@.ci/setup ruff
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/lint-scripts

build-race: setup-cc
	CGO_ENABLED=1 go list $(RACEFLAGS) -export -test -deps $(addprefix ./,$(RACE) $(RACE_SOME)) >/dev/null

# Run the tests of the concurrent packages under the race detector.
race: build-race
	$(RACE_TEST) $(addprefix ./,$(RACE))
	$(if $(RACE_$(RACE_MODE)),,$(RACE_TEST) -run '$(RACE_TESTS)' $(addprefix ./,$(RACE_SOME)))

# Every package that starts a goroutine, by its source.
CONCURRENT = $(shell git grep -lE '^\s*go [a-z]|\.Go\b|AfterFunc' -- '*.go' ':!*_test.go' ':!*/testdata/*' \
	':!bench' ':!engines' | xargs -n 1 dirname | sort -u | sed 's|^|./|')
# Run the quick and slow tests of PACKAGES, or of all concurrent ones, under the race detector.
race-all: setup-cc
	TEST_MODE=slow CGO_ENABLED=1 go test $(RACEFLAGS) $(or $(PACKAGES),./internal/node ./internal/serve/... $(CONCURRENT))
	$(if $(PACKAGES),,CGO_ENABLED=1 go -C engines/cometbft test -mod=mod $(RACEFLAGS) . -seed $(SEED))

RACE_TEST = TEST_MODE=$(RACE_MODE) CGO_ENABLED=1 go test -p $$(($$(getconf _NPROCESSORS_ONLN) + 1)) $(RACEFLAGS)

# Fuzz every decoder for FUZZTIME each (make fuzz FUZZTIME=10m).
fuzz: setup
	.ci/fuzz $(FUZZTIME) $(PACKAGES)

peers: setup
	go -C bench vet ./...
	go -C bench test ./...
	go -C bench/comet vet -mod=mod .
	go -C bench/report vet -mod=mod .
	go -C bench/report test -mod=mod .
	go -C bench/scale vet -mod=mod .
	go -C bench/scale test -mod=mod .

# Run SEEDS seeds of the simulator (make sim SEEDS=10000).
sim: setup
	go run ./internal/test/mutate test -count=1 -timeout 0 -v -run 'TestCampaign$$' ./cluster/sim \
		-seeds $(SEEDS) -from $(SEED)

# Seeds wait for deadlines and timeouts, so more of them run at once than there are cores.
METAMORPHIC = -test.run 'TestWholeProduct$$' -test.timeout 0 -metamorphic.seed $(SEED) \
	-test.parallel $$((2 * $$(getconf _NPROCESSORS_ONLN)))
# Run SEEDS seeds of the whole-product test, and a fiftieth of them on CometBFT.
metamorphic: build-engines-tests
	.ci/test one ./internal/test/metamorphic $(METAMORPHIC) -metamorphic.seeds $(SEEDS)
	cd engines/cometbft/juno-comet && TEST_PROGRAMS=$(CURDIR)/bin/test $(CURDIR)/bin/engines/juno-comet.test \
		$(METAMORPHIC) -metamorphic.seeds $$((($(SEEDS) + 49) / 50))

# Run SEEDS lives of a ledger under the random operator.
operator: setup
	.ci/test one ./cmd/juno -test.run 'TestOperator$$' -test.timeout 0 -operator.seed $(SEED) \
		-operator.seeds $(SEEDS)

# Take a primary and its standby through LIVES lives, in a folder and on MinIO.
failovers: LIVES ?= 200
failovers: setup
	@.ci/setup services
	PATH="$$PATH:$$SERVICES_DIR/bin" .ci/test one ./cmd/juno -test.run 'TestFailovers(InAFolder|OnS3|WhileBooksAreCreated)$$' \
		-test.timeout 0 -services -lives.seed $(SEED) -lives $(LIVES)

# Search the model of the failover protocol within its largest bounds.
failover-model: setup
	go test -count=1 -timeout 0 -v -run 'TestProtocolKeepsItsProperties$$' ./internal/test/failover -failover.deep

# Plant faults in the product, and require the whole-product test to find each.
planted-faults: setup
	.ci/test one ./internal/test/metamorphic -test.run 'TestPlantedFaults$$/$(PLANTED)' -test.v \
		-test.timeout 0 -metamorphic.faults

# Remove every rule of what is proven, and of contracts, and want it noticed.
rules: setup
	go run ./internal/test/mutate test -count=1 -v -run 'TestRules$$' ./verify/forge ./db/hopper/soundness \
	./internal/node/witness ./internal/archive ./internal/books/dataset

# Show FORGERIES forged ledgers and receipts to the verifier (make forge FORGERIES=20000).
forge: setup
	$(REMEMBER) test -count=1 -run 'RFC8032|TestEdgeCases|BatchAnswers|BatchFindsBad|KeyCheck' .
	GOGC=400 $(REMEMBER) test -count=1 -timeout 0 -v -run 'TestForger$$' ./verify/forge \
		-mutations $(FORGERIES) -from $(SEED)

# Upgrade a cluster under load, node by node, from the last release or another commit (make upgrade FROM=HEAD~5).
upgrade: setup
	old=$$(mktemp -d); trap 'rm -rf "$$old"' EXIT; \
	git archive $(FROM) | tar -x -C "$$old"; \
	go -C "$$old" build -o before ./cmd/juno; \
	go test -count=1 -v -run 'TestRollingUpgrade$$' ./internal/test/chaos -before "$$old/before"

# Measure what it costs clients that a node was away for AWAY (make heal AWAY=5m).
heal: setup
	go test -count=1 -timeout 0 -v -run 'TestHeal$$' ./internal/test/chaos -how kill -away $(AWAY)

# Compare QUERIES generated statements with PostgreSQL (make sql-differential QUERIES=200000), and
# COLLISIONS statements whose names collide.
sql-differential: setup-clients
	go test -count=1 -timeout 0 -v -run 'Test(Generated|Guards|CollidingNames)$$' ./internal/test/oracle -queries $(QUERIES) \
		-collisions $(COLLISIONS) -seed $(SEED)

# Compare QUERIES generated statements with the reference executor, and as many with SQLite.
sql-reference: setup
	go test -count=1 -timeout 0 -v -run 'Test(Reference|SQLite)$$' ./internal/test/oracle -seed $(SEED) \
		-reference-queries $(QUERIES) -sqlite-queries $(QUERIES)

# Compare QUERIES generated statements in each dialect with the program of the last release.
sql-released: setup
	old=$$(mktemp -d) && trap 'rm -rf "$$old"' EXIT && git archive $(LAST_RELEASE) | tar -x -C "$$old" && \
		go -C "$$old" build -o released ./cmd/juno && go build -o "$$old/current" ./cmd/juno && \
		go test -count=1 -timeout 0 -v -run AgainstRelease ./internal/test/oracle -queries $(QUERIES) \
			-seed $(SEED) -programs "$$old/released,$$old/current"

# Compare generated joins with the fast paths off, and with the nodes of the last release.
joins: setup
	go test -count=1 -timeout 0 -run 'JoinedRows$$' ./db -audit-ledgers 100 -audit-queries 1000 -audit-seed $(SEED)
	go test -count=1 -timeout 0 -run 'AgreesOnJoins$$' ./internal/test/compat -releases -mixed-joins 2000 -mixed-seed $(SEED)

# Send worst-case queries and contracts to four nodes of 1 GB for LASTS (make worst-case LASTS=1m).
worst-case: setup
	go test -count=1 -timeout 0 -v -run 'TestWorstCase$$' ./internal/test/chaos -worst $(LASTS)

# Break clusters of processes for ROUNDS rounds (make chaos ROUNDS=100).
chaos: setup
	go test -count=1 -timeout 0 -v -run 'TestChaos$$' ./internal/test/chaos -rounds $(ROUNDS) -seed $(SEED) -transport "$(TRANSPORT)"
	go test -count=1 -timeout 0 -v -run 'TestRot$$' ./internal/test/chaos -rounds $(ROUNDS) -seed $(SEED) -transport "$(TRANSPORT)"
	go test -count=1 -timeout 0 -v -run 'TestLargeTransactions$$' ./internal/test/chaos -rows $(ROWS) -seed $(SEED) -transport "$(TRANSPORT)"
	go test -count=1 -timeout 0 -v -run 'TestBetweenCities$$' ./internal/test/chaos -batches 1000,20000 -transport "$(TRANSPORT)"

# Pay through gateways and nodes that are killed, for ROUNDS rounds (make exactly-once ROUNDS=20).
exactly-once: setup
	go test -count=1 -timeout 0 -v -run 'TestExactlyOnce$$' ./internal/test/chaos -rounds $(ROUNDS) -seed $(SEED) -transport "$(TRANSPORT)"

packages: build-engines setup-clients ## make debs, rpms, lists of their modules and checksums in dist/, and look into them
	$(if $(filter libzmq,$(ZMQ)),$(error packages contain the static program: omit ZMQ=libzmq))
	deploy/package "$(VERSION)" packages
	go test -count=1 -v -run 'Test(Package.*|BillOfMaterials|Install|GoModule)$$' ./cmd/juno -package $(CURDIR)/dist

# Make programs for Linux, macOS and Windows in dist/.
static: setup
	$(if $(filter libzmq,$(ZMQ)),$(error a static program cannot link libzmq: omit ZMQ=libzmq))
	deploy/package "$(VERSION)" static
	go test -count=1 -v -run 'TestStatic$$' ./cmd/juno -package $(CURDIR)/dist

bench: build setup-clients ## measure Juno and its peers, write docs/reference/BENCHMARKS.md (make bench PARTS=payments)
	go -C bench/report run -mod=mod . -only '$(PARTS)' -tigerbeetle '$(abspath $(TIGERBEETLE))' $(BENCHFLAGS)

clean: ## remove what was built
	rm -rf bin dist

setup:
	@.ci/setup

setup-cc:
	@.ci/setup cc

setup-psql:
	@.ci/setup psql

setup-clients:
	@.ci/setup clients
