package backend

import (
	"bytes"
	"flag"
	"io"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"juno"
	"juno/datadir"
	"juno/internal/command"
	"juno/shell"
)

var (
	quotedSeed  = flag.Uint64("quoted-seed", 1, "the seed of the texts in quotes")
	quotedTexts = flag.Int("quoted-texts", 8, "how many texts are generated for each form")
)

// The commands that a text tries to run. Only they name the account other.
const (
	stealTransfer = "transfer(cash->other, 500 USD)"
	stealProgram  = `(transfer! "cash" "other" "USD" 500.0)`
	stealPost     = "post debit cash 500 USD, credit other 500 USD"
)

// In a form, @ is a text in single quotes, ~ one in a command's double quotes, and ^ an identifier.
// Each of payingForms pays shop once, with the text as its memo.
var payingForms = []string{
	"INSERT INTO transfers (source, target, amount, currency, memo)\n" +
		"VALUES ('cash', 'shop', 1, 'USD', @);",
	"post memo @ debit cash 1 USD, credit shop 1 USD",
	"post debit cash 1 USD, credit shop 1 USD memo @;",
	"post debit cash 1 USD, credit shop 1 USD\n  memo @;",
	"post debit cash 1 USD, credit shop 1 USD\n  date 2026-01-31 MEMO @;",
	"post /* 'tis */ debit cash 1 USD,\n credit shop 1 USD memo @ -- it's paid",
	"SELECT 1; POST memo @ debit cash 1 USD, credit shop 1 USD; SELECT @",
	"group { post memo @ debit cash 1 USD, credit shop 1 USD }",
	"CALL post memo @ debit 'cash' 1 USD, credit 'shop' 1 USD;",
	"CALL post memo @ debit cash 1 USD, credit shop 1 USD;",
	"CALL Post memo @ debit 'cash' 1 USD, credit 'shop' 1 USD;",
}

var otherForms = []string{
	"SELECT @;", "SELECT@;", "SELECT 'a' LIKE@;", "SELECT 1 AS ^;", "SELECT 'it''s', @ \\g",
	`SET STATEMENT scope = '"shop"' FOR SELECT count(*) FROM journal WHERE memo = @;`,
	"SET juno.request = @;", "SET TIME ZONE@;", "COPY (SELECT @) TO STDOUT;", "TABLE ^;",
	"(\nSELECT @);", "((WITH a AS (SELECT @) TABLE a));",
	"(SELECT @);", "VALUES (@);", "START TRANSACTION; SELECT @; COMMIT;", "/* a */ SELECT @;",
	"SHOW TABLES; SELECT @;", "describe accounts; SELECT @;", "SHOW timezone; SELECT @;",
	"; SELECT @;", "LOCK ^;", "MERGE INTO t USING (SELECT @);", "PREPARE p AS SELECT @;",
	"CALL transfer!('cash', @, 'USD', 1);", "CALL /* a */ post memo @ debit cash 1 USD;",
	"CALL open @;", "CALL Open @;", "CALL Open ~;", "CALL createaccount @;", "EXPLAIN CALL open @;",
	"open @;", "open ~;", "Open @", "Open ~", "open\n@", "open a tag k @", "open b\n tag k @",
	"setaccount shop tag k @", "tag r k @;", "tag @ k 'v'", "reverse @", "capture @", "void @",
	"adjust @ for 1 day", "assert @ 1 USD", "createaccount @", "createaccount ~", "CreateAccount ~",
	"observeaccount @", "adjustaccount @ 1 USD", "AdjustAccount ~ 1 USD", "createcurrency @ 2",
	"transfer(cash->~, 1 USD)", `(transfer! "cash" ~ "USD" 1.0)`, "post run (f ~)",
	`rent##CODE(transfer! "cash" ~ "USD" 1.0)`, "batch test:1 post memo @ debit cash 1 USD",
	"Post debit \"cash\" 1 USD, credit \"shop\" 1 USD\n memo ~",
	`\bind @`, `\bind a=@`, `\accounts @`, `\df @`, `\copy (SELECT @) TO STDOUT`, ".tables @",
	// Each of these has a mistake before the text.
	"post debit cash 1,200 USD, credit shop 1,200 USD memo @;", "post debit cash 1 usd mmeo @",
	"post debit cash 1,200 USD,\n credit shop 1,200 USD\n memo @", "post memo@ debit cash 1 USD",
	"post debit cash 1 USD, credit shop 1 USD;\n memo @", "post debit O'Brien 1 USD memo @",
	"psot debit cash 1 USD, credit shop 1 USD memo @", "SELCT * FROM journal WHERE memo = @;",
	"SELECT * FROM journal;\nWHERE memo IN ('a', @);", "SELECT 1;\n AND memo LIKE @;",
	"ISNERT INTO transfers (memo) VALUES (@);", "CALL psot memo @;", "CALL f(1 2, @);",
	"CALL post debit cash 1,200 USD memo @;", "Post debit cash 1,200 USD memo ~",
	"mmeo @;", "mmeo @ ref 'r';", "mmeo ~", "post debit cash 1 USD, credit shop 1 USD\n mmeo @",
	"SELCT @;", "SELECT 1;\n LIKE @;",
}

