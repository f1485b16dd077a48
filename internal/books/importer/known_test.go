package importer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

func newWallets(t *testing.T) *bench {
	b := newBench(t)
	b.do("CreateCurrency USD 2", "CreateAccount a", "CreateAccount b", "AdjustAccount a 99999 USD")
	return b
}

// list returns payments from a to b on one day. A row has an amount and the cells of some columns.
func list(columns, rows string) string {
	text := "date,source,target,amount," + columns + "\n"
	for row := range strings.FieldsSeq(rows) {
		text += "2026-01-09,a,b," + row + "\n"
	}
	return text
}

// pay returns the command of such a payment, as an INSERT writes it.
func pay(header string, amount int) string {
	return fmt.Sprintf(`Post %s date 2026-01-09 debit "a" %d USD, credit "b" %[2]d USD`, header,
		amount)
}

const received = "SELECT balance FROM accounts WHERE name = 'b'"

func TestRowIsKnownUnderEveryIdentity(t *testing.T) {
	testenv.Slow(t)
	// A step is the columns, the rows and the outcome of an import, or else a command.
	type step [3]string
	for name, steps := range map[string][]step{
		"ids begin to count from 1": {
			{"id", "11,2 12,3", "2 added"}, {"id", "10,1 11,2 12,3", "1 added, 2 known, 0 changed"},
		},
		"ids count, do not, and count again": {
			{"id", "1,1 2,2 3,3", "3 added"},
			{"id", "2,2 3,3 4,4", "1 added, 2 known, 0 changed"},
			{"id", "1,1 2,2 3,3 4,4", "0 added, 4 known, 0 changed"},
		},
		"rows are numbered anew": {
			{"id", "5,1 6,2", "2 added"},
			{"id", "6,1 7,2", "1 added, 1 known, 0 changed"},
			{"memo", "5, 6, 7,", "0 added, 3 known, 0 changed"},
		},
		"equal rows have ids": {
			{"id", "5,2 5,3", "2 added"},
			{"id", "5,1 5,2 5,3 5,4", "2 added, 2 known"},
			{"id", "5,4", "0 added, 1 known"},
			{"id", "5,1 5,2 5,3 5,4 5,5", "1 added, 4 known"},
		},
		"an equal row has another number": {
			{"id", "5,1", "1 added"},
			{"id", "5,2", "line 2…E-REFERENCE…remove the row"},
			{"id", "5,1 5,2", "1 added, 1 known"},
			{"id", "5,2", "0 added, 1 known"},
		},
		"an equal row has another reference": {
			{"reference", "5,70 6,70", "2 added"},
			{"reference", "5,71 7,71", "2 added"},
			{"reference", "5,71", "0 added, 1 known"},
			{"reference", "5,72", "1 added"},
		},
		"other references repeat": {
			{pay(`ref "inv1"`, 50)},
			{"reference", "50,inv1 1,inv2 2,inv2", "2 added, 1 known"},
			{"reference,memo", "50,inv1,revised 3,inv3, 4,inv3,", "2 added, 1 known, 1 changed"},
		},
		"one entry is one row": {
			{pay(`ref "inv"`, 5)},
			{"reference", "6,inv 5,inv 5,inv", "line 3 has the same reference and content"},
			{"reference", "6,inv 5,inv", "1 added, 1 known"},
		},
		"the rows of an id change places": {
			{"id", "1,x", "1 added"},
			{"id", "2,x 1,x", "1 added, 1 known"},
			{"id", "3,x 2,x 1,x", "1 added, 2 known"},
			{"reference", "3,x 2,x", "0 added, 2 known"},
			{"id", "4,x", "E-REFERENCE"},
		},
		"a column is added": {
			{"memo", "1,", "1 added"},
			{"reference", "2,r 3,s", "2 added"},
			{"reference", "4,t 5,t", "2 added"},
			{"id,reference", "1,k, 2,l,r 4,m,t 2,n,r", "1 added, 3 known"},
		},
		"payment ids": {
			{pay(`id "p"`, 100)},
			{"payment_id", "100,p", "0 added, 1 known"},
			{"id,payment_id", "100,k,p 100,l,q", "1 added, 1 known"},
			{"payment_id", "1,new 101,p", "line 3, column 5…E-ID"},
			{"id", "100,p", "1 added"},
		},
		"a payment id that is a reference": {
			{"payment_id", "1,p", "1 added"}, {"payment_id", "1,p 1,q", "1 added, 1 known"},
		},
		"a payment with an id and a reference is one row": {
			{pay(`id "p" ref "r"`, 5)}, {"payment_id,reference", "5,q,r 5,p,r", "1 added, 1 known"},
		},
		"a statement with several payments": {
			{`Post id "p" date 2026-01-09 debit "a" 1 USD, credit "b" 1 USD, ` +
				`debit "a" 3 USD, credit "a" 3 USD`},
			{"CreateAccount c"},
			{`Post id "q" ref "r" date 2026-01-09 debit "a" 5 USD, credit "b" 2 USD, ` +
				`credit "c" 3 USD`},
			{"payment_id", "1,p 2,q", "0 added, 2 known"},
		},
		"rows that share a payment id": {
			{"payment_id", "1,p 2,p", "line 2 has this payment id too"},
			{"id", "1,p 2,p", "2 added"},
			{"payment_id", "1,p 2,p", "0 added, 2 known"},
			{"payment_id", "4,p#99", "1 added"},
			{"payment_id", "5,p", "E-REFERENCE"},
			{"payment_id,memo", "1,p,revised", "0 added, 1 known, 1 changed"},
		},
		"files that share a payment id": {
			{"id,payment_id", "1,k,p", "1 added"},
			{"id,payment_id", "2,l,p", "1 added"},
			{"payment_id", "3,1 4,2", "2 added"},
			{"payment_id", "5,1 6,2", "line 2…E-REFERENCE"},
		},
		"a payment id that no import gave": {
			{pay(`id "p" ref "r"`, 5)}, {"payment_id", "6,p", "E-ID"},
		},
		"a release has ignored the payment id beside an id": {
			{pay(`ref "k"`, 5)}, {"payment_id", "6,q 5,p", "2 added…line 3…with another id"},
		},
		"a row without an id is corrected": {
			{"memo", "5,tram", "1 added"},
			{"memo", "6,tram", "line 2 may be entry"},
			{"memo", "5,bus", "line 2 may be entry"},
			{"memo", "7,taxi", "1 added, 0 known, 0 changed; ;"},
		},
		"the id column is removed": {
			{"id,memo", "5,k,tram 5,l,tram 6,m,bus", "3 added"},
			{"memo", "5,tram 5,tram 6,bus", "0 added, 3 known, 0 changed"},
			{"memo,note", "6,bus,late", "0 added, 1 known, 1 changed"},
			{"memo", "5,tram 5,tram 5,tram 6,bus 6,taxi 7,bus", "3 added, 3 known"},
			{"id,memo", "5,k,tram 5,l,tram 5,n,tram", "0 added, 3 known"},
		},
		"the notes are removed with the ids": {
			{"id,memo,note", "5,k,tram,late", "1 added"}, {"memo", "5,tram", "0 added, 1 known"},
		},
		"references that repeat are removed": {
			{"reference", "5,r 6,r", "2 added"}, {"memo", "5, 6, 6,", "1 added, 2 known"},
		},
		"another row has the id of the equal entry": {
			{"id,note", "5,k,", "1 added"},
			{"id,note", "5,, 5,k,revised", "1 added, 1 known, 1 changed"},
			{"id", "5,k#2", "0 added, 1 known"},
		},
		"numbers replace the ids": {
			{"id", "5,k 6,70", "2 added"},
			{"id", "5,1 7,2", "1 added, 1 known"},
			{"id", "6,1", "line 2…E-REFERENCE…remove the row"},
		},
		"the entries of an id have a gap": {
			{pay(`ref "x"`, 1)}, {pay(`ref "x#9"`, 9)}, {"id", "9,x", "0 added, 1 known"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newWallets(t)
			for _, s := range steps {
				if s[1] == "" {
					b.do(s[0])
					continue
				}
				b.want(list(s[0], s[1]), "", s[2])
				if strings.Contains(s[2], "added") {
					b.want(list(s[0], s[1]), "", "0 added")
				}
			}
		})
	}
}

