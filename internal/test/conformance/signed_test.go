package conformance

import (
	"encoding/hex"
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var rewrite = flag.Bool("rewrite", false, "write testdata/signed.golden anew")

// Every spelling of a payment. In them @ becomes a name that is used once.
var (
	paymentTexts = []string{
		`transfer(a->b, 1.50 USD)`,
		`transfer( a -> b , 3%2 USD )`,
		`Post office##CODEtransfer(a->b, 1 USD)`,
		`(#transfer "a" "b" (% 1 1) "label")`,
		`(transfer! "a" "b" "USD" 1)`,
		`order 7##CODE(transfer! "a" "b" "USD" 1)`,
		`Post  memo "m" ref "@" debit "a" 1.50 USD, credit "b" 1.50 USD`,
		`Post ref "@" run (transfer! "a" "b" "USD" 1)`,
		`Group ref "@" { Do "transfer(a->b, 1 USD)"; Post debit "a" 1 USD, credit "b" 1 USD }`,
	}
	paymentStatements = []string{
		intoTransfers + `VALUES ('a', 'b', 1.50, 'USD')`,
		intoTransfers + `VALUES ('a', 'b', 1, 'USD'), ('a', 'c "d"', 2, 'USD')`,
		intoTransfers + `SELECT 'a', 'b', n, 'USD' FROM (SELECT 1 AS n UNION ALL SELECT 2) t`,
		into("memo") + `('a', 'b', 1, 'USD', '(March); rent'), ('a', 'b', 1, 'USD', 'Post office'),
			('a', 'b', 1, 'USD', '(see invoice; May)'), ('a', 'b', 1, 'USD', NULL)`,
		into("memo, reference, date") + `('a', 'b', 1.50, 'USD', 'x##CODE"', '@', '2026-01-31')`,
		into("reference") + `('a', 'b', 1, 'USD', '@'), ('a', 'c "d"', 2, 'USD', NULL)`,
		into("reference") + `('a', 'b', 1, 'USD', '@') ON CONFLICT DO NOTHING`,
		`INSERT INTO postings (account, side, amount, currency, memo, reference) VALUES
			('a', 'D', 1, 'USD', NULL, '@'), ('a', 'D', 2, 'USD', NULL, '@+'),
			('b', 'C', 1, 'USD', 'm', '@'), ('b', 'C', 2, 'USD', NULL, '@+')`,
		`INSERT INTO accounts (name) VALUES ('@'), ('@ 2')`,
		`INSERT INTO accounts (name, kind, floor, currency) VALUES ('@', 'asset', -1.50, 'USD')`,
		`CALL transfer!('a', 'b', 'USD', 1.50)`,
	}
)

func into(columns string) string {
	return "INSERT INTO transfers (source, target, amount, currency, " + columns + ") VALUES "
}

// TestSignedTexts pins what each front end signs. Hashes, the digests of references and the stored
// content of idempotency keys follow from these bytes, so a retry across an upgrade needs them.
func TestSignedTexts(t *testing.T) {
	t.Parallel()
	dir := newLedger(t)
	payInEverySpelling(t, dir)
	compareSigned(t, signedTexts(t, dir))
}

func payInEverySpelling(t *testing.T, dir string) {
	used := 0
	unique := func(text string) string {
		used++
		return strings.ReplaceAll(text, "@", fmt.Sprint("r", used))
	}
	var statements []string
	for _, text := range paymentTexts {
		if _, program, hasMemo := strings.Cut(text, juno.CodeMark); hasMemo {
			text = program // CALL takes no memo before a command.
		}
		statements = append(statements, "CALL "+text)
	}
	statements = append(statements, paymentStatements...)
	block := "BEGIN;\n" + strings.Join(paymentStatements, ";\n") + ";\nCOMMIT"

	shell := []string{"shell", dir, "-c", `Group { Open "a" floor none; Open "b"; Open "c \"d\"" }`}
	shell = append(shell, "-c", "AdjustAccount a 1000%1")
	for _, text := range slices.Concat(paymentTexts, statements, []string{numbered(block)}) {
		shell = append(shell, "-c", unique(text))
	}
	run(t, shell...)
	file := filepath.Join(t.TempDir(), "payments.csv")
	check(t, os.WriteFile(file, []byte("date,source,target,amount,currency,memo\n"+
		"2026-01-31,x,y,1.50,USD,\"a \"\"b\"\"\"\n2026-02-01,y,x,1,USD,\n"), 0o600))
	run(t, "import", dir, file, "--create")

	web, pg := testcluster.Address(t, 1), testcluster.Address(t, 1)
	stop := start(t, "gateway", "--listen", web, "--pg", pg, "--sign-as", signer, dir)
	for _, key := range []string{"", "@"} {
		post := func(path, body string) {
			response, text, err := httpFront("http://"+web).send(t.Context(), http.MethodPost, path,
				keyHeader(unique(key)), json.RawMessage(unique(body)))
			if err != nil || response.StatusCode != http.StatusOK {
				t.Fatalf("%s: %s, %v", body, text, err)
			}
		}
		for i, text := range slices.Concat(paymentTexts, statements) {
			field := map[bool]string{true: "text", false: "sql"}[i < len(paymentTexts)]
			body, _ := json.Marshal(object{field: text})
			post("/v1/commands", string(body))
		}
		const postings = `"postings":[{"account":"a","debit":"1.50","currency":"USD"},` +
			`{"account":"b","credit":"1.50","currency":"USD"}]}`
		post("/v1/journal", `{`+postings)
		post("/v1/journal", `{"reference":"@","date":"2026-01-31","tags":{"k":"v"},`+postings)
		post("/v1/journal/reversals", fmt.Sprintf(`{"reverses":"r%d","memo":"m"}`, used))
		post("/v1/accounts", `{"name":"@","floor":{"USD":"-1"}}`)
	}
	conn, err := pgconn.Connect(t.Context(), "postgresql://test@"+pg+"/juno?sslmode=disable")
	check(t, err)
	const mode = "SET juno.transactions = strict"
	for _, text := range append([]string{mode, numbered(block)}, statements...) {
		_, err := conn.Exec(t.Context(), unique(text)).ReadAll()
		check(t, err)
	}
	for _, c := range [][2]string{{"memo", "rent"}, {"reference", "@"}} {
		rows := unique(fmt.Sprintf("a,b,1.50,USD,%s\na,b,2,USD,%[1]s+\n", c[1]))
		_, err := conn.CopyFrom(t.Context(), strings.NewReader(rows), "COPY transfers "+
			"(source, target, amount, currency, "+c[0]+") FROM STDIN (FORMAT csv)")
		check(t, err)
	}
	check(t, conn.Close(t.Context()))
	stop()
}

// numbered gives each statement of a block names of its own.
func numbered(block string) string {
	statements := strings.Split(block, ";\n")
	for i := range statements {
		statements[i] = strings.ReplaceAll(statements[i], "@", fmt.Sprint("@.", i))
	}
	return strings.Join(statements, ";\n")
}

// A text with a nonce is never signed twice, so its precondition may differ between rules versions.
var nonce = regexp.MustCompile(`nonce "\w+"( expect (moves "\w+"|unchanged since \d+))?`)

// Rules version 3 has statements in place of two conditions of version 4: the postcondition of a
// text with a nonce, and the lease of an import. The digest of a reference covers neither.
var (
	postcondition = regexp.MustCompile(
		`^(Group nonce .*); Do "\(require .* saw other payments\\"\)" }$`)
	leaseStep = regexp.MustCompile(`^Group nonce "\w+" { Do "\(do \(define-guard! \\"import:`)
	leased    = regexp.MustCompile(
		`^Group { (Post .*); Do "\(define-guard! \\"import:\w+\\" always\)" }$`)
)

// signedTexts returns the language and the text of each command in the log, without its nonce.
func signedTexts(t *testing.T, dir string) (lines []string) {
	out, err := exec.CommandContext(t.Context(), testenv.Juno(t), "shell", dir, "--format", "csv",
		"-c", "SELECT payload FROM log JOIN commands USING (log_index) ORDER BY log_index",
	).Output()
	check(t, err)
	for _, row := range strings.Fields(string(out))[1:] {
		payload, err := hex.DecodeString(row)
		check(t, err)
		c, err := juno.ParseCommand(payload)
		check(t, err)
		if strings.HasPrefix(c.Text, `Group ref "import:run:`) || leaseStep.MatchString(c.Text) {
			continue // the record or the lease of an import is no payment
		}
		text := strings.ReplaceAll(nonce.ReplaceAllString(c.Text, `nonce "…"`), "\n", "⏎")
		text = leased.ReplaceAllString(postcondition.ReplaceAllString(text, "$1 }"), "$1")
		lines = append(lines, fmt.Sprint(uint8(c.Language), " ", text))
	}
	return lines
}

func compareSigned(t *testing.T, got []string) {
	const path = "testdata/signed.golden"
	if *rewrite {
		check(t, os.WriteFile(path, []byte(strings.Join(got, "\n")+"\n"), 0o644))
	}
	data, err := os.ReadFile(path)
	check(t, err)
	want := strings.Split(strings.TrimSuffix(string(data), "\n"), "\n")
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			t.Fatalf("line %d:\n got %s\nwant %s", i+1, got[i], want[i])
		}
	}
	if len(got) != len(want) {
		t.Fatalf("%d commands, want %d", len(got), len(want))
	}
}
