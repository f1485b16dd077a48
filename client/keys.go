package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/write/submit"
)

// KeyStep names a point during a change of keys at which the directory holds the new key, beside
// the old one if there is one. At the first, the new key was not sent. At the second, it is in the
// log, but not yet installed on disk. Keys.OnStep is called at each.
type KeyStep string

// Keys changes the keys of a cluster's clients, on behalf of the client that signs. A new key is
// stored beside the present one before the change is sent. It replaces the present key once f+1
// nodes report that it is in the log. While the outcome is unknown both keys stay, and repeating
// the call sends the same new key. So whichever attempt is committed, its key is on disk.
//
// Keys holds the directory's lock, and is used by one goroutine at a time.
type Keys struct {
	// OnStep, if not nil, is called at each step, in the caller's goroutine.
	OnStep func(context.Context, KeyStep)
	// Within, if not 0, is how long a call waits for a quorum of nodes before it fails.
	Within time.Duration

	path    string
	options Options
	lock    io.Closer
	keys    submit.Keys
	client  *Client    // nil while there is no connection
	signer  juno.KeyID // the key with which client is connected
	// former is nil, unless the nodes refuse the present key and admit one that it replaced, as
	// after a restore that lost the rotation. It is then that older key.
	former *juno.PrivateKey
}

// OpenKeys locks a client's directory to change keys of its cluster. Options.Key must be nil,
// because the keys come from the directory. Connections are made when they are needed.
func OpenKeys(path string, o Options) (_ *Keys, err error) {
	if o.Key != nil {
		return nil, errors.New("change keys: Options.Key is set, want a key of the directory")
	}
	k := &Keys{path: path, options: o}
	if k.keys.Dir, err = datadir.Open(path); err != nil {
		return nil, err
	}
	if k.lock, err = k.keys.Dir.Lock(); err != nil {
		return nil, err
	}
	if k.keys.Name, k.keys.Key, err = o.signer(k.keys.Dir); err != nil {
		return nil, errors.Join(err, k.lock.Close())
	}
	k.keys.Ledger, k.options.Name = keyLedger{k}, k.keys.Name
	return k, nil
}

// Name returns the client that signs.
func (k *Keys) Name() string { return k.keys.Name }

// connect connects with a key, unless it is connected with that key already, and waits for a
// quorum.
func (k *Keys) connect(ctx context.Context, key juno.PrivateKey) error {
	if id := key.Public().ID(); k.client == nil || k.signer != id {
		k.disconnect()
		o := k.options
		o.Key = &key
		c, err := Connect(ctx, k.path, o)
		if err != nil {
			return err
		}
		k.client, k.signer = c, id
	}
	return k.await(ctx, k.client)
}

func (k *Keys) disconnect() {
	if k.client != nil {
		k.client.Close()
		k.client = nil
	}
}

// await waits until c reaches a quorum, at most for k.Within if that is set.
func (k *Keys) await(ctx context.Context, c *Client) error {
	if k.Within != 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, k.Within)
		defer cancel()
	}
	return c.Await(ctx)
}

// Close ends the connection, and gives the lock back.
func (k *Keys) Close() error {
	k.disconnect()
	return k.lock.Close()
}

// Register generates a key for a new client, stores it in the directory, and enrols it. Only an
// operator can do so. If an earlier call for that name had an unknown outcome, this call completes
// it. The outcome is Replayed if the earlier change is in the log.
//
// For all methods of Keys, a refusal that the log records is reported in the outcome's Result and
// not as an error. A change that is rejected before it enters the log gives an error.
// juno.ErrUnknown means that the change may be in the log or get there later: repeat the call to
// find out and complete it.
func (k *Keys) Register(ctx context.Context, name string, role juno.Role) (juno.Outcome, error) {
	return k.RegisterWith(ctx, name, role, juno.ClientLimits{})
}

