// A library whose photos are all from one month: its pages, and one tag on all of them, which is then undone.
// Meanwhile a second client browses, searches and reads the progress. Results are checked, times are not.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";

const SEED = 2024;
const MONTH = "2016-07";
const PAGE = 500;
const PAUSE_MS = 250;

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "bench", "report", "records", "name"].map((name) => [name, { type: "string" }])),
});
const work = mkdtempSync(join(tmpdir(), "kinfolio-crowd-"));
const library = join(work, "library");
const env = { ...process.env, XDG_STATE_HOME: join(work, "state") };
let node;
process.on("exit", () => {
  node?.kill("SIGKILL");
  rmSync(work, { recursive: true, force: true, maxRetries: 3 });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

execFileSync(told.bench, ["make", work, told.records, SEED, told.records].map(String), { env, stdio: "inherit" });
const serve = ["--data", library, "serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
node = spawn(told.kinfolio, serve, { env, stdio: ["ignore", "pipe", "inherit"] });
const api = /api=(\S+)/.exec(await once(node.stdout, "data"))[1];
const token = readFileSync(join(library, "api-token"), "utf8").trim();

/** Unlike `fetch`, this waits for an answer without a limit. */
async function call(method, path, body) {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const asked = request(`http://${api}/api/v1/${path}`, { method, headers }).end(JSON.stringify(body));
  const [response] = await once(asked, "response");
  const answer = await json(response);
  assert.equal(response.statusCode, 200, `${path}: ${JSON.stringify(answer)}`);
  return answer;
}

async function milliseconds(path) {
  const began = performance.now();
  await call("GET", path);
  return performance.now() - began;
}

const page = (from) => `timeline/${MONTH}?group=true&from=${from}&limit=${PAGE}`;
const found = async (query) => (await call("GET", `search?limit=1&q=${encodeURIComponent(query)}`)).total;
const memory = () => Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${node.pid}/status`, "utf8"))[1]) * 1024e-6;
const catalogueMb = () => statSync(join(library, "catalog", "catalog.redb")).blocks * 512e-6;
const quantile = (times, share) => times.toSorted((a, b) => a - b)[Math.floor(share * (times.length - 1))];

const photos = await found("");
const { total: rows } = await call("GET", "timeline?group=true");
const anyPage = () => page(Math.floor(Math.random() * (rows - PAGE)));

/** Runs `change`, and waits until each query finds its number of photos. */
async function measure(name, change, expected) {
  const [pages, searches, steps] = [[], [], new Set()];
  let [isRunning, most_mb] = [true, 0];
  const watching = (async () => {
    while (isRunning) {
      pages.push(await milliseconds(anyPage()));
      searches.push(await milliseconds("search?limit=100&group=true&q="));
      const { changing } = await call("GET", "ledger");
      if (changing) steps.add(Math.floor((100 * changing.done) / changing.of));
      most_mb = Math.max(most_mb, memory());
      await sleep(PAUSE_MS);
    }
  })();
  const began = performance.now();
  await change();
  const shown_s = (performance.now() - began) / 1000;
  while ((await call("GET", "ledger")).indexing) await sleep(PAUSE_MS);
  for (const [query, count] of Object.entries(expected)) {
    for (let tries = 0; (await found(query)) !== count; tries += 1) {
      assert(tries < 240, `${name}: ${query} does not find ${count} photos`);
      await sleep(PAUSE_MS);
    }
  }
  const found_s = (performance.now() - began) / 1000;
  isRunning = false;
  await watching;
  const [page_ms, search_ms] = [pages, searches].map((times) => [quantile(times, 0.95), quantile(times, 1)]);
  const result = { name, shown_s, found_s, steps: steps.size, most_mb, catalogue_mb: catalogueMb(), page_ms, search_ms };
  console.log(JSON.stringify(result));
  return result;
}

const tag = () => call("POST", "edits", { query: "", change: { add_tags: ["everything"] } });
const undo = () => call("POST", "undo");
const works = [
  await measure("nothing", () => sleep(20_000), {}),
  await measure("tag all", tag, { "tag:everything": photos }),
  await measure("undo", undo, { "tag:everything": 0, "": photos }),
];

node.kill("SIGTERM");
await once(node, "exit");
const restarted = performance.now();
node = spawn(told.kinfolio, serve, { env, stdio: ["ignore", "pipe", "inherit"] });
await once(node.stdout, "data");
const restart = { seconds: (performance.now() - restarted) / 1000, catalogue_mb: catalogueMb() };

const whole = (...numbers) => numbers.map((number) => number.toFixed(0)).join(" | ");
const row = (one) => `| ${one.name} | ${whole(one.shown_s, one.found_s, one.steps, one.most_mb, one.catalogue_mb, ...one.page_ms, ...one.search_ms)} |`;
const markdown = `# ${photos} photos in one month

| work | shown after, s | found after, s | steps of progress | most memory, MB | catalogue, MB | any page: p95 ms | max ms | search for everything: p95 ms | max ms |
|---|---|---|---|---|---|---|---|---|---|
${works.map(row).join("\n")}

The next start took ${restart.seconds.toFixed(1)} s, and left a catalogue of ${whole(restart.catalogue_mb)} MB.
`;
mkdirSync(told.report, { recursive: true });
writeFileSync(join(told.report, `${told.name}.json`), `${JSON.stringify({ photos, works, restart }, null, 2)}\n`);
writeFileSync(join(told.report, `${told.name}.md`), markdown);
console.log(markdown);
process.exit(0);
