// Package spelling checks that the spelling of a payment never changes its outcome. It has only
// tests.
//
// One node runs in the process of the test, with a client, a shell, the HTTP and PostgreSQL ports
// and the importer. A lane is one of these front ends with accounts of its own. Every lane sends
// the same random payments, and takes the next spelling of its front end for each. All lanes must
// get the same verdicts and balances, and show each applied payment once in the table transfers and
// in the feed, with its memo.
//
// The full test has as many lanes for a front end as it has spellings, so that every payment is
// sent in every spelling. The quick test has four.
package spelling
