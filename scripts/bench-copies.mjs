// A large ZIP beside Info-ZIP's `zip -0`, and how soon HEIC photos are sharp in the viewer, beside JPEG photos.
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { ended, Page, served } from "./bench-browser.mjs";

const FILE_BYTES = 25e6;
const PHOTOS = 11;
const PAGE_EVERY_MS = 2000;
const SCREEN = { width: 1440, height: 900, deviceScaleFactor: 2, mobile: false };

/** Presses the arrow key, and answers the time until a frame has the next photo with enough pixels. */
const NEXT = `new Promise((done, failed) => {
  const shown = () => document.querySelector('[data-testid=viewer-image]');
  const [before, began] = [shown(), performance.now()];
  const look = () => {
    const image = shown();
    const isSharp = image && image !== before && image.clientWidth > 0
      && image.naturalWidth >= image.clientWidth * devicePixelRatio * 0.98;
    if (performance.now() - began > 20000) failed(new Error('The next photo did not become sharp.'));
    else requestAnimationFrame(isSharp ? () => done(performance.now() - began) : look);
  };
  document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
  look();
})`;

const { values: told } = parseArgs({
  options: Object.fromEntries(["kinfolio", "report", "gigabytes", "heic"].map((name) => [name, { type: "string" }])),
});
const work = mkdtempSync(join(tmpdir(), "kinfolio-copies-"));
ended.push(() => rmSync(work, { recursive: true, force: true, maxRetries: 5 }));
process.env.XDG_STATE_HOME = join(work, "state");
const run = (program, ...args) => execFileSync(program, args, { cwd: work, encoding: "utf8" });

/** Serves a library with different files that begin with these bytes. */
function library(ending, bytes, count, arePhotos = false) {
  mkdirSync(join(work, ending));
  for (let number = 0; number < count; number += 1) {
    const padding = Buffer.concat([Buffer.from("\0\0\0\x10free"), randomBytes(8)]);
    writeFileSync(join(work, ending, `${number}.${ending}`), Buffer.concat([bytes, padding]));
  }
  // Photos of the same moment would be one stack.
  if (arePhotos) run("exiftool", "-q", "-m", "-overwrite_original", "-AllDates<${FileSequence;$_+=2000}:06:01 12:00:00", ending);
  const data = join(work, `library-${ending}`);
  run(told.kinfolio, "--data", data, "init", "--name", "Bench", "--device", "Bench");
  run(told.kinfolio, "--data", data, "import", ending);
  return served(told.kinfolio, data);
}

async function zip() {
  const { url, pid, token } = await library("bin", randomBytes(FILE_BYTES), (told.gigabytes * 1e9) / FILE_BYTES);
  const memory = (name) => new RegExp(`${name}:\\s+(\\d+)`).exec(readFileSync(`/proc/${pid}/status`, "utf8"))[1] * 1024;
  // This resets the peak.
  writeFileSync(`/proc/${pid}/clear_refs`, "5");
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const [before, began] = [memory("VmRSS"), performance.now()];
  const prepared = await fetch(`${url}/api/v1/downloads`, { method: "POST", headers, body: '{"query":""}' });
  const address = url + (await prepared.json()).url;
  const reader = (await fetch(address, { headers })).body.getReader();
  await reader.read();
  const start_s = (performance.now() - began) / 1000;
  await reader.cancel();
  const seconds = Number(run("curl", "-fsS", "--oauth2-bearer", token, "-o", "all.zip", "-w", "%{time_total}", address));
  const [more_mb, gb] = [(memory("VmHWM") - before) / 1e6, statSync(join(work, "all.zip")).size / 1e9];
  run("unzip", "-tq", "all.zip");
  rmSync(join(work, "all.zip"));
  const peer = performance.now();
  run("zip", "-0qr", "all.zip", "bin");
  return { gb, start_s, more_mb, seconds, peer_s: (performance.now() - peer) / 1000 };
}

async function paging(ending, file) {
  const page = await Page.signedIn(await library(ending, readFileSync(file), PHOTOS, true), SCREEN);
  await page.until("a photo", "document.querySelector('[data-testid=photo-tile]') !== null");
  await page.eval("document.querySelector('[data-testid=photo-tile]').click()");
  // Nobody could draw the first photo ahead of time.
  await page.until("a sharp photo", "document.querySelector('[data-testid=viewer-image]')?.naturalWidth > 1080");
  const times = [];
  while (times.length < PHOTOS - 1) {
    await sleep(Math.max(0, PAGE_EVERY_MS - (times.at(-1) ?? 0)));
    times.push(await page.eval(NEXT));
  }
  times.sort((one, other) => one - other);
  return { median_ms: times[times.length >> 1], max_ms: times.at(-1) };
}

run(told.kinfolio, "sample", "--count", "1", "--pixels", "12000000", "--to", "sample");
const sample = readdirSync(join(work, "sample"), { recursive: true }).find((name) => /\.jpg$/i.test(name));
const jpegFile = join(work, "sample", sample);
if (!told.heic) run("vips", "copy", jpegFile, "sample.heic");
const heic = await paging("heic", told.heic || join(work, "sample.heic"));
const jpeg = await paging("jpg", jpegFile);
const zipped = await zip();
const row = (what, own, peer) => `| ${what} | ${own.toFixed(1)} | ${peer.toFixed(1)} | ${(own / peer).toFixed(2)} |`;
const markdown = `# Copies

\`unzip -t\` accepts the ZIP of ${zipped.gb.toFixed(1)} GB. It starts after ${zipped.start_s.toFixed(2)} s,
and needs ${zipped.more_mb.toFixed(0)} MB more memory.

| work | Kinfolio | beside | ratio |
|---|---|---|---|
${row("the ZIP, beside `zip -0`, s", zipped.seconds, zipped.peer_s)}
${row("the next HEIC is sharp, beside JPEG, median ms", heic.median_ms, jpeg.median_ms)}
${row("the slowest of these, ms", heic.max_ms, jpeg.max_ms)}
`;
writeFileSync(join(told.report, "copies.json"), `${JSON.stringify({ zip: zipped, heic, jpeg }, null, 2)}\n`);
writeFileSync(join(told.report, "copies.md"), markdown);
console.log(markdown);
process.exit(0);
