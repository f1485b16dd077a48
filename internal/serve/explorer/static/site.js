// What needs script: the list that follows the log, the charts, trees that fold, downloads that
// report their failure, complete prints, a slider that moves the page while it is held, and
// Ctrl+Enter in the console.
"use strict";

// prefix is the path under which a proxy serves the gateway.
const prefix = document.body.dataset.prefix;

const byId = (id) => document.getElementById(id);
const parse = (html) => new DOMParser().parseFromString(html, "text/html");
const slider = document.querySelector(".slide [type=range]");

const typed = new Map(); // what the reader has entered and not sent yet, by the field's name
let wanted; // the address that the page moves to next
let moving = false;
let position = Number(slider?.value); // of the slider, before its next move

// fetchPage returns the document at an address, which may be an error page.
async function fetchPage(address) {
	const answer = await fetch(address, {headers: {Accept: "text/html"}});
	if (answer.status === 401) location.assign(address); // the sign-in page leads back to it
	const page = parse(await answer.text());
	if (!page.getElementById("when")) throw new Error(`status ${answer.status}`);
	return {page, ok: answer.ok, url: answer.url};
}

// swap replaces parts of this page by those of another. It keeps the focus and the reader's input.
function swap(page, ids) {
	const focus = document.activeElement.id;
	for (const id of ids) byId(id).replaceWith(page.getElementById(id));
	for (const field of document.querySelectorAll(":is(#main, #find) [name]:not([type=hidden])")) {
		if (typed.has(field.name)) field.value = typed.get(field.name);
	}
	byId(focus)?.focus({preventScroll: true});
	// A slider that is held must keep its scale, or the same pixel would mean another entry.
	if (!wanted && !slider.matches(":active")) {
		const next = page.querySelector(".slide [type=range]");
		slider.max = slider.form.elements.newest.value = next.max;
		position = Number(slider.value = next.value);
	}
	prepare();
}

// move shows the page at the point in time that a form names. Of the requests that arrive while one
// is running, only the last is sent. What the reader has entered in the page's own form is sent too,
// so that the rows belong to the query or the filters that are shown above them.
async function move(form, earlier) {
	const params = new URLSearchParams(new FormData(form));
	for (const {name} of document.querySelectorAll("#main form [name]")) {
		if (typed.has(name)) params.set(name, typed.get(name));
	}
	if (earlier) params.set("earlier", "1");
	wanted = `${form.action}?${params}`;
	if (moving) return;
	for (moving = true; wanted;) {
		const address = wanted;
		wanted = undefined;
		try {
			const {page, url} = await fetchPage(address);
			swap(page, ["top", "when", "exact", "nav", "main"]);
			document.title = page.title;
			history.replaceState(null, "", url);
		} catch (problem) {
			fail(address, problem);
		}
	}
	moving = false;
}

// fail replaces the figures, which belong to another point in time than the one that was chosen.
function fail(address, problem) {
	const make = (tag, properties) => Object.assign(document.createElement(tag), properties);
	const warning = make("p", {className: "warning", role: "alert"});
	warning.append(`The page could not be loaded (${problem.message}). `,
		make("a", {href: address, textContent: "Try again"}));
	byId("when").replaceChildren(make("strong", {textContent: "Not loaded"}));
	byId("main").replaceChildren(make("h1", {textContent: "No answer"}), warning);
	delete byId("main").dataset.print;
}

// refresh waits for the next entry, or ten seconds, and then reloads the content.
async function refresh(live) {
	try {
		const next = Number(live.dataset.newest) + 1;
		const answer = await fetch(`${prefix}/v1/entries?from=${next}&limit=1&follow=1`,
			{signal: AbortSignal.timeout(10_000)});
		await answer.text();
		if (!answer.ok && answer.status !== 401) throw new Error(answer.statusText);
	} catch (problem) {
		if (problem.name !== "TimeoutError") throw problem;
	}
	const {page, ok} = await fetchPage(location.href);
	if (!ok) throw new Error("no page");
	if (live.isConnected && !moving && byId("follow").ariaPressed === "true") {
		swap(page, ["when", "main"]);
	}
}

// follow keeps a live page up to date, except while the reader is using it.
async function follow() {
	for (let failed = 0; ;) {
		const live = byId("live"), button = byId("follow");
		const busy = live?.matches(":hover") || document.querySelector("#main :focus:not(#follow)");
		if (live && !document.hidden && !busy && button.ariaPressed === "true") {
			failed = await refresh(live).then(() => 0, () => failed + 1);
			button.classList.toggle("lost", failed > 0);
		}
		await new Promise((wake) => setTimeout(wake, 500 * 2 ** Math.min(failed, 6)));
	}
}

