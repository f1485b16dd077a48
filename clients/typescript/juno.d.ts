// Built of src by: npm run build

/** An exact amount: "12.50", the ratio "1%3", or 12n. Never a number, which would round. */
export type Amount = string | bigint;
export type Kind = "asset" | "liability" | "equity" | "income" | "expense";
/** One line of a journal entry. debit and credit make one. */
export interface Posting<A extends Amount = Amount> {
	account: string;
	side: "debit" | "credit";
	amount: A;
	currency: string;
}
/** Returns a posting that lowers the stored balance of an account. In a new entry, the amount "all"
 * takes what the account has available above its floor, and "fill" as much of that as the entry
 * still lacks. "rest" balances the entry. */
export declare function debit(account: string, amount: Amount, currency: string): Posting;
/** Returns a posting that raises the stored balance of an account. In a new entry, the amount "all"
 * pays what the account owes, and "fill" as much of that as the entry has left. "rest" balances the
 * entry. */
export declare function credit(account: string, amount: Amount, currency: string): Posting;
interface Keyed {
	/** A call that repeats this key returns the first outcome. */
	idempotencyKey?: string;
}
interface WriteOptions extends Keyed {
	tags?: Record<string, string>;
}
export interface EntryOptions extends WriteOptions {
	/** Names the entry's payments, and is unique in the ledger. */
	id?: string;
	/** A call that repeats this reference returns the first outcome. */
	reference?: string;
	/** YYYY-MM-DD; by default the day of the commit, in UTC. */
	date?: string;
	memo?: string;
}
/** What a write expects of one balance, such as `{ account: "ann", currency: "USD", min:
 * "10" }`. version is compared before the write, and the bounds after it. */
export interface Condition {
	account: string;
	currency: string;
	version?: number;
	/** min and max bound the total of the account and those below it, in the sign of its kind. */
	min?: Amount;
	max?: Amount;
	/** The other bounds are on the account's own credits less its debits. */
	balanceMin?: Amount;
	balanceMax?: Amount;
	availableMin?: Amount;
}
interface Conditional {
	/** The write is refused unless all of these hold. */
	expect?: readonly Condition[];
}
export interface PostOptions extends EntryOptions, Conditional {
	/** Passes the floor and the status blocked of the debited accounts. */
	force?: boolean;
}
/** An entry for Ledger.postAll. */
export interface NewEntry extends Omit<PostOptions, "idempotencyKey"> {
	postings: readonly Posting[];
}
interface AccountSettings extends WriteOptions {
	kind?: Kind;
	/** The lowest total of the account and those below it, by currency and in the sign of its kind. */
	min?: "none" | Record<string, Amount>;
	/** The highest such total. */
	max?: "none" | Record<string, Amount>;
	/** The lowest balance, by currency. */
	floor?: "none" | "0" | Record<string, Amount>;
	/** The highest balance, by currency. */
	ceiling?: "none" | Record<string, Amount>;
	/** The only currencies that the account takes. */
	currencies?: "any" | readonly string[];
}
export interface NewAccount extends AccountSettings {
	owner?: string;
	/** An account of the same owner is no error, and stays as it is. */
	ifNotExists?: boolean;
}
export interface AccountChange extends AccountSettings {
	status?: "open" | "blocked" | "frozen" | "closed";
}
/** An entry that Ledger.lookup found. */
export interface PostedEntry {
	index: number;
	client: string | null;
	/** null if only its group has one. */
	reference: string | null;
	date: string;
	memo: string | null;
	tags: Record<string, string>;
	/** The reference of the entry that this one reverses. */
	reverses: string | null;
	/** The log index of the entry that reverses this one. */
	reversed_by: number | null;
	committed_at: string;
	postings: Posting<string>[];
	/** Absent unless it was posted with one. */
	id?: string;
	force?: boolean;
	/** The pending entry, captures and refunds of the same payment; absent if it was only posted. */
	life?: PaymentEvent[];
}
/** A step in the life of a payment, such as placed, adjusted, captured or reversed. */
export interface PaymentEvent {
	event: string;
	index: number;
	committed_at: string;
	client?: string;
	reference?: string;
	/** The reference of the entry that it captures or reverses. */
	of?: string;
	force?: boolean;
	expires_at?: string;
	postings: Posting<string>[];
}
/** What an account holds in one currency. book_balance has the sign of the account's kind. */
export interface Balance {
	account: string;
	kind: Kind | null;
	currency: string;
	balance: string;
	book_balance: string;
	/** These four are absent at a date. */
	pending_debits?: string;
	pending_credits?: string;
	/** balance less pending_debits. */
	available?: string;
	/** Counts the changes of balance. */
	version?: number;
}
interface Deadline {
	/** A string has its zone: "2027-01-08T12:00:00Z". */
	until?: Date | string;
	/** From the commit, in seconds, minutes, hours or days: "7 days". */
	duration?: string;
}
interface Part {
	amount?: Amount;
	currency?: string;
	/** Divides the amount among the entry's postings, in proportion to what is left of each. */
	prorata?: boolean;
	postings?: readonly Posting[];
}
export interface PendingOptions extends Omit<EntryOptions, "id" | "date">, Deadline, Conditional {
	/** Names the entry when it is captured, adjusted or voided. */
	reference: string;
	/** The client that captures or voids it; by default this one. */
	holder?: string;
	/** Captures the entry at its deadline. Otherwise it expires then. */
	scheduled?: boolean;
}
/** The options of a command about an earlier entry. The reference is the command's own. */
export interface Amendment extends Omit<EntryOptions, "id" | "date" | "tags"> {
	/** The client that posted the earlier entry; by default this one. */
	of?: string;
}
export interface CaptureOptions extends Amendment, EntryOptions, Part, Conditional {
	/** The rest stays pending instead of being released. */
	keep?: boolean;
	/** Is force of a post, and also takes more than is pending, or an entry that has expired. */
	force?: boolean;
}
export interface AdjustOptions extends Amendment, Part, Deadline, Conditional {
}
type EntryName = string | {
	paymentId: string;
};
export interface VoidOptions extends Amendment, Conditional {
	/** The log index of the earlier entry, in place of a client that is hidden. */
	index?: number;
}
export interface ReverseOptions extends VoidOptions, EntryOptions {
	/** Passes the floor and the status blocked of the debited accounts, as for a chargeback. */
	force?: boolean;
}
export interface RefundOptions extends ReverseOptions, Part {
}
/** One line of a pending entry. amount is what is still pending. */
export interface PendingPosting extends Posting<string> {
	captured: string;
	released: string;
}
/** A pending entry in the ledger, also after it has ended. */
export interface PendingEntry {
	/** The log index of the command that placed it. */
	index: number;
	client: string | null;
	reference: string;
	holder: string | null;
	state: "pending" | "captured" | "voided" | "expired";
	scheduled: boolean;
	expires_at: string | null;
	memo: string | null;
	tags: Record<string, string>;
	committed_at: string;
	ended_index: number | null;
	/** Why a scheduled payment expired instead of being captured. */
	code: string | null;
	postings: PendingPosting[];
	/** As in a PostedEntry. */
	life?: PaymentEvent[];
}
interface Write {
	text: string;
	method: string;
	path: string;
	body: object;
	needs?: string;
	rules?: number;
	paysAgain?: boolean;
	unset?: string;
}
/** The value of a parameter. A number is an integer. In the call of a function a string is a text,
 * so an amount with decimals is `{ type: "amount", value: "2.50" }` there, as in a query. */
