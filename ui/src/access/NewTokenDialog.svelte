<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import type { ScopeBody, TokenCreated } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { reason } from './reason';

  interface Props {
    oncreated: (created: TokenCreated) => void;
    onclose: () => void;
  }

  const { oncreated, onclose }: Props = $props();
  const { backend } = getConnection();
  const household = getHousehold();

  const SCOPES: ScopeBody[] = ['read', 'add', 'edit', 'admin', 'metrics'];
  const DAYS = [7, 30, 90, 365];

  let name = $state('');
  let scope = $state<ScopeBody>('read');
  let days = $state(90);

  async function create() {
    const body = { name: name.trim(), scope, expires: days > 0 ? `${days}d` : null };
    oncreated(await household.token.with((token) => backend.access.createToken(body, token)));
  }
</script>

<FormDialog
  name="new-token"
  title={t('access.token.new')}
  go={t('access.token.create')}
  disabled={name.trim() === ''}
  act={create}
  why={reason}
  {onclose}
>
  <label class="field">
    <span>{t('access.token.name')}</span>
    <!-- svelte-ignore a11y_autofocus -->
    <input class="input" data-testid="token-name" dir="auto" maxlength="60" bind:value={name} autofocus />
  </label>
  <label class="field">
    <span>{t('access.token.scope')}</span>
    <select class="input" bind:value={scope}>
      {#each SCOPES as one (one)}<option value={one}>{t(`access.scope.${one}`)}</option>{/each}
    </select>
  </label>
  <label class="field">
    <span>{t('access.token.lifetime')}</span>
    <select class="input" bind:value={days}>
      {#each DAYS as count (count)}<option value={count}>{texts.unit(count, 'day')}</option>{/each}
      <option value={0}>{t('access.token.forever')}</option>
    </select>
  </label>
</FormDialog>
