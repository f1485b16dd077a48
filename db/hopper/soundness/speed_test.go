package soundness

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno/db/hopper"
)

// commands are what people send, each from its text to its outcome.
var commands = []struct {
	name, text string
	goal       time.Duration // 0: none
}{
	{"a transfer", `(transfer! "alice" "bob" "USD" 1)`, 15 * time.Microsecond},
	{
		"a call of a module with money", `(desk.receive! "bob" (withdraw! "alice" "USD" 1))`,
		20 * time.Microsecond,
	},
	{
		"a hold that is placed and captured",
		`(desk.hold! "h" (withdraw! "alice" "USD" 5)) (desk.capture! "h" "bob" 3)`, 0,
	},
	{
		"100 transfers in one command",
		strings.Repeat(`(transfer! "alice" "bob" "USD" 0.01) `, 100), 0,
	},
}

// deskModule is what they call.
const deskModule = `(module desk always
	(defrecord Hold (amount Rat))
	(deftable holds Hold)
	(defpub receive! ((to Text) {c Text} (m (Asset c))) Unit (deposit! to m))
	(defpub hold! ((id Text) {c Text} (m (Asset c))) Unit
	  (insert! holds id (new Hold (amount (amount m))))
	  (deposit! (vault id) m))
	(defpub capture! ((id Text) (to Text) (n Rat)) Unit
	  (let ((h (fetch holds id)))
	    (delete! holds id)
	    (transfer! (vault id) to "USD" n)
	    (transfer! (vault id) "alice" "USD" (- h.amount n)))))`

// hopliteTransfers is what one program of the prototype can do at most.
const hopliteTransfers = 1249

// prototypeTransfer is what the prototype's evaluator takes for one, compiled with ghc -O0 as its
// authors did: 1.2 s for 10,000.
const prototypeTransfer = 120 * time.Microsecond

func hopliteProgram(transfers int) string {
	one := `(#transfer "open" "alice" (% 1 100) "s") `
	return "(let ((x 1)) " + strings.Repeat(one, transfers) + ")"
}

// speeds measures whole commands, and returns the rows of a table.
func (b *bank) speeds(t *testing.T) string {
	b.must(deskModule)
	var rows strings.Builder
	measure := func(name string, goal time.Duration, parts int, run func() (*hopper.Outcome,
		error),
	) {
		var all []time.Duration
		for range 9 {
			const times = 200
			begin := processorTime(t)
			for range times {
				if out, err := run(); err != nil || out.Err != nil {
					t.Fatalf("%s: %v %v", name, err, out)
				}
			}
			all = append(all, (processorTime(t)-begin)/time.Duration(times*parts))
		}
		slices.Sort(all)
		want := ""
		if goal > 0 {
			want = goal.String()
		}
		fmt.Fprintf(&rows, "| %s | %.1f µs | %.1f to %.1f µs | %s |\n", name, micros(all[4]),
			micros(all[0]), micros(all[8]), want)
	}
	for _, c := range commands {
		measure(c.name, c.goal, 1, func() (*hopper.Outcome, error) {
			return b.warm.Exec(b.state, &b.env, c.text)
		})
	}
	text := hopliteProgram(hopliteTransfers)
	const hoplite = "a transfer of the prototype, 1,249 in a program"
	measure(hoplite, prototypeTransfer/5, hopliteTransfers,
		func() (*hopper.Outcome, error) { return b.warm.ExecHoplite(b.state, &b.env, text, "USD") })
	return rows.String()
}

func micros(d time.Duration) float64 { return float64(d.Nanoseconds()) / 1000 }

// processorTime returns how long this process has computed, however busy the machine is.
func processorTime(t *testing.T) time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		t.Fatal(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
