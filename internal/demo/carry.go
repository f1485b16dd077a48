package demo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/sys/vfs"
)

// carry takes a snapshot, exports the ledger, imports it elsewhere, and verifies both.
func (d *aloneRun) carry(ctx context.Context) error {
	d.say("Snapshot, export, import elsewhere; verify all of it without a key")
	if err := d.run(ctx, `\snapshot`); err != nil {
		return err
	}
	if err := d.close(); err != nil {
		return err
	}
	if err := d.call(ctx, filepath.Dir(d.path), "verify", d.path); err != nil {
		return err
	}
	return d.exportAndImport(ctx, d.path)
}

// carry exports a node that has stopped, and imports it elsewhere.
func (d *clusterRun) carry(ctx context.Context) error {
	n := d.nodes[0]
	d.say("Restart from the newest snapshot of %s; then copy its whole history", n.id)
	return d.exportAndImport(ctx, n.path)
}

// exportAndImport copies a directory from its snapshot, and then with its whole history.
func (s *stage) exportAndImport(ctx context.Context, path string) error {
	if err := s.restartFromSnapshot(ctx, path); err != nil {
		return err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	file, elsewhere, ledger := path+".juno", path+"-imported", dir.Genesis.ID().String()
	for _, words := range [][]string{
		{"snapshot", "export", path, file, "--whole"},
		{"snapshot", "import", file, elsewhere},
		{"verify", file, "--ledger", ledger},
		{"verify", elsewhere, "--ledger", ledger},
	} {
		if err := s.quietly(ctx, filepath.Dir(path), words...); err != nil {
			return err
		}
	}
	s.conclude(useSnapshots, "the whole history was exported, imported and verified")
	return nil
}

// quietly is like call, but prints the subcommand's output only if it fails. The output of a
// success would only repeat what earlier steps have shown.
func (s *stage) quietly(ctx context.Context, dir string, words ...string) error {
	var output, messages bytes.Buffer
	c := s.Console
	c.Out, c.Err = &output, &messages
	if err := s.tools.Call(ctx, c, words...); err != nil {
		s.printf("%s: failed\n%s%s", typedIn(dir, words), &output, &messages)
		return err
	}
	s.printf("%s: ok", typedIn(dir, words))
	return nil
}

// typedIn returns a command line as somebody in the directory dir would type it.
func typedIn(dir string, words []string) string {
	return "juno " + strings.ReplaceAll(strings.Join(words, " "), dir+"/", "")
}

// call runs a subcommand, and shows it as somebody in a directory would type it.
func (s *stage) call(ctx context.Context, dir string, words ...string) error {
	c := s.inner()
	fmt.Fprintf(c.Out, "\n%s\n", typedIn(dir, words))
	return s.tools.Call(ctx, c, words...)
}

// tamper flips one bit of a copied log and lets the verifier name the entry.
func (d *aloneRun) tamper(ctx context.Context) error {
	d.say("One bit flipped in a copy")
	if err := d.flip(ctx, d.path, d.path+"-tampered"); err != nil {
		return err
	}
	return d.start()
}

// flip copies the directory path to bad, and flips one bit a third of the way into the copy's first
// log segment. It returns an error unless the verifier finds that.
func (s *stage) flip(ctx context.Context, path, bad string) error {
	if err := os.CopyFS(bad, os.DirFS(path)); err != nil {
		return fmt.Errorf("copy the ledger: %w", err)
	}
	segments, err := fs.Glob(os.DirFS(bad), "log/*.wal")
	if err != nil || len(segments) == 0 {
		return fmt.Errorf("no log in %s (%w)", bad, err)
	}
	segment := filepath.Join(bad, segments[0])
	info, err := os.Stat(segment)
	if err != nil {
		return err
	}
	bit := info.Size() / 3 * 8
	if err := vfs.FlipBit(vfs.OS{}, segment, bit); err != nil {
		return err
	}
	s.printf("bit %d of %s\n", bit, filepath.Base(segment))
	err = s.tools.Call(ctx, s.inner(), "verify", bad)
	if !errors.Is(err, cli.ExitVerify) {
		return fmt.Errorf("the verifier did not notice: %w", err)
	}
	s.conclude(useAudit, "the verifier found one flipped bit")
	return nil
}
