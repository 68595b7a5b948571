"use strict";

// copy puts a command on the clipboard. A page that a CI server delivers without TLS lacks navigator.clipboard.
async function copy(button) {
	const code = button.nextElementSibling;
	getSelection().selectAllChildren(code);
	try {
		await navigator.clipboard.writeText(code.textContent);
		button.textContent = "Copied";
	} catch {
		button.textContent = document.execCommand("copy") ? "Copied" : "Press Ctrl+C";
	}
	setTimeout(() => button.textContent = "Copy", 2000);
}

for (const command of document.querySelectorAll(".command")) {
	const button = document.createElement("button");
	button.textContent = "Copy";
	button.addEventListener("click", () => copy(button));
	command.prepend(button);
}

const form = document.querySelector(".filter");
const counts = document.querySelectorAll("[data-filter]");
const findings = [...document.querySelectorAll("#findings [data-outcome]")];
const items = [...document.querySelectorAll("#list [data-outcome]")];

// textOf returns what the search finds in an item: its id, its text, and the summary above it.
const texts = new Map();
function textOf(item) {
	if (!texts.has(item)) {
		const summary = item.parentElement.closest("details")?.querySelector(".title");
		texts.set(item, [item.id, item.textContent, summary?.textContent].join(" ").toLowerCase());
	}
	return texts.get(item);
}

// filter applies the outcome to the whole page. The search only applies to the list, so that nothing moves above its field.
function filter() {
	const outcome = form.outcome.value;
	const words = form.text.value.toLowerCase().split(" ").filter(Boolean);
	const isFiltered = outcome !== "" || words.length > 0;
	const hasOutcome = item => !outcome || item.dataset.outcome === outcome;

	for (const finding of findings) finding.hidden = !hasOutcome(finding);
	for (const item of items) item.hidden = !hasOutcome(item) || !words.every(word => textOf(item).includes(word));
	for (const group of document.querySelectorAll(".group")) group.hidden = !group.querySelector("[data-outcome]:not([hidden])");
	for (const group of document.querySelectorAll("#list > details")) group.open = isFiltered || group.matches(":only-of-type");
	for (const count of counts) count.ariaCurrent = String(count.dataset.filter === outcome);

	form.querySelector("output").value = isFiltered ? `${items.filter(item => !item.hidden).length} of ${items.length}` : "";
}

// chooseCount filters by an outcome, or ends that filter. The link leads to the list only if no finding has the outcome.
function chooseCount(event) {
	const outcome = event.currentTarget.dataset.filter;
	form.outcome.value = form.outcome.value === outcome ? "" : outcome;
	filter();
	if (!form.outcome.value || findings.some(finding => !finding.hidden)) event.preventDefault();
}

// reveal unfolds the element that a link names.
function reveal(hash) {
	const target = document.getElementById(decodeURIComponent(hash.slice(1)));
	if (!target) return;

	if (form && target.closest("[hidden]")) {
		form.reset();
		filter();
	}
	for (let element = target; element; element = element.parentElement) {
		if (element.tagName === "DETAILS") element.open = true;
	}
	target.scrollIntoView();
}

if (form) {
	form.hidden = false;
	form.addEventListener("input", filter);
	form.addEventListener("submit", event => event.preventDefault());
	for (const count of counts) count.addEventListener("click", chooseCount);
}
addEventListener("hashchange", () => reveal(location.hash));
reveal(location.hash);
