<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import { t } from '../i18n/i18n';
  import type { RiskText } from './status-text';

  interface Props {
    risk: RiskText;
    /** Whether this device can change settings. */
    may: boolean;
    onchoose: () => void;
    onshow: () => void;
  }

  const { risk, may, onchoose, onshow }: Props = $props();

  const { search } = getBrowsing();
</script>

{#if risk.remedy === 'show'}
  <button class="button" data-testid="risk-remedy" onclick={onshow}>{t('bucket.attention.show')}</button>
{:else if risk.remedy && may}
  <button class="button" class:primary={risk.tone !== 'waiting'} data-testid="risk-remedy" onclick={onchoose}
    >{t(`safety.go.${risk.remedy}`)}</button
  >
{/if}
<!-- The trailing space completes the term, so the search box shows it as a chip. -->
<button class="button" data-testid="risk-photos" onclick={() => search.type(`is:${risk.kind} `)}>
  {t('household.conflicts.show')}
</button>
