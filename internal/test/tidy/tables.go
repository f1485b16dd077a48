package tidy

import "strings"

// Module is the path of the module that holds all rooms.
const Module = "juno"

// everything lets a package import every room: cmd/juno, and the tests of its processes.
const everything = "*"

// arrows says, for every package, which of our packages it imports. Arrows point down only. The
// table matches the tree both ways: a package without a line fails the test, and so does a line
// without a package, and an arrow that no file needs. docs/ARCHITECTURE.md explains the
// groups.
var arrows = map[string]string{
	".": "internal/text/newer internal/command/calltag internal/sys/sha " +
		"internal/command/syntax internal/command/written internal/sys/shabatch " +
		"internal/command/outcome",
	"vfs":                   "internal/sys/owner",
	"internal/sys/owner":    "",
	"internal/test/tidy":    "",
	"internal/sys/ports":    "",
	"internal/sys/launch":   "",
	"internal/sys/rawconn":  "",
	"internal/sys/libzmq":   "",
	"internal/test/mutate":  "",
	"internal/test/testenv": "",
	"internal/test/trips":   ". internal/query/nearby",
	"internal/test/typist":  "internal/sys/ports",
	// Only source that internal/test/mutate has edited imports them, and a test.
	"internal/test/mutate/rules":    "",
	"internal/test/mutate/remember": "",
	"internal/storage/stored":       "vfs",
	"internal/sys/inodes":           "",
	"internal/test/sysfault":        "",
	"internal/health":               ". vfs",
	"internal/storage/copymark":     "vfs .",
	"internal/storage/held":         ". vfs",
	"internal/storage/scrub":        ". vfs",
	"internal/health/diagnosis":     ". client internal/cli internal/health",
	"internal/keys/cosign": ". client datadir internal/keys/enrol internal/keys/keyfile " +
		"internal/keys/signing internal/command verify vfs client/api internal/command/deal " +
		"internal/command/journal internal/command/service internal/command/typed",
	"internal/keys/enrol": ". datadir internal/keys/keyfile internal/keys/signing " +
		"internal/text/textfile verify vfs internal/recovery",
	"internal/recovery":         ". verify",
	"internal/recovery/logswap": "vfs",
	"internal/storage/walport":  ". internal/sys/optional wal vfs",
	"internal/recovery/successor": "internal/storage/walport . archive client " +
		"cluster/consensus datadir embedded internal/keys/cosign internal/keys/enrol " +
		"internal/recovery/logswap internal/recovery internal/recovery/salvage objects " +
		"snapshot verify verify/files vfs wal internal/keys/keyfile internal/storage/copymark " +
		"internal/keys/inventory internal/storage/halt",
	"internal/recovery/restore": ". archive datadir embedded internal/keys/cosign objects " +
		"vfs internal/recovery internal/recovery/salvage internal/recovery/successor snapshot " +
		"internal/storage/copymark verify verify/files internal/sys/optional " +
		"internal/keys/inventory internal/sys/tempdir internal/storage/takeover " +
		"internal/storage/lineage internal/storage/halt",
	"internal/recovery/salvage": ". datadir internal/storage/partname internal/text/redact " +
		"objects snapshot verify verify/files vfs wal internal/storage/walport internal/recovery " +
		"internal/storage/held internal/storage/headers internal/sys/optional",
	"internal/access/proxy":  "",
	"internal/access/caller": ". internal/access/scope",
	"internal/cli/logqueue":  "",
	"internal/cli/release":   "",
	"internal/command/submit": ". datadir internal/command/cost internal/command/syntax " +
		"internal/keys/keyfile internal/command internal/keys/signing vfs",
	"internal/command/typed": ". contracts internal/command internal/command/journal " +
		"internal/command/rules2 internal/access/scope internal/sql/writes " +
		"internal/command/submit internal/command/syntax internal/query",
	"wal":      ". vfs internal/sys/shabatch internal/storage/headers",
	"snapshot": ". internal/text/newer internal/sys/owner vfs internal/sys/optional",
	"datadir": "internal/storage/held . internal/sys/budget internal/sys/owner " +
		"internal/text/redact internal/text/textfile internal/keys/keyfile " +
		"internal/storage/interim verify wal vfs internal/storage/copymark internal/recovery " +
		"internal/storage/walport internal/storage/lineage",
	"db/hopper":                  ". db/hopper/hoplite internal/command/payment",
	"db/hopper/hoplite":          ".",
	"db/hopper/script":           ". db/hopper internal/command/iso4217",
	"contracts":                  ". internal/command/rules2",
	"internal/command/rules2":    "",
	"internal/command/iso4217":   "",
	"internal/command/lookalike": "",
	"internal/command/cost":      ". internal/command/syntax",
	"internal/command/syntax":    "",
	"internal/command/calltag":   "",
	"internal/text/textfile":     "",
	"internal/keys/signing":      ".",
	"internal/keys/keyfile":      ". internal/text/textfile vfs internal/keys/signing",
	"internal/text/newer":        "",
	"internal/text/redact":       "",
	"internal/test/awstest":      "",
	"internal/text/spreadsheet":  "",
	"internal/text/csvrow":       ".",
	"internal/command/replay":    ".",
	"internal/sys/optional":      ".",
	"internal/query":             ". internal/access/scope internal/command/statekey",
	"internal/command/statekey":  ".",
	"internal/access/scope":      ".",
	"internal/query/nearby":      ".",
	"internal/query/reading":     ". internal/query internal/access/scope",
	"internal/command/journal": ". internal/command/replay internal/command/syntax " +
		"internal/access/scope",
	"internal/books/imports":    ". internal/command/journal",
	"internal/books/conversion": ". internal/command/journal",
	"internal/command/written":  "",
	"internal/command/payment":  ". internal/command/syntax",
	"internal/command": ". internal/command/journal internal/command/syntax " +
		"internal/command/written",
	"internal/command/effects": ". db/hopper internal/command/journal internal/command/syntax",
	"internal/command/transaction": ". db/state internal/command internal/command/cost " +
		"internal/command/journal internal/command/lookalike internal/query " +
		"internal/command/replay internal/sql/parse internal/sql/reach internal/command/submit " +
		"internal/command/typed internal/command/written db/hopper " +
		"internal/query/nearby internal/command/statekey",
	"internal/sql/reach": ". internal/query internal/sql/parse internal/sql/resolve " +
		"internal/sql/tree internal/sql/types internal/sql/schema internal/command/statekey " +
		"internal/command/syntax",
	"db/state": ". db/hopper internal/command/cost internal/command/effects " +
		"internal/command/iso4217 internal/command/journal internal/command/lookalike " +
		"internal/command/replay internal/sys/sha internal/command/syntax db/internal/lanes " +
		"internal/command internal/command/payment internal/access/scope db/internal/decoded " +
		"internal/command/statekey db/internal/sethash internal/sys/shabatch " +
		"internal/command/deal",
	"db/internal/sethash":   "db/internal/lanes internal/sys/sha internal/sys/shabatch",
	"internal/sys/shabatch": "internal/sys/cpuid internal/sys/sha",
	"db/internal/decoded":   ". internal/command/effects internal/command/journal",
	"db/internal/lanes":     "internal/sys/cpuid",
	"internal/sys/cpuid":    "",
	"internal/sys/sha":      "internal/sys/cpuid",

	"db/internal/books": ". internal/books/imports internal/books/conversion " +
		"internal/command/journal internal/query",
	"db/internal/keysort":    "",
	"db/internal/history":    ". db/internal/keysort",
	"db/internal/references": ". db/internal/keysort internal/storage/stored vfs",
	"db/internal/columns": ". internal/sys/budget internal/command/effects " +
		"internal/command/journal internal/storage/stored vfs internal/query/eager",
	"internal/query/eager": "",
	"db/internal/vector": ". db/internal/columns internal/sys/budget internal/command/journal " +
		"internal/sql/emit internal/sql/numbers internal/sql/tree internal/sql/types " +
		"internal/query/eager",
	"db/sql": ". db/internal/books db/internal/columns db/internal/vector internal/sys/budget " +
		"internal/sql/heap internal/books/imports internal/command/journal internal/sys/optional " +
		"internal/query internal/sql/builtin internal/sql/emit internal/sql/parse " +
		"internal/sql/pgcatalog internal/sql/resolve internal/sql/schema internal/sql/times " +
		"internal/sql/tree internal/sql/types internal/sql/writes internal/sql/numbers " +
		"internal/command/syntax postgres/system internal/access/scope",
	"internal/sys/budget":     ".",
	"internal/sql/heap":       "internal/sys/budget",
	"internal/test/worstcase": "",
	"db/audit": ". db/state verify internal/sys/shabatch internal/storage/headers " +
		"internal/storage/executor",
	"verify":  ". internal/query/reading internal/known internal/command/deal",
	"witness": ". internal/text/redact internal/text/textfile verify vfs",
	"verify/files": ". datadir db db/audit db/state internal/sys/optional vfs snapshot verify " +
		"wal internal/known internal/storage/executor internal/storage/headers " +
		"internal/sys/budget internal/sys/tempdir",
	"db": ". db/audit db/internal/columns db/internal/compare db/internal/history " +
		"db/internal/store db/internal/views db/sql db/state internal/sys/budget " +
		"internal/command/effects internal/command internal/command/journal " +
		"internal/sys/optional internal/query internal/access/scope verify vfs " +
		"db/internal/decoded db/internal/references db/internal/sethash internal/sys/shabatch " +
		"db/internal/keysort internal/query/eager internal/storage/readers " +
		"internal/storage/executor internal/sys/tempdir",
	"db/internal/store": ". db/hopper db/internal/history db/state internal/sys/budget " +
		"db/internal/references internal/sys/inodes internal/command/journal internal/sys/owner " +
		"internal/storage/stored vfs db/internal/sethash db/internal/pinned",
	"db/internal/views": ". db/hopper db/internal/books db/internal/columns db/internal/store " +
		"db/sql db/state internal/sys/budget internal/command/cost internal/command/effects " +
		"internal/command/journal internal/books/imports internal/query internal/command/replay " +
		"internal/access/scope internal/command/syntax db/internal/decoded",
	"db/internal/compare": ". db/internal/columns db/internal/history db/internal/store db/state " +
		"vfs",
	"internal/command/ownbatch": ".",
	"internal/sys/tempdir":      "vfs",
	"internal/known":            ".",
	"db/internal/pinned":        "vfs",
	"internal/storage/readers":  "",
	"internal/storage/executor": ". db/state verify",
	"internal/keys/inventory": ". datadir db/state internal/keys/keyfile internal/recovery " +
		"internal/storage/walport snapshot vfs",
	"internal/storage/lineage": ". vfs",
	"internal/storage/takeover": ". internal/recovery/salvage internal/storage/copymark " +
		"internal/storage/held internal/storage/lineage internal/storage/partname objects " +
		"snapshot verify vfs internal/storage/halt",
	"internal/command/deal":    ". internal/command/calltag",
	"internal/sys/home":        "",
	"internal/text/fraction":   "",
	"internal/sys/transit":     "",
	"internal/storage/headers": ". internal/sys/shabatch",

	"cluster/consensus": ". internal/command/cost internal/sys/optional " +
		"internal/storage/headers internal/sys/transit",
	"cluster": ". cluster/consensus internal/command/cost internal/sys/sha " +
		"internal/sys/optional cluster/internal/traffic internal/command/ownbatch " +
		"internal/sys/transit internal/command/outcome",
	"cluster/wire":          ". internal/sys/libzmq internal/keys/signing internal/sys/optional",
	"cluster/wire/wiretest": ". cluster/wire internal/sys/ports",
	"cluster/stream":        ". cluster/wire internal/sys/rawconn internal/sys/optional",

	"cluster/zmq": ". cluster/stream cluster/wire internal/sys/libzmq internal/sys/optional",

	"cluster/tls": ". cluster/stream cluster/wire internal/sys/optional",
	"cluster/rpc": ". internal/sys/budget internal/command/calltag internal/query " +
		"internal/query/reading internal/access/scope internal/sys/optional " +
		"internal/command/outcome",
	"client/api":       ". internal/command/typed",
	"embedded/scratch": ". client/api datadir embedded",
	"internal/command/service": ". client/api internal/command/calltag internal/command/submit " +
		"internal/query internal/command/typed internal/keys/signing internal/command/deal " +
		"internal/command/journal",
	"client": ". cluster/rpc cluster/tls cluster/wire cluster/zmq datadir client/api " +
		"internal/command/service internal/sys/transit internal/query/nearby " +
		"internal/command/submit internal/command/cost internal/command/calltag " +
		"internal/query internal/command/replay internal/command/typed verify " +
		"internal/query/reading internal/sql/restate internal/keys/signing " +
		"internal/access/scope internal/command/outcome internal/command/verdict",
	"cluster/internal/traffic": ". cluster/consensus",
	"cluster/sim": ". cluster/consensus contracts db/hopper db/state internal/recovery verify " +
		"wal vfs cluster/internal/traffic internal/sys/optional internal/storage/walport",
	"shell": ". internal/text/csvrow internal/command/syntax internal/text/textfile " +
		"internal/command/transaction internal/command/journal internal/query " +
		"internal/sql/restate internal/sql/times postgres/dialect internal/sys/optional " +
		"internal/sql/expand internal/sql/parse internal/sql/schema internal/sql/types " +
		"internal/text/spreadsheet internal/command/typed internal/sys/home " +
		"internal/text/fraction internal/command/outcome",
	"gateway": ". internal/text/csvrow internal/health internal/command/replay " +
		"internal/text/spreadsheet internal/command internal/command/syntax " +
		"internal/command/journal internal/command/submit internal/text/textfile " +
		"internal/command/transaction internal/access/caller internal/query " +
		"internal/query/nearby internal/command/typed internal/access/scope gateway/explorer " +
		"internal/sys/optional internal/access/proxy internal/storage/lineage " +
		"internal/command/outcome",
	"gateway/explorer": ". internal/query internal/command/journal internal/access/scope " +
		"internal/sql/times internal/command/typed internal/query/nearby internal/access/proxy " +
		"internal/access/caller internal/recovery internal/text/fraction",
	"feed":    ". internal/text/redact vfs internal/storage/lineage",
	"objects": "internal/text/redact vfs",
	"dataset": ". internal/query objects verify internal/keys/signing " +
		"internal/text/newer",
	"archive": ". datadir internal/storage/partname objects snapshot internal/sys/optional " +
		"internal/storage/lineage vfs internal/storage/halt",
	"internal/storage/partname": ".",
	"internal/storage/interim":  "vfs",
	"internal/storage/tier":     ". internal/storage/partname internal/query objects snapshot vfs",
	"postgres": ". postgres/catalog postgres/dialect internal/command/syntax " +
		"internal/text/textfile internal/access/caller internal/command/transaction " +
		"internal/sql/builtin internal/sql/numbers internal/sql/schema internal/query " +
		"internal/sql/times internal/sql/types internal/sql/parse internal/access/scope " +
		"internal/command/typed db/sql internal/sql/writes internal/sys/optional " +
		"internal/command/outcome",
	"postgres/dialect": ". postgres/system internal/sql/parse internal/sql/pgcatalog " +
		"internal/sql/jsons internal/sql/restate internal/sql/resolve internal/sql/schema " +
		"internal/query internal/sql/tree internal/sql/types internal/sql/writes",
	"postgres/catalog": ". db/sql postgres/system internal/command/journal internal/sql/builtin " +
		"internal/sql/pgcatalog internal/sql/resolve internal/sql/schema internal/query " +
		"internal/sql/texts internal/sql/times internal/sql/tree internal/sql/types",
	"postgres/system":        "",
	"postgres/reference":     "internal/test/pgserver internal/test/testenv", // for tests
	"internal/test/pgserver": "",
	"embedded": ". cluster cluster/consensus datadir db db/audit db/hopper db/sql db/state " +
		"internal/sys/inodes internal/storage/interim internal/query internal/storage/stored " +
		"internal/storage/tier snapshot verify verify/files wal witness internal/sys/budget " +
		"internal/health internal/command/replay internal/command/calltag " +
		"internal/command/ownbatch internal/serve/ownnode internal/command/submit vfs " +
		"internal/command/typed internal/query/reading internal/keys/signing " +
		"internal/access/scope internal/recovery/logswap internal/recovery " +
		"internal/sys/optional internal/storage/walport internal/recovery/salvage " +
		"internal/storage/copymark archive objects client/api internal/command/service " +
		"internal/storage/scrub internal/storage/held internal/command/cost " +
		"internal/sys/tempdir internal/known internal/storage/readers " +
		"internal/storage/executor internal/storage/takeover internal/keys/keyfile " +
		"internal/command/deal internal/storage/halt",
	"server": "internal/health . cluster cluster/consensus cluster/rpc cluster/tls cluster/wire " +
		"cluster/zmq internal/sys/inodes datadir embedded verify vfs witness " +
		"internal/serve/nodeport internal/sys/optional internal/storage/takeover",
	"internal/serve/nodeport": ". cluster cluster/rpc embedded internal/sys/optional " +
		"internal/query internal/query/reading internal/access/scope internal/serve/ownnode " +
		"internal/storage/takeover",
	"internal/serve/ownnode": ". cluster db/state",
	"internal/serve/socket":  ". cluster/rpc",
	"internal/books/bookfile": ". internal/command/iso4217 internal/text/textfile " +
		"internal/books/bookfile/bankfile internal/books/bookfile/plaintext " +
		"internal/books/conversion",
	"internal/books/bookfile/bankfile":  ".",
	"internal/books/bookfile/plaintext": ".",
	// Import paths of release 5d3b088.
	"remote":         ". client cluster/client datadir",
	"cluster/client": ". client cluster/rpc",
	"cluster/raft":   ". cluster/consensus",
	"internal/books/importer": ". internal/books/bookfile internal/books/imports " +
		"internal/command/iso4217 internal/command/journal internal/command/lookalike " +
		"internal/command/payment internal/access/scope internal/command/submit " +
		"internal/command/syntax internal/query internal/command internal/text/spreadsheet " +
		"internal/text/textfile internal/query/nearby internal/books/bookfile/bankfile " +
		"internal/command/outcome",
	"internal/books/exporter": ". internal/query",
	"internal/books/handover": ". internal/query internal/text/csvrow internal/command/journal " +
		"internal/text/newer internal/books/conversion internal/query/nearby " +
		"internal/query/reading internal/text/spreadsheet verify vfs internal/known",
	// The frame of the command line knows no ledger; demo and bench show and measure whole ones.
	"internal/cli": "",
	"internal/serve/backend": ". client datadir db db/hopper db/sql db/state embedded feed " +
		"gateway internal/keys/cosign internal/health/diagnosis internal/health " +
		"internal/command/journal internal/command/syntax internal/access/caller " +
		"internal/command internal/query internal/access/scope internal/command/cost " +
		"internal/query/reading internal/command/submit postgres shell verify verify/files " +
		"internal/sys/optional internal/recovery/salvage cluster/rpc internal/serve/nodeport " +
		"internal/serve/socket vfs internal/storage/copymark cluster internal/serve/ownnode " +
		"internal/sys/transit internal/query/nearby internal/storage/readers db/audit " +
		"internal/storage/executor internal/keys/keyfile internal/command/typed " +
		"internal/storage/held internal/storage/lineage internal/storage/takeover " +
		"internal/command/outcome internal/command/verdict",
	"internal/serve": ". internal/access/caller internal/sys/rawconn internal/command/submit " +
		"internal/command/transaction client dataset db/sql gateway internal/serve/backend " +
		"internal/cli postgres internal/access/scope server internal/command/calltag " +
		"internal/sys/optional internal/access/proxy internal/command/outcome",
	"internal/demo": ". client cluster/consensus cluster/rpc embedded internal/cli " +
		"internal/serve/backend internal/sys/launch internal/sys/ports internal/serve " +
		"internal/command/transaction vfs shell",
	"internal/bench": ". client datadir db/state embedded internal/cli internal/sys/launch " +
		"internal/sys/ports internal/bench/stats server verify/files vfs",
	"internal/bench/stats":     "",
	"cmd/juno":                 everything,
	"internal/test/chart":      everything,
	"internal/test/chaos":      everything,
	"internal/test/chaos/liar": ". cluster cluster/consensus server vfs",
	"internal/bench/audit":     "",
	// The SQL front end.
	"internal/sql/restate": ". internal/sql/arrays internal/sql/parse internal/query " +
		"internal/sql/times internal/sql/types",

	"internal/sql/types": ".",

	"internal/sql/tree": ". internal/sql/types",

	"internal/sql/numbers": ". internal/sql/types",

	"internal/sql/texts": "internal/sql/regex internal/sql/types",

	"internal/sql/pgcatalog": "internal/sql/texts internal/sql/times internal/sql/types " +
		"postgres/system",

	"internal/sql/regex": "internal/sql/types",

	"internal/sql/times": "internal/sql/types",

	"internal/sql/jsons": "internal/sql/numbers internal/sql/types",

	"internal/sql/arrays": "internal/sql/types",

	"internal/sql/native": ". internal/sql/numbers internal/sql/times internal/sql/types",

	"internal/sql/writes": ". internal/command internal/sql/builtin internal/sql/numbers " +
		"internal/sql/parse internal/sql/schema internal/query internal/sql/times " +
		"internal/sql/types internal/command/journal internal/command/syntax " +
		"internal/command/written",

	"internal/sql/parse": ". internal/query internal/sql/types internal/command/syntax",

	"internal/sql/expand": ". internal/books/bookfile internal/query internal/sql/parse " +
		"internal/sql/schema internal/sys/home",

	"internal/sql/schema": ". internal/sql/types postgres/system",

	"internal/sql/resolve": "internal/sql/numbers internal/sql/texts . internal/sql/arrays " +
		"internal/sql/builtin internal/sql/jsons internal/sql/parse internal/sql/schema " +
		"internal/query internal/sql/times internal/sql/tree internal/sql/types",

	"internal/sql/emit": "internal/sql/arrays . internal/sql/tree internal/sql/types " +
		"internal/sql/times",

	"internal/sql/builtin": "internal/sql/pgcatalog internal/sql/arrays internal/sql/jsons " +
		"internal/sql/native internal/sql/numbers internal/sql/texts internal/sql/times " +
		"internal/sql/types",
	// Tests only: comparison with PostgreSQL.
	"internal/sql/oracle": everything,
	// Tests only: compatibility with releases.
	"internal/test/compat": everything,
	// Tests only: one table of cases for all front ends.
	"internal/test/conformance": everything,
	"internal/test/spelling":    everything,
	// Tests only: one script in many configurations.
	"internal/test/metamorphic": everything,
	// Tests only: the clients of others.
	"clients/postgres": everything,
	// Tests only: the attacker of verify.
	"verify/forge": everything,
	// Tests only: the attacker of db/hopper.
	"db/hopper/soundness": everything,
	"internal/storage/halt": ". internal/storage/partname cluster/consensus " +
		"internal/storage/copymark vfs wal",
	"internal/command/outcome": "",
	"internal/command/verdict": ". cluster/rpc",
}

