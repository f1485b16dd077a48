package gateway

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
)

func TestClientsPostAll(t *testing.T) {
	one := named{"postings": pay("alice", "bob", "1")}
	dear := named{"postings": pay("alice", "bob", "90")}
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l := d.open(s, s, signs)
			l.returns(`{*"code":"E-FUNDS",*"entry":2,*"message":"entries[2]: *}`, "post_all",
				[]named{one, one, dear})
			l.returns(`{*"entry":0,*"message":"entries[0]: *}`, "post_all", []named{dear})
			for _, replayed := range []string{"", `"replayed":true*`} {
				l.returns(`{*"entry":1,*"message":"entries[1]: *`+replayed+`}`, "post_all",
					[]named{one, dear}, named{"idempotency_key": "refused"})
			}
			l.fails("Invalid: entries[1]: reference is empty", "post_all",
				[]named{one, {"postings": one["postings"], "reference": ""}})
			l.fails("Invalid", "post_all", []named{{"postings": one["postings"], "ref": "r"}})
			l.fails("Invalid", "post_all", []named{one}, named{"reference": "r"})
			l.fails("Invalid", "post_all", []named{})
			s.wantCell("12.5", bobBalance)

			var entries []named
			for _, name := range []string{`a"`, "b"} {
				entries = append(entries, named{
					"postings": one["postings"], "reference": name, "id": "p-" + name,
					"memo": "##CODE",
				})
			}
			keyed := []any{[]named{one, one}, named{"idempotency_key": "k"}}
			for _, args := range [][]any{{entries}, keyed} {
				first, again := l.applied("post_all", args...), l.applied("post_all", args...)
				if first.Replayed || !again.Replayed || again.Index != first.Index {
					t.Errorf("%+v, then %+v", first, again)
				}
			}
			s.wantCell("16.5", bobBalance)
			l.returns(`[{*"id":"p-b",*}]`, "lookup", "b")
			l.returns(`{*"code":"E-ID",*}`, "post", one["postings"], named{"id": "p-b"})
			l.returns(`{*"code":"E-ID",*}`, "reverse", "b", named{"id": "p-b"})
			l.get(new([]any), "follow", 1, s.count(logLength), named{"journal": "all"})
		}
	})
}

func TestClientsPostMany(t *testing.T) {
	cent := []named{{"postings": pay("alice", "bob", "0.01")}}
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		d.open(s, s, true).applied("post_all", slices.Repeat(cent, 1250),
			named{"idempotency_key": strings.Repeat(`"`, 200)})

		l := d.open(s, &loser{s, []int{0, 504}}, false)
		o := l.applied("post_all", slices.Repeat(cent, 5000))
		if s.wantCell("75", bobBalance); !o.Replayed {
			t.Errorf("the response was lost, and the retry is no replay: %+v", o)
		}
		// The head of the batch, and a command of it that is beyond the size of other batches.
		for _, index := range []int{o.Index - 1, o.Index + juno.BatchCommandsMax + 1} {
			var entry []map[string]any
			l.get(&entry, "follow", index, 1)
			l.get(new([]string), "prove_entry", entry[0])
		}
		long := []named{{"postings": cent[0]["postings"], "memo": fmt.Sprintf("%61440d", 0)}}
		l.fails("Invalid: a batch holds at most", "post_all", slices.Repeat(long, 256))
	})
}

func TestClientsSignBatches(t *testing.T) {
	cent := []named{{"postings": pay("alice", "bob", "0.01")}}
	many, dear := slices.Repeat(cent, 1251), named{"postings": pay("alice", "bob", "90")}
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{}) // which signs nothing
		unlucky := d.open(s, &loser{s, []int{0, 504}}, true)
		o := unlucky.applied("post_all", slices.Repeat(cent, 5000))
		if s.wantCell("62.5", bobBalance); !o.Replayed {
			t.Errorf("the response was lost, and the retry is no replay: %+v", o)
		}

		l := d.open(s, s, true)
		for _, replayed := range []bool{false, true} {
			var o map[string]any
			l.get(&o, "post_all", append(slices.Clip(many), dear), named{"idempotency_key": "dear"})
			_, marked := o["replayed"]
			if o["code"] != "E-FUNDS" || o["entry"] != 1251.0 || marked != replayed {
				t.Errorf("replayed %t: %v", replayed, o)
			}
			l.get(new([]string), "prove", o)
			o["entry"] = 1250
			l.fails("Refused", "prove", o)
		}
		l.returns(`{*"code":"E-IDEMPOTENCY",*}`, "post_all", many, named{"idempotency_key": "dear"})
		s.wantCell("62.5", bobBalance)

		key := named{"idempotency_key": "k"}
		first, again := l.applied("post_all", many, key), l.applied("post_all", many, key)
		if first.Replayed || !again.Replayed || again.Index != first.Index {
			t.Errorf("%+v, then %+v", first, again)
		}
		l.get(new([]string), "prove", first)
		l.get(new([]string), "prove", again)
		l.applied("post", cent[0]["postings"])
		s.wantCell("75.02", bobBalance)

		// The gateway executes the batch, and claims that its numbers are taken.
		d.open(s, &loser{s, []int{409}}, true).applied("post_all", many)
		s.wantCell("87.53", bobBalance)
	})
}

// A batch that takes the next numbers finds one of them used by another worker.
func TestClientsBatchNumberTaken(t *testing.T) {
	long := named{"postings": pay("alice", "bob", "1"), "memo": fmt.Sprintf("%40000d", 0)}
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		a, b := twins(d, s, s)
		a.get(new(string), "sign", cent)
		a.applied("send", cent)
		b.applied("post_all", []named{long, long})
		s.wantCell("14.51", bobBalance)
	})
}

// A long batch jumps past the window of request numbers, in which the other calls have theirs.
func TestClientsBatchAmongSends(t *testing.T) {
	entries := slices.Repeat([]named{{"postings": pay("alice", "bob", "0.01")}}, 1251)
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		var sent int
		d.open(s, s, true).get(&sent, "post_all_among_sends", entries, cent)
		if paid := s.count(countCents); paid != len(entries)+sent {
			t.Errorf("%d payments, want %d and %d", paid, len(entries), sent)
		}
	})
}
