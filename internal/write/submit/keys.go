package submit

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/keys/keyfile"
	"juno/internal/keys/signing"
	"juno/internal/sys/vfs"
)

// Records looks up keys in a ledger.
type Records interface {
	// Record returns what the log says of a key; nil if the key is not in it.
	Record(ctx context.Context, id juno.KeyID) (*juno.KeyRecord, error)
	// Complete reports whether a key without a record can never get into the log once the caller
	// has stopped waiting for its submission. That can be true only if the ledger has one voter,
	// and a membership that cannot change.
	Complete() bool
}

// Ledger is where changes of keys are submitted.
type Ledger interface {
	Records
	// Submit numbers a change and signs it with key. If next is not nil, it also signs with that
	// new key of the change's subject. It then submits the change, and waits until it is in the
	// log. An error that wraps juno.ErrUnknown means that the change may still get there.
	Submit(ctx context.Context, op juno.KeyOp, key juno.PrivateKey, next *juno.PrivateKey) (
		juno.Outcome, error)
	// Adopted is called when a client's key file has got a new key.
	Adopted(name string, key juno.PrivateKey)
}

// Step is a moment of a change of keys at which a crash would leave two keys.
type Step string

// The steps of a change that brings a new key.
const (
	KeyDrawn        Step = "drawn"        // the new key is on disk, and was not sent yet
	KeyAcknowledged Step = "acknowledged" // the key is in the log, but not yet installed on disk
)

// Keys changes keys of clients, in the log and in a directory. The caller holds the directory's
// lock, or the lock on keys/ if another process has the ledger open. It makes one change at a time.
//
// A change that brings a new key has four steps: settle any earlier change; generate the key and
// store it beside the present one; submit the change; and replace the present key by the new one.
// If the outcome stays unknown, both keys stay, and a repeated call begins by settling. A change
// that is in the log is finished. Otherwise it is submitted again, with the same key unless
// [Settle] has removed that key.
type Keys struct {
	Dir    *datadir.Directory
	Ledger Ledger
	Name   string // the client that signs
	Key    juno.PrivateKey
	// Step, if not nil, is called at KeyDrawn and at KeyAcknowledged, in the caller's goroutine.
	Step func(context.Context, Step)
}

// Register enrols a new client. It generates the key, unless the directory has one of that name
// that the ledger does not know. Only an operator can do so. If an earlier call had an unknown
// outcome and its change is in the log, this call finishes it, and the outcome is Replayed.
func (k *Keys) Register(ctx context.Context, name string, role juno.Role) (juno.Outcome, error) {
	return k.RegisterWith(ctx, name, role, juno.ClientLimits{})
}

// RegisterWith is Register for a client that has some limits from its first entry on.
func (k *Keys) RegisterWith(
	ctx context.Context, name string, role juno.Role, limits juno.ClientLimits,
) (juno.Outcome, error) {
	op := juno.KeyOp{Action: juno.KeyRegister, Subject: name, Role: role}
	if err := op.Limit(limits); err != nil {
		return juno.Outcome{}, err
	}
	settled, err := k.settle(ctx, name)
	if err != nil || settled != nil {
		return take(settled), wrap("register", name, err)
	}
	file, err := k.unenrolled(ctx, name)
	if err != nil {
		return juno.Outcome{}, wrap("register", name, err)
	}
	return k.introduce(ctx, op, file)
}

// unenrolled returns the file of a client's key that the ledger does not know, as after a recovery
// that has lost its enrolment; empty if the directory has no key of that name.
func (k *Keys) unenrolled(ctx context.Context, name string) (file string, err error) {
	public, err := k.Dir.ClientPublic(name)
	if errors.Is(err, datadir.ErrNoKey) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	file = k.Dir.KeyPath(juno.RoleClient, name, false)
	record, err := k.Ledger.Record(ctx, public.ID())
	switch {
	case err != nil || record == nil:
		return file, err
	case record.Until != 0:
		return "", fmt.Errorf("there is a key of that name here, which has ended at index %d: "+
			"move %s away first", record.Until-1, file)
	}
	return "", errors.New("there is a key of that name here, and it is enrolled: juno key rotate " +
		"replaces it")
}

