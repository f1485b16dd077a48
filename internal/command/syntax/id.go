package syntax

import (
	"errors"
	"strconv"
	"strings"
)

// ordinalMark separates the id of a statement from the number of one of its further payments.
const ordinalMark = "#"

// CheckID refuses an id that the ledger could derive for another payment: one that looks like a
// position in the log, such as 17.0, or one that ends in # and a number.
func CheckID(id string) error {
	if index, number, _ := strings.Cut(id, "."); isNumber(index) && isNumber(number) {
		return errors.New("it looks like a position in the log, which names payments without an id")
	}
	if StatementID(id) != id {
		return errors.New("# and a number at its end name the further payments of a statement")
	}
	return nil
}

func isNumber(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// PaymentID returns the id of the n-th payment, from 0, of a statement with an id: ID, ID#2, ID#3.
func PaymentID(id string, n int) string {
	if n == 0 {
		return id
	}
	return id + ordinalMark + strconv.Itoa(n+1)
}

// StatementID returns the id that PaymentID was given.
func StatementID(payment string) string {
	if i := strings.LastIndex(payment, ordinalMark); i >= 0 && isNumber(payment[i+1:]) {
		return payment[:i]
	}
	return payment
}
