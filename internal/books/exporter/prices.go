package exporter

import (
	"context"
	"fmt"
	"io"
	"strings"

	"juno"
)

// writePrices writes a P directive for each price.
func writePrices(ctx context.Context, w io.Writer, ledger Ledger, at juno.Index) error {
	const prices = "SELECT date, base, rate, quote FROM prices ORDER BY date, base, quote"
	return each(ctx, ledger, at, prices, func(row []juno.Value) error {
		rate, err := juno.ParseAmount(row[2].Plain())
		if err != nil {
			return err
		}
		text := rate.String()
		// A % is the fraction bar of a rate that has no decimal form.
		if strings.Contains(text, "%") {
			text = rate.Rat().FloatString(roundedPlaces)
		}
		_, err = fmt.Fprintf(w, "P %s %s %s %s\n", row[0].Text, commodity(row[1].Text), text,
			commodity(row[3].Text))
		return err
	})
}
