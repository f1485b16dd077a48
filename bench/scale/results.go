package main

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"strings"

	"juno/bench/measure"
)

// results are the measurements of one part.
type results struct {
	Commit   string
	Machine  measure.Machine
	Scale    int
	Seconds  float64
	Versions map[string]string    // of the other programs
	Series   map[string][]float64 // one sample per round, in order
}

func (r *results) add(name string, sample float64) {
	r.Series[name] = append(r.Series[name], sample)
}

// report has the results of the parts, by name.
type report map[string]*results

func rawPath(page string) string { return strings.TrimSuffix(page, ".md") + ".json" }

// readReport returns the results that are kept beside a page.
func readReport(page string) (report, error) {
	all := report{}
	if page == "" {
		return all, nil
	}
	raw, err := os.ReadFile(rawPath(page))
	if errors.Is(err, fs.ErrNotExist) {
		return all, nil
	} else if err != nil {
		return nil, err
	}
	return all, json.Unmarshal(raw, &all)
}

func (all report) write(page string) error {
	raw, err := json.Marshal(all)
	if err != nil {
		return err
	}
	raw = []byte(strings.ReplaceAll(string(raw), `],"`, "],\n\"") + "\n") // a series to a line
	return errors.Join(os.WriteFile(rawPath(page), raw, 0o644),
		os.WriteFile(page, []byte(all.markdown()), 0o644))
}
