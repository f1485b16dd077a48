package enrol

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
	"juno/verify"
)

// Joined reports what Join did with one key file.
type Joined struct {
	File    string // the path that was given to Join
	Public  juno.PublicKey
	Role    juno.Role
	Name    string // "node3" for a node that is enrolled
	Address string
	Node    juno.NodeID // meaningful only for a node's key; provisional unless Enrolled
	// Enrolled says that the genesis or the newest known membership has the key.
	Enrolled bool
	// Replaces is not empty if the key is not enrolled yet and is to replace another one. It
	// describes the holder of that key under the same name or address, or is the path of that key's
	// file in the directory.
	Replaces string
	Next     bool // the key is stored beside the present one until it is in force
	Moved    bool // File was deleted
}

// Join makes a party's own directory of a ledger from its key files, or adds keys and newer
// epochs to the directory that is at path. A node's key makes a node directory, and is moved
// there unless it comes from a data directory. Other keys make a clients' directory, which has
// no log, and are copied. No key is decrypted.
//
// A key must either have the role and the name (for a node, the address) in the ledger that its
// request asks for, or not be in the ledger yet. A key that is not enrolled yet and is to replace
// another is accepted only with replace. Nothing is changed if a key is refused.
func (l *Ledger) Join(path string, files []string, replace bool) (_ []Joined, err error) {
	j := &joining{Ledger: *l, replace: replace}
	if err := j.open(path, len(files)); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, j.close()) }()
	for _, file := range files {
		if err := j.plan(file); err != nil {
			return nil, err
		}
	}
	if err := j.install(); err != nil {
		return nil, err
	}
	all := make([]Joined, len(j.steps))
	for i := range j.steps {
		s := &j.steps[i]
		if s.Moved, err = s.key.release(); err != nil {
			return nil, err
		}
		all[i] = s.Joined
	}
	return all, nil
}

// joining is the state of one call of Join.
type joining struct {
	Ledger
	replace  bool
	dir      *datadir.Directory
	fresh    bool                // dir has yet to be made
	close    func() error        // releases the lock of the keys' folder, if open has taken it
	founding *juno.EpochConfig   // the membership of the genesis
	all      *verify.Memberships // the proven membership of each known epoch
	steps    []step
}

// step is a key that has been checked, with its destination.
type step struct {
	Joined
	key *ownKey
	to  string // the path to write; empty if the directory has the key already
}

// open opens the directory at path, or notes that it has to be made, and verifies the known
// memberships. keys is the number of key files to install.
func (j *joining) open(path string, keys int) (err error) {
	j.close = func() error { return nil }
	switch j.dir, err = datadir.Open(path); {
	case errors.Is(err, datadir.ErrNoLedger) && keys == 0:
		return fmt.Errorf("%s is new, and needs at least one key", path)
	case errors.Is(err, datadir.ErrNoLedger):
		j.dir, j.fresh = &datadir.Directory{Path: path}, true
	case err != nil:
		return err
	case j.dir.Genesis.ID() != j.Genesis.ID():
		return fmt.Errorf("%s belongs to ledger %s, not to %s", path, j.dir.Genesis.ID(),
			j.Genesis.ID())
	default:
		if own, err := j.dir.Epochs(); err == nil && len(own) > len(j.Epochs) {
			j.Epochs = own
		}
	}
	if j.all, err = verify.FromGenesis(j.Genesis, juno.ClusterID{}); err != nil {
		return err
	}
	j.founding = j.all.Newest().Config()
	if err := j.all.ExtendAll(j.Epochs); err != nil || j.fresh {
		return err
	}
	// Lock the folder of the keys, because the directory itself is locked while its node runs.
	lock, err := vfs.OS{}.Lock(filepath.Dir(j.dir.NodeKeyPath()))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s is a public copy of the genesis, and takes no keys: name a "+
			"directory of your own", path)
	}
	if err == nil {
		j.close = lock.Close
	}
	return err
}

