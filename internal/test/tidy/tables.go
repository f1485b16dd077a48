package tidy

import "strings"

// Module is the path of the module that holds all packages.
const Module = "juno"

// independent are the folders that do not import each other, nor the packages that connect them.
// Each declares the interface that it needs (docs/internals/ARCHITECTURE.md).
var (
	independent = strings.Fields("wal snapshot db cluster shell")
	connecting  = strings.Fields("internal/node embedded")
)

// crossings are the exceptions, by importing package; the name of its tests ends in _test.
var crossings = map[string]string{
	// The simulator runs the real log and the real state machine.
	"cluster/sim": "wal db/state db/hopper",
	// The nodes of a successor are tested with the real validator.
	"cluster_test": "db/state",
}

// pureImports are the other folders that one of purePackages may import.
var pureImports = strings.Fields(`
	internal/sys/cpuid internal/access/scope internal/query
	internal/command/conversion internal/command/imports internal/sql`)

// quorums lists the packages that may ask a membership for its quorum or its f, with the reason.
// All others ask package verify, so that the rules of evidence are written once.
var quorums = map[string]string{
	".":                       "certificates and checkpoints, whose rules package verify calls",
	"cluster/consensus":       "the protocol counts votes",
	"cluster/sim":             "the oracle counts votes on its own",
	"verify":                  "the rules of evidence",
	"cluster":                 "says whether it hears from enough voters, which proves nothing",
	"cluster/wire":            "counts the voters that refuse a key, to seek a newer membership",
	"internal/node":           "reports how many voters are needed",
	"internal/node/health":    "counts the voters that report progress, which proves nothing",
	"internal/serve/backend":  "reports how many voters are needed",
	"cmd/juno":                "prints how many voters are needed",
	"db/internal/views":       "shows how many voters are needed, as a setting",
	"internal/serve/explorer": "shows how many voters decide",
	"shell":                   "a setting of that name, which is no number",
	"verify/forge":            "the attacker knows how many voters he has",

	"cluster/statecheck": "counts the voters that overrule a node, which nobody is shown",
}

// tenancy allows a module, and all packages below it, in one package. A third-party module without
// a line is allowed nowhere; a package of the standard library with a line, nowhere else.
type tenancy struct {
	pkg    string
	module string
	file   string // when set, the only file of the package that may import it
}

// signatureFile is the one file of the root package that touches a signature library, so that
// one place decides what a valid signature is, on every node and in batch and single alike.
const signatureFile = "signature.go"

