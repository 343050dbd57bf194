import { fireEvent, render, screen } from '@testing-library/svelte';
import { createRawSnippet } from 'svelte';
import { expect, test, vi } from 'vitest';
import Menu from './Menu.svelte';

test('an open menu keeps every key from the page behind it', async () => {
  const items = [{ label: 'Rename', testid: 'rename', choose: vi.fn() }];
  const children = createRawSnippet(() => ({ render: () => '<span>More</span>' }));
  render(Menu, { testid: 'more', label: 'More', look: 'button', items, children });
  await fireEvent.click(screen.getByTestId('more'));
  const onPage = vi.fn();
  window.addEventListener('keydown', onPage);
  for (const key of ['Delete', 'ArrowRight']) await fireEvent.keyDown(screen.getByTestId('rename'), { key });
  window.removeEventListener('keydown', onPage);
  expect(onPage).not.toHaveBeenCalled();
  expect(screen.getByRole('menu').textContent).toContain('Rename');
});
