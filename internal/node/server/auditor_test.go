//go:build unix

package server

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/node"
	"juno/internal/node/nodeport"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/internal/test/typist"
	"juno/snapshot"
	"juno/wal"
)

// TestDailyAuditBesideALiar types the auditor's routine of docs/books/AUDIT.md. Node 1, which is
// asked first, votes honestly and sends the auditor other amounts.
func TestDailyAuditBesideALiar(t *testing.T) {
	if path := os.Getenv("LYING_NODE"); path != "" {
		serveLies(t, path)
		return
	}
	testenv.Slow(t)
	page, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "books", "AUDIT.md"))
	self, errSelf := os.Executable()
	_, routine, _ := strings.Cut(string(page), "\n## Keep your own copy\n")
	routine, _, _ = strings.Cut(routine, "\n## ")
	bin := t.TempDir()
	script := fmt.Sprintf(`#!/bin/sh
case "$1 $2" in
"server town/node1") LYING_NODE=$2 exec %q -test.run '^%s$' ;;
restore*) exec %q "$@" 2>>%q/warnings ;;
esac
exec %[3]q "$@"
`, self, t.Name(), testenv.Juno(t), bin)
	err = errors.Join(err, errSelf, os.WriteFile(bin+"/juno", []byte(script), 0o700),
		os.WriteFile(bin+"/routine", []byte(routine), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	typist.Session(t, bin+"/routine", bin)
	warnings, _ := os.ReadFile(bin + "/warnings")
	if n := bytes.Count(warnings, []byte("the entries of node1 were not used")); n != 2 {
		t.Errorf("the liar is named on %d of 2 days:\n%s", n, warnings)
	}
}

func serveLies(t *testing.T, path string) {
	s, err := Open(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	s.WrapPort(func(p *nodeport.Port) rpc.Ledger { return lyingPort{p, s.Ledger} })
	_ = s.Wait(t.Context())
}

type lyingPort struct {
	*nodeport.Port
	ledger *node.Ledger
}

func (p lyingPort) ExportAfter(ctx context.Context, w io.Writer, after, upto juno.Index) error {
	if err := p.Port.ExportAfter(ctx, io.Discard, after, upto); err != nil {
		return err
	}
	log, err := wal.OpenReadOnly(wal.Options{FS: vfs.OS{}, Dir: p.ledger.Directory().LogPath()})
	if err != nil {
		return err
	}
	defer log.Close()
	entries := func(yield func(juno.Entry, error) bool) {
		for e, err := range log.Entries(after+1, log.LastIndex()+1) {
			e.Payload = bytes.ReplaceAll(e.Payload, []byte("0 EUR"), []byte("9 EUR"))
			if !yield(e, err) {
				return
			}
		}
	}
	return snapshot.Export(ctx, w, snapshot.Cargo{
		Genesis: p.Genesis(), After: after, Entries: entries,
		Records: log.Records(juno.RecordProof, after, 0),
	})
}
