<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Album, LinkCreated, Links, PhotoSelection } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import CopyField from '../design/CopyField.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import CloudLink from './CloudLink.svelte';

  interface Props {
    which: PhotoSelection;
    /** Set if the photos are this whole album. Only an album can have a link through a PC. */
    album?: Album;
    /** Called when a link is created, or its upload has begun. */
    onbegin: () => void;
    onclose: () => void;
  }

  const { which, album, onbegin, onclose }: Props = $props();
  const { backend, may } = getConnection();
  const notices = getNotices();
  const { organise } = getEditing();

  const DAYS = [1, 7, 30, 90, 365];

  const acting = new AsyncAction();
  let known = $state.raw<Links | null>(null);
  let created = $state.raw<LinkCreated | null>(null);
  let days = $state(30);
  let password = $state('');
  let uploads = $state(false);
  let originals = $state(false);
  let address = $state('');
  /** With a cloud and a public address, the link through the cloud comes first, because it works with all PCs off. */
  let wantsLasting = $state(false);
  let isUploading = $state(false);

  onMount(() => act(async () => undefined));

  /** Runs a change, and reads afterwards which links are possible. */
  function act(change: () => Promise<unknown>) {
    const andLoad = async () => {
      await change();
      known = await backend.links.list();
      address = known.public_address ?? '';
    };
    void acting.run(andLoad, (error) => t('link.failed', { reason: messageOf(error) }));
  }

  function create(event: SubmitEvent, { name }: Album) {
    event.preventDefault();
    const link = { album: name, expires: `${days}d`, password: password || null, uploads, originals };
    act(async () => {
      created = await backend.links.create(link);
      onbegin();
      await organise.load();
    });
  }

  function setAddress(event: SubmitEvent) {
    event.preventDefault();
    act(async () => {
      const state = await backend.changeHouseholdSettings({ public_address: address.trim() || null });
      if (state === 'pending') notices.notify(t('device.waits'));
    });
  }

  function onUpload() {
    isUploading = true;
    onbegin();
  }
</script>

<!-- Creates a link: for a week through the family's cloud, or through a PC. -->
<div class="parts" aria-busy={acting.busy}>
  {#if created}
    <p>{t('link.created')}</p>
    <CopyField name="link" label={t('link.label')} text={created.url} rows={3} focused />
    {#if created.link.has_password}<p class="soft">{t('link.created.password')}</p>{/if}
    {#if created.state === 'pending'}<p class="fault" role="status">{t('link.pending')}</p>{/if}
    <div class="end">
      <button class="button primary" data-testid="link-done" onclick={onclose}>{t('app.close')}</button>
    </div>
  {:else if known?.cloud.bucket && !wantsLasting}
    <CloudLink showing={album ? { album: album.name } : which} onbegin={onUpload} {onclose}>
      {#if album && known.public_address}
        <button class="button" data-testid="link-lasting" onclick={() => (wantsLasting = true)}
          >{t('link.lasting')}</button
        >
      {/if}
    </CloudLink>
  {:else if album && known?.public_address}
    <form class="parts" onsubmit={(event) => create(event, album)}>
      <p class="soft">{t(album.search ? 'link.lead.smart' : 'link.lead')}</p>
      <label class="field">
        <span>{t('link.expires')}</span>
        <select class="input" data-testid="link-days" bind:value={days}>
          {#each DAYS as count (count)}<option value={count}>{texts.unit(count, 'day')}</option>{/each}
        </select>
      </label>
      <label class="field">
        <span>{t('link.password')}</span>
        <input
          class="input"
          data-testid="link-password"
          autocomplete="off"
          autocapitalize="off"
          spellcheck="false"
          minlength="8"
          maxlength="200"
          placeholder={t('link.password.hint')}
          bind:value={password}
        />
      </label>
      <label class="choice"
        ><input type="checkbox" data-testid="link-uploads" bind:checked={uploads} /><span
          >{t('link.uploads')}</span
        ></label
      >
      <label class="choice">
        <input type="checkbox" data-testid="link-originals" bind:checked={originals} />
        <span>{t('link.originals')}<small>{t('link.originals.hint')}</small></span>
      </label>
      <div class="buttons">
        <button class="button primary" data-testid="link-create" disabled={acting.busy}
          >{t('link.create')}</button
        >
      </div>
    </form>
  {:else if known}
    {#if known.public_address}<p data-testid="link-needs-album">{t('link.needs.album')}</p>{/if}
    <p data-testid="link-unreachable">{t('link.unreachable')}</p>
  {/if}
  {#if acting.fault}<p class="fault" role="alert" data-testid="link-fault">{acting.fault}</p>{/if}
  {#if album && known && !created && !isUploading && may('PATCH /api/v1/household')}
    <details>
      <summary data-testid="link-address-open"
        ><Icon name="forward" size={14} />{t(
          known.public_address ? 'link.address' : 'link.address.have',
        )}</summary
      >
      <form class="parts" onsubmit={setAddress}>
        <p class="soft">{t('link.address.how')}</p>
        <div class="address">
          <input
            class="input"
            data-testid="link-address"
            aria-label={t('link.address')}
            dir="ltr"
            inputmode="url"
            autocapitalize="off"
            spellcheck="false"
            placeholder="https://photos.example.org"
            bind:value={address}
          />
          <button class="button" data-testid="link-address-save" disabled={acting.busy}
            >{t('prefs.save')}</button
          >
        </div>
      </form>
    </details>
  {/if}
</div>

<style>
  .parts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    text-wrap: pretty;
  }

  .soft,
  summary {
    color: var(--ink-soft);
  }

  summary {
    min-height: 44px;
    border-radius: 4px;
  }

  .buttons,
  .address {
    display: flex;
    justify-content: end;
    gap: var(--space-2);
  }

  .buttons {
    flex-wrap: wrap;
  }
</style>
