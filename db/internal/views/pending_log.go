package views

import (
	"fmt"
	"iter"
	"unsafe"

	"juno"
	"juno/db/internal/store"
	sqlquery "juno/internal/query"
)

// pendingLog is the committed log followed by one uncommitted entry for each step of a SQL
// transaction. The uncommitted entries have no chain hashes, and all have the same time and signer.
// batched says that their commands belong to an atomic batch, rather than being signed alone.
type pendingLog struct {
	Log
	head    juno.Index // the last committed entry
	time    juno.Millis
	signer  *juno.KeyRecord
	steps   []sqlquery.Step
	batched bool
	earlier int // how many earlier steps of the trial the node has kept (see keptCache)
}

// pendingLog returns the log of the view with writes after it.
func (v *View) pendingLog(w *sqlquery.Writes) (*pendingLog, error) {
	signers, err := v.signersOf([]string{w.Client})
	if err != nil {
		return nil, err
	}
	t, err := v.l.times.At(v.at)
	return &pendingLog{
		Log: v.l.options.Log, head: v.at, time: max(t, w.Time), signer: signers[0], steps: w.All(),
		batched: w.Command == "",
	}, err
}

// indexOf returns the log index of a step.
func (p *pendingLog) indexOf(step int) juno.Index { return p.head + 1 + juno.Index(p.earlier+step) }

// isPending reports whether an index belongs to one of the uncommitted entries.
func (p *pendingLog) isPending(index juno.Index) bool {
	return p.head < index && index <= p.LastIndex()
}

// bytes returns the memory of the steps.
func (p *pendingLog) bytes() int {
	const stepBytes, changeBytes = unsafe.Sizeof(p.steps[0]), 2 * unsafe.Sizeof(sqlquery.Change{})
	n := 0
	for _, s := range p.steps {
		n += int(stepBytes) + len(s.Command) + int(changeBytes)*len(s.Changes)
	}
	return n
}

// entry returns the log entry of a step, and its command. A step that has changes instead of a
// command becomes a no-op entry.
func (p *pendingLog) entry(step int) (juno.Entry, juno.Command) {
	e, text := juno.Entry{Index: p.indexOf(step), Time: p.time}, p.steps[step].Command
	if text == "" {
		e.Type = juno.EntryNoop
		return e, juno.Command{}
	}
	c := juno.Command{
		Key: p.signer.ID, Request: juno.RequestID(p.earlier + step + 1), Batched: p.batched,
		Language: juno.CommandLanguage(text), Text: text,
	}
	e.Type, e.Payload = juno.EntryCommand, c.Payload()
	return e, c
}

// LastIndex returns the last uncommitted entry, or head if there are no steps.
func (p *pendingLog) LastIndex() juno.Index { return p.head + juno.Index(len(p.steps)) }

// Entry implements Log.
func (p *pendingLog) Entry(index juno.Index) (juno.Entry, error) {
	if !p.isPending(index) {
		return p.Log.Entry(index)
	}
	e, _ := p.entry(int(index - p.head - 1))
	return e, nil
}

// Entries implements Log.
func (p *pendingLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	return func(yield func(juno.Entry, error) bool) {
		if end := min(to, p.head+1); from < end {
			for e, err := range p.Log.Entries(from, end) {
				if !yield(e, err) || err != nil {
					return
				}
			}
		}
		for index := max(from, p.head+1); index < to && p.isPending(index); index++ {
			if !yield(p.Entry(index)) {
				return
			}
		}
	}
}

// Chain implements Log for committed entries.
func (p *pendingLog) Chain(from, to juno.Index) iter.Seq2[juno.Chained, error] {
	if to <= p.head+1 {
		return p.Log.Chain(from, to)
	}
	return func(yield func(juno.Chained, error) bool) {
		yield(juno.Chained{}, fmt.Errorf("%w: entry %d is not committed", store.ErrRange, p.head+1))
	}
}
