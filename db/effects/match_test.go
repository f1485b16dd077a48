package effects

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
)

func entryOf(postings []journal.Posting) Entry {
	post := journal.Statement{Verb: journal.Post, Entry: journal.Entry{Postings: postings}}
	return new(Movements).Of([]Applied{{Statement: post}})[0]
}

// postingsOf reads "a -5, b 5" as a debit and a credit.
func postingsOf(t *testing.T, text string) (all []journal.Posting) {
	for posting := range strings.SplitSeq(text, ", ") {
		account, number, _ := strings.Cut(posting, " ")
		number, debit := strings.CutPrefix(number, "-")
		amount, err := juno.ParseAmount(number)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all,
			journal.Posting{Account: account, Debit: debit, Amount: amount, Currency: "USD"})
	}
	return all
}

func TestSeveralPaySeveral(t *testing.T) {
	for _, c := range []struct{ postings, payments, belong string }{
		{"a -97, b -3, c 90, d 10", "0 a>d 7, 1 b>d 3, 2 a>c 90", "[-1 1 2 -1]"},
		{"a -5, c 5, b -2, d 2", "0 a>c 5, 2 b>d 2", "[0 0 2 2]"},
		{"c 4, z 0, d 4, a -1, b -7", "0 b>c 3, 3 a>c 1, 4 b>d 4", "[-1 -1 4 3 -1]"},
	} {
		e := entryOf(postingsOf(t, c.postings))
		var payments []string
		for _, p := range e.Payments {
			payments = append(payments,
				fmt.Sprintf("%d %s>%s %s", p.Op, p.Source, p.Target, p.Amount))
		}
		var belong []int
		for l := range e.Postings() {
			belong = append(belong, l.Payment)
		}
		got := strings.Join(payments, ", ")
		if got != c.payments || fmt.Sprint(belong) != c.belong {
			t.Errorf("%s\n got %s %v\nwant %s %s", c.postings, got, belong, c.payments, c.belong)
		}
	}
}

// The remainder 1/p - 1/q has a denominator that no amount can hold.
func TestRemainderBeyondAnAmount(t *testing.T) {
	p, q := "1%1"+strings.Repeat("0", 100), "1%1"+strings.Repeat("0", 99)+"1"
	e := entryOf(postingsOf(t, fmt.Sprintf("a -%s, d %[2]s, b -%[2]s, c %[1]s", p, q)))
	var got []string
	for _, p := range e.Payments {
		got = append(got, p.Source+">"+p.Target)
	}
	const want = "[a>sys:transit sys:transit>d b>sys:transit sys:transit>c]"
	if fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

// The payments of a random entry are its postings: for each account, side and currency.
func TestPaymentsAddUpToThePostings(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		var postings []journal.Posting
		posted, paid := map[string]int64{}, map[string]int64{}
		for _, currency := range []string{"USD", "EUR"} {
			total := 1 + rng.Int64N(12)
			for _, debit := range []bool{true, false} {
				for rest := total; rest > 0; {
					n, account := rng.Int64N(rest+1), fmt.Sprint("a", rng.IntN(4))
					postings = append(postings, journal.Posting{
						Account: account, Debit: debit, Amount: juno.NewAmount(n),
						Currency: currency,
					})
					if rest -= n; n > 0 {
						posted[fmt.Sprint(account, debit, currency)] += n
					}
				}
			}
		}
		rng.Shuffle(len(postings), func(i, j int) {
			postings[i], postings[j] = postings[j], postings[i]
		})
		e, last := entryOf(postings), -1
		for _, p := range e.Payments {
			n, _, _ := p.Amount.Fraction()
			paid[fmt.Sprint(p.Source, true, p.Currency)] += n
			paid[fmt.Sprint(p.Target, false, p.Currency)] += n
			if p.Op <= last {
				t.Fatalf("%v: payment %d follows %d", postings, p.Op, last)
			}
			last = p.Op
		}
		if !maps.Equal(paid, posted) {
			t.Fatalf("%v: paid %v, posted %v", postings, paid, posted)
		}
		for l := range e.Postings() {
			has := func(p Payment) bool {
				return p.Op == l.Payment &&
					(l.Debit && p.Source == l.Account || p.Target == l.Account)
			}
			if l.Payment != NoPayment && !slices.ContainsFunc(e.Payments, has) {
				t.Fatalf("%v: posting %d is no part of payment %d", postings, l.Op, l.Payment)
			}
		}
	}
}
