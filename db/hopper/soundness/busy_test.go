package soundness

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
)

// times writes something n times. Each # in it is its number.
func times(n int, text string) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(strings.ReplaceAll(text, "#", fmt.Sprint(i)))
	}
	return b.String()
}

// busyPrograms each kept a node busy for seconds, or for ever, for little gas.
var busyPrograms = []struct {
	name, text string
	code       juno.Code
}{
	{
		"a number with an exponent",
		`(fold (lambda (n i) (if (= (text->rat "1.5e999999") none) n i)) 0 (range 0 300))`,
		"",
	},
	{
		"variables that no call needs",
		`(fold (lambda (n i) (if true n (let (` + times(4000, "(v# 1) ") +
			`) 0))) 0 (range 0 10000))`,
		hopper.CodeGas,
	},
	{
		"variables that functions keep",
		`(len (map (lambda (i) (if true (lambda ((n Int)) i) (let (` + times(4000, "(v# 1) ") +
			`) (lambda ((n Int)) i)))) (range 0 1000)))`,
		hopper.CodeMemory,
	},
	{
		"a large type that is compared often",
		`(module busy always (defun f ((x (Option (Tuple ` +
			times(8, "(Tuple"+strings.Repeat(" (Tuple Int Int Int Int Int Int Int Int)", 8)+")") +
			`)))) Int 1) (defun g () Int (do ` + times(8000, "(f none)") + ` 1)))`,
		hopper.CodeSize,
	},
}

// TestBusyPrograms: work follows from gas. Allocated bytes measure the work, whatever the machine.
func TestBusyPrograms(t *testing.T) {
	const compileBytesMax, gasBytesMax = 32 << 20, 128
	b := newBank(t)
	b.sign("o")
	b.env.Gas = hopper.GasMax
	for _, c := range busyPrograms {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		out, err := hopper.New().Exec(b.state, &b.env, c.text)
		if err != nil {
			t.Fatal(err)
		}
		runtime.ReadMemStats(&after)
		var code juno.Code
		if out.Err != nil {
			code = out.Err.Code
		}
		most := uint64(compileBytesMax + gasBytesMax*out.Gas)
		if used := after.TotalAlloc - before.TotalAlloc; used > most || code != c.code {
			t.Errorf("%s: %q after %d bytes and %d gas, want %q within %d bytes: %.300v", c.name,
				code, used, out.Gas, c.code, most, out.Err)
		}
	}
}

// TestSortCostsTheSame: gas is a part of what nodes agree on, so it does not follow from how the
// standard library sorts, which changes.
func TestSortCostsTheSame(t *testing.T) {
	b := newBank(t)
	list := make([]string, 200)
	for i := range list {
		list[i] = fmt.Sprint(i * 7919 % 200)
	}
	cost := func() int64 {
		out, err := b.warm.Exec(b.state, &b.env,
			"(sort-by (lambda (n) n) (list "+strings.Join(list, " ")+"))")
		if err != nil || out.Err != nil {
			t.Fatal(err, out.Err)
		}
		return out.Gas
	}
	mixed := cost()
	slices.Sort(list)
	sorted := cost()
	if slices.Reverse(list); mixed != sorted || cost() != sorted {
		t.Errorf("%d gas in some order, %d sorted, %d reversed", mixed, sorted, cost())
	}
}
