package audit

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"time"
)

// Aged describes card and wallet payments under a moving clock, such as 1,000 a day between 10,000
// wallets and 200 shops. Each has a UUID and a memo, and a fifth have a tag and a fee. A tenth are
// holds for seven days, of which 90% are captured a day later, 5% are voided and 5% expire.
type Aged struct {
	Wallets, Shops int
	PerDay         int // a multiple of 20
	Start          time.Time
}

// Day is the length of a day of aged books.
const Day = 24 * time.Hour

const batchesPerDay = 4

// Batches yields the commands of the days [from, to) for an operator, and the times at which they
// are to be committed. Day 0 begins with the accounts. All commands are applied.
func (a Aged) Batches(from, to int) iter.Seq2[time.Time, []string] {
	return func(yield func(time.Time, []string) bool) {
		size := a.PerDay / batchesPerDay
		for batch := from * batchesPerDay; batch < to*batchesPerDay; batch++ {
			var texts []string
			if batch == 0 {
				texts = a.accounts()
			}
			for i := range size {
				texts = append(texts, a.payment(batch*size+i)...)
			}
			if !yield(a.Start.Add(time.Duration(batch)*(Day/batchesPerDay)), texts) {
				return
			}
		}
	}
}

func wallet(n int) string { return fmt.Sprintf("wallet:%05d", n) }
func shop(n int) string   { return fmt.Sprintf("shop:%03d", n) }

func (a Aged) accounts() []string {
	all := []string{
		"CreateCurrency EUR 2", `Open "bank" kind asset floor none`, `Open "fees" kind income`,
	}
	for i := range a.Wallets {
		all = append(all, fmt.Sprintf("Open %q kind liability floor none", wallet(i)))
	}
	for i := range a.Shops {
		all = append(all, fmt.Sprintf("Open %q kind liability", shop(i)))
	}
	return all
}

// drawsOf returns the random numbers of a payment, of which the first make its reference.
func drawsOf(n int) *rand.Rand { return rand.New(rand.NewPCG(uint64(n), 3)) }

func uuid(r *rand.Rand) string {
	return fmt.Sprintf("%08x-%04x-4%03x-a%03x-%012x", r.Uint32(), r.IntN(1<<16), r.IntN(1<<12),
		r.IntN(1<<12), r.Int64N(1<<48))
}

// payment returns the command of the nth payment, and after a hold the end of an earlier one.
func (a Aged) payment(n int) []string {
	r := drawsOf(n)
	head := fmt.Sprintf(`Post ref %q memo "order %d"`, uuid(r), r.IntN(1e9))
	payer, payee, cents := wallet(r.IntN(a.Wallets)), shop(r.IntN(a.Shops)), 100+r.IntN(20_000)
	var fee int
	var feeLine string
	var ends []string
	switch n % 10 {
	case 0:
		head, ends = head+" pending for 7 days", endOfHold(n-a.PerDay, uuid(r))
	case 1, 2:
		head += fmt.Sprintf(` tag "channel" "c%d"`, r.IntN(8))
		fee, feeLine = 25, `, credit "fees" 0.25 EUR`
	case 3:
		payer, payee, cents = "bank", payer, 9*cents
	}
	return append([]string{fmt.Sprintf("%s debit %q %s, credit %q %s%s", head, payer,
		money(cents, "EUR"), payee, money(cents-fee, "EUR"), feeLine)}, ends...)
}

// endOfHold returns the command that ends the nth payment, or none if that is left to expire.
func endOfHold(n int, reference string) []string {
	verb := "Capture"
	switch fate := n / 10 % 20; {
	case n < 0 || fate == 0:
		return nil
	case fate == 1:
		verb = "Void"
	}
	return []string{fmt.Sprintf("%s %q ref %q", verb, uuid(drawsOf(n)), reference)}
}
