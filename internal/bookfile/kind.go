package bookfile

import "strings"

// kinds are the kinds of account by the first segment of a name.
var kinds = func() map[string]string {
	all := map[string]string{}
	for kind, names := range map[string]string{
		"asset": `asset, assets, aktiva, vermögen, actif, actifs, activo, activos, activa,
			bezittingen`,
		"liability": `liability, liabilities, debt, debts, passiva, verbindlichkeiten, fremdkapital,
			schulden, passif, passifs, dettes, pasivo, pasivos`,
		"equity": `equity, capital, eigenkapital, capitaux propres, patrimonio, patrimonio neto,
			eigen vermogen`,
		"income": `income, incomes, revenue, revenues, erträge, ertrag, einnahmen, erlöse, produits,
			revenus, recettes, ingresos, inkomsten, opbrengsten, baten`,
		"expense": `expense, expenses, aufwand, aufwendungen, ausgaben, charges, dépenses, gastos,
			uitgaven, kosten, lasten`,
	} {
		for name := range keywords(names) {
			all[name] = kind
		}
	}
	return all
}()

// KindOf returns the kind that the first segment of an account's name implies: asset, liability,
// equity, income or expense. It is empty if the segment implies none.
func KindOf(account string) string {
	first, _, _ := strings.Cut(account, ":")
	return kinds[fold(first)]
}
