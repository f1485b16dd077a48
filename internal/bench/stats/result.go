package stats

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

// Result is one measure of one system. The programs of the peers, which do not link Juno, print it
// through bench/measure.
type Result struct {
	Name    string    `json:"name"`            // "system/measure"
	Unit    string    `json:"unit"`            // the unit of a sample, such as "transfers/s"
	Clients int       `json:"clients"`         // concurrent clients; 0 where that means nothing
	Nodes   int       `json:"nodes,omitempty"` // the size of the cluster; 0 without one
	Samples []float64 `json:"samples"`         // one number for each run, in order
	P50     float64   `json:"p50_us"`          // latency of one operation, µs; 0 = not measured
	P99     float64   `json:"p99_us"`          // latency of one operation, µs; 0 = not measured
	// CPU time per unit on all cores, µs; 0 = not measured
	CPU float64 `json:"cpu_us,omitempty"`
	// Uses is what the nodes of a cluster have used for one unit, by name.
	Uses map[string]float64 `json:"uses,omitempty"`
	Note string             `json:"note"` // what a reader needs to interpret the result
	// Failure is the error that explains why there are no samples.
	Failure string `json:"failure,omitempty"`
}

// System is the part of the name before the slash.
func (r Result) System() string {
	system, _, _ := strings.Cut(r.Name, "/")
	return system
}

// Measure is the part of the name after the slash.
func (r Result) Measure() string {
	_, measure, _ := strings.Cut(r.Name, "/")
	return measure
}

// Median returns the median of the samples.
func (r Result) Median() float64 { return Median(r.Samples) }

// Spread returns the range of the samples as a share of their median.
func (r Result) Spread() float64 { return Spread(r.Samples) }

// Results holds the results of one program, in the order of their first samples.
type Results []Result

// Add appends a sample to the result with a name, and returns that result.
func (all *Results) Add(name, unit string, sample float64) *Result {
	i := slices.IndexFunc(*all, func(r Result) bool { return r.Name == name })
	if i < 0 {
		i, *all = len(*all), append(*all, Result{Name: name, Unit: unit})
	}
	r := &(*all)[i]
	r.Samples = append(r.Samples, sample)
	return r
}

// WriteFile writes the results to a file, as Write prints them.
func (all Results) WriteFile(path string) error {
	var b bytes.Buffer
	if err := Write(&b, all); err != nil {
		return err
	}
	return os.WriteFile(path, b.Bytes(), 0o644)
}

// Write prints the results as one JSON array, one result to a line.
func Write(w io.Writer, results []Result) error {
	var b strings.Builder
	b.WriteString("[")
	for i, r := range results {
		line, err := json.Marshal(r)
		if err != nil {
			return fmt.Errorf("encode %s: %w", r.Name, err)
		}
		if i > 0 {
			b.WriteString(",")
		}
		b.WriteString("\n")
		b.Write(line)
	}
	b.WriteString("\n]\n")
	_, err := io.WriteString(w, b.String())
	return err
}

// Read parses what Write prints and refuses results that cannot be compared.
func Read(r io.Reader) ([]Result, error) {
	decoder := json.NewDecoder(r)
	decoder.DisallowUnknownFields()
	var results []Result
	if err := decoder.Decode(&results); err != nil {
		return nil, fmt.Errorf("decode results: %w", err)
	}
	for _, result := range results {
		if result.System() == "" || result.Measure() == "" {
			return nil, fmt.Errorf("name %q, want system/measure", result.Name)
		}
		if result.Failure != "" && len(result.Samples) == 0 {
			continue
		}
		if result.Unit == "" || len(result.Samples) == 0 {
			return nil, fmt.Errorf("%s has unit %q and %d samples, want both",
				result.Name, result.Unit, len(result.Samples))
		}
	}
	return results, nil
}
