package soundness

import (
	"cmp"
	"flag"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
)

var pricesFlag = flag.String("prices", "", "have TestPrices measure, and write its table to a file")

// priced is something that a program can do again and again. With are the bindings that it needs,
// What is written into a loop many times over.
type priced struct {
	size string
	with string
	what string
}

// digits returns a number of so many bits that has no factor in common with others.
func digits(bits, salt int) string {
	n := new(big.Int).Lsh(big.NewInt(1), uint(bits-1))
	return n.Add(n, big.NewInt(int64(2*salt+1))).String()
}

// numberPrices are operations on numbers of three lengths.
func numberPrices() (all []priced) {
	for _, bits := range []int{30, 1000, 4000} {
		a, b, half := digits(bits, 1), digits(bits, 5), digits(bits/2, 9)
		with := fmt.Sprintf("(a %s) (b %s) (h %s) (h2 %s) (r %s%%%s) (s %s%%%s) (q %s%%%s)", a, b,
			half, digits(bits/2, 4), a, b, digits(bits, 7), digits(bits, 11), half, digits(bits/2,
				15))
		for _, what := range []string{
			"(+ a b)", "(- a b)", "(* h h2)", "(div a h)", "(mod a h)", "(= a b)", "(neg a)",
			"(to-text a)",
			"(+ r 1)", "(* q q)", "(/ q q)", "(+ q q)", "(- q h)", "(< r s)", "(max r s)",
			"(neg r)",
			"(floor r)", "(ceiling r)", `(round q 10 "half-even")`, "(to-text r)", "(pow q 2)",
			"(= r s)",
			`(text->int "` + a + `")`, `(text->rat "` + a + "%" + b + `")`,
			`(text->rat "` + half + "." + half + `")`,
		} {
			all = append(all, priced{fmt.Sprint(bits, " bits"), with, what})
		}
	}
	return all
}

// textPrices are operations on texts and lists of three lengths.
func textPrices() (all []priced) {
	for _, n := range []int{10, 1000, 8000} {
		s := strings.Repeat("aé", n/3+1)
		with := fmt.Sprintf(`(s "%s") (t "%sb") (e "%s") (b 0h%s) (b2 0h%s00)`, s, s,
			strings.Repeat("x", n), strings.Repeat("ab", n), strings.Repeat("ab", n))
		for _, what := range []string{
			"(concat s t)", `(concat "" s)`, "(text-len s)", "(substr s 1 3)",
			fmt.Sprintf("(substr s %d 1)", n/2), "(starts-with? t s)", "(upper e)", "(lower e)",
			"(hash s)",
			"(hash b)", "(= s t)", "(< s t)", "(= b b2)", "(to-text b)", "(text->int e)",
			`(emit! "e" s)`,
		} {
			all = append(all, priced{fmt.Sprint(n, " bytes"), with, what})
		}
	}
	for _, n := range []int{5, 100, 1000} {
		with := fmt.Sprintf("(xs (range 0 %d)) (ys (range 0 %d)) "+
			"(zs (map (lambda (x) (tuple x x)) xs))", n, n)
		for _, what := range []string{
			"(append xs ys)", "(reverse xs)", "(take xs 3)", "(nth xs 2)",
			fmt.Sprintf("(range 0 %d)", n),
			"(map neg xs)", "(filter (lambda (x) true) xs)", "(fold + 0 xs)",
			"(any? (lambda (x) false) xs)",
			"(sort-by neg xs)", "(sort-by (lambda (x) (mod (* x 7919) 1009)) xs)", "(= xs ys)",
			"(= zs zs)",
			"(len xs)",
			`(sort-by (lambda (x) "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa") xs)`,
			`(emit! "e" zs)`,
		} {
			all = append(all, priced{fmt.Sprint(n, " elements"), with, what})
		}
	}
	return all
}

