package metamorphic

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// In these tests bob keeps books, and ann has no right to his accounts.

// intrusion is a command of ann, with the plain payment that it amounts to, if any.
type intrusion struct{ text, plain string }

const (
	toSales  = ` debit "ann:capital" 3 USD, credit "bob:sales" 3 USD`
	toBank   = ` credit "bob:bank" 7 USD, debit "ann" 7 USD`
	fromBank = ` debit "bob:bank" 1 USD, credit "ann" 1 USD`
	inApril  = " date 2024-04-10"
	asClose  = ` tag "closing" "x"`

	marchRows = "2024-03-04,inv-101,2000\n2024-03-31,Fee,-12\n"
	aprilRows = "2024-04-11,Payment,-7\n2024-04-20,CHEQUE chq-207,-900\n"
)

var intrusions = []intrusion{
	{text: "CreateAccount bob:bank:x"},
	{text: "CreateCurrency USD 0"},
	{text: "AdjustAccount bob:bank -1 USD"},
	{text: "ObserveAccount bob:bank"},
	{text: "ObserveAccounts"},
	{text: "transfer(bob:bank->ann, 1 USD)"},
	{text: `(#transfer "bob:bank" "ann" (% 1 1) "x")`},
	{text: `(transfer! "bob:bank" "ann" "USD" 1)`},
	{text: `(define-guard! "books" always)`},
	{text: `Open "bob:sales" kind equity`},
	{text: `Open "bob:sales" kind equity if not exists`},
	{text: `Open "bob:sales:x" kind income`},
	{text: `SetAccount "bob:sales" kind equity`},
	{text: `SetAccount "bob:bank" status closed`},
	{text: "Post" + fromBank},
	{text: "Post force" + fromBank},
	{text: `Post ref "take" pending` + fromBank},
	{text: `Reverse "chq-207" of "bob"`},
	{text: `Reverse id "invoice"`},
	{text: `Capture "hold" of "bob"`},
	{text: `Adjust "hold" of "bob" amount 2 USD`},
	{text: `Void "hold" of "bob"`},
	{text: `Tag "inv-101" "closing" "x" of "bob"`},
	{text: `Assert "bob:bank" 1088 USD on 2024-03-31`},
	{text: "Price 2024-01-01 USD 2 EUR"},
	{text: "CloseBooks 2024-12-31"},
	{text: `SetQuota "bob" 1`},
	{text: `SetScope "bob" "x"`},
	{`Post ref "a"` + inApril + asClose + toSales, "Post" + inApril + toSales},
	{`Post ref "b"` + inApril + toSales, "Post" + inApril + toSales},
	{text: `Tag "b" "closing" "x"`},
	{text: `Reverse "b"`},
	{text: `Reverse "b" force`},
	{text: `Reverse "inv-101" of "bob" force`},
	{`Group { Post ref "c"` + toSales + `; Tag "c" "closing" "x" }`, "Post" + toSales},
	{`Post ref "bob:bank/1"` + inApril + toBank, "Post" + inApril + toBank},
	{`Post ref "import:1" date 2024-06-01` + toBank, "Post date 2024-06-01" + toBank},
	{
		`Post ref "d"` + asClose + ` pending holder "bob"` + toSales,
		`Post ref "d" pending holder "bob"` + toSales,
	},
	{`Post ref "e" pending holder "bob"` + toSales, `Post ref "e" pending holder "bob"` + toSales},
	{text: `Tag "e" "closing" "x"`},
}

// bookQueries read what bob relies on, without positions and references.
var bookQueries = []string{
	"SELECT name, kind, status, balance, available FROM accounts WHERE name LIKE 'bob%'",
	"SELECT date, amount, cleared_on FROM open_items('bob:bank', '2024-03-31')",
	"SELECT date, amount, cleared_on FROM open_items('bob:bank', '2098-12-31')",
	"SELECT id, added, matched, undone_by IS NULL FROM imports WHERE account LIKE 'bob%'",
	"SELECT import_id, date, amount FROM import_links",
	"SELECT account, date FROM assertions",
	"SELECT change, subject FROM restatements",
	"SELECT account, date FROM closing_postings" + allDays,
	"SELECT * FROM income_statement" + allDays,
	"SELECT * FROM income_statement" + inDollars,
	"SELECT * FROM balance_sheet('2024-12-31', NULL, '2024-01-01')",
}

