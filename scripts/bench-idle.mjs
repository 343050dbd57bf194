// What three connected devices cost while nobody uses them, beside three idle members of etcd: processor time, and how
// often a thread is woken. Then the same for one device whose two others are switched off.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";

const SETTLING_MS = 20_000;

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "report", "seconds"].map((name) => [name, { type: "string" }])),
});
const work = mkdtempSync(join(tmpdir(), "kinfolio-idle-"));
const env = { ...process.env, XDG_STATE_HOME: join(work, "state") };
const children = [];
process.on("exit", () => {
  children.forEach((child) => child.kill("SIGKILL"));
  rmSync(work, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

const run = (name, ...args) => execFileSync(told.kinfolio, ["--data", join(work, name), ...args], { env, encoding: "utf8", stdio: "pipe" });

function start(program, args) {
  children.push(spawn(program, args, { env, stdio: ["ignore", "pipe", "ignore"] }));
  return children.at(-1);
}

async function serve(name) {
  const device = start(told.kinfolio, ["--data", join(work, name), "serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"]);
  await once(device.stdout, "data");
  return device;
}

async function freeUrl() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  server.close();
  return `http://127.0.0.1:${port}`;
}

/** For each thread: the nanoseconds that it has run, and how often it was put on a processor. */
function counters({ pid }) {
  const threads = new Map();
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    try {
      const [ns, , times] = readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8").split(" ").map(Number);
      threads.set(thread, { ns, times });
    } catch {
      // It has just ended.
    }
  }
  return threads;
}

/** The means of some processes. */
async function measure(processes) {
  const before = processes.map(counters);
  await sleep(told.seconds * 1000);
  const sum = { ns: 0, times: 0 };
  processes.map(counters).forEach((threads, n) => {
    for (const [thread, now] of threads) {
      for (const name of ["ns", "times"]) sum[name] += now[name] - (before[n].get(thread)?.[name] ?? 0);
    }
  });
  const seconds = told.seconds * processes.length;
  return { cpu_percent: sum.ns / 1e7 / seconds, wakeups_per_s: sum.times / seconds };
}

run("a", "init", "--name", "Bench");
const devices = [await serve("a")];
for (const name of ["b", "c"]) {
  run(name, "join", run("a", "invite").trim(), "--device", name);
  devices.push(await serve(name));
}
run("a", "sample", "--count", "20", "--to", join(work, "photos"));
run("a", "import", join(work, "photos"));

const urls = [];
for (const name of ["m0", "m1", "m2"]) urls.push({ name, peer: await freeUrl(), client: await freeUrl() });
const cluster = urls.map(({ name, peer }) => `${name}=${peer}`).join();
const members = urls.map(({ name, peer, client }) =>
  start("etcd", [
    ...["--name", name, "--data-dir", join(work, name), "--initial-cluster", cluster, "--log-level", "error"],
    ...["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer],
    ...["--listen-client-urls", client, "--advertise-client-urls", client],
  ]),
);

await sleep(SETTLING_MS);
const [connected, etcd] = await Promise.all([measure(devices), measure(members)]);
[...members, ...devices.slice(1)].forEach((child) => child.kill());
await sleep(SETTLING_MS);
const alone = await measure(devices.slice(0, 1));

const row = (what, one) => `| ${what} | ${one.cpu_percent.toFixed(3)} | ${one.wakeups_per_s.toFixed(1)} |`;
const markdown = `# Idle

Per process, over ${told.seconds} seconds, on loopback.

| process | % of a core | wake-ups a second |
|---|---|---|
${row("one of three devices", connected)}
${row("a device whose two others are off", alone)}
${row("one of three members of etcd", etcd)}
`;
mkdirSync(told.report, { recursive: true });
writeFileSync(join(told.report, "idle.json"), `${JSON.stringify({ connected, alone, etcd }, null, 2)}\n`);
writeFileSync(join(told.report, "idle.md"), markdown);
console.log(markdown);
process.exit(0);
