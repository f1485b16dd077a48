package importer

import (
	"sort"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// A control character takes several bytes in a command, so a memo can fill one.
func TestEntrySizeBoundary(t *testing.T) {
	testenv.Slow(t)
	b := newBench(t)
	b.paymentsOnly = true
	b.do("CreateCurrency USD 2", `Open "suspense" floor none`, `Open "plain"`)
	run := func(controls, letters int) string {
		memo := strings.Repeat("\x1b", controls) + strings.Repeat("x", letters)
		return b.run("date,amount,memo\n2025-03-02,-1,"+memo+"\n", "account plain; match none")
	}
	tooLong := func(got string) bool { return strings.Contains(got, "bytes as a command") }
	controls := sort.Search(20_000, func(n int) bool { return tooLong(run(n, 1)) }) - 1
	for letters := 2; ; letters++ {
		got := run(controls, letters)
		if strings.Contains(got, "takes 65537 bytes") {
			break
		}
		if !strings.Contains(got, "1 added") {
			t.Fatalf("%d letters: %.300s", letters, got)
		}
	}
}
