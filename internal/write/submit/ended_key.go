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

// ExplainByKey returns a better error for a rejected write, if the reason is that the signer's key
// has ended. err is the error of the write, or of the query that tried it without logging it. If
// err is a rejection, ExplainByKey calls check, which examines the key. It returns the error of
// check if that is an EndedKeyError, and err in all other cases.
//
// A server that signs for its callers uses it to tell them that the fault is not theirs, and that
// they should try again or elsewhere.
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
