// The UI over a library of a million records, in Chromium with its trace: whether every photo is reached by the
// scrubber, the longest task while flinging (also through a month of tens of thousands), how soon a jump shows
// placeholders, and how many nodes and how much memory that takes. Numbers are told and not judged.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Page, served } from "./bench-browser.mjs";

const SEED = 2024;
const CROWDED = "2016-07";
const SIZE = { width: 1280, height: 800, deviceScaleFactor: 2, mobile: false };
const GOALS = { task_ms: 50, jump_ms: 150, heap_bytes: 150e6 };
const TIMELINE = "[data-testid=timeline]";

const { values: told } = parseArgs({
  options: Object.fromEntries(
    ["kinfolio", "bench", "work", "report", "records", "crowd", "jumps"].map((name) => [name, { type: "string" }]),
  ),
});
const [records, crowd, jumps] = [told.records, told.crowd, told.jumps].map(Number);

function library() {
  const folder = join(resolve(told.work), `library-${records}-${crowd}`);
  if (existsSync(folder)) return join(folder, "library");
  const making = `${folder}.making`;
  rmSync(making, { recursive: true, force: true });
  mkdirSync(making, { recursive: true });
  console.log(`making ${records} records`);
  const env = { ...process.env, XDG_STATE_HOME: join(making, "state") };
  execFileSync(told.bench, ["make", making, records, SEED, crowd].map(String), { env, stdio: "inherit" });
  renameSync(making, folder);
  return join(folder, "library");
}

const SCRUBBER = `(() => { const box = document.querySelector('[data-testid=scrubber]').getBoundingClientRect();
  return { x: box.x + box.width / 2, top: box.top + 14, height: box.height - 28 } })()`;
const SETTLED = `[...document.querySelectorAll('${TIMELINE} section')].length > 0
  && document.querySelectorAll('${TIMELINE} .unloaded').length === 0`;

/** Jumps by a press on the scrubber; answers how soon placeholders or photos of there were on the screen. */
async function jump(page, at) {
  const { x, top, height } = await page.eval(SCRUBBER);
  await page.eval(`window.jumped = new Promise((done) => {
    addEventListener('pointerdown', () => {
      const began = performance.now();
      const before = document.querySelector('${TIMELINE} section')?.style.cssText + document.querySelector('${TIMELINE}').scrollTop;
      const look = () => {
        const section = document.querySelector('${TIMELINE} section');
        const moved = section && section.style.cssText + document.querySelector('${TIMELINE}').scrollTop !== before;
        const drawn = document.querySelector('${TIMELINE} .unloaded, ${TIMELINE} [data-photo-id]');
        if (moved && drawn) requestAnimationFrame(() => done(performance.now() - began));
        else if (performance.now() - began > 5000) done(null);
        else requestAnimationFrame(look);
      };
      requestAnimationFrame(look);
    }, { once: true, capture: true });
  }); 0`);
  // Its ends reach into the margins.
  const y = top + at * height + (at === 0 ? -10 : at === 1 ? 10 : 0);
  const mouse = { x, y, button: "left", clickCount: 1 };
  await page.call("Input.dispatchMouseEvent", { type: "mousePressed", ...mouse });
  await page.call("Input.dispatchMouseEvent", { type: "mouseReleased", ...mouse });
  return page.eval("window.jumped");
}

const page = await Page.signedIn(await served(told.kinfolio, library()), SIZE);
await page.until("the timeline", SETTLED);
const { months, total } = await page.eval("fetch('/api/v1/timeline').then((answer) => answer.json())");

// The newest and the oldest photo, and where each stretch of the scrubber leads.
const ends = {};
for (const [end, at, which] of [["newest", 0, 0], ["oldest", 1, -1]]) {
  await jump(page, at);
  await page.until("photos", SETTLED);
  const { month, count } = months.at(which);
  const from = end === "newest" ? 0 : Math.max(0, count - 100);
  const { rows } = await page.eval(`fetch('/api/v1/timeline/${month}?from=${from}&limit=100').then((answer) => answer.json())`);
  // One tile stands for all photos of a burst.
  const photo = end === "newest" ? rows.at(0) : rows.at(-1);
  const tile = rows.filter(({ id, burst }) => id === photo.id || (burst && burst === photo.burst));
  const selector = tile.map(({ id }) => `[data-photo-id="${id}"]`).join();
  const there = `document.querySelector('${selector}') !== null`;
  ends[end] = await page.until(end, there).catch(() => false);
}
const times = [];
for (let i = 0; i < jumps; i += 1) times.push(await jump(page, ((i * 0.618_034) % 1)));
const sorted = times.filter((time) => time !== null).sort((a, b) => a - b);
const of = (share) => sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))];

console.log("flinging");
await jump(page, 0.3);
const flung = await page.tasks(() => page.fling(40_000, 6));
console.log(`flinging through ${CROWDED}`);
let before = 0;
for (const { month, count } of months) {
  if (month === CROWDED) break;
  before += count;
}
const crowded = await page.tasks(async () => {
  await jump(page, (before + 10) / total);
  await page.fling(40_000, 10);
});
await page.until("photos", SETTLED);
const { heap, nodes } = await page.memory();

const report = {
  records: total,
  crowded: { month: CROWDED, photos: months.find(({ month }) => month === CROWDED)?.count ?? 0 },
  cores: cpus().length,
  cpu: cpus()[0].model,
  device_pixel_ratio: SIZE.deviceScaleFactor,
  reached: ends,
  jump_ms: { p50: of(0.5), p95: of(0.95), max: sorted.at(-1), lost: times.length - sorted.length },
  longest_task_ms: { flinging: flung, crowded },
  heap_bytes: heap,
  nodes,
};
const ms = (time) => `${time.toFixed(0)} ms`;
const task = ({ core, clock }) => `${ms(core)} (${ms(clock)})`;
const row = (what, got, goal, met) => `| ${what} | ${got} | ${goal} | ${met ? "met" : "missed"} |`;
const markdown = `# The UI

${total} records, ${report.crowded.photos} of them in ${CROWDED}, in Chromium at device pixel ratio ${SIZE.deviceScaleFactor}, on ${report.cores} cores (${report.cpu}).

| | got | goal | |
|---|---|---|---|
${[
  row("the newest and the oldest photo by the scrubber", `${ends.newest ? "yes" : "no"}, ${ends.oldest ? "yes" : "no"}`, "both", ends.newest && ends.oldest),
  row("jump to first placeholders, p50 · p95 · max", [of(0.5), of(0.95), sorted.at(-1)].map(ms).join(" · "), `< ${GOALS.jump_ms} ms`, sorted.at(-1) < GOALS.jump_ms),
  row("longest task while flinging, on a core (by the clock)", task(flung), `< ${GOALS.task_ms} ms`, flung.core < GOALS.task_ms),
  row("the same in the crowded month", task(crowded), `< ${GOALS.task_ms} ms`, crowded.core < GOALS.task_ms),
  row("JS heap", `${(heap / 1e6).toFixed(0)} MB`, "< 150 MB", heap < GOALS.heap_bytes),
  row("DOM nodes", nodes, "bounded", nodes < 5_000),
].join("\n")}
`;
writeFileSync(join(told.report, "ui.json"), `${JSON.stringify(report, null, 2)}\n`);
writeFileSync(join(told.report, "ui.md"), markdown);
console.log(markdown);
process.exit(0);
