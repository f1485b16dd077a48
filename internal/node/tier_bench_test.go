package node

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/test/testcluster"
)

// BenchmarkTierScan scans the same 200,000 entries in a node's log and in the archive of another
// that has dropped them, in turns. A cold scan is the first after the node's start.
func BenchmarkTierScan(b *testing.B) {
	const entries = 200_000
	const post = `Post ref "INV-%d" debit "c" 0.%02d USD, credit "b" 0.%02[2]d USD`
	vault := newVault(b)
	options := func(address string) Options {
		o := tiered(b, address)
		o.SegmentBytes = 1 << 20
		return o
	}
	build := func(address string) *Ledger {
		path := filepath.Join(b.TempDir(), "books")
		_, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 10_000})
		if err != nil {
			b.Fatal(err)
		}
		l := openWith(b, path, options(address))
		must(b, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1",
			"CreateCurrency USD 2", `Open "c" floor none`)
		for i := 0; i < entries+30_000; i += 1000 {
			texts := make([]string, 1000)
			for j := range texts {
				texts[j] = fmt.Sprintf(post, i+j, 1+(i+j)%99)
			}
			submitTexts(b, l, "operator", juno.Batch, texts...)
		}
		return l
	}
	local, archived := build(""), build(vault)
	archiveTo(b, archived, vault)
	testcluster.Await(b, "the log to shrink", func() bool {
		submitTexts(b, archived, "operator", juno.Batch, pay(1000)...)
		return archived.Dropped() > entries
	})
	for _, scan := range []struct{ name, text string }{
		{"journal", "SELECT count(*), max(reference) FROM journal"},
		{"commands", "SELECT sum(length(body)) FROM commands"},
		{"log", "SELECT max(hash) FROM log"},
		{"postings", "SELECT count(*), max(log_index) FROM postings"},
	} {
		b.Run(scan.name, func(sub *testing.B) {
			var spent [2][2]time.Duration // by node, cold and warm
			for sub.Loop() {
				local, archived = reopen(b, local, options("")), reopen(b, archived, options(vault))
				for node, l := range []*Ledger{local, archived} {
					for warm := range 2 {
						began := time.Now()
						query(sub, l, fmt.Sprint(scan.text, " WHERE log_index <= ", entries))
						spent[node][warm] += time.Since(began)
					}
				}
			}
			sub.ReportMetric(0, "ns/op")
			for i, name := range []string{"cold", "warm"} {
				sub.ReportMetric(spent[0][i].Seconds()*1000/float64(sub.N), "local-"+name+"-ms")
				sub.ReportMetric(float64(spent[1][i])/float64(spent[0][i]), name+"-ratio")
			}
		})
	}
}
