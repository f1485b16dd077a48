package bookfile

// PostsOpening reports whether --post-opening is given.
func (f *File) PostsOpening() bool { return f.options.postOpening }

// ImpliedOpenings returns the entries that --post-opening asks for, if no row is the opening
// balance and the file's balances imply one. [File.Each] leaves them out, because every later
// statement implies one too: only the ledger knows whether an account is new.
func (f *File) ImpliedOpenings() (all []Entry, err error) {
	if !f.options.postOpening {
		return nil, nil
	}
	for _, c := range f.chains {
		// A balance that may include rows of later days gives no reliable opening balance.
		if !c.known || c.late && !c.sameDay || c.opening.Sign() == 0 {
			continue
		}
		var r row
		part, index := f.partOf(c.first)
		if err := part.rows.read(index, &r); err != nil {
			return nil, err
		}
		// The entry has a fixed id, so that an account's opening balance is posted only once,
		// whichever statement implies it.
		const memo = "Opening balance"
		b := builder{File: f, id: "opening " + c.currency, cells: []string{memo}}
		at := Cell{c.first, part.at[roleBalance]}
		b.entry = Entry{
			Date: part.date(&r), Memo: memo, described: len(memo), opening: b.id, Occurrence: 1,
			DateCell: Cell{c.first, part.at[roleDate]}, ReferenceCell: at,
		}
		if b.moved.gross.Amount = c.opening; f.owed {
			b.moved.gross.Amount = c.opening.Neg()
		}
		b.post(c.account, b.moved.gross.Amount, c.currency, at)
		b.post(b.openingAccount(), b.moved.gross.Neg(), c.currency, at)
		b.entry.Reference = b.idReference()
		all = append(all, b.entry)
	}
	return all, nil
}

// openingAccount returns the counter account for an implied opening balance: the account of the
// first rule whose only condition is a pattern that matches the entry's text, or else the default.
func (b *builder) openingAccount() string {
	for i, r := range b.options.rules {
		if c := &r.conditions[0]; len(r.conditions) == 1 && c.pattern != nil && c.column == "" &&
			b.meets(nil, c) {
			b.entry.Category = i + 1
			return r.account
		}
	}
	b.entry.Category = len(b.options.rules) + 1
	return b.defaultAccount()
}

// Prepend makes [File.Each] begin with one of the [File.ImpliedOpenings].
func (f *File) Prepend(e Entry) { f.prepended = append(f.prepended, e) }
