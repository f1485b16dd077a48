package bookfile

// This file lists words that hint at the meaning of a column or a cell. They mostly decide whether
// to warn of a reading or refuse it, and which further texts a memo keeps. Those uses affect no
// reference, so these lists may grow, unlike the lists in names.go. But some of them also help to
// choose a role, a direction or a row of totals, as in readQualifiers and adoptDirection. A new
// word there can change the entries of a file.

// Most of these stems classify the names of ignored columns.
var (
	identifierStems = stems(keywords(`id, no, nr, number, nummer, numéro, code, ref, reference,
		count, date, datum, fecha, time, zeit, uhrzeit, rate, kurs, wechselkurs, umrechnungskurs,
		koers, taux, cours, cambio, percent, prozent, pct, version, iban, zip, kennzeichen,
		schlüssel, batch`))
	adjustmentStems = stems(keywords(`refund, erstatt, rembours, reembols, chargeback, convert,
		settle, billing, billed, charged, payout, withheld, withhold, umgerechnet, abrechnung`))
	refundStems  = stems(keywords(`refund, erstatt, rembours, reembols, chargeback`))
	foreignStems = stems(keywords(`origin, orig, foreign, local, fremd, ausland, ursprung, oorspr,
		vreemd, étranger, extranjer, estero, původn, oryginal, exchange, fx, instructed, base,
		home, reporting, equivalent, gegenwert, native`))
	measureStems = stems(keywords(`price, preis, prix, precio, prijs, quantity, qty, menge, anzahl,
		aantal, shares, units, points, punkte, miles, mileage, km, litres, liters, gallons, hours,
		weight, score, rating, latitude, longitude, lat, lon, lng, limit, balance, bal, saldo,
		solde, kontostand, egyenleg, zůstatek, likutis, bakiye, остаток, available, budget, ytd,
		cumulative, running, cashback, reward, symbol, ticker`))
	tradeStems = stems(keywords(`symbol, ticker, isin, cusip, shares`))
	taxStems   = stems(keywords(`tax, taxes, taxable, vat, gst, hst, mwst, ust, steuer, btw, tva,
		iva, moms, mva, alv, dph, ttc, ht`))
	feeStems = stems(keywords(`fee, fees, charge, commission, comm, gebühr, entgelt, frais, kosten,
		comisión, gebyr, avgift, prowizja, opłata, poplatek, spese, spesen, provision, комиссия`))
	partStems = stems(keywords(`subtotal, shipping, handling, postage, versand, insurance, discount,
		rabatt, tip, tips, gratuity, principal, interest, zinsen, tilgung, escrow, cost, gift`))
	amountStems = stems(keywords(`amount, amt, betrag, montant, importe, importo, bedrag, belopp,
		beløb, kwota, částka, suma, summa, summe, sum, total, gesamt, totaal, gross, brutto, bruto,
		brut, net, netto, neto, paid`))
	netStems       = stems(keywords(`net, netto, neto, excl, exkl, ht`))
	discountStems  = stems(keywords(`discount, rabatt, skonto, remise, descuento, korting`))
	listStems      = stems(keywords(`gross, brutto, brut, bruto, subtotal, list, price`))
	totalStems     = stems(keywords(`total, gesamt, totaal`))
	directionStems = stems(keywords(`direction, sign, signe, signo, segno, vorzeichen, indicator,
		dc, cd, drcr, crdr, dk, debit, debet, credit, kredit, flow, inflow, outflow, side, inout,
		outgoing, incoming, expense, kierunek, směr, reversal, storno, out, withdrawal, deposit,
		refund, ind, dir, flag, kz, income, received`))
	// codeStems name columns that may hold a direction, although they are named like an identifier.
	codeStems = stems(keywords(`code, kennzeichen, schlüssel`))
	// fundingStems name a column that says how a customer's card is funded. Its values "debit" and
	// "credit" say nothing about the payment.
	fundingStems = stems(keywords(`funding`))
	placeStems   = stems(keywords(`country, land, länder, pays, país, state, province, region,
		canton, kanton, branch, filiale, language, initials, user, clerk, class, grade, size, group,
		tax, vat`))
	textStems = stems(keywords(`desc, descr, beschreib, beskriv, text, tekst, texte, texto, testo,
		buchungstext, zweck, vwz, memo, detail, narrat, libell, mededeling, omschrijv, message,
		mitteilung, remark, reason, purpose, info, information, opis, popis, tytuł, causale,
		histórico, concept, közlemény, açıklama, описание, назначение, 摘要`))
	cardStems = stems(keywords(`card, cards, creditcard, mastercard, cc, visa, amex, karte, carte,
		carta, tarjeta, kaart`))
	debtStems      = stems(keywords(`owed, owing, due, outstanding, debt, schuld, dette, deuda`))
	repaymentStems = stems(keywords(`payment, pymt, pmt, autopay, thank, refund, credit, cashback,
		transfer, zahlung, ausgleich, gutschrift, lastschrift, erstattung, paiement, règlement,
		remboursement, pago, abono, betaling, aflossing`))
)

