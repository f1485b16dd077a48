package metamorphic

import (
	"errors"
	"fmt"
	"os"
)

// checkImportedRefunds imports a payment with a partial refund. A longer download of the same file
// must be refused as a whole for refunding too much. Afterwards a command can refund exactly the
// rest.
func (w *world) checkImportedRefunds() {
	const id, date = "imported", "2025-06-30"
	pair := w.refundablePair()
	name, amount := entryName{operator, id}, total(pair)
	part := 1 + w.rand.IntN(amount)
	text := "payment_id,date,source,target,amount,currency,refund_of\n"
	add := func(rowID string, from, to posting, amount int, refunds string) {
		text += fmt.Sprintf("%s,%s,%s,%s,%s,%s,%s\n", rowID, date, from.account, to.account,
			decimal(amount), from.currency, refunds)
	}
	path := w.newPath("payments") + ".csv"
	load := func() error {
		check(os.WriteFile(path, []byte(text), 0o600))
		_, err := w.execute(w.program, "import", w.target(), path, "--as", operator,
			"--payments", "wallets", "--columns", "refund_of=reverses")
		if err != nil {
			return reported(err.Error())
		}
		return nil
	}
	add(id, pair[0], pair[1], amount, "")
	add("back", pair[1], pair[0], part, id)
	check(load())
	creditFirst := []posting{pair[1], pair[0]} // as the importer writes a payment
	w.model.try(journalEntry(name, "", creditFirst, date))
	w.model.try(command{apply: refunding(name, resized(pair, part))})

	add("another", pair[0], pair[1], 1, "")
	add("excess", pair[1], pair[0], amount-part+1, id)
	if err := load(); !errors.Is(err, errRefused) {
		paymentLife.failf("%sthe import gives %v, want a refusal of its last line", text, err)
	}
	for _, rest := range []int{amount - part + 1, max(amount-part, 1)} {
		c := command{alone: true, apply: refunding(name, resized(pair, rest))}
		c.text = fmt.Sprintf("Reverse id %q amount %s", id, money(rest, pair[0].currency))
		w.send(w.front, step{client: operator, commands: []command{c}}, []bool{w.model.try(c)})
	}
	w.checkModel()
	w.checkLives()
}