// formPrices are the forms of the language, and functions of the ledger.
func formPrices() (all []priced) {
	with := `(o (some 1)) (f (lambda ((x Int)) x)) (t @2026-01-31) (k ` + keyOf('a').String() + `)`
	for _, what := range []string{
		"1", "t", "(if true 1 2)", "(cond (false 1) (false 2) (else 3))", "(and true true true)",
		"(f 1)",
		"(match o ((some x) x) (none 0))", "(let ((x 1) (y 2)) x)", "(tuple 1 2 3)", "(list 1 2 3)",
		"(lambda ((x Int)) x)", "(some 1)", `(require true "no")`, "(time+ t 5)", "(months+ t 5)",
		"(year t)",
		"(days-between t t)", "(to-text t)", "(to-text k)", "(signers)", "(auth k)", "(now)",
		"(tx-hash)",
		"(prices.id 1)", "(prices.made 1)", "(prices.copied 1)",
		"(prices.ten 1 2 3 4 5 6 7 8 9 10)",
		"(prices.deep 100)", "(keys-any (list k))", `(keys-n 1 (list k))`, "(all-of always always)",
	} {
		all = append(all, priced{"", with, what})
	}
	for _, what := range []string{
		`(balance "alice" "USD")`, `(supply "USD")`, `(account-exists? "alice")`,
		`(account-exists? "x")`,
		`(payable? "alice")`, `(guard-of "alice")`, `(transfer! "open" "alice" "USD" 0.01)`,
		`(transfer! "alice" "open" "USD" 0.01)`, `(deposit! "alice" (withdraw! "open" "USD" 0.01))`,
		`(deposit! "alice" (merge (withdraw! "open" "USD" 0.01) (withdraw! "open" "USD" 0.01)))`,
		`(let (((a b) (split (withdraw! "open" "USD" 0.03) 0.01))) ` +
			`(deposit! "alice" a) (deposit! "alice" b))`,
		`(burn! (mint! "USD" 1))`, `(transfer! "joint" "open" "USD" 0.01)`, `(as-owner "joint")`,
		`(rotate-guard! "open" always)`,
		`(define-guard! "g" always)`, `(create-account! (to-text (+ i @)) always)`,
		`(check-signed k "a" 0h00)`, `(check-signed k s sig)`, `(round-money "USD" 1%3 "up")`,
	} {
		s := strings.Repeat("s", 100)
		key := juno.NewPrivateKey([juno.SeedBytes]byte{'a'})
		sig := key.Sign(hopper.SignedMessage(hopper.Text(s)))
		with := fmt.Sprintf("(k %s) (s %q) (sig %s)", keyOf('a'), s,
			hopper.Format(hopper.Bytes(sig[:])))
		all = append(all, priced{"", with, what})
	}
	for _, n := range []string{"a", "b", "c"} {
		for _, what := range []string{"read", "write!", "scanned", "take-put!", "peeked"} {
			size := map[string]string{"a": "1 field", "b": "1,000 bytes", "c": "30,000 bytes"}[n]
			all = append(all, priced{size, "", fmt.Sprintf(`(prices.%s %q)`, what, n)})
		}
	}
	all = append(all, priced{"new rows", "", `(prices.write-new! (to-text (+ i @)))`})
	return all
}

