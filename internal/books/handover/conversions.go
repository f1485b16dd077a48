package handover

import (
	"cmp"
	"fmt"

	"juno"
	"juno/internal/command/conversion"
)

// conversionsStatement gives the exchanges of currencies in the period. Its key is the date, which
// is empty in a row that is a sum.
var conversionsStatement = statement{
	text: "SELECT coalesce(CAST(date AS TEXT), '') AS day, status, exchange, account, side, " +
		"posted, currency, value, gain FROM conversions(:from, :to, :currency) " +
		"WHERE coalesce(CAST(date AS TEXT), '') >= :first ORDER BY 1, 2, 3, 4, 5, 6, 9 LIMIT :rows",
	columns: 9,
}

// conversions writes conversions.csv, which lists the exchanges behind the converted statements,
// and adds the same warnings as the ledger's reports do (package conversion). args are the period
// and the reporting currency.
func (b *builder) conversions(args []juno.Arg) error {
	r, name := &b.report, conversionsFile.name
	s := conversion.Summary{Last: r.To, Currency: r.Currency, Source: name}
	err := b.table(&conversionsFile, func(t *table) error {
		return b.each(name, conversionsStatement, func(row []juno.Value) error {
			gain, err := juno.ParseAmount(cmp.Or(row[8].Plain(), "0"))
			err = cmp.Or(err, s.Add(conversion.Row{
				Date: row[0].Text, Status: row[1].Text, Account: row[3].Text, Posted: row[5].Text,
				Gain: gain,
			}))
			if err != nil {
				return b.folder.wrong(fmt.Errorf("%s: %w", name, err))
			}
			return t.add(append([]juno.Value{optional(row[0].Text)}, row[1:]...)...)
		}, args...)
	})
	r.Warnings = append(r.Warnings, s.Warnings()...)
	return err
}
