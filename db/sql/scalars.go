package sql

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/sql/types"
)

// balanceFunc is balance(account [, index [, currency]]); NULL where there is no such account.
func balanceFunc(c *caller, a arguments, o *result) error {
	return showBalance(c, a, o, func(amount juno.Amount, _ string) { o.amount(amount) })
}

// balanceCurrencyFunc is the currency of balance(account [, index]). The resolver adds calls of it,
// to check that no sum mixes currencies. Those checks may evaluate it for rows that the statement
// itself does not, so it is NULL rather than an error for an account with several currencies.
func balanceCurrencyFunc(c *caller, a arguments, o *result) error {
	err := showBalance(c, a, o, func(_ juno.Amount, currency string) { o.text(currency) })
	if errors.Is(err, errSeveralCurrencies) {
		o.null()
		return nil
	}
	return err
}

var errSeveralCurrencies = errors.New("name the currency as third argument")

// currenciesNamedMax is how many currencies of an account an error names.
const currenciesNamedMax = 20

// showBalance reads the arguments (account [, index [, currency]]), and passes that balance to
// show. The result is NULL if an argument is.
func showBalance(c *caller, a arguments, o *result, show func(juno.Amount, string)) error {
	for i := range a {
		if a[i].IsNull() {
			o.null()
			return nil
		}
	}
	name, currency, moment := strings.Clone(a.text(0)), "", c.run.present().Index
	if len(a) > 1 {
		if a[1].Class != types.Integer {
			return fmt.Errorf("%.40q is not a log index", a.text(1))
		}
		// An index of the transaction's own writes can be read here, although AS OF refuses it.
		if n := a[1].Int; c.run.isPending(n) {
			moment = juno.Index(n)
		} else {
			at, err := c.run.heldIndex(n)
			if err != nil {
				return err
			}
			moment = at
		}
	}
	if len(a) > 2 {
		currency = strings.Clone(a.text(2))
	}
	return c.run.balance(o, name, currency, moment, show)
}

// balance passes the balance of an account to show. Without a currency, the account must have only
// one. The result is NULL if there is no such balance.
func (r *run) balance(
	o *result, name, currency string, moment juno.Index, show func(juno.Amount, string),
) error {
	v, err := r.view(moment)
	if err != nil {
		return err
	}
	defer r.release(v)
	scan := onlyBalances(AccountScan{Name: name, Currency: currency})
	cursor, err := r.accounts.read(r, v.View, scan)
	if err != nil {
		return err
	}
	defer cursor.Close()
	var found juno.Amount
	// held lists the currencies in which the account has a balance, for the error.
	var held []string
	for {
		row, err := cursor.Next()
		if err != nil {
			return err
		}
		if row == nil {
			break
		}
		if row.Name != name || currency != "" && row.Currency != currency {
			continue
		}
		if len(held) == currenciesNamedMax {
			held = append(held, "and more")
			break
		}
		found, held = row.Balance, append(held, strings.Clone(row.Currency))
	}
	switch len(held) {
	case 0:
		o.null()
	case 1:
		show(found, held[0])
	default:
		return fmt.Errorf("account %.80q holds %s: %w", name, strings.Join(held, ", "),
			errSeveralCurrencies)
	}
	return nil
}

func sha256Func(_ *caller, a arguments, o *result) error {
	if a[0].IsNull() {
		o.null()
		return nil
	}
	o.hash(sha256.Sum256([]byte(a.text(0))))
	return nil
}

// verifySignatureFunc is ed25519_verify(public_key, message, signature), by the rules that the
// ledger itself goes by (ZIP-215). Key and signature are blobs or hexadecimal text.
func verifySignatureFunc(_ *caller, a arguments, o *result) error {
	if a[0].IsNull() || a[1].IsNull() || a[2].IsNull() {
		o.null()
		return nil
	}
	var public juno.PublicKey
	var signature juno.Signature
	if err := a.octets(0, "public key", public[:]); err != nil {
		return err
	}
	if err := a.octets(2, "signature", signature[:]); err != nil {
		return err
	}
	o.bool(juno.VerifySignature(public, []byte(a.text(1)), signature))
	return nil
}

// octets reads the i-th argument, a blob or hexadecimal text, into a buffer of fixed length.
func (a arguments) octets(i int, what string, into []byte) error {
	s := a.text(i)
	if a[i].Class == types.Blob {
		if len(s) != len(into) {
			return fmt.Errorf("%s of %d bytes, want %d", what, len(s), len(into))
		}
		copy(into, s)
		return nil
	}
	if len(s) != 2*len(into) {
		return fmt.Errorf("%s of %d hexadecimal digits, want %d", what, len(s), 2*len(into))
	}
	_, err := hex.Decode(into, []byte(s))
	return err
}

// instrFunc is instr(text, part): the position of the first match from 1, or 0 without one. It
// counts bytes if both arguments are blobs, and otherwise characters.
func instrFunc(_ *caller, a arguments, o *result) error {
	if a[0].IsNull() || a[1].IsNull() {
		o.null()
		return nil
	}
	blobs := a[0].Class == types.Blob && a[1].Class == types.Blob
	text := a.text(0)
	i := strings.Index(text, a.text(1))
	if i > 0 && !blobs {
		i = utf8.RuneCountInString(text[:i])
	}
	o.integer(int64(i + 1))
	return nil
}
