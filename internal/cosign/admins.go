package cosign

import (
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
)

// Members returns the newest membership that a directory proves.
func Members(path string) (*juno.EpochConfig, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	all, err := dir.Memberships(juno.ClusterID{})
	if err != nil {
		return nil, err
	}
	return all.Newest().Config(), nil
}

// AdminKeys returns the keys in a directory that approve a change: those of the named
// administrators, or without names as many as the membership requires.
func AdminKeys(path string, names []string, members *juno.EpochConfig) (
	keys []juno.PrivateKey, err error,
) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	named := len(names) > 0
	if !named {
		if names, err = dir.AdminNames(); err != nil {
			return nil, err
		}
	}
	for _, name := range names {
		key, err := dir.AdminKey(name)
		if err != nil {
			return nil, err
		}
		administrates := slices.ContainsFunc(members.Admins, func(a juno.Admin) bool {
			return a.Public == key.Public()
		})
		switch {
		case administrates && (named || len(keys) < members.AdminThreshold):
			keys = append(keys, key)
		case named && !administrates:
			return nil, fmt.Errorf("the key of %s is no administrator's in epoch %d, the newest "+
				"that is known here", name, members.Epoch)
		}
	}
	if len(keys) == 0 {
		return nil, fmt.Errorf("no administrator's key in %s", path)
	}
	return keys, nil
}
