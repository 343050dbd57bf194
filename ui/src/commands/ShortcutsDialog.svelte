<script lang="ts">
  import { getConnection, getShell } from '../app/parts';
  import Dialog from '../design/Dialog.svelte';
  import { t } from '../i18n/i18n';
  import { isAllowed, KEYMAP, nameOf, type Scope } from './keymap';
  import { keyLabels } from './key-labels';

  interface Props {
    onclose: () => void;
  }

  const { onclose }: Props = $props();

  const { may } = getConnection();
  const allowed = $derived(KEYMAP.filter(({ id }) => isAllowed(id, may)));

  const window: Scope[] = getShell() ? ['window'] : [];
  const scopes: Scope[] = ['everywhere', ...window, 'grid', 'photo', 'viewer', 'slideshow', 'map'];
</script>

<Dialog testid="keys" title={t('keys.title')} wide {onclose}>
  <div class="scopes">
    {#each scopes as scope (scope)}
      <section>
        <h3>{t(`keys.scope.${scope}`)}</h3>
        <dl>
          {#each allowed.filter((entry) => entry.scope === scope) as { id, keys } (id)}
            <div>
              <dt>{t(nameOf(id))}</dt>
              <dd>
                {#each keys[0].split(' ') as step, index (index)}
                  {#if index > 0}<span>{t('keys.then')}</span>{/if}
                  {#each keyLabels(step) as part (part)}<kbd>{part}</kbd>{/each}
                {/each}
              </dd>
            </div>
          {/each}
        </dl>
      </section>
    {/each}
  </div>
</Dialog>

<style>
  .scopes {
    margin-top: var(--space-5);
    columns: 2;
    column-gap: var(--space-6);
  }

  section {
    margin-bottom: var(--space-5);
    break-inside: avoid;
  }

  h3 {
    margin-bottom: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
  }

  dl > div {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    min-height: 30px;
  }

  dd {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  kbd {
    min-width: 24px;
    padding: 1px 6px;
    border: 1px solid var(--line-strong);
    border-radius: 6px;
    background: var(--paper-raised);
    color: var(--ink);
    font: inherit;
    text-align: center;
  }

  @media (max-width: 700px) {
    .scopes {
      columns: 1;
    }
  }
</style>
