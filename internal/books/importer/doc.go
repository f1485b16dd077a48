// Package importer posts the entries of a file to a ledger. docs/IMPORT.md is its manual. Read
// importer.go first, then check.go and apply.go.
//
// [Check] reads the ledger at one index and decides which entries are missing and whether the
// ledger would accept all of them. It writes nothing. [Plan.Apply] then creates what is needed and
// submits the missing entries in order.
//
// Every entry has a reference, so that submitting it twice is harmless. That is the whole of crash
// recovery: the importer keeps no state outside the ledger, and a second run finds what the first
// one posted.
//
// A bank statement is also evidence about the books. Its missing rows are matched with the open
// items of the books, and its balance is compared with their cleared balance; [Reconcile] does only
// that. One table, in verdict.go, decides about each suspected duplicate. [WritePlan] lists its
// verdicts, and [Decisions] overrule them. [Undo] takes an import back.
//
// A row with the role reverses is a refund, and is posted as a Reverse of its payment unless its
// amount is zero. refunds.go checks that no payment is refunded by more than its amount.
//
// An import is one atomic batch, or several if it is past the limit of one. If another client
// changes a balance, a status or the closed period after the check, the ledger may refuse a batch;
// the import stops there and can be run again. If the cause is another import, or only that the
// statement's account has changed, the file is planned again instead (replan.go).
//
// # Terms
//
// The books are the ledger's journal entries. A file has one of three shapes: a bank statement of
// one account, a journal, or a payment list. A row is one entry of the file, identified by its
// number n, counted from 0. It is known if the ledger has it already, and missing otherwise. A
// known row claims the entry that accounts for it, so that no other row can, unless both are parts
// of that entry. Rows are looked up and submitted in chunks. A fault is an error in the file, and a
// note is a warning for the user.
//
// A row's reference is given by its id, or else derived from its content, in which case it begins
// with "import:". Equal rows get the numbered references of one series (bookfile.Series). Which
// reference a row gets depends on the rest of its file, so it has several possible ones, its
// identities. A reference is unique only for one client. A payment id, from the column payment_id,
// is unique in the whole ledger.
//
// A candidate is an entry of the ledger that has one of the references which a row could have. It
// is free until a row claims it. Its digest is the ledger's hash of its content, including the
// reference. An entry is standing if it is not reversed. An imported entry that a person has
// reversed is cancelled: its row still counts as known (reversed.go), unless Options.Repost is set,
// a decision posts the row again, or the row is renewed (renewed.go). None of these three applies
// to a wallet's payment (Plan.Wallets).
//
// In a statement, a row's first posting is to the statement's own account, and the user's rules
// choose the other account, the row's category. A row that no rule fits goes by default to the
// suspense account, bookfile.DefaultCounterAccount. A move is a later entry that gives a posted row
// another category. A transfer is a payment between two of the user's accounts, and so is on two
// statements; item.Source names the other account whose statement has posted it. An interim report
// (camt.052, camt.054 or MT942) lists payments before the bank's statement does. A bank's batch is
// several payments that it has booked as one total. Consecutive statements form a chain, and share
// no rows (chain.go). A statement's balance is late if it may include payments after the file's
// last row.
//
// A register holds the items of one account in one currency around the days of a statement, and its
// book (imports.Book) decides their statuses. An item is the effect of one entry on that balance.
// It is open until the bank is known to have it, and then cleared. The book balance is the sum of
// all items, and the cleared balance is the sum of the cleared ones. An item's Date is the date of
// its entry, and its Day is the day on which the bank has it, or else Date. An ordinal is a date as
// a number of days since 1970. An item can also be:
//
//   - stated: a row of an imported statement accounts for it;
//   - stray: it is stated, but by another download, and no row of this file accounts for it;
//   - presumed: it counts as cleared, although no balance proves that;
//   - void: it is reversed or is a reversal, and no row accounts for it. Its correction is the
//     entry that was booked in its place;
//   - revoked: it is a row's entry that was reversed by hand and not corrected, or that reversal.
//
// A line is a missing row of a statement during matching. A detector is a search that returns
// evidence, which says that some lines may be some items. Evidence has a reason, and each reason
// has a certainty. The certainties are, from the strongest to the weakest: imported, certain,
// inferred, disputed, likely, similar, conflicting, distinct and unrelated. The verdict on evidence
// is to link the row to the items, post it, skip it or refuse the file. A link is the record that a
// row is an entry which was in the books already. A plan file lists the verdicts, and the user's
// edits of it are decisions.
//
// A run is an earlier import. Each of its atomic batches begins with a record, which names the
// file. The first record also has the days and balances of its statements. A trial runs a command
// in the ledger without keeping its effects. A flow is the effect of the missing entries on one
// balance (flows.go). The ledger stores a balance as credits less debits, while items and the
// postings of a file count debits as positive. A client's scope limits the accounts that it can see
// and use. Concurrent imports are serialized by numbered turns (turns.go).
//
// An import needs the rules version typed.RulesMin. A reconciliation only reads, and also works on
// a ledger with older rules, which may lack records, links and payment ids.
//
// The ledger may hold entries that an earlier release has imported, and importing their file again
// must add nothing. Several searches therefore look for a row as an earlier release would have
// posted it. Some comments call release 0.3.0 by its commit, eb8a9c4.
//
// A ledger that was restored from a snapshot lacks the log before it. The entries that its log has
// are held, and the earlier ones are lost. Its state still stores the lost entries that have a
// reference, but not their memos.
//
// # Links
//
// An entry is near a row if their dates are at most --match-days apart. A pair of equal amounts is
// linked by:
//
//   - Reference: the row's text, id or check number has the entry's reference, ignoring case and
//     punctuation. The reference needs three characters, including a digit. A short number, such as
//     101, counts only for a near entry. The link gets a note beyond 183 days or, in a file without
//     a balance, beyond --match-days.
//   - Cheque number: the row's check number, or the number in a text such as "CHEQUE 1042", ends
//     the entry's reference, such as chq-1042. The number needs three digits.
//   - Text: the entry is near or earlier, and one text has all words of the other, or both have a
//     number such as 1041. "Rent" agrees with "RENT MARCH", but "Rent January" does not. Beyond 183
//     days only a cheque is linked, because the year may be mistyped.
//   - Transfer: the entry is near, a statement of another account has posted it, and the row's rule
//     names that account or no rule fits.
//   - Balances: the file's balances confirm the pair.
//   - Overlap: another download has the row on that day, and the balances agree, or consecutive
//     rows of several days all pair up.
//   - Interim report: a camt.054 or MT942 file and a statement of the same bank account have the
//     amount on the same day.
//
// A link by text gets a note, unless the texts share a number, or are equal and near. It also gets
// one if only the entry is a cheque, or beyond 183 days. Two cases need more evidence:
//
//   - Your cheque "Rent" and a bank transfer "RENT" three weeks later may be two payments. --strict
//     refuses the file until you choose link or post.
//   - You import January and March, and book February by hand. February's "Rent" has probably
//     cleared, so March's is posted, with a note. This applies if statements are missing for more
//     than 21 days, no balance shows the entry to be open, and it is more than 21 days before the
//     row. It does not apply to a cheque or a transfer, and a reference or a common number still
//     links the pair.
//
// Within the search limits below, any other pair of equal amounts is a suspected duplicate. So is a
// row that may be:
//
//   - the sum of several entries, or with other rows of its day the parts of one;
//   - a near open item with the row's reference or document number and another amount, or with two
//     digits exchanged. Some earlier items count too, if their text agrees with the row's;
//   - a near open item whose amount differs by at most 5 % or by one of at least four digits, if it
//     has a word of the row or the account of the row's rule;
//   - an open item with the row's amount and text, up to 62 days later but not after the file's
//     days;
//   - a sum of one day, in which one entry has a typing error, such as one salary of a batch;
//   - a deposit or a batch, by its text, of which near earlier entries are only a part. Book the
//     rest, and import the file again;
//   - a cheque of its amount, although the row is a bank's charge or another cheque. An entry is a
//     cheque if its memo or reference has a word such as "cheque", "check" or "chq";
//   - a transfer that the other statement has posted with another amount, or to a third account;
//   - a changed version of an imported row, in a file without balances;
//   - an entry before the ledger's snapshot. Such entries are matched only if they have a
//     reference, and their memos are not known.
//
// A near entry with the row's text and a quite different amount, such as another purchase at the
// same shop, only gets a note.
//
// # Links by balances
//
// Other open items, such as an uncleared cheque, keep the two balances apart. The likelier a pair
// is, the more of them the comparison ignores:
//
//   - An entry up to 62 days before its row: none.
//   - A near entry, or a near sum of successive entries or rows: those that an earlier statement
//     left open.
//   - The same with an amount that has cents, or a transfer within 21 days: also cheques, mistyped
//     entries, and all that are not overdue.
//   - One of at least three successive entries that each have a near row: all.
//
// If you set --match-days, balances confirm no single entry beyond it.
//
// Every such link is reported, also under --strict and if a plan has proposed it. The import names
// ten of the links that may be wrong, and counts the others. The links that --strict would refuse
// come first, and then the links with the fewest common words.
//
// The option --strict refuses such a link if something speaks against it:
//
//   - The row's rule names an account that the entry does not post to. Example: The rule says
//     expenses:rent, and the entry pays a plumber.
//   - Only the entry is a cheque, and the row is no deposit. Example: "Cheque 501" and "Direct
//     debit".
//   - The texts conflict: they begin with the same word, share no second one, and each has its own
//     name or its own number. Example: "Dues Berg" and "Dues Dorn"; but not "Timber Yard, February"
//     and "TIMBER YARD LEEDS". Words such as "Ltd" and "payment" do not count.
//   - The row is a cheque, and the entry's reference is another number.
//   - The texts share no word, and other parties pay that amount too. Example: Members pay 30 each.
//     The row "Tom Berg" has the entry "Dues Tom Berg", so the row "Sam Cole" is probably not "Dues
//     Eva Roth".
//
// The third and the fifth case apply only to one row and one entry that is no transfer. Without
// --strict the row is linked with a note. In the first four cases it is posted instead if the
// balances agree only without some other open items.
//
// Among near rows of one amount, an entry that no reference or text links is paired with the row
// that shares the most words with it, counting up to three. Ties go to a word that at most half of
// these rows have, then to the rows' rules, and then to the date.
//
// # Search limits
//
// The searches for a match are limited as follows. A --match-days above 21 takes the place of the
// 21 days.
//
//   - An entry that is dated after its row: 21 days; 62 if the row has its reference or text.
//   - An entry before the first statement that no balance shows to be open: 21 days; 62 if the row
//     has its reference, or the opening balance differs.
//   - The parts of a sum: any number of successive ones, two of the nearest 64, or three of the
//     nearest 24.
//   - The age of those entries: twice --match-days; any age if at most 12 items of the row's
//     direction are open.
//   - The correction of an entry that was reversed before its statement: 256 entries with the same
//     memo, and 256 on the day of the reversal.
//   - A correction with another memo and day, or in several parts: the 12 open items that were
//     booked just before and after the reversal.
//   - The parts of a mistyped sum: all unmatched entries or rows of one day and direction, or only
//     the ones whose texts begin with the same word.
//   - Sums, and mistyped amounts: 8,388,608 steps each, among 200,000 unmatched rows. Beyond that
//     the import has a note, and the statement is not called reconciled.
package importer
