package restore

import (
	"errors"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/admin/successor"
	"juno/internal/directory/recovery"
	"juno/internal/node"
	"juno/internal/test/testenv"
	"juno/verify"
	"juno/verify/files"
)

func sandboxOf(t *testing.T, source string, to juno.Index) *books {
	o, path := from(source, to), t.TempDir()+"/sandbox"
	o.Sandbox = true
	must(Run(t.Context(), path, o))
	return openBooks(t, path)
}

// continued returns an approved successor.
func (b *books) continued() *books {
	ctx, path := b.t.Context(), b.t.TempDir()+"/continued"
	must(Run(ctx, path+"-rewound", from(b.path, b.Head().Index)))
	s := must(successor.OpenSource(ctx, b.Directory().Genesis, path+"-rewound", func(string) {}))
	s.Mode.Rewound = true
	must(successor.Continue(ctx, s, b.Directory(), path, node.Options{}))
	next := openBooks(b.t, path)
	next.pay(1)
	return next
}

func TestSandboxOfEverySource(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t)
	must(must(b.Client("operator")).Register(b.t.Context(), "carol", juno.RoleClient))
	point := b.Head().Pos
	b.pay(2)
	for _, s := range []*books{
		sandboxOf(t, b.path, 0), sandboxOf(t, b.export(false), 0),
		sandboxOf(t, b.archive(t.TempDir()), 0), sandboxOf(t, b.export(true), point.Index),
	} {
		if head := s.Directory().Genesis.Recoveries[0].Change.Head; head != point &&
			head != b.Head().Pos {
			t.Errorf("a sandbox begins after %s", head)
		}
		for _, name := range []string{"operator", "carol"} {
			if must(s.Directory().ClientPublic(name)) == must(b.Directory().ClientPublic(name)) {
				t.Errorf("the sandbox has the original's key of %s", name)
			}
			o := must(must(s.Client(name)).Rotate(t.Context()))
			if o.Result.Status != juno.StatusOK {
				t.Errorf("%s cannot act: %v", name, o.Result)
			}
		}
		s.pay(20)
		must(0, s.Close())
		verified(t, s.path)
	}
}

func TestNothingTakesASandboxForASuccessor(t *testing.T) {
	testenv.Slow(t)
	first := newBooks(t)
	original := first.continued()
	sandbox := sandboxOf(t, original.path, 0)
	sandbox.pay(1)
	rehearsal, vault := sandbox.continued(), original.archive(t.TempDir())
	if recovery.Supersedes(rehearsal.Directory().Genesis, sandbox.Directory().Genesis) == nil {
		t.Error("a recovery cannot be rehearsed in a sandbox")
	}
	for _, s := range []*books{sandbox, rehearsal} {
		g := s.Directory().Genesis
		for _, b := range []*books{first, original} {
			old := b.Directory().Genesis
			if _, err := verify.FromGenesis(g, old.ID()); !errors.Is(err, verify.ErrPin) {
				t.Errorf("pinned as the original: %v", err)
			}
			if recovery.Supersedes(g, old) != nil {
				t.Error("it supersedes an original")
			}
			for _, r := range must(verify.FromGenesis(g, g.ID())).Recoveries() {
				if r.Predecessor == old.ID() {
					t.Errorf("proven: %s", r)
				}
			}
			o := files.Options{Known: b.Head().Pos}
			if must(files.Directory(t.Context(), s.path, o)).Verified() {
				t.Error("an entry of the original vouches for it")
			}
		}
		got := must(Run(t.Context(), t.TempDir(), from(s.archive(vault), 0)))
		if got.Tip != original.Head().Pos {
			t.Errorf("the shared archive restores %s", got.Tip)
		}
	}
	forged := must(datadir.Open(sandbox.path)).Genesis
	forged.Recoveries[1].Change.Sandbox = false
	if _, err := verify.FromGenesis(forged, juno.ClusterID{}); !errors.Is(err, verify.ErrEvidence) {
		t.Errorf("without its flag: %v", err)
	}
}
