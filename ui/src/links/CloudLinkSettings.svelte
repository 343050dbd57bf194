<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { Live } from '../backend/live.svelte';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import CloudLinkList from './CloudLinkList.svelte';
  import LinkBucketDialog from './LinkBucketDialog.svelte';

  const connection = getConnection();
  const { links } = connection.backend;
  const { token } = getHousehold();

  const acting = new AsyncAction();
  const known = new Live(connection, links.list);
  let isNaming = $state(false);

  const cloud = $derived(known.value?.cloud);
  const mayName = $derived(connection.may('PUT /api/v1/cloud-links/bucket'));

  $effect(() => known.follow());

  async function act(change: () => Promise<unknown>) {
    await acting.run(
      async () => void (await change()),
      (error) => t('link.failed', { reason: messageOf(error) }),
    );
    await known.load();
  }
</script>

{#if cloud && (mayName || cloud.links.length > 0)}
  <Section testid="settings-links" title={t('cloud.title')}>
    <Row
      title={t('cloud.bucket')}
      lead={cloud.bucket
        ? t(cloud.named ? 'cloud.bucket.named' : 'cloud.bucket.backup', {
            bucket: texts.isolated(cloud.bucket),
          })
        : t('cloud.bucket.none')}
      fault={acting.fault}
    >
      {#if mayName && cloud.named}
        <button
          class="button"
          data-testid="cloud-bucket-forget"
          onclick={() => void act(() => token.with((given) => links.nameBucket(null, given)))}
          >{t('link.forget')}</button
        >
      {/if}
      {#if mayName}
        <button class="button" data-testid="cloud-bucket" onclick={() => (isNaming = true)}
          >{t('cloud.bucket.choose')}</button
        >
      {/if}
    </Row>
    <div class="links">
      <CloudLinkList
        links={cloud.links}
        uploads={cloud.uploads}
        onrevoke={(id) => void act(() => links.revoke(id))}
      />
    </div>
  </Section>
  {#if isNaming}
    <LinkBucketDialog
      address={(cloud.named && cloud.bucket) || 's3://'}
      onclose={() => {
        isNaming = false;
        void known.load();
      }}
    />
  {/if}
{/if}

<style>
  .links {
    padding-inline: var(--space-4);
  }
</style>
