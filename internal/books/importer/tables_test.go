package importer

import (
	"fmt"
	"strings"
	"testing"
)

// These tests read the tables of an application's own ledger.

func TestTagColumns(t *testing.T) {
	b := newBench(t)
	const options = walletOptions + "; currency USD; columns created_at=tag,meta=tags"
	list := func(object string) string {
		return "created_at,from,to,amount,meta\n1709284502123456789,world,ann,5,\"" +
			strings.ReplaceAll(object, `"`, `""`) + "\"\n"
	}
	keys := func(n int) string {
		object := ""
		for i := range n {
			object += fmt.Sprintf(`,"k%d":1`, i)
		}
		return "{" + object[1:] + "}"
	}
	for object, cause := range map[string]string{
		`{"a": `: "JSON object", `[1]`: "JSON object", `{"a": 1} x`: "JSON object",
		`{"a": null, "a": 1}`: "twice", `{"": 1}`: "key of a tag", keys(32): "at most 32 tags",
	} {
		b.want(list(object), options, "line 2, column 5 (meta)…"+cause)
	}
	full := list(`{"n": 3.10, "id": "x", "no": null, "o": {"a": [1, true]}}`)
	b.want(full, options, "1 added")
	b.wantCells("SELECT date, tags FROM transfers", `2024-03-01 {"created_at":`+
		`"1709284502123456789","n":"3.10","o":"{\"a\":[1,true]}","source.id":"x"}`)
	b.want(full, walletOptions+"; currency USD", "0 added, 1 known")
	b.want(strings.Replace(list(keys(31)), ",5,", ",6,", 1), options, "1 added")

	b.want("id,date,account,amount,till\nt,2026-03-01,a,2,x\nt,2026-03-01,b,-1,y\n"+
		"t,2026-03-01,c,-1,x\n", "create; currency USD; columns till=tag", "1 added")
	b.wantCells("SELECT tags->>'till' FROM postings WHERE account = 'c'", "x\ny")
}

func TestNotesOnAnApplicationsTables(t *testing.T) {
	b := newBench(t)
	const usd = "create; currency USD"
	b.want("date,from,to,amount\n2026-03-01,u1,u2,5\n", usd, "as assets…--payments wallets")
	b.want("date,from,to,amount\n2026-03-01,u3,u4,5\n", usd+"; payments wallets",
		`can pay any amount (2 of them)…SetAccount "u4" floor 0`)
	b.want("entry,date,account,amount\n0,2026-03-01,a,1\n0,2026-03-01,b,-1\n"+
		"0,2026-03-01,a,2\n0,2026-03-01,b,-2\n", usd, "1 added…line 4 is joined")
}

func TestManyPaymentIDs(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "w:a" owner "ann" floor none`, `Open "w:b"`)
	// The ledger has no payment, then some, and at last only trials can tell of hidden ones.
	for round, scope := range []string{"none", "none", `"w"`} {
		b.do(`SetScope "ann" ` + scope)
		list := "payment_id,date,from,to,amount\n"
		for n := range 400 {
			list += fmt.Sprintf("p%d-%d,2026-03-01,w:a,w:b,%d\n", round, n, 1+n)
		}
		b.want(list, walletOptions+"; as ann", "400 added")
	}
	b.wantCells("SELECT count(*) FROM transfers WHERE payment_id = reference", "1200")
}

// An application's entries often share their day and description.
func TestNewPaymentIDIsNoCorrection(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "w:a" floor none`, `Open "w:b"`)
	journal := func(column, id string, amount int) string {
		return fmt.Sprintf("%s,date,account,debit,credit,description\n"+
			"%s,2026-03-01,w:a,%d,0,Top-up\n%[2]s,2026-03-01,w:b,0,%[3]d,Top-up\n",
			column, id, amount)
	}
	b.want(journal("payment_id", "txn-1", 25), walletOptions, "1 added")
	b.want(journal("payment_id", "txn-2", 30), walletOptions, "0 changed; ; 0 matched")
	// An entry without an id may be the same payment.
	b.want("date,from,to,amount,description\n2026-03-02,w:a,w:b,7,Fee\n", walletOptions, "1 added")
	b.want(strings.ReplaceAll(journal("payment_id", "txn-3", 7), "03-01", "03-02"), walletOptions,
		"line 2 may be entry")
}

// Some databases export the names of columns in capitals.
func TestPaymentIDsUnderAHeaderInCapitals(t *testing.T) {
	b := newBench(t)
	b.want("PAYMENT_ID,DATE,SOURCE,TARGET,AMOUNT\np-1,2026-03-01,world,ann,5\n", walletOptions,
		"1 added")
	b.wantCells("SELECT payment_id FROM transfers", "p-1")
}
