// The most memory that `kinfolio reindex` uses, for libraries of several sizes. Pages of the index's files are told
// apart, because the system can take them back.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";

const SEED = 2024;

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "bench", "report", "records"].map((name) => [name, { type: "string" }])),
});
const work = mkdtempSync(join(tmpdir(), "kinfolio-reindex-"));
process.on("exit", () => rmSync(work, { recursive: true, force: true }));
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
const env = { ...process.env, XDG_STATE_HOME: join(work, "state") };

async function measure(records) {
  const folder = join(work, String(records));
  mkdirSync(folder);
  execFileSync(told.bench, ["make", folder, records, SEED, 0].map(String), { env });
  const began = performance.now();
  const child = spawn(told.kinfolio, ["--data", join(folder, "library"), "reindex"], { env, stdio: "ignore" });
  const most = { RssAnon: 0, VmHWM: 0 };
  const looking = setInterval(() => {
    const status = readFileSync(`/proc/${child.pid}/status`, "utf8");
    for (const name of Object.keys(most)) {
      most[name] = Math.max(most[name], Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)?.[1] ?? 0) * 1024e-6);
    }
  }, 20);
  const [code] = await once(child, "exit");
  clearInterval(looking);
  if (code !== 0) throw new Error(`reindex ended with ${code}`);
  const seconds = (performance.now() - began) / 1000;
  rmSync(folder, { recursive: true });
  return { records, own_mb: most.RssAnon, all_mb: most.VmHWM, seconds };
}

const sizes = [];
for (const records of told.records.split(",")) sizes.push(await measure(Number(records)));
const row = (one) => `| ${one.records} | ${one.own_mb.toFixed(0)} | ${one.all_mb.toFixed(0)} | ${one.seconds.toFixed(1)} |`;
const markdown = `# Reindex

| photos | own memory, MB | with pages of files, MB | seconds |
|---|---|---|---|
${sizes.map(row).join("\n")}
`;
mkdirSync(told.report, { recursive: true });
writeFileSync(join(told.report, "reindex.json"), `${JSON.stringify({ sizes }, null, 2)}\n`);
writeFileSync(join(told.report, "reindex.md"), markdown);
console.log(markdown);