// ReplacedKeys returns the keys that a client had in a directory before its present one.
func ReplacedKeys(dir *datadir.Directory, name string) []*keyfile.File {
	return keyfile.Replaced(vfs.OS{}, dir.KeyPath(juno.RoleClient, name, false))
}

// reinstate makes a replaced key of the signer its present key again, if the ledger has that key as
// valid and does not know the present one. That happens when the ledger was recovered or restored
// from before a rotation. If again is set and there is no next key yet, the present key becomes the
// next key, so that the rotation is repeated.
func (k *Keys) reinstate(ctx context.Context, again bool) error {
	path := k.Dir.KeyPath(juno.RoleClient, k.Name, false)
	replaced := ReplacedKeys(k.Dir, k.Name)
	// Leave the directory alone if its key file is not the key that signs.
	if public, _ := k.Dir.ClientPublic(k.Name); len(replaced) == 0 || public != k.Key.Public() {
		return nil
	}
	if record, err := k.Ledger.Record(ctx, k.Key.Public().ID()); err != nil || record != nil {
		return err
	}
	for _, f := range replaced {
		record, err := k.Ledger.Record(ctx, f.Public.ID())
		if err != nil {
			return err
		}
		if record == nil || record.Until != 0 || record.Subject != k.Name {
			continue
		}
		key, err := f.Key()
		// Do not overwrite a next key that is there already. NextPublic fails if there is none.
		if _, none := k.Dir.NextPublic(k.Name); err == nil && again && none != nil {
			_, _, err = k.Dir.StageKey(k.Name, path)
		}
		if err == nil {
			err = keyfile.Keep(vfs.OS{}, path, f.Public)
		}
		if err == nil {
			err = f.Save(vfs.OS{}, path)
		}
		if err == nil {
			k.Key = key
			k.Ledger.Adopted(k.Name, key)
		}
		return err
	}
	return nil
}

// Rotate replaces the key of the client that signs. The present key signs the change, and then
// ends. If an earlier call had an unknown outcome and its change is in the log, this call finishes
// it, and the outcome is Replayed.
func (k *Keys) Rotate(ctx context.Context) (juno.Outcome, error) {
	settled, err := k.settle(ctx, k.Name)
	if err != nil || settled != nil {
		return take(settled), wrap("rotate the key of", k.Name, err)
	}
	if err := k.reinstate(ctx, true); err != nil {
		return juno.Outcome{}, wrap("rotate the key of", k.Name, err)
	}
	// A key that an agent or a device holds is not replaced by a generated one. The caller must
	// name its successor.
	if _, err := k.Dir.NextPublic(k.Name); k.Key.External() && errors.Is(err, datadir.ErrNoKey) {
		return juno.Outcome{}, wrap("rotate the key of", k.Name, keyfile.ErrNoSuccessor)
	}
	return k.rotate(ctx, "")
}

// RotateTo is Rotate with the key of a key file as the new key. If that is the client's valid key
// already, the outcome is Replayed: a start of the node may have finished the change.
func (k *Keys) RotateTo(ctx context.Context, file string) (juno.Outcome, error) {
	public, err := keyfile.Public(vfs.OS{}, file)
	if err != nil {
		return juno.Outcome{}, wrap("rotate the key of", k.Name, err)
	}
	settled, err := k.settle(ctx, k.Name)
	if err != nil || settled != nil && k.Key.Public() == public {
		return take(settled), wrap("rotate the key of", k.Name, err)
	}
	// Refuse a key that is in the log already, because Settle would take it for the result of this
	// change.
	record, err := k.Ledger.Record(ctx, public.ID())
	if err == nil && record != nil {
		if k.Key.Public() == public && record.Subject == k.Name && record.Until == 0 {
			return *replayed(record), nil
		}
		err = fmt.Errorf("%s: %w, as a key of %s", file, juno.ErrKeyExists,
			juno.Clean(record.Subject))
	}
	if err == nil {
		err = k.reinstate(ctx, false)
	}
	if err != nil {
		return juno.Outcome{}, wrap("rotate the key of", k.Name, err)
	}
	return k.rotate(ctx, file)
}