export type Argument = string | bigint | number | boolean | null | Date | Uint8Array | {
	type: "amount";
	value: Amount;
};
/** A command with a ? for each argument. */
export interface Call {
	text: string;
	/** A call that repeats this key returns the first outcome. */
	idempotencyKey?: string;
}
declare abstract class Commands<T> {
	/** make checks the arguments. It is called here, so that an asynchronous method can reject. */
	protected abstract write(options: Keyed, make: () => Write): T;
	/** Posts a journal entry. With a reference, a repeated call returns the first outcome. */
	post(postings: readonly Posting[], options?: PostOptions): T;
	/** Sends a journal command or calls a function, with an argument in the place of each ?:
	 * `call("Post ref ? run transfer!(?, ?, 'USD', ?)", "order-17", "alice", "bob", 10n)`. */
	call(command: string | Call, ...args: Argument[]): T;
	/** Sends a command of any language as it is written. Values belong in call. */
	command(text: string, options?: Keyed): T;
	/** Posts an earlier entry with debit and credit swapped. */
	reverse(reverses: EntryName, options?: ReverseOptions): T;
	/** Reverses a part of an entry: an amount, or postings with the sides of the refund. */
	refund(entry: EntryName, options: RefundOptions): T;
	/** Sets a tag of a journal entry or a pending entry. An empty value removes it. */
	tag(entry: string, key: string, value: string, options?: Amendment): T;
	/** Reserves the money of an entry. It changes no balance. */
	postPending(postings: readonly Posting[], options: PendingOptions): T;
	/** Posts the pending entry whose reference is entry, or a part of it. */
	capture(entry: string, options?: CaptureOptions): T;
	/** Sets what is pending of an entry from now on, its deadline, or both. */
	adjust(entry: string, options: AdjustOptions): T;
	/** Releases all that is left of a pending entry. */
	void(entry: string, options?: VoidOptions): T;
	/** Creates an account. */
	openAccount(name: string, options?: NewAccount): T;
	/** Changes the given settings of an account. A tag with an empty value is removed. */
	setAccount(name: string, options: AccountChange): T;
}
/** What a gateway says instead of an answer. */
export declare class Problem extends Error {
	/** The HTTP status; 0 if there is none. */
	status: number;
	/** The problem's JSON. */
	details: {
		title?: string;
		hint?: string;
		code?: string;
		reason?: string;
		entry?: number;
	};
	/** The milliseconds of the header Retry-After. */
	retryAfter: number;
}
/** The ledger's rules have refused a write, which has changed nothing. details has the outcome, or
 * the gateway's problem if nothing was logged. */
export declare class Declined extends Problem {
	details: Problem["details"] & {
		message?: string;
		index?: number;
	};
	status: number;
	readonly code: string;
	constructor(details: Problem["details"] & {
		message?: string;
		index?: number;
	});
}
/** There is no answer now. What was asked for may have happened: a proxy says this, too. */
export declare class Unavailable extends Problem {
}
/** The command is not in the log and never will be: a verified receipt shows another command under
 * its request number, or that the ledger has passed that number. It is safe to sign it again. */
export declare class NumberUsed extends Problem {
	status: number;
}
/** The gateway says that the request number is too old to be used. No receipt has proven that, so a
 * dishonest gateway may have executed the command. */
export declare class NumberTooOld extends Problem {
	status: number;
}
/** The reference is that of a pending entry, which has moved no money under it.
 * Ledger.lookupPending returns its state. */
