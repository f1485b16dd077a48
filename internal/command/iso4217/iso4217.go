// Package iso4217 lists the currency codes of ISO 4217 with their decimal places. It has the
// codes in use and those withdrawn since 2022.
//
// The list is part of rules version 3, which reserves these codes for operators. Changing it
// changes the results of logged commands, so a new code needs a new rules version.
package iso4217

import "strings"

// NoMinorUnit is the number of decimal places of a code for which the standard defines none, such
// as gold.
const NoMinorUnit = -1

var byPlaces = [...]struct {
	places int
	codes  string
}{
	{0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"},
	{3, "BHD IQD JOD KWD LYD OMR TND"},
	{4, "CLF UYW"},
	{NoMinorUnit, "XAG XAU XBA XBB XBC XBD XDR XPD XPT XSU XTS XUA XXX"},
	{2, "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BOV BRL BSD BTN " +
		"BWP BYN BZD CAD CDF CHE CHF CHW CNY COP COU CRC CUC CUP CVE CZK DKK DOP DZD EGP ERN " +
		"ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HRK HTG HUF IDR ILS INR IRR JMD " +
		"KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR " +
		"MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB " +
		"SAR SBD SCR SDG SEK SGD SHP SLE SLL SOS SRD SSP STN SVC SYP SZL THB TJS TMT TOP TRY " +
		"TTD TWD TZS UAH USD USN UYU UZS VED VES WST XAD XCD XCG YER ZAR ZMW ZWG ZWL"},
}

// Places returns the decimal places of a code, and whether the standard has the code.
func Places(code string) (places int, ok bool) {
	if len(code) != 3 || strings.Contains(code, " ") {
		return 0, false
	}
	for _, group := range byPlaces {
		if strings.Contains(group.codes, code) {
			return group.places, true
		}
	}
	return 0, false
}
