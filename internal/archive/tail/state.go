package tail

import (
	"path/filepath"
	"slices"

	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

const (
	// FileName is the control file of a ledger's directory that holds its State. No backup has it.
	FileName = "tail"
	// sessionsMax bounds the claims in a row whose outcome a directory may not have learned.
	sessionsMax = 64
)

// State is what a directory remembers of the tail of its archive. For example, a primary in its
// first session has one element in Sessions, and a standby that was never promoted has none.
type State struct {
	// Number is an object up to which the log has all entries. It is stored for every object
	// without entries, and otherwise every few seconds, because the log shows the rest.
	Number uint64 `json:"number,omitempty"`
	// Sessions are the newest session whose claim has counted, and the ones tried since.
	Sessions []string `json:"sessions,omitempty"`
	// Claim is the number of the newest claim that the directory has made or read, or 0.
	Claim uint64 `json:"claim,omitempty"`
	// Probed says that the store has passed objects.ProbeOverlaps before a claim of the directory.
	Probed bool `json:"probed,omitempty"`
	// Beginning says that the directory is about to claim the object after Number, although the
	// tail is empty or has ended there. Parts have its whole log.
	Beginning bool `json:"beginning,omitempty"`
	// Ended says that the directory has gone on without the tail.
	Ended bool `json:"ended,omitempty"`
	// Trimmed is an object before which the directory has deleted all that it may.
	Trimmed uint64 `json:"trimmed,omitempty"`
	// Left is the address of an archive that the directory has left without ending its tail.
	Left string `json:"left,omitempty"`
	// Keys is the directory from which a standby takes new keys.
	Keys string `json:"keys,omitempty"`

	// Damage is why the file cannot be read, or nil. The other fields are then empty.
	Damage error `json:"-"`
}

// NewState returns the state of a directory with an empty log that is bound to the tail from its
// creation. Its first start begins the tail, or else follows the directory that has begun it.
func NewState() State { return State{Beginning: true}.trying(newSession()) }

// ReadState returns the state of a directory, which is zero if it has never met a tail.
func ReadState(fsys vfs.FS, dir string) State {
	const bytesMax = 64 << 10
	s, err := controlfile.ReadJSON[State](fsys, filepath.Join(dir, FileName), bytesMax)
	s.Damage = err
	return s
}

// Write stores the state in a directory, durably.
func (s State) Write(fsys vfs.FS, dir string) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, FileName), s)
}

// Binds reports whether the directory may write only through the tail.
func (s State) Binds() bool {
	return s.Damage != nil || !s.Ended && (s.Number > 0 || len(s.Sessions) > 0)
}

// Owns reports whether a session is one of the directory's.
func (s State) Owns(session Session) bool { return slices.Contains(s.Sessions, session.String()) }

// trying returns the state with one more session. The oldest one always stays, because it may be
// the only one whose claim exists.
func (s State) trying(session Session) State {
	s.Sessions = append(slices.Clone(s.Sessions), session.String())
	if len(s.Sessions) > sessionsMax {
		s.Sessions = slices.Delete(s.Sessions, 1, 2)
	}
	return s
}