var tenancies = []tenancy{
	{pkg: ".", module: "github.com/oasisprotocol/curve25519-voi", file: signatureFile},
	{pkg: ".", module: "crypto/ed25519", file: signatureFile},
	// A handshake of TLS signs with a node's key, and nothing that the ledger holds.
	{pkg: "cluster/tls", module: "crypto/ed25519", file: "cluster/tls/identity.go"},
	// The types that crypto.Signer and the OpenSSH formats use for keys.
	{pkg: "internal/keys/signing", module: "crypto/ed25519"},
	{pkg: "internal/keys/keyfile", module: "crypto/ed25519"},
	{pkg: "cluster/wire/wiretest", module: "crypto/ed25519"},
	{pkg: "internal/keys/keyfile", module: "golang.org/x/crypto/ssh"},
	{pkg: ".", module: "golang.org/x/text/unicode", file: "names.go"},
	{pkg: ".", module: "golang.org/x/text/encoding", file: "receipt_values.go"},
	{pkg: ".", module: "golang.org/x/text/transform", file: "receipt_values.go"},
	{pkg: "internal/command/lookalike", module: "golang.org/x/text"},
	{pkg: "internal/command/lookalike", module: "github.com/mtibben/confusables"},
	{pkg: "internal/text/textfile", module: "golang.org/x/text"},
	{pkg: "internal/books/bookfile", module: "golang.org/x/text"},
	{pkg: "internal/books/bookfile", module: "github.com/xuri/excelize/v2"},
	{pkg: "internal/books/importer", module: "github.com/klauspost/compress"},
	{pkg: "internal/books/exporter", module: "github.com/xuri/excelize/v2"},
	{pkg: "internal/sys/cpuid", module: "golang.org/x/sys/cpu"},
	{pkg: "db/internal/store", module: "github.com/dgraph-io/badger/v4"},
	{pkg: "db/internal/store", module: "google.golang.org/protobuf"},
	{pkg: "internal/serve/service", module: "github.com/KimMachineGun/automemlimit"},
	{pkg: "snapshot", module: "go.etcd.io/bbolt"},
	{pkg: "snapshot", module: "github.com/klauspost/compress"},
	{pkg: "cluster/stream", module: "github.com/klauspost/compress"},
	{
		pkg: "internal/books/dataset", module: "github.com/klauspost/compress",
		file: "internal/books/dataset/columns.go",
	},
	{pkg: "shell", module: "github.com/chzyer/readline"},
	{pkg: "shell", module: "golang.org/x/term"},
	{pkg: "shell", module: "golang.org/x/text", file: "shell/width.go"},
	{pkg: "internal/serve/service", module: "golang.org/x/term"},
	{pkg: "db/sql", module: "modernc.org/sqlite"},
	{pkg: "db/sql", module: "modernc.org/libc"},
	{pkg: "internal/bench/audit", module: "github.com/jackc/pgx/v5"},
	{pkg: "internal/bench/audit", module: "golang.org/x/sys/unix"},
	{pkg: "internal/test/oracle", module: "github.com/jackc/pgx/v5"},
	{pkg: "internal/test/oracle", module: "modernc.org/sqlite"},
	{pkg: "internal/sql/heap", module: "modernc.org/sqlite"},
	{pkg: "internal/sql/heap", module: "modernc.org/libc"},
	{pkg: "cluster/zmq", module: "github.com/pebbe/zmq4"},
	{pkg: "internal/sys/libzmq", module: "github.com/pebbe/zmq4"},
	{pkg: "internal/sys/libzmq", module: "golang.org/x/sys/unix"},
	{pkg: "internal/serve", module: "golang.org/x/sys/unix"},
	{pkg: "internal/admin/bookroot", module: "golang.org/x/sys/unix"},
	{pkg: "internal/directory/copymark", module: "golang.org/x/sys/unix"},
	{pkg: "internal/sys/peer", module: "golang.org/x/sys/unix"},
	{pkg: "internal/sys/uptime", module: "golang.org/x/sys/unix"},
	{pkg: "internal/test/sysfault", module: "golang.org/x/sys/unix"},
	{pkg: "internal/test/chart", module: "go.yaml.in/yaml/v3"},
	{pkg: "internal/test/chaos", module: "golang.org/x/sys/unix"},
	{pkg: "cluster/zmq", module: "golang.org/x/crypto"},
	{pkg: "internal/books/dataset", module: "github.com/parquet-go/parquet-go"},
	{pkg: "internal/archive/objects", module: "github.com/minio/minio-go/v7"},
	{
		pkg: "cmd/juno", module: "github.com/minio/minio-go/v7",
		file: "cmd/juno/bucket_versions_test.go",
	},
	{pkg: "internal/archive/objects", module: "golang.org/x/time"},
	{pkg: "internal/archive/objects", module: "github.com/aws/aws-sdk-go-v2"},
	{pkg: "internal/archive/objects", module: "github.com/aws/smithy-go"},
	{pkg: "internal/archive/objects", module: "github.com/cenkalti/backoff/v5"},
	{pkg: "internal/archive/objects", module: "github.com/johannesboyne/gofakes3"},
	{pkg: "internal/archive", module: "github.com/johannesboyne/gofakes3"},
	{pkg: "cmd/juno", module: "github.com/johannesboyne/gofakes3"},
	{
		pkg: "internal/bench", module: "golang.org/x/sys",
		file: "internal/bench/calls_linux.go",
	},
	{pkg: "internal/serve/gateway", module: "github.com/prometheus/client_golang"},
	{pkg: "internal/serve/gateway", module: "github.com/getkin/kin-openapi"},
	{pkg: "internal/serve/explorer", module: "github.com/rogpeppe/go-internal/diff"},
	{pkg: "internal/serve/postgres", module: "github.com/jackc/pgx/v5"},
	{
		pkg: "internal/serve/postgres", module: "golang.org/x/text",
		file: "internal/serve/postgres/copy_encoding.go",
	},
	{pkg: "internal/serve/postgres", module: "github.com/xdg-go/scram"},
	{pkg: "verify", module: "golang.org/x/mod", file: "verify/note.go"},
	{
		pkg: "internal/node/witness", module: "golang.org/x/mod",
		file: "internal/node/witness/tree.go",
	},
	{pkg: "internal/test/compat", module: "github.com/jackc/pgx/v5"},
	{pkg: "internal/test/metamorphic", module: "github.com/jackc/pgx/v5"},
	{pkg: "internal/serve/feed", module: "github.com/nats-io/nats.go"},
	{pkg: "internal/serve/feed", module: "github.com/cenkalti/backoff/v5"},
	{
		pkg:    "internal/serve/feed",
		module: "github.com/standard-webhooks/standard-webhooks/libraries",
	},
	{pkg: "internal/serve/feed", module: "github.com/nats-io/nats-server/v2"},
}

