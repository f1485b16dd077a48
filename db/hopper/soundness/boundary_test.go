package soundness

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
)

// TestStateEdges is TestEdges for the limits that depend on modules, rows and keys.
func TestStateEdges(t *testing.T) {
	b := newBank(t)
	b.sign("a")
	b.env.Gas = hopper.GasMax
	b.must(`(module rows always (defrecord R (s Text)) (deftable t R)
		(defpub add! ((a Text) (b Text)) Unit (insert! t "k" (new R (s (concat a a b))))))`)
	b.must(times(33, "(module flat# always)") + "(module deep1 always)")
	for i := 1; i < 16; i++ {
		b.must(fmt.Sprintf("(module deep%d always (use deep%d))", i+1, i))
	}
	sized := func(name string, bytes int) {
		b.must(fmt.Sprintf("%-*s)", bytes-1, "(module "+name+" always"))
	}
	for i := range 8 {
		sized(fmt.Sprint("large", i), 60<<10)
	}
	const large = 8 * 60 << 10
	for _, e := range []struct {
		name string
		most int
		code juno.Code
		text func(n int) string
	}{
		{"keys of a guard", 64, hopper.CodeGuard, func(n int) string {
			keys := ""
			for i := range n {
				keys += " " + keyOf(byte(i)).String()
			}
			return "(keys-any (list" + keys + "))"
		}},
		{"bytes of a row", 64 << 10, juno.CodeSize, func(n int) string { // a field counts 16
			return fmt.Sprintf("(rows.add! %q %q)", strings.Repeat("x", 30_000),
				strings.Repeat("x", n-16-60_000))
		}},
		{"imports", 32, juno.CodeSize, func(n int) string {
			return "(module m always " + times(n, "(use flat#)") + ")"
		}},
		{"imports within each other", 16, juno.CodeSize, func(n int) string {
			return fmt.Sprintf("(module m always (use deep%d))", n-1)
		}},
		{"bytes of used modules", 512 << 10, juno.CodeSize, func(n int) string {
			sized(fmt.Sprint("rest", n), n-large)
			return times(8, "(use large#)") + fmt.Sprintf("(use rest%d) 1", n)
		}},
	} {
		for n, want := range map[int]juno.Code{e.most: "", e.most + 1: e.code} {
			text := e.text(n)
			out, err := b.warm.Exec(b.state, &b.env, text)
			if err != nil {
				t.Fatal(err)
			}
			if (out.Err == nil) != (want == "") || out.Err != nil && out.Err.Code != want {
				t.Errorf("%d %s: %.300v, want %q", n, e.name, out.Err, want)
			}
		}
	}
}
