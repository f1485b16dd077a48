package cosign

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/keys/keyfile"
	"juno/internal/keys/signing"
	"juno/internal/sys/vfs"
	"juno/verify"
)

// Party is one signer of changes: a directory, its keys, and the memberships that it knows.
type Party struct {
	Dir *datadir.Directory

	all      *verify.Memberships // the proven membership of each known epoch
	members  *juno.EpochConfig   // the newest membership, or the one given to AdminKeys
	epochs   []juno.EpochChange  // the epoch changes that prove those memberships
	by       []string            // the administrators who were named to sign, if any
	admins   []*heldKey          // the administrators' key files in Dir; only for by, if set
	admitted *heldKey            // the key with which Refresh reached a node
}

// heldKey is a key file. It is decrypted only if it is used.
type heldKey struct {
	*keyfile.File
	name  string
	admin bool // it is an administrator's key
	next  bool // it is to replace the key of that name
	old   bool // it was replaced, and counts only where a membership names it
}

// sign calls the function sign with the private key, and returns any failure of the signer.
func (h *heldKey) sign(ctx context.Context, sign func(juno.PrivateKey)) error {
	key, err := h.Key()
	if err != nil {
		return err
	}
	return signing.Do(ctx, key, sign)
}

// heldKeys returns the present key and the next key of a name, as far as the directory has them.
func heldKeys(dir *datadir.Directory, role juno.Role, name string) (all []*heldKey, err error) {
	for _, next := range []bool{false, true} {
		f, err := keyfile.Load(vfs.OS{}, dir.KeyPath(role, name, next))
		if err == nil {
			admin := role == juno.RoleAdmin
			all = append(all, &heldKey{File: f, name: name, admin: admin, next: next})
		} else if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	return all, nil
}

// Open reads a party's directory. by names the administrators who sign; without names, as many sign
// as are needed. If an administrator's next key has come into force, Open tries to install it as
// the present key; see adopt.
func Open(path string, by []string) (*Party, error) {
	p, err := read(path, by)
	if err == nil {
		p.adopt()
	}
	return p, err
}

// read is Open without any change to the directory.
func read(path string, by []string) (p *Party, err error) {
	p = &Party{by: by}
	if p.Dir, err = datadir.Open(path); err != nil {
		return nil, err
	}
	if p.all, err = p.Dir.Memberships(juno.ClusterID{}); err != nil {
		return nil, err
	}
	if p.epochs, err = p.Dir.Epochs(); err != nil {
		return nil, err
	}
	p.members = p.all.Newest().Config()
	names := by
	if len(by) == 0 {
		if names, err = p.Dir.AdminNames(); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	for _, name := range names {
		if err := datadir.CheckClientName(name); err != nil {
			return nil, err
		}
		keys, err := heldKeys(p.Dir, juno.RoleAdmin, name)
		if err == nil && len(keys) == 0 {
			err = fmt.Errorf("key of %s: %w (%s)", name, datadir.ErrNoKey,
				p.Dir.KeyPath(juno.RoleAdmin, name, false))
		}
		if err != nil {
			return nil, err
		}
		for _, f := range keyfile.Replaced(vfs.OS{}, p.Dir.KeyPath(juno.RoleAdmin, name, false)) {
			if !slices.ContainsFunc(keys, func(h *heldKey) bool { return h.Public == f.Public }) {
				keys = append(keys, &heldKey{File: f, name: name, admin: true, old: true})
			}
		}
		p.admins = append(p.admins, keys...)
	}
	return p, nil
}

// Members returns the newest membership that the party knows.
func (p *Party) Members() *juno.EpochConfig { return p.members }

// Learn verifies a list of epoch changes from the genesis on, and tries to store it in the
// directory. It ignores a list that is not longer than the known one.
func (p *Party) Learn(epochs []juno.EpochChange) error {
	if len(epochs) <= len(p.epochs) {
		return nil
	}
	all := p.all.Clone()
	if err := all.ExtendAll(epochs); err != nil {
		return err
	}
	p.all, p.members, p.epochs = all, all.Newest().Config(), epochs
	if p.Dir.NoteEpochs(epochs) == nil { // a read-only directory learns them again next time
		p.adopt()
	}
	return nil
}

// adopt installs an administrator's next key as the present one once it is in force, and keeps the
// replaced key. Failures are ignored, because keys are looked up by their public half and not by
// their file name.
func (p *Party) adopt() {
	for _, h := range slices.Clone(p.admins) {
		if !h.next || !p.administrates(h) {
			continue
		}
		old := func(o *heldKey) bool { return o.name == h.name && !o.next && !o.old }
		i := slices.IndexFunc(p.admins, old)
		// Keep a present key that is still in force too.
		if i >= 0 && p.administrates(p.admins[i]) {
			continue
		}
		fsys, to := vfs.OS{}, p.Dir.KeyPath(juno.RoleAdmin, h.name, false)
		if keyfile.Keep(fsys, to, h.Public) != nil || fsys.Rename(h.Path, to) != nil {
			continue
		}
		_ = fsys.SyncDir(filepath.Dir(to)) // a crash may undo the rename
		h.Path, h.next = to, false
		if i >= 0 {
			o := p.admins[i]
			o.Path, o.old = keyfile.ReplacedPath(to, o.Public), true
		}
	}
}

// administrates reports whether a key belongs to an administrator in p.members.
func (p *Party) administrates(h *heldKey) bool { return p.adminIndex(h.Public.ID()) >= 0 }

func (p *Party) adminIndex(id juno.KeyID) int {
	return slices.IndexFunc(p.Members().Admins, func(a juno.Admin) bool {
		return a.Public.ID() == id
	})
}

// Holds reports whether key is among the administrators' key files that the party has read,
// including next and replaced keys.
func (p *Party) Holds(key juno.PublicKey) bool {
	return slices.ContainsFunc(p.admins, func(h *heldKey) bool { return h.Public == key })
}

// ErrNoAdminKey is returned for a directory that has no key of a present administrator.
var ErrNoAdminKey = errors.New("no administrator's key")

// approvers returns the party's keys that belong to administrators in p.members. It fails with
// ErrNoAdminKey if there is none, or if an administrator who was named to sign has none.
func (p *Party) approvers() (keys []*heldKey, err error) {
	for _, h := range p.admins {
		if p.administrates(h) {
			keys = append(keys, h)
		}
	}
	for _, name := range p.by {
		if !slices.ContainsFunc(keys, func(h *heldKey) bool { return h.name == name }) {
			return nil, fmt.Errorf("%w: that of %s is none in epoch %d, the newest that is known "+
				"here", ErrNoAdminKey, name, p.Members().Epoch)
		}
	}
	switch {
	case len(keys) > 0:
		return keys, nil
	case len(p.admins) > 0:
		return nil, fmt.Errorf("%w in %s: none of its keys is an administrator's in epoch %d, the "+
			"newest that is known here", ErrNoAdminKey, p.Dir.Path, p.Members().Epoch)
	}
	return nil, fmt.Errorf("%w in %s (juno join DIR --key NAME.admin installs one)", ErrNoAdminKey,
		p.Dir.Path)
}

// CanConnect reports whether the party has a key that the nodes admit, as far as is known.
func (p *Party) CanConnect() bool {
	_, err := p.connectionKey()
	return err == nil
}

// ConnectionKey returns a key that the nodes admit, preferably an administrator's. The error is
// ErrNoAdminKey if there is none.
func (p *Party) ConnectionKey() (juno.PrivateKey, error) {
	h, err := p.connectionKey()
	if err != nil {
		return juno.PrivateKey{}, err
	}
	return h.Key()
}

// connectionKey returns the key of a present administrator, or else the client's key with which
// Refresh has reached a node.
func (p *Party) connectionKey() (*heldKey, error) {
	keys, err := p.approvers()
	switch {
	case err == nil:
		return keys[0], nil
	case p.admitted != nil && !p.admitted.admin:
		return p.admitted, nil
	}
	return nil, err
}

// pending returns the party's keys that should approve a change which has the given approvals.
// Unless signers were named, it returns no more than the threshold requires.
func (p *Party) pending(signed []juno.Approval) ([]*heldKey, error) {
	missing := p.Members().AdminThreshold - len(signed)
	if missing <= 0 && len(signed) > 0 && len(p.by) == 0 {
		return nil, nil
	}
	keys, err := p.approvers()
	keys = slices.DeleteFunc(keys, func(h *heldKey) bool { return has(signed, h.Public) })
	if len(p.by) == 0 {
		keys = keys[:max(0, min(missing, len(keys)))]
	}
	return keys, err
}

// has reports whether a list has a signature under the id of key. It verifies nothing.
func has(signed []juno.Approval, key juno.PublicKey) bool {
	return slices.ContainsFunc(signed, func(a juno.Approval) bool { return a.Key == key.ID() })
}

// Approve calls approve with each of the party's keys that is to be added to these approvals.
func (p *Party) Approve(
	ctx context.Context, signed []juno.Approval, approve func(juno.PrivateKey, juno.ClusterID),
) error {
	keys, err := p.pending(signed)
	for _, h := range keys {
		if err == nil {
			err = h.sign(ctx, func(key juno.PrivateKey) { approve(key, p.Dir.Genesis.ID()) })
		}
	}
	return err
}

// AdminKeys returns the keys in a directory that can approve for members, a membership that need
// not be the newest. It returns the keys of the named administrators, or, without names, at most as
// many keys as the membership requires: fewer if the directory has fewer. It changes no file.
func AdminKeys(path string, names []string, members *juno.EpochConfig) (
	keys []juno.PrivateKey, err error,
) {
	p, err := read(path, names)
	if err != nil {
		return nil, err
	}
	p.members = members
	held, err := p.pending(nil)
	for _, h := range held {
		key, err := h.Key()
		if err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, err
}

// checkApprovals returns an error unless each approval is a valid signature of body by an
// administrator in p.members. It does not check that there are enough approvals.
func (p *Party) checkApprovals(kind juno.Kind, body []byte, signed []juno.Approval) error {
	message := juno.AppendSigningBytes(nil, kind, p.Dir.Genesis.ID(), body)
	for _, a := range signed {
		i := p.adminIndex(a.Key)
		if i < 0 {
			return fmt.Errorf("it is signed by key %s, which is no administrator's in epoch %d: "+
				"begin the change anew, or if a newer epoch exists, %s", a.Key, p.Members().Epoch,
				p.updateHint())
		}
		admin := &p.Members().Admins[i]
		if !juno.VerifySignature(admin.Public, message, a.Signature) {
			return fmt.Errorf("the approval of %s has a %w: the file was altered, or is of "+
				"another ledger", juno.Clean(admin.Name), juno.ErrBadSignature)
		}
	}
	return nil
}

func (p *Party) updateHint() string {
	return fmt.Sprintf("run this where the cluster can be reached, or copy the file epochs of any "+
		"node's directory into %s", p.Dir.Path)
}

// Progress says who has signed a change, and who still has to.
type Progress struct {
	Approved []string // the administrators who have signed
	Unsigned []string // the other administrators
	Missing  int      // how many more of them must sign
	Newcomer string   // whose new key has yet to countersign, if any
}

// Progress returns the progress of a change that has these approvals.
func (p *Party) Progress(signed []juno.Approval) (s Progress) {
	for _, a := range p.Members().Admins {
		if has(signed, a.Public) {
			s.Approved = append(s.Approved, juno.Clean(a.Name))
		} else {
			s.Unsigned = append(s.Unsigned, juno.Clean(a.Name))
		}
	}
	s.Missing = max(0, p.Members().AdminThreshold-len(s.Approved))
	return s
}

// Complete reports whether the change can be submitted.
func (s *Progress) Complete() bool { return s.Missing == 0 && s.Newcomer == "" }

// Waiting returns who still has to sign; empty if the change is complete.
func (s *Progress) Waiting() string {
	var all []string
	switch names := strings.Join(s.Unsigned, ", "); {
	case s.Missing == 0:
	case s.Missing == len(s.Unsigned):
		all = append(all, names)
	default:
		all = append(all, fmt.Sprintf("%d of %s", s.Missing, names))
	}
	if s.Newcomer != "" {
		all = append(all, "the holder of the new key of "+s.Newcomer)
	}
	return strings.Join(all, "; and ")
}
