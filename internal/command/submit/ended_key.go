package submit

import (
	"context"
	"errors"
	"fmt"

	"juno"
)

// EndedKeyError says that a directory has no valid key of a client.
type EndedKeyError struct {
	ID   juno.KeyID
	Name string
}

// Error implements error.
func (e EndedKeyError) Error() string {
	return fmt.Sprintf("key %s of %s was rotated or revoked, and the directory has no valid one: "+
		"if it was rotated in another directory, copy keys/%[2]s.key from there", e.ID, e.Name)
}

// Unwrap returns juno.ErrSigner, which says that nothing was executed.
func (EndedKeyError) Unwrap() error { return juno.ErrSigner }

// ExplainByKey looks for the cause when a write or its trial is rejected. If check returns an
// EndedKeyError, ExplainByKey returns that instead of err. The server's key is then at fault, and
// its caller should try again or elsewhere.
func ExplainByKey(ctx context.Context, err error, check func(context.Context) error) error {
	_, tried := errors.AsType[*juno.QueryError](err)
	rejected := tried || errors.Is(err, juno.ErrKeyNotValid) || errors.Is(err, juno.ErrRefused)
	if !rejected || errors.Is(err, juno.ErrUnknown) {
		return err
	}
	problem := check(ctx)
	if _, ended := errors.AsType[EndedKeyError](problem); ended {
		return problem
	}
	return err
}
