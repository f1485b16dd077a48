package main

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"text/template"

	"juno/internal/bench/stats"
)

// record is what one part has measured, and how.
type record struct {
	Commit   string
	Machine  stats.Machine
	Trial    bool `json:",omitempty"`
	Failed   bool `json:",omitempty"`
	Minutes  float64
	Commands []string
	Results  stats.Results
}

// key names a result within its part, as in "juno/cluster-many 4×512" with nodes and clients.
func key(r stats.Result) string {
	if r.Nodes == 0 && r.Clients == 0 {
		return r.Name
	}
	return fmt.Sprintf("%s %d×%d", r.Name, max(r.Nodes, 1), r.Clients)
}

// Find returns the result with a key, or one without samples.
func (r record) Find(wanted string) stats.Result {
	i := slices.IndexFunc(r.Results, func(r stats.Result) bool { return key(r) == wanted })
	if i < 0 {
		return stats.Result{}
	}
	return r.Results[i]
}

// Interval prints the samples of a result.
func (r record) Interval(key string) string { return stats.Interval(r.Find(key).Samples) }

// Ratio prints the ratios of two results, which have one sample for each round.
func (r record) Ratio(of, over string) string {
	return stats.Interval(ratios(r.Find(of).Samples, r.Find(over).Samples))
}

// MeanWithin prints the geometric mean of a result, and the range of its samples.
func (r record) MeanWithin(key string) string {
	samples := r.Find(key).Samples
	return stats.Within(stats.GeometricMean(samples), samples)
}

// Median prints the median of a result, divided by a unit.
func (r record) Median(key string, unit float64) string { return figure(r.Find(key).Median() / unit) }

// Mean prints the geometric mean of a result.
func (r record) Mean(key string) string { return r.summary(key, stats.GeometricMean) }

// InverseMean prints the inverse of the geometric mean of a result, which turns ratios of time into
// a ratio of speed.
func (r record) InverseMean(key string) string {
	return r.summary(key, func(all []float64) float64 { return 1 / stats.GeometricMean(all) })
}

// Over prints the ratio of two results' medians.
func (r record) Over(of, other string) string { return over(r.Find(of), r.Find(other)) }

// Note prints the note of a result.
func (r record) Note(key string) string { return cmp.Or(r.Find(key).Note, stats.Missing) }

// Least prints the least sample of a result.
func (r record) Least(key string) string { return r.summary(key, slices.Min) }

// Greatest prints the greatest sample of a result.
func (r record) Greatest(key string) string { return r.summary(key, greatest) }

func (r record) summary(key string, of func([]float64) float64) string {
	if samples := r.Find(key).Samples; len(samples) > 0 {
		return figure(of(samples))
	}
	return stats.Missing
}

// Count prints the sum of a result's samples, which may be 0.
func (r record) Count(key string) string {
	if samples := r.Find(key).Samples; len(samples) > 0 {
		return fmt.Sprint(sum(samples))
	}
	return stats.Missing
}

// Loop prints the cells of a closed loop: its rate and its latency.
func (r record) Loop(key string) string { return r.Interval(key) + " | " + r.Latency(key) }

// Latency prints the cells for p50 and p99, in ms.
func (r record) Latency(key string) string {
	found := r.Find(key)
	return figure(found.P50/1e3) + " | " + figure(found.P99/1e3)
}

func figure(x float64) string {
	if x == 0 {
		return stats.Missing
	}
	return stats.Figure(x)
}

// over prints the ratio of two results' medians.
func over(a, b stats.Result) string {
	if b.Median() == 0 {
		return stats.Missing
	}
	return figure(a.Median() / b.Median())
}

// page has the records by the names of their parts. Its text is made from them alone.
type page map[string]record

func samplesPath(path string) string { return strings.TrimSuffix(path, ".md") + ".samples.json" }

// readPage returns what earlier runs have measured.
func readPage(path string) (page, error) {
	p := page{}
	text, err := os.ReadFile(samplesPath(path))
	if errors.Is(err, fs.ErrNotExist) {
		return p, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &p)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", samplesPath(path), err)
	}
	return p, nil
}

// write writes the samples, a part to a line, and then the page.
func (p page) write(path string) error {
	var lines []string
	for _, name := range names(parts) {
		if r, measured := p[name]; measured {
			line, err := json.Marshal(r)
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			lines = append(lines, fmt.Sprintf("%q: %s", name, line))
		}
	}
	samples := "{\n" + strings.Join(lines, ",\n") + "\n}\n"
	if err := os.WriteFile(samplesPath(path), []byte(samples), 0o644); err != nil {
		return err
	}
	var text bytes.Buffer
	if err := pageTemplate.Execute(&text, p); err != nil {
		return err
	}
	return os.WriteFile(path, text.Bytes(), 0o644)
}

// Part returns the record of a part, which is empty if that was never measured.
func (p page) Part(name string) record { return p[name] }

// Measured is Part for a section that the page has only with results; without any it returns nil.
func (p page) Measured(name string) *record {
	if r := p[name]; len(r.Results) > 0 {
		return &r
	}
	return nil
}

// Origins lists the measured parts by machine and commit, each as in "`payments` (39.6)".
func (p page) Origins() map[string]map[string][]string {
	origins := map[string]map[string][]string{}
	for _, name := range names(parts) {
		r, measured := p[name]
		if !measured {
			continue
		}
		text, machine := fmt.Sprintf("`%s` (%.1f)", name, r.Minutes), r.Machine.String()
		if r.Failed {
			text += " **with a failure**"
		}
		if origins[machine] == nil {
			origins[machine] = map[string][]string{}
		}
		origins[machine][r.Commit] = append(origins[machine][r.Commit], text)
	}
	return origins
}

// First returns the record of the first part that was measured.
func (p page) First() record {
	for _, name := range names(parts) {
		if r, measured := p[name]; measured {
			return r
		}
	}
	return record{}
}

//go:embed page.tmpl
var pageText string

var pageTemplate = template.Must(template.New("page").Funcs(template.FuncMap{
	"parts": func() []part { return parts },
	"list":  func(items ...any) []any { return items },
	"over":  over,
	"join":  strings.Join,
}).Parse(pageText))
