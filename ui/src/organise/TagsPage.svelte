<script lang="ts">
  import { tick } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import { t } from '../i18n/i18n';
  import Cameras from './Cameras.svelte';
  import Listing from './Listing.svelte';
  import type { Ask } from './menu';
  import { collator } from './organise.svelte';
  import TagLine from './TagLine.svelte';
  import { above, linesOf, treeOf, type Line } from './tree';

  const { may } = getConnection();
  const browsing = getBrowsing();
  const { organise } = getEditing();

  /** The number of rows to add while scrolling. */
  const BATCH = 150;

  let typed = $state('');
  let room = $state(BATCH);
  /** The row that the Tab key reaches. */
  let entry = $state<string | null>(null);
  let asking = $state.raw<Ask | null>(null);
  let tree = $state<HTMLElement>();

  const branches = $derived(treeOf(organise.tags ?? [], collator.compare));
  const lines = $derived(linesOf(branches, organise.opened, typed));
  const shown = $derived(lines.slice(0, room));
  const reachable = $derived(
    shown.some(({ branch }) => branch.path === entry) ? entry : (shown[0]?.branch.path ?? null),
  );

  const onask = (ask: Ask) => (asking = ask);

  async function focusOn(index: number) {
    const path = lines[index]?.branch.path;
    if (path === undefined) return;
    entry = path;
    room = Math.max(room, index + 1);
    await tick();
    const drawn = tree?.querySelectorAll<HTMLElement>('[role=treeitem]') ?? [];
    drawn[index]?.focus();
  }

  function onKey(event: KeyboardEvent, line: Line) {
    if (event.target !== event.currentTarget || event.ctrlKey || event.altKey || event.metaKey) return;
    const { branch, open } = line;
    const at = lines.findIndex((one) => one.branch.path === branch.path);
    const parent = above(branch.path).at(-1);
    const keys: Record<string, () => void> = {
      ArrowDown: () => void focusOn(at + 1),
      ArrowUp: () => void focusOn(at - 1),
      Home: () => void focusOn(0),
      End: () => void focusOn(lines.length - 1),
      ArrowRight: () => {
        if (open === false) organise.toggle(branch.path, true);
        else if (open) void focusOn(at + 1);
      },
      ArrowLeft: () => {
        if (open) organise.toggle(branch.path, false);
        else if (parent) void focusOn(lines.findIndex((one) => one.branch.path === parent));
      },
      Enter: () => browsing.show({ name: 'tag', label: branch.path }),
      ' ': () => browsing.show({ name: 'tag', label: branch.path }),
      ...(may('PATCH /api/v1/tags/{name}') && {
        F2: () => onask({ what: 'rename', list: 'tags', name: branch.path }),
      }),
      ...(may('DELETE /api/v1/tags/{name}') && {
        Delete: () => onask({ what: 'remove', list: 'tags', name: branch.path }),
      }),
    };
    const action = keys[event.key];
    if (!action) return;
    event.preventDefault();
    action();
  }
</script>

<Listing list="tags" bind:typed bind:room batch={BATCH} found={lines.length} bind:asking>
  {#snippet beside()}<Cameras />{/snippet}
  <ul bind:this={tree} role="tree" aria-label={t('organise.tags')}>
    {#each shown as line (line.branch.path)}
      <TagLine
        {line}
        reachable={line.branch.path === reachable}
        onkey={(event) => onKey(event, line)}
        onfocus={() => (entry = line.branch.path)}
        {onask}
      />
    {/each}
  </ul>
</Listing>
