// How long all proposals take for a generated family: at first, and after a further import. A list of all records is
// timed beside them, because that is the least that the first computation has to read. Also how much room photos need
// that are left in place, beside copies of them.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "report", "photos"].map((name) => [name, { type: "string" }])),
});
const work = mkdtempSync(join(tmpdir(), "kinfolio-tidy-"));
let server;
process.on("exit", () => {
  server?.kill("SIGKILL");
  rmSync(work, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
const env = {
  ...process.env,
  XDG_STATE_HOME: join(work, "state"),
  KINFOLIO_DATA: join(work, "library"),
  KINFOLIO_MODELS: undefined,
};

/** Runs a command, and returns its seconds. */
function run(...args) {
  const began = performance.now();
  execFileSync(told.kinfolio, args, { env, stdio: ["ignore", "ignore", "inherit"] });
  return (performance.now() - began) / 1000;
}

function add(count, seed) {
  run("sample", "--mess", "--pixels", "3000", "--count", count, "--seed", seed, "--to", join(work, seed));
  run("import", join(work, seed, "Photos"));
}

/** The bytes that a folder takes on its disk. */
function bytes(folder) {
  return readdirSync(folder, { recursive: true }).reduce((sum, name) => sum + statSync(join(folder, name)).blocks * 512, 0);
}

/** By how much an import makes a new library grow, as a share of the photos' size. */
function room(name, ...options) {
  const data = ["--data", join(work, name)];
  run("init", "--name", "Bench", ...data);
  const before = bytes(data[1]);
  run("import", join(work, "large"), ...options, ...data);
  return (bytes(data[1]) - before) / bytes(join(work, "large"));
}

run("sample", "--count", "100", "--pixels", "12000000", "--to", join(work, "large"));
const rooms = { copied: room("copied"), inPlace: room("in-place", "--in-place") };
run("init", "--name", "Bench");
add(told.photos, "1");
const addresses = ["--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
server = spawn(told.kinfolio, ["serve", ...addresses], { env, stdio: ["ignore", "pipe", "ignore"] });
await once(server.stdout, "data");
const first = run("tidy");
add("100", "2");
const result = { rooms, photos: Number(told.photos), first, again: run("tidy"), list: run("search", "--csv", "") };
const row = (name, seconds) => `| ${name} | ${seconds.toFixed(2)} | ${(seconds / result.list).toFixed(2)} |`;
const markdown = `# Proposals for ${result.photos} photos

| | seconds | times a list of all records |
|---|---|---|
${row("after the start", result.first)}
${row("after a further import of 100", result.again)}

An import of 100 photos of 12 MP takes ${rooms.inPlace.toFixed(3)} times their size in place, and ${rooms.copied.toFixed(3)} times as copies.
`;
mkdirSync(told.report, { recursive: true });
writeFileSync(join(told.report, "tidy.json"), `${JSON.stringify(result, null, 2)}\n`);
writeFileSync(join(told.report, "tidy.md"), markdown);
console.log(markdown);
process.exit(0);
