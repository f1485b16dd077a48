package worstcase

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Setup returns the commands that a client without privileges must send once, in order, before any
// command of Families. The ledger needs the currency USD. Every name begins with z.
func Setup() []string {
	texts := []string{
		module,
		`(define-guard! "z0" never)`,
		`(create-account! "zfree" always)`,
	}
	for i := 1; i < 8; i++ { // each name has 30 times the conditions of the one before
		texts = append(texts, fmt.Sprintf(`(define-guard! "z%d" (any-of %s))`, i,
			strings.Repeat(fmt.Sprintf(`(guard-ref "z%d") `, i-1), 30)))
	}
	texts = append(texts,
		`(create-account! "zdeep" (any-of (guard-ref "z7") always))`,
		`(create-account! "zwide" (any-of (guard-ref "z1") always))`,
		`Post ref "zlong" `+postings(2000, func(int) string { return "zfree" }),
		`(z.fill! "a" 500)`, `(z.fill! "b" 500)`,
	)
	for i := range 12 {
		texts = append(texts, fmt.Sprintf(`(z.one! "%c%d" "x" 13)`, 'a'+i/6, i%6))
	}
	for i := range accounts / 250 {
		texts = append(texts, "Group {"+repeat(250, func(n int) string {
			return fmt.Sprintf(`Open "z:%d";`, 250*i+n)
		})+"}")
	}
	return texts
}

// accounts is how many Setup opens, besides those with guards.
const accounts = 2000

const module = `(module z always
  (defrecord R (v Text))
  (deftable small R) (deftable large R) (deftable empty R) (deftable gone R)
  (defun long ((seed Text) (n Nat)) Text
    (fold (lambda (s i) (concat s s)) (substr (concat seed "0123456") 0 7) (range 0 n)))
  (defpub big! ((key Text) (seed Text)) Unit
    (let ((v (long seed 13)))
      (fold (lambda (u i) (put! large (concat key (to-text i)) (new R (v v)))) unit (range 0 6))))
  (defpub over! ((seed Text)) Unit
    (let ((v (long seed 13)))
      (fold (lambda (u i) (put! large (concat "a" (to-text i)) (new R (v v)))) unit (range 0 4))))
  (defpub one! ((key Text) (seed Text) (n Nat)) Unit (put! large key (new R (v (long seed n)))))
  (defpub fill! ((key Text) (n Nat)) Unit
    (fold (lambda (u i) (put! small (concat key (to-text i)) (new R (v key)))) unit (range 0 n)))
  (defpub churn! ((key Text)) Unit
    (fold (lambda (u i) (let ((k (concat key (to-text i))))
      (match (get gone k) ((some r) (delete! gone k)) (none (put! gone k (new R (v "")))))))
      unit (range 0 500)))
  (defpub misses ((key Text)) Int
    (fold (lambda (n i) (match (get small (concat key (to-text i))) ((some r) n) (none (+ n 1))))
      0 (range 0 10000)))
  (defpub scan-empty () Int
    (fold (lambda (n i) (+ n (len (scan empty "" 1)))) 0 (range 0 10000)))
  (defpub scan-one () Int
    (fold (lambda (n i) (+ n (len (scan small "" 1)))) 0 (range 0 10000)))
  (defpub scan-small () Int
    (fold (lambda (n i) (+ n (len (scan small "" 1000)))) 0 (range 0 10000)))
  (defpub scan-large () Int
    (fold (lambda (n i) (+ n (len (scan large "" 12)))) 0 (range 0 10000)))
  (defpub scan-gone () Int
    (fold (lambda (n i) (+ n (len (scan gone "" 1000)))) 0 (range 0 10000)))
  (defpub scan-own! () Int
    (fill! "own" 500)
    (fold (lambda (n i) (+ n (len (scan small "own" 1)))) 0 (range 0 10000)))
  (defpub value () Text (long "v" 13))
  (defpub hog () Int
    (len (map (lambda (i) (long (to-text i) 13)) (range 0 10000)))))`

// Family generates commands that are expensive in one way.
type Family struct {
	Name string
	Text func(r *rand.Rand) string
}

// Families returns all families. Most of their commands end by running out of gas.
func Families() []Family {
	fixed := func(name, text string) Family {
		return Family{name, func(*rand.Rand) string { return text }}
	}
	keyed := func(name, format string, keys int) Family {
		return Family{name, func(r *rand.Rand) string { return fmt.Sprintf(format, r.IntN(keys)) }}
	}
	account := func(r *rand.Rand) string { return fmt.Sprintf("z:%d", r.IntN(accounts)) }
	return []Family{
		fixed("fractions", `(let ((q (/ (pow 3 600) (pow 7 350)))) `+
			`(fold (lambda (b k) (do (+ q q) b)) 0 (range 0 10000)))`),
		keyed("large rows", `(z.big! "k%[1]d" "%[1]d")`, 1<<30),
		keyed("overwritten rows", `(z.over! "%d")`, 1<<30),
		// Under juno.RulesAtomic the two above need more than the default gas, and these do not.
		keyed("large row", `(z.one! "k%[1]d" "%[1]d" 13)`, 1<<30),
		keyed("overwritten row", `(z.one! "o" "%d" 12)`, 1<<30),
		keyed("small rows", `(z.fill! "%d" 700)`, 1<<30),
		keyed("deleted rows", `(z.churn! "%d")`, 8),
		keyed("missing rows", `(z.misses "%d")`, 1<<30),
		fixed("empty scans", "(z.scan-empty)"),
		fixed("short scans", "(z.scan-one)"),
		fixed("long scans", "(z.scan-small)"),
		fixed("scans of large rows", "(z.scan-large)"),
		fixed("scans of deleted rows", "(z.scan-gone)"),
		fixed("scans of own writes", "(z.scan-own!)"),
		fixed("long values", "(z.value)"),
		fixed("memory", "(z.hog)"),
		fixed("observations", "ObserveAccounts"),
		fixed("deep guards", "transfer(zdeep->zfree, 0 USD)"),
		fixed("many guards", "Post "+postings(2000, func(int) string { return "zwide" })),
		fixed("reversals", `Group { Reverse "zlong"; Open "zfree" }`),
		fixed("unknown owners", `Open "zz" owner "nobody"`),
		fixed("prototype", `((lambda (f) (f f)) (lambda (f) (let ((x (#+ 1 1))) (f f))))`),
		keyed("modules", `(module z%d always `+strings.ReplaceAll(repeat(400, func(n int) string {
			return fmt.Sprintf("(defpub f%d ((x Int)) Int (+ x (* x x) (- x 1)))", n)
		}), "%", "%%")+`)`, 1<<30),
		{"long routes", func(r *rand.Rand) string {
			return "transfer(" + repeat(255, func(int) string { return account(r) + "->" }) +
				"zfree, 0 USD)"
		}},
		{"many postings", func(r *rand.Rand) string {
			return "Post " + postings(2000, func(int) string { return account(r) })
		}},
		{"many accounts", func(r *rand.Rand) string {
			return "Group {" + repeat(2000, func(int) string {
				return fmt.Sprintf(`Open "z%x";`, r.Uint64())
			}) + "}"
		}},
	}
}

func postings(n int, account func(int) string) string {
	return strings.TrimSuffix(repeat(n, func(i int) string {
		return fmt.Sprintf(`debit %q 0 USD,`, account(i))
	}), ",")
}

func repeat(n int, part func(int) string) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(part(i))
	}
	return b.String()
}
