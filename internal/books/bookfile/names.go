package bookfile

import (
	"strings"
	"sync"
)

// role is what a column means. The order of the roles matters, because the code tests ranges of
// them. Gross and net are an amount before and after its fee. The target amount and its currency
// are what arrives, if that differs from what was sent. The entry column numbers the entries of a
// journal, and the code is a document's number, such as a cheque's.
type role int

const (
	roleNone role = iota
	roleDate

	roleAmount // the money columns, up to roleBalance
	roleDebit
	roleCredit
	roleGross
	roleFee
	roleNet
	roleTargetAmount
	roleBalance

	roleCurrency
	roleTargetCurrency
	roleDirection
	roleStatus
	roleType
	roleID
	roleReference
	roleEntry
	roleCode
	roleAccount
	roleCounterAccount
	roleSubaccount
	roleSource
	roleTarget
	roleDebitAccount
	roleCreditAccount
	roleReverses

	rolePayee // the text columns, of which a file can have several
	roleMemo
	roleNote
	roles
)

// roleNames spells the roles for --columns.
var roleNames = [roles]string{
	"-", "date", "amount", "debit", "credit", "gross", "fee", "net", "target-amount", "balance",
	"currency", "target-currency", "direction", "status", "type", "id", "reference", "entry",
	"code", "account", "counter-account", "subaccount", "source", "target", "debit-account",
	"credit-account", "reverses", "payee", "memo", "note",
}

