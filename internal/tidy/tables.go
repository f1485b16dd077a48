package tidy

import "strings"

// Module is the path of the module that holds all rooms.
const Module = "juno"

// everything lets a package import every room: cmd/juno, and the tests of its processes.
const everything = "*"

// arrows says, for every package, which of our packages it imports. Arrows point down only. The
// table matches the tree both ways: a package without a line fails the test, and so does a line
// without a package, and an arrow that no file needs. docs/ARCHITECTURE.md says what each
// package is.
var arrows = map[string]string{
	".":                "internal/calltag internal/sha internal/syntax internal/written",
	"vfs":              "internal/owner",
	"internal/owner":   "",
	"internal/tidy":    "",
	"internal/ports":   "",
	"internal/launch":  "",
	"internal/rawconn": "",
	"internal/libzmq":  "",
	"internal/mutate":  "",
	"internal/testenv": "",
	"internal/typist":  "internal/ports",
	// Only source that internal/mutate has edited imports them, and a test.
	"internal/mutate/rules":    "",
	"internal/mutate/remember": "",
	"internal/stored":          "vfs",
	"internal/inodes":          "",
	"internal/sysfault":        "",
	"internal/health":          ". vfs",
	"internal/held":            ". vfs",
	"internal/scrub":           ". vfs",
	"internal/diagnosis":       ". client internal/cli internal/health",
	"internal/cosign": ". client datadir internal/enrol internal/keyfile internal/signing " +
		"internal/command verify vfs",
	"internal/enrol": ". datadir internal/keyfile internal/signing internal/textfile " +
		"verify vfs",
	"internal/recovery": ". verify",
	"internal/logswap":  "vfs",
	"internal/walport":  ". internal/optional wal",
	"internal/successor": "internal/walport " +
		". archive client cluster/consensus datadir embedded internal/cosign " +
		"internal/enrol internal/logswap internal/recovery internal/salvage objects snapshot " +
		"verify verify/files vfs wal",
	"internal/salvage": ". datadir internal/partname internal/redact objects snapshot verify " +
		"verify/files vfs wal internal/walport",
	"internal/caller":   ". internal/scope",
	"internal/logqueue": "",
	"internal/submit": ". datadir internal/cost internal/syntax internal/keyfile " +
		"internal/command internal/signing vfs",
	"internal/typed": ". contracts internal/command internal/journal internal/rules2 " +
		"internal/scope internal/sql/writes internal/submit internal/syntax",
	"wal":      ". vfs",
	"snapshot": ". internal/owner vfs",
	"datadir": "internal/held " +
		". internal/budget internal/owner internal/redact internal/textfile " +
		"internal/keyfile internal/interim verify wal vfs",
	"db/hopper":            ". db/hopper/hoplite internal/payment",
	"db/hopper/hoplite":    ".",
	"db/hopper/script":     ". db/hopper internal/iso4217",
	"contracts":            ". internal/rules2",
	"internal/rules2":      "",
	"internal/iso4217":     "",
	"internal/lookalike":   "",
	"internal/cost":        ". internal/syntax",
	"internal/syntax":      "",
	"internal/calltag":     "",
	"internal/textfile":    "",
	"internal/signing":     ".",
	"internal/keyfile":     ". internal/textfile vfs internal/signing",
	"internal/redact":      "",
	"internal/awstest":     "",
	"internal/spreadsheet": "",
	"internal/csvrow":      ".",
	"internal/replay":      ".",
	"internal/optional":    ".",
	"internal/query":       ". internal/scope",
	"internal/scope":       ".",
	"internal/reading":     ". internal/query internal/scope",
	"internal/journal":     ". internal/replay internal/syntax internal/scope",
	"internal/imports":     ". internal/journal",
	"internal/written":     "",
	"internal/payment":     ". internal/syntax",
	"internal/command":     ". internal/journal internal/syntax internal/written",
	"internal/effects":     ". db/hopper internal/journal internal/syntax",
	"internal/transaction": ". db/state internal/command internal/cost internal/journal " +
		"internal/lookalike internal/query internal/replay internal/sql/parse internal/sql/reach " +
		"internal/submit internal/typed internal/written",
	"internal/sql/reach": ". internal/query internal/sql/parse internal/sql/resolve " +
		"internal/sql/tree internal/sql/types",
	"db/state": ". db/hopper internal/cost internal/effects internal/iso4217 internal/journal " +
		"internal/lookalike internal/replay internal/sha internal/syntax db/state/internal/lanes " +
		"internal/command internal/payment internal/scope db/internal/decoded",
	"db/internal/decoded":     ". internal/effects internal/journal",
	"db/state/internal/lanes": "internal/cpuid",
	"internal/cpuid":          "",
	"internal/sha":            "internal/cpuid",

	"db/internal/books":      ". internal/imports internal/journal",
	"db/internal/history":    ".",
	"db/internal/references": ". internal/stored vfs",
	"db/internal/columns": ". internal/budget internal/effects internal/journal internal/stored " +
		"vfs",
	"db/internal/vector": ". db/internal/columns internal/budget internal/journal " +
		"internal/sql/emit internal/sql/numbers internal/sql/tree internal/sql/types",
	"db/sql": ". db/internal/books db/internal/columns db/internal/vector " +
		"internal/budget internal/heap internal/imports internal/journal internal/optional " +
		"internal/query internal/sql/builtin internal/sql/emit internal/sql/parse " +
		"internal/sql/pgcatalog internal/sql/resolve internal/sql/schema " +
		"internal/sql/times internal/sql/tree internal/sql/types internal/sql/writes " +
		"internal/sql/numbers internal/syntax postgres/system internal/scope",
	"internal/budget":    ".",
	"internal/heap":      "internal/budget",
	"internal/worstcase": "",
	"db/audit":           ". db/state verify",
	"verify":             ". internal/reading",
	"witness":            ". internal/redact internal/textfile verify vfs",
	"verify/files": ". datadir db db/audit db/state internal/optional vfs snapshot verify " +
		"wal",
	"db": ". db/audit db/internal/columns db/internal/compare db/internal/history " +
		"db/internal/store db/internal/views db/sql db/state internal/budget internal/effects " +
		"internal/command " +
		"internal/journal internal/optional internal/query internal/scope verify vfs " +
		"db/internal/decoded db/internal/references",
	"db/internal/store": ". db/hopper db/internal/history db/state internal/budget " +
		"db/internal/references internal/inodes internal/journal internal/owner " +
		"internal/stored vfs",
	"db/internal/views": ". db/hopper db/internal/books db/internal/columns db/internal/store " +
		"db/sql db/state internal/budget internal/cost internal/effects internal/journal " +
		"internal/imports internal/query internal/replay internal/scope internal/syntax " +
		"db/internal/decoded",
	"db/internal/compare": ". db/internal/columns db/internal/history db/internal/store " +
		"db/state vfs",
	"cluster/consensus": ". internal/cost internal/optional",
	"cluster": ". cluster/consensus internal/cost internal/sha internal/optional " +
		"cluster/internal/traffic",
	"cluster/wire":          ". internal/libzmq internal/signing internal/optional",
	"cluster/wire/wiretest": ". cluster/wire internal/ports",
	"cluster/stream":        ". cluster/wire internal/rawconn internal/optional",
	"cluster/zmq":           ". cluster/stream cluster/wire internal/libzmq internal/optional",
	"cluster/tls":           ". cluster/stream cluster/wire",
	"cluster/rpc": ". internal/budget internal/calltag internal/query " +
		"internal/reading internal/scope internal/optional",
	"client": ". cluster/rpc cluster/tls cluster/wire cluster/zmq datadir internal/submit " +
		"internal/cost internal/calltag internal/query internal/replay internal/typed verify " +
		"internal/reading internal/sql/restate internal/signing " +
		"internal/scope",
	"cluster/internal/traffic": ". cluster/consensus",
	"cluster/sim": ". cluster/consensus contracts db/hopper db/state internal/recovery verify " +
		"wal vfs cluster/internal/traffic internal/optional internal/walport",
	"shell": ". internal/csvrow internal/syntax internal/textfile internal/transaction " +
		"internal/journal internal/query internal/sql/restate internal/sql/times postgres/dialect",
	"gateway": ". internal/csvrow internal/health internal/replay internal/spreadsheet " +
		"internal/command internal/syntax " +
		"internal/journal internal/submit internal/textfile internal/transaction " +
		"internal/caller internal/query internal/typed internal/scope gateway/explorer " +
		"internal/optional",
	"gateway/explorer":  ". internal/query internal/journal internal/scope internal/sql/times",
	"feed":              ". internal/redact vfs",
	"objects":           "internal/redact vfs",
	"dataset":           ". internal/query objects verify internal/signing",
	"archive":           ". internal/partname objects snapshot",
	"internal/partname": ".",
	"internal/interim":  "vfs",
	"internal/tier":     ". internal/partname internal/query objects snapshot vfs",
	"postgres": ". postgres/catalog postgres/dialect internal/syntax internal/textfile " +
		"internal/caller internal/transaction internal/sql/builtin internal/sql/numbers " +
		"internal/sql/schema internal/query internal/sql/times internal/sql/types " +
		"internal/sql/parse internal/scope internal/typed db/sql",
	"postgres/dialect": ". postgres/system internal/sql/parse internal/sql/pgcatalog " +
		"internal/sql/jsons internal/sql/restate " +
		"internal/sql/resolve internal/sql/schema internal/query internal/sql/tree " +
		"internal/sql/types internal/sql/writes",
	"postgres/catalog": ". db/sql postgres/system internal/journal internal/sql/builtin " +
		"internal/sql/pgcatalog internal/sql/resolve internal/sql/schema internal/query " +
		"internal/sql/texts internal/sql/times internal/sql/tree internal/sql/types",
	"postgres/system":    "",
	"postgres/reference": "internal/pgserver internal/testenv", // for tests
	"internal/pgserver":  "",
	"embedded": ". cluster cluster/consensus datadir db db/audit db/hopper db/sql db/state " +
		"internal/inodes internal/interim internal/query internal/stored internal/tier " +
		"snapshot verify verify/files wal witness internal/budget internal/health " +
		"internal/replay internal/calltag internal/submit vfs internal/typed internal/reading " +
		"internal/signing internal/scope internal/logswap internal/recovery internal/optional " +
		"internal/walport internal/salvage internal/scrub internal/held internal/cost",
	"server": "internal/health " +
		". cluster cluster/consensus cluster/rpc cluster/tls cluster/wire cluster/zmq " +
		"internal/inodes " +
		"datadir embedded verify vfs witness internal/nodeport internal/optional",
	"internal/nodeport": ". cluster cluster/rpc embedded internal/optional internal/query " +
		"internal/reading internal/scope",
	"internal/socket": ". cluster/rpc",
	"internal/bookfile": ". internal/iso4217 internal/textfile internal/bookfile/bankfile " +
		"internal/bookfile/plaintext",
	"internal/bookfile/bankfile":  ".",
	"internal/bookfile/plaintext": ".",
	// Import paths of release 5d3b088.
	"remote":         ". client cluster/client datadir",
	"cluster/client": ". client cluster/rpc",
	"cluster/raft":   ". cluster/consensus",
	"internal/importer": ". internal/bookfile internal/imports internal/iso4217 " +
		"internal/journal " +
		"internal/lookalike internal/payment internal/scope internal/submit internal/syntax",
	"internal/exporter": ". internal/query",
	"internal/handover": ". internal/query internal/csvrow internal/journal internal/reading " +
		"internal/spreadsheet verify vfs",
	// The frame of the command line knows no ledger; demo and bench show and measure whole ones.
	"internal/cli": "",
	"internal/backend": ". client datadir db db/hopper db/sql db/state embedded feed gateway " +
		"internal/cosign internal/diagnosis internal/health internal/journal internal/syntax " +
		"internal/caller internal/command internal/query internal/scope " +
		"internal/cost internal/reading internal/submit postgres shell verify verify/files " +
		"internal/optional internal/salvage cluster/rpc internal/nodeport internal/socket vfs",
	"internal/serve": ". internal/caller internal/rawconn internal/submit internal/transaction " +
		"client dataset db/sql gateway internal/backend internal/cli postgres " +
		"internal/scope server",
	"internal/demo": ". client cluster/consensus cluster/rpc contracts embedded internal/cli " +
		"internal/backend internal/launch internal/ports internal/serve internal/transaction " +
		"vfs shell",
	"internal/bench": ". client datadir db/state embedded internal/cli " +
		"internal/launch internal/ports internal/stats server verify/files vfs",
	"internal/stats":       "",
	"cmd/juno":             everything,
	"internal/chaos":       everything,
	"internal/chaos/liar":  ". cluster cluster/consensus server vfs",
	"internal/bench/audit": "",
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
		"internal/sql/types internal/journal internal/syntax internal/written",

	"internal/sql/parse": ". internal/query internal/sql/types internal/syntax",

	"internal/sql/schema": ". internal/sql/types postgres/system",

	"internal/sql/resolve": "internal/sql/numbers internal/sql/texts " +
		". internal/sql/arrays internal/sql/builtin internal/sql/jsons " +
		"internal/sql/parse internal/sql/schema internal/query internal/sql/times " +
		"internal/sql/tree internal/sql/types",

	"internal/sql/emit": "internal/sql/arrays " +
		". internal/sql/tree internal/sql/types",

	"internal/sql/builtin": "internal/sql/pgcatalog " +
		"internal/sql/arrays internal/sql/jsons internal/sql/native " +
		"internal/sql/numbers internal/sql/texts internal/sql/times internal/sql/types",
	// Tests only: comparison with PostgreSQL.
	"internal/sql/oracle": everything,
	// Tests only: compatibility with releases.
	"internal/compat": everything,
	// Tests only: one table of cases for all front ends.
	"internal/conformance": everything,
	"internal/spelling":    everything,
	// Tests only: the clients of others.
	"clients/postgres": everything,
	// Tests only: the attacker of verify.
	"verify/forge": everything,
	// Tests only: the attacker of db/hopper.
	"db/hopper/soundness": everything,
}

