/** Loads the map data from static files. It parses them in small steps, so that the page stays responsive. */
import areasUrl from 'virtual:world/areas';
import coarseUrl from 'virtual:world/coarse';
import fineUrl from 'virtual:world/fine';
import townsUrl from 'virtual:world/towns';
import { texts } from '../i18n/i18n';
import { AreaSearch } from './area-search';
import type { KnownArea } from './place-file';
import { TownSearch } from './town-search';
import { unpack, type Atlas } from './packed';
import { TownIndex } from './town-index';
import { Towns } from './towns';
import type { Gazetteer } from './name-placement';

export type Detail = 'coarse' | 'fine';

/** Maximum parsing time per step. */
const SLICE_MS = 5;
const URLS: Record<Detail, string> = { coarse: coarseUrl, fine: fineUrl };

export async function atlas(detail: Detail): Promise<Atlas> {
  return unpack(new Uint8Array(await read(URLS[detail])), pauses());
}

export async function gazetteer(): Promise<Gazetteer> {
  const all = new Towns(await read(townsUrl), texts.language);
  return { all, index: await TownIndex.of(all, pauses()) };
}

export function townSearch({ all }: Gazetteer): Promise<TownSearch> {
  return TownSearch.of(all, pauses());
}

export async function areaSearch(): Promise<AreaSearch> {
  return new AreaSearch(JSON.parse(new TextDecoder().decode(await read(areasUrl))) as KnownArea[]);
}

async function read(url: string): Promise<ArrayBuffer> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.arrayBuffer();
}

/** Pauses when the time of a step is used up. */
function pauses(): () => Promise<void> | void {
  let until = performance.now() + SLICE_MS;
  return () => {
    if (performance.now() < until) return;
    return new Promise((done) =>
      setTimeout(() => {
        until = performance.now() + SLICE_MS;
        done();
      }),
    );
  };
}