// The values of a column that may hold directions.
var (
	kreditWords  = keywords(`k, kredit, kreditas, kredīts, kreedit`)
	moreOutWords = keywords(`debits, debited, outflow, outbound, money out, paid out, withdraw,
		withdrawals, spent, minus, negative, abbuchung,
		auszahlung, ausgehend, retrait, egreso, salida, retiro, uscita, addebito, dare,
		saída, despesa, uitgave, ut, ud, uttag, utgift, udgift, otto, meno, obciążenie, wypłata,
		wydatek, výdaj, odchozí, kiadás, terhelés, debetas, deebet, borç, gider, расход, списание,
		дебет, 支出, 出金, 출금`)
	moreInWords = keywords(`credits, credited, inflow, inbound, money in, paid in, deposits, plus,
		positive, einzahlung, einnahmen, eingehend, entrada, entrata, accredito, avere, receita,
		inn, ind, insättning, inntekt, uznanie, wpłata, příjem, bevétel, jóváírás, alacak, gelir,
		доход, приход, кредит, 收入, 入金, 입금`)
	// purchaseWords are types of rows that nearly always go out.
	purchaseWords = keywords(`purchase, pos, atm, kauf, einkauf, achat, compra, aankoop`)
	// spendingWords are names of categories. They are weak evidence, because an account that
	// receives money for those categories has them too.
	spendingWords = keywords(`expenses, expenditure, spend, spending, ausgaben`)
	answerWords   = keywords(`y, n, j, no, ja, si, yes, true, false`)
	// opposedWords are pairs of kinds of row that go in opposite directions.
	opposedWords = [][2]wordSet{
		{
			keywords(`refund, refunds, return, returns, reversal, chargeback, erstattung,
				rückerstattung, storno, remboursement, reembolso, devolución`),
			keywords(`sale, sales, payment, purchase, charge, order, invoice, verkauf, kauf,
				zahlung, vente, achat, paiement, venta, compra, pago`),
		},
		{
			keywords(`purchase, buy, bought, sent, send, paid, spend, withdrawal, outgoing, out,
				debit, payout, kauf, achat, compra, gesendet`),
			keywords(`payment, sell, sold, sale, received, receive, receipt, deposit, incoming, in,
				credit, topup, salary, verkauf, vente, venta, erhalten`),
		},
		{keywords(`lastschrift, wn, winien`), keywords(`gutschrift, ma`)},
		{keywords(`payment, fee`), keywords(`deposit, receipt, salary`)},
	}
)

var pageStems = stems(keywords(`page, seite, página, pagina, blad`))

// The texts of a dated row of totals.
var (
	// sureTotalWords cannot be the name of a shop, as Total can.
	sureTotalWords = keywords(`totals, subtotal, gesamtsumme, zwischensumme, subtotaal, totaux,
		gesamtergebnis, teilergebnis`)
	turnoverWords = keywords(`turnover, turnovers, apyvarta, apgrozījums, käive, obroty, obrat,
		оборот, обороты`)
	totalQualifiers = keywords(`grand, sub, sous, net, daily, weekly, monthly, day, week, month,
		year, period, page, statement, for, of, the, this, all, der, des, du, de, debits, credits,
		withdrawals, deposits, payments, receipts, charges, purchases, transactions, amount, money,
		paid, umsätze, belastungen, gutschriften, ausgaben, einnahmen, ausgänge, eingänge, monat,
		mouvements, opérations, mois, cargos, abonos`)
)
