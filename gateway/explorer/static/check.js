// Checks a file in the browser: nobody is asked. A thread of its own does the work, so that the page
// goes on. Both are in this file; juno.js is clients/typescript.
import {Refused, verify, verifyExport} from "./juno.js";

// check returns what a file proves, and why it is refused if it is.
async function check({file, ledger}) {
	try {
		const bytes = new Uint8Array(await file.arrayBuffer());
		const whole = new TextDecoder().decode(bytes.subarray(0, 5)) === "juno ";
		return {proven: (whole ? verifyExport : verify)(bytes, ledger)};
	} catch (err) {
		if (err instanceof Refused) return {refused: err.message, proven: err.proven};
		return {refused: `The check failed: ${err}`};
	}
}

// headline returns the class and the text of the badge. A command without its result is not green:
// it may be a payment that was refused.
function headline(proven, refused) {
	if (refused !== undefined) return ["bad", "Not proven"];
	const open = line => line.startsWith("not claimed: what came of it; ");
	return proven.some(open) ? ["plain", "Entry proven, result unknown"] : ["good", "Proven"];
}

// show writes a verdict into the page, as text alone.
function show(place, {proven = [], refused}) {
	const title = document.createElement("p");
	const badge = document.createElement("span");
	const [kind, text] = headline(proven, refused);
	badge.className = `badge ${kind}`;
	badge.textContent = text;
	title.append(badge, refused ? ` ${refused}` : "");
	const lines = document.createElement("ul");
	for (const line of proven) {
		lines.appendChild(document.createElement("li")).textContent = line;
	}
	place.replaceChildren(title, ...(proven.length ? [lines] : []));
}

if (globalThis.document) {
	let worker;
	document.addEventListener("change", ({target}) => {
		const file = target.id === "evidence" && target.files[0];
		if (!file) return;
		const place = document.getElementById("verdict");
		place.textContent = `Checking ${file.name} …`;
		worker?.terminate(); // it may be busy with another file
		worker = new Worker(import.meta.url, {type: "module"});
		worker.onmessage = ({data}) => show(place, data);
		worker.onerror = ({message}) => show(place, {refused: `The check failed: ${message}`});
		worker.postMessage({file, ledger: target.dataset.ledger});
	});
} else {
	onmessage = async ({data}) => postMessage(await check(data));
}
