/** Signs in with the code in the address, as a scanned QR code has it. */
import type { Backend } from '../backend/backend';

const PREFIX = '#sign-in=';

/** Returns the error if there is a code and it does not work. */
export async function signInByAddress(backend: Backend): Promise<unknown> {
  if (!location.hash.startsWith(PREFIX)) return null;
  const code = location.hash.slice(PREFIX.length);
  history.replaceState(null, '', location.pathname);
  return backend.access.signIn({ code }).then(
    () => null,
    (error: unknown) => error,
  );
}
