package stats

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestMedianAndSpread(t *testing.T) {
	for _, test := range []struct {
		samples        []float64
		median, spread float64
	}{
		{nil, 0, 0},
		{[]float64{4}, 4, 0},
		{[]float64{3, 1, 2}, 2, 1},
		{[]float64{4, 1, 3, 2}, 2.5, 1.2},
		{[]float64{0, 0}, 0, 0},
	} {
		r := Result{Samples: slices.Clone(test.samples)}
		if r.Median() != test.median || r.Spread() != test.spread {
			t.Errorf("%v: got %v and %v, want %v and %v",
				test.samples, r.Median(), r.Spread(), test.median, test.spread)
		}
		if !slices.Equal(r.Samples, test.samples) {
			t.Errorf("samples were reordered: %v, want %v", r.Samples, test.samples)
		}
	}
}

func TestPercentile(t *testing.T) {
	var latencies []time.Duration
	for i := 100; i > 0; i-- {
		latencies = append(latencies, time.Duration(i)*time.Microsecond)
	}
	for share, want := range map[float64]float64{0: 1, 0.5: 51, 0.99: 100, 1: 100} {
		if got := Percentile(latencies, share); got != want {
			t.Errorf("percentile %v: got %v, want %v", share, got, want)
		}
	}
	if got := Percentile(nil, 0.5); got != 0 {
		t.Errorf("no latencies: got %v, want 0", got)
	}
}

func TestWriteAndRead(t *testing.T) {
	want := []Result{
		{
			Name: "juno/transfer", Unit: "transfers/s", Clients: 16,
			Samples: []float64{1, 2.5}, P50: 3,
		},
		{Name: "juno/bytes", Unit: "bytes", Samples: []float64{312}, Note: "a \"quoted\" note"},
		{Name: "juno/size", Samples: []float64{}, Failure: "out of memory"},
	}
	var b bytes.Buffer
	if err := Write(&b, want); err != nil {
		t.Fatal(err)
	}
	got, err := Read(&b)
	if err != nil {
		t.Fatal(err)
	}
	equal := func(a, b Result) bool {
		return a.Name == b.Name && a.Unit == b.Unit && a.Clients == b.Clients && a.P50 == b.P50 &&
			a.P99 == b.P99 && a.Note == b.Note && a.Failure == b.Failure &&
			slices.Equal(a.Samples, b.Samples)
	}
	if !slices.EqualFunc(got, want, equal) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestReadRefuses(t *testing.T) {
	for _, text := range []string{
		``, `{}`, `[{"name":"juno","unit":"s","samples":[1]}]`, `[{"name":"juno/x","unit":"s"}]`,
		`[{"name":"juno/x","samples":[1]}]`, `[{"name":"/x","unit":"s","samples":[1]}]`,
		`[{"name":"juno/x","unit":"s","samples":[1],"p50":3}]`,
	} {
		if got, err := Read(strings.NewReader(text)); err == nil {
			t.Errorf("%s: got %v, want an error", text, got)
		}
	}
}

func TestFigure(t *testing.T) {
	for x, want := range map[float64]string{
		0: "0", 0.00123: "0.00123", 1.5: "1.50", 12.34: "12.3", 99.96: "100.0", 312: "312",
		1234: "1,230", 54321: "54,300", 1234567: "1,230,000", -1234: "-1,230", 999: "999",
	} {
		if got := Figure(x); got != want {
			t.Errorf("Figure(%v): got %q, want %q", x, got, want)
		}
	}
}
