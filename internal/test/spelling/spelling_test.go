package spelling

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/query"
	"juno/internal/test/testenv"
)

func TestEverySpellingInEveryFrontEnd(t *testing.T) {
	testenv.Slow(t)
	seeds, lanesMax := testenv.Size[uint64](t, 1, 2), testenv.Size(t, 4, 100)
	for seed := range 2 * seeds {
		open := seed%2 == 1
		t.Run(fmt.Sprintf("seed %d, open %t", seed, open), func(t *testing.T) {
			t.Parallel()
			w, all := newWorld(t, open), payments(seed, 1)
			fronts := w.fronts()
			first := w.newLane(0, "the first lane", fronts[0].ways()[:1])
			want := first.verdicts(all)
			checkCoverage(t, want, open)
			lanes := []*lane{first}
			for _, f := range fronts {
				ways := f.ways()
				for i := range min(len(ways), lanesMax) {
					start := i * len(ways) / min(len(ways), lanesMax)
					l := w.newLane(len(lanes), f.name, slices.Concat(ways[start:], ways[:start]))
					l.compare(all, want)
					lanes = append(lanes, l)
				}
			}
			checkBooks(w, lanes)
		})
	}
}

// checkCoverage fails if the payments miss a rule.
func checkCoverage(t *testing.T, verdicts []verdict, open bool) {
	codes := []juno.Code{
		"", juno.CodeCeiling, juno.CodeStatus, juno.CodeAuth, juno.CodeReserved, juno.CodeCurrency,
		juno.CodeScale, juno.CodeNumSize,
	}
	if !open {
		codes = append(codes, juno.CodeFunds, juno.CodeAccount)
	}
	for _, code := range codes {
		if !slices.ContainsFunc(verdicts, func(v verdict) bool { return v.code == code }) {
			t.Errorf("no payment has the code %q", code)
		}
	}
}

// lane is a front end with accounts of its own.
type lane struct {
	*world
	front, prefix string
	ways          []way
	applied       []payment // with the memos that their spellings had a place for
}

func (w *world) newLane(number int, front string, ways []way) *lane {
	l := &lane{world: w, front: front, prefix: fmt.Sprintf("lane%03d-", number), ways: ways}
	w.operate(strings.ReplaceAll(accounts, "@", l.prefix))
	return l
}

// location matches what a front end or a program adds to a message, to say where the payment is.
var location = regexp.MustCompile(
	`^(entries\[0\]: |row 1 was refused: |cmd:1:\d+: )+|(?s:\n.*)`)

// send sends the n-th payment, and returns the verdict without the prefix and the location.
func (l *lane) send(n int, p payment, by way) verdict {
	p.source = strings.Replace(p.source, "@", l.prefix, 1)
	p.target = strings.Replace(p.target, "@", l.prefix, 1)
	p.reference = fmt.Sprint(l.prefix, "r", n)
	v := by.send(&p)
	if v.code == "" {
		l.applied = append(l.applied, p)
	}
	if v.code != "error" {
		v.message = location.ReplaceAllString(strings.ReplaceAll(v.message, l.prefix, "@"), "")
		// Only a front end that has no place for a hint appends the caution.
		v.message = strings.TrimSuffix(v.message, " ("+query.Caution(v.code, v.message)+")")
		v.message = query.Plain(v.code, v.message)
	}
	return v
}

func (l *lane) verdicts(all []payment) (verdicts []verdict) {
	for n, p := range all {
		verdicts = append(verdicts, l.send(n, p, l.ways[n%len(l.ways)]))
	}
	return verdicts
}

func (l *lane) compare(all []payment, want []verdict) {
	for n, got := range l.verdicts(all) {
		if l.front == importFront && slices.Contains(importAdvises, got.code) {
			got.message = want[n].message
		}
		if got != want[n] {
			l.t.Errorf("%s, %s: %q\n got %q\nwant %q", l.front, l.ways[n%len(l.ways)].name, all[n],
				got, want[n])
		}
	}
}

// checkBooks compares the balances of each lane with those of the first, and its rows and its feed
// with the payments that were applied.
func checkBooks(w *world, lanes []*lane) {
	balances := w.rows("SELECT name, currency, balance FROM accounts ORDER BY 1, 2")
	shown := map[string][]payment{"transfers": w.transfers(), "the feed": w.feed()}
	wantBalances := lanes[0].own(balances)
	for _, l := range lanes {
		if got := l.own(balances); !slices.Equal(got, wantBalances) {
			w.t.Errorf("%s: balances\n got %q\nwant %q", l.front, got, wantBalances)
		}
		for where, all := range shown {
			got, want := l.describe(all), l.describe(l.applied)
			for i := range max(len(got), len(want)) {
				if i >= min(len(got), len(want)) || got[i] != want[i] {
					w.t.Errorf("%s, %s:\n got %s\nwant %s", l.front, where, got[i:], want[i:])
					break
				}
			}
		}
	}
}

// own returns the rows of the lane's accounts, without its prefix.
func (l *lane) own(rows [][]string) (all []string) {
	for _, row := range rows {
		if rest, ok := strings.CutPrefix(strings.Join(row, "|"), l.prefix); ok {
			all = append(all, rest)
		}
	}
	return all
}

// describe returns the payments of the lane, with their amounts in one form.
func (l *lane) describe(payments []payment) (all []string) {
	for _, p := range payments {
		if strings.HasPrefix(p.source, l.prefix) || strings.HasPrefix(p.target, l.prefix) {
			all = append(all, fmt.Sprintf("%q to %q, %s %s, %q", p.source, p.target, p.exact(),
				p.currency, p.memo))
		}
	}
	return all
}
