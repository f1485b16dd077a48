package backend

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/internal/sys/vfs"
	"juno/internal/write/submit"
)

// HeldKeys changes keys through the process that holds a directory, such as juno gateway books.
type HeldKeys struct{ submit.Keys }

// SendKeyOp is Send under the name that the clients use.
func (k *HeldKeys) SendKeyOp(ctx context.Context, op juno.KeyOp) (juno.Outcome, error) {
	return k.Send(ctx, op)
}

// WithHeldKeys calls change with a HeldKeys that submits through the holder of a directory, and
// signs as the named client. The argument locked is the error of the attempt to lock the
// directory, and is returned if the holder's socket cannot be reached. Unlike a command, a
// change of keys is never sent again to the next holder, whose start deletes a new key that the
// log lacks.
func WithHeldKeys(
	ctx context.Context, o Options, path, name string, locked error, change func(*HeldKeys) error,
) (err error) {
	k := &HeldKeys{}
	if k.Dir, err = datadir.Open(path); err != nil {
		return err
	}
	if k.Name, err = SignerName(k.Dir, name); err != nil {
		return err
	}
	if k.Key, err = k.Dir.ClientKey(k.Name); err != nil {
		return err
	}
	conn, err := dialNode(path, k.Key.Public())
	if err != nil {
		return locked
	}
	s := &Session{dir: &directory{options: o, path: path}, name: k.Name}
	s.AdvanceDeadlines()
	defer func() { err = errors.Join(err, s.Close()) }()
	signer, err := s.writeThrough(&nodeWriter{conn: conn}, k.Key)
	if err != nil {
		return err
	}
	// Reserving a client's first request number creates a file, which needs the lock on the
	// folder of the keys. So a number is reserved before this function takes that lock.
	if _, err := signer.Reserve(ctx, 1); err != nil {
		return err
	}
	lock, err := vfs.OS{}.Lock(filepath.Dir(k.Dir.KeyPath(juno.RoleClient, k.Name, false)))
	if err != nil {
		return fmt.Errorf("another change of keys is under way: %w", err)
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	if err := s.confirm(ctx); err != nil {
		return fmt.Errorf("not sent: %w", err)
	}
	k.Ledger = heldLedger{s}
	return change(k)
}

// heldLedger implements submit.Ledger with a session that writes through the holder.
type heldLedger struct{ session *Session }

// Record implements submit.Records.
func (l heldLedger) Record(ctx context.Context, id juno.KeyID) (*juno.KeyRecord, error) {
	return submit.QueryRecord(ctx, l.session.Query, id)
}

// Complete implements submit.Records. It returns false because the holder may still be processing a
// change from a caller that has died.
func (heldLedger) Complete() bool { return false }

// Adopted implements submit.Ledger. It does nothing, because the holder finds the new key file
// by itself.
func (heldLedger) Adopted(string, juno.PrivateKey) {}

// Submit implements submit.Ledger.
func (l heldLedger) Submit(
	ctx context.Context, op juno.KeyOp, key juno.PrivateKey, next *juno.PrivateKey,
) (_ juno.Outcome, err error) {
	d := l.session.dir
	c := d.ledger.Internal().Client(l.session.name, key, d.writer)
	if op.Request, err = c.Reserve(ctx, 1); err != nil {
		return juno.Outcome{}, err
	}
	if err := submit.SignKeyOp(ctx, &op, key, next, d.ledger.Directory().Genesis.ID()); err != nil {
		return juno.Outcome{}, err
	}
	return c.SubmitSigned(ctx, juno.EntryKeyOp, op.Payload())
}
