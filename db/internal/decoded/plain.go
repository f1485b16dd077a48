package decoded

import (
	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// AppendPlainPayment encodes the most common command without building an effects.Entry first. That
// command is a single Post that debits one ordinary account and then credits another, such as
//
//	Post ref "order-1" debit "alice" 5 USD, credit "shop" 5 USD
//
// It appends the same bytes as AppendEntry does for the result of effects.Movements. For any other
// command it returns b unchanged, and false.
func AppendPlainPayment(b []byte, statements []journal.Statement) ([]byte, bool) {
	if len(statements) != 1 || !isPlainPayment(&statements[0]) {
		return b, false
	}
	e := &statements[0].Entry
	debit, credit := &e.Postings[0], &e.Postings[1]
	// The fields follow in the order of AppendEntry, and each 0 is a zero number or an empty text.
	// The entry is the first statement. It has no Reverses, no Captures and no Mark.
	b = juno.AppendUvarint(append(b, 0), uint64(e.Date))
	b = juno.AppendText(juno.AppendText(b, e.Reference), e.Memo)
	b = appendTags(append(b, 0, 0, 0), e.Tags)
	// It has one payment, whose Op is 0 and whose Kind is a transfer.
	b = juno.AppendText(juno.AppendText(append(b, 1, 0, 0), debit.Account), credit.Account)
	b = juno.AppendText(juno.AppendAmount(b, debit.Amount), debit.Currency)
	// The payment has no Label and no ID, and linesOf gives its postings.
	return append(b, 0, 0, 1), true
}

// isPlainPayment reports whether a statement is a Post of one debit and then one equal credit
// between ordinary accounts, which is not pending, not forced, and has no id.
func isPlainPayment(st *journal.Statement) bool {
	e := &st.Entry
	if st.Verb != journal.Post || e.Hold != nil || e.Force || e.ID != "" || len(e.Postings) != 2 {
		return false
	}
	debit, credit := &e.Postings[0], &e.Postings[1]
	balanced := debit.Currency == credit.Currency && debit.Amount.Equal(credit.Amount)
	return debit.Debit && !credit.Debit && balanced &&
		isOrdinary(debit.Account) && isOrdinary(credit.Account)
}

// isOrdinary reports whether an account's name has no special meaning for effects.Movements.
func isOrdinary(account string) bool {
	return account != "" && account != hopper.Issuance && account != journal.Transit
}