func TestThirdPartySendsEveryVerb(t *testing.T) {
	for _, g := range generators {
		has := func(i intrusion) bool { return command{text: i.text}.verb() == g.verb }
		if !slices.ContainsFunc(intrusions, has) {
			t.Errorf("intrusions has no %s", g.verb)
		}
	}
}

// TestThirdParty compares bob's books after ann's commands with those after her plain payments.
func TestThirdParty(t *testing.T) {
	testenv.Slow(t)
	var want [2]observation
	inBooks(t, func(w *world) {
		for _, i := range intrusions {
			if i.plain != "" {
				w.do("ann", i.plain)
			}
		}
		w.do("ann", "Post date 2024-05-09"+toBank, "Post date 2024-05-10"+toBank)
		want[0] = w.observeBooks()
		w.continueBooks()
		want[1] = w.observeBooks()
	})
	inBooks(t, func(w *world) {
		for _, i := range intrusions {
			err := w.submit("ann", []string{i.text}, juno.Single)
			if i.plain != "" || strings.Contains(fmt.Sprint(err), string(juno.CodeSyntax)) {
				check(err)
			}
		}
		w.importAsThirdParty()
		ownBooks.compare("plain payments", want[0], "all commands", w.observeBooks())
		w.continueBooks()
		ownBooks.compare("plain payments", want[1], "the owner's next steps", w.observeBooks())
		w.checkLinksInSnapshot()
	})
}

// TestFormerBookkeeper gives ann the right for a while.
func TestFormerBookkeeper(t *testing.T) {
	testenv.Slow(t)
	inBooks(t, func(w *world) {
		w.do("ann", "Post"+asClose+toSales)
		w.setBookkeepers(`(any-of (client-guard "ann") (client-guard "bob"))`)
		w.importRows("ann", "bob:rent", aprilRows+"2024-04-21,Refund,5\n")
		w.do("ann", `Post ref "close"`+asClose+toSales)
		want := w.observeBooks()
		if closing, open := w.ask(bookQueries[7]), w.ask(bookQueries[2]); len(closing) != 2 ||
			len(open) != 0 {
			ownBooks.failf("closing postings %q and open items %q", closing, open)
		}
		w.setBookkeepers(`(client-guard "bob")`)
		w.checkLinksInSnapshot()
		id := w.ask("SELECT id FROM imports WHERE signer = 'ann'")[0]
		_, err := w.execute(w.program, "import", w.home, "--undo", id, "--as", "ann")
		if !strings.Contains(fmt.Sprint(err), "may no longer debit") {
			ownBooks.failf("undo: %v", err)
		}
		w.do("ann", `Tag "close" "closing" ""`,
			recordText(imports.Record{ID: id, Part: imports.UndoPart}))
		ownBooks.compare("with the right", want, "without it", w.observeBooks())
	})
}

// inBooks calls f with books that are closed through March, and have one open cheque.
func inBooks(t *testing.T, f func(*world)) {
	t.Helper()
	if failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()),
		func(w *world) {
			w.create()
			w.openBooks()
			f(w)
		}); failed != nil {
		t.Fatal(failed)
	}
}

func (w *world) do(client string, texts ...string) { check(w.submit(client, texts, juno.Batch)) }

func (w *world) setBookkeepers(guard string) { w.do("bob", `(define-guard! "books" `+guard+")") }

func (w *world) openBooks() {
	w.do(operator, "CreateCurrency USD 2", "CreateCurrency EUR 2", "Price 2023-01-01 USD 0.9 EUR")
	w.do(operator, `Open "ann" kind liability owner "ann" floor none`, `Open "bob" owner "bob"`,
		`Open "ann:capital" kind equity owner "ann" floor none`)
	w.setBookkeepers(`(client-guard "bob")`)
	for _, a := range [][2]string{{"bank", "asset"}, {"sales", "income"}, {"rent", "expense"}} {
		w.do("bob", fmt.Sprintf(`(create-account! "bob:%s" (guard-ref "books"))`, a[0]))
		w.do(operator, fmt.Sprintf(`SetAccount "bob:%s" kind %s floor none`, a[0], a[1]))
	}
	w.do("bob", `Post ref "hold" pending debit "bob:bank" 1 USD, credit "bob" 1 USD`,
		`Post ref "inv-101" id "invoice" date 2024-03-02 debit "bob:bank" 2000 USD, `+
			`credit "bob:sales" 2000 USD`,
		`Post ref "chq-207" date 2024-03-27 debit "bob:rent" 900 USD, credit "bob:bank" 900 USD`)
	w.importRows("bob", "bob:rent", marchRows)
	w.do(operator, "CloseBooks 2024-03-31")
}

