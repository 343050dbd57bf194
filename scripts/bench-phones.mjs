// Three phones upload at once over TLS, by WebDAV, by Immich's protocol and with tus: photos a second, and the most memory
// that the device used. The peer is `kinfolio import` of the same files from the disk.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { cpus } from "node:os";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";

const PARALLEL = 2;

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "work", "report", "photos"].map((name) => [name, { type: "string" }])),
});
const work = join(told.work, "phones");
const folder = join(work, "photos");
const env = { ...process.env, XDG_STATE_HOME: join(work, "state"), KINFOLIO_PHONES: "127.0.0.1:0" };
const run = (library, ...args) => execFileSync(told.kinfolio, ["--data", join(work, library), ...args], { env, encoding: "utf8" });
rmSync(work, { recursive: true, force: true });
mkdirSync(work, { recursive: true });
run("phones", "sample", "--count", told.photos, "--to", folder);
const files = readdirSync(folder, { recursive: true }).map((name) => join(folder, name)).filter((path) => statSync(path).isFile());
const megabytes = files.reduce((sum, path) => sum + statSync(path).size, 0) / 1e6;
for (const library of ["disk", "phones"]) run(library, "init", "--name", "Bench");
const fromDisk = files.length / JSON.parse(run("disk", "import", folder, "--json")).seconds;

const node = spawn(told.kinfolio, ["--data", join(work, "phones"), "serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"], { env });
process.on("exit", () => node.kill());
const api = /api=(\S+)/.exec(await once(node.stdout, "data"))[1];
const [{ url }] = JSON.parse(run("phones", "phones", "on", "--json")).addresses;
const agent = new Agent({ keepAlive: true, ca: await (await fetch(`http://${api}/kinfolio-ca.crt`)).text() });
const memory = (name) => Number(new RegExp(`${name}:\\s+(\\d+)`).exec(readFileSync(`/proc/${node.pid}/status`, "utf8"))[1]) / 1024;
const idle = memory("VmRSS");

const PROTOCOLS = {
  WebDAV: (send, name, bytes) => send("PUT", `/dav/Inbox/${name}`, {}, bytes),
  Immich: (send, name, bytes) => {
    const head = `--b\r\ncontent-disposition: form-data; name="assetData"; filename="${name}"\r\n\r\n`;
    const form = Buffer.concat([Buffer.from(head), bytes, Buffer.from("\r\n--b--\r\n")]);
    return send("POST", "/api/assets", { "content-type": "multipart/form-data; boundary=b" }, form);
  },
  tus: async (send, name, bytes) => {
    const tus = { "tus-resumable": "1.0.0" };
    const about = { ...tus, "upload-length": bytes.length, "upload-metadata": `filename ${btoa(name)}` };
    const { location } = await send("POST", "/api/v1/uploads", about);
    await send("PATCH", location, { ...tus, "upload-offset": 0, "content-type": "application/offset+octet-stream" }, bytes);
  },
};

const phones = Object.entries(PROTOCOLS).map(([protocol, upload]) => {
  const authorization = `Bearer ${JSON.parse(run("phones", "phones", "add", protocol, "--json")).token}`;
  const send = async (method, path, headers, body) => {
    const [response] = await once(request(url + path, { method, agent, headers: { ...headers, authorization } }).end(body), "response");
    await once(response.resume(), "end");
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${response.statusCode}`);
    return response.headers;
  };
  return { protocol, photos: 0, upload: (path) => upload(send, basename(path), readFileSync(path)) };
});
const [waiting, began] = [[...files], performance.now()];
const sendAll = async (phone) => {
  for (; waiting.length > 0; phone.photos += 1) await phone.upload(waiting.pop());
};
await Promise.all(phones.flatMap((phone) => Array.from({ length: PARALLEL }, () => sendAll(phone))));
const seconds = (performance.now() - began) / 1000;
const [peak, stored] = [memory("VmHWM"), JSON.parse(run("phones", "status", "--json")).photos];
agent.destroy();
node.kill();
await once(node, "exit");
rmSync(work, { recursive: true, force: true });
if (stored !== files.length) throw new Error(`${stored} of ${files.length} photos are stored`);

const perSecond = files.length / seconds;
const markdown = `# Phones

${files.length} generated photos (${megabytes.toFixed(0)} MB) from three phones at once, ${PARALLEL} at a time each, on ${cpus().length} cores (${cpus()[0].model}): ${phones.map(({ protocol, photos }) => `${photos} by ${protocol}`).join(", ")}.

| photos/s | MB/s | import from the disk: photos/s | the phones are | memory before, MB | at most, MB |
|---|---|---|---|---|---|
| ${perSecond.toFixed(1)} | ${(megabytes / seconds).toFixed(1)} | ${fromDisk.toFixed(1)} | ${(perSecond / fromDisk).toFixed(2)} × | ${idle.toFixed(0)} | ${peak.toFixed(0)} |
`;
mkdirSync(told.report, { recursive: true });
writeFileSync(join(told.report, "phones.json"), `${JSON.stringify({ phones, megabytes, seconds, fromDisk, idle, peak }, null, 2)}\n`);
writeFileSync(join(told.report, "phones.md"), markdown);
console.log(`\n${markdown}`);