// headerNames lists the column names of each role. If two columns have names of one role, the name
// that comes first in the list wins, except that both columns keep a text role. Names are compared
// after fold.
var headerNames = [roles]string{
	roleDate: `booking date, buchungstag, buchungsdatum, date comptable, date de comptabilisation,
		fecha contable, boekdatum, boekingsdatum, accounting date, date, datum, fecha, posting date,
		post date, posted date, date posted, posted, booked, journal date, entry date, gl date,
		completed date, date completed, date de fin, abschlussdatum, transaction date, trans date,
		txn date, date opération, date d'opération, date de l'opération, date op, fecha operación,
		fecha de operación, f operación, transactiedatum, belegdatum, umsatztag, buchung,
		ecriture date, date time, datetime, timestamp, created, created at, created date,
		payment date, effective date, day, started date, value date, wertstellung, valutadatum,
		wertstellungsdatum, date de valeur, date valeur, fecha valor, f valor, rentedatum,
		finished on`,
	roleAmount: `value num, amount, betrag, montant, importe, bedrag, transaction amount, umsatz,
		amount num, amt, monto, transactiebedrag, buchungsbetrag, source amount, sum, summe, value,
		wert, somme, cantidad, valor`,
	roleDebit: `debit, debits, debit amount, amount debit, dr, money out, paid out, out, outflow,
		withdrawal, withdrawals, withdrawal amount, withdrawal amt, spent, payment, payments,
		soll, belastung, ausgang, ausgabe, ausgaben, lastschrift, retrait, sortie, sorties,
		dépense, dépenses, debe, cargo, cargos, débito, retiro, retiros, debet, af, uitgaven`,
	roleCredit: `credit, credits, credit amount, amount credit, cr, money in, paid in, in, inflow,
		deposit, deposits, deposit amount, deposit amt, received, receipts, haben, gutschrift,
		eingang, einnahme, einnahmen, dépôt, entrée, entrées, recette, recettes, haber, abono,
		abonos, crédito, ingreso, ingresos, depósito, depósitos, bij, inkomsten`,
	roleGross: `gross, gross amount, brutto, bruttobetrag, brut, montant brut, avant commission,
		bruto, importe bruto`,
	roleFee: `fee, fees, fee amount, total fees, processing fee, commission, gebühr, gebühren,
		entgelt, frais, comisión, comisiones, tarifa, kosten`,
	roleNet:          `net, net amount, netto, nettobetrag, montant net, neto, importe neto`,
	roleTargetAmount: `target amount, to amount, amount received, received amount, zielbetrag`,
	roleBalance: `balance, running balance, running bal, saldo, solde, kontostand, guthaben,
		balance after, account balance, closing balance, ending balance, ledger balance,
		saldo nach buchung, saldo na mutatie, saldo na trn, eindsaldo, solde comptable, bal`,
	roleCurrency: `currency, commodity, currency code, commodity/currency, ccy, währung, wkz,
		devise, monnaie, moneda, divisa, munt, muntsoort, valuta, source currency, curr`,
	roleTargetCurrency: `target currency, to currency, zielwährung`,
	roleDirection: `direction, af bij, bij af, debit credit, credit debit, dr cr, cr dr, d c, c d,
		debit or credit, credit debit indicator, debit credit indicator, in out, soll haben, s h,
		soll haben kennzeichen, debet credit, sens, debe haber, d h, cargo abono, richtung`,
	roleStatus: `balance impact, auswirkung auf guthaben, impact sur le solde, status,
		transaction status, statut, estado, état, state, info`,
	roleType: `type, transaction type, reporting category, typ, umsatzart, umsatztyp, buchungsart,
		vorgang, type d'opération, tipo, mutatiesoort, soort, category, kategorie, catégorie,
		categoría, categorie`,
	roleID: `balance transaction id, transaction id, id, txn id, trans id, unique id, uuid, guid,
		fitid, transaktionscode, transaktions id, transactie id, id de transaction,
		numéro de transaction, id de transacción, transactiereferentie, transferwise id,
		payment id, transfer id`,
	roleReference: `reference, ref, reference number, reference no, ref no, referenz, referencia,
		referentie, kenmerk`,
	roleEntry: `txnidx, entry, entry id, entry no, entry number, journal entry, journal id,
		journal no, journal number, je, je no, trans no, transaction no, transaction number,
		txn no, voucher, voucher no, buchungsnummer, buchungsnr, buchungssatz, ecriture num,
		écriture, n° écriture, asiento, n° asiento, boekstuk, boekstuknummer, boeking,
		beleg, belegnummer, belegnr, pièce, transaction, txn, journal`,
	roleCode: `code, num, check number, check no, cheque number, cheque no, check or slip no,
		check, cheque, number, no, document number, invoice number`,
	roleAccount: `full account name, account full name, account name, account, gl account,
		ledger account, distribution account, konto, sachkonto, compte, cuenta, subcuenta,
		grootboekrekening, grootboek, rekening, account code, compte num`,
	roleSource: `source, source account, from account, from, payer, sender, quelle, quellkonto, von,
		von konto, compte source, de, origen, cuenta origen, bron, van, van rekening`,
	roleTarget: `target, target account, to account, destination account, destination, to, ziel,
		zielkonto, nach, an, nach konto, compte cible, cible, vers, à, destino, cuenta destino,
		doel, naar, naar rekening`,
	roleDebitAccount: `debit account, account debit, sollkonto, konto soll, compte débit,
		compte débité, cuenta debe, debetrekening`,
	roleCreditAccount: `credit account, account credit, habenkonto, konto haben, compte crédit,
		compte crédité, cuenta haber, creditrekening`,
	rolePayee: `payee, name, counterparty, counter party, counterparty name, merchant,
		merchant name, beneficiary, recipient, receiver, contact, partner name, gegenseite,
		empfänger, auftraggeber, auftraggeber/empfänger, begünstigter/zahlungspflichtiger,
		begünstigter/auftraggeber, zahlungsempfänger, zahlungsempfänger*in, zahlungspflichtige*r,
		name zahlungsbeteiligter, bénéficiaire, tiers, nom, beneficiario, nombre, naam,
		naam tegenpartij, tegenpartij, naam/omschrijving`,
	roleMemo: `description, narration, narrative, memo, memo/description, transaction description,
		details, transaction details, particulars, purpose, payment reference, label, text,
		verwendungszweck, beschreibung, buchungstext, bezeichnung, betreff, libellé,
		libellé opération, libellé de l'opération, ecriture lib, intitulé, motif, objet, concepto,
		descripción, detalle, movimiento, omschrijving, omschrijving-1, beschrijving`,
	roleNote: `note, notes, comment, comments, posting comment, remarks, message, notiz, kommentar,
		bemerkung, hinweis, commentaire, remarque, nota, notas, observaciones, comentario,
		mededelingen, mededeling, opmerking, notitie, omschrijving-2, omschrijving-3`,
}

// meaning is the role of a column name. A lower rank wins.
type meaning struct {
	role role
	rank int
}

// meanings maps each folded name in headerNames to its role, with its position in the list as the
// rank.
var meanings = sync.OnceValue(func() map[string]meaning {
	all := map[string]meaning{}
	for r, list := range headerNames {
		for rank, name := range strings.Split(list, ",") {
			if name != "" {
				all[fold(name)] = meaning{role(r), rank}
			}
		}
	}
	return all
})

// looseRank is the rank of a name that only contains a keyword, such as "Billing amount".
const looseRank = 1000

// looseNames gives a role to a name by one of its words. The first match wins, so the row with
// roleNone keeps a name such as "Credit card number" or "Tax amount" from getting a later role.
var looseNames = []struct {
	role  role
	words wordSet
}{
	{roleDate, keywords("date, datum, fecha")},
	{roleNone, keywords(`account, card, number, no, id, limit, type, tax, vat, original, foreign,
		local, currency, konto, compte, cuenta, rekening`)},
	{roleBalance, keywords("balance, saldo, solde")},
	{roleDebit, keywords("debit, debits, withdrawal, withdrawals, soll, debe, debet")},
	{roleCredit, keywords("credit, credits, deposit, deposits, haben, haber")},
	{roleAmount, keywords("amount, betrag, montant, importe, bedrag")},
	{roleMemo, keywords("description, memo, verwendungszweck, libellé, concepto, omschrijving")},
}

