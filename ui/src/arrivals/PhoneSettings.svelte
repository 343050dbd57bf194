<script lang="ts">
  import { SEND_PAGE } from '../access/family-phone.svelte';
  import { reason } from '../access/reason';
  import { getConnection, getHousehold } from '../app/parts';
  import { Live } from '../backend/live.svelte';
  import { AsyncAction } from '../design/async-action.svelte';
  import OlderDevices from '../household/OlderDevices.svelte';
  import { t, texts } from '../i18n/i18n';
  import FileGroup from '../import/FileGroup.svelte';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import { phonesFault } from './phones';

  const connection = getConnection();
  const household = getHousehold();
  const { arrivals } = connection.backend;
  const id = $props.id();

  const acting = new AsyncAction();
  const phones = new Live(connection, arrivals.phones);
  const known = $derived(phones.value);

  $effect(() => (connection.may('PATCH /api/v1/phones') ? phones.follow() : undefined));

  async function allow({ currentTarget: box }: { currentTarget: HTMLInputElement }) {
    const allowed = box.checked;
    const change = () => household.token.with((token) => arrivals.allowPhones(allowed, token));
    await acting.run(async () => void (phones.value = await change()), reason);
    box.checked = known?.allowed ?? false;
  }
</script>

{#if connection.phone.about}
  <Section testid="settings-this-phone" title={t('phones.this')}>
    <Row title={texts.isolated(connection.phone.about.name)} lead={t('phones.this.lead')}>
      <button class="button" onclick={() => location.assign(SEND_PAGE)}>{t('phones.this.go')}</button>
    </Row>
  </Section>
{:else if known}
  <Section testid="settings-phones" title={t('phones.title')}>
    <Row
      {id}
      title={t('phones.allow')}
      lead={t('phones.allow.lead')}
      fault={acting.fault ?? phonesFault(known)}
    >
      <input
        type="checkbox"
        aria-labelledby={id}
        data-testid="phones-allow"
        disabled={acting.busy}
        checked={known.allowed}
        onchange={(event) => void allow(event)}
      />
      {#snippet below()}<OlderDevices />{/snippet}
    </Row>
    {#if known.left_out_count}
      {@const { left_out: files, left_out_count: count } = known}
      <Row title={t('phones.inbox')} lead={t('phones.inbox.lead')}
        >{#snippet below()}<FileGroup
            title={t('import.left-out', { count })}
            {files}
            {count}
            testid="phones-left-out"
          />{/snippet}</Row
      >
    {/if}
  </Section>
{/if}
