package api

import (
	"context"
	"iter"
	"time"

	"juno"
)

// Methods are the writes and reads that client.Client and embedded.Client share. Both embed this
// interface, so a function that takes it works with a cluster and with an embedded ledger. The
// client of a cluster reads with the consistency Quorum. All methods are safe for concurrent use.
//
// A release may add methods. A type of yours that wraps a client should therefore embed Methods.
type Methods interface {
	// Post posts a journal entry and waits for its outcome.
	//
	// It returns an error unless the command was applied. The error is a *juno.RefusalError if the
	// command is invalid or the ledger refused it. After an error that wraps juno.ErrUnknown, the
	// command may have been applied. An entry with a Reference can always be posted again: it is
	// applied once, and later outcomes are marked Replayed. An entry without a Reference and an ID
	// is invalid, unless it has NoReference.
	Post(ctx context.Context, entry juno.JournalEntry) (juno.Outcome, error)

	// PostAll posts up to juno.AtomicCommandsMax journal entries in order, all or none. Once they
	// are sent it returns an outcome for each, even together with an error.
	//
	// It returns the same errors as Post. If the ledger refuses the batch, the *juno.RefusalError
	// names the entry that caused it; the outcomes of the others have juno.CodeAtomic. If every
	// entry has a Reference the call can always be repeated. A batch of which only some entries are
	// already in the ledger is refused.
	PostAll(ctx context.Context, entries []juno.JournalEntry) ([]juno.Outcome, error)

	// Reverse takes back the journal entry that this client has posted under reference, by posting
	// it again with debit and credit swapped. reversal may have its own reference, date, memo and
	// tags, and has no postings.
	Reverse(ctx context.Context, reference string, reversal juno.JournalEntry) (juno.Outcome, error)

	// Refund reverses a part of the entry with a reference. The payee of the entry can identify it
	// with a.Of or a.ByID. The amendment has either an amount, or postings with the refund's own
	// debits and credits. The refunds of an entry never add up to more than the entry.
	Refund(ctx context.Context, reference string, a juno.Amendment) (juno.Outcome, error)

	// RefundAll is Refund for all that is left of the entry.
	RefundAll(ctx context.Context, entry string, a juno.Amendment) (juno.Outcome, error)

	// Tag sets a tag of the journal entry or pending entry with a reference. An empty value removes
	// it.
	Tag(ctx context.Context, reference, key, value string, a juno.Amendment) (juno.Outcome, error)

	// PostPending creates a pending entry, which reserves money and changes no balance. The entry
	// needs a Reference, and must have no ID or Date. The hold needs a deadline, or NoDeadline.
	//
	// It has the same results and errors as Post. So do CaptureAll, CapturePart, Adjust, Void,
	// Refund, Tag and SetCurrencies.
	PostPending(ctx context.Context, entry juno.JournalEntry, hold juno.Hold) (juno.Outcome, error)

	// CaptureAll posts all that is left of the pending entry with a reference. It returns an error
	// if the amendment has an amount or postings.
	CaptureAll(ctx context.Context, reference string, a juno.Amendment) (juno.Outcome, error)

	// CapturePart posts the part of a pending entry that the amendment gives. It returns an error
	// if the amendment has neither an amount nor postings.
	CapturePart(ctx context.Context, reference string, a juno.Amendment) (juno.Outcome, error)

	// Adjust changes the amount or the deadline of the pending entry with a reference.
	Adjust(ctx context.Context, reference string, a juno.Amendment) (juno.Outcome, error)

	// Void releases all that is left of the pending entry with a reference.
	Void(ctx context.Context, reference string, a juno.Amendment) (juno.Outcome, error)

	// OpenAccount creates an account.
	OpenAccount(
		ctx context.Context, name string, settings juno.AccountSettings,
	) (juno.Outcome, error)

	// SetAccount changes those properties of an account that are set in settings.
	SetAccount(
		ctx context.Context, name string, settings juno.AccountSettings,
	) (juno.Outcome, error)

	// SetCurrencies limits an account to some currencies. The single word "any" lifts the limit.
	SetCurrencies(ctx context.Context, name string, currencies ...string) (juno.Outcome, error)

	// Call sends a command with parameters, written as after CALL in SQL, and returns what Post
	// returns. An argument is never read as syntax.
	//
	//	c.Call(ctx, "Post ref ? run hold.expire!(?)", juno.TextValue(ref), juno.TextValue(key))
	//	c.Call(ctx, "Group { Reverse ?; SetAccount ? status frozen }", sale, account)
	Call(ctx context.Context, text string, args ...juno.Value) (juno.Outcome, error)

	// Apply signs a command with the client's key and the keys of the cosigners, and sends it. Its
	// results and errors are like Post's.
	Apply(ctx context.Context, command Command, cosigners ...juno.PrivateKey) (juno.Outcome, error)

	// ApplyAll is PostAll for commands of any kind.
	ApplyAll(ctx context.Context, commands []Command) ([]juno.Outcome, error)

	// ApplyEach accepts as many commands as ApplyAll, but applies each on its own, and returns the
	// outcome of each. A refusal does not stop the others, and is no error: check each Result. If
	// the error wraps juno.ErrUnknown, some commands may have been applied. After any other error,
	// none was.
	ApplyEach(ctx context.Context, commands []Command) ([]juno.Outcome, error)

	// DryRun returns what Apply would change now, or its *juno.RefusalError. It logs nothing.
	DryRun(ctx context.Context, command Command, cosigners ...juno.PrivateKey) (Trial, error)

	// Submit signs command texts, sends them, and waits for their outcomes. The error is nil only
	// if all were applied, and a *juno.RefusalError if the ledger refused one. If the error wraps
	// juno.ErrUnknown, some commands may have been applied, and the outcomes say which. After any
	// other error, none was.
	Submit(
		ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
	) ([]juno.Outcome, error)

	// SubmitAt is like Submit, but uses the request numbers from first on. The method SubmitEachAt
	// of each client says what happens if a number was used before.
	SubmitAt(
		ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
		progress juno.Progress,
	) ([]juno.Outcome, error)

	// Propose returns the file of a deal: a command with a reference, which other clients cosign
	// with their own keys before a deadline (docs/develop/DEALS.md). Each cosigner is given by a
	// client's name or a key id.
	Propose(
		ctx context.Context, command Command, until time.Time, cosigners ...string,
	) ([]byte, error)

	// ReadDeal returns everything that Cosign would sign, and the deal's state. Check the sender,
	// the deadline and the warnings.
	ReadDeal(ctx context.Context, file []byte) (Deal, error)

	// Cosign returns the file with the client's cosignature, if the deal has exactly the agreed
	// text.
	Cosign(ctx context.Context, file []byte, agreed Command) ([]byte, error)

	// SubmitDeal sends the client's deal once all have cosigned. Its results and errors are like
	// Post's. It can be repeated after any error, because a deal is executed at most once.
	SubmitDeal(ctx context.Context, file []byte) (juno.Outcome, error)

	// WithdrawDeal makes a deal impossible to execute. For the deal's sender, it submits a command
	// that takes the deal's reference, which the ledger accepts only once. For a cosigner, it does
	// the same with the deal's payment id, as CancelDeal does.
	//
	// The error is nil only if this file was not executed, and never will be. If another proposal
	// with the id has executed or still can, it warns through log/slog.
	WithdrawDeal(ctx context.Context, file []byte) (juno.Outcome, error)

	// CancelDeal submits a command that takes the payment id of a deal of which the client is a
	// party. An id can be used only once, so that ends every proposal with it. The error is nil
	// only if no proposal with that id was executed, and none will be.
	CancelDeal(ctx context.Context, file []byte) (juno.Outcome, error)

	// Balance returns the funds of an account in one currency, which are zero if it never held any.
	// An account or a currency that does not exist is a *juno.RefusalError.
	Balance(ctx context.Context, account, currency string) (juno.Funds, error)

	// Total returns the total of an account and the accounts below it in one currency, in the sign
	// of the account's kind. The account itself need not exist. It is a *juno.RefusalError if none
	// of them does, or if the currency does not.
	Total(ctx context.Context, account, currency string) (juno.Amount, error)

	// Balances returns the balances of the account q.Account, which must not be empty.
	Balances(ctx context.Context, q juno.BalanceQuery) (juno.BalancePage, error)

	// AllBalances returns a page of the balances of all accounts. q.Account must be empty.
	AllBalances(ctx context.Context, q juno.BalanceQuery) (juno.BalancePage, error)

	// Funds returns the balances of an account, each with its pending and available amounts.
	Funds(ctx context.Context, account string) ([]juno.Funds, error)

	// BalancesAfter returns the balances that an entry has left, given the Index of its outcome:
	// one for each account and currency of its postings and pending entries. For an atomic batch,
	// pass the first outcome's. The result never changes, so a replay has the same one as the first
	// attempt.
	BalancesAfter(ctx context.Context, index juno.Index) ([]AccountFunds, error)

	// Postings yields the postings of an account from a log index on, oldest first. It reads them
	// in pages, all from the same state as the first page. An error, such as one that Balance would
	// return, is the last item.
	Postings(ctx context.Context, account string, from juno.Index) iter.Seq2[AccountPosting, error]

	// OpenHolds is like Postings, but yields the amounts that are pending on an account.
	OpenHolds(ctx context.Context, account string) iter.Seq2[OpenHold, error]

	// Lookup returns the entry that a client posted under a reference, or none if the reference is
	// unused. If the reference belongs to a group, it returns all entries of the group. The name of
	// the client must not be empty.
	//
	// If only a pending entry has the reference, the error wraps juno.ErrPending, unless that is a
	// scheduled payment which the ledger has captured at its deadline.
	Lookup(ctx context.Context, reference, client string) ([]juno.PostedEntry, error)

	// LookupAll is Lookup for the references of all clients. A limited client cannot see who else
	// has signed an entry, so it must use LookupAll to find incoming payments; naming the payer in
	// Lookup is an error.
	LookupAll(ctx context.Context, reference string) ([]juno.PostedEntry, error)

	// LookupPending returns the pending entry that a client has created under a reference, even if
	// it has ended. The result is empty if there never was one. The name of the client must not be
	// empty.
	LookupPending(ctx context.Context, reference, client string) ([]juno.PendingEntry, error)

	// LookupAllPending is LookupPending for the references of all clients.
	LookupAllPending(ctx context.Context, reference string) ([]juno.PendingEntry, error)
}