// testArrows says what the tests of a package import besides what the package reaches through
// arrows, itself, vfs, internal/sys/launch, internal/sys/ports and internal/test/testenv.
var testArrows = map[string]string{
	"internal/sql/restate":   "datadir embedded",
	"internal/sql/texts":     "internal/sql/builtin internal/sql/oracle",
	"internal/sql/pgcatalog": "internal/sql/oracle",
	"internal/sql/arrays":    "internal/sql/builtin internal/sql/oracle",
	"internal/sql/jsons":     "internal/sql/arrays internal/sql/builtin internal/sql/oracle",

	"internal/sql/numbers": "internal/sql/builtin internal/sql/oracle",
	"internal/sql/times":   "internal/sql/builtin internal/sql/oracle",

	"client": "cluster server",
	// The nodes of a successor are tested with the real validator and the real choice of a head.
	"cluster": "db/state internal/recovery",
	// Every transport runs the same tests.
	"cluster/tls": "cluster/wire/wiretest",
	"cluster/zmq": "cluster/wire/wiretest",
	"contracts":   "db/hopper db/hopper/script",
	"db/state":    "contracts internal/test/worstcase",
	"db":          "internal/test/worstcase internal/test/sysfault internal/bench/audit",

	"embedded": "internal/test/worstcase internal/test/sysfault internal/test/awstest " +
		"internal/bench/audit",

	"internal/storage/tier": "datadir",
	"db/sql":                "internal/sql/oracle internal/test/worstcase",
	"dataset":               "datadir embedded internal/test/mutate/rules internal/bench/stats",
	"archive": "embedded internal/test/mutate/rules verify/files " +
		"internal/storage/tier internal/test/awstest",
	"witness":  "internal/test/mutate/rules",
	"objects":  "internal/test/awstest",
	"gateway":  "db/sql embedded",
	"postgres": "embedded postgres/reference",
	// Its queries are those of clients, about the tables that there are.
	"postgres/catalog": "postgres/dialect postgres/reference",
	"postgres/dialect": "datadir db/sql embedded internal/test/worstcase postgres/reference",
	// They are tested with the whole list of signatures.
	"internal/sql/emit":   "internal/sql/builtin",
	"internal/sql/native": "internal/sql/builtin",
	"internal/bench/audit": ". datadir embedded internal/test/pgserver " +
		"internal/bench/stats internal/sys/launch internal/sys/ports",
	// Its remote backend reads from a real node.
	"internal/serve/backend": "server",
	// They read and write real ledgers.
	"internal/books/importer":      "embedded internal/bench/stats internal/test/trips",
	"internal/recovery/successor":  "server",
	"internal/command/transaction": "db/sql embedded",
	"internal/books/handover":      "datadir embedded internal/test/trips",
	"internal/books/exporter": "datadir embedded internal/command/journal " +
		"internal/books/bookfile internal/books/importer",
	// Its pages are asked for as a browser does.
	"gateway/explorer": "cluster embedded gateway internal/test/trips",

	"server": "internal/test/typist",
}

