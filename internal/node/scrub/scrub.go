package scrub

import (
	"context"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

const (
	// bytesPerSecondMin is the rate of a small directory, whose pass then ends before its period.
	// At a rate that filled the period, a part would hold one file open for hours.
	bytesPerSecondMin = 1 << 20
	// pauseMin is the shortest pause that is worth waking up for.
	pauseMin = 50 * time.Millisecond
	// savePeriod bounds the work that a crash loses.
	savePeriod = time.Minute
	// A step is tried up to tries times, since it also fails when its files are being replaced.
	tries      = 3
	retryAfter = 2 * time.Second
)

// Pace takes the number of bytes that a step has read, and returns when the step may read more. Its
// error ends the step.
type Pace = func(bytes int64) error

// Part is one kind of files.
type Part struct {
	Name string
	// Bytes estimates what a pass reads.
	Bytes func() int64
	// Step reads on from a cursor, which is nil at the beginning. It returns the next cursor, or
	// nil at the end. Damage that it finds is not an error.
	Step func(ctx context.Context, cursor []byte, pace Pace) (next []byte, err error)
}

// Options configure a Scrubber.
type Options struct {
	FS     vfs.FS
	File   string        // records the progress
	Period time.Duration // 0: passes run only on request
	Delay  time.Duration // before the first pass that nobody has requested; at most Period
	Parts  []Part
	Warn   func(string)
}

// Scrubber runs the passes in a goroutine. Its methods are safe for concurrent use.
type Scrubber struct {
	o    Options
	wake chan struct{}
	stop context.CancelFunc
	done chan struct{}

	mu      sync.Mutex
	record  record
	reading int64 // bytes of the step that is under way
}

// Start continues where the file says that the last run ended.
func Start(o Options) *Scrubber {
	ctx, stop := context.WithCancel(context.Background())
	s := &Scrubber{
		o: o, wake: make(chan struct{}, 1), stop: stop, done: make(chan struct{}),
		record: load(o.FS, o.File),
	}
	go s.run(ctx, time.Now().Add(min(o.Delay, o.Period)))
	return s
}

// Stop ends the goroutine.
func (s *Scrubber) Stop() {
	s.stop()
	<-s.done
}

// Request asks for a pass at full speed that begins after the call. That pass is complete once the
// Scrubs of Report have reached the returned number. Requests that come together share a pass.
func (s *Scrubber) Request() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := &s.record
	r.Wanted = r.Passes + 1
	// A requested pass that is under way began too early, so one more must follow it.
	if r.Pass != nil && r.Pass.Requested {
		r.Wanted++
	}
	select {
	case s.wake <- struct{}{}:
	default:
	}
	return r.Wanted
}

// Report fills in the progress. It returns the message about a part that the last pass could not
// read, or "".
func (s *Scrubber) Report(to *juno.StorageReport) (problem string) {
	to.ScrubBytes = s.bytes()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.record.report(to)
	to.ScrubbedBytes = min(to.ScrubbedBytes+s.reading, to.ScrubBytes)
	return s.record.Problem
}

func (s *Scrubber) bytes() (sum int64) {
	for _, p := range s.o.Parts {
		sum += p.Bytes()
	}
	return sum
}

func (s *Scrubber) run(ctx context.Context, earliest time.Time) {
	defer close(s.done)
	for {
		p := s.await(ctx, earliest)
		if p == nil {
			return
		}
		s.read(ctx, *p)
		s.save()
	}
}

// await returns the next pass, or the one to resume, when it is due; nil when ctx has ended.
func (s *Scrubber) await(ctx context.Context, earliest time.Time) *pass {
	for ctx.Err() == nil {
		s.mu.Lock()
		p, wait := s.record.next(time.Now(), earliest, s.o.Period)
		s.mu.Unlock()
		if p != nil {
			return p
		}
		s.pause(ctx, wait)
	}
	return nil
}

// pause waits for d, or until a request comes or ctx ends.
func (s *Scrubber) pause(ctx context.Context, d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
	case <-s.wake:
	case <-ctx.Done():
	}
}

// read takes the steps of a pass, until its end or until a requested pass replaces it.
func (s *Scrubber) read(ctx context.Context, p pass) {
	ctx, abandon := context.WithCancel(ctx)
	defer abandon()
	pace := s.pacer(ctx, abandon, p.Requested)
	var saved time.Time
	if p.Part < 0 || p.Part >= len(s.o.Parts) { // the file is damaged
		p.Part, p.Cursor = 0, nil
	}
	for failed := 0; p.Part < len(s.o.Parts); {
		if time.Since(saved) >= savePeriod {
			s.save()
			saved = time.Now()
		}
		part := s.o.Parts[p.Part]
		next, err := part.Step(ctx, p.Cursor, pace)
		// The scrubber was stopped, or a request has replaced this pass.
		if pace(0) != nil {
			return
		}
		failed++
		if err != nil && failed < tries {
			s.pause(ctx, retryAfter)
			continue
		}
		if err != nil {
			next, p.Problem = nil, fmt.Sprintf("the %s could not be scrubbed: %v", part.Name, err)
			s.o.Warn(p.Problem)
		}
		failed, p.Cursor = 0, next
		if next == nil {
			p.Part++
		}
		s.note(&p)
	}
}

// note records a pass after a step.
func (s *Scrubber) note(p *pass) {
	s.mu.Lock()
	defer s.mu.Unlock()
	p.Bytes += s.reading
	s.reading = 0
	s.record.advance(*p, p.Part == len(s.o.Parts), time.Now())
}

// pacer returns the Pace of a pass. Unless the pass is requested, the Pace pauses to keep the rate,
// and calls abandon as soon as a request has come. At most one second that was lost elsewhere is
// made up for, so that there is no long burst.
func (s *Scrubber) pacer(ctx context.Context, abandon func(), requested bool) Pace {
	rate := float64(bytesPerSecondMin)
	if s.o.Period > 0 {
		rate = max(rate, float64(s.bytes())/s.o.Period.Seconds())
	}
	due := time.Now()
	return func(bytes int64) error {
		s.mu.Lock()
		s.reading += bytes
		replaced := !requested && s.record.Wanted > s.record.Passes
		if replaced {
			s.reading = 0
			abandon()
		}
		s.mu.Unlock()
		if floor := time.Now().Add(-time.Second); due.Before(floor) {
			due = floor
		}
		due = due.Add(time.Duration(float64(bytes) / rate * float64(time.Second)))
		if wait := time.Until(due); !requested && wait >= pauseMin {
			s.pause(ctx, wait)
		}
		return ctx.Err()
	}
}

func (s *Scrubber) save() {
	s.mu.Lock()
	r := s.record
	s.mu.Unlock()
	if err := r.save(s.o.FS, s.o.File); err != nil {
		s.o.Warn(fmt.Sprintf("record the progress of the scrub: %v", err))
	}
}
