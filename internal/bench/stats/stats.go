package stats

import (
	"fmt"
	"math"
	"slices"
	"time"
)

// Median returns the middle sample, or the mean of the two in the middle; 0 without samples.
func Median[T ~float64 | ~int64](samples []T) T {
	n := len(samples)
	if n == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(samples))
	return (sorted[(n-1)/2] + sorted[n/2]) / 2
}

// Mean is NaN without samples.
func Mean(samples []float64) float64 {
	sum := 0.0
	for _, sample := range samples {
		sum += sample
	}
	return sum / float64(len(samples))
}

// GeometricMean is NaN without samples.
func GeometricMean(samples []float64) float64 {
	logs := make([]float64, len(samples))
	for i, sample := range samples {
		logs[i] = math.Log(sample)
	}
	return math.Exp(Mean(logs))
}

// Spread returns the range of the samples as a share of their median, or 0 if the median is 0.
func Spread(samples []float64) float64 {
	median := Median(samples)
	if median == 0 {
		return 0
	}
	return (slices.Max(samples) - slices.Min(samples)) / median
}

// Percentile returns the smallest latency, in µs, that more than the given share of the latencies
// does not exceed, or the greatest if the share is 1. It returns 0 if there are none, and sorts its
// argument.
func Percentile(latencies []time.Duration, share float64) float64 {
	if len(latencies) == 0 {
		return 0
	}
	slices.Sort(latencies)
	at := min(int(share*float64(len(latencies))), len(latencies)-1)
	return float64(latencies[at].Nanoseconds()) / 1e3
}

// Missing stands for a figure that was not measured.
const Missing = "–"

// Interval prints the median, and in parentheses the least and the greatest of several samples.
func Interval(samples []float64) string { return Within(Median(samples), samples) }

// Within is Interval with another figure in the place of the median.
func Within(value float64, samples []float64) string {
	switch len(samples) {
	case 0:
		return Missing
	case 1:
		return Figure(samples[0])
	}
	return fmt.Sprintf("%s (%s–%s)", Figure(value), Figure(slices.Min(samples)),
		Figure(slices.Max(samples)))
}

// Figure prints three significant digits, with commas between thousands.
func Figure(x float64) string {
	if x == 0 || math.IsNaN(x) || math.IsInf(x, 0) {
		return fmt.Sprint(x)
	}
	digits := 2 - int(math.Floor(math.Log10(math.Abs(x))))
	if digits > 0 {
		return fmt.Sprintf("%.*f", digits, x)
	}
	scale := math.Pow(10, float64(-digits))
	text := fmt.Sprintf("%.0f", math.Round(x/scale)*scale)
	for i := len(text) - 3; i > 0 && text[i-1] != '-'; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}
