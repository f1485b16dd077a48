// Command languages measures the same transfer in Hopper, the language of Juno's contracts, in
// Starlark and in WebAssembly, and how many transfers a ledger executes as verbs and as programs.
//
//	go run . -juno ../../bin/juno     prints tables of make bench PARTS=contracts
//	go test -bench .
//
// It is a module of its own, because it depends on Juno.
//
// Each language reads a balance, compares it, and writes two. Hopper does so in the ledger of Juno,
// whose rules it keeps, and types the command before; the others in a map of numbers. Nothing is
// signed, logged or stored.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"
)

// opening is what alice has, and amount what each transfer moves to bob.
const (
	opening = 1_000_000_000
	amount  = 1
)

// contestant is one way to carry out a transfer.
type contestant struct {
	name    string
	run     func() error
	balance func(account string) int64
}

// contestants returns all ways, and what ends them.
func contestants(ctx context.Context) (all []contestant, end func() error, err error) {
	h, err1 := newHopper()
	s, err2 := newStarlark()
	w, err3 := newWASM(ctx)
	if err := errors.Join(err1, err2, err3); err != nil {
		return nil, nil, err
	}
	text := func(run func(string) error, text string) func() error {
		return func() error { return run(text) }
	}
	transfer := fmt.Sprintf(`transfer("alice", "bob", %d)`, amount)
	return []contestant{
		{
			"Hopper, `(transfer! \"alice\" \"bob\" \"USD\" 1)`",
			text(h.run, fmt.Sprintf(`(transfer! "alice" "bob" "USD" %d)`, amount)), h.balance,
		},
		{
			"Hopper, a call of a contract with an asset",
			text(h.run, fmt.Sprintf(`(desk.receive! "bob" (withdraw! "alice" "USD" %d))`, amount)),
			h.balance,
		},
		{"Starlark, a call of a contract that is loaded", text(s.run, transfer), s.balance},
		{"Starlark, with the contract in the command", text(s.runAlone, transfer), s.balance},
		{
			"WebAssembly (wazero), one instance for all commands",
			func() error { return w.run(amount) }, w.balance,
		},
		{
			"WebAssembly, an instance for each command",
			func() error { return w.runFresh(amount) }, w.balance,
		},
		{
			"WebAssembly, with the contract in the command",
			func() error { return w.runCompiled(amount) }, w.balance,
		},
	}, w.close, nil
}

func main() {
	juno := flag.String("juno", "", "the juno binary; empty: the languages alone")
	flag.Parse()
	if err := report(context.Background(), *juno); err != nil {
		fmt.Fprintln(os.Stderr, "languages:", err)
		os.Exit(1)
	}
}

const languagesHead = `## Comparison with other languages

The same transfer, from the client's input to the new balances in memory. Medians of nine
interleaved runs, and their range. Hopper also type-checks the command, authorizes the debit and
meters gas.

| | time | spread |
|---|---|---|
`

func report(ctx context.Context, juno string) error {
	all, end, err := contestants(ctx)
	if err != nil {
		return err
	}
	times := make([][]time.Duration, len(all))
	for range 9 {
		for i, c := range all {
			took, err := timeOf(c.run)
			if err != nil {
				return fmt.Errorf("%s: %w", c.name, err)
			}
			times[i] = append(times[i], took)
		}
	}
	var b strings.Builder
	b.WriteString(languagesHead)
	for i, c := range all {
		slices.Sort(times[i])
		fmt.Fprintf(&b, "| %s | %.1f µs | %.1f to %.1f µs |\n", c.name, micros(times[i][4]),
			micros(times[i][0]), micros(times[i][8]))
	}
	if juno != "" {
		err = ledgers(ctx, &b, juno)
	}
	fmt.Print(b.String())
	return errors.Join(err, end())
}

func micros(d time.Duration) float64 { return float64(d.Nanoseconds()) / 1000 }

// timeOf returns how much time of the processors one run takes.
func timeOf(run func() error) (time.Duration, error) {
	const least = 50 * time.Millisecond
	begin, n := processorTime(), 0
	for processorTime()-begin < least {
		for range 100 {
			if err := run(); err != nil {
				return 0, err
			}
		}
		n += 100
	}
	return (processorTime() - begin) / time.Duration(n), nil
}

// processorTime returns what this process has used on all processors.
func processorTime() time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		panic(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
