import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { createRawSnippet } from 'svelte';
import { afterEach, expect, it, vi } from 'vitest';
import Dialog from './Dialog.svelte';

afterEach(cleanup);

it.each([false, true])(
  'a click beside a dialog closes it only if nothing was typed (typed: %s)',
  async (types) => {
    const onclose = vi.fn();
    const children = createRawSnippet(() => ({ render: () => '<input aria-label="Name" />' }));
    render(Dialog, { testid: 'dialog', title: 'New album', onclose, children });
    if (types) await fireEvent.input(screen.getByLabelText('Name'), { target: { value: 'Crete' } });
    await fireEvent.click(screen.getByTestId('dialog'));
    expect(onclose).toHaveBeenCalledTimes(types ? 0 : 1);
  },
);
