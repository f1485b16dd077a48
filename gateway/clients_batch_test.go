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
		signing := d.open(s, s, true)
		signing.fails("Invalid: with a signing key the entries are one command, and only 1250 ",
			"post_all", slices.Repeat(cent, 1251))
		signing.applied("post_all", slices.Repeat(cent, 1250),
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
