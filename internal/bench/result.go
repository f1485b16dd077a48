package bench

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"juno/internal/bench/stats"
)

type result = stats.Result

// writeResults prints results for people, or as one JSON array with a result to a line.
func writeResults(w io.Writer, results []result, asJSON bool) error {
	if asJSON {
		return stats.Write(w, results)
	}
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(t, "measure\tclients\tmedian\tunit\tspread\tp50\tp99\tcpu\t")
	for i := range results {
		r := &results[i]
		if r.Failure != "" {
			continue // it was said
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%.0f %%\t%s\t%s\t%s\t\n",
			strings.TrimPrefix(r.Name, "juno/"), blankZero(r.Clients), figures(r.Median()), r.Unit,
			100*r.Spread(), micros(r.P50), micros(r.P99), micros(r.CPU))
	}
	if err := t.Flush(); err != nil {
		return err
	}
	return writeUses(w, results)
}

// writeUses prints what the nodes of clusters have used, if there were any.
func writeUses(w io.Writer, results []result) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	for i := range results {
		r := &results[i]
		for _, name := range usage(r.Uses).names() {
			value := figures(r.Uses[name])
			if name == nodesCPU || name == clientCPU {
				value = micros(r.Uses[name])
			}
			fmt.Fprintf(t, "%s\t%s\t%s\t%s\t\n", strings.TrimPrefix(r.Name, "juno/"),
				blankZero(r.Clients), name, value)
		}
	}
	return t.Flush()
}

func blankZero(n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprint(n)
}

// micros prints microseconds in a unit that reads well; nothing where none were measured.
func micros(us float64) string {
	if us == 0 {
		return ""
	}
	return time.Duration(us * 1e3).Round(10 * time.Nanosecond).String()
}

// figures prints a number without digits that mean nothing.
func figures(x float64) string {
	if x >= 1000 {
		return fmt.Sprintf("%.0f", x)
	}
	return fmt.Sprintf("%.3g", x)
}
