package importer

import (
	"testing"

	"juno/internal/test/testenv"
)

// wantCardConfirmed checks that the books have the balance of cardMar, with no open item.
func (b *bench) wantCardConfirmed() {
	b.t.Helper()
	defer func(last string) { b.last = last }(b.last)
	b.wantCard("-450")
	b.want(cardMar, ofCard, "0 added…books agree]")
	b.wantCells("SELECT count(*) FROM open_items('liabilities:card', '2025-12-31')", "0")
}

func TestARecategorizedTransferKeepsAnOpeningBalance(t *testing.T) {
	b := newShop(t)
	b.want(cardMar, ofCard, "3 added")
	b.want(bankFeb, ofBank, "2 added")
	b.want(bankFeb, paysCard+"; recategorize", "from -380.00 USD to -600.00 USD…1 moved")
	b.wantCardConfirmed()
	b.want(bankFeb, ofBank+"; recategorize", "from -600.00 USD to -380.00 USD…1 moved")
	b.wantCardConfirmed()
	b.undo(b.last, "<nil>")
	b.wantCardConfirmed()

	b.do("CloseBooks 2025-03-31")
	b.want(bankFeb, ofBank+"; recategorize", "is of a closed day…keep their accounts")
	b.want(bankFeb, paysCard+"; recategorize", "0 moved")
	b.wantCard("-450")
}

func TestEarlierEntriesOfAnyOriginKeepAnOpeningBalance(t *testing.T) {
	testenv.Slow(t)
	b := newShop(t)
	b.do(`Open "liabilities:card" kind liability floor none`, `Open "equity" floor none`,
		`Post date 2025-01-01 debit "equity" 380 USD, credit "liabilities:card" 380 USD`)
	b.want(cardMar, ofCard, "2 added")
	b.want(bankFeb, paysCard, "is posted with -220.00 USD")
	b.wantCardConfirmed()

	b = newShop(t)
	b.want(cardMar, ofCard, "3 added")
	b.want("date,debit account,credit account,amount\n2025-01-05,liabilities:card,gifts,30\n",
		"create", "from -380.00 USD to -410.00 USD")
	b.wantCardConfirmed()
	journal := b.last
	b.want(header+"2025-04-03,Shop,-5,-455\n", ofCard, "books agree]")
	b.undo(b.last, "<nil>")
	b.undo(journal, "<nil>")
	b.wantCardConfirmed()

	b = withDropped(t, func(b *bench) { b.want(cardMar, ofCard, "3 added") })
	b.want(bankFeb, paysCard+"; create", "from -380.00 USD to -600.00 USD")
	b.wantCard("-450")
}

func TestAnUndoKeepsAnOpeningBalance(t *testing.T) {
	testenv.Slow(t)
	b := newShop(t)
	b.want(bankFeb, paysCard, "2 added")
	february := b.last
	b.want(cardMar, ofCard, "-600.00 USD is posted")
	card := b.last
	b.want(bankJan, paysCard, "from -600.00 USD to -800.00 USD")
	january := b.last
	b.undo(february, "from -800.00 USD to -580.00 USD")
	b.wantCardConfirmed()
	b.want(cardFeb, ofCard, "books agree]")
	b.wantCard("-450")
	b.undo(b.last, "<nil>")
	b.wantCardConfirmed()
	b.undo(january, "<nil>")
	b.wantCardConfirmed()
	b.undo(card, "<nil>")
	b.wantCard("0")

	// The transfer was the whole opening balance, so there was no opening entry.
	b = newShop(t)
	b.want(bankFeb, paysCard, "2 added")
	february = b.last
	b.want(header+"2025-03-28,Fuel,-50,170\n", ofCard+"; positive-balance credit", "1 added")
	b.undo(february, "is posted with 220.00 USD")
	b.wantCard("170")

	// The undo of the older statement brings back an entry that counts an undone transfer.
	b = newShop(t)
	b.want(bankJan, paysCard, "2 added")
	january = b.last
	b.want(cardMar, ofCard, "3 added")
	card = b.last
	b.want(cardFeb, ofCard, "books agree")
	older := b.last
	b.undo(january, "from -510.00 USD to -310.00 USD")
	b.wantCard("-450")
	b.undo(older, "from -580.00 USD to -380.00 USD")
	b.wantCardConfirmed()
	b.undo(card, "<nil>")
	b.wantCard("0")

	// The later statement opens with zero, so the undo brings back no opening entry.
	b = newShop(t)
	b.want(header+"2025-03-03,Shop,-20,-20\n2025-03-28,Fuel,-50,-70\n", ofCard, "2 added")
	b.want(header+"2025-02-03,Shop,-10,-40\n2025-02-22,Refund,40,0\n", ofCard, "books agree")
	older = b.last
	b.want(bankJan, paysCard, "from -30.00 USD to -230.00 USD")
	b.undo(older, "is posted with -200.00 USD")
	b.wantCard("-70")
}

func TestAnUndoReplacesNoOpeningEntryOfAnotherSigner(t *testing.T) {
	testenv.Slow(t)
	b := newShop(t)
	b.do(`(create-account! "liabilities:card" (any-of (client-guard "ann") (client-guard "bank")))`,
		`(create-account! "other" (any-of (client-guard "ann") (client-guard "bank")))`,
		`SetAccount "liabilities:card" floor none`, `SetAccount "other" floor none`)
	const asAnn = ofCard + "; counter-account other; as ann"
	b.want(bankFeb, paysCard, "2 added")
	bank := b.last
	b.want(cardMar, asAnn, "-600.00 USD is posted")
	b.undo(bank, "undo the imports of that account first")
	if _, err := Undo(t.Context(), signed{b, "ann"}, "ann", b.last, Options{}); err != nil {
		t.Fatal(err)
	}
	b.undo(bank, "<nil>")
	b.want(cardMar, asAnn, "3 added")
	b.wantCard("-450")
}

func TestATransferInTransitIsAnOpenItem(t *testing.T) {
	b := newShop(t)
	b.want(header+"2025-03-03,Shop,-20,-400\n", ofCard, "2 added")
	b.want(bankFeb, paysCard, "2 added…220.00 USD…may still be in transit")
	bank := b.last
	b.wantCard("-180")
	// The opening entry has never counted the transfer, even once it is overdue.
	b.want(header+"2025-03-28,Fuel,-50,-450\n", ofCard, "1 open item of 220.00 USD")
	b.undo(bank, "<nil>")
	b.wantCardConfirmed()
}
