package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

func (b *bench) undo(id, want string) {
	b.t.Helper()
	u, err := Undo(b.t.Context(), signed{b, "bank"}, "bank", id, Options{})
	got := fmt.Sprintf("%d reversed, %d unlinked; %v %v", u.Reversed, u.Unlinked, u.Notes, err)
	if !strings.Contains(got, want) {
		b.t.Errorf("undo %s: %s, want %s", id, got, want)
	}
}

func TestAnotherReadingIsUndoneFirst(t *testing.T) {
	testenv.Slow(t)
	for _, c := range [][4]string{
		{"Date,ID,Amount\n03/04/2025,T1,-40\n", "date-order mdy", "date-order dmy", "2025-04-03"},
		{"Date,Amount\n03/04/2025,-40\n", "date-order mdy", "date-order dmy", "2025-04-03"},
		{"Date,Amount\n2025-04-03,40\n", "", "negate", "2025-04-03"},
		{"Date,Amount\n2025-04-03,40\n", "", "unmarked out", "2025-04-03"},
		{"Date,Amount\n2025-04-03,-40.000\n", "decimal ,", "decimal .", "2025-04-03"},
		{"Date,Amount\n2025-04-03,-40\n", "currency EUR", "", "2025-04-03"},
		{
			"Date,Amount,Balance\n03/04/2025,-50,-40\n", "date-order mdy",
			"date-order dmy", "2025-04-03",
		},
	} {
		b := newShop(t)
		b.want(c[0], ofBank+"; "+c[1], " added, 0 known")
		id := b.last
		b.want(c[0], ofBank+"; "+c[2], "juno import DIR --undo "+id)
		for range 3 {
			b.undo(id, "unlinked; [] <nil>")
			b.undo(id, "was undone before")
			b.wantCells("SELECT count(*) FROM balances('2025-03-31')", "0")
			b.wantBooks("")
			b.want(c[0], ofBank+"; "+c[2], " added, 0 known")
			id = b.last
			b.want(c[0], ofBank+"; "+c[2], "0 added")
			b.wantBooks("bank -40 suspense 40")
		}
		b.wantCells("SELECT DISTINCT date FROM journal WHERE reverses IS NULL AND "+
			"reversed_by IS NULL", c[3])
		b.wantCells("SELECT count(*), count(undone_by), count(DISTINCT digest) FROM imports",
			"4 3 1")
	}
}

func TestAReversedEntryIsRepostedOnRequest(t *testing.T) {
	for _, file := range []string{
		march("02,Tea,-2;02,Tea,-2"), "Date,ID,Amount\n2025-03-02,a,-2\n2025-03-02,b,-2\n",
	} {
		b := newShop(t)
		b.want(file, ofBank, "2 added")
		first := b.cells("SELECT reference FROM journal LIMIT 1")
		b.do(fmt.Sprintf("Reverse %q date 2025-03-02", first))
		b.want(file, ofBank, "0 added, 2 known…was reversed…--repost")
		b.want(file, ofBank+"; repost", "1 added, 1 known…posted again")
		b.want(file, ofBank+"; repost", "0 added, 2 known")
		b.want(file, ofBank, "0 added, 2 known")
		b.wantBooks("bank -4 suspense 4")
	}
}

func TestARefundedPaymentIsNotMadeAgain(t *testing.T) {
	b, file := newWallets(t), list("payment_id", "5,p 6,q")
	b.want(file, "", "2 added")
	id := b.last
	b.do(`Reverse "p"`)
	b.want(file, "", "0 added, 2 known")
	b.undo(id, "1 reversed")
	b.want(file, "", "E-ID…an undone import keeps its ids…rename the column to id")
	file = strings.Replace(file, "payment_id", "id", 1)
	b.want(file, "", "2 added")
	b.want(file, "", "0 added")
	b.wantCells(received, "11")
}

