<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { Question } from '../selection/actions.svelte';
  import Icon, { type IconName } from '../design/Icon.svelte';
  import { phone } from '../design/screen';
  import Conflict from '../history/Conflict.svelte';
  import History from '../history/History.svelte';
  import { t, texts } from '../i18n/i18n';
  import SmallMap from '../map/SmallMap.svelte';
  import { shownName } from '../organise/shown-name';
  import { ageText } from '../people/faces';
  import Findings from '../people/Findings.svelte';
  import PhotoFaces from '../people/PhotoFaces.svelte';
  import PhotoText from './PhotoText.svelte';
  import { exposure, offset, pixels, position, takenSource, typeName } from './facts';
  import Labels from './Labels.svelte';
  import OtherFiles from './OtherFiles.svelte';
  import OwnFields from './OwnFields.svelte';
  import type { PhotoRecord } from './record.svelte';
  import Stars from './Stars.svelte';
  import StoredOn from './StoredOn.svelte';
  import Versions from './Versions.svelte';

  interface Props {
    record: PhotoRecord;
  }

  const { record }: Props = $props();
  const connection = getConnection();
  const { may } = connection;
  const { viewer } = getBrowsing();
  const { actions } = getEditing();

  const editable = $derived(may('PATCH /api/v1/photos/{id}'));
  const photo = $derived(record.photo);
  const withFace = $derived(photo?.faces?.flatMap(({ person }) => person ?? []) ?? []);
  const zone = $derived(photo ? offset(photo.taken_at) : '');
  const settings = $derived(photo ? exposure(photo) : '');
  const tags = $derived(Object.entries(photo?.exif ?? {}).sort(([a], [b]) => a.localeCompare(b)));
  const placeGuess = $derived(photo?.position_guess ?? photo?.place_guess);
</script>