// testArrows says what the tests of a package import besides what the package reaches through
// arrows, itself, vfs, internal/launch, internal/ports and internal/testenv.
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
	"cluster/tls":   "cluster/wire/wiretest",
	"cluster/zmq":   "cluster/wire/wiretest",
	"contracts":     "db/hopper db/hopper/script",
	"db/state":      "contracts internal/worstcase",
	"db":            "internal/worstcase internal/sysfault internal/bench/audit",
	"embedded":      "internal/worstcase internal/sysfault archive internal/awstest",
	"internal/tier": "datadir",
	"db/sql":        "internal/sql/oracle internal/worstcase",
	"dataset":       "datadir embedded internal/mutate/rules internal/stats wal",
	"archive":       "datadir embedded internal/mutate/rules verify verify/files",
	"witness":       "internal/mutate/rules",
	"objects":       "internal/awstest",
	"gateway":       "db/sql embedded",
	"postgres":      "embedded postgres/reference",
	// Its queries are those of clients, about the tables that there are.
	"postgres/catalog": "postgres/dialect postgres/reference",
	"postgres/dialect": "datadir db/sql embedded internal/worstcase postgres/reference",
	// They are tested with the whole list of signatures.
	"internal/sql/emit":    "internal/sql/builtin",
	"internal/sql/native":  "internal/sql/builtin",
	"internal/bench/audit": ". datadir embedded internal/pgserver internal/query",
	// Its remote backend reads from a real node.
	"internal/backend": "server",
	// They read and write real ledgers.
	"internal/importer":  "embedded",
	"internal/successor": "server",
	"internal/handover":  "datadir embedded",
	"internal/exporter":  "datadir embedded internal/journal internal/bookfile internal/importer",
	// Its pages are asked for as a browser does.
	"gateway/explorer": "cluster contracts datadir embedded gateway verify wal",
}