export declare class PendingReference extends Problem {
	status: number;
}
/** Nobody said what became of a command: it may be in the ledger, or get there later. Call again
 * with the same reference. Without one, submit(err.payload) sends the same bytes again. If the
 * gateway signs, the payload is empty: repeat the call with err.idempotencyKey. */
export declare class Unknown extends Error {
	readonly payload: Uint8Array;
	readonly idempotencyKey?: string | undefined;
	constructor(payload: Uint8Array, cause: unknown, idempotencyKey?: string | undefined);
}
interface Wishes {
	/** Gives an applied outcome the balances that its write left. */
	balances?: boolean;
	/** With "local", one node answers reads, also during an outage, and may lack acknowledged writes. */
	read?: "quorum" | "local";
}
/** A SQL statement with its settings. */
export interface Question {
	sql: string;
	/** The log index to read at; without one, the newest. */
	at?: number;
	dialect?: "juno" | "postgres";
	/** A name such as Asia/Tokyo; without one, UTC. */
	timezone?: string;
	/** For queryReceipt: accept a receipt with the setting scope, as a limited token gets it. */
	limited?: boolean;
}
/** What became of a command that is in the log. */
export interface Outcome {
	status: "applied" | "refused";
	index: number;
	time: string;
	client: string;
	request: string;
	code?: string;
	message?: string;
	value?: string;
	gas?: number;
	replayed?: boolean;
	/** Of an atomic batch: the place of the refused entry, from 0. */
	entry?: number;
	/** The signed command in base64, of a batch the first, unless the gateway signed. */
	command?: string;
	/** After `withOptions({ balances: true })`: the balances that an applied write left. */
	balances?: Balance[];
	warnings?: string[];
}
/** Collects commands for Ledger.applyAll or applyEach. It has the typed writes of a Ledger. */
export declare class Batch extends Commands<void> {
	private readonly list;
	get length(): number;
	protected write(options: Keyed, make: () => Write): void;
}
export type Hex = string;
/** The evidence is not what it should be: nothing is proven. */
export declare class Refused extends Error {
	constructor(message?: string, options?: ErrorOptions);
}
/** The evidence names a later version than this library knows. That is no sign of a forgery, and
 * proves nothing either: a forger can name any version. */
export declare class Newer extends Refused {
	constructor(what: string);
}
/** Writes control, invisible and look-alike characters as the escapes of JSON. A Greek or Cyrillic
 * word stays if it has no ASCII letter and cannot be read as a Latin one. */
export declare function visible(text: string): string;
interface Position {
	index: bigint;
	hash: Hex;
}
declare class Reader {
	readonly data: Uint8Array;
	at: number;
	constructor(data: Uint8Array);
	bytes(size: number): Uint8Array;
	hex(size: number): Hex;
	u64(most?: bigint): bigint;
	u32(): number;
	/** Reads a byte that is one of a few. */
	byte(...known: number[]): number;
	/** Reads a version or a type, of which later releases may have higher ones. */
	version(...known: number[]): number;
	uvarint(most?: bigint): bigint;
	sized(most: number): Uint8Array;
	text(most: number): string;
	/** Reads a text without control characters. */
	line(): string;
	name(): string;
	position(): Position;
	list<T>(most: number, read: (r: Reader) => T): T[];
	since(start: number): Uint8Array;
}
/** Reads one thing, and wants nothing behind it. */
export declare function whole<T>(data: Uint8Array, read: (r: Reader) => T): T;
/** A book with the fields of juno status --books. An age of -1 means never. */
export interface BookStatus {
	book: string;
	ledger: Hex;
	state: "ok" | "closed" | "copy" | "full" | "old" | "failed";
	last_index: number;
	backup_index: number;
	backup_age_ms: number;
	archived_index: number;
	archived_age_ms: number;
	problem: string;
}
/** The options of juno token, and the secret. Without one, the secret is random. */
export interface TokenOptions {
	secret?: string;
	accounts?: readonly string[];
	client?: string;
	until?: string | Date;
}
/** A token of a book, with the options that it has. Its secret is not stored. */
export interface BookToken {
	name: string;
	role: "read" | "submit" | "admin";
	accounts?: string[];
	client?: string;
	until?: string;
	monitor?: boolean;
}
/** The books of a gateway, or of a primary and its standby, for a token of juno token --manage.
 *
 * Every call is idempotent, and is repeated while no gateway can answer it. After Unavailable it
 * may have had an effect, so repeat it. */