// plan checks a key file, and decides where it goes.
func (j *joining) plan(file string) error {
	k, err := loadOwnKey(file)
	if err != nil {
		return err
	}
	if k.role == juno.RoleNode && k.Form == keyfile.Agent {
		return fmt.Errorf("%s: %w", file, keyfile.ErrNodeAgent)
	}
	s := step{key: k, Joined: Joined{
		File: file, Public: k.Public, Role: k.role, Name: k.name, Address: k.address,
	}}
	for _, other := range j.steps {
		switch {
		case k.role == juno.RoleNode || other.Role == juno.RoleNode:
			return errors.New("a node's key needs a directory of its own: join with that key " +
				"alone. A second join can add the client key of its gateway there")
		case other.Public == k.Public:
			return fmt.Errorf("duplicate key: %s and %s", other.File, file)
		case other.Name == k.name && kindOf(other.Role) == kindOf(k.role):
			return fmt.Errorf("duplicate name: %s and %s are both for %s", other.File, file, k)
		}
	}
	if err = j.identify(&s); err == nil {
		err = j.place(&s)
	}
	if err == nil && s.to != "" && s.Replaces != "" && !j.replace {
		err = fmt.Errorf("%s has another key than this one. If this one was meant to be there, "+
			"do not join: the genesis is not what you asked for. If it is to replace that key, "+
			"add --replace", s.Replaces)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	j.steps = append(j.steps, s)
	return nil
}

// identify finds out whether the ledger has a key already, and fills in its step. It refuses a
// retired key, and a key that the ledger has under another role, name or address than its owner has
// asked for.
func (j *joining) identify(s *step) error {
	k, newest := s.key, j.all.Newest().Config()
	// now is the key's seat in the newest membership, and first its seat in the genesis.
	now, first := seatOf(j.Genesis, newest, k.Public), seatOf(j.Genesis, j.founding, k.Public)
	if now != nil {
		// A node may have moved since the genesis.
		if !k.fits(now) && (first == nil || !k.fits(first)) {
			return fmt.Errorf("the ledger has this key as %s, but it was made for %s", now, k)
		}
		s.Enrolled, s.Role, s.Name = true, now.role, now.name
		s.Node, s.Address = now.node, now.address
		return nil
	}
	if holder, epoch := LastUse(j.Genesis, j.all, newest.Epoch, k.Public); holder != "" {
		err := fmt.Errorf("this key of %s was retired after epoch %d: generate a new one", holder,
			epoch)
		if k.role == juno.RoleAdmin && !j.fresh {
			err = fmt.Errorf("%w. To approve a recovery from before that change, copy it to %s",
				err, keyfile.ReplacedPath(j.dir.KeyPath(k.role, k.name, false), k.Public))
		}
		return err
	}
	// The number of a new node is provisional until it signs the change that enrols it.
	for _, m := range slices.Concat(newest.Voters, newest.Observers) {
		s.Node = max(s.Node, m.ID+1)
	}
	for _, other := range seats(j.Genesis, newest) {
		// A client's key from another directory may differ from the one in the genesis only because
		// it was rotated, so it does not count as a replacement.
		if k.rivals(&other) && (k.home == nil || k.role != juno.RoleClient) {
			s.Replaces, s.Node = other.String(), other.node
		}
	}
	return nil
}

// place decides to which file of the directory a key goes: the present key's, or the next key's if
// a different key is there.
func (j *joining) place(s *step) error {
	k := s.key
	present, next := j.dir.KeyPath(k.role, k.name, false), j.dir.KeyPath(k.role, k.name, true)
	if j.fresh {
		s.to = present
		return j.checkFirstStart(s)
	}
	there, err := keyfile.Load(vfs.OS{}, present)
	switch absent := errors.Is(err, fs.ErrNotExist); {
	case absent && k.role == juno.RoleNode:
		return fmt.Errorf("a node's key needs a directory of its own, and %s exists", j.dir.Path)
	case absent:
		s.to = present
		return nil
	case err != nil || there.Public == k.Public:
		return err
	}
	if err := there.CheckSuccessor(k.File); err != nil {
		return err
	}
	s.Next = true
	switch there, err := keyfile.Public(vfs.OS{}, next); {
	case err == nil && there == k.Public:
		return nil
	case err == nil:
		return fmt.Errorf("%s is already waiting to replace %s: finish that change, or delete the "+
			"file if the change was given up", next, present)
	case !errors.Is(err, fs.ErrNotExist):
		return err
	case s.Enrolled && k.role != juno.RoleAdmin:
		return fmt.Errorf("%s holds another key, which this one cannot replace: it is enrolled "+
			"already", present)
	case !s.Enrolled && s.Replaces == "":
		s.Replaces = present
	}
	s.to = next
	return nil
}

// checkFirstStart refuses a new directory for a node's key that is known to have had a directory
// before. The node would have forgotten its votes.
func (j *joining) checkFirstStart(s *step) error {
	k := s.key
	inUse := k.home != nil && k.home.Genesis.ID() == j.Genesis.ID()
	// A key that came after the genesis has had a directory, from which it countersigned its
	// enrolment.
	later := s.Enrolled && seatOf(j.Genesis, j.founding, k.Public) == nil
	if k.role == juno.RoleNode && (inUse || later) {
		return errors.New("this key has had a node directory, and a node that starts again from " +
			"an empty log has forgotten its votes: generate a new key, and see juno node recover")
	}
	return nil
}

// install writes the keys and the epochs. A new directory cannot be opened until it is
// complete, and is removed after an error.
func (j *joining) install() (err error) {
	if j.fresh {
		path := j.dir.Path
		if j.dir, err = datadir.Begin(path, j.Genesis); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		defer func() { err = errors.Join(err, j.dir.Abandon()) }()
	}
	for _, s := range j.steps {
		if err == nil && s.to != "" {
			err = s.key.Save(vfs.OS{}, s.to)
		}
		if err == nil && j.fresh && s.Role == juno.RoleNode {
			err = j.dir.BeginNode(s.Node)
		}
	}
	if err == nil && len(j.Epochs) > 0 {
		err = j.dir.NoteEpochs(j.Epochs)
	}
	if err == nil && j.fresh && j.Transport != "" {
		err = j.dir.SetTransport(j.Transport)
	}
	if err == nil && j.fresh {
		err = j.dir.Finish()
	}
	return err
}