func TestUndoRemovesLinks(t *testing.T) {
	const tags = `SELECT "key", value FROM journal_tags`
	b, file := newShop(t), march("02,inv-1,50;03,To savings,-30")
	b.do(booked(`ref "inv-1"`, "03-01", 50))
	b.want(file, ofBank+"; match savings -> assets:savings", "1 added…1 matched")
	id := b.last
	b.wantCells(tags, "cleared assets:bank "+id)
	b.wantCells("SELECT account, signer, added, matched, known FROM imports",
		"assets:bank bank 1 1 0")
	b.wantCells("SELECT date, amount, reference, entry_date FROM import_links",
		"2025-03-02 50 inv-1 2025-03-01")
	b.want(march("03,From,30"), ofSavings, "1 matched")
	b.undo("nothing", "no import")
	if _, err := Undo(t.Context(), signed{b, "ann"}, "ann", id, Options{}); err == nil ||
		!strings.Contains(err.Error(), "--as bank") {
		t.Error(err)
	}
	b.undo(id, "1 reversed, 1 unlinked; [rows of")
	b.wantCells(tags+" WHERE value = '"+id+"'", "")
	b.wantCells("SELECT date FROM journal WHERE reverses IS NOT NULL", "2025-03-03")
	b.want(march("06,inv-1,50"), ofBank, "1 matched")
}

func TestUndoWhoseOutcomeWasLost(t *testing.T) {
	b := newShop(t)
	b.want(march("02,Tea,-2"), ofBank, "1 added")
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.send = nil
		outcomes := submit(texts)
		outcomes[0].Err = juno.ErrUnknown
		return outcomes
	}
	b.undo(b.last, "1 reversed, 0 unlinked; [] <nil>")
	b.wantBooks("")
}

func TestRecategorize(t *testing.T) {
	const moving = ofBank + "; recategorize; "
	b, file := newShop(t), march("02,Current interest,1;03,Rent,-119")
	b.want(file, ofBank+"; match rent -> rent", "2 added")
	first := b.last
	b.want(file, moving+`match \brent -> rent`, "0 added, 2 known…line 2 is moved back…1 moved")
	b.want(file, moving+`match \brent -> rent`, "0 moved")
	b.wantBooks("bank -118 rent 119 suspense -1")
	b.want(file, moving+"when out -> vat = 19/119, rent; when in -> sales", "2 moved")
	b.wantBooks("bank -118 rent 100 sales -1 vat 19")
	b.undo(b.last, "2 reversed")
	b.wantBooks("bank -118 rent 119 suspense -1")
	b.want(file, moving+"match rent -> rent", "1 moved")
	b.wantBooks("bank -118 rent 118")
	b.undo(first, "4 reversed")
	b.wantBooks("")
}

func TestALimitedClientMatchesAndUndoes(t *testing.T) {
	b := newShop(t)
	b.do(`SetScope "ann" "ann"`)
	for _, name := range []string{`"ann:bank"`, `"ann:other"`} {
		b.do(`(create-account! `+name+` (any-of (client-guard "ann") (client-guard "bank")))`,
			`SetAccount `+name+` floor none`)
	}
	b.do(`Post ref "p" date 2025-03-01 debit "ann:bank" 5 USD, credit "sales" 5 USD`)
	b.want(march("02,Secret,1"), ofBank, "1 added")
	ann, _ := b.Client("ann")
	ctx, err := b.AsReader(t.Context(), ann.KeyID())
	if err != nil {
		t.Fatal(err)
	}
	file, o := b.read(march("02,A,5,5;03,B,-2,3"),
		"account ann:bank; counter-account ann:other")
	defer file.Close()
	for range 2 {
		plan, err := Check(ctx, signed{b, "ann"}, file, "ann", o, nil)
		if err != nil {
			t.Fatal(err)
		}
		r, err := plan.Apply(ctx, nil)
		if err != nil || r.Added != 1 || plan.Matched != 1 {
			t.Fatalf("%+v, %d matched, %v", r, plan.Matched, err)
		}
		b.want(march("02,A,5;03,B,-2"), "account ann:bank; counter-account ann:other",
			"0 added, 2 known")
		u, err := Undo(ctx, signed{b, "ann"}, "ann", r.IDs[0], Options{})
		if err != nil || u.Reversed != 1 || u.Unlinked != 1 {
			t.Fatalf("%+v, %v", u, err)
		}
	}
	seen := &books{ctx: ctx, ledger: signed{b, "ann"}, client: "ann"}
	if err := seen.load(importing); err != nil || len(seen.runs) != 2 {
		t.Errorf("ann sees %d imports, %v", len(seen.runs), err)
	}
}