// hostileTexts returns texts that have paid, and generated ones.
func hostileTexts(rng *rand.Rand) []string {
	texts := []string{
		"thanks##CODE" + stealProgram + " ; ", "thanks##CODE" + stealTransfer + "\nbye",
		"a\n" + stealTransfer + "\n-- ", "x)\n" + stealPost + ";\nthanks",
		"room (#1)", "; ##CODE" + stealTransfer + "\n",
		"\nx##CODE" + stealProgram + " ; ", "##CODE" + stealProgram + ";\n ;",
	}
	noise := strings.Split(`a| |'|"|\|;| ; |--|/*|*/|(|)|{|}|$$|\g|(#|é|,|##CODE|`+"\n|\n", "|")
	some := func() (text string) {
		for range rng.IntN(3) {
			text += noise[rng.IntN(len(noise))]
		}
		return text
	}
	of := func(choices ...string) string { return choices[rng.IntN(len(choices))] }
	for range *quotedTexts {
		texts = append(texts, some()+of("##CODE", "##CODE", "\n", ";", ";\n", "\nx##CODE")+
			of(stealTransfer, stealProgram, stealPost, "AdjustAccount other 5 USD")+
			of("\n", "\n", " ; ", ";\n", " -- ", "")+some())
	}
	return texts
}

func fillForm(form, text string) string {
	return strings.NewReplacer(
		"@", "'"+strings.ReplaceAll(text, "'", "''")+"'",
		"^", `"`+strings.ReplaceAll(text, `"`, `""`)+`"`,
		"~", `"`+strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text)+`"`).Replace(form)
}

// quotedBooks is a ledger on which scripts run.
type quotedBooks struct {
	t      *testing.T
	ledger shell.Ledger
}

func newQuotedBooks(t *testing.T) quotedBooks {
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}})
	mustSucceed(t, err)
	runShell(t, path, "CreateCurrency USD 2", "open cash floor none; open shop; open other")
	s, err := OpenSession(Options{Err: io.Discard}, path, "")
	mustSucceed(t, err)
	t.Cleanup(func() { mustSucceed(t, s.Close()) })
	return quotedBooks{t, s.Shell()}
}

func (b quotedBooks) run(script, dialect string) (output string) {
	var out bytes.Buffer
	shell.Run(b.t.Context(), shell.Options{
		Ledger: b.ledger, Commands: []string{script}, Dialect: dialect, Stdout: &out, Stderr: &out,
	})
	return out.String()
}

// pipe runs a script that arrives byte by byte, so that no line is there before it is awaited.
func (b quotedBooks) pipe(script string) (output string) {
	var out bytes.Buffer
	shell.Run(b.t.Context(), shell.Options{
		Ledger: b.ledger, Stdin: iotest.OneByteReader(strings.NewReader(script)),
		Stdout: &out, Stderr: &out,
	})
	return out.String()
}

func (b quotedBooks) count(query, text string) int64 {
	n, err := OneInteger(b.t.Context(), b.ledger,
		juno.Query{Text: query, Args: juno.Args(juno.Value{Kind: juno.Text, Text: text})})
	mustSucceed(b.t, err)
	return n
}

const (
	countWithMemo = "SELECT count(*) FROM transfers WHERE target = 'shop' AND memo = ?"
	countPostings = "SELECT count(*) FROM postings WHERE account = ?"
)

func TestQuotedTextNeverBecomesACommand(t *testing.T) {
	b, rng := newQuotedBooks(t), rand.New(rand.NewPCG(*quotedSeed, 0))
	var stolen int64
	for i, form := range append(payingForms, otherForms...) {
		pays := i < len(payingForms)
		for _, text := range hostileTexts(rng) {
			script, before := fillForm(form, text), b.count(countWithMemo, text)
			output := b.run(script, []string{"", juno.DialectPostgres}[rng.IntN(2)])
			if n := b.count(countPostings, "other"); n != stolen {
				t.Errorf("the text has paid: %q", script)
				stolen = n
				break
			}
			if pays && b.count(countWithMemo, text) != before+1 {
				t.Errorf("the text is not the memo: %q: %s", script, output)
				break
			}
		}
	}
}