export declare class Books {
	private readonly gateway;
	/** timeout is in milliseconds. */
	constructor(url: string | readonly string[], options: {
		token: string;
		timeout?: number;
	});
	/** Creates a book unless it exists, and returns the hash of its ledger. */
	create(book: string): Promise<Hex>;
	/** Returns all books. */
	list(): Promise<BookStatus[]>;
	/** Returns the tokens of a book. */
	tokens(book: string): Promise<BookToken[]>;
	/** Gives a book a token in place of any other of that name, and returns its secret. */
	putToken(book: string, name: string, role: "read" | "submit" | "admin", options?: TokenOptions): Promise<string>;
	/** Revokes a token, and waits until no gateway admits it, which takes 32 seconds with an archive.
	 * It throws a Problem with status 404 if the book has none of that name. */
	revokeToken(book: string, name: string): Promise<void>;
	private manage;
}
declare const TYPES: string[];
declare const CONFIG = 4;
/** What the chain needs of an entry. */
interface Header {
	term: bigint;
	time: bigint;
	type: number;
	payloadHash: Hex;
}
declare function readHeader(r: Reader): Header;
type Entry = ReturnType<typeof readEntry>;
declare function readEntry(r: Reader): {
	index: bigint;
	term: bigint;
	time: bigint;
	type: number;
	payload: Uint8Array;
	payloadHash: string;
};
/** Returns the hash at an index, from the one before it and the entry there or its header. */
declare function chainHash(before: Hex, index: bigint, e: Header): Hex;
/** Who votes in an epoch, and who may change that. */
type Membership = ReturnType<typeof readMembership>;
declare function readMembership(r: Reader): {
	epoch: number;
	voters: Map<number, string>;
	admins: Map<string, string>;
	names: Map<string, string>;
	keys: Map<string, string>;
	threshold: number;
	faulty: number;
	quorum: number;
	hash: string;
};
/** What a ledger begins with. Its hash is the name of the ledger, unless that was recovered. */
type Genesis = ReturnType<typeof readGenesis>;
declare function readGenesis(r: Reader): {
	ledger: string;
	open: boolean;
	membership: {
		epoch: number;
		voters: Map<number, string>;
		admins: Map<string, string>;
		names: Map<string, string>;
		keys: Map<string, string>;
		threshold: number;
		faulty: number;
		quorum: number;
		hash: string;
	};
	clients: {
		name: string;
		role: number;
		key: string;
	}[];
	upgraded: boolean;
	rules: number;
	protects: boolean;
	origin: string;
	recoveries: {
		at: {
			index: bigint;
			hash: string;
		};
		end: string;
		previous: string;
		next: {
			epoch: number;
			voters: Map<number, string>;
			admins: Map<string, string>;
			names: Map<string, string>;
			keys: Map<string, string>;
			threshold: number;
			faulty: number;
			quorum: number;
			hash: string;
		};
		predecessor: string;
		head: Position;
		halted: boolean;
		rewound: boolean;
		sandbox: boolean;
		ends: {
			before: string;
			entry: {
				index: bigint;
				term: bigint;
				time: bigint;
				type: number;
				payload: Uint8Array;
				payloadHash: string;
			};
			certificate: {
				term: bigint;
				at: Position;
				votes: {
					term: bigint;
					node: number;
					accepted: Position | undefined;
					prepared: Position | undefined;
					committed: Position;
					body: Uint8Array;
					key: string;
					signature: Uint8Array;
				}[];
				headers: never[];
				prepare: boolean;
				bytes: Uint8Array;
				before?: undefined;
				first?: undefined;
			} | {
				term: bigint;
				at: Position;
				votes: {
					term: bigint;
					node: number;
					accepted: Position | undefined;
					prepared: Position | undefined;
					committed: Position;
					body: Uint8Array;
					key: string;
					signature: Uint8Array;
				}[];
				before: string;
				first: Header;
				headers: Header[];
				prepare: boolean;
				bytes: Uint8Array;
			};
		}[];
		term: bigint;
		time: bigint;
		certificate: {
			term: bigint;
			at: Position;
			votes: {
				term: bigint;
				node: number;
				accepted: Position | undefined;
				prepared: Position | undefined;
				committed: Position;
				body: Uint8Array;
				key: string;
				signature: Uint8Array;
			}[];
			headers: never[];
			prepare: boolean;
			bytes: Uint8Array;
			before?: undefined;
			first?: undefined;
		} | {
			term: bigint;
			at: Position;
			votes: {
				term: bigint;
				node: number;
				accepted: Position | undefined;
				prepared: Position | undefined;
				committed: Position;
				body: Uint8Array;
				key: string;
				signature: Uint8Array;
			}[];
			before: string;
			first: Header;
			headers: Header[];
			prepare: boolean;
			bytes: Uint8Array;
		} | undefined;
		approvals: {
			id: string;
			signature: Uint8Array;
		}[];
		halts: {
			id: string;
			signature: Uint8Array;
		}[];
	}[];
};
/** One entry after a certified head. Its chain hash is the name of the recovered ledger. */
type Recovery = ReturnType<typeof readRecovery>;
declare function readRecovery(r: Reader): {
	at: {
		index: bigint;
		hash: string;
	};
	end: string;
	previous: string;
	next: {
		epoch: number;
		voters: Map<number, string>;
		admins: Map<string, string>;
		names: Map<string, string>;
		keys: Map<string, string>;
		threshold: number;
		faulty: number;
		quorum: number;
		hash: string;
	};
	predecessor: string;
	head: Position;
	halted: boolean;
	rewound: boolean;
	sandbox: boolean;
	ends: {
		before: string;
		entry: {
			index: bigint;
			term: bigint;
			time: bigint;
			type: number;
			payload: Uint8Array;
			payloadHash: string;
		};
		certificate: {
			term: bigint;
			at: Position;
			votes: {
				term: bigint;
				node: number;
				accepted: Position | undefined;
				prepared: Position | undefined;
				committed: Position;
				body: Uint8Array;
				key: string;
				signature: Uint8Array;
			}[];
			headers: never[];
			prepare: boolean;
			bytes: Uint8Array;
			before?: undefined;
			first?: undefined;
		} | {
			term: bigint;
			at: Position;
			votes: {
				term: bigint;
				node: number;
				accepted: Position | undefined;
				prepared: Position | undefined;
				committed: Position;
				body: Uint8Array;
				key: string;
				signature: Uint8Array;
			}[];
			before: string;
			first: Header;
			headers: Header[];
			prepare: boolean;
			bytes: Uint8Array;
		};
	}[];
	term: bigint;
	time: bigint;
	certificate: {
		term: bigint;
		at: Position;
		votes: {
			term: bigint;
			node: number;
			accepted: Position | undefined;
			prepared: Position | undefined;
			committed: Position;
			body: Uint8Array;
			key: string;
			signature: Uint8Array;
		}[];
		headers: never[];
		prepare: boolean;
		bytes: Uint8Array;
		before?: undefined;
		first?: undefined;
	} | {
		term: bigint;
		at: Position;
		votes: {
			term: bigint;
			node: number;
			accepted: Position | undefined;
			prepared: Position | undefined;
			committed: Position;
			body: Uint8Array;
			key: string;
			signature: Uint8Array;
		}[];
		before: string;
		first: Header;
		headers: Header[];
		prepare: boolean;
		bytes: Uint8Array;
	} | undefined;
	approvals: {
		id: string;
		signature: Uint8Array;
	}[];
	halts: {
		id: string;
		signature: Uint8Array;
	}[];
};
/** Votes that make an entry final, and the headers of the entries that they speak of. */
type Certificate = ReturnType<typeof readCertificate>;
declare function readCertificate(r: Reader): {
	before: string;
	first: Header;
	term: bigint;
	at: Position;
	votes: {
		term: bigint;
		node: number;
		accepted: Position | undefined;
		prepared: Position | undefined;
		committed: Position;
		body: Uint8Array;
		key: string;
		signature: Uint8Array;
	}[];
	headers: Header[];
	prepare: boolean;
	bytes: Uint8Array;
};
/** Reads a certificate as a log has them, which may leave the headers to the log. */
declare function readProof(r: Reader): {
	term: bigint;
	at: Position;
	votes: {
		term: bigint;
		node: number;
		accepted: Position | undefined;
		prepared: Position | undefined;
		committed: Position;
		body: Uint8Array;
		key: string;
		signature: Uint8Array;
	}[];
	headers: never[];
	prepare: boolean;
	bytes: Uint8Array;
	before?: undefined;
	first?: undefined;
} | {
	term: bigint;
	at: Position;
	votes: {
		term: bigint;
		node: number;
		accepted: Position | undefined;
		prepared: Position | undefined;
		committed: Position;
		body: Uint8Array;
		key: string;
		signature: Uint8Array;
	}[];
	before: string;
	first: Header;
	headers: Header[];
	prepare: boolean;
	bytes: Uint8Array;
};
/** The payload of the entry that ends an epoch: the next membership, and who agrees. */
type Change = ReturnType<typeof readChange>;
declare function readChange(r: Reader): {
	previous: string;
	next: {
		epoch: number;
		voters: Map<number, string>;
		admins: Map<string, string>;
		names: Map<string, string>;
		keys: Map<string, string>;
		threshold: number;
		faulty: number;
		quorum: number;
		hash: string;
	};
	body: Uint8Array;
	possessed: {
		id: string;
		signature: Uint8Array;
	}[];
	approvals: {
		id: string;
		signature: Uint8Array;
	}[];
};
/** Reads what halts the ledger, lets it go on, upgrades its rules, which ends a halt too, or sets
 * client protection. */
