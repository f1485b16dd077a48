// Checks a file in the browser, trusting nobody. A thread of its own does the work, so that the page
// goes on. Both are in this file; juno.js is clients/typescript.
import {isQueryReceipt, NotApplied, Refused, verify, verifyExport, verifyQuery, visible} from "./juno.js";

// check returns what a file proves, and why it is refused if it is.
async function check({file, ledger, genesis}) {
	try {
		// A recovered ledger says whether it has the entry of a predecessor's receipt.
		const own = genesis && Uint8Array.from(genesis.match(/../g), byte => parseInt(byte, 16));
		const bytes = new Uint8Array(await file.arrayBuffer());
		if (isQueryReceipt(bytes)) {
			const {proven, ...query} = verifyQuery(bytes, ledger, [], 0, own);
			return {proven, query};
		}
		const whole = new TextDecoder().decode(bytes.subarray(0, 5)) === "juno ";
		if (!whole && !hasFormat(bytes)) return {refused: NO_RECEIPT};
		return {proven: whole ? verifyExport(bytes, ledger) : verify(bytes, ledger, [], 0, own)};
	} catch (err) {
		if (err instanceof Refused) {
			const invalid = !err.proven?.length;
			return {refused: err.message, proven: err.proven, declined: err instanceof NotApplied, invalid};
		}
		return {refused: `The check failed: ${err}`};
	}
}

// hasFormat reports whether a file is JSON that names its format, as every receipt does.
function hasFormat(bytes) {
	try {
		return "format" in JSON.parse(new TextDecoder().decode(bytes));
	} catch {
		return false;
	}
}

const NO_RECEIPT = "This file is neither a receipt nor an export of a ledger. A file of rows " +
	"proves nothing: use the button Receipt of its page.";

// headline returns the class and the text of the badge.
function headline(refused, declined) {
	if (declined) return ["bad", "Not applied"];
	if (refused?.startsWith("lost in the recovery")) return ["bad", "Not in this ledger"];
	return refused === undefined ? ["good", "Proven"] : ["bad", "Not proven"];
}

const ROWS_SHOWN = 1000;

// add appends an element that holds a text, with control and invisible characters escaped.
function add(parent, tag, text = "") {
	const element = parent.appendChild(document.createElement(tag));
	element.textContent = text.split("\n").map(visible).join("\n");
	return element;
}

// addValue appends a cell or an argument. NULL is in italics, which no text is.
function addValue(parent, value) {
	if (value === null || value.type === "null") return add(parent, "em", "NULL");
	if (value.hex) return add(parent, "em", `not UTF-8: ${value.hex}`);
	return add(parent, "bdi", visible(value.value ?? value));
}

// result returns the statement and the rows of a query receipt that was verified.
function result({sql, settings, args, columns, rows}) {
	const all = document.createElement("div");
	const statement = add(all, "pre");
	Object.assign(statement, {className: "command", tabIndex: 0});
	statement.style.whiteSpace = "pre-wrap"; // no part of it may lie outside the box
	add(statement, "code", sql);
	const given = add(all, "ul");
	for (const [name, value] of Object.entries({dialect: "juno", timezone: "UTC", ...settings})) {
		addValue(add(given, "li", `${name}: `), value);
	}
	args.forEach((arg, i) => {
		addValue(add(given, "li", `${arg.name ? `:${arg.name}` : `$${i + 1}`} (${arg.type}): `), arg);
	});
	const frame = add(all, "div");
	frame.tabIndex = 0;
	frame.style.overflowX = "auto";
	const table = add(frame, "table");
	const more = rows.length > ROWS_SHOWN ? `; the first ${ROWS_SHOWN} are shown` : "";
	add(table, "caption", `Exactly ${rows.length} ${rows.length === 1 ? "row" : "rows"}${more}`);
	const head = add(add(table, "thead"), "tr");
	for (const {name, type} of columns) add(head, "th", `${visible(name)} (${type})`).scope = "col";
	const body = add(table, "tbody");
	for (const row of rows.slice(0, ROWS_SHOWN)) {
		const line = add(body, "tr");
		for (const cell of row) addValue(add(line, "td"), cell);
	}
	return all;
}

// show writes a verdict into the page, as text alone.
function show(place, name, {proven = [], refused, declined, invalid, query}) {
	const title = document.createElement("p");
	const badge = document.createElement("span");
	const [kind, text] = headline(refused, declined);
	badge.className = `badge ${kind}`;
	badge.textContent = text;
	const lead = invalid && text === "Not proven" ? "The file was changed, or is not of this ledger. The check says: " : "";
	title.append(badge, refused ? ` ${lead}${refused}` : "");
	add(add(title, "small", "File: "), "bdi", name);
	const lines = document.createElement("ul");
	for (const line of proven) {
		lines.appendChild(document.createElement("li")).textContent = line;
	}
	place.replaceChildren(title, ...(query ? [result(query)] : []), ...(proven.length ? [lines] : []));
}

// recheck asks the gateway whether the rows of a proven query receipt are still true, and shows its
// answer after the verdict's title. The next file's verdict replaces both, so a late answer is lost.
async function recheck(title, file, address) {
	const waiting = document.createElement("p");
	waiting.textContent = "Asking the ledger whether the rows are still true …";
	title.after(waiting);
	const failed = "The ledger has not said whether the rows are still true";
	try {
		const headers = {Accept: "text/html", "Content-Type": "application/json"};
		const answer = await fetch(address, {method: "POST", headers, body: file});
		const page = new DOMParser().parseFromString(await answer.text(), "text/html");
		const section = page.getElementById("recheck");
		if (section) return waiting.replaceWith(section);
		waiting.textContent = `${failed}: ${page.querySelector("#main p")?.textContent}`;
	} catch (err) {
		waiting.textContent = `${failed}: ${err.message}`;
	}
	waiting.className = "warning";
	waiting.append(" Use juno diff --receipt instead.");
}

if (globalThis.document) {
	let worker;
	document.addEventListener("change", ({target}) => {
		const file = target.id === "evidence" && target.files[0];
		if (!file) return;
		target.value = ""; // or choosing the same path again, after an edit, would be no change
		const place = document.getElementById("verdict");
		place.textContent = `Checking ${file.name} …`;
		worker?.terminate(); // it may be busy with another file
		worker = new Worker(import.meta.url, {type: "module"});
		worker.onmessage = ({data}) => {
			show(place, file.name, data);
			if (data.query) recheck(place.firstChild, file, target.dataset.recheck);
		};
		worker.onerror = ({message}) => show(place, file.name, {refused: `The check failed: ${message}`});
		worker.postMessage({file, ledger: target.dataset.ledger, genesis: target.dataset.genesis});
	});
} else {
	onmessage = async ({data}) => postMessage(await check(data));
}