// quorums lists the rooms that may ask a membership for its quorum or its f, with the reason. All
// others ask package verify, so that the rules of evidence are written once.
var quorums = map[string]string{
	".":                      "certificates and checkpoints, whose rules package verify calls",
	"cluster/consensus":      "the protocol counts votes",
	"cluster/sim":            "the oracle counts votes on its own",
	"verify":                 "the rules of evidence",
	"cluster":                "says whether it hears from enough voters, which proves nothing",
	"cluster/wire":           "counts the voters that refuse a key, to look for a newer membership",
	"embedded":               "reports how many voters are needed",
	"internal/health":        "counts the voters that report progress, which proves nothing",
	"internal/serve/backend": "reports how many voters are needed",
	"cmd/juno":               "prints how many voters are needed",
	"db/internal/views":      "shows how many voters are needed, as a setting",
	"gateway/explorer":       "shows how many voters decide",
	"shell":                  "a setting of that name, which is no number",
	"verify/forge":           "the attacker knows how many voters he has",
}

// tenancy allows a module, and all packages below it, in one room. A third-party module without
// a line is allowed nowhere; a package of the standard library with a line, nowhere else.
type tenancy struct {
	room   string
	module string
	file   string // when set, the only file of the room that may import it
}

// signatureFile is the one file of the root package that touches a signature library, so that
// one place decides what a valid signature is, on every node and in batch and single alike.
const signatureFile = "signature.go"

