package bench

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"juno/internal/bench/stats"
	"juno/internal/cli"
)

const (
	// pairsMin is how many pairs an interval needs.
	pairsMin = 5
	// quietShare is how busy the processors may be before a run, and quietWait how long a run waits
	// for that.
	quietShare = 0.1
	quietWait  = 30 * time.Second
	// sideTimeMax bounds one run of one program.
	sideTimeMax = 20 * time.Minute
)

// comparison is one figure of two programs, taken in turn.
type comparison struct {
	Name    string    `json:"name"`
	Figure  string    `json:"figure"` // the unit, "p50", "p99", "cpu", or a key of usage
	Clients int       `json:"clients,omitempty"`
	Nodes   int       `json:"nodes,omitempty"`
	This    []float64 `json:"this"` // one number for each pair
	With    []float64 `json:"with"`
	Ratio   float64   `json:"ratio"` // median of this/with, pair by pair
	Low     float64   `json:"low"`   // the interval that has the true median in 9 of 10 cases
	High    float64   `json:"high"`
}

// pairing runs a measure with two programs alternately, so that other load on the machine disturbs
// both alike.
type pairing struct {
	*bench
	with  string   // the other program
	flags []string // the flags of the measure, as they were given
	busy  []float64
	all   []comparison
}

// sharedFlags returns the flags that were given and that both programs get.
func sharedFlags(set *flag.FlagSet) []string {
	var flags []string
	set.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "with", "pairs", "json", "samples", "cpuprofile", "profiles":
			return
		}
		flags = append(flags, "--"+f.Name+"="+f.Value.String())
	})
	return flags
}

// compare takes a measure of this program and of another, pair by pair.
func (p *pairing) compare(word string, pairs int, asJSON bool) error {
	if _, err := partsOf(word); err != nil {
		return err
	}
	if pairs < pairsMin {
		return cli.Usagef("want at least %d pairs: fewer have no interval", pairsMin)
	}
	this, err := os.Executable()
	if err != nil {
		return err
	}
	for i := range pairs {
		sides := []string{this, p.with}
		results := make([][]result, len(sides))
		for n := range sides {
			n = (n + i) % len(sides) // neither is always the first
			if results[n], err = p.side(sides[n], word); err != nil {
				return fmt.Errorf("pair %d, %s: %w", i+1, sides[n], err)
			}
		}
		p.add(results[0], results[1])
		p.say("pair %d of %d", i+1, pairs)
	}
	p.all = slices.DeleteFunc(p.all, func(c comparison) bool { return len(c.This) != pairs })
	for i := range p.all {
		p.all[i].evaluate()
	}
	p.say("processors busy before the runs: median %.0f %%, at most %.0f %%",
		100*stats.Median(p.busy), 100*slices.Max(p.busy))
	if asJSON {
		return json.NewEncoder(p.Out).Encode(p.all)
	}
	return writeComparisons(p.Out, p.all)
}

// side runs one program once. Its nodes are processes of the same program.
func (p *pairing) side(program, word string) ([]result, error) {
	busy, err := awaitQuiet(p.ctx)
	if err != nil {
		return nil, err
	}
	p.busy = append(p.busy, busy)
	ctx, cancel := context.WithTimeout(p.ctx, sideTimeMax)
	defer cancel()
	args := append([]string{"bench", "--json", "--samples=1"}, p.flags...)
	var said strings.Builder
	c := exec.CommandContext(ctx, program, append(args, word)...)
	c.Stderr = &said
	out, err := c.Output()
	if err != nil {
		return nil, fmt.Errorf("%w\n%s", err, said.String())
	}
	var results []result
	if err := json.Unmarshal(out, &results); err != nil {
		return nil, fmt.Errorf("read its results: %w", err)
	}
	used := c.ProcessState
	whole := result{Name: "juno/process"}
	whole.CPU = float64((used.UserTime() + used.SystemTime()).Microseconds())
	whole.Samples, whole.Unit = []float64{voluntarySwitches(used)}, "switches"
	return append(results, whole), nil
}