// time returns a piece of a time as the pages write it, "2026-03-31 17:00:59".
function time(seconds, from, to) {
	return new Date(seconds * 1e3).toISOString().replace("T", " ").slice(from, to);
}

// days names the marks of an axis: with the day if there is a mark for each, else with the time.
function days(chart, marks, axis, space, step) {
	const [from, to] = step >= 86400 ? [0, 10] : step >= 60 ? [5, 16] : [11, step < 1 ? 23 : 19];
	return marks.map((seconds) => time(seconds, from, to));
}

const charts = new Map(); // by the element that they are in

const digits = new Intl.NumberFormat("en-US", {maximumFractionDigits: 8});
const rough = new Intl.NumberFormat("en-US", {notation: "compact", maximumSignificantDigits: 4});

// balanceChart returns the options and the data of a balance by commit time.
function balanceChart(points, unit, axis, ink) {
	return [{
		tzDate: (seconds) => uPlot.tzDate(new Date(seconds * 1e3), "Etc/UTC"),
		axes: [{...axis, values: days, space: 110}, axis],
		series: [{label: "UTC", value: (_, seconds) => seconds ? time(seconds, 0, 19) : ""}, {
			label: unit, stroke: ink("--accent"), fill: ink("--soft"), width: 2,
			value: (_, balance) => balance == null ? "" : digits.format(balance),
			paths: uPlot.paths.stepped({align: 1}), points: {show: false},
		}],
	}, points];
}

// periodChart returns the options and the data of a report by period. Its legend has the exact
// amounts of the period under the pointer, or of the last one.
function periodChart({labels, series}, unit, axis, ink) {
	const colours = series.length > 1 ? ["--credit", "--debit", "--accent"] : ["--accent"];
	const last = labels.length - 1;
	return [{
		scales: {
			x: {time: false, range: [-0.5, last + 0.5]},
			y: {range: (_, low, high) => uPlot.rangeNum(Math.min(low, 0), Math.max(high, 0), 0.1, true)},
		},
		cursor: {drag: {x: false}, y: false},
		axes: [{
			...axis, space: 80, grid: {show: false}, incrs: [1, 2, 3, 4, 6, 12, 24],
			values: (_, marks) => marks.map((i) => labels[i] ?? ""),
		}, axis],
		series: [{label: "Period", value: (_, i) => labels[i ?? last]}, ...series.map((s, n) => ({
			label: s.label, stroke: ink(colours[n]), width: s.bars ? 0 : 2,
			value: (_chart, _value, _series, i) => `${s.texts[i ?? last]} ${unit}`,
			fill: s.bars ? ink(colours[n]) : series.length > 1 ? undefined : ink("--soft"),
			points: {show: !s.bars && last < 13, fill: ink(colours[n])},
			paths: s.bars ? uPlot.paths.bars({size: [0.4, 40], align: n ? 1 : -1}) : undefined,
		}))],
	}, [labels.map((_, i) => i), ...series.map((s) => s.values)]];
}

// draw draws the charts that are new in a part of the page, and forgets those that are gone.
async function draw(part) {
	for (const [place, chart] of charts) {
		if (!place.isConnected) chart.destroy(), charts.delete(place);
	}
	for (const place of part.querySelectorAll("[data-chart]")) {
		const points = await fetch(place.dataset.chart).then((answer) => answer.json())
			.catch(() => ({title: "the gateway has not answered"}));
		if (!place.isConnected) continue;
		if (points.title || points.labels?.length === 0) {
			place.textContent = `No chart: ${points.title ?? "there are no entries in these dates"}.`;
			place.className = "hint";
			continue;
		}
		const ink = (name) => () => getComputedStyle(place).getPropertyValue(name);
		const axis = {
			font: "12px system-ui, sans-serif", stroke: ink("--dim"), grid: {stroke: ink("--line"), width: 1},
			ticks: {show: false}, values: (_, marks) => marks.map(rough.format), size: 56,
		};
		const size = () => ({width: place.clientWidth, height: 220});
		const [options, data] = (points.labels ? periodChart : balanceChart)(
			points, place.dataset.unit, axis, ink);
		options.axes[0].size = 28;
		const chart = new uPlot({...size(), padding: [12, 36, 0, 0], ...options}, data, place);
		charts.set(place, chart);
		new ResizeObserver(() => chart.setSize(size())).observe(place);
	}
}

const folded = new Set(); // accounts whose subaccounts are hidden; it outlasts a move of the slider