var tenancies = []tenancy{
	{room: ".", module: "github.com/oasisprotocol/curve25519-voi", file: signatureFile},
	{room: ".", module: "crypto/ed25519", file: signatureFile},
	// A handshake of TLS signs with a node's key, and nothing that the ledger holds.
	{room: "cluster/tls", module: "crypto/ed25519", file: "cluster/tls/identity.go"},
	// The types that crypto.Signer and the OpenSSH formats use for keys.
	{room: "internal/keys/signing", module: "crypto/ed25519"},
	{room: "internal/keys/keyfile", module: "crypto/ed25519"},
	{room: "cluster/wire/wiretest", module: "crypto/ed25519"},
	{room: "internal/keys/keyfile", module: "golang.org/x/crypto/ssh"},
	{room: ".", module: "golang.org/x/text", file: "names.go"},
	{room: "internal/command/lookalike", module: "golang.org/x/text"},
	{room: "internal/command/lookalike", module: "github.com/mtibben/confusables"},
	{room: "internal/books/bookfile", module: "golang.org/x/text"},
	{room: "internal/books/bookfile", module: "github.com/xuri/excelize/v2"},
	{room: "internal/books/exporter", module: "github.com/xuri/excelize/v2"},
	{room: "internal/sys/cpuid", module: "golang.org/x/sys/cpu"},
	{room: "db/internal/store", module: "github.com/dgraph-io/badger/v4"},
	{room: "db/internal/store", module: "google.golang.org/protobuf"},
	{room: "cmd/juno", module: "github.com/KimMachineGun/automemlimit", file: "cmd/juno/memory.go"},
	{room: "snapshot", module: "go.etcd.io/bbolt"},
	{room: "snapshot", module: "github.com/klauspost/compress"},
	{room: "cluster/stream", module: "github.com/klauspost/compress"},
	{room: "dataset", module: "github.com/klauspost/compress", file: "dataset/columns.go"},
	{room: "shell", module: "github.com/chzyer/readline"},
	{room: "shell", module: "golang.org/x/term"},
	{room: "shell", module: "golang.org/x/text", file: "shell/width.go"},
	{room: "cmd/juno", module: "golang.org/x/term", file: "cmd/juno/passphrase.go"},
	{room: "db/sql", module: "modernc.org/sqlite"},
	{room: "db/sql", module: "modernc.org/libc"},
	{room: "internal/bench/audit", module: "github.com/jackc/pgx/v5"},
	{room: "internal/bench/audit", module: "golang.org/x/sys/unix"},
	{room: "internal/sql/oracle", module: "github.com/jackc/pgx/v5"},
	{room: "internal/sql/heap", module: "modernc.org/sqlite"},
	{room: "internal/sql/heap", module: "modernc.org/libc"},
	{room: "cluster/zmq", module: "github.com/pebbe/zmq4"},
	{room: "internal/sys/libzmq", module: "github.com/pebbe/zmq4"},
	{room: "internal/sys/libzmq", module: "golang.org/x/sys/unix"},
	{room: "internal/test/sysfault", module: "golang.org/x/sys/unix"},
	{room: "internal/test/chart", module: "go.yaml.in/yaml/v3"},
	{room: "internal/test/chaos", module: "golang.org/x/sys/unix"},
	{room: "cluster/zmq", module: "golang.org/x/crypto"},
	{room: "dataset", module: "github.com/parquet-go/parquet-go"},
	{room: "objects", module: "github.com/minio/minio-go/v7"},
	{room: "objects", module: "golang.org/x/time"},
	{room: "objects", module: "github.com/aws/aws-sdk-go-v2"},
	{room: "objects", module: "github.com/aws/smithy-go"},
	{room: "objects", module: "github.com/cenkalti/backoff/v5"},
	{room: "objects", module: "github.com/johannesboyne/gofakes3"},
	{room: "archive", module: "github.com/johannesboyne/gofakes3"},
	{
		room: "internal/bench", module: "golang.org/x/sys",
		file: "internal/bench/calls_linux.go",
	},
	{room: "gateway", module: "github.com/prometheus/client_golang"},
	{room: "gateway", module: "github.com/getkin/kin-openapi"},
	{room: "gateway/explorer", module: "github.com/rogpeppe/go-internal/diff"},
	{room: "postgres", module: "github.com/jackc/pgx/v5"},
	{room: "postgres", module: "golang.org/x/text", file: "postgres/copy_encoding.go"},
	{room: "postgres", module: "github.com/xdg-go/scram"},
	{room: "verify", module: "golang.org/x/mod", file: "verify/note.go"},
	{room: "verify", module: "filippo.io/mldsa", file: "verify/note_mldsa.go"},
	{room: "witness", module: "filippo.io/mldsa"},
	{room: "witness", module: "golang.org/x/mod", file: "witness/tree.go"},
	{room: "internal/test/compat", module: "golang.org/x/exp/apidiff"},
	{room: "internal/test/compat", module: "github.com/jackc/pgx/v5"},
	{room: "internal/test/metamorphic", module: "github.com/jackc/pgx/v5"},
	{room: "feed", module: "github.com/nats-io/nats.go"},
	{room: "feed", module: "github.com/cenkalti/backoff/v5"},
	{room: "feed", module: "github.com/standard-webhooks/standard-webhooks/libraries"},
	{room: "feed", module: "github.com/nats-io/nats-server/v2"},
}

