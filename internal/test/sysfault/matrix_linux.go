//go:build amd64 || arm64

package sysfault

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

const (
	// firstCalls is how many calls at each place fail in turn, besides the last. Those between come
	// from the same loop.
	firstCalls = 2
	// processes is how many run at a time. They mostly wait for syncs and timers.
	processes = 8
)

// Scenario describes a process, and the checks that must pass whichever of its calls fails.
type Scenario struct {
	// Test names the Test function that is the process.
	Test string
	// Fixture is a directory of which each process gets a copy.
	Fixture string
	// Kills makes Matrix also kill the process at every call.
	Kills bool
	// Check examines what a process has left.
	Check func(t *testing.T, dir string, o *Outcome)
}

// Try runs the process with a fault, and checks it.
func (s *Scenario) Try(t *testing.T, fault Fault) *Outcome {
	t.Helper()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err == nil {
		err = copyTree(s.Fixture, dir)
	}
	if err != nil {
		t.Fatal(err)
	}
	o, err := Run(s.Test, dir, fault)
	if err != nil && strings.Contains(err.Error(), unsupported) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the process ended with %v:\n%s", o.Err, o.Output)
		}
	})
	s.Check(t, dir, o)
	return o
}

// Matrix runs the process without a fault, and then in a subtest for each of its calls. It returns
// the places at which a call has failed.
func (s *Scenario) Matrix(t *testing.T) map[Place]bool {
	t.Helper()
	clean := s.Try(t, Fault{})
	if clean.Err != nil {
		t.Fatal("the process fails without a fault")
	}
	var mu sync.Mutex
	var group sync.WaitGroup
	reached, slots := make(map[Place]bool), make(chan struct{}, processes)
	for _, fault := range s.faultsOf(clean.calls) {
		slots <- struct{}{}
		group.Go(func() {
			defer func() { <-slots }()
			t.Run(fault.String(), func(t *testing.T) {
				o := s.Try(t, fault)
				mu.Lock()
				defer mu.Unlock()
				if o.Injected {
					reached[fault.Place] = true
				}
			})
		})
	}
	group.Wait()
	return reached
}

func (s *Scenario) faultsOf(calls map[Place]int) (all []Fault) {
	for place, count := range calls {
		all = append(all, Fault{Place: place, Number: 1, Lasting: true})
		for n := 1; n <= count; n++ {
			if n <= firstCalls || n == count {
				all = append(all, Fault{Place: place, Number: n})
			}
			if s.Kills {
				all = append(all, Fault{Place: place, Number: n, Kill: true})
			}
		}
	}
	slices.SortFunc(all, func(a, b Fault) int { return cmp.Compare(a.String(), b.String()) })
	return all
}

// copyTree keeps the permissions, as key files need.
func copyTree(from, to string) error {
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		return err
	}
	return filepath.Walk(from, func(path string, info os.FileInfo, err error) error {
		if err != nil {
			return err
		}
		return os.Chmod(filepath.Join(to, path[len(from):]), info.Mode().Perm())
	})
}