declare function readModeChange(r: Reader): {
	upgrade: boolean;
	rules: number;
	halted: boolean;
	holds: boolean;
	protects: boolean | undefined;
	nonce: bigint;
	body: Uint8Array;
	approvals: {
		id: string;
		signature: Uint8Array;
	}[];
};
type Command = ReturnType<typeof readCommand>;
declare function readCommand(r: Reader): {
	cosigned: Uint8Array;
	cosignatures: Uint8Array[];
	body: Uint8Array;
	signature: Uint8Array;
	terms: Uint8Array;
	deal: boolean;
	form: number;
	key: string;
	request: bigint;
	expires: bigint;
	language: number;
	text: string;
	gas: bigint;
	cosigners: string[];
	kind: 1;
};
/** One signature over many commands, by the root of a Merkle tree. */
type BatchHead = ReturnType<typeof readBatchHead>;
declare function readBatchHead(r: Reader): {
	kind: 2;
	atomic: boolean;
	key: string;
	first: bigint;
	count: bigint;
	root: string;
	body: Uint8Array;
	signature: Uint8Array;
};
/** A client's key is registered (1), rotated (2), revoked (3) or replaced (4). */
type KeyChange = ReturnType<typeof readKeyChange>;
declare function readKeyChange(r: Reader): {
	body: Uint8Array;
	signature: Uint8Array;
	version: number;
	requested: Uint8Array;
	approved: Uint8Array;
	approvals: {
		id: string;
		signature: Uint8Array;
	}[];
	action: number;
	client: string;
	role: number;
	fresh: string;
	ends: string;
	unsigned: Uint8Array;
	possessed: Uint8Array;
	kind: 10;
	key: string;
	request: bigint;
};
/** What a command gave. The message is for people, and nodes need not agree on it. */
type Result = ReturnType<typeof readResult>;
declare function readResult(r: Reader): {
	code: string;
	value: string;
	message: string;
	hash: string;
};
/** What a node says that a command gave, signed. */
declare function readAnswer(r: Reader): {
	body: Uint8Array;
	key: string;
	signature: Uint8Array;
	node: number;
	client: string;
	request: bigint;
	command: string;
	at: Position;
	result: {
		code: string;
		value: string;
		message: string;
		hash: string;
	};
};
export declare function goodSignature(key: Hex, message: Uint8Array, signature: Uint8Array): boolean;
/** A client's key: the secret seed, and the id of the public key. */
export interface Key {
	secret: Uint8Array;
	id: Hex;
}
/** Reads the text of a key file. */
export declare function readKey(text: string): Key;
/** A signer of a deal. */
export interface Party {
	key: Hex;
	/** Undefined if neither the table keys nor the genesis shows the key to this reader. The party's
	 * signature was then not verified. */
	client?: string;
	signed: boolean;
}
/** Everything that a cosigner signs. */
export interface Deal {
	ledger: Hex;
	sender: Party;
	cosigners: Party[];
	text: string;
	reference: string;
	/** A deal without a deadline lasts until the year 9999. */
	until: Date;
	gas: number;
}
/** The terms of a deal, and what follows from them. */
export interface DealReport extends Deal {
	/** The first payment id, which all clients together use once. */
	id?: string;
	/** What the text and the state leave unsaid, such as the holder of a pending entry. */
	warnings: string[];
	state: State;
}
type State = "open" | "executed" | "paid" | "withdrawn" | "superseded" | "revoked" | "expired" | "unknown";
export interface DealOptions {
	/** Client names or key ids. */
	cosigners: readonly string[];
	until: Date | string;
}
/** Returns the sentences that an export proves, or throws Refused. ledger is the hash of the ledger
 * that it must be of, or "unpinned" for any ledger. */
