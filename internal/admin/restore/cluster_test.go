package restore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// sender is what a node does with a request for entries.
type sender func(ctx context.Context, w io.Writer, after, upto juno.Index) error

// replicas is a cluster of one ledger whose nodes answer in different ways.
type replicas struct {
	books *books
	nodes []sender
}

func (r replicas) Members() *juno.EpochConfig {
	c := &juno.EpochConfig{}
	for i := range r.nodes {
		c.Voters = append(c.Voters, juno.Member{ID: juno.NodeID(i + 1)})
	}
	return c
}

func (r replicas) Newest(context.Context) (juno.Head, error) { return r.books.Head(), nil }

func (r replicas) ExportAfter(
	ctx context.Context, w io.Writer, node juno.NodeID, after, upto juno.Index,
) error {
	return r.nodes[node-1](ctx, w, after, upto)
}

func (b *books) updateFrom(path string, nodes ...sender) (r Result, warnings string, err error) {
	o := from("", 0)
	o.Cluster, o.Warn = replicas{b, nodes}, func(text string) { warnings += text }
	o.Import.Update, o.Import.Pinned = true, b.Directory().Genesis.ID()
	r, err = Run(b.t.Context(), path, o)
	return r, warnings, err
}

func sendFile(path string) sender {
	return func(_ context.Context, w io.Writer, _, _ juno.Index) error {
		_, err := w.Write(must(os.ReadFile(path)))
		return err
	}
}

func TestOneNodeCannotSpoilACopy(t *testing.T) {
	testenv.Slow(t)
	b, forked, early := newBooks(t), t.TempDir()+"/forked", t.TempDir()+"/early"
	must(Run(t.Context(), forked, from(b.path, 0)))
	must(update(t, b.export(true), early))
	fork := openBooks(t, forked)
	fork.pay(50)
	b.pay(5)
	old := b.Head().Index
	b.pay(20)
	for name, liar := range map[string]sender{
		"a fork":         fork.ExportAfter,
		"another ledger": sendFile(newBooks(t).export(true)),
		"no history":     sendFile(b.export(false)),
		"junk":           sendFile(b.path + "/genesis"),
		"no new entries": func(ctx context.Context, w io.Writer, after, _ juno.Index) error {
			return b.ExportAfter(ctx, w, after, old)
		},
	} {
		existing := t.TempDir() + "/copy"
		must(0, os.CopyFS(existing, os.DirFS(early)))
		for _, path := range []string{t.TempDir() + "/new", existing} {
			_, warnings, err := b.updateFrom(path, liar, b.ExportAfter)
			if err != nil || !strings.Contains(warnings, "node1") ||
				strings.Contains(warnings, "node2") {
				t.Fatalf("%s: %v; warnings: %s", name, err, warnings)
			}
			if v := verified(t, path); v.Held != b.Head().Pos || v.Start.Index != 0 {
				t.Errorf("%s: %s", name, v.Summary())
			}
		}
	}
	if _, _, err := b.updateFrom(early, fork.ExportAfter); !errors.Is(err, node.ErrNotProven) {
		t.Errorf("without an honest node: %v", err)
	}
	if r, _, err := b.updateFrom(t.TempDir()+"/new", sendFile(b.export(false))); r.State == 0 {
		t.Errorf("where no node has the history: %+v, %v", r, err)
	}
}

// Every stream breaks after a part of the history, which is longer than one batch of the log.
func TestBrokenStreamsAreContinued(t *testing.T) {
	testenv.Slow(t)
	b, path := newBooks(t), t.TempDir()+"/copy"
	must(update(t, b.export(true), path))
	noise, random := make([]byte, 25_000), rand.NewChaCha8([32]byte{})
	for range 40 {
		var texts []string
		for range 5 {
			must(random.Read(noise))
			texts = append(texts, fmt.Sprintf("CreateAccount x%x", noise))
		}
		b.send(texts...)
	}
	streams := 0
	breaking := func(ctx context.Context, w io.Writer, after, upto juno.Index) error {
		var all bytes.Buffer
		must(0, b.ExportAfter(ctx, &all, after, upto))
		streams++
		if _, err := w.Write(all.Next(1 << 20)); err != nil || all.Len() == 0 {
			return err
		}
		return errors.New("the connection broke")
	}
	if _, _, err := b.updateFrom(path, breaking, breaking); err != nil || streams < 4 {
		t.Fatalf("%v after %d streams", err, streams)
	}
	v := verified(t, path)
	if v.Held != b.Head().Pos || checked(v, "checkpoint") != int(v.Held.Index/20) {
		t.Errorf("%s: %+v", v.Summary(), v.Findings)
	}
}