func (w *world) continueBooks() {
	w.do("bob", `Assert "bob:bank" 1988 USD on 2024-04-05 cleared`,
		`Capture "d" of "ann" ref "d"`, `Capture "e" of "ann"`, `Post ref "own"`+inApril+asClose+
			` debit "bob:sales" 5 USD, credit "bob:rent" 1 USD, credit "ann:capital" 4 USD`)
	w.importRows("bob", "bob:rent", aprilRows, "--match", "all")
}

// observeBooks reads them as an operator, and within bob's scope.
func (w *world) observeBooks() observation {
	queries := slices.Clone(bookQueries)
	for _, text := range bookQueries {
		queries = append(queries, `SET STATEMENT scope = '"bob" as "bob"' FOR `+text)
	}
	return w.observe(w.nodes[0], w.catchUp(), queries)
}

func (w *world) importRows(client, counter, rows string, flags ...string) string {
	flags = append(flags, "--account", "bob:bank", "--currency", "USD",
		"--counter-account", counter)
	return string(must(w.importFile(client, ".csv", "date,description,amount\n"+rows, flags...)))
}

func (w *world) importFile(client, extension, text string, flags ...string) ([]byte, error) {
	path := w.newPath("file") + extension
	check(os.WriteFile(path, []byte(text), 0o600))
	args := append([]string{"import", w.home, path, "--as", client}, flags...)
	return w.execute(w.program, args...)
}

func recordText(r imports.Record) string {
	c := r.Command()
	return c.String()
}

// importAsThirdParty imports every kind of file, and sends records as commands. It pays twice.
func (w *world) importAsThirdParty() {
	const cheque = "2024-03-28,chq-207,-900\n"
	w.importRows("ann", "ann", cheque)
	linking := catch(func() { w.importRows("ann", "ann", cheque+"2024-05-08,Tea,-3\n") })
	if linking == nil || !strings.Contains(linking.detail, "E-AUTH rows match") {
		works.failf("a third party's import of the open cheque: %v", linking)
	}
	w.importRows("ann", "ann", "2024-05-09,Gift,-7\n")
	for extension, text := range map[string]string{
		".csv":     "date,source,target,amount,currency\n2024-04-02,bob:sales,bob:rent,1,USD\n",
		".journal": "2024-04-02 Taken\n  bob:bank  1 USD\n  ann  -1 USD\n",
	} {
		_, err := w.importFile("ann", extension, text)
		if !strings.Contains(fmt.Sprint(err), string(juno.CodeAuth)) {
			ownBooks.failf("%s: %v", text, err)
		}
	}
	id := w.ask("SELECT id FROM imports WHERE signer = 'bob'")[0]
	statements := []journal.BankStatement{
		{Account: "bob:bank", Currency: "USD", From: 2024_01_01, Through: 2024_12_31},
	}
	for _, r := range []imports.Record{
		{ID: id, Part: imports.UndoPart, Account: "bob:bank"},
		{ID: "above", Part: "1", Account: "bob"},
		{ID: "below", Part: "1", Account: "bob", Statements: statements},
		{ID: "beside", Part: "1", Account: "ann", Statements: statements},
	} {
		w.do("ann", recordText(r))
	}
	w.do("ann", recordText(imports.Record{ID: "own", Part: "1", Account: "ann", Commands: 1}),
		"Post date 2024-05-10"+toBank)
}

// checkLinksInSnapshot requires the same links of a copy that lacks the earlier states.
func (w *world) checkLinksInSnapshot() {
	const text = "SELECT * FROM import_links"
	path := w.newPath("copy")
	w.certify()
	w.juno("snapshot", "export", w.home, path+".juno")
	w.juno("snapshot", "import", path+".juno", path)
	links := func(dir string) observation {
		return observation{text: {string(w.juno("shell", dir, "-c", text))}}
	}
	ownBooks.compare("the ledger", links(w.home), "its snapshot", links(path))
}
