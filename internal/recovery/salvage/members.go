package salvage

import (
	"cmp"

	"juno"
	"juno/datadir"
	"juno/internal/directory/walport"
	"juno/verify"
	"juno/wal"
)

// LoggedEpochs returns the ends of epochs that are intact in a log.
func LoggedEpochs(log *wal.Log) (all []juno.EpochChange, _ error) {
	for r, err := range walport.Records(log, juno.RecordEpoch, 0, 0) {
		if err != nil {
			return nil, err
		}
		e, err := juno.ParseEpochRecord(r.Bytes)
		if err != nil {
			return nil, err
		}
		all = append(all, e.Change())
	}
	return all, nil
}

// Epochs returns the ends of all epochs that a directory knows of, from its file of epochs and
// from a log, which may be nil. The file may have ends after the last entry of the log.
func Epochs(dir *datadir.Directory, log *wal.Log) ([]juno.EpochChange, error) {
	noted, err := dir.Epochs()
	// An unreadable file is no error if the log begins with entry 1, because that log has the
	// ends of all its epochs.
	if log == nil || err != nil && log.Start().Index > 0 {
		return noted, err
	}
	logged, err := LoggedEpochs(log)
	return ExtendEpochs(noted, logged), err
}

// ExtendEpochs merges more into all, which lists the ends of epochs from epoch 0 on. It appends an
// end that follows the last one. An end that contradicts one in all replaces that one, and removes
// all later ones.
func ExtendEpochs(all, more []juno.EpochChange) []juno.EpochChange {
	for _, e := range more {
		n := int(e.Certificate.Term.Epoch())
		if n == len(all) || n < len(all) && all[n].Certificate.Pos != e.Certificate.Pos {
			all = append(all[:n:n], e)
		}
	}
	return all
}

// Members verifies the ends of epochs that Epochs returns, and returns the memberships that
// they prove. log may be nil.
func Members(dir *datadir.Directory, log *wal.Log) (*verify.Memberships, error) {
	m, err := verify.FromGenesis(dir.Genesis, juno.ClusterID{})
	if err != nil {
		return nil, err
	}
	all, err := Epochs(dir, log)
	return m, cmp.Or(err, m.ExtendAll(all))
}