export declare function verifyExport(file: Uint8Array, ledger: Hex): string[];
/** Returns the number of the language to sign a command with. */
export declare function languageOf(command: string): number;
interface Entry$1 {
	index: number;
	time: string;
	term: string;
	type: string;
	hash: Hex;
	prev_hash: Hex;
	payload_hash: Hex;
	payload?: Hex;
	command?: {
		status: string;
		client?: string;
		/** The name for which the client has signed, such as the token of a gateway's caller. */
		caller?: string;
		key?: Hex;
		request?: number | string;
		text?: string;
		code?: string;
		result?: string;
	};
	/** What a journal command or a scheduled payment posted; with `journal: "all"`, what any command
	 * did. */
	journal?: JournalEntry[];
	/** With `journal: "all"`: what happened to pending entries. Captures are in journal. */
	pending?: PendingEvent[];
	/** With `pending: "all"`: every change of a pending entry. */
	pending_changes?: PendingChange[];
	/** With `balances: true`: the balances that the entry left, which may be none. */
	balances?: Balance[];
}
export interface PendingChange extends Omit<PendingEvent, "event"> {
	event: PendingEvent["event"] | "captured" | "failed";
	holder: string;
	/** These are as after the change. */
	state: PendingEntry["state"];
	expires_at?: string;
	scheduled?: boolean;
	/** Why a scheduled payment has failed. */
	code?: string;
	/** delta is the change of the pending amount; captured and released are of this change. */
	postings: (PendingPosting & {
		delta: string;
	})[];
}
export interface PendingEvent {
	event: "placed" | "adjusted" | "voided" | "expired";
	reference: string;
	/** The client that placed the pending entry. */
	actor: string;
}
export interface JournalEntry {
	reference?: string;
	date: string;
	memo?: string;
	tags?: Record<string, string>;
	reverses?: string;
	/** The reference of the pending entry that it captures, and the client that placed that. */
	captures?: string;
	captures_actor?: string;
	/** With `pending: "all"`: the client of the reversed entry if that is another, and force. */
	reverses_actor?: string;
	force?: boolean;
	postings: {
		account: string;
		side: "debit" | "credit";
		amount: string;
		currency: string;
	}[];
}
/** A debit or a credit of an account. */
export interface AccountPosting {
	index: number;
	side: "debit" | "credit";
	amount: string;
	currency: string;
	balance_after: string;
	/** null if it is hidden from a limited reader. */
	client: string | null;
	reference: string | null;
	date: string;
	memo: string | null;
	committed_at: string;
}
/** The amount that a pending entry still has on one side of an account, in one currency. */
export interface OpenHold {
	index: number;
	reference: string;
	side: "debit" | "credit";
	amount: string;
	currency: string;
	/** null, like holder, if it is hidden from a limited reader. */
	client: string | null;
	holder: string | null;
	expires_at: string | null;
}
/** The result that a command would have now. */
export interface Trial {
	status: "applied" | "refused";
	code?: string;
	message?: string;
	value?: string;
	/** Items of the state, such as bal/alice/USD. null stands for the absence of one. */
	changes: {
		item: string;
		before: string | null;
		after: string | null;
	}[];
}
export interface Options {
	/** The key that signs commands: readKey. Without one, the gateway signs the typed writes. */
	key?: Key;
	/** If the gateway wants one. */
	token?: string;
	/** The hash of the ledger, if you know it. */
	ledger?: Hex;
	/** Limits each call, with its retries, in milliseconds. */
	timeout?: number;
}
export interface CallOptions extends Pick<Options, "timeout">, Wishes {
	/** Ends calls. A write that may have been sent then throws Unknown. */
	signal?: AbortSignal;
	/** Further keys that sign each write. */
	cosigners?: readonly Key[];
}
type BalanceOptions = {
	date?: string;
	at?: number;
};
type LookupOptions = {
	client?: string;
	at?: number;
};
export declare class Ledger extends Commands<Promise<Outcome>> {
	private readonly gateway;
	private readonly key;
	readonly hash: Hex;
	private readonly genesis;
	private readonly numbers;
	private readonly rules;
	private readonly outcomes;
	private readonly turns;
	private cosigners;
	private constructor();
	/** Connects to a gateway, such as http://127.0.0.1:7180, or to any of several. */
	static open(url: string | readonly string[], options?: Options): Promise<Ledger>;
	/** The address that the next request goes to. */
	get url(): string;
	/** Returns the ledger with other options. Both share their request numbers, and this is cheap
	 * enough for a single call. */
	withOptions(options: CallOptions): Ledger;
	private withLimit;
	/** Returns the ledger with the deadline of a call that begins now. */
	private started;
	/** Continues after the client's highest number, if that is at least lag ahead. */
	private skipUsedNumbers;
	/** Returns the bytes of a command. They can be submitted again and again, and run once.
	 * expires is the last log index at which the command may execute. */
	sign(text: string, language?: number, ...expiry: [
		expires?: number
	]): Uint8Array;
	/** Returns the outcome of a signed command, batch or deal. Throws Declined if it is refused,
	 * another Problem if it is not in the log, and Unknown if nobody answers in time. */
	submit(payload: Uint8Array, tries?: number): Promise<Outcome>;
	private sendPayload;
	private remember;
	/** Signs a command and submits it. It signs again only if that cannot execute the command twice:
	 * another one provably has its number, or it has a reference. */
	send(text: string, tries?: number): Promise<Outcome>;
	private sendText;
	/** Repeats an attempt, which signs and submits what begins with text, as send describes. */
	private renumbering;
	/** Is send for an atomic batch. */
	private sendBatch;
	private get dealer();
	/** Returns the file of a deal: a command with a reference, which others cosign with their own
	 * keys, and which submit then sends. */
	propose(command: string | Batch, options: DealOptions): Promise<Uint8Array>;
	/** Returns everything that cosign would sign, and the deal's state. Check the sender, the
	 * deadline and the warnings. */
	readDeal(file: Uint8Array): Promise<DealReport>;
	/** Returns the file with the client's cosignature. Throws Refused for any other text. */
	cosign(file: Uint8Array, agreed: string | Batch): Promise<Uint8Array>;
	/** Uses up the reference of the client's deal, or the id of one that it cosigns. If that is
	 * applied, this file never is. Warns if another proposal has executed or still can. */
	withdrawDeal(file: Uint8Array): Promise<Outcome>;
	/** Uses up the id of a deal. If that is applied, no proposal with the id ever is. */
	cancelDeal(file: Uint8Array): Promise<Outcome>;
	private submitDeal;
	/** Is send for a batch of independent commands with keys. It may leave out the last ones. */
	private sendFirst;
	/** Adds the outcome of each command to an empty list, as soon as it is known. */
	private sendEach;
	private requireRules;
	protected write(options: Keyed, make: () => Write): Promise<Outcome>;
	private sendWrite;
	/** Sends a write that the gateway signs. */
	private haveSigned;
	/** Has the typed writes, which here change nothing and return the result they would have:
	 * `(await ledger.dryRun.capture("auth-1")).status`. */
	get dryRun(): Commands<Promise<Trial>>;
	/** Posts up to 110,000 journal entries, all or none. If one is refused, the details of
	 * Declined have its place in entry. */
	postAll(entries: readonly NewEntry[], options?: Keyed): Promise<Outcome>;
	/** Applies up to 110,000 commands of any kind in order, all or none. If one is refused, the
	 * details of Declined have its place in entry. */
	applyAll(batch: Batch, options?: Keyed): Promise<Outcome>;
	/** asGroup signs the writes as one command if they fit. */
	private sendAll;
	/** Applies up to 10,000 commands, and returns the outcome of each. A refusal does not stop the
	 * others. After Unknown, some may have been applied. */
	applyEach(batch: Batch, options?: Keyed): Promise<Outcome[]>;
	/** Returns one balance, which is zero if the account never held the currency. Throws Problem if
	 * the account or the currency does not exist. */
	balance(account: string, currency: string, options?: {
		at?: number;
	}): Promise<Balance>;
	/** Returns the total of an account and those below it, in the sign of its kind. Throws Problem if
	 * none of them exists, or if the currency does not. */
	total(account: string, currency: string, options?: {
		at?: number;
	}): Promise<string>;
	/** Returns the balances of one account through a date and at a log index, or without arguments
	 * those of all accounts. Warns of an account that does not exist. */
	balances(...args: [
	] | [
		account: string,
		options?: BalanceOptions
	]): Promise<Balance[]>;
	/** Returns the balances of all accounts, through a date and at a log index. */
	allBalances(options?: BalanceOptions): Promise<Balance[]>;
	private readBalances;
	/** Yields the postings of an account from the log index start through at, oldest first. */
	postings(account: string, options?: {
		start?: number;
		at?: number;
	}): AsyncGenerator<AccountPosting, void>;
	/** Yields the amounts that are pending on an account, oldest first. */
	openHolds(account: string, options?: {
		at?: number;
	}): AsyncGenerator<OpenHold, void>;
	/** Returns the entries that have a reference, or whose group has it. Throws PendingReference if
	 * only a pending entry has it. */
	lookup(reference: string, options?: LookupOptions): Promise<PostedEntry[]>;
	/** Returns the pending entries that have a reference, in any state. */
	lookupPending(reference: string, options?: LookupOptions): Promise<PendingEntry[]>;
	/** Returns the rows. Amounts are texts, exactly as they are: "12.5", "1%3". */
	query(sql: string | Question, ...args: unknown[]): Promise<unknown[][]>;
	/** Is query, with each row as an object by column name. */
	rows(sql: string | Question, ...args: unknown[]): Promise<Record<string, unknown>[]>;
	/** Runs a statement as query does, and returns the text of its receipt; verifyQuery returns the
	 * rows. Throws Refused unless it proves this statement with these arguments and settings. */
	queryReceipt(sql: string | Question, ...args: unknown[]): Promise<string>;
	/** Returns the text of the receipt of an entry; verify says what it proves. Throws Refused if it
	 * is of another entry, or contradicts a recent outcome that has this index. */
	receipt(index: number): Promise<string>;
	/** Returns a receipt that agrees with some outcomes, as text and parsed. */
	private agreeingReceipt;
	/** Proves that the command that was sent is in the log, with the result of its outcome. Returns
	 * the sentences of verify, or throws Refused. */
	prove(outcome: Outcome, witnesses?: string[], least?: number): Promise<string[]>;
	/** Yields every entry from one on, for ever. Throws Refused if one is left out, or differs from
	 * the bytes that its hash covers. proveEntry shows that the chain is the ledger's. With
	 * `journal: "all"`, every entry that moved money has its postings. `pending: "all"` includes
	 * that, and adds pending_changes: every change of a pending entry, with its amounts. With
	 * balances, an entry has the balances that it left, which are taken on trust. */
	follow(index?: number, options?: {
		journal?: "all";
		pending?: "all";
		balances?: boolean;
	}): AsyncGenerator<Entry$1, never>;
	/** Proves that an entry from follow is in the log, and with it all that were yielded before it.
	 * Returns the sentences of verify, or throws Refused. */
	proveEntry(entry: Entry$1, witnesses?: string[], least?: number): Promise<string[]>;
}
/** A value that names its type. hex is in the place of value for a text that is not UTF-8. */
export interface TypedValue {
	type: string;
	value?: string;
	hex?: string;
}
/** A cell of a query receipt. A string has the type of its column. */
export type Cell = string | null | TypedValue;
/** What a query receipt proves. args, columns and rows are as in its text. */
export interface ProvenQuery {
	ledger: Hex;
	sql: string;
	/** One that is absent has its default. */
	settings: Record<string, string>;
	args: (TypedValue & {
		name?: string;
	})[];
	/** The entry that the statement was asked at. */
	at: bigint;
	/** The newest entry that it saw, with its chain hash and time. */
	index: bigint;
	hash: Hex;
	time: string;
	columns: {
		name: string;
		type: string;
	}[];
	rows: Cell[][];
	/** The sentences about all but the statement and its result. */
	proven: string[];
}
/** Looks only at the field format. */
export declare function isQueryReceipt(receipt: Uint8Array | string): boolean;
/** Returns what a query receipt proves, or throws Refused. The parameters are those of verify.
 * Witnesses attest the position, and not the rows. */
