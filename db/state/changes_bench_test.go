package state

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"testing"

	"juno"
)

// BenchmarkBatch measures what a run of 1,000 transfers between 100 accounts costs in all: apply,
// fold, and the state hash at the end.
func BenchmarkBatch(b *testing.B) {
	l := newLedger(b, true)
	hash, changes := setHashOf(l.view), Changes{}
	request := juno.RequestID(0)
	b.ReportAllocs()
	for b.Loop() {
		for i := range 1000 {
			request++
			text := fmt.Sprintf("transfer(account%d->account%d, 1%%1)", i%100, (i+7)%100)
			c := juno.Command{
				Key: keyAlice.Public().ID(), Request: request,
				Language: juno.LanguageHoplite, Text: text, Batched: true,
			}
			l.last++
			e := juno.Entry{Index: l.last, Type: juno.EntryCommand, Payload: c.Payload()}
			if _, err := l.machine.Apply(l.view, &e, &l.fx); err != nil {
				b.Fatal(err)
			}
			changes.Fold(&l.fx)
			for _, w := range l.fx.Writes {
				l.view[string(w.Key)] = bytes.Clone(w.After)
			}
		}
		changes.Flush(hash)
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/1000, "ns/transfer")
}

// BenchmarkChanges measures what the state hash costs for one change of a random balance.
func BenchmarkChanges(b *testing.B) {
	for _, accounts := range []int{1000, 100_000, 1_000_000} {
		b.Run(fmt.Sprint(accounts), func(b *testing.B) {
			hash, changes, rng := &SetHash{}, Changes{}, rand.New(rand.NewPCG(1, 2))
			key := AppendBalanceKey(nil, "cust0000000", "USD")
			w := Write{key, make([]byte, 9), make([]byte, 8)}
			fx := &Effects{Writes: []Write{w}}
			b.ReportAllocs()
			for b.Loop() {
				binary.BigEndian.PutUint32(w.Key[8:], uint32(rng.IntN(accounts)))
				if changes.Fold(fx); changes.Full() {
					changes.Flush(hash)
				}
			}
		})
	}
}
