package bookfile

// A statement of an account with several currencies can have two amounts in a row: the amount that
// was sent, and the target amount, which arrived. For example, a row sends 100 USD, and 90 EUR
// arrive. Which of them is the account's depends on the row's direction.

// hasTargets reports whether a statement that is read with --account has a column of the amounts
// that arrived. Unless --columns names that column, the file must have the typical layout of such a
// history: a target currency, a direction and an id, but no running balance.
func (f *File) hasTargets() bool {
	return f.options.account != "" && f.has(roleTargetAmount) &&
		(f.columns[f.at[roleTargetAmount]].given ||
			f.has(roleTargetCurrency) && f.has(roleDirection) && f.has(roleID) &&
				!f.has(roleBalance))
}

// isExchangeMark reports whether a direction or a type says that the money stays in the account and
// only changes its currency.
func isExchangeMark(cell string) bool { return fold(cell) == "neutral" || isConversion(cell) }

// namesTargetCurrency reports whether a, the target amount of r, has a currency of its own: in the
// column of target currencies, in its cell or in its header.
func (f *File) namesTargetCurrency(r *row, a amount) bool {
	return r.raw(f.at[roleTargetCurrency]) != "" || a.unit != "" || f.columns[a.column].unit != ""
}

// readTarget applies the target amount of a statement's row to b.moved, the money that the row
// moves. For an incoming row it replaces b.moved with the amount that arrived. For an exchange
// within the account it returns what was bought. For an outgoing payment it does nothing, since the
// target amount is what the payee got.
func (b *builder) readTarget(r *row) (bought *movement, err error) {
	// b.released asks for the entry as release 0.3.0 built it, which ignored the target amount.
	// b.revised, below, records that the entry differs from that form.
	if b.released || !b.hasTargets() {
		return nil, nil
	}
	var target movement
	if target.gross, err = b.amount(r, roleTargetAmount); err != nil || target.gross.Sign() == 0 {
		return nil, err
	}
	m := &b.moved
	target.gross.Amount, target.currency = target.gross.Abs(), m.currency
	if b.namesTargetCurrency(r, target.gross) {
		if target.currency, err = b.currency(r, target.gross, roleTargetCurrency); err != nil {
			return nil, err
		}
	}
	direction, kind := r.text(b.at[roleDirection]), r.text(b.at[roleType])
	switch {
	// An outgoing row in two currencies is an exchange if its direction or its type says so, or if
	// it has neither.
	case m.gross.Sign() < 0 && target.currency != m.currency &&
		(direction+kind == "" || isExchangeMark(direction) || isExchangeMark(kind)):
		b.revised = true
		return &target, nil
	// The row is an outgoing payment or has the amount zero, or the amount that arrived is the one
	// that was read already.
	case m.gross.Sign() <= 0, target.currency == m.currency && target.gross.Equal(m.net()):
		return nil, nil
	// A row without an id is recognized by its content. The new amount would change the reference
	// that earlier releases gave it, so it would be posted again.
	case b.id == "":
		return nil, b.fault(r, target.gross.column, "the account received another amount than was "+
			"sent: give the column of the ids with %s, or %s", b.ColumnsFlag("NAME=id"),
			b.roleFlag(target.gross.column, roleNone))
	// The amount that arrived is net of the fee, while gross must include it.
	case target.currency == m.currency:
		target.gross.Amount, target.fee = plus(target.gross.Amount, m.fee), m.fee
	}
	*m, b.revised = target, true
	return nil, nil
}