// quorums lists the rooms that may ask a membership for its quorum or its f, with the reason. All
// others ask package verify, so that the rules of evidence are written once.
var quorums = map[string]string{
	".":                 "certificates and checkpoints, whose rules package verify calls",
	"cluster/consensus": "the protocol counts votes",
	"cluster/sim":       "the oracle counts votes on its own",
	"verify":            "the rules of evidence",
	"cluster":           "says whether it hears from enough voters, which proves nothing",
	"cluster/wire":      "counts the voters that refuse a key, to look for a newer membership",
	"embedded":          "reports how many voters are needed",
	"internal/health":   "counts the voters that report progress, which proves nothing",
	"internal/backend":  "reports how many voters are needed",
	"cmd/juno":          "prints how many voters are needed",
	"db/internal/views": "shows how many voters are needed, as a setting",
	"gateway/explorer":  "shows how many voters decide",
	"shell":             "a setting of that name, which is no number",
	"verify/forge":      "the attacker knows how many voters he has",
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
	{room: "internal/signing", module: "crypto/ed25519"},
	{room: "internal/keyfile", module: "crypto/ed25519"},
	{room: "cluster/wire/wiretest", module: "crypto/ed25519"},
	{room: "internal/keyfile", module: "golang.org/x/crypto/ssh"},
	{room: ".", module: "golang.org/x/text", file: "names.go"},
	{room: "internal/lookalike", module: "golang.org/x/text"},
	{room: "internal/lookalike", module: "github.com/mtibben/confusables"},
	{room: "internal/bookfile", module: "golang.org/x/text"},
	{room: "internal/bookfile", module: "github.com/xuri/excelize/v2"},
	{room: "internal/exporter", module: "github.com/xuri/excelize/v2"},
	{room: "internal/cpuid", module: "golang.org/x/sys/cpu"},
	{room: "db/internal/store", module: "github.com/dgraph-io/badger/v4"},
	{room: "db/internal/store", module: "google.golang.org/protobuf"},
	{room: "cmd/juno", module: "github.com/KimMachineGun/automemlimit", file: "cmd/juno/memory.go"},
	{room: "snapshot", module: "go.etcd.io/bbolt"},
	{room: "snapshot", module: "github.com/klauspost/compress"},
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
	{room: "internal/heap", module: "modernc.org/sqlite"},
	{room: "internal/heap", module: "modernc.org/libc"},
	{room: "cluster/zmq", module: "github.com/pebbe/zmq4"},
	{room: "internal/libzmq", module: "github.com/pebbe/zmq4"},
	{room: "internal/libzmq", module: "golang.org/x/sys/unix"},
	{room: "internal/sysfault", module: "golang.org/x/sys/unix"},
	{room: "internal/chaos", module: "golang.org/x/sys/unix"},
	{room: "cluster/zmq", module: "golang.org/x/crypto"},
	{room: "dataset", module: "github.com/parquet-go/parquet-go"},
	{room: "objects", module: "github.com/minio/minio-go/v7"},
	{room: "objects", module: "golang.org/x/time"},
	{room: "objects", module: "github.com/aws/aws-sdk-go-v2"},
	{room: "objects", module: "github.com/aws/smithy-go"},
	{room: "objects", module: "github.com/cenkalti/backoff/v5"},
	{room: "objects", module: "github.com/johannesboyne/gofakes3"},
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
	{room: "internal/compat", module: "golang.org/x/exp/apidiff"},
	{room: "internal/compat", module: "github.com/jackc/pgx/v5"},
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

// impure is what a pure room may not import, packages below it included.
// time is not here: formatting and parsing an instant is pure, see clockFuncs.
var impure = map[string]string{
	"context":      "cancel between steps, in the room that calls",
	"crypto/rand":  "take a seed or a key as an input",
	"hash/maphash": "use a hash with a fixed key: crypto/sha256, hash/crc32",
	"log":          "return what happened; the caller logs",
	"math/rand":    "take a seed as an input and step a generator of your own",
	"net":          "return messages; the caller sends them",
	"os":           "take bytes as an input; the caller reads files",
	"runtime":      "return what happened; the caller measures",
	"sync":         "one goroutine owns the value; the caller locks",
	"syscall":      "take the value as an input",
	"unsafe":       "use encoding/binary and copies",
}

// harmless excuses packages below those of impure, with the reason.
var harmless = map[string]string{
	"net/netip": "addresses as values: it opens no socket and looks no name up",
	"sync":      "OnceValue makes a constant when it is first needed; Purity refuses the rest",
}

// clockFuncs are the functions of package time that read a clock, start one, or ask for the
// zone of the machine.
var clockFuncs = strings.Fields(
	"Now Since Until Sleep After AfterFunc Tick NewTimer NewTicker LoadLocation")

// floatFiles may mention floating point in a pure room, with the reason.
var floatFiles = map[string]string{
	"internal/sql/resolve/loose_numbers.go":  "it compares float8 values, and adds halves",
	"internal/sql/emit/expr.go":              "it copies the bits of a float8 constant",
	"internal/sql/emit/pack.go":              "it copies the bits of a float8",
	"internal/sql/emit/window.go":            "it compares and prints a frame offset",
	"internal/sql/resolve/compare.go":        "one addition, which all machines round alike",
	"internal/sql/resolve/currency_calls.go": "it compares a constant with 1 and -1",
	"postgres/dialect/spread.go":             "it writes the floats in an argument",
	"query_receipt_value.go":                 "nothing is computed with the cells of a receipt",
	"value.go":                               "a cell may come from an inexact SQL function",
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