// RegisterWith is Register for a client that has a scope or a quota from its first entry on.
func (k *Keys) RegisterWith(
	ctx context.Context, name string, role juno.Role, limits juno.ClientLimits,
) (juno.Outcome, error) {
	if err := datadir.CheckClientName(name); err != nil {
		return juno.Outcome{}, err
	}
	if err := k.connect(ctx, k.keys.Key); err != nil { // fail before a key is generated
		return juno.Outcome{}, err
	}
	return k.changes().RegisterWith(ctx, name, role, limits)
}

// Rotate replaces the key of the client that signs. The present key signs the change, and then
// ends. If an earlier rotation took effect after its caller had stopped waiting, Rotate installs
// the key of that rotation and returns its outcome, marked Replayed. A rotation that a recovery has
// lost is repeated, with the same new key.
func (k *Keys) Rotate(ctx context.Context) (juno.Outcome, error) {
	return k.changes().Rotate(ctx)
}

// RotateTo is Rotate with the key of a key file as the new key; the file is copied into the
// directory. It is how a key moves into an SSH agent, and how an agent's key is replaced.
func (k *Keys) RotateTo(ctx context.Context, file string) (juno.Outcome, error) {
	return k.changes().RotateTo(ctx, file)
}

// Revoke ends a key for good. A client can revoke its own keys, and an operator any client's. Under
// client protection, another operator's key also needs the approval of administrators; see
// SendKeyOp.
func (k *Keys) Revoke(ctx context.Context, id juno.KeyID) (juno.Outcome, error) {
	return k.changes().Revoke(ctx, id)
}

// Enrol registers a client from its key request, so that only the key's owner ever has the private
// key. Only an operator can do so. If the key is enrolled already with that name and role, and has
// not ended, the outcome is Replayed.
func (k *Keys) Enrol(ctx context.Context, r *juno.KeyRequest) (juno.Outcome, error) {
	return k.changes().Enrol(ctx, r)
}

// SendKeyOp numbers, signs and submits a change made by juno.NewKeyOp, or a revocation, with the
// approvals that it has. If its new key is enrolled already, the outcome is Replayed.
func (k *Keys) SendKeyOp(ctx context.Context, op juno.KeyOp) (juno.Outcome, error) {
	return k.changes().Send(ctx, op)
}

// changes returns the submit.Keys that implements the changes, set up to call OnStep.
func (k *Keys) changes() *submit.Keys {
	k.keys.Step = func(ctx context.Context, step submit.Step) {
		if k.OnStep != nil {
			k.OnStep(ctx, KeyStep(step))
		}
	}
	return &k.keys
}

// keyLedger adapts the cluster to submit.Ledger.
type keyLedger struct{ k *Keys }

// Record implements submit.Records. If the query fails with the present key, an earlier rotation
// may have ended that key, so Record tries the pending new key. A restore may also have lost the
// rotation that introduced the present key, so Record then tries the replaced keys.
func (l keyLedger) Record(ctx context.Context, id juno.KeyID) (*juno.KeyRecord, error) {
	record, err := l.recordWith(ctx, *cmp.Or(l.k.former, &l.k.keys.Key), id)
	if err == nil {
		return record, nil
	}
	e, unreached := errors.AsType[*ReachError](err)
	if next, missing := l.k.keys.Dir.NextKey(l.k.keys.Name); missing == nil {
		record, failed := l.recordWith(ctx, next, id)
		if failed == nil {
			return record, nil
		}
		err = fmt.Errorf("with the key in use: %w\nwith the next one: %w", err, failed)
	}
	// The replaced keys are worth trying only if the nodes have refused the present one.
	if !unreached || !e.KeyRefused {
		return nil, err
	}
	former, unreadable := l.k.admittedReplacedKey(ctx)
	if former == nil {
		return nil, errors.Join(err, unreadable)
	}
	l.k.former = former
	return l.recordWith(ctx, *former, id)
}