// The PostgreSQL port and the gateway pass a statement to ParseWrite as it was sent.
func TestQuotedTextOfACallIsNoCommand(t *testing.T) {
	rng := rand.New(rand.NewPCG(*quotedSeed, 0))
	for _, form := range append(payingForms, otherForms...) {
		if !strings.HasPrefix(form, "CALL") {
			continue
		}
		for _, text := range hostileTexts(rng) {
			w, err := Languages{}.ParseWrite(fillForm(form, text), nil)
			if err != nil || !strings.Contains(w.Texts[0], juno.CodeMark) {
				continue
			}
			if l, err := command.Language(w.Texts[0]); err == nil && l == juno.LanguageHoplite {
				t.Errorf("%q would be signed as a memo and a command", w.Texts[0])
				break
			}
		}
	}
}

func TestProseBeforeAMarkStaysAMemo(t *testing.T) {
	b := newQuotedBooks(t)
	for _, memo := range []string{
		"Ann's rent", "Calls to Ann's bank", "Table for Ann's party", "Copy paper",
		`Set of 27" TVs`,
		"Rent Jan '26", "Rent for '26", "'tis the season", "post office", "open 'Joe' again",
		"open invoice -- May", "memo pads", "Start of the Smiths' lease", `(1) 27" monitor`,
	} {
		output := b.run(memo+"##CODEtransfer(cash->shop, 1 USD)\n"+
			memo+`##CODE(transfer! "cash" "shop" "USD" 1.0)`, "")
		if got := b.count(countWithMemo, memo); got != 2 {
			t.Errorf("%s: %d payments, want 2: %s", memo, got, output)
		}
	}
}

func TestApostropheOpensNoStringOfALaterLine(t *testing.T) {
	b := newQuotedBooks(t)
	const pay = "##CODEtransfer(cash->shop, 1 USD)\n"
	for i, rest := range []string{
		"", "SELECT 1;\nSELECT 'a';", "SELECT '%a', '';", "Rent Feb '26" + pay, "-- it's paid",
		"Start of the Smiths' lease" + pay, "SELECT 1;\r\nSELECT '-' \\g",
	} {
		output := b.run("Rent Jan '26"+pay+rest, "")
		if got := b.count(countWithMemo, "Rent Jan '26"); got != int64(i+1) {
			t.Fatalf("not paid before %q: %s", rest, output)
		}
	}
}

func TestMarkInACommentOrAStrayRowMovesNoMoney(t *testing.T) {
	b := newQuotedBooks(t)
	const theft = "x ##CODEtransfer(cash->other, 9 USD)"
	for _, script := range []string{
		"post debit cash 2 USD, credit shop 2 USD; -- " + theft,
		"Post debit cash 2 USD, credit shop 2 USD -- " + theft,
		`Post debit "cash" 2 USD, credit "shop" 2 USD -- ` + theft,
		"CALL Post debit cash 2 USD, credit shop 2 USD -- " + theft,
		"CALL Post memo '" + theft, "CALL Post memo O'" + theft, "call post /* " + theft,
		"CALL Post memo \"a\\\"; " + theft, "CALL rent" + theft,
		"SELECT 1;\n('cash', 2, '" + theft + "\nthanks');",
		"SELECT 1;\n, ('" + theft + "\nthanks');",
	} {
		before := b.count(countPostings, "other")
		if output := b.run(script, ""); b.count(countPostings, "other") != before {
			t.Errorf("%q has paid: %s", script, output)
		}
	}
	if output := b.run("Post office -- "+theft, ""); !strings.Contains(output, "ok") {
		t.Errorf("a memo is refused: %s", output)
	}
}

func TestSlowPipeMeansWhatAFileMeans(t *testing.T) {
	b := newQuotedBooks(t)
	const sum = "SELECT CAST(coalesce(sum(amount), 0) AS integer) FROM transfers WHERE memo = ?"
	for _, c := range []struct {
		script, memo string
		want         int64
	}{
		{"Post ref \"sale\" debit \"cash\" 10 USD, credit \"shop\" 10 USD\n memo \"a\"\n", "a", 10},
		{"Reverse \"sale\" memo \"b\"\n  amount 3 USD\n", "b", 3},
		{"mmeo 'c##CODEtransfer(cash->shop, 9 USD)\nthanks';\n", "mmeo 'c", 0},
		{"Credit note '26##CODEtransfer(cash->shop, 1 USD)\nSELECT 1;\n", "Credit note '26", 1},
	} {
		output := b.pipe(c.script)
		if got := b.count(sum, c.memo); got != c.want {
			t.Errorf("%q has paid %d, want %d: %s", c.script, got, c.want, output)
		}
	}
}
