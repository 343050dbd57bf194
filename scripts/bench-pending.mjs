// The same import on a PC that has a majority by itself, and on one of two whose other PC is off. Then that PC is
// switched on. The pictures are tiny, so that the records are most of the work.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs, promisify } from "node:util";

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "report", "records"].map((name) => [name, { type: "string" }])),
});
const records = Number(told.records);
const work = mkdtempSync(join(tmpdir(), "kinfolio-pending-"));
const children = [];
/** Each PC keeps its port, so that the other one finds it. */
const addresses = {};
process.on("exit", () => {
  for (const child of children) child.kill("SIGKILL");
  rmSync(work, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
const env = { ...process.env, XDG_STATE_HOME: join(work, "state"), KINFOLIO_MODELS: undefined };

const u16 = (number) => [(number >> 8) & 255, number & 255];
const u32 = (number) => [...u16(number >> 16), ...u16(number)];
const segment = (kind, bytes) => [255, kind, ...u16(bytes.length + 2), ...bytes];

/** A grey JPEG of 8 by 8 pixels, with about as much EXIF text as a camera writes. */
function picture(n) {
  const taken = new Date(Date.UTC(2005, 0) + n * 2_999_000).toISOString().slice(0, 19);
  const date = taken.replaceAll("-", ":").replace("T", " ");
  const filler = [0x131, 0x13b, 0x8298].map((tag) => [tag, `${n} `.padEnd(250, "x")]);
  const fields = [[0x10f, "Acme"], [0x110, `Model${n % 7}`], [0x132, date], ...filler].sort(([a], [b]) => a - b);
  const [table, texts] = [[], []];
  for (const [tag, text] of fields) {
    table.push(...u16(tag), 0, 2, ...u32(text.length + 1), ...u32(14 + 12 * fields.length + texts.length));
    texts.push(...Buffer.from(text), 0);
  }
  return Buffer.from([
    ...[255, 0xd8],
    ...segment(0xe1, [...Buffer.from("Exif\0\0MM\0*"), ...u32(8), ...u16(fields.length), ...table, ...u32(0), ...texts]),
    ...segment(0xdb, [0, ...Array(64).fill(8)]),
    ...segment(0xc0, [8, 0, 8, 0, 8, 1, 1, 0x11, 0]),
    ...[0, 0x10].flatMap((kind) => segment(0xc4, [kind, 1, ...Array(16).fill(0)])),
    ...segment(0xda, [1, 1, 0, 0, 63, 0]),
    ...[0x3f, 255, 0xd9],
  ]);
}

const run = async (pc, ...words) =>
  (await promisify(execFile)(told.kinfolio, ["--data", join(work, pc), ...words], { env })).stdout.trim();

async function get(pc, path) {
  const asking = request({ socketPath: join(work, pc, "api.sock"), path: `/api/v1/${path}` }).end();
  const [answer] = await once(asking, "response");
  if (answer.statusCode !== 200) throw new Error(`${path} answered ${answer.statusCode}`);
  return json(answer);
}

const search = (pc, query) => get(pc, `search?limit=100&q=${encodeURIComponent(query)}`);
const finds = (pc, query, count) => until(async () => (await search(pc, query)).total === count);
const quantile = (numbers, share) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length * share)];

async function until(holds) {
  while (!(await holds())) await sleep(250);
}

async function seconds(action) {
  const began = performance.now();
  await action();
  return (performance.now() - began) / 1000;
}

/** Starts a PC. Stopping it returns the most memory that it has used, in MB and without pages of files. */
async function start(pc) {
  const words = ["--data", join(work, pc), "serve", "--api", "127.0.0.1:0", "--peer", addresses[pc] ?? "127.0.0.1:0"];
  const child = spawn(told.kinfolio, words, { env, stdio: ["ignore", "pipe", "ignore"] });
  children.push(child);
  let most = 0;
  const looking = setInterval(() => {
    most = Math.max(most, Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))[1]));
  }, 50);
  addresses[pc] = /peer=(\S+)/.exec(await once(child.stdout, "data"))[1];
  return async () => {
    clearInterval(looking);
    child.kill();
    await once(child, "exit");
    return most * 1024e-6;
  };
}