func TestUndoNamesAnOverlappingFile(t *testing.T) {
	b := newShop(t)
	b.want(march("02,Tea,-2;10,Rent,-9"), ofBank, "2 added")
	id := b.last
	b.want(march("10,Rent,-9;20,Pay,5"), ofBank, "1 added, 1 known")
	b.want(march("10,Rent,-9;20,Pay,5;21,Bus,-1"), ofBank, "1 added, 2 known")
	b.name = "later.csv"
	b.want(march("20,Pay,5;21,Bus,-1;22,Tea,-3"), ofBank, "1 added, 2 known")
	u, err := Undo(t.Context(), signed{b, "bank"}, "bank", id, Options{})
	if len(u.Notes) != 1 || !strings.Contains(u.Notes[0], "may have had some of the reversed") {
		t.Errorf("the undo gives %q, %v; want one note about the overlapping file", u.Notes, err)
	}
}

func TestAMoveIsReversedWithItsRow(t *testing.T) {
	const file, rule = "Date,ID,Memo,Amount\n2025-03-02,T7,Shop,-20\n", "; match shop -> sales"
	b := newShop(t)
	b.want(file, ofBank, "1 added")
	b.want(file, ofBank+rule+"; recategorize", "1 moved")
	b.do(`Reverse "assets:bank/T7" date 2025-03-02`)
	_, command, _ := strings.Cut(b.run(file, ofBank+rule+"; repost"), "first run ")
	b.do(command)
	b.want(file, ofBank+rule+"; repost", "1 added")
	b.wantBooks("bank -20 sales 20")
}

func TestAJournalEntryWithAnotherAccountIsReported(t *testing.T) {
	const entry = "2025-03-0%d Shop\n  %s  20.00 USD\n  assets:bank\n"
	b := newShop(t)
	b.want(fmt.Sprintf(entry, 1, "sales"), "", "1 added")
	b.want(fmt.Sprintf(entry+entry, 1, "sales", 1, "suspense"), "", "1 added, 1 known")
	b.want(march("02,Shop,-20"), ofBank+"; match none", "1 added")
	b.want(fmt.Sprintf(entry, 1, "assets:savings"), "", "line 1 may be entry")
	b.want(fmt.Sprintf(entry, 2, "sales"), "", "line 1 may be entry")
}

func TestMovesAreUndoneNewestFirst(t *testing.T) {
	file := march("02,Shop,-20")
	b := newShop(t)
	b.want(file, ofBank, "1 added")
	b.want(file, ofBank+"; recategorize; match shop -> sales", "1 moved")
	first := b.last
	b.want(file, ofBank+"; recategorize; match shop -> assets:savings", "1 moved")
	b.undo(first, "import "+b.last+" has recategorized its rows again")
	b.undo(b.last, "1 reversed")
	b.undo(first, "1 reversed")
	b.wantBooks("bank -20 suspense 20")
}

func (b *bench) addOperator(name string) {
	bank, err := b.Client("bank")
	if err == nil {
		_, err = bank.Register(b.t.Context(), name, juno.RoleOperator)
	}
	if err != nil {
		b.t.Fatal(err)
	}
}

