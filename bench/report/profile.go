package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/google/pprof/profile"
)

// A sample of a worker's profile belongs to the goroutine that has such a function in its stack.
const (
	applierFunction = "juno/cluster.(*applier).run"
	clientFunction  = "main.(*node).load"
)

// addApplierShares adds a sample for each CPU profile of a workload of bench/scale.
func (j *job) addApplierShares(dir, workload string) error {
	names, err := fs.Glob(os.DirFS(dir), workload+".*.prof")
	if err != nil {
		return err
	}
	for _, name := range names {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		p, err := profile.ParseData(data)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if share := applierShare(p); share > 0 {
			j.Results.Add("juno/applier", "%", 100*share)
		} else if !j.trial { // which may be too short for a sample
			return fmt.Errorf("%s has no sample in %s", name, applierFunction)
		}
	}
	return nil
}

// applierShare returns the applier's share of the samples that are not the clients'.
func applierShare(p *profile.Profile) float64 {
	var applier, node int64
	for _, s := range p.Sample {
		if calls(s, applierFunction) {
			applier += s.Value[0]
		}
		if !calls(s, clientFunction) {
			node += s.Value[0]
		}
	}
	return float64(applier) / float64(max(node, 1))
}

func calls(s *profile.Sample, function string) bool {
	for _, at := range s.Location {
		for _, line := range at.Line {
			if line.Function != nil && strings.HasPrefix(line.Function.Name, function) {
				return true
			}
		}
	}
	return false
}
