// What needs script: the list that follows the log, the charts, trees that fold, query receipts, a
// slider that moves the page while it is held, Ctrl+Enter in the console.
"use strict";

// prefix is the path under which a proxy serves the gateway.
const prefix = document.body.dataset.prefix;

// follow waits for the next entry, or ten seconds, then asks the page for what may have changed.
async function follow() {
	let failed = 0;
	for (;;) {
		const live = document.getElementById("live");
		const button = document.getElementById("follow");
		const busy = live && (live.matches(":hover") || live.contains(document.activeElement));
		if (live && !document.hidden && !busy && button.ariaPressed === "true") {
			const next = Number(live.dataset.newest) + 1;
			try {
				const answer = await fetch(`${prefix}/v1/entries?from=${next}&limit=1&follow=1`,
					{signal: AbortSignal.timeout(10_000)});
				if (!answer.ok) throw new Error(answer.statusText);
				await answer.text();
				failed = 0;
			} catch (problem) {
				failed = problem.name === "TimeoutError" ? 0 : failed + 1;
			}
			button.classList.toggle("lost", failed > 0);
			if (!failed) htmx.trigger("#live", "entry");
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
		const answer = await fetch(place.dataset.chart);
		const points = await answer.json();
		if (!place.isConnected) continue;
		if (!answer.ok || points.labels?.length === 0) {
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
			const depth = Number(row.dataset.depth), button = row.querySelector("button");
			row.hidden = depth > below;
			if (!row.hidden) below = button && folded.has(button.value) ? depth : Infinity;
			if (button) button.ariaExpanded = String(!folded.has(button.value));
		}
	}
}

// saveReceipt asks for the query receipt that a button describes, and saves it as a file.
async function saveReceipt(button) {
	const status = button.parentElement.querySelector("[role=status]");
	status.textContent = "Collecting the signatures …";
	try {
		const answer = await fetch(`${prefix}/v1/query/receipt`,
			{method: "POST", headers: {"Content-Type": "application/json"}, body: button.value});
		if (!answer.ok) {
			const {title, hint} = await answer.json();
			throw new Error(hint ? `${title} (${hint})` : title);
		}
		const link = document.createElement("a");
		link.href = URL.createObjectURL(await answer.blob());
		link.download = button.dataset.receipt;
		link.click();
		setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
		status.textContent = `Saved ${link.download}. Check it on the Verify page, or with juno verify.`;
	} catch (problem) {
		status.textContent = `No receipt: ${problem.message}`;
	}
}

matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
	for (const chart of charts.values()) chart.redraw(false);
});

// The page follows the slider while it moves, and ends where the slider does.
let moving = 0;
document.addEventListener("input", (event) => {
	if (event.target.type !== "range" || moving) return;
	moving = setTimeout(() => {
		moving = 0;
		htmx.trigger(event.target.form, "moved");
	}, 100);
});
document.addEventListener("click", (event) => {
	const button = event.target.closest("button");
	if (!button) return;
	if (button.id === "follow") button.ariaPressed = String(button.ariaPressed !== "true");
	if (button.dataset.receipt) saveReceipt(button);
	if (button.matches(".fold") && !folded.delete(button.value)) folded.add(button.value);
	if (button.dataset.fold === "none") folded.clear();
	if (button.dataset.fold === "all") {
		for (const {value} of document.querySelectorAll(".fold")) folded.add(value);
	}
	if (button.matches(".fold, [data-fold]")) fold();
});
document.addEventListener("keydown", (event) => {
	if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && event.target.form) {
		event.target.form.requestSubmit();
	}
});
document.addEventListener("htmx:load", (event) => {
	if (matchMedia("(max-width: 40rem)").matches) { // the form would fill the screen
		event.target.querySelector(".filters:not([data-needed])")?.removeAttribute("open");
	}
	fold();
	draw(event.target);
});
follow();
