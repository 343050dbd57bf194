<script lang="ts">
  import { getImports } from '../app/parts';
  import type { ImportRoom } from '../backend/types';
  import Dialog from '../design/Dialog.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    paths: string[];
    room: ImportRoom;
    /** Whether the person has asked to leave the files where they are. */
    inPlace: boolean;
  }

  const { paths, room, inPlace }: Props = $props();

  const imports = getImports();

  const choices = $derived([
    { name: 'copy', needed: room.needed },
    { name: 'leave', needed: room.needed_in_place },
  ] as const);

  // The dialog is made again for each import.
  // svelte-ignore state_referenced_locally
  let chosen = $state(
    inPlace || (room.needed > room.free && room.needed_in_place <= room.free) ? 'leave' : 'copy',
  );

  let follows = $state(true);

  function close() {
    imports.questions = imports.questions.slice(1);
  }

  function start(event: SubmitEvent) {
    event.preventDefault();
    void imports.startAs(paths, { in_place: chosen === 'leave' });
    if (chosen === 'leave' && follows) void imports.follow(paths);
    close();
  }
</script>

<Dialog
  testid="room"
  title={t(room.complete ? 'room.title' : 'room.title.more', { count: room.files })}
  onclose={close}
>
  <form onsubmit={start}>
    <p class="soft">{t('room.free', { free: texts.bytes(room.free) })}</p>
    {#each choices as { name, needed } (name)}
      <label>
        <input type="radio" name="room" value={name} data-testid="room-{name}" bind:group={chosen} />
        <strong>{t(`room.${name}`)}</strong>
        <span class="soft">
          {t(room.complete ? 'room.needs' : 'room.needs.more', { needed: texts.bytes(needed) })}
          {t(`room.${name}.lead`)}
        </span>
        {#if needed > room.free}<span class="fault">{t('room.too.little')}</span>{/if}
      </label>
    {/each}
    {#if chosen === 'leave'}
      <label>
        <input type="checkbox" data-testid="room-follow" bind:checked={follows} />
        <span>{t('room.follow')}</span>
      </label>
    {/if}
    <div class="end">
      <button class="button" type="button" onclick={close}>{t('import.cancel')}</button>
      <button class="button primary" data-testid="room-go">{t('import.button')}</button>
    </div>
  </form>
</Dialog>

<style>
  label {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: var(--space-1) var(--space-3);
    margin-block: var(--space-4);
  }

  input {
    accent-color: var(--accent);
  }

  strong {
    font-weight: 600;
  }

  span {
    grid-column: 2;
    text-wrap: pretty;
  }

  .soft {
    color: var(--ink-soft);
  }
</style>