// rotate submits the change from the signer's key to the key in file. If file is empty, the new key
// is the stored next key, or else a generated one.
func (k *Keys) rotate(ctx context.Context, file string) (juno.Outcome, error) {
	id := k.Key.Public().ID()
	record, err := k.Ledger.Record(ctx, id)
	if err == nil && record == nil {
		err = fmt.Errorf("%w (%s)", juno.ErrUnknownKey, id)
	}
	if err == nil {
		err = datadir.CheckOwner(k.Name, record.Subject)
	}
	if err != nil {
		return juno.Outcome{}, wrap("rotate the key of", k.Name, err)
	}
	return k.introduce(ctx, juno.KeyOp{
		Action: juno.KeyRotate, Subject: k.Name, Role: record.Role, Ends: id,
	}, file)
}

// Revoke ends a key for good. A client can revoke its own keys, and an operator any client's,
// except another operator's on a ledger that protects its clients.
func (k *Keys) Revoke(ctx context.Context, id juno.KeyID) (juno.Outcome, error) {
	record, err := k.Ledger.Record(ctx, id)
	switch {
	case err != nil:
	case record == nil:
		err = juno.ErrUnknownKey
	case record.Role == juno.RoleAdmin:
		err = fmt.Errorf("it belongs to the administrator %s, who is no client: juno admin rotate "+
			"replaces the key, and juno admin remove ends it", juno.Clean(record.Subject))
	case record.Role == juno.RoleNode:
		err = fmt.Errorf("it belongs to %s, which is no client: see juno node rotate, recover "+
			"and remove", juno.Clean(record.Subject))
	case record.Until != 0:
		err = fmt.Errorf("the key of %s has ended already, at index %d", juno.Clean(record.Subject),
			record.Until-1)
	}
	if err != nil {
		return juno.Outcome{}, fmt.Errorf("revoke key %s: %w", id, err)
	}
	return k.Ledger.Submit(ctx, juno.KeyOp{
		Action: juno.KeyRevoke, Subject: record.Subject, Role: record.Role, Ends: id,
	}, k.Key, nil)
}

// Enrol introduces a client by its request, so that its private key is never here.
func (k *Keys) Enrol(ctx context.Context, r *juno.KeyRequest) (juno.Outcome, error) {
	if err := CheckRequest(r); err != nil {
		return juno.Outcome{}, err
	}
	return k.Send(ctx, juno.NewKeyOp(r, juno.KeyID{}))
}

// CheckRequest returns an error unless r is a valid key request of a client or an operator.
func CheckRequest(r *juno.KeyRequest) error {
	if err := r.Verify(); err != nil {
		return err
	}
	if r.Role != juno.RoleClient && r.Role != juno.RoleOperator {
		return fmt.Errorf("the request of %s is for the role %s, want client or operator: see "+
			"juno %s", juno.Clean(r.Name), r.Role, r.Role)
	}
	return datadir.CheckClientName(r.Name)
}

// Send submits a change that needs no new private key: one of juno.NewKeyOp, or a revocation. If
// its new key is in the log already, the outcome is Replayed.
func (k *Keys) Send(ctx context.Context, op juno.KeyOp) (juno.Outcome, error) {
	if earlier, err := k.enrolled(ctx, &op); earlier != nil || err != nil {
		return take(earlier), err
	}
	o, err := k.Ledger.Submit(ctx, op, k.Key, nil)
	if err != nil && !errors.Is(err, juno.ErrUnknown) { // an earlier call may have come first
		if earlier, _ := k.enrolled(ctx, &op); earlier != nil {
			return *earlier, nil
		}
	}
	return o, err
}

