package scrub

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

const day = 24 * time.Hour

// disk is a part of some files, each read in one step.
type disk struct {
	files, fileBytes int64
	reads            []atomic.Int64
	fails            atomic.Bool
	file             string
}

func newDisk(t *testing.T, files, fileBytes int64) *disk {
	return &disk{
		files: files, fileBytes: fileBytes, reads: make([]atomic.Int64, files),
		file: filepath.Join(t.TempDir(), "scrub.round"),
	}
}

func (d *disk) step(_ context.Context, cursor []byte, pace Pace) ([]byte, error) {
	if d.fails.Load() {
		return nil, errors.New("input/output error")
	}
	if cursor == nil {
		cursor = []byte{0}
	}
	if err := pace(d.fileBytes); err != nil {
		return nil, err
	}
	d.reads[cursor[0]].Add(1)
	if int64(cursor[0]) == d.files-1 {
		return nil, nil
	}
	return []byte{cursor[0] + 1}, nil
}

func (d *disk) start(period time.Duration) *Scrubber {
	part := Part{Name: "log", Bytes: func() int64 { return d.files * d.fileBytes }, Step: d.step}
	return Start(Options{
		FS: vfs.OS{}, File: d.file, Period: period, Parts: []Part{part}, Warn: func(string) {},
		Delay: time.Minute,
	})
}

func (d *disk) read() (n int64) {
	for i := range d.reads {
		n += d.reads[i].Load()
	}
	return n
}

// after lets virtual time pass, and returns the report and the problem.
func after(s *Scrubber, d time.Duration) (r juno.StorageReport, problem string) {
	<-time.After(d)
	synctest.Wait()
	problem = s.Report(&r)
	return r, problem
}

func TestALargeDirectoryTakesItsPeriod(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(t, 100, 10<<30)
		s := d.start(day)
		defer s.Stop()
		r, _ := after(s, day/2)
		if n := d.read(); n < 48 || n > 51 || r.Scrubs != 0 || r.ScrubAgeMillis != -1 {
			t.Errorf("%d of 100 files after half the period: %+v", n, r)
		}
		if r, _ := after(s, day/2+time.Hour); r.Scrubs != 1 {
			t.Errorf("after the period: %+v", r)
		}
	})
}

func TestASmallDirectoryIsReadOnceInAPeriod(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(t, 10, 1<<20)
		s := d.start(day)
		if after(s, time.Minute-time.Second); d.read() != 0 {
			t.Error("a ledger that is open briefly was read")
		}
		after(s, time.Hour)
		s.Stop()
		s = d.start(day)
		defer s.Stop()
		if r, _ := after(s, day-2*time.Hour); r.Scrubs != 1 || d.read() != 10 {
			t.Errorf("%d files within the period: %+v", d.read(), r)
		}
		if r, _ := after(s, 2*time.Hour); r.Scrubs != 2 || d.read() != 20 {
			t.Errorf("%d files after the period: %+v", d.read(), r)
		}
	})
}

func TestAPassResumesAfterRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(t, 100, 10<<30)
		var r juno.StorageReport
		for runs := 0; r.Scrubs == 0; runs++ {
			if runs > 5 {
				t.Fatalf("%d of 100 files after %d quarters of the period", d.read(), runs)
			}
			s := d.start(day)
			r, _ = after(s, day/4)
			s.Stop()
		}
		if d.reads[50].Load() != 1 {
			t.Errorf("a file was read %d times", d.reads[50].Load())
		}
	})
}

func TestARequestReadsEverythingAtOnce(t *testing.T) {
	for _, period := range []time.Duration{0, day} {
		synctest.Test(t, func(t *testing.T) {
			d := newDisk(t, 100, 10<<30)
			s := d.start(period)
			defer s.Stop()
			after(s, day/2)
			first := d.reads[0].Load()
			if period == 0 && first != 0 {
				t.Error("a pass without a period")
			}
			wanted := s.Request()
			if r, _ := after(s, 0); r.Scrubs != wanted || d.reads[0].Load() != first+1 {
				t.Errorf("period %s: want %d scrubs from the beginning: %+v", period, wanted, r)
			}
		})
	}
}

func TestAPartThatCannotBeReadIsAProblemUntilItCan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(t, 3, 1)
		d.fails.Store(true)
		s := d.start(0)
		defer s.Stop()
		s.Request()
		if _, problem := after(s, time.Minute); !strings.Contains(problem, "input/output error") {
			t.Errorf("problem %q", problem)
		}
		d.fails.Store(false)
		s.Request()
		if r, problem := after(s, time.Minute); problem != "" || r.Scrubs != 2 {
			t.Errorf("problem %q: %+v", problem, r)
		}
	})
}

func TestADamagedRecordBeginsAnew(t *testing.T) {
	for _, text := range []string{
		"\x00\x00", `{"pass":{"began_ms":946684800000,"part":7}}`, `{"began_ms":99999999999999}`,
	} {
		synctest.Test(t, func(t *testing.T) {
			d := newDisk(t, 3, 1)
			if err := vfs.WriteFile(vfs.OS{}, d.file, []byte(text)); err != nil {
				t.Fatal(err)
			}
			s := d.start(day)
			defer s.Stop()
			if r, _ := after(s, time.Hour); r.Scrubs != 1 || d.read() != 3 {
				t.Errorf("%q: %d files: %+v", text, d.read(), r)
			}
		})
	}
}
