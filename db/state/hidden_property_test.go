package state

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/internal/test/testenv"
)

// hiddenTwins has the accounts of an entry, and its amounts in two ledgers. The amounts differ only
// outside the scope "shop", so a client with that scope must not be able to tell the ledgers apart.
type hiddenTwins struct {
	debits, credits []string
	amounts         [2]map[string]int
}

func isShown(account string) bool { return strings.HasPrefix(account, "shop") }

func drawTwins(t *rapid.T) *hiddenTwins {
	some := func(names ...string) []string {
		return rapid.SliceOfNDistinct(rapid.SampledFrom(names), 1, 3, rapid.ID).Draw(t, "accounts")
	}
	w := &hiddenTwins{
		debits: some("ann", "ben", "shop:out"), credits: some("fees", "tax", "shop:in"),
		amounts: [2]map[string]int{{}, {}},
	}
	// Payments between two hidden accounts change no visible amount. Each other payment keeps its
	// amount, and may move to another hidden account.
	pick := func(all []string, like string) string {
		if other := rapid.SampledFrom(all).Draw(t, "other"); !isShown(like) && !isShown(other) {
			return other
		}
		return like
	}
	for _, from := range w.debits {
		for _, to := range w.credits {
			n := rapid.IntRange(0, 6).Draw(t, "cents")
			for _, amounts := range w.amounts {
				// No posting is zero, because a sender may learn that nothing is left.
				amounts[from]++
				amounts[to]++
				if !isShown(from) && !isShown(to) {
					n = rapid.IntRange(0, 6).Draw(t, "hidden cents")
				}
				amounts[pick(w.debits, from)] += n
				amounts[pick(w.credits, to)] += n
			}
		}
	}
	return w
}

// postings returns the text of postings with amounts in cents, or of their reversal.
func (w *hiddenTwins) postings(cents map[string]int, reversed bool) string {
	var lines []string
	for i, accounts := range [][]string{w.debits, w.credits} {
		word := map[bool]string{true: "debit", false: "credit"}[i == 0 != reversed]
		for _, name := range accounts {
			lines = append(lines, fmt.Sprintf("%s %q %d%%100 USD", word, name, cents[name]))
		}
	}
	return strings.Join(lines, ", ")
}

func (w *hiddenTwins) drawCommand(t *rapid.T) string {
	verb := rapid.SampledFrom([]string{`Capture "h"`, `Adjust "h"`, `Reverse "s"`}).Draw(t, "verb")
	n := rapid.IntRange(1, 15).Draw(t, "part")
	listed := w.postings(map[string]int{
		rapid.SampledFrom(w.debits).Draw(t, "from"): n,
		rapid.SampledFrom(w.credits).Draw(t, "to"):  n,
	}, verb == `Reverse "s"`)
	amount := fmt.Sprintf("amount %d%%100 USD", n)
	return verb + ` of "ops" ref "r" ` +
		rapid.SampledFrom([]string{listed, amount, amount + " prorata"}).Draw(t, "form")
}

// twinBooks returns a ledger in which bob is limited to "shop". The signers have posted some
// postings as "s", and placed them as the pending entry "h", which bob holds.
func twinBooks(t tester, rules uint8, signers, postings string) *ledger {
	l := books(t, rules)
	l.applied("ops+bob", `Group { Open "ann" floor none; Open "ben" floor none; Open "fees";
		Open "tax"; Open "shop:in" owner "bob"; Open "shop:out" owner "bob" floor none;
		SetScope "bob" "shop" }`)
	l.applied(signers,
		`Group { Post ref "s" `+postings+`; Post ref "h" pending holder "bob" `+postings+` }`)
	return l
}

// applied sends a command that must not be refused.
func (l *ledger) applied(signers, text string) juno.Result {
	l.t.Helper()
	r := l.send(signers, text)
	if r.Status != juno.StatusOK {
		l.t.Fatalf("%s> %s: %s %s", signers, text, r.Code, r.Message)
	}
	return r
}

func TestPartsRevealNoHiddenAmount(t *testing.T) {
	testenv.Slow(t)
	rapid.Check(t, func(t *rapid.T) {
		w := drawTwins(t)
		text := w.drawCommand(t)
		signers := rapid.SampledFrom([]string{"bob", "bob+ops@900"}).Draw(t, "signers")
		rules := rapid.Uint8Range(juno.RulesShares, juno.RulesControls).Draw(t, "rules")
		var seen [2]string
		for i, amounts := range w.amounts {
			l := twinBooks(t, rules, "ops+bob", w.postings(amounts, false))
			r := l.send(signers, text)
			seen[i] = fmt.Sprint(r.Hash(), r.Status, r.Code, r.Message, r.Value)
			for _, account := range []string{"shop:out", "shop:in"} {
				held, _ := l.scriptLine("held " + account + " USD 0 0")
				seen[i] += fmt.Sprint(" ", l.balance(account, "USD"), " ", held)
			}
		}
		if seen[0] != seen[1] {
			t.Fatalf("%s of %v:\n%s\n%s", text, w.amounts, seen[0], seen[1])
		}
	})
}
