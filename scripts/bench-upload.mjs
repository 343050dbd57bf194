// How long reads and searches take while photos are uploaded, beside the same requests to the idle device afterwards.
// The upload is interrupted ten times, and each photo must arrive once.
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs, promisify } from "node:util";

const PAUSE_MS = 50;
const IDLE_ROUNDS = 200;

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "clients", "work", "report", "photos"].map((name) => [name, { type: "string" }])),
});
const work = join(told.work, "upload");
const [library, photos] = ["library", "photos"].map((name) => join(work, name));
const env = { ...process.env, KINFOLIO_DATA: library, XDG_STATE_HOME: join(work, "state") };
rmSync(work, { recursive: true, force: true });
mkdirSync(work, { recursive: true });
execFileSync(told.kinfolio, ["sample", "--count", told.photos, "--to", photos], { env });
execFileSync(told.kinfolio, ["init", "--name", "Bench"], { env });

const node = spawn(told.kinfolio, ["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"], { env });
process.on("exit", () => node.kill());
const api = /api=(\S+)/.exec(await once(node.stdout, "data"))[1];
const token = readFileSync(join(library, "api-token"), "utf8").trim();
const get = async (path) => {
  const response = await fetch(`http://${api}/api/v1/${path}`, { headers: { authorization: `Bearer ${token}` } });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return response.arrayBuffer();
};
const json = async (path) => JSON.parse(Buffer.from(await get(path)));

/** The times of each request in milliseconds, for as long as `goesOn` says. */
async function measure(goesOn) {
  let ids = [];
  while (ids.length === 0) ({ ids } = await sleep(PAUSE_MS).then(() => json("changes?limit=1")));
  const paths = { record: `photos/${ids[0]}`, preview: `photos/${ids[0]}/thumbnail`, timeline: "timeline", search: "search?q=has:gps" };
  const times = Object.fromEntries(Object.keys(paths).map((name) => [name, []]));
  for (let round = 0; goesOn(round); round += 1) {
    for (const [name, path] of Object.entries(paths)) {
      const began = performance.now();
      await get(path);
      times[name].push(performance.now() - began);
    }
    await sleep(PAUSE_MS);
  }
  const at = (all, share) => all.toSorted((a, b) => a - b)[Math.floor((all.length - 1) * share)];
  return Object.fromEntries(Object.entries(times).map(([name, all]) => [name, { p50: at(all, 0.5), p95: at(all, 0.95) }]));
}

const script = fileURLToPath(new URL("upload-with-tus.mjs", import.meta.url));
const uploading = promisify(execFile)("node", [script, told.clients, api, photos], { env: { ...env, KINFOLIO_TOKEN: token } });
const [busy, { stdout }] = await Promise.all([measure(() => uploading.child.exitCode === null), uploading]);
const upload = JSON.parse(stdout);
const idle = await measure((round) => round < IDLE_ROUNDS);
const stored = (await json("ledger")).photos;
node.kill();
await once(node, "exit");
rmSync(work, { recursive: true, force: true });
if (upload.addedOnce !== upload.photos || stored !== upload.photos) throw new Error(`${stored} are stored: ${stdout}`);

const ms = (times) => `${times.p50.toFixed(1)} | ${times.p95.toFixed(1)}`;
const row = (name) => `| ${name} | ${ms(busy[name])} | ${ms(idle[name])} | ${(busy[name].p50 / idle[name].p50).toFixed(1)} × |`;
const markdown = `# Upload

${upload.photos} generated photos (${(upload.bytes / 1e6).toFixed(0)} MB) with tus-js-client, three at a time, on ${cpus().length} cores (${cpus()[0].model}): ${(upload.photos / upload.seconds).toFixed(1)} photos/s. All connections were cut ${upload.interruptions} times, and each photo was added once.

| request | uploading: p50 ms | p95 ms | idle: p50 ms | p95 ms | p50 is |
|---|---|---|---|---|---|
${Object.keys(busy).map(row).join("\n")}
`;
mkdirSync(told.report, { recursive: true });
writeFileSync(join(told.report, "upload.json"), `${JSON.stringify({ upload, busy, idle }, null, 2)}\n`);
writeFileSync(join(told.report, "upload.md"), markdown);
console.log(`\n${markdown}`);