// enrolled returns the outcome of the entry that brought the new key of op; nil if none did.
func (k *Keys) enrolled(ctx context.Context, op *juno.KeyOp) (*juno.Outcome, error) {
	if op.Action == juno.KeyRevoke {
		return nil, nil
	}
	record, err := k.Ledger.Record(ctx, op.Public.ID())
	switch {
	case err != nil || record == nil:
	case record.Subject != op.Subject || record.Role != op.Role:
		err = fmt.Errorf("%w, as that of the %s %s", juno.ErrKeyExists, record.Role,
			juno.Clean(record.Subject))
	case record.Until != 0:
		err = fmt.Errorf("%w, and has ended at index %d: a key never comes back",
			juno.ErrKeyExists, record.Until-1)
	default:
		return replayed(record), nil
	}
	return nil, wrap(op.Action.String(), op.Subject, err)
}

// replayed returns the outcome of the entry that brought a key.
func replayed(r *juno.KeyRecord) *juno.Outcome {
	return &juno.Outcome{
		Index: r.From - 1, Result: juno.Result{Status: juno.StatusOK}, Replayed: true,
	}
}

// introduce submits a change that gives its subject a new key. The key is taken from file if that
// is named. Otherwise it is the stored next key, or else a generated one.
func (k *Keys) introduce(ctx context.Context, op juno.KeyOp, file string) (juno.Outcome, error) {
	name := op.Subject
	// Either function stores the next key. fresh says that this call has stored it, so no earlier
	// call can have submitted it.
	prepare, from := k.Dir.DrawKey, k.Name
	if file != "" {
		prepare, from = k.Dir.StageKey, file
	}
	next, fresh, err := prepare(name, from)
	if err != nil {
		return juno.Outcome{}, err
	}
	k.step(ctx, KeyDrawn)
	o, err := k.Ledger.Submit(ctx, op, k.Key, &next)
	switch {
	case errors.Is(err, juno.ErrUnknown): // the key may be in the log already, or get there yet
		return o, fmt.Errorf("%s the key of %s: %w; the new key is kept beside the one before: "+
			"repeat the change, which finds out which key is valid, and finishes it", op.Action,
			name, err)
	case err != nil:
		// The change was not accepted here. If there are other nodes, it may have been passed on
		// and be committed elsewhere, unless it was not even signed. So the new key is dropped only
		// if it is certain to be unused. A client's first key is also dropped when enough nodes
		// agree on the refusal. The new key of a rotation stays, because losing it would lock the
		// client out.
		refused := op.Action == juno.KeyRegister && errors.Is(err, juno.ErrRefused)
		if fresh && (refused || k.Ledger.Complete() || errors.Is(err, juno.ErrSigner)) {
			err = errors.Join(err, k.Dir.DropKey(name))
		}
		return o, err
	case o.Result.Status == juno.StatusOK:
		k.step(ctx, KeyAcknowledged)
		return o, k.adopt(name, next)
	// The change is in the log, but was refused.
	case fresh:
		return o, k.Dir.DropKey(name) // no other call has ever submitted it
	}
	// An earlier submission of the same key may have come first.
	if settled, err := k.settle(ctx, name); err != nil || settled != nil {
		return take(settled), err
	}
	return o, nil
}

func (k *Keys) step(ctx context.Context, step Step) {
	if k.Step != nil {
		k.Step(ctx, step)
	}
}

// adopt makes the next key of a client its present key, on disk and in memory.
func (k *Keys) adopt(name string, next juno.PrivateKey) error {
	if err := k.Dir.AdoptKey(name); err != nil {
		return err
	}
	if name == k.Name {
		k.Key = next
	}
	k.Ledger.Adopted(name, next)
	return nil
}