// testModules may be imported by the tests of every package.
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

// purePackages are the packages whose results depend only on their inputs.
var purePackages = strings.Fields(`
	. cluster/consensus db/hopper db/hopper/hoplite db/internal/books db/internal/decoded db/state
	db/internal/lanes internal/command internal/command/calltag internal/command/cost
	internal/command/deal internal/command/describe internal/command/form internal/command/outcome
	db/effects internal/command/iso4217 internal/command/journal
	internal/command/lookalike internal/command/payment internal/command/replay
	internal/command/statekey db/internal/sethash internal/sys/shabatch internal/command/headers
	db/internal/keysort internal/sys/transit cluster/statecheck cluster/loss
	internal/command/syntax internal/command/written internal/directory/recovery internal/sql/arrays
	internal/sql/jsons internal/sql/parse internal/sql/reach internal/sql/regex
	internal/sql/resolve internal/sql/schema internal/sys/sha internal/query/csvrow
	internal/text/newer internal/text/spreadsheet internal/sql/dialect internal/sql/pgsystem
	verify`)

// floatFiles may mention floating point in a pure package, with the reason.
var floatFiles = map[string]string{
	"internal/sql/resolve/clock_arguments.go": "it compares a constant with the range of times",
	"internal/sql/resolve/loose_numbers.go":   "it compares float8 values, and adds halves",
	"internal/sql/resolve/compare.go":         "one addition, which all machines round alike",
	"internal/sql/resolve/currency_calls.go":  "it compares a constant with 1 and -1",
	"internal/sql/dialect/spread.go":          "it writes the floats in an argument",
	"query_receipt.go":                        "nothing is computed with the cells of a receipt",
	"value.go":                                "a cell may come from an inexact SQL function",
}

// Limits of shape.
const (
	fileLinesMax     = 600 // code lines of a file; median aim is 150
	testFileLinesMax = 900 // tests are tables, and tables are long
	funcLinesMax     = 70  // code lines of a function, with signature and braces; aim is 10 to 30
	columnsMax       = 100 // columns of a line; a tab counts as tabColumns
	tabColumns       = 4
)

// longFuncs exempts functions from funcLinesMax. It maps "package/file.go Name" to the reason. An
// entry that exempts no function fails the test.
var longFuncs = map[string]string{}
