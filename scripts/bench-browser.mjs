// A served library and Chromium, for the benchmarks of the UI.
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

const WebSocket = createRequire(new URL("../ui/package.json", import.meta.url))("ws");

/** What is done at the end, the last one first. */
export const ended = [];
process.on("exit", () => ended.reverse().forEach((end) => end()));
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

/** Starts a program and answers the first match of what it says, followed by its process id. */
function started(program, args, pattern, stream = "stdout", env = {}) {
  const stdio = ["ignore", "pipe", "pipe"];
  const child = spawn(program, args, { stdio, env: { ...process.env, ...env }, detached: true });
  // With all that it has started.
  ended.push(() => process.kill(-child.pid, "SIGKILL"));
  return new Promise((done, failed) => {
    let said = "";
    child[stream].on("data", (data) => {
      said += data;
      const match = pattern.exec(said);
      if (match) done([...match, child.pid]);
    });
    child.on("exit", (code) => failed(new Error(`${program} ended with ${code}: ${said}`)));
  });
}

/** Serves the library in a folder. */
export async function served(kinfolio, folder) {
  const options = ["--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
  const [, address, pid] = await started(kinfolio, ["--data", folder, "serve", ...options], /api=(\S+)/);
  return { url: `http://${address}`, pid, token: readFileSync(join(folder, "api-token"), "utf8").trim() };
}

/** One page of Chromium, spoken to by the DevTools protocol. */
export class Page {
  constructor(socket) {
    this.socket = socket;
    this.calls = new Map();
    this.events = new Map();
    this.last = 0;
    socket.on("message", (data) => {
      const { id, result, error, method, params } = JSON.parse(data);
      if (method) this.events.get(method)?.(params);
      const call = this.calls.get(id);
      this.calls.delete(id);
      if (error) call?.failed(new Error(error.message));
      else call?.done(result);
    });
  }

  static async open() {
    const profile = mkdtempSync(join(tmpdir(), "kinfolio-ui-"));
    // What is killed may take a moment to let go of its files.
    ended.push(() => rmSync(profile, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 }));
    const flags = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking"];
    flags.push("--disable-component-update", "--disable-sync", "--remote-debugging-port=0", `--user-data-dir=${profile}`);
    const [, port] = await started("chromium", [...flags, "about:blank"], /ws:\/\/127\.0\.0\.1:(\d+)\//, "stderr");
    const pages = await (await fetch(`http://127.0.0.1:${port}/json`)).json();
    const { webSocketDebuggerUrl } = pages.find(({ type }) => type === "page");
    const socket = new WebSocket(webSocketDebuggerUrl, { perMessageDeflate: false });
    await new Promise((done) => socket.once("open", done));
    return new Page(socket);
  }

  /** The app of a served library on a screen of this size. */
  static async signedIn({ url, token }, size) {
    const page = await Page.open();
    await page.call("Performance.enable");
    await page.call("Page.enable");
    await page.call("Emulation.setDeviceMetricsOverride", size);
    await page.call("Page.navigate", { url });
    await page.until("the page", "document.querySelector('[data-testid=sign-in]') !== null");
    await page.eval(`fetch('/api/v1/session', { method: 'POST', headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ token: ${JSON.stringify(token)} }) }).then((answer) => answer.status)`);
    await page.call("Page.reload");
    return page;
  }

  call(method, params = {}) {
    const id = ++this.last;
    this.socket.send(JSON.stringify({ id, method, params }));
    return new Promise((done, failed) => this.calls.set(id, { done, failed }));
  }

  async eval(expression) {
    const { result, exceptionDetails } = await this.call("Runtime.evaluate", {
      expression,
      awaitPromise: true,
      returnByValue: true,
    });
    if (exceptionDetails) throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
    return result.value;
  }

  async until(what, expression) {
    for (let tries = 0; tries < 600; tries += 1) {
      const value = await this.eval(expression);
      if (value) return value;
      await new Promise((done) => setTimeout(done, 50));
    }
    throw new Error(`waited in vain for ${what}`);
  }

  /**
   * The longest task of the page's main thread while something is done, in milliseconds: by what it took of a core, and
   * by the clock, which also counts what others had of that core meanwhile (Chromium's painting without a GPU, the node).
   */
  async tasks(done) {
    const events = [];
    this.events.set("Tracing.dataCollected", ({ value }) => events.push(...value));
    const complete = new Promise((end) => this.events.set("Tracing.tracingComplete", end));
    const includedCategories = ["toplevel", "devtools.timeline", "disabled-by-default-devtools.timeline"];
    await this.call("Tracing.start", { traceConfig: { includedCategories }, transferMode: "ReportEvents" });
    await done();
    await this.call("Tracing.end");
    await complete;
    const mains = events.filter((e) => e.name === "thread_name" && e.args.name === "CrRendererMain");
    const isMain = (event) => mains.some((main) => main.pid === event.pid && main.tid === event.tid);
    const tasks = events.filter((event) => /RunTask$/.test(event.name) && event.dur && event.tdur && isMain(event));
    const worst = tasks.sort((a, b) => b.tdur - a.tdur)[0];
    const within = events.filter((e) => e.tdur > 2000 && isMain(e) && e.ts >= worst.ts && e.ts < worst.ts + worst.dur);
    const named = within.filter((e) => !/RunTask$/.test(e.name)).map((e) => `${e.name} ${Math.round(e.tdur / 1000)}`);
    console.log(`  ${(worst.tdur / 1000).toFixed(0)} ms: ${[...new Set(named)].slice(0, 8).join(", ")}`);
    return { core: worst.tdur / 1000, clock: Math.max(...tasks.map((task) => task.dur)) / 1000 };
  }

  /** Scrolls on and on, as a wheel that is let spin. */
  async fling(pixels, times) {
    for (let i = 0; i < times; i += 1) {
      await this.call("Input.synthesizeScrollGesture", { x: 500, y: 400, yDistance: -pixels, speed: 16_000, preventFling: false });
    }
  }

  async memory() {
    await this.call("HeapProfiler.collectGarbage");
    const { metrics } = await this.call("Performance.getMetrics");
    const of = (name) => metrics.find((metric) => metric.name === name).value;
    return { heap: of("JSHeapUsedSize"), nodes: await this.eval("document.querySelectorAll('*').length") };
  }
}
