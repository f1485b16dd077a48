package importer

import (
	"strings"
	"testing"
)

// A second apostrophe stores a text as earlier releases stored it from one apostrophe.
func TestRowsStoredWithAnApostropheAreKnown(t *testing.T) {
	const wallets, statement = "create; payments wallets", "create; account ann"
	for text, options := range map[string]string{
		"date,text,amount\n2026-03-01,'-5% off,-25\n":                     statement,
		"id,date,text,amount\n'+4917,2026-03-01,Rent,-25\n":               statement,
		"reference,date,from,to,amount\n'+4917,2026-03-01,world,ann,25\n": wallets,
		"date,from,to,memo,amount\n2026-03-01,world,'@ann,'=Rent,25\n":    wallets,
	} {
		b := newBench(t)
		options += "; currency USD"
		b.want(strings.ReplaceAll(text, "'", "''"), options, "1 added")
		b.want(text, options, "0 added, 1 known")
	}
}