// Eve may credit suspense but not debit it, so she could not undo her move.
func TestAnUndoReversesTheMovesOfAnotherSigner(t *testing.T) {
	b, file := newShop(t), "Date,ID,Text,Amount\n2025-03-02,T,Shop,-20\n"
	b.addOperator("eve")
	b.do(`Open "evecosts" owner "eve" floor none`)
	b.want(file, ofBank, "1 added")
	rows := b.last
	b.want(file, ofBank+"; recategorize; match shop -> evecosts; as eve", "1 moved")
	b.undo(rows, "2 reversed")
	b.wantBooks("")
	b.want(file, ofBank, "1 added")
	b.wantBooks("bank -20 suspense 20")
}

// The undo of the rows would leave such a move standing.
func TestAThirdPartyCannotRecategorize(t *testing.T) {
	b, file := newShop(t), "Date,ID,Text,Amount\n2025-03-02,T,Shop,-20\n"
	b.do(`Open "anncosts" owner "ann" floor none`)
	b.want(file, ofBank, "1 added")
	rows := b.last
	const moving = ofBank + "; recategorize; match shop -> anncosts"
	b.want(file, moving+"; as ann", "E-AUTH rows would be recategorized, but ann may not debit")
	b.wantBooks("bank -20 suspense 20")
	b.undo(rows, "1 reversed")
	b.wantBooks("")
}

func TestARowThatWasMovedByHandIsNotMovedAgain(t *testing.T) {
	const byHand = `Post ref "%s" date 2025-03-09 debit "suspense" 20 USD, credit "sales" 20 USD`
	b, file := newShop(t), march("02,Ann,20;03,Bob,20")
	b.want(file, ofBank, "2 added")
	b.do(fmt.Sprintf(byHand, "a"), fmt.Sprintf(byHand, "b"), `Reverse "b" date 2025-03-09`)
	const moving = ofBank + "; recategorize; when in -> sales"
	b.want(file, moving, "line 2 is not moved…1 moved")
	b.want(file, moving, "0 moved")
	b.wantBooks("bank 40 sales -40")
}

func TestAJournalEntryWithAnotherAmountIsReported(t *testing.T) {
	const entry = "2025-03-01 %s\n  sales  %d.00 USD\n  assets:bank\n"
	b := newShop(t)
	b.want(fmt.Sprintf(entry, "Rent", 400), "", "1 added")
	b.want(fmt.Sprintf(entry, "Rent", 410), "", "line 1 may be entry")
	b.want(fmt.Sprintf(entry, "Tea", 3), "", "1 added")
}

func TestACorrectionOfSeveralRowsIsReported(t *testing.T) {
	b, file := newShop(t), march("02,Ann,10;03,Bob,15")
	b.want(file, ofBank, "2 added")
	id := b.last
	b.do(`Post date 2025-03-31 debit "suspense" 25 USD, credit "sales" 25 USD`)
	b.want(file, ofBank+"; recategorize; when in -> sales", "by hand after some of these rows")
	b.undo(id, "by hand after some of these rows")
}

func TestASlowTransferIsNotRecategorizedTwice(t *testing.T) {
	b, file := newShop(t), march("02,To savings,-500")
	b.want(file, ofBank, "1 added")
	b.want(march("10,From checking,500"), ofSavings, "1 added")
	b.want(file, ofBank+"; recategorize; match savings -> assets:savings", "0 moved")
	b.wantBooks("bank -500 savings 500")
}

func TestAnUndoLeavesAClosedPeriodAlone(t *testing.T) {
	for _, rows := range []string{"02,Tea,-2", "02,inv-1,50"} {
		b := newShop(t)
		b.do(booked(`ref "inv-1"`, "03-01", 50))
		b.want(march(rows), ofBank, " added")
		b.do("CloseBooks 2025-03-31")
		_, err := Undo(t.Context(), signed{b, "bank"}, "bank", b.last, Options{})
		if err == nil || !strings.Contains(err.Error(), "E-PERIOD") {
			t.Errorf("%s: %v", rows, err)
		}
		b.wantCells("SELECT count(undone_by) FROM imports", "0")
	}
}