// testModules may be imported by the tests of every room.
var testModules = strings.Fields(`
	pgregory.net/rapid
	github.com/cockroachdb/datadriven
	github.com/rogpeppe/go-internal/testscript
	github.com/creack/pty
	github.com/hdevalence/ed25519consensus
	github.com/jackc/pgx/v5
	github.com/anishathalye/porcupine
	github.com/chromedp/chromedp
	github.com/chromedp/cdproto`)

// pureRooms are the packages whose results depend only on their inputs.
var pureRooms = strings.Fields(`
	. cluster/consensus db/hopper db/hopper/hoplite db/internal/books db/internal/decoded db/state
	db/internal/lanes internal/command internal/command/calltag internal/command/cost
	internal/command/deal internal/command/outcome
	internal/command/effects internal/command/iso4217 internal/command/journal
	internal/command/lookalike internal/command/payment internal/command/replay
	internal/command/statekey db/internal/sethash internal/sys/shabatch internal/storage/headers
	db/internal/keysort internal/sys/transit
	internal/command/syntax internal/command/written internal/recovery internal/sql/arrays
	internal/sql/emit internal/sql/jsons internal/sql/parse internal/sql/reach internal/sql/regex
	internal/sql/resolve internal/sql/schema internal/sys/sha internal/text/csvrow
	internal/text/newer internal/text/spreadsheet postgres/dialect postgres/system verify`)