// fold hides the rows below folded accounts.
function fold() {
	for (const body of document.querySelectorAll(".tree tbody")) {
		let below = Infinity;
		for (const row of body.rows) {
			if (row.matches(".continued")) {
				row.hidden = row.previousElementSibling.hidden;
				continue;
			}
			const depth = Number(row.dataset.depth), button = row.querySelector("button");
			row.hidden = depth > below;
			if (!row.hidden) below = button && folded.has(button.value) ? depth : Infinity;
			if (button) button.ariaExpanded = String(!folded.has(button.value));
		}
	}
}

// toggle folds or unfolds the account of a button, or all accounts.
function toggle(button) {
	if (button.dataset.fold === "none") folded.clear();
	else if (button.dataset.fold === "all") {
		for (const {value} of document.querySelectorAll(".fold")) folded.add(value);
	} else if (!folded.delete(button.value)) folded.add(button.value);
	fold();
}

// checkRows fails unless a receipt has the rows of the page, which are at an address. A limited
// reader's receipt is read at the newest entry, and not at the page's.
async function checkRows(address, receipt) {
	const proven = new URL(address, location);
	proven.searchParams.set("at", JSON.parse(await receipt.text()).position.index);
	const rows = async (url) => {
		const answer = await fetch(url);
		if (!answer.ok) throw new Error(`status ${answer.status}`);
		return answer.text();
	};
	if (proven.search !== new URL(address, location).search && await rows(address) !== await rows(proven)) {
		throw new Error("the rows have changed since this page was loaded. Reload it, and try again.");
	}
}

// save fetches a file, and saves it only if it is complete. It tells the reader the outcome beside
// the control that was used. If name is empty, the response names the file.
async function save(control, name, address, options) {
	const status = control.parentElement.querySelector("[role=status]");
	status.textContent = "Preparing the file …";
	try {
		const answer = await fetch(address, options);
		if (answer.status === 401) throw new Error("you are signed out. Reload the page to sign in.");
		if (!answer.ok) {
			const {title, hint} = await answer.json().catch(() => ({title: `status ${answer.status}`}));
			throw new Error(hint ? `${title} (${hint})` : title);
		}
		const file = await answer.blob().catch(() => {
			throw new Error("the transfer ended before the file was complete");
		});
		if (control.dataset.rows) await checkRows(control.dataset.rows, file);
		const link = document.createElement("a");
		link.href = URL.createObjectURL(file);
		link.download = name || answer.headers.get("Content-Disposition").split('"')[1];
		link.click();
		setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
		status.textContent = `Saved ${link.download}.` +
			(name.includes("receipt") ? " Check it on the Verify page, or with juno verify." : "");
	} catch (problem) {
		status.textContent = `Nothing was saved: ${problem.message}`;
	}
}

// prepare completes content that has just arrived.
function prepare() {
	if (matchMedia("(max-width: 40rem)").matches) { // the form would fill the screen
		document.querySelector(".filters:not([data-needed])")?.removeAttribute("open");
	}
	fold();
	draw(byId("main"));
}

// The screen may have only a part of the rows, so the browser prints the page's print view instead.
// The request must be synchronous, because the browser lays out the paper when the handler returns.
addEventListener("beforeprint", () => {
	const shown = byId("main"), request = new XMLHttpRequest();
	if (!shown.dataset.print) return;
	request.open("GET", shown.dataset.print, false);
	request.send();
	if (request.status !== 200) return; // the print then says that it may be incomplete
	shown.replaceWith(parse(request.responseText).getElementById("main"));
	fold();
	addEventListener("afterprint", () => byId("main").replaceWith(shown), {once: true});
});

matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
	for (const chart of charts.values()) chart.redraw(false);
});

// The page follows the slider while it moves, and ends where the slider does.
document.addEventListener("input", ({target}) => {
	if (target === slider) {
		move(slider.form, slider.value < position);
		position = Number(slider.value);
	} else if (target.closest("#main, #find")) typed.set(target.name, target.value);
});
document.addEventListener("submit", (event) => {
	if (!event.target.matches(".exact")) return;
	event.preventDefault();
	move(event.target);
});
document.addEventListener("click", (event) => {
	const link = event.target.closest("a[download], a.print");
	if (link) {
		event.preventDefault();
		return link.matches(".print") ? print() : save(link, link.download, link.href);
	}
	const button = event.target.closest("button");
	if (!button) return;
	if (button.id === "follow") button.ariaPressed = String(button.ariaPressed !== "true");
	if (button.dataset.receipt) {
		save(button, button.dataset.receipt, `${prefix}/v1/query/receipt`,
			{method: "POST", headers: {"Content-Type": "application/json"}, body: button.value});
	}
	if (button.matches(".fold, [data-fold]")) toggle(button);
});
document.addEventListener("keydown", (event) => {
	if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && event.target.form) {
		event.target.form.requestSubmit();
	}
});
prepare();
follow();
