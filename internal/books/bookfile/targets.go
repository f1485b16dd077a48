package bookfile

// The history of an account with several currencies has two amounts in a row: the one that was sent
// and the one that arrived. Which of them is the account's depends on the row's direction.

// hasTargets reports whether a statement has a column of the amounts that arrived. Unless --columns
// names that column, the file must have the typical layout of such a history: a target currency, a
// direction and an id, but no running balance.
func (f *File) hasTargets() bool {
	return f.options.account != "" && f.has(roleTargetAmount) &&
		(f.columns[f.at[roleTargetAmount]].given ||
			f.has(roleTargetCurrency) && f.has(roleDirection) && f.has(roleID) &&
				!f.has(roleBalance))
}

// isExchangeMark reports whether a direction or a type says that the money stays in the account and
// only changes its currency.
func isExchangeMark(cell string) bool { return fold(cell) == "neutral" || isConversion(cell) }

// readTarget applies the target amount of a statement's row. For an incoming row it replaces
// b.moved with the amount that arrived. For an exchange within the account it returns what was
// bought. For an outgoing payment it does nothing, since the target amount is what the payee got.
func (b *builder) readTarget(r *row) (bought *movement, err error) {
	if b.released || !b.hasTargets() {
		return nil, nil
	}
	var target movement
	if target.gross, err = b.amount(r, roleTargetAmount); err != nil || target.gross.Sign() == 0 {
		return nil, err
	}
	m := &b.moved
	target.gross.Amount, target.currency = target.gross.Abs(), m.currency
	if r.raw(b.at[roleTargetCurrency])+target.gross.unit+b.columns[target.gross.column].unit != "" {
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
	case m.gross.Sign() <= 0, target.currency == m.currency && target.gross.Equal(m.net()):
		return nil, nil
	// without an id, the new amount would change the reference that earlier releases gave
	case b.id == "":
		return nil, b.fault(r, target.gross.column, "the account received another amount than was "+
			"sent: give the column of the ids with %s, or %s", b.ColumnsFlag("NAME=id"),
			b.roleFlag(target.gross.column, roleNone))
	case target.currency == m.currency:
		target.gross.Amount, target.fee = plus(target.gross.Amount, m.fee), m.fee
	}
	*m, b.revised = target, true
	return nil, nil
}
