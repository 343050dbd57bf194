/** Lists of allowed requests for tests. */
import description from '../generated/openapi.json';

/** What an admin may send. */
export const EVERYTHING = Object.entries(description.paths).flatMap(([path, methods]) =>
  Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
);

/** About what a caller may send who can only look. */
export const READING = EVERYTHING.filter((request) => request.startsWith('GET '));