// awaitQuiet waits until the processors have little to do, but not for ever, and returns how busy
// they are.
func awaitQuiet(ctx context.Context) (share float64, err error) {
	for end := time.Now().Add(quietWait); ; {
		used, all := processorTicks()
		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
			return 0, ctx.Err()
		}
		usedNow, allNow := processorTicks()
		if allNow <= all {
			return 0, nil // this system does not say
		}
		share = float64(usedNow-used) / float64(allNow-all)
		if share <= quietShare || time.Now().After(end) {
			return share, nil
		}
	}
}

// add notes the figures of one pair that both programs have.
func (p *pairing) add(this, with []result) {
	for i := range this {
		a := &this[i]
		same := slices.IndexFunc(with, func(b result) bool {
			return a.Name == b.Name && a.Clients == b.Clients && a.Nodes == b.Nodes
		})
		if same < 0 {
			continue
		}
		b := &with[same]
		p.note(a, a.Unit, a.Median(), b.Median())
		p.note(a, "p50", a.P50, b.P50)
		p.note(a, "p99", a.P99, b.P99)
		p.note(a, "cpu", a.CPU, b.CPU)
		for _, name := range usage(a.Uses).names() {
			p.note(a, name, a.Uses[name], b.Uses[name])
		}
	}
}

// note adds one pair to a figure, if both programs have measured it.
func (p *pairing) note(of *result, figure string, this, with float64) {
	if this == 0 || with == 0 {
		return
	}
	i := slices.IndexFunc(p.all, func(c comparison) bool {
		return c.Name == of.Name && c.Clients == of.Clients && c.Nodes == of.Nodes &&
			c.Figure == figure
	})
	if i < 0 {
		i = len(p.all)
		p.all = append(p.all, comparison{
			Name: of.Name, Figure: figure, Clients: of.Clients, Nodes: of.Nodes,
		})
	}
	p.all[i].This = append(p.all[i].This, this)
	p.all[i].With = append(p.all[i].With, with)
}

// evaluate computes the ratio and its confidence interval.
func (c *comparison) evaluate() {
	ratios := make([]float64, len(c.This))
	for i := range ratios {
		ratios[i] = c.This[i] / c.With[i]
	}
	slices.Sort(ratios)
	cut := outside(len(ratios))
	c.Ratio = stats.Median(ratios)
	c.Low, c.High = ratios[cut], ratios[len(ratios)-1-cut]
}

// outside returns how many of n sorted samples may be left out at each end, so that the others
// still enclose the true median with a probability of 90%. Whatever the noise, a sample lies above
// the median with probability one half, so the binomial distribution applies.
func outside(n int) int {
	ways, missed := 1.0, 0.0 // of 2^n: draws with that many samples below the median, and up to it
	for cut := range n / 2 {
		missed += 2 * ways / math.Pow(2, float64(n))
		if missed > 0.1 {
			return max(cut-1, 0)
		}
		ways = ways * float64(n-cut) / float64(cut+1)
	}
	return 0
}

// verdict describes whether the interval shows a difference between the programs.
func (c *comparison) verdict() string {
	switch {
	case c.Low > 1:
		return "more"
	case c.High < 1:
		return "less"
	}
	return "no difference shown"
}

func writeComparisons(w io.Writer, all []comparison) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(t, "measure\tclients\tnodes\tfigure\tthis\twith\tratio\t90 % interval\t\t")
	for i := range all {
		c := &all[i]
		this, with := result{Samples: c.This}, result{Samples: c.With}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t%s\t%.3f\t%.3f–%.3f\t%s\t\n",
			strings.TrimPrefix(c.Name, "juno/"), blankZero(c.Clients), blankZero(c.Nodes), c.Figure,
			c.print(&this), c.print(&with), c.Ratio, c.Low, c.High, c.verdict())
	}
	return t.Flush()
}

// print prints the median in the unit of the figure.
func (c *comparison) print(r *result) string {
	switch c.Figure {
	case "p50", "p99", "cpu", nodesCPU, clientCPU:
		return micros(r.Median())
	}
	return figures(r.Median())
}
