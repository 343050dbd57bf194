// Joins the parts that were measured into one report. It begins with the goals, each compared with its figure in the
// table "Goals" of the documentation.
import { existsSync, readFileSync, writeFileSync } from "node:fs";

/** Runs on one machine differ by up to this share. */
const NOISE = 0.2;

const [folder, documentation, ...names] = process.argv.slice(2);
const parts = names.filter((name) => existsSync(`${folder}/${name}.json`));
const report = Object.fromEntries(parts.map((name) => [name, JSON.parse(readFileSync(`${folder}/${name}.json`, "utf8"))]));

const shown = (number) => String(Number(number.toPrecision(3)));

function ledger(clients) {
  const row = report.ledger?.beside.find((one) => one.clients === clients);
  return row && [row.ratio, `${shown(row.kinfolio.ops_per_s)} against ${shown(row.etcd.ops_per_s)} writes/s`];
}

function imported(peer, part = report.import) {
  const rate = part?.photos_per_s;
  return rate && [part.ratio[peer], `${shown(rate.kinfolio)} against ${shown(rate[peer])} photos/s`];
}

/** The first row of each work is that of large files without delay. */
function transferred(work) {
  const row = report.transfers?.find((one) => one.work === work);
  return row && [row.mb_s / row.peer_mb_s, `${shown(row.mb_s)} against ${shown(row.peer_mb_s)} MB/s`];
}

const tagged = (part) => part && [part.works[1].shown_s, `found after ${shown(part.works[1].found_s)} s`];
const slowest = (engine) => Math.max(...report.search.kinds.map((kind) => kind[engine]?.p95_ms ?? 0));
const idle = (name) => report.idle && [report.idle.connected[name], `etcd ${shown(report.idle.etcd[name])}`];

function reindex() {
  const [small, large] = [report.reindex?.sizes[0], report.reindex?.sizes.at(-1)];
  return small && [large.own_mb / small.own_mb, `${shown(large.own_mb)} against ${shown(small.own_mb)} MB`];
}

/** By the first column in the documentation: the figure, and what stands beside it. */
const FIGURES = {
  "ledger with 256 clients, × etcd": ledger(256),
  "ledger with 1 client, × etcd": ledger(1),
  "import, × sharp": imported("sharp"),
  "import, × vipsthumbnail": imported("vipsthumbnail"),
  "import of camera JPEGs, × vipsthumbnail": report.jpeg && imported("vipsthumbnail", report.jpeg),
  "import of HEIC photos, × vipsthumbnail": report.heic && imported("vipsthumbnail", report.heic),
  "HEIC photos stored and on the timeline, per second": report.heic && [report.heic.timeline_per_s, ""],
  "1 GB to a new device, × Syncthing": transferred("sync"),
  "1 GB into an encrypted folder and read back, × restic": transferred("backup"),
  "search during import, sync and backup, p95 ms": report.household && [report.household.at(-1)["search p95 ms"], ""],
  "one tag on 100,000 photos, s": tagged(report.tagging),
  "one tag on a million photos, s": tagged(report.crowd),
  "longest pause when one of three nodes is killed, ms": report.ledger && [Math.max(...report.ledger.gaps_ms.kinfolio), `etcd ${shown(Math.max(...report.ledger.gaps_ms.etcd))}`],
  "replay of a million edits, records/s": report.search && [report.search.made.records_per_s, `SQLite ${shown(report.search.sqlite.records_per_s)}`],
  "slowest kind of search in a million photos, p95 ms": report.search && [slowest("kinfolio"), `SQLite ${shown(slowest("sqlite"))}`],
  "memory of `reindex`, 100,000 ÷ 10,000 photos": reindex(),
  "window with 100,000 photos until the first thumbnail, s": report.window && [report.window.script_s, ""],
  "one of three idle devices, % of a core": idle("cpu_percent"),
  "one of three idle devices, wake-ups a second": idle("wakeups_per_s"),
  "originals at 1 and 10 Mbit/s, × plain TCP": report.network && [Math.min(...report.network.map((one) => one.ratio)), ""],
  "start of a ZIP of 5 GB, s": report.copies && [report.copies.zip.start_s, ""],
  "more memory for that ZIP, MB": report.copies && [report.copies.zip.more_mb, ""],
  "slowest HEIC photo until it is sharp, ms": report.copies && [report.copies.heic.max_ms, `JPEG ${shown(report.copies.jpeg.max_ms)}`],
  "slowest edit meanwhile, s": report.network && [Math.max(...report.network.map((one) => one.edit_s)), ""],
};

const documented = readFileSync(documentation, "utf8").split("\n").map((line) => line.split("|").map((cell) => cell.trim()));
const number = (cell) => Number(/[\d,.]+/.exec(cell)?.[0].replaceAll(",", ""));

function row([work, figure]) {
  const [, , goal, before] = documented.find((cells) => cells[1] === work) ?? [];
  if (!goal) throw new Error(`${documentation} has no goal for "${work}"`);
  if (!figure) return `| ${work} | not run | | ${goal} | ${before} | |`;
  const [now, beside] = figure;
  // Above 1 if the figure is better than the other one.
  const gain = (other) => (goal.startsWith("≥") ? now / other : other / now);
  const change = gain(number(before));
  const verdict = change < 1 - NOISE ? "**WORSE**" : change > 1 + NOISE ? "better" : Number.isNaN(change) ? "" : "same";
  const met = Number.isNaN(number(goal)) ? "" : gain(number(goal)) >= 1 ? ": met" : ": missed";
  return `| ${work} | ${shown(now)} | ${beside} | ${goal}${met} | ${before} | ${verdict} |`;
}

const goals = `# Goals

"same" is within ${NOISE * 100} % of the documented figure. That holds only for its machine and for the default sizes.

| work | now | beside | goal | documented | |
|---|---|---|---|---|---|
${Object.entries(FIGURES).map(row).join("\n")}
`;
writeFileSync(`${folder}/report.md`, [goals, ...parts.map((name) => readFileSync(`${folder}/${name}.md`, "utf8"))].join("\n"));
writeFileSync(`${folder}/report.json`, `${JSON.stringify(report, null, 2)}\n`);
console.log(goals);
