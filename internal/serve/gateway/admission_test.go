package gateway

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/test/testenv"
)

// fill starts as many writes as a ledger gets that answers nothing.
func (a *admission) fill(t *testing.T, weight int) {
	t.Helper()
	for range runningMin / weight {
		if err := a.enter(t.Context(), weight); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAdmissionBoundaries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var small, large admission
		small.fill(t, weightMin)
		for _, c := range []struct {
			wait time.Duration
			want error
		}{{admitWithin - 1, nil}, {admitWithin + 1, errOverloaded}} {
			time.AfterFunc(c.wait, func() { small.leave(weightMin, false) })
			if err := small.enter(t.Context(), weightMin); !errors.Is(err, c.want) {
				t.Errorf("after %s: got %v, want %v", c.wait, err, c.want)
			}
		}
		var workers sync.WaitGroup
		for i := range patientWrites + 1 {
			workers.Go(func() {
				err := large.enter(t.Context(), weightMax)
				if (err == nil) != (i < patientWrites) {
					t.Errorf("slow batch %d: %v", i+1, err)
				}
				if err == nil {
					<-time.After(time.Minute)
					large.leave(weightMax, true)
				}
			})
			synctest.Wait()
		}
		workers.Wait()
	})
}

// TestAdmissionKeepsTheRate offers writes at a fixed rate to a model of a ledger, which executes
// one at a time and answers after a delay.
func TestAdmissionKeepsTheRate(t *testing.T) {
	testenv.Slow(t)
	const length, patience = 5 * time.Second, 2 * time.Second
	for _, c := range []struct {
		name                  string
		weight                int
		every, execute, delay time.Duration
	}{
		{"batches, ten times the capacity", weightMax, 5e6, 50e6, 10e6},
		{"payments, ten times the capacity", weightMin, 200e3, 2e6, 10e6},
		{"a distant cluster with spare capacity", weightMin, 500e3, 100e3, 200e6},
		{"batches, twice the capacity", weightMax, 25e6, 50e6, 10e6},
	} {
		synctest.Test(t, func(t *testing.T) {
			var a admission
			var inTime, refused atomic.Int64
			var callers sync.WaitGroup
			executing := make(chan struct{}, 1)
			for range length / c.every {
				began := <-time.After(c.every)
				callers.Go(func() {
					if a.enter(context.Background(), c.weight) != nil {
						refused.Add(1)
						return
					}
					executing <- struct{}{}
					<-time.After(c.execute)
					<-executing
					if (<-time.After(c.delay)).Sub(began) < patience {
						inTime.Add(1)
					}
					a.leave(c.weight, true)
				})
			}
			callers.Wait()
			want, overloaded := int64(length/max(c.every, c.execute)), c.execute > c.every
			if inTime.Load() < want || overloaded != (refused.Load() > 0) {
				t.Errorf("%s: %d in time, want %d; %d refused", c.name, inTime.Load(), want,
					refused.Load())
			}
		})
	}
}

func TestARefusedWriteIsNotAccepted(t *testing.T) {
	s := signingSite(t)
	body, before := batchOf(entryOf("1", "")), s.count(logLength)
	s.admissionOf("another token").fill(t, weightMin)
	s.admissionOf("").fill(t, weightMin)
	w := s.ask("POST", "/v1/batches", body, "Idempotency-Key: k")
	if w.Code != http.StatusTooManyRequests || w.Header().Get("Retry-After") != "1" {
		t.Errorf("status %d, headers %v: %s", w.Code, w.Header(), w.Body)
	}
	if got := s.count(logLength); got != before {
		t.Errorf("the log has %d entries, want %d", got, before)
	}
	s.expect("GET /readyz", "", http.StatusOK, "")
	s.admissionOf("").leave(weightMin, false)
	answer := s.ask("POST", "/v1/batches", body, "Idempotency-Key: k").Body.String()
	if !strings.Contains(answer, isApplied) || strings.Contains(answer, "replayed") {
		t.Errorf("the retry: %s", answer)
	}
}

func TestSlowUploadsDelayNoWrite(t *testing.T) {
	s := signingSite(t)
	var uploads sync.WaitGroup
	defer uploads.Wait()
	for range runningMin / weightMax {
		body, upload := io.Pipe()
		defer upload.Close()
		r := httptest.NewRequest("POST", "http://127.0.0.1/v1/batches", body)
		r.Header.Set("Content-Type", typeJSON)
		uploads.Go(func() { s.ServeHTTP(httptest.NewRecorder(), r) })
		if _, err := io.WriteString(upload, strings.Repeat(" ", 2*weightMax)); err != nil {
			t.Fatal(err)
		}
	}
	s.expect(batchRoute, batchOf(entryOf("1", "")), http.StatusOK, isApplied)
}