{#snippet change(question: Question, icon: IconName, label: string)}
  {#if editable}<button
      class="icon-button change"
      data-testid="info-{question}-edit"
      aria-label={label}
      title={label}
      onclick={() => actions.ask(question)}
    >
      <Icon name={icon} size={16} />
    </button>{/if}
{/snippet}

<aside data-testid="info-panel" aria-label={t('info.label')}>
  {#if photo}
    <h3 class="visually-hidden">{t('info.label')}</h3>
    {#each editable ? photo.conflicts : [] as conflict (conflict.field)}
      <Conflict {conflict} fault={record.settleFault} use={(written) => void record.use(written)} />
    {/each}
    <dl class="first">
      <div>
        <dt>{t('info.date')}</dt>
        <dd data-testid="info-date">
          {texts.taken(photo, { dateStyle: 'long', timeStyle: phone.current ? 'short' : 'medium' })}
          {#if zone && !phone.current}<span class="soft">{zone}</span>{/if}
          <span class="soft line">{takenSource(photo)}</span>
          {@render change('date', 'edit', t('info.date.edit'))}
        </dd>
      </div>
      <div data-testid="info-position-row">
        <dt>{t(photo.place ? 'info.place' : 'info.position')}</dt>
        <dd data-testid="info-position">
          {#if photo.position}
            {#if photo.place}
              <span data-testid="info-place">{shownName(photo.place)}</span>
              <span class="soft line">{position(photo.position)}</span>
            {:else}
              {position(photo.position)}
            {/if}
            {#if typeof photo.altitude_m === 'number'}
              <span class="soft line">{t('info.altitude', { metres: Math.round(photo.altitude_m) })}</span>
            {/if}
            <SmallMap position={[photo.position[0] ?? 0, photo.position[1] ?? 0]} />
          {:else if photo.place}
            <span data-testid="info-place" dir="auto">{shownName(photo.place)}</span>
          {:else}
            <span class="soft">{t('info.position.none')}</span>
          {/if}
          {@render change('place', photo.position ? 'edit' : 'pin', t('command.photo.place'))}
          {#if placeGuess}<span class="soft line">{t(`info.guess.${placeGuess}`)}</span>{/if}
        </dd>
      </div>
    </dl>
    <Labels {record} list="people" except={withFace} note={(name) => ageText(photo.ages?.[name])}>
      <PhotoFaces {record} {photo} />
    </Labels>
    <div class="head">
      {#if photo.warning}
        <p class="warning">
          <Icon name="warning" size={16} />{texts.messages(photo.warning_said, photo.warning)}
        </p>
      {/if}
      {#if editable}
        {#key record}
          <PhotoText {record} name="title" />
          <PhotoText {record} name="caption" />
        {/key}
        <div class="marks">
          <Stars rating={record.rating} onrate={(rating) => void record.setRating(rating)} />
          <button
            class="icon-button"
            data-testid="info-favorite"
            aria-label={t('bulk.favorite')}
            title={t('bulk.favorite')}
            aria-pressed={record.favorite}
            onclick={() => void record.setFavorite(!record.favorite)}
          >
            <Icon name="heart" size={22} filled={record.favorite} />
          </button>
        </div>
      {:else}
        {#if photo.title}<p dir="auto"><strong>{photo.title}</strong></p>{/if}
        {#if photo.caption}<p dir="auto" data-testid="info-caption">{photo.caption}</p>{/if}
      {/if}
      {#if record.markFault}<p class="fault small" role="alert">{record.markFault}</p>{/if}
    </div>
    <dl>
      {#if photo.camera_name || settings}
        <div>
          <dt>{t('info.camera')}</dt>
          <dd data-testid="info-camera">
            {photo.camera_name}
            {#if photo.lens}<span class="soft line">{photo.lens}</span>{/if}
            {#if settings}<span class="soft line">{settings}</span>{/if}
          </dd>
        </div>
      {/if}
      <div>
        <dt>{t('info.file')}</dt>
        <dd data-testid="info-file">
          <span class="name" data-testid="info-name" title={photo.name} dir="auto">{photo.name}</span>
          {typeName(photo.mime, photo.name)} · {texts.bytes(photo.size)}
          {#if photo.width > 0}
            <span class="soft line">{pixels(photo)}</span>
          {/if}
          {#each [photo.folder, ...(photo.other_folders ?? [])].filter(Boolean) as folder (folder)}<span
              class="soft line">{t('info.folder', { folder })}</span
            >{/each}
        </dd>
      </div>
    </dl>
    {#if (photo.versions?.length ?? 0) > 1 && may('GET /api/v1/photos/{id}/versions')}
      {#key photo.id}<Versions {photo} />{/key}
    {/if}
    {#if photo.files?.length}<OtherFiles {photo} />{/if}
    {#key record}<OwnFields {record} fields={editable ? viewer.fields : []} />{/key}
    <Findings {photo} />
    <Labels {record} list="albums" />
    <StoredOn {photo} />
    {#if tags.length > 0}
      <details data-testid="exif">
        <summary><Icon name="forward" size={14} />{t('info.exif', { count: tags.length })}</summary>
        <dl class="exif">
          {#each tags as [name, value] (name)}
            <div>
              <dt title={name}>{name}</dt>
              <dd>{value}</dd>
            </div>
          {/each}
        </dl>
      </details>
    {/if}
    <History {record} />
    <div class="tags"><Labels {record} list="tags" open /></div>
  {:else if connection.isAway && viewer.row}
    <dl class="first">
      <div>
        <dt>{t('info.date')}</dt>
        <dd data-testid="info-date">{texts.taken(viewer.row, { dateStyle: 'long', timeStyle: 'medium' })}</dd>
      </div>
    </dl>
    <p class="head soft" data-testid="info-needs-pc">{t('offline.details')}</p>
  {:else if record.missing}
    <p class="head fault" role="alert">
      {record.missing.kind === 'gone'
        ? t('viewer.gone')
        : t('viewer.failed', { reason: record.missing.reason })}
    </p>
    {#if record.missing.kind === 'failed'}
      <button class="button again" onclick={() => void record.load()}>{t('app.retry')}</button>
    {/if}
  {:else}
    <p class="head soft loading" aria-busy="true" data-testid="info-loading">{t('viewer.loading')}</p>
  {/if}
</aside>

<style>
  aside {
    grid-area: panel;
    display: flex;
    flex-direction: column;
    min-width: 0;
    overflow-y: auto;
    /* Elements that get the focus must not be hidden behind the tags. */
    scroll-padding-bottom: 170px;
    background: var(--paper);
    border-inline-start: 1px solid var(--line);
    user-select: text;
    z-index: 2;
  }

  .head {
    padding: var(--space-2) var(--space-4);
  }

  .name {
    display: block;
  }

  .first > div:first-child {
    border-top: 0;
  }

  .first > div:first-child dd {
    font-weight: 600;
  }

  .first .soft {
    font-weight: 400;
  }

  .marks {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin: 0 -8px 0 -4px;
  }

  .warning {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--space-2);
    margin-top: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
    color: var(--danger);
    font-size: var(--text-small);
  }

  .small {
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }

  dl {
    padding: 0 var(--space-4);
  }

  dl > div {
    position: relative;
    padding: var(--space-3) 0;
    border-top: 1px solid var(--line);
  }

  dt {
    margin-bottom: 2px;
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
  }

  dd {
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }

  .change {
    position: absolute;
    top: var(--space-1);
    inset-inline-end: -8px;
    width: 32px;
    height: 32px;
  }

  .soft {
    color: var(--ink-soft);
  }

  .line {
    display: block;
    font-size: 13px;
  }

  details {
    margin: 0 var(--space-4);
    padding: var(--space-3) 0;
    border-top: 1px solid var(--line);
  }

  summary {
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
  }

  .exif {
    padding: var(--space-1) 0 0;
  }

  .exif > div {
    display: grid;
    grid-template-columns: 40% 1fr;
    gap: var(--space-3);
    padding: 5px 0;
    border: 0;
    font-size: 13px;
  }

  .exif dt {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  /* Always visible at the bottom of the panel. */
  .tags {
    position: sticky;
    bottom: 0;
    flex: none;
    max-height: 45%;
    margin-top: auto;
    overflow-y: auto;
    background: var(--paper);
    border-top: 1px solid var(--line-strong);
  }

  .tags > :global(section) {
    border-top: 0;
  }

  @media (max-width: 760px) {
    aside {
      border-inline-start: 0;
      border-radius: 20px 20px 0 0;
    }

    /* The usual sign of a sheet that was pulled up. */
    aside::before {
      flex: none;
      width: 36px;
      height: 4px;
      margin: var(--space-2) auto 0;
      border-radius: 2px;
      background: var(--line-strong);
      content: '';
    }

    .tags {
      position: static;
      max-height: none;
    }
  }

  .again {
    align-self: start;
    margin: 0 var(--space-4);
  }

  /* A fast load shows no loading message. */
  .loading {
    animation: appear var(--calm) 300ms backwards;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
