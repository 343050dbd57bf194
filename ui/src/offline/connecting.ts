/**
 * Keeps a browser with a copy from being cut off by a certificate that it does not trust.
 *
 * The service worker answers for the pages, so the browser has no occasion to warn, and each request fails as if all
 * PCs were off. The copy would stay for ever, with the photos that were hidden since. So a person can always load a
 * page past the worker, and a browser that turns out not to trust the household's certificate keeps no copy.
 */
import type { CertificateCheck } from '../backend/types';
import { CONNECT } from './names';
import { deleteCopy, hasWorkers, readAsOf, writeDeclined, writeDistrust } from './registration';

/** Each request uses up one idle connection, and a browser has at most six. */
const REQUESTS_MAX = 12;
/** One failed request may be the Wi-Fi's fault. */
const REFUSALS_MIN = 2;
const ANSWER_MS = 5000;

/** Whether this page was loaded past the service worker. */
export const isConnecting = (): boolean => new URLSearchParams(location.search).has(CONNECT);

/** The address of this page, with or without the parameter that leads past the service worker. */
export function addressOfPage({ connects }: { connects: boolean }): string {
  const url = new URL(location.href);
  if (connects) url.searchParams.set(CONNECT, '');
  else url.searchParams.delete(CONNECT);
  return url.href;
}

/** Loads this page from a PC. The browser then warns if it does not trust the certificate. */
export function connectAgain(): void {
  // Going to the same address with a fragment would load nothing.
  if (isConnecting()) location.reload();
  else location.assign(addressOfPage({ connects: true }));
}

/**
 * Finds out whether this browser trusts the household's certificate, and deletes the copy if it does not. Returns null
 * if no PC answers. Call it while the page loads nothing else, because the check can make another request fail.
 */
export async function checkTrust(token = ''): Promise<boolean | null> {
  if (!hasWorkers()) return false;
  const isTrusted = await acceptsNewCertificate(token);
  if (isTrusted === null) return null;
  writeDistrust(!isTrusted);
  if (!isTrusted) {
    // Somebody who loses a copy is offered the steps again.
    if (readAsOf() !== null) writeDeclined(false);
    await deleteCopy();
  }
  return isTrusted;
}

/**
 * After each answer with `repeat`, the PC shows the next connection a certificate that the browser has never seen. A
 * browser in which somebody has only clicked a warning away refuses that one, and accepts the usual one again after it.
 */
async function acceptsNewCertificate(token: string): Promise<boolean | null> {
  let refusals = 0;
  let isAnswered = false;
  for (let requests = 0; requests < REQUESTS_MAX && refusals < REFUSALS_MIN; requests += 1) {
    const response = await fetch('/api/v1/certificate-check', {
      method: 'POST',
      headers: token ? { authorization: `Bearer ${token}` } : {},
      signal: AbortSignal.timeout(ANSWER_MS),
    }).catch((error: unknown) => (error instanceof TypeError ? ('failed' as const) : null));
    // The PC has just sent a page for connecting. Chrome can drop its exception again while the old worker runs.
    if (response === 'failed' && (isAnswered || isConnecting())) refusals += 1;
    else {
      if (response === 'failed' || !response?.ok) return null;
      const answer = (await response.json().catch(() => null)) as CertificateCheck | null;
      if (!answer?.repeat) return answer && true;
    }
    isAnswered = response !== 'failed';
  }
  return false;
}