// pricesModule is what some of them call.
const pricesModule = `(module prices always
	(defrecord R (n Int) (m Int) (s Text))
	(defresource Thing (s Text))
	(deftable rows R)
	(deftable things Thing)
	(defpub id ((x Int)) Int x)
	(defpub made ((x Int)) R (new R (n x) (m x) (s "")))
	(defpub copied ((x Int)) Int (let ((r (new R (n x) (m x) (s ""))) (q (with r (n 2)))) q.n))
	(defpub ten ((a Int) (b Int) (c Int) (d Int) (e Int)
	              (f Int) (g Int) (h Int) (i Int) (j Int)) Int j)
	(defpub deep ((n Int)) Int (if (= n 0) 0 (+ 1 (deep (- n 1)))))
	(defpub read ((k Text)) Int (let ((r (fetch rows k))) r.n))
	(defpub write! ((k Text)) Unit (update! rows k (fetch rows k)))
	(defpub write-new! ((k Text)) Unit (insert! rows k (new R (n 1) (m 2) (s k))))
	(defpub scanned ((k Text)) Nat (len (scan rows k 1)))
	(defpub take-put! ((k Text)) Unit (store! things k (take! things k)))
	(defpub peeked ((k Text)) Bool (= none (peek things k s)))
	(defun fill! ((k Text) (s Text)) Unit (do
	  (insert! rows k (new R (n 1) (m 2) (s s)))
	  (store! things k (new Thing (s s)))))
	(init (fill! "a" "") (fill! "b" "%s") (fill! "c" "%s")))`

// nanosecondsPerGas runs something in a loop until a command has no gas left, or nearly so.
func (b *bank) nanosecondsPerGas(t *testing.T, p priced) (float64, error) {
	const copies = 20
	var body strings.Builder
	for i := range copies {
		body.WriteString(strings.ReplaceAll(p.what, "@", fmt.Sprint(1_000_000*(i+1))) + " ")
	}
	best, most := 0.0, 3
	for range most {
		if best > 0 && best < 15 {
			break
		}
		times := 10_000
		for {
			text := fmt.Sprintf("(let (%s) "+
				"(fold (lambda ((n Int) (i Int)) (do %s n)) 0 (range 0 %d)))",
				p.with, body.String(), times)
			begin := processorTime(t)
			out, err := b.warm.Exec(b.state, &b.env, text)
			took := float64(processorTime(t) - begin)
			if err != nil {
				return 0, err
			}
			if out.Err == nil || out.Err.Code == hopper.CodeGas {
				if one := took / float64(out.Gas); best == 0 || one < best {
					best = one
				}
				break
			}
			if times /= 3; times == 0 || !slices.Contains([]juno.Code{
				hopper.CodeMemory, hopper.CodeWrites, juno.CodeNumSize,
			}, out.Err.Code) {
				return 0, out.Err
			}
		}
	}
	return best, nil
}

// TestPrices measures what a unit of gas buys.
func TestPrices(t *testing.T) {
	if *pricesFlag == "" {
		t.Skip("only with -prices")
	}
	b := newBank(t)
	b.sign("abo")
	b.must(fmt.Sprintf(pricesModule, strings.Repeat("s", 1000), strings.Repeat("s", 30_000)))
	speeds := b.speeds(t)
	b.env.Gas = hopper.GasMax / 5
	type row struct {
		priced
		cost float64
	}
	var all []row
	for _, p := range slices.Concat(numberPrices(), textPrices(), formPrices()) {
		cost, err := b.nanosecondsPerGas(t, p)
		if err != nil {
			t.Errorf("%s %s: %.300v", p.size, p.what, err)
			continue
		}
		all = append(all, row{p, cost})
	}
	slices.SortStableFunc(all, func(a, b row) int { return cmp.Compare(b.cost, a.cost) })
	median := all[len(all)/2].cost
	if all[0].cost > worstPrice*median {
		t.Errorf("%s %s takes %.0f ns for each gas, more than %d times the median of %.0f",
			all[0].size, all[0].what, all[0].cost, worstPrice, median)
	}
	var text strings.Builder
	fmt.Fprintf(&text, pricesPage, speeds, len(all), median, all[0].cost/median)
	for _, r := range all {
		what := r.what
		if len(what) > 70 {
			what = what[:60] + "…"
		}
		fmt.Fprintf(&text, "| %.1f | `%s` | %s |\n", r.cost, what, r.size)
	}
	if err := os.WriteFile(filepath.Clean(*pricesFlag), []byte(text.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}

// worstPrice is how many times longer than the median a unit of gas may take.
const worstPrice = 10
