<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import type { OwnField } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { t } from '../i18n/i18n';
  import FieldDialog from './FieldDialog.svelte';
  import { FieldsState, whyNot } from './fields.svelte';
  import RemoveField from './RemoveField.svelte';
  import Section from './Section.svelte';

  const connection = getConnection();
  const notices = getNotices();
  const own = new FieldsState(connection.backend, connection.trouble);

  let asking = $state.raw<
    { what: 'make' } | { what: 'change'; field: OwnField } | { what: 'remove'; field: OwnField } | null
  >(null);

  onMount(() => {
    void own.load();
    const stop = connection.listen((event) => own.onEvent(event));
    return () => {
      stop();
      own.stop();
    };
  });

  async function define(field: OwnField) {
    try {
      if ((await own.define(field, false)) === 'pending') notices.notify(t('device.waits'), 'done');
    } catch (error) {
      notices.notify(t('organise.unchanged', { reason: whyNot(error) }));
    }
  }

  const itemsOf = (field: OwnField): MenuItem[] => [
    {
      label: t('fields.change.open'),
      icon: 'edit',
      testid: 'field-change',
      choose: () => (asking = { what: 'change', field }),
    },
    {
      label: t('organise.remove'),
      icon: 'trash',
      danger: true,
      testid: 'field-remove',
      choose: () => (asking = { what: 'remove', field }),
    },
  ];
</script>

<Section testid="settings-fields" title={t('fields.title')} lead={t('fields.lead')}>
  {#snippet actions()}
    <button class="button" data-testid="new-field" onclick={() => (asking = { what: 'make' })}>
      {t('fields.new')}
    </button>
  {/snippet}
  {#if own.fault && own.fields === null}
    <p class="none fault" role="alert">{t('fields.failed', { reason: own.fault })}</p>
  {:else if own.fields?.length === 0}
    <p class="none" data-testid="fields-empty">{t('fields.empty')}</p>
  {:else if own.fields}
    <ul aria-label={t('fields.title')}>
      {#each own.fields as field (field.name)}
        <li data-testid="own-field" data-field={field.name}>
          <div>
            <strong dir="auto">{field.name}</strong>
            <p>
              {t(`fields.type.${field.type}`)}{#if field.choices?.length}:
                <span dir="auto">{field.choices.join(', ')}</span>{/if}
            </p>
          </div>
          <small>{t('app.photos', { count: field.count ?? 0 })}</small>
          <Menu
            testid="field-menu"
            label={t('organise.menu', { name: field.name })}
            look="icon-button"
            items={itemsOf(field)}
          >
            <Icon name="more" />
          </Menu>
        </li>
      {/each}
    </ul>
  {:else}
    <p class="none" aria-busy="true">…</p>
  {/if}
  {#if own.offered.length > 0}
    <h3>{t('fields.offered')}</h3>
    <p class="lead">{t('fields.offered.lead')}</p>
    <ul aria-label={t('fields.offered')}>
      {#each own.offered as field (field.name)}
        <li data-testid="offered-field" data-field={field.name}>
          <div>
            <strong dir="auto">{field.name}</strong>
            <p>{t(`fields.type.${field.type}`)}</p>
          </div>
          <small>{t('app.photos', { count: field.count ?? 0 })}</small>
          <button
            class="button"
            data-testid="define-field"
            aria-label={t('fields.offered.of', { name: field.name })}
            onclick={() => void define(field)}>{t('fields.offered.define')}</button
          >
        </li>
      {/each}
    </ul>
  {/if}
</Section>
{#if asking?.what === 'remove'}
  <RemoveField state={own} field={asking.field} onclose={() => (asking = null)} />
{:else if asking}
  <FieldDialog
    state={own}
    field={asking.what === 'change' ? asking.field : null}
    onclose={() => (asking = null)}
  />
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-3) var(--space-3) var(--space-4);
  }

  li + li {
    border-top: 1px solid var(--line);
  }

  strong {
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  li p {
    display: -webkit-box;
    overflow: hidden;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }

  small {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  h3,
  .lead {
    padding: 0 var(--space-4);
  }

  h3 {
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
    font-weight: 600;
  }

  .lead {
    color: var(--ink-soft);
  }

  .none {
    padding: var(--space-4);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .none.fault {
    color: var(--danger);
  }
</style>
