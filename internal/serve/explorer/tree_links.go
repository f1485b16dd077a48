package explorer

// amountLink returns the target of a row's amount in the column of a span, or "" if no page has
// that amount as its total. See figurePath.
type amountLink func(s span, currency string) string

// accountLink returns the links of the amounts of an account alone, or of a parent with all
// accounts of the section below it. The empty name stands for the whole section.
func (w *treeWriter) accountLink(name string, alone bool) amountLink {
	f, section := w.filter, w.tree.section
	subaccounts := f[paramSubaccounts]
	if alone {
		subaccounts = without
	}
	if w.report() != cashName && w.report() != trialName {
		return w.figureLink(name, subaccounts, section)
	}
	// The sections of these two reports are no kinds, and they add up accounts by a rule that
	// neither a statement nor the journal has: only cash, or debit and credit balances apart.
	postings := w.figureLink(name, subaccounts, "")
	return func(s span, currency string) string {
		switch {
		case alone || s.sum == sumOfSide:
			return postings(s, currency)
		case name == f[paramAccount]: // this page is the list of its accounts
			return ""
		}
		return w.here(paramAccount, name, paramSection, section)
	}
}

// figureLink returns links to figurePath. pairs are further parameters, as for Link.
func (w *treeWriter) figureLink(account, subaccounts, kind string, pairs ...string) amountLink {
	f := w.filter
	converted := f[paramConvert] != ""
	if converted && f[paramSection] != "" && w.layout.periods == nil && account == f[paramAccount] {
		return nil // the link would lead back to this page
	}
	// A row can have dozens of columns, so the part that they share is made once.
	var row, rowCurrency string
	return func(s span, currency string) string {
		if converted {
			currency = f[paramCurrency]
		}
		if row == "" || currency != rowCurrency {
			row, rowCurrency = w.Link(figurePath, append(pairs, paramReport, w.report(),
				paramAccount, account, paramSubaccounts, subaccounts, paramKind, kind,
				paramCurrency, currency, paramConvert, f[paramConvert])...), currency
		}
		return row + s.query()
	}
}

// query returns the parameters of figurePath that describe a column. Dates need no escapes.
func (s span) query() (text string) {
	switch {
	case s.from == "":
	case s.sum == sumOfAll:
		text = "&" + paramSince + "=" + s.from
	default:
		text = "&" + paramFrom + "=" + s.from
	}
	if s.sum == sumOfSide {
		text += "&" + paramReversed + "=" + reversedShown
	}
	if s.to != "" {
		text += "&" + paramTo + "=" + s.to
	}
	return text
}

// totalLink returns the links of the section's total.
func (w *treeWriter) totalLink() amountLink {
	f, section := w.filter, w.tree.section
	switch {
	case section == sectionNetIncome && w.layout.periods != nil:
		return func(s span, _ string) string { return w.incomeOf(s, f[paramCurrency]) }
	case w.tree.computed != nil && f[paramSection] == "":
		return w.earningsLink(kindEquityAndEarnings)
	case section == sectionNetIncome:
		return w.earningsLink(kindEarnings)
	case w.tree.computed != nil, section == sectionExchange,
		section == sectionLiabilitiesAndEquity:
		return nil
	}
	return w.accountLink(f[paramAccount], false)
}

// earningsLink returns the links of an amount that includes earnings. Once converted, they depend
// on the exchange difference and on the rounding of all accounts, and no other page has them.
func (w *treeWriter) earningsLink(kind string, pairs ...string) amountLink {
	if w.filter[paramConvert] != "" {
		return nil
	}
	link := w.figureLink("", "", kind, pairs...)
	return func(s span, currency string) string {
		if s.sum == sumOfAll {
			s.from = "" // the earnings of all years count
		}
		return link(s, currency)
	}
}

// computedLinks returns the links of the name and of the amounts of a section without accounts.
// The name leads to the page that explains the last column.
func (w *treeWriter) computedLinks(section string) (string, amountLink) {
	last := w.layout.spans[len(w.layout.spans)-1]
	year, currency := w.layout.yearOf(last), w.filter[paramCurrency]
	switch {
	case section == sectionExchange || section == sectionEarnings:
		href := w.incomeOf(span{from: year, to: last.to}, currency)
		if w.filter[paramConvert] != "" {
			return href, nil
		}
		return href, func(s span, currency string) string {
			return w.incomeOf(span{from: w.layout.yearOf(s), to: s.to}, currency)
		}
	case year == firstDate: // there are no earlier years
		return "", nil
	case year != "":
		last.to = addDate(year, 0, -1)
	}
	href := w.incomeOf(span{to: last.to}, currency)
	if w.filter[paramConvert] != "" {
		return href, nil
	}
	return href, func(s span, currency string) string {
		// A trial balance keeps the closing entries of its year in the accounts.
		if w.report() == trialName {
			return w.earningsLink(kindEarnings)(span{to: last.to}, currency)
		}
		return w.earningsLink(kindEarnings, paramRetained, w.layout.yearOf(s))(s, currency)
	}
}

// incomeOf returns the address of the income statement of a span.
func (w *treeWriter) incomeOf(s span, currency string) string {
	return w.Link("/income-statement", paramFrom, s.from, paramTo, s.to, paramCurrency, currency,
		paramConvert, w.filter[paramConvert])
}

// report returns the path of the report without its slash, which is its value of paramReport.
func (w *treeWriter) report() string { return w.page[1:] }
