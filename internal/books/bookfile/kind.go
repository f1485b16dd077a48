package bookfile

import "strings"

// kinds maps the folded first segment of an account's name to the account's kind.
var kinds = byName(map[string]string{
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
})

// customaryKinds maps usual names in a flat chart of accounts to their kinds. A wallet can have
// such a name too, so they are used only to give a new account its kind.
var customaryKinds = byName(map[string]string{
	"asset": `cash, petty cash, checking, chequing, checking account, savings, savings account,
		current account, bank account, accounts receivable, inventory, prepaid expenses,
		undeposited funds, kasse, girokonto, forderungen, caisse, caja`,
	"liability": `accounts payable, credit card, loans payable, sales tax payable, mortgage`,
	"equity": `retained earnings, opening balances, opening balance equity, owner's equity,
		share capital, common stock, gewinnvortrag`,
	"income":  `sales, sales revenue, interest income, other income, umsatzerlöse`,
	"expense": `cost of goods sold, cost of sales`,
})

// byName inverts lists, which maps each kind to its names, separated by commas.
func byName(lists map[string]string) map[string]string {
	all := map[string]string{}
	for kind, names := range lists {
		for name := range keywords(names)() {
			all[name] = kind
		}
	}
	return all
}

// KindOf returns the kind that the first segment of an account's name implies: asset, liability,
// equity, income or expense. It is empty if the segment implies none.
func KindOf(account string) string {
	first, _, _ := strings.Cut(account, ":")
	return kinds[fold(first)]
}
