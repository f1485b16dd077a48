package explorer

import (
	"errors"

	"juno"
	"juno/internal/access/scope"
)

// A page can lack something for three reasons, and says which: the thing does not exist (missing),
// the reader may not see it (hidden), or it exists and has no rows (Table.Empty).

// missing is the error for a thing that does not exist, such as missing("contract hold").
type missing string

// Error implements error.
func (m missing) Error() string { return "There is no " + string(m) }

// Unwrap gives the page the status 404.
func (missing) Unwrap() error { return juno.ErrMissing }

// hidden is the error for a name outside the reader's scope, such as hidden("contract hold"). It
// does not reveal whether the thing exists.
type hidden string

// Error implements error.
func (h hidden) Error() string { return "The " + string(h) + " is hidden from you, if it exists" }

// Unwrap gives the page the status 403.
func (hidden) Unwrap() error { return scope.ErrForbidden }

// absent returns the error for a thing that a query has not found. covered says that the scope of
// the reader's token would show it.
func (v *visit) absent(what string, covered bool) error {
	limited, err := v.limited()
	if err != nil {
		return err
	}
	// The scope of the gateway's own key is not known here, so it may hide any name.
	if limited && !(covered && scope.From(v.ctx).Limited()) {
		return hidden(what)
	}
	return missing(what + " at entry " + indexText(v.At))
}

func (v *visit) absentAccount(name string) error {
	return v.absent(`account "`+oneLine(name)+`"`, scope.From(v.ctx).Covers(name))
}

// checkAccount fails unless the reader sees an account with a name, or one below it.
func (v *visit) checkAccount(name string) error {
	row, err := v.one("SELECT 1 FROM accounts WHERE " + within("name", name) + " LIMIT 1")
	if row != nil || err != nil {
		return err
	}
	return v.absentAccount(name)
}

// currencySQL finds a currency whose name may be typed in lower case.
const currencySQL = "SELECT name FROM currencies WHERE upper(name) = upper(trim(?1)) " +
	"ORDER BY name = ?1 DESC LIMIT 1"

// currency returns the name of the currency that the reader has typed, such as EUR for eur.
func (v *visit) currency(typed string) (string, error) {
	row, err := v.one(currencySQL, juno.TextValue(typed))
	switch {
	case err != nil:
		return "", err
	case row == nil:
		return "", missing("currency " + oneLine(typed) + " at entry " + indexText(v.At))
	}
	return row[0].Text, nil
}

// none returns the text for an empty list of things, such as "transfers". The text plain is for a
// reader who sees the whole ledger, since only then does an empty list prove that there are none.
func (v *visit) none(things, plain string) (string, error) {
	limited, err := v.limited()
	if limited {
		return "You see no " + things + " here. Any others are hidden from you.", nil
	}
	return plain, err
}

// limitedSQL reads a table that every limited reader is refused, and needs no entry of the log.
const limitedSQL = "SELECT 1 FROM guards LIMIT 1"

// limited reports whether the reader has a scope. The scope can come from the reader's token. It
// can also come from the key with which the gateway reads, and then only the ledger knows it.
func (v *visit) limited() (bool, error) {
	if v.Limited || v.unlimited {
		return v.Limited, nil
	}
	_, err := v.one(limitedSQL)
	v.Limited, v.unlimited = errors.Is(err, scope.ErrForbidden), err == nil
	if v.Limited {
		return true, nil
	}
	return false, err
}

// limitedNote is on every page and in every file of a limited reader.
const limitedNote = "Your access is limited. Other accounts, and the commands of other clients, " +
	"are hidden from you. Totals cover only your accounts."

// LimitedNote returns limitedNote.
func (*visit) LimitedNote() string { return limitedNote }