async function p95(ask) {
  const times = [];
  for (let n = 0; n < 600; n++) times.push(await seconds(() => ask(n)));
  return quantile(times, 0.95) * 1000;
}

async function measure(pc) {
  let stop = await start(pc);
  const importing = await seconds(async () => {
    await run(pc, "import", join(work, "photos"));
    await finds(pc, "", records);
  });
  const memory = await stop();
  const openings = [];
  for (let n = 0; n < 9; n++) {
    openings.push(await seconds(async () => ((stop = await start(pc)), search(pc, ""))));
    await stop();
  }
  stop = await start(pc);
  // Each start counts the originals and looks for work in the background.
  await sleep(30_000);
  const queries = (n) => ["", `taken:${2005 + (n % 19)}`, `camera:model${n % 7}`, `img_${n}`][n % 4];
  const { months } = await get(pc, "timeline");
  const figures = {
    "import, records/s": records / importing,
    "memory during the import, MB": memory,
    "start until the first search is answered, ms": quantile(openings, 0.5) * 1000,
    "search, p95 ms": await p95((n) => search(pc, queries(n))),
    "a month of the timeline, p95 ms": await p95((n) => get(pc, `timeline/${months[n % months.length].month}`)),
    "a tag on a seventh of the photos, s": await seconds(() => run(pc, "edit", "camera:model0", "--add-tag", "x", "--yes")),
    "its undo, s": await seconds(() => run(pc, "undo", "--yes")),
  };
  await stop();
  return figures;
}

for (let n = 0; n < records; n++) {
  const folder = join(work, "photos", String(Math.floor(n / 1000)));
  if (n % 1000 === 0) mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `IMG_${n}.jpg`), picture(n));
}
for (const pc of ["alone", "first"]) await run(pc, "init", "--name", "Bench", "--device", pc);
const stopFirst = await start("first");
await run("second", "join", await run("first", "invite"), "--device", "second");
const stopSecond = await start("second");
await until(async () => (await get("first", "ledger")).members.every((one) => one.role === "voter"));
await run("first", "household", "--placement", "second=on-demand", "--yes");
await Promise.all([stopFirst(), stopSecond()]);

const decided = await measure("alone");
const pending = await measure("first");
const log_mb = statSync(join(work, "first/ledger/pending.log")).size / 1e6;
const stops = [await start("first"), await start("second")];
const deciding_s = await seconds(() => until(async () => (await get("first", "ledger")).pending === 0));
const showing_s = await seconds(() => Promise.all([finds("first", "is:pending", 0), finds("second", "", records)]));
const catch_up = { log_mb, deciding_s, showing_s, memory_mb: await Promise.all(stops.map((stop) => stop())) };

const shown = (number) => Number(number.toPrecision(3));
const row = (name) => `| ${[name, ...[decided[name], pending[name], pending[name] / decided[name]].map(shown)].join(" | ")} |`;
const markdown = `# ${records} records without a majority

| | with a majority | without | ratio |
|---|---|---|---|
${Object.keys(decided).map(row).join("\n")}

When the other PC was switched on, the ${shown(log_mb)} MB of pending edits were decided in ${shown(deciding_s)} s. Both PCs \
found them as decided ${shown(showing_s)} s later, and used at most ${catch_up.memory_mb.map(shown).join(" and ")} MB.
`;
mkdirSync(told.report, { recursive: true });
writeFileSync(join(told.report, "pending.json"), `${JSON.stringify({ records, decided, pending, catch_up }, null, 2)}\n`);
writeFileSync(join(told.report, "pending.md"), markdown);
console.log(markdown);
