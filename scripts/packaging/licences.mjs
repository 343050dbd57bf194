#!/usr/bin/env node
// Prints the licences of the data, crates and npm packages in Kinfolio's programs for a Rust target, by default this one.
// Each text is printed once, after the names of all that use it. Needs ui/node_modules.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = join(dirname(fileURLToPath(import.meta.url)), "..", "..");
const run = (program, ...args) => execFileSync(program, args, { cwd: root, encoding: "utf8", maxBuffer: 1 << 28 });

const PROGRAMS = ["kinfolio-cli", "kinfolio-desktop"];
// Tools of the UI's build whose code or data is also in its result.
const BUNDLED = ["svelte", "clsx", "esm-env", "d3-geo", "d3-array", "topojson-client", "world-atlas"];
const HEAD = `Kinfolio is under the MIT licence or the Apache License 2.0, at your choice. It contains works of others.

Place names are from GeoNames (https://www.geonames.org), under CC BY 4.0
(https://creativecommons.org/licenses/by/4.0/). The map, regions, lakes and seas are from Natural Earth and in the
public domain. Names of countries are from Unicode's CLDR (https://www.unicode.org/license.txt).
Borders and time zones are derived from data by the OpenStreetMap contributors, under the ODbL 1.0
(https://opendatacommons.org/licenses/odbl/1-0/).
This software is based in part on the work of the Independent JPEG Group.
The licences of ONNX Runtime and of the models for recognition are in the folder models/licences.
The source of each part below is in the registry of crates or of npm, under its name and version.
`;

function crates() {
  const host = process.argv[2] ?? /^host: (.*)$/m.exec(run("rustc", "-vV"))[1];
  const { packages, resolve } = JSON.parse(run("cargo", "metadata", "--format-version=1", "--locked", "--filter-platform", host));
  const nodes = new Map(resolve.nodes.map((node) => [node.id, node]));
  const used = new Set(packages.filter((one) => PROGRAMS.includes(one.name)).map((one) => one.id));
  for (const id of used) {
    const linked = nodes.get(id).deps.filter((dep) => dep.dep_kinds.some(({ kind }) => kind === null));
    for (const dep of linked) used.add(dep.pkg);
  }
  return packages
    .filter((one) => used.has(one.id) && one.source)
    .map(({ name, version, license, manifest_path }) => ({ name, version, license, folder: dirname(manifest_path) }));
}

function npmPackages() {
  const { packages } = JSON.parse(readFileSync(join(root, "ui/package-lock.json"), "utf8"));
  return Object.entries(packages)
    .map(([path, one]) => ({ ...one, name: path.split("node_modules/").at(-1), folder: join(root, "ui", path) }))
    .filter((one) => one.name && (!one.dev || BUNDLED.includes(one.name)));
}

/** The licence texts in a folder. Those of bundled C libraries are one level deeper. */
function texts(folder, depth = 1) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return depth > 0 ? texts(path, depth - 1) : [];
    const isLicence = /^(licen[cs]e|copying|copyright|notice|unlicense|readme\.ijg)/i.test(entry.name);
    return isLicence && !/\.(rs|js|spdx)$/.test(entry.name) ? [readFileSync(path, "utf8").replaceAll("\r", "").trim()] : [];
  });
}

const users = new Map();
for (const { name, version, license, folder } of [...crates(), ...npmPackages()]) {
  const found = texts(folder);
  for (const text of new Set(found.length > 0 ? found : ["These packages name their licence, but do not include its text."])) {
    users.set(text, [...(users.get(text) ?? []), `${name} ${version} (${license ?? "see its source"})`]);
  }
}
users.set(readFileSync(join(root, "src-tauri/crates/media/places/data/LICENSE.keshvar"), "utf8"), ["Names of countries and regions, from keshvar"]);
const parts = [...users].map(([text, names]) => `${"=".repeat(80)}\n${names.join("\n")}\n${"-".repeat(80)}\n${text}\n`);
process.stdout.write([HEAD, ...parts].join("\n"));