var (
	// outWords and inWords are the values of a direction column.
	outWords = keywords(`debit, d, dr, db, dbit, out, outgoing, withdrawal, expense, s, soll,
		belastung, ausgang, ausgabe, sortie, dépense, debe, cargo, débito, gasto, af, debet, uit`)
	inWords = keywords(`credit, c, cr, crdt, in, incoming, deposit, income, h, haben, gutschrift,
		eingang, einnahme, entrée, recette, haber, abono, crédito, ingreso, bij`)

	// The statuses of rows that moved money. A refunded payment did: its refund is another row.
	postedWords = keywords(`completed, complete, posted, booked, cleared, uncleared, settled, paid,
		succeeded, success, successful, available, processed, approved, done, ok, executed, applied,
		reconciled, unreconciled, not reconciled, refunded, partially refunded, reversed, confirmed,
		debit, credit, c, r, n, y, gebucht, umsatz gebucht, abgeschlossen, ausgeführt, bezahlt,
		erstattet, soll, haben, terminé, effectué, exécuté, comptabilisé, validé, payé, remboursé,
		completado, completada, realizado, contabilizado, pagado, reembolsado, voltooid, geboekt,
		verwerkt, uitgevoerd, betaald, terugbetaald, af, bij`)
	pendingWords = keywords(`pending, processing, scheduled, on hold, held, authorized, authorised,
		authorization, vorgemerkt, umsatz vorgemerkt, ausstehend, offen, en attente, en cours,
		pendiente, in behandeling, in afwachting, gereserveerd`)
	failedWords = keywords(`denied, declined, failed, rejected, refused, cancelled, canceled, void,
		voided, reverted, expired, deleted, removed, draft, memo, abgelehnt, storniert,
		fehlgeschlagen, abgebrochen, refusé, annulé, échoué, rejeté, denegado, rechazado, rechazada,
		cancelado, cancelada, anulado, fallido, geweigerd, geannuleerd, mislukt, afgewezen`)

	// conversionWords are the types of row that exchange one currency for another.
	conversionWords = keywords(`conversion, exchange, fx, umrechnung, währungsumrechnung, umtausch,
		change, cambio, omrekening, valutaomrekening, wissel`)

	// These words label a row that is a total or a count, and not a transaction.
	totalWords = keywords(`total, totals, subtotal, sum, summe, gesamt, gesamtsumme, gesamtbetrag,
		zwischensumme, insgesamt, totaux, somme, totales, suma, sumas, totaal, subtotaal, som,
		ergebnis, gesamtergebnis, teilergebnis, totale, totali, totalt, razem, celkem, spolu,
		összesen, yhteensä, kokku, summa, toplam, итого, всего, 合計, 合计`)
	totalPrefixes = keywords("grand, sub, sous, net")
	countWords    = keywords("count, number, rows, records, anzahl, nombre, número, aantal")

	// These phrases label a row that states a balance.
	openingWords = keywords(`opening balance, beginning balance, starting balance, start balance,
		previous balance, balance brought forward, brought forward, balance forward, anfangssaldo,
		anfangsbestand, alter kontostand, alter saldo, startsaldo, solde initial, ancien solde,
		solde précédent, saldo inicial, saldo anterior, beginsaldo, vorig saldo,
		opening ledger balance, opening book balance, opening booked balance,
		saldo iniziale, saldo początkowe, ingående saldo, likutis pradžiai, algsaldo,
		vortrag, saldovortrag, à nouveau, report à nouveau, brought down, balance brought down,
		balance b/f, balance b/d, bal b/f, bal b/d`)
	closingWords = keywords(`closing balance, ending balance, end balance, final balance,
		new balance, balance carried forward, carried forward, endsaldo, endbestand, schlusssaldo,
		neuer kontostand, neuer saldo, solde final, nouveau solde, saldo final, eindsaldo,
		closing ledger balance, closing book balance, closing booked balance,
		nieuw saldo, saldo finale, saldo końcowe, utgående saldo, likutis pabaigai,
		carried down, balance carried down, balance c/f, balance c/d, bal c/f, bal c/d`)
	dayBalanceWords = keywords(`daily balance, day end balance, eod balance, tagessaldo,
		tagesendsaldo, solde du jour, saldo del día, saldo do dia, saldo dia, saldo diario,
		dagsaldo`)
	// balanceWords name a balance without saying whether it opens or closes the period. A dated
	// row with such a name can be a transaction: "Übertrag" also means a transfer.
	balanceWords = keywords(`balance, current balance, available balance, saldo, kontostand, solde,
		übertrag, riporto`)
	asOfWords = keywords(`as, at, on, vom, am, zum, per, au, le, al, a, en, op`)
)