// floatFiles may mention floating point in a pure room, with the reason.
var floatFiles = map[string]string{
	"internal/sql/resolve/clock_arguments.go": "it compares a constant with the range of times",
	"internal/sql/resolve/loose_numbers.go":   "it compares float8 values, and adds halves",
	"internal/sql/emit/expr.go":               "it copies the bits of a float8 constant",
	"internal/sql/emit/pack.go":               "it copies the bits of a float8",
	"internal/sql/emit/window.go":             "it compares and prints a frame offset",
	"internal/sql/resolve/compare.go":         "one addition, which all machines round alike",
	"internal/sql/resolve/currency_calls.go":  "it compares a constant with 1 and -1",
	"postgres/dialect/spread.go":              "it writes the floats in an argument",
	"query_receipt.go":                        "nothing is computed with the cells of a receipt",
	"value.go":                                "a cell may come from an inexact SQL function",
}

// Limits of shape.
const (
	fileLinesMax     = 600 // lines of a file; median aim is 150
	testFileLinesMax = 900 // tests are tables, and tables are long
	funcLinesMax     = 70  // lines of a function, signature and braces included; aim is 10 to 30
	columnsMax       = 100 // columns of a line; a tab counts as tabColumns
	tabColumns       = 4
)

// longFuncs excuses a function from funcLinesMax: "room/file.go Name" to the reason.
// A line here that excuses nothing fails the test.
var longFuncs = map[string]string{}