export declare function verifyQuery(receipt: Uint8Array | string, ledger: Hex, witnesses?: string[], least?: number, genesis?: Uint8Array, known?: string): ProvenQuery;
/** A new ledger behind a gateway, with a clock that moves only when the test advances it. */
export declare class Scratch {
	private readonly gateway;
	private readonly clients;
	private newest;
	private constructor();
	/** Starts the program juno. The first client is the operator, as whom the gateway signs for
	 * callers without a key. */
	static start(clients?: readonly string[], options?: {
		program?: string;
	}): Promise<Scratch>;
	get url(): string;
	/** The token that callers need outside Linux, where the gateway cannot tell who has connected. */
	get token(): string | undefined;
	get now(): Date;
	key(client: string): Key;
	/** Connects with the key of a client. */
	ledger(client: string, options?: Options): Promise<Ledger>;
	/** Moves the clock by a duration such as "7 days", and waits until the pending entries that are
	 * due by then have ended. */
	advance(duration: string): Promise<void>;
	/** Stops the gateway, which deletes the ledger. */
	close(): Promise<void>;
}
/** The receipt proves its entry, but it has no result, or too few voters signed that. */
export declare class UnprovenResult extends Refused {
	/** The sentences about the entry. */
	readonly proven: string[];
	constructor(problem: string, proven: string[]);
}
/** The receipt proves that its command was refused. */
export declare class NotApplied extends Refused {
	/** The sentences about the entry. */
	readonly proven: string[];
	constructor(problem: string, proven: string[]);
}
/** Returns the sentences that a receipt proves, or throws Refused. ledger is the hash of the ledger
 * that it must be of, or "unpinned" for any ledger. A refused command throws NotApplied, and one
 * without a proven result UnprovenResult. All of it rests on ASSUMPTION, unless keys of witnesses
 * are named: then so many of them, or all, must have seen the entry. Of a query receipt, the
 * sentences include the statement and its rows. With the genesis of a successor, the entry must be
 * in that ledger too, which ledger may name. known, INDEX/HASH, is an entry that the receipt must
 * lead to from its own. */
export declare function verify(receipt: Uint8Array | string, ledger: Hex, witnesses?: string[], least?: number, genesis?: Uint8Array, known?: string): string[];
/** Is like verify, but also accepts a refusal, and a receipt without a result. A result that too
 * few voters signed still throws UnprovenResult. */
export declare function verifyAnyResult(receipt: Uint8Array | string, ledger: Hex, witnesses?: string[], least?: number, genesis?: Uint8Array, known?: string): string[];

declare namespace formats {
	export { BatchHead, CONFIG, Certificate, Change, Command, Entry, Genesis, Header, KeyChange, Membership, Recovery, Result, TYPES, chainHash, readAnswer, readBatchHead, readCertificate, readChange, readCommand, readEntry, readGenesis, readHeader, readKeyChange, readMembership, readModeChange, readProof, readResult };
}

export {
	Entry$1 as Entry,
	formats,
};

export {};
