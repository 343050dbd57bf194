<script lang="ts">
  import { reason } from '../access/reason';
  import { getConnection, getImports } from '../app/parts';
  import FormDialog from '../design/FormDialog.svelte';
  import { t } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';

  const { backend } = getConnection();
  const imports = getImports();

  let asking = $state(false);
  let address = $state('');
  let key = $state('');

  async function files(title: string) {
    await imports.startPaths((await backend.desktop?.chooseFiles(title)) ?? []);
  }

  const SOURCES = [
    { name: 'digikam', choose: files },
    { name: 'immich', choose: () => (asking = true) },
  ] as const;
</script>

<Section testid="settings-moving" title={t('moving.title')}>
  {#each SOURCES as { name, choose } (name)}
    <Row title={t(`moving.${name}`)} lead={t(`moving.${name}.lead`)}>
      <button class="button" data-testid="moving-{name}" onclick={() => void choose(t(`moving.${name}`))}
        >{t('moving.go')}</button
      >
    </Row>
  {/each}
</Section>
{#if asking}
  <FormDialog
    name="immich"
    title={t('moving.immich')}
    go={t('card.import')}
    disabled={address.trim() === '' || key.trim() === ''}
    act={async () => imports.present(await backend.arrivals.importFromImmich(address, key))}
    why={reason}
    onclose={() => ([asking, key] = [false, ''])}
  >
    <label class="field">
      <span>{t('moving.address')}</span>
      <input
        class="input"
        data-testid="immich-address"
        dir="ltr"
        spellcheck="false"
        placeholder="http://nas.local:2283"
        bind:value={address}
      />
    </label>
    <label class="field">
      <span>{t('moving.key')}</span>
      <input
        class="input"
        data-testid="immich-key"
        type="password"
        autocomplete="off"
        aria-describedby="immich-hint"
        bind:value={key}
      />
    </label>
    {#snippet hint()}{t('moving.key.hint')}{/snippet}
  </FormDialog>
{/if}
