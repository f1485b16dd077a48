// Command execution applies random logs to a ledger, and prints every result, with traces and state
// hashes. It uses only the API of release 64830f6, so it builds with that release and with all later
// sources.
package main

import (
	"bufio"
	"context"
	"crypto/sha256"
	"flag"
	"fmt"
	"iter"
	"math/rand/v2"
	"os"
	"path/filepath"

	"juno"
	"juno/db"
	"juno/db/state"
)

var (
	dir        = flag.String("dir", "", "an empty directory for the stores")
	seeds      = flag.Uint64("seeds", 1, "number of logs")
	rules      = flag.Uint("rules", 4, "the newest rules version of the logs, at least 4")
	cacheBytes = flag.Int("cache", 0, "db.Options.CacheBytes")

	out = bufio.NewWriter(os.Stdout)
	ctx = context.Background()
)

func main() {
	flag.Parse()
	for seed := range *seeds {
		execute(seed, drawLog(seed, uint8(*rules)))
	}
	check(out.Flush())
}

// execute applies a log in slices that also end inside batches, and opens the store again between
// some of them.
func execute(seed uint64, d *draw) {
	o := db.Options{
		Dir: filepath.Join(*dir, fmt.Sprint(seed)), Genesis: d.genesis, Log: &d.log,
		CacheBytes: *cacheBytes, PointEvery: 2500,
	}
	l, r := must(db.Open(o)), rand.New(rand.NewPCG(seed, 1))
	for rest := d.entries; len(rest) > 0; {
		some := rest[:min(1+r.IntN(1<<r.IntN(12)), len(rest))]
		rest = rest[len(some):]
		for i, result := range must(l.Apply(some)) {
			c, _ := juno.ParseCommand(some[i].Payload)
			if result.Code == juno.CodeSyntax {
				result.Message = "" // it lists the words that the program knows, and is in no hash
			}
			fmt.Fprintf(out, "%d/%d\t%q\t%.300q\t%q %s %x\n", seed, some[i].Index, result.Code,
				c.Text, result.Message, result.Hash(), sha256.Sum256([]byte(result.Program)))
		}
		progress := must(l.State().Get(state.ProgressKey()))
		fmt.Fprintf(out, "progress with the trace %x\n", progress)
		if must(state.ParseProgress(progress)).BatchLeft > 0 {
			continue
		}
		if r.IntN(3) == 0 {
			pos, hash, err := l.StateHash(ctx)
			fmt.Fprintln(out, "state hash", pos, hash, err)
		}
		if r.IntN(12) == 0 {
			check(l.Close())
			l = must(db.Open(o))
		}
	}
	fmt.Fprintln(out, "state hash", must(l.Checkpoint(ctx)).StateHash)
	check(l.Check(ctx)) // the stored elements have that hash
	check(l.Close())
	check(os.RemoveAll(o.Dir))
}

// log is a db.Log in memory.
type log struct {
	entries []juno.Entry
	hashes  []juno.Hash // from the genesis on
}

func (l *log) Start() juno.Pos                        { return juno.Pos{Hash: l.hashes[0]} }
func (l *log) LastIndex() juno.Index                  { return juno.Index(len(l.entries)) }
func (l *log) Entry(i juno.Index) (juno.Entry, error) { return l.entries[i-1], nil }
func (l *log) Archived() bool                         { return false }
func (l *log) Epochs() ([]juno.EpochChange, error)    { return nil, nil }

func (l *log) Pos(i juno.Index) (juno.Pos, error) {
	return juno.Pos{Index: i, Hash: l.hashes[i]}, nil
}

func (l *log) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	return func(yield func(juno.Entry, error) bool) {
		for i := from; i < to; i++ {
			if !yield(l.entries[i-1], nil) {
				return
			}
		}
	}
}

func (l *log) Chain(from, to juno.Index) iter.Seq2[juno.Chained, error] {
	return func(yield func(juno.Chained, error) bool) {
		for e := range l.Entries(from, to) {
			if !yield(juno.Chained{Entry: e, Hash: l.hashes[e.Index]}, nil) {
				return
			}
		}
	}
}

func (l *log) Certificates(_, _ juno.Index) iter.Seq2[*juno.QuorumCertificate, error] {
	return func(func(*juno.QuorumCertificate, error) bool) {}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
