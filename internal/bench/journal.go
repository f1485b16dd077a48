package bench

import (
	"fmt"
	"sync/atomic"

	"juno"
)

// journal measures two-posting entries with references beside transfers, in turn: on a new ledger,
// and on one that has as many references as the plan says, half of each kind.
func (b *bench) journal() error {
	return b.with("journal", func(l *openLedger) error {
		var used atomic.Uint64
		serial := func(p *pairs, n uint64) string {
			return p.post(n, fmt.Sprintf("inv-%09d", used.Add(1)))
		}
		random := func(p *pairs, n uint64) string {
			id := pairs{state: used.Add(1)} // SplitMix64 is a bijection, so none repeats
			return p.post(n, fmt.Sprintf("%016x%016x", id.draw(), id.draw()))
		}
		round := func(suffix string) error {
			gauge := func(name, note string, text func(*pairs, uint64) string) *gauge {
				return b.writesTexts(l, name+suffix, 1, largestBatch, juno.Batch, note, text)
			}
			return b.rounds(
				gauge("transfer", "transfer(…)", (*pairs).text),
				gauge("post-serial", "Post with a serial reference", serial),
				gauge("post-random", "Post with a random 128-bit reference", random),
			)
		}
		if err := round(""); err != nil {
			return err
		}
		draw, texts := &pairs{state: 1}, make([]string, largestBatch&^1)
		for used.Load() < uint64(b.plan.references) {
			for i := 0; i < len(texts); i += 2 {
				texts[i], texts[i+1] = serial(draw, loadAccounts), random(draw, loadAccounts)
			}
			if err := submit(b.ctx, l.clients[0], texts, juno.Batch); err != nil {
				return err
			}
		}
		b.say("the ledger has %d references", used.Load())
		return round("-later")
	})
}

// post draws the same payment as text does, as a journal entry.
func (p *pairs) post(n uint64, reference string) string {
	from, to := p.next(n)
	return fmt.Sprintf(`Post ref "%s" debit "a%d" 1 XXX, credit "a%d" 1 XXX`, reference, from, to)
}
