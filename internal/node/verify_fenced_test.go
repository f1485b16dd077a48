package node

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"juno/cluster/unfit"
	"juno/internal/directory/lineage"
	"juno/internal/recovery/takeover"
	"juno/verify/files"
)

// The library's verifiers agree with juno verify about a directory that another has replaced.
func TestFencedLedgerIsNotVerified(t *testing.T) {
	archive, ctx := t.TempDir(), t.Context()
	t.Setenv("JUNO_ARCHIVE", archive)
	l := open(t, newLedger(t, false, "bank"))
	must(t, l, "bank", "CreateAccount a")
	if v, err := files.Directory(ctx, l.dir.Path, files.Options{}); err != nil || !v.Verified() {
		t.Fatalf("before the takeover: %+v, %v", v, err)
	}

	name := l.cluster.String() + "/fence-" + lineage.Draw(2, true).String()
	signature, path := l.key.Sign([]byte("juno fence 1\n"+name)), filepath.Join(archive, name)
	err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700),
		os.WriteFile(path, signature[:], 0o600))
	if err != nil {
		t.Fatal(err)
	}
	l.guard.Check(ctx)

	v, err := files.Directory(ctx, l.dir.Path, files.Options{})
	if err != nil || v.Verified() || !errors.Is(v.Missing, takeover.ErrFenced) {
		t.Errorf("Directory: got %+v, %v; want %v", v, err, takeover.ErrFenced)
	}
	if findings, err := l.Verify(ctx, 0, 0, nil); err == nil {
		t.Errorf("Verify: got %v, want an error", findings)
	}
	if _, err := l.Receipt(ctx, 2); !errors.Is(err, unfit.ErrAbandoned) {
		t.Errorf("Receipt: got %v, want %v", err, unfit.ErrAbandoned)
	}
}