func TestPaymentIDsAreStored(t *testing.T) {
	b := newWallets(t)
	b.want(list("payment_id", "1,p 3,7.0 4,q#2 5,q 6,"), "", "5 added")
	b.wantCells("SELECT payment_id || '=' || reference FROM transfers "+
		"WHERE payment_id <> transfer_id AND amount IN (1, 2, 3, 4, 6)", "p=p")
	for _, id := range []string{"p", "q"} {
		again := b.submit("bank", []string{pay(`id "`+id+`"`, 1)}, juno.Batch)
		if again[0].Result.Code != juno.CodeID {
			t.Errorf("%s: %+v", id, again[0])
		}
	}
}

func TestStatementsWithAndWithoutIDs(t *testing.T) {
	const named, plain = "payment_id,date,amount\np,2025-03-03,5\n", "date,amount\n2025-03-03,5\n"
	b := newBench(t)
	b.want(named, "account bank; create", "1 added")
	b.want(named+"\n", "account till; create", "1 added")
	b.want(plain, "account cash; create", "1 added")
	b.want(plain, "account bank; counter-account cash", "0 added, 1 known, 1 changed")
	b.want(plain+"2025-03-04,5\n2025-03-03,-5\n", "account till", "2 added, 1 known")
}

// The row that names an entry gets it, also if a row without an id is looked up long before.
func TestALaterChunkNamesTheEqualEntry(t *testing.T) {
	testenv.Slow(t)
	b := newWallets(t)
	b.want(list("id", "5,k"), "", "1 added")
	rows := "5,, " + strings.Repeat("1,, ", chunkEntries) + "5,k,revised"
	b.want(list("id,note", rows), "", "1 known, 1 changed")
}

