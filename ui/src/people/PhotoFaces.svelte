<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { FaceBody, Photo } from '../backend/types';
  import { restoreFocus } from '../design/focus';
  import { t, texts } from '../i18n/i18n';
  import { addressOf, type PersonPage } from '../navigation/pages';
  import type { PhotoRecord } from '../viewer/record.svelte';
  import { tryToDecide } from './actions';
  import AddName from './AddName.svelte';
  import Face from './Face.svelte';
  import { ageText, keyOf } from './faces';
  import Verdict from './Verdict.svelte';

  interface Props {
    record: PhotoRecord;
    photo: Photo;
  }

  const { record, photo }: Props = $props();
  const { may } = getConnection();
  const browsing = getBrowsing();
  const editing = getEditing();

  /** A crowd would push the other details out of the panel. */
  const SHOWN_MAX = 8;

  let all = $state(false);

  const mayDecide = $derived(may('POST /api/v1/face-decisions'));
  const faces = $derived(photo.faces ?? []);
  /** Of a crowd, those with a name and the first few. */
  const shown = $derived(
    faces.filter(({ person, suggested }, at) => all || at < SHOWN_MAX || person || suggested),
  );

  /** Without a name, the face is not the person it is taken for. */
  async function decide(face: FaceBody, name?: string) {
    await tryToDecide(editing, { action: name ? 'name' : 'reject', faces: [face], name });
    await record.load();
    await restoreFocus();
  }
</script>

<!-- The faces of a photo in the viewer's panel. -->
{#if faces.length > 0}
  <ul>
    {#each shown as face (keyOf(face))}
      {@const name = face.person ?? face.suggested}
      {@const page: PersonPage = { name: 'person', group: face.group }}
      <li data-testid="info-face" data-person={face.person}>
        <a
          href={addressOf(page)}
          class:named={name}
          draggable="false"
          onclick={(event) => browsing.follow(event, page)}
        >
          <Face {face} size={44} />
          {#if name}
            <span>
              <span dir="auto">{face.person ?? t('person.suggested', { name: texts.isolated(name) })}</span>
              <small>{ageText(photo.ages?.[name])}</small>
            </span>
          {:else}
            <span class="visually-hidden">{t('people.nameless')}</span>
          {/if}
        </a>
        {#if name && mayDecide}
          <Verdict
            {name}
            onyes={face.person ? undefined : () => void decide(face, name)}
            onno={() => void decide(face)}
          />
        {:else if mayDecide}
          <div class="name"><AddName onname={(name) => decide(face, name)} /></div>
        {/if}
      </li>
    {/each}
    {#if shown.length < faces.length}
      <li>
        <button class="button" data-testid="info-faces-all" onclick={() => (all = true)}>
          {t('found.faces.all', { count: faces.length })}
        </button>
      </li>
    {/if}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    margin-bottom: var(--space-3);
  }

  li,
  a {
    position: relative;
    display: flex;
    align-items: center;
    column-gap: var(--space-3);
  }

  a {
    border-radius: 22px;
    color: inherit;
    text-decoration: none;
  }

  .named,
  .name {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .named:hover span[dir] {
    text-decoration: underline;
  }

  small {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
