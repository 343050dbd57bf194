/** Mock requests, and how tests script and check them. Knows nothing of the API. */
import { waitFor } from '@testing-library/svelte';
import { expect, vi, type Mock } from 'vitest';

type Request = (...args: never[]) => Promise<unknown>;
type RequestName<T> = { [K in keyof T]: T[K] extends Request ? K : never }[keyof T];
type Answer<F> = F extends (...args: infer Args) => Promise<infer Value>
  ? Value | ((...args: Args) => Value)
  : never;
type Answers<T> = { [K in RequestName<T>]: Answer<T[K]> };
type Mocks<T> = { readonly [K in RequestName<T>]: Mock<Extract<T[K], Request>> };

/** Makes a mock of each async method of `T`. While `outage` returns an error, calls fail without reaching the mock. */
export function mockRequests<T>(outage: () => Error | null, answers: Answers<T>): Mocks<T> {
  const mocks = Object.entries(answers).map(([name, answer]) => {
    const mock = vi.fn(async (...args: unknown[]) =>
      typeof answer === 'function' ? answer(...args) : answer,
    );
    const apply = (_mock: unknown, _self: unknown, args: unknown[]) => {
      const error = outage();
      return error ? Promise.reject(error) : mock(...args);
    };
    return [name, new Proxy(mock, { apply })];
  });
  return Object.fromEntries(mocks) as Mocks<T>;
}

/** The answer behind each step that `onNext` has queued. Vitest only reveals the first step in the queue. */
const answerOfStep = new WeakMap<Request, Request>();

/** Runs `effect` when the next request arrives, then gives the answer that was scripted until now. Calls queue up. */
export function onNext<F extends Request>(request: Mock<F>, effect: () => unknown): void {
  const mock = request as Mock<Request>;
  const next = mock.getMockImplementation() as Request;
  const answer = answerOfStep.get(next) ?? next;
  const step: Request = async (...args) => {
    await effect();
    return answer(...args);
  };
  answerOfStep.set(step, answer);
  mock.mockImplementationOnce(step);
}

/** Delays the answer to the next request until the returned function is called. */
export function holdNext<F extends Request>(request: Mock<F>): () => void {
  let release: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  onNext(request, () => released);
  return () => release();
}

/** Waits until the arguments of the latest request begin with these. */
export async function expectSent<F extends Request>(
  request: Mock<F>,
  ...args: Partial<Parameters<F>>
): Promise<void> {
  await waitFor(() => expect(request.mock.lastCall?.slice(0, args.length)).toEqual(args));
}