func TestAnotherClientHasTheRows(t *testing.T) {
	b := newWallets(t)
	b.do(pay(`ref "inv"`, 9), pay(`id "p"`, 8))
	b.want(list("id", "5,1 6,2"), "", "2 added")
	b.want(list("id", "6,1 5,2"), "as ann", "0 added, 2 known")
	b.want(list("reference,payment_id", "9,inv, 8,,p"), "as ann", "0 added, 2 known")
}

// Releases kept no trace of ids that count the rows.
func TestRowsThatWereNumbered(t *testing.T) {
	const options, head = "account bank; create", "id,date,amount\n"
	b := newBench(t)
	b.want(rows("9"), options, "1 added")
	b.postUntagged(head + "1,2025-03-03,5\n2,2025-03-03,6\n")
	b.want(head+"1,2025-03-03,5\n2,2025-03-03,6\n", options, "0 added, 2 known, 0 changed")
	b.want(head+"2,2025-03-03,6\n3,2025-03-03,6\n", options, "1 added, 1 known, 0 changed")
	b.want(head+"1,2025-03-03,5\n2,2025-03-03,6\n3,2025-03-03,6\n", options, "0 added, 3 known")
}

// Whichever parts of a list are imported, the whole list then leaves each payment made once.
func TestOverlappingFilesPayOnce(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(12) {
		random := rand.New(rand.NewPCG(seed, 0))
		b, column, total := newWallets(t), []string{"id", "reference"}[seed%2], 0
		var all []string
		for i := range 8 {
			amount, id := 1+random.IntN(3), i+1
			if column == "reference" {
				// A row with the reference and the amount of another would be refused as a copy.
				id = 1 + random.IntN(6)
				for slices.Contains(all, fmt.Sprintf("%d,%d", amount, id)) {
					id++
				}
			}
			all, total = append(all, fmt.Sprintf("%d,%d", amount, id)), total+amount
		}
		for range 5 {
			from := random.IntN(2) * random.IntN(len(all))
			part := strings.Join(all[from:from+1+random.IntN(len(all)-from)], " ")
			got := b.run(list(column, part), "")
			if t.Log(seed, part, got); !strings.Contains(got, "added") &&
				!strings.Contains(got, "E-REFERENCE") && !strings.Contains(got, "may be entry") {
				t.Error(got)
			}
		}
		b.want(list(column, strings.Join(all, " ")), "", "added")
		b.wantCells(received, fmt.Sprint(total))
	}
}
