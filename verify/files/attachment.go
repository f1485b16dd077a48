package files

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/snapshot"
	"juno/verify"
)

// OpenAttachment opens the snapshot that is attached to an export file. It returns nil if there is
// none.
func OpenAttachment(ctx context.Context, path string) (*snapshot.Stream, error) {
	f, bytes, err := OpenExport(path)
	if err != nil {
		return nil, err
	}
	return snapshot.OpenAttachment(ctx, f, bytes)
}

// Attachment is a snapshot that accompanies a history, and with which a restore may begin.
type Attachment struct {
	// Open returns the snapshot, or nil if there is none.
	Open func(ctx context.Context) (*snapshot.Stream, error)
	// Remedy ends the description of a fault.
	Remedy string
	// MayBeAbandoned accepts a snapshot of an entry that the history lacks, and ignores it. An
	// archive can have one after a failover.
	MayBeAbandoned bool
}

// attached is what an audit knows of its Attachment.
type attached struct {
	Attachment
	// manifest is nil if it cannot be read, and damage says why the snapshot is not intact.
	manifest *snapshot.Manifest
	damage   error
	// passed says that the history has the snapshot's position.
	passed bool
}

// Attach reads a snapshot, which the verdict then compares with the history. Call it before the
// audit receives anything. It does nothing with Options.HashOnly. Damage is a finding, and no
// error.
func (x *ExportAudit) Attach(ctx context.Context, a Attachment) error {
	if x.options.HashOnly {
		return nil
	}
	s, err := a.Open(ctx)
	if s == nil && err == nil {
		return nil
	}
	found := &attached{Attachment: a}
	if s != nil {
		defer s.Close()
		found.manifest, err = s.Manifest, checkElements(s)
		x.checkpoints.Watch(s.Manifest.Pos)
	}
	if err != nil && !errors.Is(err, snapshot.ErrCorrupt) || ctx.Err() != nil {
		return errors.Join(err, ctx.Err())
	}
	x.attached, found.damage = found, err
	return nil
}

// checkElements compares the elements of a snapshot with the state hash in its manifest.
func checkElements(s *snapshot.Stream) error {
	hash, err := stateHashOf(s.Elements)
	if err == nil && hash != s.Manifest.StateHash {
		err = fmt.Errorf("%w: the elements give another state hash than the manifest names",
			snapshot.ErrCorrupt)
	}
	return err
}

// observe notes a position of the history. a may be nil.
func (a *attached) observe(at juno.Pos) {
	if a != nil && a.manifest != nil && a.manifest.Pos == at {
		a.passed = true
	}
}

// checkAttached adds the finding about the attached snapshot, if there is one.
func (x *ExportAudit) checkAttached(v *verify.Verdict) {
	a := x.attached
	if a == nil || a.damage == nil && !a.passed && a.MayBeAbandoned {
		return
	}
	var at juno.Index
	if a.manifest != nil {
		at = a.manifest.Pos.Index
	}
	how, err := x.proveAttached()
	if err != nil {
		v.Findings = append(v.Findings, bad(checkSnapshot, at, "a snapshot of this history",
			"one that is not", fmt.Errorf("%w; %s", err, a.Remedy)))
		return
	}
	v.Findings = append(v.Findings, juno.Finding{
		Check: checkSnapshot, From: at, To: at + 1, Items: a.manifest.Elements, OK: true,
		Detail: fmt.Sprintf("attached, state hash %s: %s", a.manifest.StateHash.Short(), how),
	})
}

// proveAttached returns how the attached state is proven.
func (x *ExportAudit) proveAttached() (how string, _ error) {
	m := x.attached.manifest
	if err := x.attached.damage; err != nil {
		return "", err
	}
	if !x.attached.passed {
		return "", fmt.Errorf("the attached snapshot is of %s, which the history lacks", m.Pos)
	}
	if got, executed := x.checkpoints.Watched(); executed && got != m.StateHash {
		return "", fmt.Errorf("the entries give the state hash %s, the attached snapshot has %s",
			got.Short(), m.StateHash.Short())
	}
	states := StatesOf(x.members, nil)
	states.checkpoints[m.Pos.Index] = x.checkpoints.At(m.Pos.Index)
	proven, err := states.Prove(m)
	if err = errors.Join(err, states.checkSigner(m)); err != nil {
		return "", err
	}
	return proven.String(), nil
}