// replacedKeysAtOnce bounds the connections that look for a valid key among the replaced ones.
const replacedKeysAtOnce = 16

// admittedReplacedKey returns the replaced key that the nodes admit, or nil. It tries the keys
// concurrently, because each refused key takes refusedWithin to fail.
func (k *Keys) admittedReplacedKey(ctx context.Context) (_ *juno.PrivateKey, unreadable error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var admitted atomic.Pointer[juno.PrivateKey]
	replaced := submit.ReplacedKeys(k.keys.Dir, k.keys.Name)
	for files := range slices.Chunk(replaced, replacedKeysAtOnce) {
		var tries sync.WaitGroup
		for _, f := range files {
			if ctx.Err() != nil {
				break
			}
			key, err := f.Key() // in this goroutine, since it may ask for a passphrase
			if err != nil {
				unreadable = errors.Join(unreadable, err)
				continue
			}
			tries.Go(func() {
				if k.admits(ctx, key) {
					admitted.Store(&key)
					cancel()
				}
			})
		}
		tries.Wait()
	}
	return admitted.Load(), unreadable
}

// admits reports whether a quorum of voters answers under a key.
func (k *Keys) admits(ctx context.Context, key juno.PrivateKey) bool {
	o := k.options
	o.Key = &key
	c, err := Connect(ctx, k.path, o)
	if err != nil {
		return false
	}
	defer c.Close()
	return k.await(ctx, c) == nil
}

// recordWith reads the record of the key id over a connection that is made with key.
func (l keyLedger) recordWith(
	ctx context.Context, key juno.PrivateKey, id juno.KeyID,
) (*juno.KeyRecord, error) {
	if err := l.k.connect(ctx, key); err != nil {
		return nil, err
	}
	return l.k.client.KeyRecord(ctx, id)
}

// Complete implements submit.Records. It is false, because a change that is not in the log may
// still be pending at some node.
func (keyLedger) Complete() bool { return false }

// Submit implements submit.Ledger.
func (l keyLedger) Submit(
	ctx context.Context, op juno.KeyOp, key juno.PrivateKey, next *juno.PrivateKey,
) (juno.Outcome, error) {
	if err := l.k.connect(ctx, key); err != nil {
		return juno.Outcome{}, err
	}
	c := l.k.client
	if err := c.freshNumbers(ctx); err != nil {
		return juno.Outcome{}, err
	}
	// Gateways that sign with the same key can take the number first. The change is then certain
	// not to be in the log, and is signed again with another number, as a command would be.
	send := func() (juno.Outcome, error) { return c.sendKeyOp(ctx, op, key, next) }
	o := submit.RenumberingOne(ctx, send, func(failed juno.RequestID) { c.skip(ctx, failed) })
	return o, o.Err
}

// sendKeyOp signs a change under the next request number, and submits it.
func (c *Client) sendKeyOp(
	ctx context.Context, op juno.KeyOp, key juno.PrivateKey, next *juno.PrivateKey,
) (_ juno.Outcome, err error) {
	if op.Request, err = c.take(ctx, 1); err != nil {
		return juno.Outcome{}, err
	}
	if err := submit.SignKeyOp(ctx, &op, key, next, c.Cluster()); err != nil {
		return juno.Outcome{}, err
	}
	return c.submitSigned(ctx, juno.EntryKeyOp, op.Payload())
}

// Adopted implements submit.Ledger. The next change connects with the new key.
func (l keyLedger) Adopted(string, juno.PrivateKey) { l.k.former = nil }

// KeyRecord returns the ledger's record of a key, read with consistency Quorum. It returns nil if
// the key is not in the log.
func (c *Client) KeyRecord(ctx context.Context, id juno.KeyID) (*juno.KeyRecord, error) {
	return submit.QueryRecord(ctx, func(ctx context.Context, q juno.Query) (juno.Rows, error) {
		return c.Query(ctx, q, Quorum)
	}, id)
}
