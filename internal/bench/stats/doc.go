// Package stats has the code that all benchmarks of Juno share: statistics of samples, the formats
// of a result and of a figure, and the description of the machine.
//
// A sample is the outcome of one run. Figures are medians, because one run in a few is disturbed,
// and come with the range of the runs. The package measures nothing itself, and bench/report writes
// the page.
package stats
