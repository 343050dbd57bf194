<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Album, LinkCreated, Links } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import CopyField from '../design/CopyField.svelte';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import AlbumByMail from './AlbumByMail.svelte';
  import CloudLink from './CloudLink.svelte';
  import CloudLinkList from './CloudLinkList.svelte';
  import LinkList from './LinkList.svelte';

  interface Props {
    album: Album;
    onclose: () => void;
  }

  const { album, onclose }: Props = $props();
  const { backend, may } = getConnection();
  const notices = getNotices();
  const { organise, actions } = getEditing();

  const DAYS = [1, 7, 30, 90, 365];

  const acting = new AsyncAction();
  let known = $state.raw<Links | null>(null);
  let created = $state.raw<LinkCreated | null>(null);
  let days = $state(30);
  let password = $state('');
  let uploads = $state(false);
  let originals = $state(false);
  let address = $state('');
  let total = $state(0);
  /** With a cloud and a public address, the link through the cloud comes first, because it works with all PCs off. */
  let wantsLasting = $state(false);
  let isUploading = $state(false);

  const links = $derived(known?.links.filter((link) => link.album === album.name) ?? []);

  onMount(() => act(async () => ({ total } = await backend.albums.photos(album.name, { limit: 1 }))));

  /** Runs a change, and shows the links afterwards. */
  function act(change: () => Promise<unknown>) {
    const andLoad = async () => {
      await change();
      known = await backend.links.list();
      address = known.public_address ?? '';
      await organise.load();
    };
    void acting.run(andLoad, (error) => t('link.failed', { reason: messageOf(error) }));
  }

  function create(event: SubmitEvent) {
    event.preventDefault();
    const link = { album: album.name, expires: `${days}d`, password: password || null, uploads, originals };
    act(async () => (created = await backend.links.create(link)));
  }

  function setAddress(event: SubmitEvent) {
    event.preventDefault();
    act(async () => {
      const state = await backend.changeHouseholdSettings({ public_address: address.trim() || null });
      if (state === 'pending') notices.notify(t('device.waits'));
    });
  }

  function sendFiles() {
    const { query } = album;
    onclose();
    actions.ask('share', { which: { query }, count: total, row: null });
  }
</script>

{#snippet files()}
  <button class="button" type="button" data-testid="link-files" onclick={sendFiles}>{t('link.files')}</button>
{/snippet}

<Dialog
  testid="link-dialog"
  low={!known?.public_address}
  title={t('link.title', { name: texts.isolated(shownName(album.name)) })}
  {onclose}
>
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
      <CloudLink showing={{ album: album.name }} onbegin={() => (isUploading = true)} {onclose}>
        {@render files()}
        {#if known.public_address}
          <button class="button" data-testid="link-lasting" onclick={() => (wantsLasting = true)}
            >{t('link.lasting')}</button
          >
        {/if}
      </CloudLink>
    {:else if known?.public_address}
      <form class="parts" onsubmit={create}>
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
          {@render files()}
          <button class="button primary" data-testid="link-create" disabled={acting.busy}
            >{t('link.create')}</button
          >
        </div>
      </form>
    {:else if known}
      <AlbumByMail {album} {total} {onclose}>{@render files()}</AlbumByMail>
      <p class="soft" data-testid="link-unreachable">{t('link.unreachable')}</p>
    {/if}
    {#if acting.fault}<p class="fault" role="alert" data-testid="link-fault">{acting.fault}</p>{/if}
    {#if known && !created && !isUploading}
      <CloudLinkList
        links={known.cloud.links.filter(({ title }) => title === album.name)}
        uploads={known.cloud.uploads}
        onrevoke={(id) => act(() => backend.links.revoke(id))}
      />
      <LinkList {links} onrevoke={(id) => act(() => backend.links.revoke(id))} />
      {#if may('PATCH /api/v1/household')}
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
    {/if}
  </div>
</Dialog>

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
