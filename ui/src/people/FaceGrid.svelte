<script lang="ts">
  import { tick } from 'svelte';
  import type { FaceBody } from '../backend/types';
  import { restoreFocus } from '../design/focus';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { t } from '../i18n/i18n';
  import Face from './Face.svelte';
  import { keyOf } from './faces';
  import type { GroupState } from './group.svelte';
  import Selectable from './Selectable.svelte';
  import Verdict from './Verdict.svelte';

  interface Props {
    group: GroupState;
    faces: readonly FaceBody[];
    /** The number of faces before these on the page. */
    after?: number;
    /** The name of the person if the faces are suggestions. */
    suggested?: string;
    /** Whether the whole photos are shown instead of the faces in them. */
    whole?: boolean;
  }

  const { group, faces, after = 0, suggested, whole = false }: Props = $props();

  let list = $state<HTMLElement>();

  const selecting = $derived(group.selected.length > 0);

  /** The focus moves to the same button of the next suggestion. */
  async function answer(face: FaceBody, index: number, yes: boolean) {
    await (yes ? group.decide('name', [face], suggested) : group.decide('reject', [face]));
    await tick();
    if (document.activeElement !== document.body) return;
    const next = list?.children[index] ?? list?.lastElementChild;
    next?.querySelector<HTMLElement>(`[data-testid=face-${yes ? 'yes' : 'no'}]`)?.focus();
    await restoreFocus();
  }
</script>

<ul bind:this={list} class="people-grid">
  {#each faces as face, index (keyOf(face))}
    {@const number = after + index + 1}
    <li data-testid="face" data-photo={face.photo}>
      <Selectable
        label={t('people.select', { name: t('person.face', { number }) })}
        selected={group.selection.has(keyOf(face))}
        {selecting}
        ontoggle={({ shiftKey }) => group.toggle(face, shiftKey)}
      >
        <button
          data-testid="face-open"
          aria-label={t(selecting ? 'person.face' : 'person.face.open', { number })}
          onclick={({ shiftKey }) => (selecting ? group.toggle(face, shiftKey) : void group.open(face))}
        >
          {#if whole}<div class="face"><Thumbnail id={face.photo} /></div>{:else}<Face {face} square />{/if}
        </button>
      </Selectable>
      {#if suggested}
        <Verdict
          name={suggested}
          onyes={() => void answer(face, index, true)}
          onno={() => void answer(face, index, false)}
        />
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    gap: var(--space-3);
  }

  button {
    display: block;
    width: 100%;
    border-radius: var(--radius-control);
  }
</style>
