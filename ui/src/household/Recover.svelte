<script lang="ts">
  import { getHousehold, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Ledger } from '../backend/types';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { ago, inOrder } from './device';
  import { isLoneCopy, majority, missed } from './members';

  interface Props {
    ledger: Ledger;
    onclose: () => void;
  }

  const { ledger, onclose }: Props = $props();

  const notices = getNotices();
  const household = getHousehold();
  const id = $props.id();

  let typed = $state('');
  let busy = $state(false);
  let fault = $state<string | null>(null);

  const away = $derived(inOrder(missed(ledger.members), ledger.device.id));
  const copied = $derived(isLoneCopy(ledger));
  const rule = $derived(majority(ledger.members));
  const same = $derived(typed.trim() === ledger.household.trim());

  async function recover(event: SubmitEvent) {
    event.preventDefault();
    if (!same || busy) return;
    busy = true;
    fault = null;
    try {
      await household.recover(typed.trim());
      notices.notify(t('recover.done'), 'done');
      onclose();
    } catch (error) {
      fault = t('recover.failed', { reason: messageOf(error) });
    } finally {
      busy = false;
    }
  }
</script>

<Dialog testid="recover" title={t(copied ? 'recover.title.copied' : 'recover.title')} {onclose} wide>
  <form onsubmit={recover} aria-busy={busy}>
    {#if copied}
      <p class="lead">{t('recover.lead.copied')}</p>
    {:else}
      <p class="lead">{t('recover.lead', { needed: rule.needed, voters: rule.voters })}</p>
      <section aria-labelledby="{id}-missed">
        <h3 id="{id}-missed">{t('recover.missed')}</h3>
        <ul class="missed">
          {#each away as member (member.id)}
            <li data-testid="recover-missed">
              <Icon name="device" size={18} />
              <span class="name" dir="auto" title={member.name}>{member.name}</span>
              <span class="seen">
                {member.last_seen
                  ? t('device.seen', { when: ago(member.last_seen, household.now) })
                  : t('device.never')}
                {#if (member.pending ?? 0) > 0}
                  · {t('recover.missed.pending', { count: member.pending ?? 0 })}
                {/if}
              </span>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
    <section aria-labelledby="{id}-means">
      <h3 id="{id}-means">{t('recover.means')}</h3>
      <ul class="means">
        {#if copied}
          <li>{t('recover.means.copied')}</li>
          <li class="warning">{t('recover.means.copied.one')}</li>
        {:else}
          <li>{t('recover.means.first')}</li>
          <li>{t('recover.means.edits')}</li>
          <li>{t('recover.means.tips')}</li>
          <li class="warning">{t('recover.means.rivals')}</li>
          <li class="warning">{t('recover.means.stolen')}</li>
        {/if}
      </ul>
    </section>
    <label class="field">
      <span>{t('recover.type', { household: texts.isolated(ledger.household) })}</span>
      <input
        bind:value={typed}
        class="input"
        name="household"
        dir="auto"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        readonly={busy}
      />
    </label>
    {#if fault}<p class="fault" role="alert" data-testid="recover-fault">{fault}</p>{/if}
    <div class="end">
      <button class="button" type="button" onclick={onclose}>{t('ask.cancel')}</button>
      <button class="button danger" type="submit" data-testid="recover-go" disabled={!same || busy}>
        {t(busy ? 'recover.going' : copied ? 'recover.go.copied' : 'recover.go')}
      </button>
    </div>
  </form>
</Dialog>

<style>
  form,
  section {
    display: grid;
    gap: var(--space-4);
  }

  section {
    gap: var(--space-2);
  }

  h3 {
    font-weight: 600;
  }

  .lead,
  .means {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .missed {
    max-height: 200px;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    overflow: auto;
  }

  .missed li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-2) var(--space-3);
  }

  .missed :global(svg),
  .seen {
    color: var(--ink-soft);
  }

  .seen {
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  .name {
    overflow: hidden;
    font-weight: 500;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .means {
    display: grid;
    gap: var(--space-2);
    padding-inline-start: var(--space-4);
    list-style: disc;
  }

  .warning {
    color: var(--ink);
    font-weight: 500;
  }

  @media (max-width: 620px) {
    .missed li {
      grid-template-columns: auto minmax(0, 1fr);
    }

    .seen {
      grid-column: 2;
    }
  }
</style>
