package main

import "fmt"

// step7 draws what rules version 7 added or changed: callers, shares, sweeps and bounds on dates.
func (d *draw) step7() {
	name, store := fmt.Sprint("order-", len(d.entries)), fmt.Sprint("store-", len(d.entries))
	fee := d.IntN(300)
	postings := fmt.Sprintf(` debit "a1" 100 USD, credit %q %d.%02d USD, credit "a2" %d.%02d USD`,
		store, (10000-fee)/100, (10000-fee)%100, fee/100, fee%100)
	post := fmt.Sprintf("Post%s ref %q", d.sometimes(2, ` by "clerk-%d"`, d.IntN(3)), name)
	share := func() string {
		return fmt.Sprintf(" amount %d.%02d USD prorata", d.IntN(70), d.IntN(100))
	}

	d.client = 0
	d.single(fmt.Sprintf("Open %q", store))
	switch d.IntN(5) {
	case 0:
		d.single(post + postings)
		for range 3 {
			d.single(fmt.Sprintf("Reverse %q%s", name, share()))
		}
	case 1:
		d.single(post + " pending" + postings)
		d.single(fmt.Sprintf("Capture %q%s keep", name, share()))
		d.single(fmt.Sprintf("Adjust %q%s", name, share()))
		d.single(fmt.Sprintf("Capture %q%s", name, share()))
	case 2: // The second sweep finds an empty account.
		d.single(post + postings)
		for n := range 2 {
			d.single(fmt.Sprintf(`Post ref "%s-%d"%s debit %q all USD, credit "a2" 0.25 USD, `+
				`credit "a1" rest USD`, name, n, d.of("", " pending"), store))
		}
	case 3: // The reversal takes the later date of its entry.
		d.single(post + " date " + d.of("2030-06-01", "2199-06-01") + postings)
		d.single(fmt.Sprintf("Reverse %q", name))
	default: // A scheduled payment expires if its key is replaced.
		d.single(post + " pending for 1 hour then capture" + postings)
		if d.oneIn(2) {
			d.rotateKey()
		}
	}
}
