package oracle

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
	"juno/internal/sql/eager"
	"juno/internal/test/reference"
)

var referenceQueries = flag.Int("reference-queries", 2000,
	"how many statements TestReference compares")

// TestReference compares the executor with the reference, on ledgers that take the access paths of
// large ones and on others, for limited readers and in transactions.
func TestReference(t *testing.T) {
	const perLedger, perWrite = 500, 64
	g, tally := readGrammar(t, "plans"), reference.Tally{}
	assets, err := scope.New([]string{"assets"})
	check(t, err)
	defer eager.On.Store(false)
	for seed, end := *firstSeed, *firstSeed+uint64(*referenceQueries); seed < end && !t.Failed(); {
		books := seed / perLedger
		t.Run(fmt.Sprint(books), func(t *testing.T) {
			eager.On.Store(books%2 == 1)
			ledger := openWith(t, smallBooks(books))
			written := uint64(0)
			for ; seed < end && seed/perLedger == books; seed++ {
				// Writes between the statements outdate what those share.
				for ; written < seed%perLedger/perWrite; written++ {
					client, err := ledger.Client("operator")
					check(t, err)
					texts := []string{laterPayment(written)}
					_, err = client.SubmitEach(t.Context(), texts, juno.Batch, nil)
					check(t, err)
				}
				r, ctx := rand.New(rand.NewPCG(seed, 0)), t.Context()
				text := g.expand(r, "statement", position{depth: 1 + r.IntN(3)})
				q := juno.Query{Text: spell(text, "$1")}
				if r.IntN(3) == 0 {
					q = juno.Query{Text: spell(text, "$2"), Dialect: juno.DialectPostgres}
				}
				switch r.IntN(8) {
				case 0:
					ctx = scope.With(ctx, assets)
				case 1:
					q = query.Writes{Client: "operator", Command: `Post ref "own" ` +
						`date 2021-04-01 debit "assets:cash" 5 EUR, credit "idle" 5 EUR`}.Attach(q)
				case 2: // a transaction that grows, and now and then goes back to a savepoint
					w := query.Writes{Client: "operator", Time: 1}
					for i := range 1 + seed%perWrite/16 {
						w.Steps = append(w.Steps, query.Step{Command: laterPayment(perWrite + i)})
					}
					q = w.Attach(q)
				}
				outcome, err := reference.Compare(ctx, ledger, q, reference.Large)
				if err != nil {
					t.Errorf("seed %d: %v", seed, err)
				}
				tally[outcome]++
			}
		})
	}
	tally.Require(t, 98)
}

// laterPayment returns the n-th of some payments that follow smallBooks.
func laterPayment(n uint64) string {
	return fmt.Sprintf(`Post ref "later%d" date 2021-0%d-15 tag "in" "%d" `+
		`debit "assets:bank" 5 USD, credit "income:fees" 5 USD`, n, 1+n*5%9, n%3)
}

// smallBooks returns about 40 commands. Dates, amounts and accounts repeat, and some commands are
// refused.
func smallBooks(seed uint64) []string {
	r := rand.New(rand.NewPCG(seed, 1))
	pick := func(list ...string) string { return list[r.IntN(len(list))] }
	all := []string{"CreateCurrency USD 2", "CreateCurrency EUR 2", `Open "idle"`}
	names := []string{"assets:bank", "assets:cash", "income:sales", "income:fees", "expenses:rent"}
	for i, kind := range []string{"asset", "asset", "income", "income", "expense"} {
		all = append(all, fmt.Sprintf(`Open %q kind %s floor none`, names[i], kind))
	}
	moves := func() string {
		two := r.Perm(len(names))
		return fmt.Sprintf(`debit %q %s, credit %q %[2]s`, names[two[0]],
			pick("1", "5", "5", "7.25", "30")+pick(" USD", " USD", " EUR"), names[two[1]])
	}
	post := func(ref string) string {
		return fmt.Sprintf(`Post %s date 2021-0%d-%s %s %s %s`, ref, 1+r.IntN(9), pick("01", "15"),
			pick("", `memo "m1"`, `memo "m2"`), pick("", `tag "in" "USD"`, `tag "in" "EUR"`),
			moves())
	}
	for i := range 24 {
		ref, earlier := fmt.Sprintf(`ref "r%d"`, i), fmt.Sprintf(`"r%d"`, r.IntN(i+1))
		all = append(all, pick(post(ref), post(ref), post(ref), post(""), post(ref)+", "+moves(),
			"Group { "+post(ref)+"; "+post("")+" }", "Reverse "+earlier,
			"Tag "+earlier+` "in" "EUR"`,
			fmt.Sprintf(`SetAccount %q tag "region" "r%d"`, pick(names...), i%2)))
		if i%5 == 0 {
			all = append(all, fmt.Sprintf(`Post ref "h%d" pending %s`, i, moves()),
				fmt.Sprintf(`%s "h%d"`, pick("Capture", "Void"), 5*r.IntN(i/5+1)))
		}
	}
	return all
}
