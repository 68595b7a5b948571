"use strict";
const form = document.querySelector(".filter");
const requirements = [...document.querySelectorAll(".requirement")].map(element => ({
	element, area: element.closest("[data-area]").dataset.area, level: element.dataset.level,
	checks: [...element.querySelectorAll("[data-verdict]")],
}));
// textOf reads the text of a requirement when somebody searches for the first time.
const textOf = r => r.text ??= [r.element.textContent, ...r.checks.map(check => check.id)].join(" ").toLowerCase();
const failures = ["fail", "undeclared", "untestable", "inconclusive", "harness-error"];
const fits = (check, verdict) => !verdict || check.dataset.verdict === verdict || verdict === "failures" && failures.includes(check.dataset.verdict);
function filter() {
	const text = form.text.value.trim().toLowerCase(), verdict = form.verdict.value;
	let shown = 0;
	for (const r of requirements) {
		const visible = (!text || textOf(r).includes(text)) && (!form.area.value || r.area === form.area.value) && (!form.level.value || r.level === form.level.value);
		let checks = 0;
		for (const check of r.checks) {
			check.hidden = !fits(check, verdict);
			checks += !check.hidden;
		}
		r.element.hidden = !visible || !checks;
		shown += r.element.hidden ? 0 : checks;
	}
	for (const section of document.querySelectorAll("section[data-area]")) section.hidden = !section.querySelector(".requirement:not([hidden])");
	const isFiltered = text || verdict || form.area.value || form.level.value;
	form.querySelector("output").value = isFiltered ? shown + (shown === 1 ? " check" : " checks") : "";
}
// open shows the check or requirement that the address names.
function open() {
	const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
	if (!target) return;
	if (target.closest("[hidden]")) {
		form.reset();
		filter();
	}
	for (let e = target; e; e = e.parentElement) if (e.tagName === "DETAILS") e.open = true;
	target.scrollIntoView();
}
form.hidden = false;
form.addEventListener("input", filter);
form.addEventListener("submit", event => event.preventDefault());
addEventListener("hashchange", open);
filter();
open();
