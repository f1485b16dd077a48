package enrol

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"juno"
	"juno/internal/keys/keyfile"
	"juno/internal/keys/signing"
	"juno/internal/sys/vfs"
)

// CheckFields reports what is wrong with the name, role and address of a request.
func CheckFields(r *juno.KeyRequest) error {
	switch {
	case r.Role != juno.RoleNode && r.Address != "":
		return errors.New("only a node has an address")
	case r.Role == juno.RoleNode && r.Address == "":
		return errors.New("a node needs the address at which the others reach it")
	case r.Role == juno.RoleNode:
		if err := juno.CheckAddress(r.Address); err != nil {
			return err
		}
	}
	return checkName(r.Name)
}

// Generate writes the key file that create returns to path. It signs the request r with that
// key, and writes it to path.pub. It overwrites neither file, and removes its own files after
// an error.
func Generate(
	ctx context.Context, path string, r *juno.KeyRequest,
	create func(path string) (*keyfile.File, error),
) (err error) {
	if strings.HasSuffix(path, RequestSuffix) {
		return fmt.Errorf("%s: the name of a private key must not end in %s", path, RequestSuffix)
	}
	if err := CheckFields(r); err != nil {
		return err
	}
	for _, name := range []string{path, path + RequestSuffix} {
		if err := reserve(name); err != nil {
			return err
		}
		defer func() {
			if err != nil {
				err = errors.Join(err, os.Remove(name))
			}
		}()
	}
	f, err := create(path)
	if err != nil {
		return err
	}
	key, err := f.Key()
	if err == nil {
		err = signing.Do(ctx, key, r.Sign)
	}
	if err == nil {
		err = f.Save(vfs.OS{}, path)
	}
	if err != nil {
		return err
	}
	return WritePublic(path+RequestSuffix, FormatRequest(r))
}

// reserve creates an empty file, and fails if the name is taken.
func reserve(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s exists, and a key is never overwritten: choose another name", path)
	}
	if err != nil {
		return err
	}
	return f.Close()
}