// settle finishes an earlier change of the key of name, and returns its outcome. It returns nil if
// no such change is in the log.
func (k *Keys) settle(ctx context.Context, name string) (*juno.Outcome, error) {
	record, err := Settle(ctx, k.Dir, k.Ledger, name)
	if err != nil || record == nil {
		return nil, err
	}
	next, err := k.Dir.ClientKey(name)
	if err != nil {
		return nil, err
	}
	if name == k.Name {
		k.Key = next
	}
	k.Ledger.Adopted(name, next)
	return replayed(record), nil
}

// Settle cleans up after an earlier change of the key of name, if the directory has a next key:
//
//   - If that key has ended while the present key is valid, it is removed.
//   - Otherwise, if the log has it for that name, it becomes the present key. Only in this case is
//     its record returned.
//   - If the log lacks it and it can never get there, it is removed.
//
// In any other case nothing changes. Settle needs no passphrase and no agent.
func Settle(ctx context.Context, dir *datadir.Directory, r Records, name string) (
	record *juno.KeyRecord, err error,
) {
	next, err := dir.NextPublic(name)
	if errors.Is(err, datadir.ErrNoKey) {
		return nil, nil
	}
	if err == nil {
		record, err = r.Record(ctx, next.ID())
	}
	switch {
	case err != nil:
		return nil, err
	case record != nil && record.Until != 0 && holdsValid(ctx, dir, r, name):
		err = dir.DropKey(name) // a retired key that was installed again
	case record != nil && record.Subject == name:
		return record, dir.AdoptKey(name)
	case record == nil && r.Complete():
		err = dir.DropKey(name)
	}
	return nil, err
}

// holdsValid reports whether the directory's key of a client is known to be valid.
func holdsValid(ctx context.Context, dir *datadir.Directory, r Records, name string) bool {
	key, err := dir.ClientPublic(name)
	if err != nil {
		return false
	}
	record, err := r.Record(ctx, key.ID())
	return err == nil && record != nil && record.Until == 0
}

// SignKeyOp is like [juno.KeyOp.Sign], but returns the error of an external signer.
func SignKeyOp(
	ctx context.Context, op *juno.KeyOp, key juno.PrivateKey, next *juno.PrivateKey,
	cluster juno.ClusterID,
) error {
	var inner error
	outer := signing.Do(ctx, key, func(key juno.PrivateKey) {
		if next == nil {
			op.Sign(key, nil, cluster)
			return
		}
		inner = signing.Do(ctx, *next, func(next juno.PrivateKey) { op.Sign(key, &next, cluster) })
	})
	return cmp.Or(inner, outer)
}

// take returns *o, or the zero outcome if o is nil.
func take(o *juno.Outcome) juno.Outcome {
	if o == nil {
		return juno.Outcome{}
	}
	return *o
}

func wrap(what, name string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s %s: %w", what, name, err)
}

// QueryRecord is Records.Record for a ledger that can only be queried.
func QueryRecord(
	ctx context.Context, query func(context.Context, juno.Query) (juno.Rows, error), id juno.KeyID,
) (*juno.KeyRecord, error) {
	rows, err := query(ctx, juno.Query{
		Text: "SELECT subject, role, valid_from_index, valid_to_index FROM keys WHERE key_id = ?",
		Args: juno.Args(juno.TextValue(id.String())),
	})
	if err != nil {
		return nil, fmt.Errorf("look for key %s: %w", id, err)
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return nil, rows.Err()
	}
	if len(row) != 4 {
		return nil, fmt.Errorf("look for key %s: %d columns, want 4", id, len(row))
	}
	role, err := juno.ParseRole(row[1].Text)
	return &juno.KeyRecord{
		ID: id, Subject: row[0].Text, Role: role, From: juno.Index(row[2].Integer),
		Until: juno.Index(row[3].Integer),
	}, err
}
