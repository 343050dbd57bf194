// Uploads the JPEGs of a folder with tus-js-client, through a relay that cuts all connections ten times, and counts
// the photos that were added exactly once. Prints the result as JSON.
//
//   KINFOLIO_TOKEN=… node upload-with-tus.mjs FOLDER_WITH_NODE_MODULES HOST:PORT PHOTOS
import { createHash } from "node:crypto";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { connect, createServer } from "node:net";
import { join, resolve } from "node:path";

const INTERRUPTIONS = 10;
const AT_ONCE = 3;

const [modules, api, folder] = process.argv.slice(2);
const tus = createRequire(join(resolve(modules), "index.js"))("tus-js-client");
const headers = { authorization: `Bearer ${process.env.KINFOLIO_TOKEN}` };
const names = readdirSync(folder, { recursive: true }).filter((name) => /\.jpe?g$/i.test(name));
const bytes = names.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);

let [relayed, interruptions] = [0, 0];
const open = new Set();
const relay = createServer({ noDelay: true }, (client) => {
  const [host, port] = api.split(":");
  const server = connect({ host, port: Number(port), noDelay: true });
  for (const socket of [client, server]) {
    open.add(socket);
    socket.on("error", () => client.destroy()).on("close", () => open.delete(socket));
  }
  client.pipe(server).pipe(client);
  client.on("data", (piece) => {
    relayed += piece.length;
    if (interruptions < INTERRUPTIONS && relayed > ((interruptions + 1) * bytes) / (INTERRUPTIONS + 1)) {
      interruptions += 1;
      for (const socket of open) socket.destroy();
    }
  });
});
await new Promise((listening) => relay.listen(0, "127.0.0.1", listening));

async function upload(name) {
  const content = readFileSync(join(folder, name));
  await new Promise((onSuccess, onError) => {
    const endpoint = `http://127.0.0.1:${relay.address().port}/api/v1/uploads`;
    const retryDelays = Array(INTERRUPTIONS + 1).fill(50);
    new tus.Upload(content, { endpoint, headers, metadata: { filename: name }, retryDelays, onSuccess, onError }).start();
  });
  return createHash("sha256").update(content).digest("hex");
}

const [began, waiting, ids] = [performance.now(), [...names], []];
const work = async () => {
  while (waiting.length > 0) ids.push(await upload(waiting.pop()));
};
await Promise.all(Array.from({ length: AT_ONCE }, work));
const seconds = (performance.now() - began) / 1000;

let addedOnce = 0;
for (const id of ids) {
  const history = await (await fetch(`http://${api}/api/v1/photos/${id}/history`, { headers })).json();
  if (history.entries?.length === 1) addedOnce += 1;
}
console.log(JSON.stringify({ photos: names.length, bytes, relayed, interruptions, addedOnce, seconds }));
relay.close();
for (const socket of open) socket.destroy();
